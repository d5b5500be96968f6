// SPDX-License-Identifier: Apache-2.0
//
// One editor and one checker work for a week on phones. They make a mistake at
// every step, and put it right in the app.
import assert from "node:assert/strict";
import { join } from "node:path";

import { report } from "../../integration/desk/support.js";
import { newLedger, until } from "../../driver/index.js";
import { Person, WIDE } from "./person.js";
import {
  SENTENCE, acceptInvitation, addPage, current, found, rate, reasonsOf, saveRecovery,
  setRule, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { axe, boxOf, fits, launch } from "../harness.js";

const PHONE = { width: 390, height: 760 };
const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee", { viewport: PHONE });
const ben = await Person.arrive(browser, "Ben Ito", { viewport: PHONE });
let claim;
let ferry;

/** Checks a screen at both widths. Its next step is in view without scrolling. */
async function look({ page }, name, control) {
  for (const viewport of [WIDE, PHONE]) {
    await page.setViewportSize(viewport);
    const { y, height } = await boxOf(control);
    assert.ok(y > 0 && y + height <= viewport.height, `the step of ${name} is out of view`);
    await axe(page);
    await fits(page);
    const folder = process.env.ASSAY_SHOTS;
    if (folder) await page.screenshot({ path: join(folder, `week-${name}-${viewport.width}.png`) });
  }
}

const lookAt = (who, name, key) => look(who, name, who.control(key).first());
const publicPage = async (id) => (await fetch(`${harbor.node.url}claim/${id}/`)).text();
const sourceRow = (who, words) => who.page.locator(".sources > li", { hasText: words });

async function write(who, text, reasons) {
  await takeIn(who, text);
  claim = await startCheck(who);
  await rate(who, "false");
  await who.fill({ "judge.reasons": reasons });
}

await step("the desk's name is mistyped", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await lookAt(ann, "founding", "create.do");
  await found(ann, { name: "Harbor Dsek" });
  await ann.sees("today.title");
  await lookAt(ann, "first-day", "intake.do");
  await ann.open("settings");
  await ann.press("profile");
  await ann.fill({ "create.desk": harbor.name });
  await ann.confirm("profile");
  await ann.sees("profile.saved");
  assert.equal(harbor.ledger.json("team", "show", harbor.name).name, harbor.name);
});

await step("the colleague is declined by a slip of the thumb", async () => {
  await ann.open("today");
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await ann.press("people.decline");
  await ben.sees("waiting.declined");
  await lookAt(ben, "declined", "waiting.cancel");
  await ben.press("waiting.cancel");
  await ben.confirm("waiting.cancel");
  await ben.sees("welcome.text");
  await ann.open("today");
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await ann.press("people.admit");
  await lookAt(ann, "admitting", "admit.do");
  await ann.confirm("admit");
  await ben.sees("today.title");
});

await step("the address is wrong, and then the speaker", async () => {
  await takeIn(ben, `${site}fery`);
  await ben.sees("intake.unsaved");
  await ben.fill({ intake: `${site}ferry` });
  await ben.press("intake.do");
  await ben.page.getByText(SENTENCE).click({ position: { x: 60, y: 12 } });
  await ben.fill({ "quote.speaker": "The captain" });
  await startCheck(ben);
  await lookAt(ben, "form", "judge.send");
  await ben.press("judge.claim");
  await ben.fill({ "quote.speaker": "The mayor" });
  await ben.press("judge.claim.save");
  await ben.sees("check.speaker", { name: "The mayor" });
  claim = ferry = harbor.ledger.json("list", "waiting").records.find(({ kind }) => kind === "claim").id;
});

await step("one source has the wrong stance, and one is of another story", async () => {
  for (const [path, title] of [["timetable", "Winter timetable"], ["express", "The morning express"]]) {
    await addPage(ben, site + path, "supports");
    await ben.reads(title);
  }
  await ben.control("edit-source.open", sourceRow(ben, "Winter timetable")).click();
  await ben.sees("edit-source.text");
  await ben.press("source.refutes");
  await ben.confirm("edit-source");
  await ben.control("source.remove", sourceRow(ben, "The morning express")).click();
  await ben.confirm("discard");
  await sourceRow(ben, "The morning express").waitFor({ state: "detached" });
});

