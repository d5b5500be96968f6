// SPDX-License-Identifier: Apache-2.0
//
// An editor on a phone learns that work waits, deals with a partner's removals
// and a late edit, and sets up the desk's chat.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { client, newKey, report } from "../../integration/desk/support.js";
import { getJson, newHost, newLedger, scratch, serve, until } from "../../driver/index.js";
import { Person } from "./person.js";
import {
  acceptInvitation, approve, choosePassphrase, compareCodes, create, rate, reasonsOf,
  startCheck, step, takeIn,
} from "./world.js";
import { boxOf, launch, screenshot } from "../harness.js";

let chatStatus = 404;
const chat = await serve((_, response) => response.writeHead(chatStatus).end());
const harbor = { name: "Harbor Desk", ...(await newHost("inbox", "[network]\nprivate-links = yes")) };
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee", { viewport: { width: 390, height: 660 } });
const { page } = ann;
const ben = await Person.arrive(browser, "Ben Ito", { lang: "de" });
const inland = newLedger("inland");
const NAME = "Quillwort";
const SOURCE = "https://court.example/ruling";
let claim;
let pier;

const counts = (count) =>
  until(`a count of ${count}`, async () => (await page.title()).startsWith(`(${count}) `));

const asDan = (...words) => harbor.ledger.run("--as=dan", ...words);
const setHold = (word) => harbor.ledger.run("--as=root", "team", "profile", `--hold=${word}`);
const chainOf = (id) => getJson(`${harbor.url}api/v1/claims/${id}/chain.json`);
const publicPage = async (id) => (await fetch(`${harbor.url}claim/${id}/`)).text();

function receive(ledger) {
  const file = join(fs.mkdtempSync(join(scratch, "export-")), "all.assay");
  ledger.run("export", "--all", "-o", file);
  harbor.ledger.run("import", file);
}

async function look(who, name) {
  const size = who.page.viewportSize();
  await who.look(name);
  for (const width of process.env.ASSAY_SHOTS ? [390, 1280] : []) {
    await who.page.setViewportSize({ width, height: 800 });
    await screenshot(who.page, `inbox-${name}-${width}`);
  }
  await who.page.setViewportSize(size);
}

/** The inbox may lag behind a write. */
const hasRows = (count) =>
  until(`${count} rows`, async () => {
    await ann.open("today");
    await ann.sees("today.done");
    return (await page.locator(".inbox > li").count()) === count;
  });

/** Harbor rates a claim of Inland, which then removes it by that command. */
function removedClaim(deed, command, ...options) {
  const id = inland.run("claim", "add", "--text", `${NAME} ${deed}.`, `--speaker=${NAME}`,
    `--url=https://news.example/${NAME}`);
  receive(inland);
  asDan("source", "add", id, "--url", SOURCE, "--stance=refutes");
  asDan("verdict", "add", id, "--rating=false", "--rationale", `${NAME} was at home`,
    "--label=Humbug", "--published=2024-03-01", "--cite-all", "--publish");
  inland.run(command, id, "--reason=It names a minor.", ...options);
  receive(inland);
  return id;
}

/** From the check's page to the verdict's form. Gives the new claim. */
async function carryOn(who, text) {
  await who.press("carry-on");
  for (const key of ["quote.claim", "quote.speaker", "reword.said"]) {
    assert.equal(await who.field(key).inputValue(), "");
  }
  await who.fill({ "quote.claim": text });
  await look(who, `carry-on-${who.lang}`);
  await who.confirm("carry-on");
  await who.sees("carry-on.read");
  assert.equal(await reasonsOf(who), `${NAME} was at home`);
  await look(who, `carried-${who.lang}`);
  return who.page.url().split("=")[1];
}

