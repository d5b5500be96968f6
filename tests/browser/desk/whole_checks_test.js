// SPDX-License-Identifier: Apache-2.0
//
// An editor removes ratings that have earlier versions, and claims that have parts.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { newHost, scratch, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { choosePassphrase, create, rate, step } from "./world.js";
import { launch, screenshot } from "../harness.js";

const harbor = { name: "Harbor Desk", ...(await newHost("whole")) };
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");
const WHY = "We can't confirm it.";

const asDan = (...words) => harbor.ledger.run("--as=dan", ...words);
const pageOf = async (id) => (await fetch(`${harbor.url}claim/${id}/`)).text();
const title = async (id) => (await pageOf(id)).match(/<title>(.*)<\/title>/)[1];
const choose = (text, key) =>
  ann.front.getByRole("group", { name: text }).getByRole("radio", { name: ann.t(`choice.${key}`) });
const group = (key) => ann.front.locator(`h3:text-is("${ann.t(key)}") ~ ul`).first();

function rated(text, speaker = "Tom Reed") {
  const claim = asDan("claim", "add", "--text", text, "--speaker", speaker);
  asDan("verdict", "add", claim, "--rating=false", "--rationale=No.", "--publish");
  return claim;
}

function corrected(text) {
  const claim = rated(text);
  asDan("edit", claim, "--rating=true", "--correction=We misread it.", "--publish");
  return claim;
}

function inParts(text, ...parts) {
  const whole = rated(text);
  const ids = parts.map((part) => rated(...[part].flat()));
  ids.forEach((part) => asDan("link", part, "part-of", whole));
  return [whole, ...ids];
}

async function look(name) {
  const size = ann.page.viewportSize();
  for (const width of [390, 1280]) {
    await ann.page.setViewportSize({ width, height: 1100 });
    await ann.look(`${name}-${width}`);
    await ann.page.evaluate("scrollTo(0, 0)");
    await screenshot(ann.page, `whole-${name}-${width}`);
  }
  await ann.page.setViewportSize(size);
}

async function begin(claim, key) {
  await ann.open(`claim=${claim}`);
  await ann.press(key);
  await ann.fill({ [key === "takedown.do" ? "takedown.reason" : "withdraw.reason"]: WHY });
}

const hasRows = (rows) =>
  until(`${rows} rows`, async () => {
    await ann.open("today");
    await ann.sees("today.title");
    return (await ann.page.locator(".inbox > li").count()) === rows;
  });

