// SPDX-License-Identifier: Apache-2.0
//
// An editor and a checker change their minds: two tabs, edits of a published
// check, two people in one form, and a check that is taken down.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  acceptInvitation, addPage, approve, compareCodes, create, current, rate, reasonsOf,
  setRule, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch, newPage, screenshot } from "../harness.js";
import { checkAt } from "../verify/story.js";

const FIRST = "An hour of work.";
const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const viewport = { width: 390, height: 800 };
const ben = await Person.arrive(browser, "Ben Ito", { lang: "de", viewport });
let claim;

const publicPage = async () =>
  (await fetch(`${harbor.node.url}claim/${claim}/`)).text();

async function look(who, name) {
  await who.look(name);
  await screenshot(who.page, `desk-edits-${name}`);
}

async function leave(who) {
  const saved = who.page.waitForResponse(/api\/write/);
  await who.press("judge.later");
  await saved;
}

async function takeVersion(who, text) {
  await who.press("versions");
  const row = who.front.locator("li", { hasText: text }).first();
  await row.waitFor();
  await look(who, "versions");
  await who.control("versions.take", row).click();
  await row.waitFor({ state: "detached" });
}

await step("a desk has an editor and a checker", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, ben.name, 1);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.press("admit.role.checker");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("admit");
  await ben.sees("today.title");
  await takeIn(ben, "Kim Child sank the pier.");
  claim = await startCheck(ben);
});

await step("a second tab leaves the reasons alone", async () => {
  const page = await ben.page.context().newPage();
  const tab = Object.assign(new Person(), ben, { page });
  await page.goto(ben.page.url());
  await tab.sees("judge.preview");
  await ben.fill({ "judge.reasons": FIRST });
  await leave(ben);
  await rate(tab, "false");
  await leave(tab);
  await page.close();
  await ben.open(`judge=${claim}`);
  assert.equal(await reasonsOf(ben), FIRST);
  assert.ok(await ben.page.locator("[value=false]").isChecked());
});

await step("a colleague's text is a version, and so is a discarded one", async () => {
  await ann.open(`judge=${claim}`);
  await ann.fill({ "judge.reasons": "Two words." });
  await leave(ann);
  await ben.open(`judge=${claim}`);
  assert.equal(await reasonsOf(ben), "Two words.");
  await takeVersion(ben, FIRST);
  await ben.fill({ "judge.reasons": `${FIRST} And more.` });
  await ben.press("judge.send", "draft.remove");
  await ben.sees("discard", { thing: ben.t("thing.verdict") });
  await ben.confirm("discard");
  await ben.press("check.judge");
  await takeVersion(ben, "And more.");
  assert.equal(await reasonsOf(ben), `${FIRST} And more.`);
});

await step("a source is edited, and its author sees the real page", async () => {
  await addPage(ben, `${site}timetable`, "supports");
  await ben.press("edit-source.open");
  await ben.sees("edit-source.text");
  await ben.press("source.refutes");
  await ben.fill({ "source.note": "It lists the pier." });
  await look(ben, "edit-source");
  await ben.confirm("edit-source");
  await ben.press("judge.preview");
  await ben.shownPage.getByText("It lists the pier.").waitFor();
  await ben.reads("Winter timetable");
  await look(ben, "preview");
  await ben.press("dialog.close", "judge.send");
  await ben.sees("check.waiting");
});

await step("a reworded draft is published without its old words", async () => {
  await ben.press("approve.revise");
  await ben.fill({ "quote.claim": "A child sank the peer." });
  await ben.press("judge.send");
  await ben.sees("waits.signoff.one", { names: ann.name });
  await approve(ann, claim);
  const [{ id }] = harbor.ledger.json("list", "verdicts").records;
  claim = harbor.ledger.json("show", id).about[0].id;
  assert.match(await publicPage(), /sank the peer[^]*It lists the pier/);
  assert.doesNotMatch(await publicPage(), /Kim/);
});

