// SPDX-License-Identifier: Apache-2.0
//
// One editor and one checker work on phones, and put their mistakes right.
import assert from "node:assert/strict";
import { join } from "node:path";

import { newLedger } from "../driver/index.js";
import { Person } from "./desk/person.js";
import {
  SENTENCE, acceptInvitation, current, found, rate, reasonsOf, saveRecovery, setRule,
  site, startCheck, startDesk, step, takeIn,
} from "./desk/world.js";
import { launch } from "./harness.js";

const viewport = { width: 390, height: 760 };
const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const ben = await Person.arrive(browser, "Ben Ito", { viewport });
const clicksOf = (who) => who.page.evaluate("inputCount");
let claim;

/** The next step has to be in view without scrolling. */
async function look(who, name, key) {
  const { y, height } = await who.control(key).boundingBox();
  assert.ok(y > 0 && y + height <= viewport.height, `${key} is out of view`);
  await who.look(name);
  const folder = process.env.ASSAY_SHOTS;
  if (folder) await who.page.screenshot({ path: join(folder, `week-${name}.png`) });
}

async function write(who, text, reasons) {
  await takeIn(who, text);
  claim = await startCheck(who);
  await look(who, "form", "judge.preview");
  await rate(who, "false");
  await who.fill({ "judge.reasons": reasons });
}

await step("a first visit makes fewer than 15 requests", async () => {
  let count = 0;
  ann.page.on("request", () => count++);
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await ann.sees("create.do");
  console.log(`        ${count} requests`);
  assert.ok(count < 15);
});

await step("two people publish within 16 clicks, but not without the recovery file", async () => {
  await found(ann, harbor);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await ann.open("today");
  await ann.press("people.admit");
  await ann.confirm("admit");
  await ben.sees("today.title");
  await takeIn(ben, `${site}ferry`);
  await ben.page.getByText(SENTENCE).click({ position: { x: 60, y: 12 } });
  claim = await startCheck(ben);
  await ben.fill({ "source.url": `${site}timetable` });
  await ben.press("source.refutes");
  await ben.reads("/timetable");
  await rate(ben, "false");
  await ben.fill({ "judge.reasons": "It takes 35 minutes." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.page.getByText(SENTENCE).first().click();
  await look(ann, "approving", "approve.last");
  await ann.press("approve.last");
  await look(ann, "preview", "publish.do");
  await ann.press("publish.do");
  await ann.sees("error.unsaved");
  assert.deepEqual(current(harbor, claim), []);
  await saveRecovery(ann, harbor);
  await ann.confirm("publish");
  assert.equal(current(harbor, claim).length, 1);
  const clicks = (await clicksOf(ann)) + (await clicksOf(ben));
  console.log(`        ${clicks} clicks, one of them a mistake`);
  assert.ok(clicks <= 16);
});

await step("a check is sent back, and the only editor mends the rest", async () => {
  await write(ben, "The pier is sinking.", "No.");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("send-back.do");
  await ann.fill({ "send-back.field": "Say why." });
  await ann.confirm("send-back");
  await ben.sees("waits.sent-back", { name: ann.name });
  await ben.press("approve.revise");
  await ben.fill({ "judge.reasons": "It was mesured." });
  await ben.reads("Say why.");
  await ben.press("judge.send");
  await ann.reads("It was mesured.");
  await ann.press("approve.edit");
  await ann.fill({ "judge.reasons": "It was measured." });
  await ann.press("approve.last");
  await ann.confirm("publish");
  await ann.reads("Written by Ben Ito · edited and approved by Ann Lee");
  await look(ann, "published", "share");
  const [{ rationale, signoffs_count: approvals }] = current(harbor, claim);
  assert.deepEqual([rationale, approvals], ["It was measured.", 0]);
});

await step("an author stops a scheduled check; an editor who changes nothing only approves", async () => {
  await write(ben, "The zoo is closing.", "It stays open.");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("send-back.do");
  await ann.fill({ "send-back.field": "Meant for another check." });
  await ann.confirm("send-back");
  await ben.sees("waits.sent-back", { name: ann.name });
  await ben.press("approve.revise");
  await ben.fill({ "judge.reasons": "Half a thought" });
  await ben.sees("draft.remove");
  await ben.sees("draft.shared");
  await ann.press("approve.edit");
  assert.equal(await reasonsOf(ann), "It stays open.");
  await ann.press("approve.last", "publish.time.later");
  await ann.fill({ "publish.hour": "2099-01-01T12:00" });
  await ann.confirm("publish");
  await ben.press("step.reopen", "step.stop");
  await ben.confirm("discard");
  const { records } = harbor.ledger.json("list", "waiting");
  assert.ok(records.every((each) => each.waits_for !== "hour"));
});

await step("a rule that blocks the only editor is changed from the check's page", async () => {
  await ann.open("settings");
  await setRule(ann, 1, harbor.codes[0]);
  await write(ann, "The dam leaks.", "It is dry.");
  await ann.sees("step.no-approver");
  await ann.press("judge.send");
  await ann.sees("check.waiting");
  await ann.sees("waits.nobody");
  await ann.press("rule");
  await ann.field("signoffs").selectOption("editor");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("rule");
  await ann.press("approve.edit.own", "publish.open");
  await ann.confirm("publish");
  await ann.sees("share");
  assert.equal(current(harbor, claim)[0].rationale, "It is dry.");
});

await step("a partner's check is used, with its sources and credit", async () => {
  const { run } = newLedger("valley");
  run("key", "new", "--name=val", "--no-passphrase");
  harbor.ledger.run("trust", "add", run("team", "found", "--name=Valley Facts", "--as=val", "--no-passphrase"));
  claim = run("claim", "add", "--text=Buses are free.");
  const source = run("source", "add", claim, "--stance=refutes", "--url=https://bus.example/fares");
  const theirs = run("verdict", "add", claim, "--rating=false", "--rationale=They cost two euros", "--cite", source);
  run("export", "--all", "-o", "valley.assay");
  harbor.ledger.run("import", "valley.assay");
  await ann.open(`claim=${claim}`);
  await ann.press("check.use");
  assert.equal(await reasonsOf(ann), "They cost two euros");
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.sees("check.based", { desk: "Valley Facts" });
  const own = current(harbor, claim).find(({ record }) => record.id !== theirs);
  assert.deepEqual([own.rests_on.id, own.cites], [theirs, [source]]);
});

await browser.close();
await harbor.node.stop();