await step("a desk has an editor at the command line", async () => {
  await ann.page.goto(`${harbor.url}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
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
  await ann.page.reload();
});

await step("a corrected rating goes with all its versions", async () => {
  const claim = corrected("The park is sold.");
  await begin(claim, "verdict.remove");
  assert.ok(await choose(ann.t("rating.false"), "version.take").isChecked());
  await look("versions");
  await ann.confirm("withdraw");
  assert.doesNotMatch(await title(claim), /^(False|True)/);
});

await step("or the member goes back to the earlier one", async () => {
  const claim = corrected("The ferry is free.");
  await begin(claim, "verdict.remove");
  await choose(ann.t("rating.false"), "version.keep").check();
  await group("effect.checks").getByText(/^False.*The ferry/).waitFor();
  await ann.confirm("withdraw");
  assert.match(await title(claim), /^False/);
  await begin(claim, "verdict.remove");
  assert.equal(await ann.front.getByRole("radio").count(), 0);
  await ann.confirm("withdraw");
  assert.doesNotMatch(await title(claim), /^(False|True)/);
});

await step("a link that has lapsed is signed again, with both speakers in sight", async () => {
  const claim = rated("The dam costs 7 million.");
  const twin = asDan("claim", "add", "--text=A dam for 7 million.", "--speaker=Ida Rask", "--said=2022");
  asDan("publish", twin);
  asDan("link", twin, "same-as", claim);
  asDan("edit", claim, "--text=The dam costs 70 million.", "--rating=true",
    "--correction=We misheard.", "--publish");
  await hasRows(1);
  await ann.sees("inbox.lent.ours");
  assert.match(await ann.page.textContent(".inbox .pair"), /Ida Rask.*2022.*70 million.*Tom Reed/);
  await look("lent");
  await ann.press("match.same-as");
  await hasRows(0);
  assert.match(await title(twin), /^True/);
});

await step("going back also holds if the text is removed", async () => {
  const claim = corrected("The lock is open.");
  await begin(claim, "verdict.remove");
  await choose(ann.t("rating.false"), "version.keep").check();
  await ann.press("withdraw.erase");
  await ann.sees("effect.erased");
  await ann.confirm("withdraw");
  assert.match(await title(claim), /^False/);
  assert.doesNotMatch(await pageOf(claim), /We misread it/);
  asDan("retract", harbor.ledger.json("chain", claim).verdicts[0].record.id, "--reason", WHY);
});

await step("no rating returns on a replaced wording, so there is no question", async () => {
  const claim = rated("The tide is low.");
  asDan("edit", claim, "--text=The tide is high.", "--rating=true", "--correction=A slip.", "--publish");
  await begin(claim, "verdict.remove");
  assert.equal(await ann.front.getByRole("radio").count(), 0);
  await ann.confirm("withdraw");
  assert.doesNotMatch(await title(claim), /^(False|True)/);
});

await step("a takedown takes the parts that are not kept, and they come back with it", async () => {
  const [whole, fire, school] = inParts(
    "A pupil set the school on fire and was expelled.", "Tia set the fire.", "She was expelled.");
  await begin(whole, "takedown.do");
  assert.ok(await choose("Tia set the fire.", "part.take").isChecked());
  await choose("She was expelled.", "part.keep").check();
  await group("stays.part").getByText("She was expelled.").waitFor();
  await look("takedown");
  await ann.confirm("takedown");
  assert.doesNotMatch(await pageOf(fire), /Tia/);
  assert.match(await title(school), /^False/);
  await ann.open(`claim=${whole}`);
  await ann.control("show-again.do").first().click();
  await ann.confirm("show-again");
  for (const id of [whole, fire, school]) assert.match(await title(id), /^False/);
});

await step("an erasure needs an answer for each part, and names those that stay", async () => {
  const [whole, boat, net] = inParts("Kim took the boat and the net.", "Kim took the boat.", "The net is gone.");
  await begin(whole, "check.drop");
  assert.equal(await ann.front.getByRole("radio", { checked: true }).count(), 0);
  await look("undecided");
  await choose("Kim took the boat.", "part.take").check();
  await choose("The net is gone.", "part.keep").check();
  await ann.press("withdraw.erase");
  await group("effect.erased").getByText("Kim took the boat.").first().waitFor();
  await look("erase");
  await ann.confirm("withdraw");
  assert.match(await group("stays.part").innerText(), /^\S+ The net is gone\.$/);
  assert.doesNotMatch(await pageOf(boat), /Kim/);
  assert.match(await title(net), /^False/);
});

await step("a corrected speaker goes to the parts that have the old one", async () => {
  const [whole, fare, pier, quay] = inParts("The fare is up, and the pier and quay are shut.",
    "The fare is up.", "The pier is shut.", ["The quay is shut.", "Eva Moss"]);
  await ann.open(`judge=${whole}`);
  await ann.front.locator("[name=speaker]").fill("Tim Read");
  await ann.press("judge.cause.error");
  await ann.fill({ "judge.what": "We named the wrong man." });
  await ann.page.locator(".step-bar .primary").click();
  await ann.front.getByRole("group", { name: "The pier is shut." })
    .getByLabel(ann.t("choice.speaker.keep")).check();
  assert.equal(await ann.front.getByRole("radio").count(), 4);
  await look("speaker");
  await ann.confirm("decide");
  await ann.confirm("publish");
  const speakerOf = (id) => {
    const { claim, replaced_by: next } = harbor.ledger.json("chain", id);
    return next ? speakerOf(next) : claim.speaker;
  };
  assert.deepEqual([whole, fare, pier, quay].map(speakerOf),
    ["Tim Read", "Tim Read", "Tom Reed", "Eva Moss"]);
  assert.match(await title(fare), /^False/);
  assert.match(await pageOf(fare), /We named the wrong man/);
});

await step("a check that is rated only in parts is shared, and not split twice", async () => {
  const whole = asDan("claim", "add", "--text=The dock and the gate are new.");
  asDan("link", rated("The dock is new."), "part-of", whole);
  asDan("publish", whole);
  await ann.open(`claim=${whole}`);
  await ann.press("share");
  await ann.reads(new RegExp(ann.t("share.card")));
  assert.ok((await ann.front.getByLabel(ann.t("share.link")).inputValue()).includes(whole));
  await ann.press("dialog.close");
  for (let round = 0; round < 2; round++) {
    await ann.press("split");
    await ann.fill({ "split.parts": "The gate is new.\nThe dock is new." });
    await ann.confirm("split");
    assert.equal(harbor.ledger.json("chain", whole).parts.length, 2);
  }
});

await step("a whole that is a draft has a takedown for its published parts", async () => {
  const whole = asDan("claim", "add", "--text=The mole and the buoy are red.");
  const part = rated("The mole is red.");
  asDan("link", part, "part-of", whole);
  await begin(whole, "takedown.do");
  await ann.confirm("takedown");
  assert.doesNotMatch(await pageOf(part), /The mole is red/);
});

await step("a verdict after a retraction takes a note", async () => {
  const claim = rated("The bridge is shut.");
  await begin(claim, "verdict.remove");
  await ann.confirm("withdraw");
  await ann.open(`judge=${claim}`);
  await rate(ann, "true");
  await ann.fill({ "judge.reasons": "It is shut since May." });
  await ann.press("judge.cause.error");
  await ann.fill({ "judge.what": "We looked at another bridge." });
  await look("after-retraction");
  await ann.page.locator(".step-bar .primary").click();
  await ann.confirm("publish");
  const [header] = (await pageOf(claim)).match(/<main[^]*?<\/header>/);
  assert.match(await title(claim), /^True/);
  assert.match(header, /We looked at another bridge/);
  assert.match(header, /The rating was [^.]*False/);
});

await browser.close();
await harbor.node.stop();