await step("an edit of claim, source and verdict waits for an editor, and goes out as one", async () => {
  await ben.sees("share");
  await ben.press("check.correct", "edit-source.open");
  await ben.sees("edit-source.text");
  await ben.fill({ "source.title": "List of piers", "source.note": "It lists two piers." });
  await ben.confirm("edit-source");
  await ben.fill({ "quote.claim": "A child sank the pier.", "reword.said": "2025-03" });
  await ben.press("judge.send");
  await ben.sees("error.needs-cause");
  await ben.press("judge.cause.minor", "judge.send");
  await ben.sees("error.not-minor");
  await rate(ben, "misleading");
  await ben.press("judge.cause.error");
  await ben.fill({ "judge.what": "A typing error." });
  await look(ben, "edit");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  assert.match(await publicPage(), /<title>False – Claim: A child sank the peer/);
  assert.doesNotMatch(await publicPage(), /two piers/);
  await ann.open("today");
  await ann.sees("today.mine");
  assert.equal(await ann.page.getByText("A child sank").count(), 1);
  await ann.page.getByText("A child sank the pier.").click();
  await ann.sees("changes.wording");
  await ann.sees("changes.source");
  await ann.reads("A typing error.");
  await look(ann, "reworded");
  await ann.press("approve.last");
  await ann.shownPage.getByText("March 2025").first().waitFor();
  await look(ann, "real-page");
  await ann.confirm("publish");
  assert.match(await publicPage(), /<title>Misleading – Claim: A child sank the pier[^]*List of piers[^]*It lists two piers/);
  assert.equal((await publicPage()).match(/.*was withdrawn.*/)?.[0], undefined);
  for (const screen of [`claim=${claim}`, "today"]) {
    await ann.open(screen);
    await ann.page.locator(".finding", { hasText: /^Misleading$/ }).first().waitFor();
    assert.equal(await ann.page.getByText("Misleading to false").count(), 0);
  }
});

await step("an editor takes the check down, and shows it again", async () => {
  await ann.open(`claim=${claim}`);
  await ann.press("takedown.do");
  await ann.fill({ "takedown.reason": "Our lawyer is reading it." });
  await look(ann, "takedown");
  await ann.confirm("takedown");
  assert.doesNotMatch(await publicPage(), /sank/);
  await ben.open(`claim=${claim}`);
  await ben.reads(/Our lawyer is reading it/);
  assert.equal(await ben.control("show-again.do").count(), 0);
  await look(ben, "taken-down");
  await ann.press("show-again.do");
  await ann.confirm("show-again");
  assert.match(await publicPage(), /sank/);
});

await step("a checker asks, and an editor takes all of it down", async () => {
  await ben.open(`claim=${claim}`);
  assert.equal(await ben.control("verdict.remove").count(), 0);
  await ben.press("take-down");
  await ben.fill({ "take-down.field": "The parents have called." });
  await ben.confirm("take-down");
  await ann.open("today");
  await ann.sees("inbox.take-down");
  await ann.page.getByText("A child sank the pier.").first().click();
  await ann.press("verdict.remove");
  await ann.reads(/^Verdict retracted – Claim: A child sank the pier/);
  await ann.fill({ "withdraw.reason": "It concerns a child." });
  await ann.confirm("withdraw");
  await ann.page.locator("h1 .finding", { hasText: /^Verdict retracted/ }).waitFor();
  // The first verdict, which was for other words, has gone along.
  await ann.press("check.earlier");
  assert.equal(await ann.control("verdict.remove").count(), 0);
  assert.equal(await ann.page.getByText(ann.t("check.ours"), { exact: true }).count(), 0);
  await ann.sees("stays.claim");
  await look(ann, "stays");
  assert.deepEqual(current(harbor, claim), []);
  await ann.press("check.drop", "withdraw.erase");
  await ann.sees("effect.erased");
  await ann.fill({ "withdraw.reason": "It concerns a child." });
  await look(ann, "drop");
  await ann.confirm("withdraw");
  await ann.sees("stays.aside");
  assert.doesNotMatch(await publicPage(), /sank|pier|hour of work/);
  assert.ok(!harbor.ledger.hasWords("Ferries leave", "captures"));
  await ann.open(`all=${encodeURIComponent("state=withdrawn")}`);
  await ann.page.locator("ul.claims a", { hasText: "not available" }).waitFor();
});