await step("the rating is forgotten, and so is the recovery file", async () => {
  await ben.fill({ "judge.reasons": "It takes **35 minutes**, says Tilly Vane." });
  await ben.press("judge.send");
  await ben.sees("error.unchosen");
  await rate(ben, "false");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.sees("inbox.approval");
  await look(ann, "inbox", ann.page.getByText(SENTENCE).first());
  await ann.page.getByText(SENTENCE).first().click();
  await lookAt(ann, "approving", "approve.last");
  await ann.press("approve.last");
  await lookAt(ann, "preview", "publish.do");
  await ann.press("publish.do");
  await ann.sees("error.unsaved");
  assert.deepEqual(current(harbor, claim), []);
  await saveRecovery(ann, harbor);
  await ann.confirm("publish");
  const { sources, claim: { speaker } } = harbor.ledger.json("chain", claim);
  const live = sources.filter(({ record }) => !record.state.retraction);
  assert.deepEqual([speaker, ...live.map(({ stance }) => stance)], ["The mayor", "refutes"]);
});

await step("a reader finds the rating wrong, and it is corrected", async () => {
  await report(harbor.node.url, ferry, "The express takes 20 minutes.");
  await ben.open("today");
  await ben.sees("inbox.report");
  await ben.page.getByText(SENTENCE).first().click();
  await ben.sees("check.reports");
  await lookAt(ben, "reported", "check.correct");
  await ben.press("check.correct", "judge.cause.error");
  await rate(ben, "misleading");
  await ben.press("judge.send");
  await ben.sees("error.empty");
  await ben.fill({ "judge.what": "We overlooked the express." });
  await lookAt(ben, "correcting", "judge.send");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${ferry}`);
  await ann.press("approve.last");
  await ann.confirm("publish");
  await ann.press("share");
  assert.match(await ann.field("share.markup").inputValue(), /"reviewBody": "It takes 35 minutes, says/);
  await ann.press("dialog.close", "reader.close.do");
  await ann.confirm("reader.close");
  assert.deepEqual(current(harbor, ferry).map(({ rating }) => rating), ["misleading"]);
});

await step("a private name went out: the check is taken down, and returns without it", async () => {
  await ben.press("take-down");
  await ben.fill({ "take-down.field": "Tilly Vane is a child." });
  await ben.confirm("take-down");
  await ann.open("today");
  await ann.sees("inbox.take-down");
  await ann.reads("Tilly Vane is a child.");
  await lookAt(ann, "asked", "takedown.do");
  await ann.press("takedown.do");
  assert.equal(await ann.field("takedown.reason").inputValue(), "Tilly Vane is a child.");
  await ann.confirm("takedown");
  await ann.open(`claim=${ferry}`);
  await lookAt(ann, "taken-down", "show-again.do");
  assert.doesNotMatch(await publicPage(ferry), /35 minutes/);
  await ann.press("blackout.open");
  await ann.fill({ "blackout.words": "Tom Reed" });
  await ann.press("blackout.do");
  await ann.sees("error.blackout.not-found");
  await ann.fill({ "blackout.words": "Tily Vane" });
  await ann.press("blackout.do");
  await ann.sees("error.blackout.undecided");
  await ann.reads("Tilly Vane");
  await ann.press("choice.form.take", "blackout.do");
  await ann.sees("blackout.confirm");
  await ann.confirm("blackout.confirm");
  await ann.sees("blackout.confirm.done");
  await ann.press("show-again.do");
  await ann.confirm("show-again");
  await ann.open("today");
  await ann.sees("today.empty");
  const page = await publicPage(ferry);
  assert.ok(page.includes("35 minutes") && !page.includes("Tilly"));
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
  await lookAt(ben, "sent-back", "judge.send");
  await ben.press("judge.send");
  await ann.reads("It was mesured.");
  await ann.press("approve.edit");
  await ann.fill({ "judge.reasons": "It was measured." });
  await lookAt(ann, "editing", "approve.last");
  await ann.press("approve.last", "publish.time.later");
  await ann.fill({ "publish.hour": "2009-01-01T12:00" });
  await ann.press("publish.do");
  await ann.sees("error.past");
  await ann.fill({ "publish.hour": "2099-01-01T12:00" });
  await ann.confirm("publish");
  await lookAt(ann, "scheduled", "unschedule");
  await ann.reads("It was measured.");
  await ben.sees("stop.ask");
  await ann.open("today");
  await ann.reads("2099");
  assert.equal(await ann.page.title(), "Today · Assay");
});

await step("the form of a scheduled check says what goes out", async () => {
  await ann.open(`judge=${claim}`);
  await ann.reads("The old text goes out then");
});

await step("the year was wrong, and cancelling keeps the editor's words", async () => {
  await ann.open(`claim=${claim}`);
  await ann.press("unschedule");
  await ann.confirm("unschedule");
  await ann.reads("It was measured.");
  await lookAt(ann, "cancelled", "publish.open");
  await ann.press("publish.open", "publish.time.now");
  // Closing the dialog would not stop a slow write.
  const slow = Promise.withResolvers();
  await ann.page.route("**/write", (route) => slow.promise.then(() => route.continue()), { times: 1 });
  await ann.press("publish.do");
  await ann.page.locator("dialog button:disabled").waitFor();
  for (let i = 0; i < 2; i++) await ann.page.keyboard.press("Escape");
  assert.equal(await ann.page.locator("dialog[open]").count(), 1);
  slow.resolve();
  await ann.page.locator("dialog").waitFor({ state: "detached" });
  await ann.reads("Written by Ben Ito · edited and approved by Ann Lee");
  await lookAt(ann, "published", "share");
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
  await ben.press("step.reopen", "stop.do");
  await ben.confirm("stop");
  const { records } = harbor.ledger.json("list", "waiting");
  assert.ok(records.every((each) => each.waits_for !== "hour"));
});

await step("the author writes on, and stops it again; no rejected text returns", async () => {
  await lookAt(ben, "stopped", "check.judge");
  await ben.press("check.judge");
  assert.equal(await reasonsOf(ben), "It stays open.");
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open("today");
  await ann.sees("inbox.stopped");
  await ann.open(`claim=${claim}`);
  await ann.reads("I have stopped the scheduled publication.");
  await ann.press("unschedule");
  await ann.confirm("unschedule");
  await ben.press("approve.revise");
  await ben.fill({ "judge.reasons": "It stays open all year." });
  await ben.press("judge.send");
  await ann.reads("all year");
  await ann.press("approve.last", "publish.time.later");
  await ann.fill({ "publish.hour": "2099-01-01T12:00" });
  await ann.confirm("publish");
  await ben.press("stop.do");
  await ben.confirm("stop");
  const { records } = harbor.ledger.json("list", "waiting");
  assert.ok(records.every(({ kind }) => kind !== "verdict"));
  await ann.sees("waits.stopped");
  await ann.press("unschedule");
  await ann.confirm("unschedule");
});

await step("a correction is begun on the wrong check", async () => {
  await ben.open(`claim=${ferry}`);
  await ben.press("check.correct");
  await ben.fill({ "judge.reasons": "The zoo has a ferry." });
  await ben.sees("draft.shared");
  await ben.press("judge.later");
  await ben.sees("step.begun");
  await lookAt(ben, "begun", "begun.continue");
  await ben.press("begun.do");
  await ben.confirm("begun");
  await ben.press("check.correct");
  assert.match(await reasonsOf(ben), /35 minutes/);
  await ben.open("today");
});

await step("a rule that blocks the only editor is changed from the check's page", async () => {
  await ann.open("settings");
  await setRule(ann, 1, harbor.codes[0]);
  await write(ann, "The dam leaks.", "It is dry.");
  await ann.sees("step.no-approver");
  await ann.press("judge.send");
  await ann.sees("check.waiting");
  await ann.sees("waits.nobody");
  await lookAt(ann, "blocked", "rule");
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
  harbor.ledger.run("trust", "add", run("team", "found", "--hold=no", "--name=Valley Facts", "--as=val", "--no-passphrase"));
  claim = run("claim", "add", "--text=Buses are free.");
  const source = run("source", "add", claim, "--stance=refutes", "--url=https://bus.example/fares");
  const theirs = run("verdict", "add", claim, "--rating=false", "--rationale=They cost two euros", "--cite", source);
  run("export", "--all", "-o", "valley.assay");
  harbor.ledger.run("import", "valley.assay");
  await ann.open(`claim=${claim}`);
  await ann.press("check.use");
  await until("their reasons", async () => (await reasonsOf(ann)) === "They cost two euros");
  await lookAt(ann, "using", "publish.open");
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.sees("check.based", { desk: "Valley Facts" });
  const own = current(harbor, claim).find(({ record }) => record.id !== theirs);
  assert.deepEqual([own.rests_on.id, own.cites], [theirs, [source]]);
  const corrected = run("edit", claim, "--rationale=They cost three euros", "--correction=We had an old fare");
  run("export", "--all", "-o", "fare.assay");
  harbor.ledger.run("import", "fare.assay");
  await ann.open("today");
  await ann.press("check.take-over");
  await until("their new reasons", async () => (await reasonsOf(ann)) === "They cost three euros");
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.sees("check.based", { desk: "Valley Facts" });
  const taken = current(harbor, claim).find(({ rests_on: basis }) => basis);
  assert.deepEqual([taken.rests_on.id, taken.rationale, taken.change_cause, taken.change, taken.cites],
    [corrected, "They cost three euros", "error", "We had an old fare", [source]]);
  run("verdict", "add", claim, "--rating=mostly-false", "--rationale=Children ride free", "--correction=We forgot children");
  run("export", "--all", "-o", "corrected.assay");
  harbor.ledger.run("import", "corrected.assay");
  await ann.open("today");
  const row = ann.page.locator("li", { hasText: "Valley Facts Mostly false" });
  assert.equal(await row.locator("a .finding").innerText(), "Rests on a check that has changed");
  await ann.open(`judge=${claim}`);
  await ann.press("judge.cause.new-facts");
  await ann.fill({ "judge.what": "We have checked it ourselves." });
  await ann.press("publish.open");
  await ann.sees("error.old-basis");
  await ann.field("judge.basis").selectOption("");
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.ok(current(harbor, claim).every(({ rests_on: basis }) => !basis));
});

await step("a check is entered twice, and the checker leaves with a mistyped code", async () => {
  await takeIn(ben, "The dam is leaking.");
  const twin = await startCheck(ben);
  await ann.open(`claim=${twin}`);
  await ann.reads("Ben Ito is on it");
  await ann.open("people");
  await ann.control("people.revoke", ann.page.locator("li", { hasText: ben.name })).click();
  await ann.press("revoke.why.left");
  await ann.fill({ "root.code": harbor.codes[1] });
  await ann.press("revoke.do");
  await ann.sees("error.recovery-code");
  await ann.fill({ "root.code": harbor.codes[0] });
  await lookAt(ann, "leaving", "revoke.do");
  await ann.confirm("revoke");
  await ben.sees("ended");
  await ann.open(`claim=${twin}`);
  assert.equal(await ann.page.getByText("Ben Ito is on it").count(), 0);
  await ann.press("check.drop");
  await ann.confirm("discard");
  await ann.open("today");
  await ann.sees("today.done");
  assert.equal(await ann.page.getByText("The dam is leaking.").count(), 0);
  assert.ok(harbor.ledger.json("verify", "--all").is_good);
});

await browser.close();
await harbor.node.stop();