async function checkCarriedOn(theirs, own, text) {
  await hasRows(0);
  assert.ok(!(await page.locator("main").innerText()).includes(NAME));
  const { lead, verdicts, claim: { places } } = await chainOf(own);
  const { rating, label, published, cites } = verdicts.find(({ record }) => record.id === lead.id);
  assert.deepEqual([rating, label, published, cites.length], ["false", "Humbug", "2024-03-01", 1]);
  assert.deepEqual(places, []);
  const html = await publicPage(theirs);
  assert.match(html.match(/<h1.*?<\/h1>/s)[0], new RegExp(`Humbug.*${text}`, "s"));
  assert.ok(html.includes("The pupil was at home") && html.includes(SOURCE));
}

await step("a desk has a checker, and an editor at the command line", async () => {
  await page.clock.install();
  await page.goto(`${harbor.url}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito");
  await ann.sees("today.title");
  assert.equal(await page.title(), "Today · Assay");
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.press("admit.role.checker");
  await ann.confirm("admit");
  await ben.sees("today.title");
  await ann.open("settings");
  await ann.press("settings.operator", "root.export");
  await choosePassphrase(ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  const { run } = harbor.ledger;
  run("key", "import", await ann.save("root.export.do"), "--name=root");
  run("key", "new", "--name=dan");
  harbor.ledger.env = { ASSAY_PASSPHRASE_FILE: join(scratch, "passphrase") };
  fs.writeFileSync(harbor.ledger.env.ASSAY_PASSPHRASE_FILE, ann.passphrase, { mode: 0o600 });
  run("--as=root", "team", "member", "dan", "--name=Dan Wu", "--role=editor", "--signoffs=0");
  run("trust", "add", inland.newTeam("Inland Desk"));
});

await step("an editor carries on after a takedown, at the second try", async () => {
  const theirs = removedClaim("sank the ferry", "takedown");
  await hasRows(1);
  await ann.press("inbox.review");
  await ann.sees("check-change.words-removed");
  await look(ann, "removed");
  await carryOn(ann, "Somebody sank it.");
  await ann.press("check.drop");
  await ann.confirm("discard");
  await hasRows(1);
  assert.equal((await chainOf(theirs)).lead.rating, "false");

  await ann.open(`claim=${theirs}`);
  await carryOn(ann, "A pupil snak the ferry.");
  await ann.open(`claim=${theirs}`);
  await ann.press("carry-on.go", "judge.claim");
  await ann.fill({ "quote.claim": "A pupil sank the ferry." });
  await ann.fill({ "judge.reasons": "The pupil was at home." });
  await ann.press("publish.open");
  await ann.shownPage.getByText("The pupil was at home.").first().waitFor();
  await ann.confirm("publish");
  await ann.sees("share");
  await checkCarriedOn(theirs, page.url().split("=")[1], "A pupil sank the ferry");
  await ann.open(`claim=${theirs}`);
  await ann.sees("step.carried-on");
  await ann.press("carry-on.go");
  await ann.sees("share");
  await ann.press("blackout.open");
  await ann.fill({ "blackout.words": NAME });
  await ann.press("blackout.do");
  await ann.sees("blackout.confirm");
  await ann.confirm("blackout.confirm");
  assert.ok(!(await publicPage(theirs)).includes(NAME));
});

await step("a checker's words wait, even if the desk holds no drafts", async () => {
  const theirs = removedClaim("stole the bell", "retract", "--all", "--erase");
  setHold("no");
  await ben.page.reload();
  await ben.sees("today.public");
  await ben.open(`claim=${theirs}`);
  const own = await carryOn(ben, "A pupil stole the bell.");
  await ben.fill({ "judge.reasons": "The pupil was at home." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  assert.equal((await fetch(`${harbor.url}claim/${own}/`)).status, 404);
  assert.doesNotMatch(await publicPage(theirs), /pupil/);
  await hasRows(2);
  await ann.open(`claim=${own}`);
  await ann.sees("carry-on.waiting");
  await approve(ann, own);
  await checkCarriedOn(theirs, own, "A pupil stole the bell");
  setHold("yes");
});

await step("the same page withdraws the verdict instead", async () => {
  const theirs = removedClaim("bent the mast", "retract", "--all");
  await hasRows(1);
  await ann.open(`claim=${theirs}`);
  await ann.sees("check-change.withdrawn");
  await ann.press("verdict.remove");
  await ann.fill({ "withdraw.reason": "The claim is gone." });
  await ann.confirm("withdraw");
  await ann.sees("step.removed");
  await hasRows(0);
});

await step("an editor reads a late edit, and lets it out", async () => {
  const id = asDan("claim", "add", "--text=The pier is closed.");
  asDan("verdict", "add", id, "--rating=false", "--rationale=It is open.", "--publish");
  const laptop = harbor.ledger.copy("laptop");
  const text = `The pier is closed ${"to boats, ".repeat(10)}says ${NAME}.`;
  const late = laptop.run("--as=dan", "claim", "correct", id, "--text", text,
    "--speaker=Odo Vane", "--url", SOURCE);
  laptop.run("--as=dan", "verdict", "add", late, "--publish");
  await ann.open(`claim=${id}`);
  await ann.press("check.drop");
  await ann.fill({ "withdraw.reason": "It names a minor." });
  await ann.confirm("withdraw");
  receive(laptop);
  await hasRows(1);
  await ann.sees("late.editor");
  await look(ann, "late");
  assert.ok(!(await publicPage(id)).includes(NAME));
  await ann.press("let-out.do");
  await ann.reads(text);
  await look(ann, "let-out");
  for (const words of ["Odo Vane", SOURCE, "It is open."]) await ann.reads(words);
  await ann.confirm("let-out");
  await hasRows(0);
  assert.ok((await publicPage(id)).includes(NAME));
  pier = late;
});

await step("waiting work is on a phone's first screen", async () => {
  await takeIn(ann, "The ferry is free.");
  claim = await startCheck(ann);
  await ben.open(`claim=${claim}`);
  await ben.press("on-it.take");
  await ben.confirm("on-it.take");
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It costs two euros." });
  await page.keyboard.press("Control+Enter");
  await ann.confirm("publish");
  await ann.sees("share");
  await ann.open("people");
  await ann.press("invite");
  const [, secret] = (await ann.field("invite.link").inputValue()).split("=");
  await ann.open("today");
  for (const day of ["Sundays", "Mondays", "Tuesdays", "Fridays", "holidays"]) {
    await report(harbor.url, claim, `It is free on ${day}.`);
  }
  await client(harbor.node).askToJoin({ signer: newKey(), name: "Cem", secret });
  await counts(2);
  await ann.sees("inbox.more", { count: 3 });
  const { y, height } = await boxOf(ann.control("people.admit"));
  assert.ok(y + height < 660);
  await ann.look("inbox");
  assert.equal(await page.getByText(ann.t("on-it", { name: ben.name })).count(), 0);
  await ann.press("people.decline");
  await counts(1);
});

await step("only an editor closes a report, and the check shows who did", async () => {
  await ben.open(`claim=${claim}`);
  await ben.sees("reader.open");
  assert.equal(await ben.control("reader.close.do").count(), 0);
  await ann.control("reader.close.do").first().click();
  await ann.confirm("reader.close");
  await ben.open(`claim=${claim}`);
  await ben.sees("reader.closed", { name: ann.name });
});

await step("a split claim has one row, and its parts show what they wait for", async () => {
  await takeIn(ben, "The quay is old and unsafe.");
  const whole = await startCheck(ben);
  await ben.open(`claim=${whole}`);
  await ben.press("split");
  await ben.fill({ "split.parts": "The quay is old.\nThe quay is unsafe." });
  await ben.confirm("split");
  for (const { claim: { record } } of harbor.ledger.json("chain", whole).parts) {
    await ben.open(`judge=${record.id}`);
    await rate(ben, "false");
    await ben.fill({ "judge.reasons": "It was built last year." });
    await ben.press("judge.send");
    await ben.sees("check.waiting");
  }
  for (const route of [`claim=${whole}`, "today"]) {
    await ben.open(route);
    const parts = ben.page.locator(".claims li", { hasText: "The quay is unsafe." });
    assert.match(await parts.last().innerText(), RegExp(`^${ben.t("rating.false")}`));
    assert.equal(await ben.page.locator(".claims").getByText("The quay is unsafe.").count(), 1);
  }
  await hasRows(2);
  await counts(2);
  await look(ann, "rows");
  await ann.control("inbox.review").first().click();
  await ann.sees("claim.parts");
});

await step("a form stops saying that the server is away when it is back", async () => {
  await ann.press("remark");
  await ann.fill({ "remark.field": "Which quay?" });
  await page.context().setOffline(true);
  await page.locator("dialog .primary").click();
  await ann.sees("error.offline");
  await page.context().setOffline(false);
  await ann.sees("form.connected");
  assert.equal(await page.getByText(ann.t("error.offline")).count(), 0);
  page.problems.length = 0; // The browser has logged the failed requests.
  await ann.confirm("remark");
});

await step("a failing webhook is explained", async () => {
  await ann.open("settings");
  await ann.sees("notices.no-mail");
  await ann.press("notices.webhook.add");
  await ann.fill({ "notices.webhook.add.field": chat });
  await ann.confirm("notices.webhook.add");
  await ann.sees("notices.failure.refused");
  await ann.look("notices");
  chatStatus = 200;
  await ann.press("notices.test");
  await ann.sees("notices.sent");
});

await step("a new key takes the place of a lost one, and is told that it gets no mail", async () => {
  await ann.open("people");
  await ann.control("people.revoke", page.locator("li", { hasText: ben.name })).click();
  await ann.press("revoke.why.lost");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ben.page.close();
  await ann.confirm("revoke");
  const again = await Person.arrive(browser, ben.name);
  await again.page.route("**/api/notices", (route) => route.fulfill({ json: { has_mail: true } }));
  await acceptInvitation(again, ann);
  await compareCodes(again, ann);
  await ann.look("heir");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("admit");
  assert.equal(await page.locator(".people > li", { hasText: ben.name }).count(), 1);
  await again.sees("notices.new-key");
  await again.press("inbox.done");
  await again.open("today");
  assert.equal(await again.control("notices.mail.add").count(), 0);
});

await step("the count follows on any screen, in the background, too", async () => {
  await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
  await report(harbor.url, pier, "It is open to dogs.");
  await page.clock.fastForward(11_000);
  await counts(3);
  assert.equal(await page.locator("#count").innerText(), "3");
});

await step("an answer is news, and an objection to our own new rating can go", async () => {
  const id = inland.run("claim", "add", "--text=The ferry sank twice.", "--url=https://news.example/2");
  const theirs = inland.run("verdict", "add", id, "--rating=true", "--rationale=We asked.");
  receive(inland);
  asDan("verdict", "add", id, "--rating=false", "--rationale=It sank once.", "--publish");
  const objection = asDan("challenge", theirs, "--reason=The log lists one sinking.");
  const file = join(scratch, "objection.assay");
  harbor.ledger.run("export", "--all", "-o", file);
  inland.run("import", file);
  inland.run("carry", objection, "--note=The log ends in May.");
  receive(inland);
  asDan("edit", id, "--rating=true", "--correction=We read an old log.", "--publish");
  asDan("takedown", claim);
  await ann.open("today");
  for (const key of ["objection.agreed", "news.answered", "news.taken-down"]) await ann.sees(`inbox.${key}`);
  await ann.reads("The log ends in May.");
  assert.deepEqual(await page.locator("h3.action").allInnerTexts(), ["Remove", "Approve", "Answer"]);
  await look(ann, "headings");
  await ann.press("inbox.objection.do");
  await ann.fill({ "withdraw.reason": "We agree now." });
  await ann.confirm("withdraw");
  await ann.control("inbox.objection.do").waitFor({ state: "detached" });
});

await browser.close();
await harbor.node.stop();