await step("a checker's minor edit needs approval, and keeps the verdict with its address", async () => {
  await takeIn(ben, "The fery is free.");
  claim = await startCheck(ben);
  await rate(ben, "false");
  await ben.press("judge.more");
  await ben.fill({ "judge.reasons": FIRST, "judge.url": `${site}ferry` });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await approve(ann, claim);
  const [first] = current(harbor, claim);
  await ben.sees("share");
  await ben.press("check.correct");
  await ben.fill({ "quote.claim": "The ferry is free." });
  await ben.press("judge.cause.minor", "judge.send");
  await ben.sees("check.waiting");
  assert.match(await publicPage(), /<title>False – Claim: The fery/);
  await ann.open(`claim=${claim}`);
  await ann.sees("judge.cause.minor.waits");
  await approve(ann, claim);
  const [kept] = harbor.ledger.json("chain", claim).joined[0].verdicts;
  assert.deepEqual([kept.review_url, kept.minor_edit_of], [`${site}ferry`, first.record.id]);
  assert.match(await publicPage(), /<title>False – Claim: The ferry/);
  assert.doesNotMatch(await publicPage(), /changed its verdict/);
});

async function addInterview(who, name) {
  await who.press("talk.open");
  await who.fill({ "talk.who": name, "talk.words": "We flushed the taps." });
  await who.press("source.context");
  await who.confirm("talk");
  await who.reads(name);
}

await step("the sources of a discarded edit go with it, whether it was sent or not", async () => {
  await ben.open(`judge=${claim}`);
  await addInterview(ben, "Kim Sent");
  await ben.press("judge.cause.error");
  await ben.fill({ "judge.what": "A source was missing." });
  await ben.press("judge.send", "draft.remove");
  await ben.confirm("discard");
  await ben.press("check.correct");
  await addInterview(ben, "Kim Unsent");
  await ben.fill({ "judge.reasons": "An engineer has doubts." });
  await leave(ben);
  await ann.open(`claim=${claim}`);
  await ann.reads("Kim Unsent");
  assert.equal(await ann.control("publish.open").count(), 0);
  await ben.press("begun.do");
  await ben.sees("begun.sources");
  await look(ben, "discarded");
  await ben.confirm("begun");
  await ben.press("check.correct", "judge.cause.minor");
  await ben.fill({ "judge.reasons": `${FIRST} And no more.` });
  await ben.press("judge.send");
  await ben.sees("error.not-minor");
  await ben.fill({ "judge.reasons": `${FIRST} And more!` });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await approve(ann, claim);
  assert.match(await publicPage(), /And more!/);
  assert.doesNotMatch(await publicPage(), /Kim/);
  await ann.open(`claim=${claim}`);
  await ann.sees("share");
  assert.equal(await ann.page.getByText(/Kim (Sent|Unsent)/).count(), 0);
});

await step("a new place needs no cause", async () => {
  await ben.open(`judge=${claim}`);
  await ben.press("place.add");
  await ben.fill({ "place.add.url": "https://forum.example/pier" });
  await ben.press("place.add.more");
  await ben.front.getByLabel(ben.t("source.unsaved")).check();
  await ben.confirm("place.add");
  await ben.reads(/forum\.example/);
  await ben.press("judge.send");
  await ben.sees("judge.cause.minor.waits");
  await approve(ann, claim);
  assert.match(await publicPage(), /forum\.example/);
});

await step("a typing error is mended on a phone in four clicks, with the rating always there", async () => {
  await ann.open("settings");
  await setRule(ann, "editor", harbor.codes[0]);
  const titles = new Set();
  let isMended = false;
  const watching = (async () => {
    while (!isMended) titles.add(/<title>(.*?)</.exec(await publicPage())[1]);
  })();
  await ann.page.setViewportSize(viewport);
  await ann.open(`claim=${claim}`);
  await ann.page.evaluate("inputCount = 0");
  await ann.press("check.correct");
  await ann.field("quote.claim").click();
  await ann.fill({ "quote.claim": "The Ferry is free." });
  await ann.page.locator(".changes ins", { hasText: "Ferry" }).waitFor();
  await ann.press("judge.cause.minor");
  await look(ann, "minor");
  await ann.press("judge.cause.minor.do");
  await ann.sees("share");
  isMended = true;
  await watching;
  assert.ok(await ann.page.evaluate("inputCount") <= 4);
  assert.match(await publicPage(), /<title>False – Claim: The Ferry/);
  assert.deepEqual([...titles].filter((title) => !title.startsWith("False – ")), []);
  assert.doesNotMatch(await (await fetch(`${harbor.node.url}corrections/`)).text(), /ferry is free/i);
});

await step("readers learn who drafted what an editor has mended, and can verify that", async () => {
  await takeIn(ben, "The quay is sinking.");
  claim = await startCheck(ben);
  await rate(ben, "false");
  await ben.fill({ "judge.headline": "It stands firm", "judge.reasons": "Divers mesured it." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("approve.edit");
  await ann.fill({ "judge.reasons": "Divers measured it." });
  await ann.press("approve.last");
  await ann.confirm("publish");
  const reader = await newPage(browser);
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${claim}/`), "passed");
  assert.match(await reader.innerText("main"), /by an editor · drafted by a fact-checker/);
  assert.doesNotMatch(await reader.content(), /Ben Ito|mesured/);
  await reader.close();
});

await step("the author decides about the headline of a reversed rating", async () => {
  await ben.sees("share");
  await ben.press("check.correct");
  await rate(ben, "true");
  await ben.press("judge.cause.error");
  await ben.fill({ "judge.what": "We misread the gauge." });
  await ben.press("judge.send");
  await ben.sees("choice.headline.keep");
  await ben.press("decide.do");
  await ben.sees("error.unchosen");
  await ben.press("choice.headline.take");
  await ben.confirm("decide");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("approve.last");
  await ann.confirm("publish");
  const page = await (await fetch(`${harbor.node.url}claim/${claim}/`)).text();
  assert.match(page, /<title>True/);
  assert.doesNotMatch(page.split("History")[0], /It stands firm/);
});

await step("an editor's form takes in what the author has sent, and shows a conflict", async () => {
  await takeIn(ben, "The bridge cost 40 million.");
  claim = await startCheck(ben);
  await rate(ben, "false");
  await ben.fill({ "judge.headline": "It cost 12 milion", "judge.reasons": "The council confirmed it." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("approve.edit");
  await ann.fill({ "judge.headline": "It cost 12 million" });
  await ben.press("approve.revise");
  await ben.fill({ "judge.headline": "It cost 13 million", "judge.reasons": "The council did not answer." });
  await ben.press("judge.send");
  await ann.sees("conflict.merged", ben);
  assert.equal(await reasonsOf(ann), "The council did not answer.");
  await ann.page.reload();
  await ann.reads("It cost 13 million");
  await ann.press("approve.last");
  await ann.sees("error.conflict");
  await look(ann, "conflict");
  await ann.press("conflict.combined", "approve.last");
  await ann.confirm("publish");
  const [{ headline, rationale }] = current(harbor, claim);
  assert.deepEqual([headline, rationale], ["It cost 12 million", "The council did not answer."]);
});

await step("a colleague's correction and source don't go out as a minor edit", async () => {
  await ann.press("check.correct");
  await ann.fill({ "judge.headline": "It cost 12 Million" });
  await ann.press("judge.cause.minor");
  await ben.open(`judge=${claim}`);
  await ben.fill({ "judge.reasons": "Tilly Vane did not answer." });
  await addPage(ben, `${site}express`, "refutes");
  await ben.control("edit-source.open").waitFor();
  await ben.press("judge.cause.error");
  await ben.fill({ "judge.what": "We named the wrong office." });
  await ben.press("judge.send");
  await ann.sees("conflict.merged", ben);
  await ann.press("approve.last");
  await ann.sees("error.conflict");
  await ann.press("conflict.theirs", "approve.last", "publish.time.later");
  await ann.fill({ "publish.hour": "2099-01-01T12:00" });
  await ann.confirm("publish");
  await ann.press("unschedule");
  await ann.confirm("unschedule");
  await ann.press("publish.open", "publish.time.now");
  await ann.confirm("publish");
  assert.equal(current(harbor, claim)[0].change, "We named the wrong office.");
});

await step("two people's reasons are marked where they differ, and combined", async () => {
  const before = claim;
  const both = "It brings two jobs, says the port. The union agrees.";
  await takeIn(ann, "The port brings 500 jobs.");
  claim = await startCheck(ann);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It brings no jobs, says the port." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ben.open(`judge=${claim}`);
  await ann.press("check.correct", "judge.cause.error");
  await ben.fill({ "judge.reasons": "It brings no jobs, says the port. The union agrees." });
  await ann.fill({ "judge.reasons": "It brings two jobs, says the port.", "judge.what": "We miscounted." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ben.sees("conflict.marked", { field: ben.t("judge.reasons") });
  const marked = async () => (await ben.page.locator(".clash mark").allInnerTexts()).map((it) => it.trim());
  assert.deepEqual((await marked()).slice(0, 2), ["two", "no"]);
  await look(ben, "combine");
  await ben.fill({ "conflict.combine": both });
  assert.ok(!(await marked()).includes("two"));
  await ben.page.reload();
  assert.equal(await ben.field("conflict.combine").inputValue(), both);
  await ben.press("conflict.combined", "judge.cause.new-facts");
  await ben.fill({ "judge.what": "The union has answered." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await approve(ann, claim);
  assert.equal(current(harbor, claim)[0].rationale, both);
  claim = before;
  for (const who of [ann, ben]) await who.open(`claim=${claim}`);
});

await step("an open form doesn't write blacked-out words back", async () => {
  await ben.sees("share");
  await ben.press("check.correct");
  await ben.fill({ "judge.reasons": "Tilly Vane did not reply." });
  // A draft that arrived after Ann has seen the effect would change it.
  await ben.sees("draft.shared");
  await ann.press("blackout.open");
  await ann.fill({ "blackout.words": "Tilly Vane" });
  await ann.press("blackout.do");
  await ann.sees("blackout.confirm");
  await ann.confirm("blackout.confirm");
  await ben.sees("conflict.blacked-out", ann);
  assert.match(await reasonsOf(ben), /^█+ did not answer/);
  await ben.open("today");
});

await step("a saved draft doesn't undo a newer wording", async () => {
  await takeIn(ben, "Kim Child stole a bike.");
  claim = await startCheck(ben);
  await ben.press("judge.claim");
  await ben.fill({ "quote.claim": "Kim Child stole the bike.", "judge.reasons": FIRST });
  await leave(ben);
  await ann.open(`judge=${claim}`);
  await ann.press("judge.claim");
  await ann.fill({ "quote.claim": "A child stole the bike." });
  await ann.press("judge.claim.save");
  await ann.page.locator("h1", { hasText: "A child stole" }).waitFor();
  await ben.open(`judge=${claim}`);
  assert.equal(await ben.field("quote.claim").inputValue(), "A child stole the bike.");
  assert.equal(await reasonsOf(ben), FIRST);
  await ben.open("today");
});

await step("the parts of a claim are approved at once", async () => {
  await takeIn(ben, "The bus is fast and cheap.");
  claim = await startCheck(ben);
  await ben.press("split");
  await ben.fill({ "split.parts": "The bus is fast.\nThe bus is cheap." });
  await ben.confirm("split");
  for (const part of harbor.ledger.json("chain", claim).parts) {
    await ben.open(`judge=${part.claim.record.id}`);
    await rate(ben, "false");
    await ben.fill({ "judge.reasons": `Not so: ${part.claim.text}` });
    await ben.press("judge.send");
    await ben.sees("check.waiting");
  }
  await ann.open(`claim=${claim}`);
  await ann.sees("parts.waiting", { count: 2 });
  await ann.press("parts.open");
  await ann.reads("Not so: The bus is cheap.");
  await look(ann, "parts");
  await ann.confirm("parts");
  assert.match(await publicPage(), /Checked in parts[^]*bus is fast\.[^]*bus is cheap\./);
  await ann.sees("finding.in-parts");
  assert.equal(await ann.control("parts.open").count(), 0);
});

await browser.close();
await harbor.node.stop();
