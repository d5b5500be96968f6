// SPDX-License-Identifier: Apache-2.0
//
// A desk of two on phones: the recovery file comes when it is needed, rules and
// roles change without losing work, and a leaver's code stops working.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  acceptInvitation, addDeputy, compareCodes, found, saveRecovery, setRule,
  startCheck, startDesk, step, takeIn,
} from "./world.js";
import { until } from "../../driver/index.js";
import { launch } from "../harness.js";

const viewport = { width: 390, height: 660 };
const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const ben = await Person.arrive(browser, "Ben Ito", { viewport });

const team = () => harbor.ledger.json("team", "show", harbor.name);
const rowOf = (who) => ann.page.locator("li", { hasText: who.name });

/** Has Ben start a check, and gives the terms of the grant that signed it. */
async function termsOfBen(text) {
  await takeIn(ben, text);
  const { speaker } = harbor.ledger.json("show", await startCheck(ben));
  const { role, signoffs } = team().grants.find((it) => it.grant === speaker.grant);
  return [role, signoffs];
}

/** Holds the first screen back while the waiting screen asks three more times. */
async function opensOnceWhenSlow(who, admit) {
  const { page } = who;
  await page.evaluate("window.opened = 0; onhashchange = () => opened++; 0");
  const held = [];
  await page.route("**/overview", (route) => held.push(route) > 1 && route.continue());
  await admit();
  await until("the first screen is loading", () => held.length > 0);
  for (let count = 0; count < 3; count++) {
    assert.equal(await page.evaluate("opened"), 1);
    await page.waitForResponse("**/grants");
  }
  await held[0].continue();
  await who.sees("today.title");
  await page.unroute("**/overview");
}

/** The node refuses a poll with the ended grant only when a dialog is open again. */
async function keepsDialogAfterLateRefusal(who, endGrant) {
  const { page } = who;
  const held = [];
  await page.route("**/version", (route) => held.push(route) > 1 && route.continue());
  await until("a poll is on its way", () => held.length > 0);
  await endGrant();
  await who.press("profile");
  await who.field("profile.contact").waitFor();
  await held[0].continue();
  assert.equal((await held[0].request().response()).ok(), false);
  await until("the next poll", () => held.length > 1);
  assert.equal(await page.locator("dialog[open]").count(), 1);
  await who.press("dialog.cancel");
  await page.unroute("**/version");
}

await step("a browser that can't store a key says so at the start", async () => {
  await ben.page.addInitScript(() => {
    if (!location.search) return;
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("", "DataCloneError");
    };
  });
  await ben.page.goto(`${harbor.url}?refusing`);
  await ben.sees("error.no-key-storage");
});

await step("a checker gets in without any file or code", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await found(ann, harbor);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.look("admit");
  await opensOnceWhenSlow(ben, () => ann.confirm("admit"));
  assert.deepEqual(team().grants.map(({ signoffs }) => signoffs), [0, 0, 1]);
});

await step("nobody else may publish before the file is saved", async () => {
  await ann.press("make.editor.do");
  await ann.sees("make.editor", ben);
  await ann.press("make.editor.do");
  await ann.sees("recovery.text");
  await ann.page.keyboard.press("Escape");
  await ann.sees("error.unsaved");
  assert.equal(team().grants.length, 3);
  await ann.press("make.editor.do", "recovery.do");
  await ann.sees("error.unsaved");
  await saveRecovery(ann, harbor);
  await ann.fill({ "recovery.emergency.end": "UUUU" });
  await ann.press("recovery.do");
  await ann.sees("error.code-end");
  await ann.fill({ "recovery.emergency.end": harbor.codes[1].slice(-4).toLowerCase() });
  await ann.press("recovery.do");
  await ann.sees("make.saved", ben);
  assert.deepEqual(await termsOfBen("The pier is new."), ["editor", 0]);
});

await step("a browser follows two changes that it has missed", async () => {
  await ben.page.goto("about:blank");
  await ann.open("settings");
  await keepsDialogAfterLateRefusal(ann, () => setRule(ann, 2, harbor.codes[0]));
  await ann.open("settings");
  await setRule(ann, 1, harbor.codes[0]);
  await ann.look("settings");
  await ben.page.goto(harbor.url);
  assert.deepEqual(await termsOfBen("The pier is old."), ["editor", 1]);
});

await step("a leaver keeps all work, and loses the code", async () => {
  const deputy = await addDeputy(ann, ben.name, harbor.codes[0]);
  await ben.open("settings");
  await ben.press("own-words");
  await ben.field("root.file").setInputFiles(deputy.recovery);
  await ben.fill({ "root.code": deputy.codes[0] });
  await ben.confirm("own-words");
  await ben.open("settings");
  await ben.sees("file.deputy", ben);
  assert.match(await ben.save("file.deputy.do"), /harbor-desk-ben-ito\.recovery$/);

  // The code belongs to his key, whatever name the note has.
  const { value } = harbor.ledger.json("log").records.filter(({ kind }) => kind === "note")
    .map(({ id }) => JSON.parse(harbor.ledger.json("show", id).body.text))
    .find((note) => note.type === "keepers" && note.value.keys);
  assert.equal(value.keys.at(-1), team().grants.findLast(({ name }) => name === ben.name).key);
  await ann.control("people.revoke", rowOf(ben)).click();
  await ann.sees("revoke.keeper", ben);
  await ann.press("revoke.why.left");
  assert.equal(await ann.page.locator("dialog select:visible").count(), 0);
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.look("leaving");
  await ann.confirm("revoke");
  await ann.control("rotate").first().click();
  await ann.fill({ "recovery.emergency": harbor.codes[0] });
  await ann.press("rotate.do");
  await ann.sees("error.emergency-code");
  await ann.fill({ "recovery.emergency": harbor.codes[1] });
  await ann.confirm("rotate");
  await saveRecovery(ann, harbor);
  await ann.look("new-codes");
  assert.equal(team().rotation_count, 0);
  await ann.confirm("rotate.save");
  const { by_validity, records } = harbor.ledger.json("verify", "--all");
  assert.equal(by_validity.stands, records);

  await ben.press("welcome.recover");
  for (const [{ recovery, codes }, answer] of [
    [deputy, "error.other-desk"], [harbor, "recover.who"],
  ]) {
    await ben.field("root.file").setInputFiles(recovery);
    await ben.fill({ "root.code": codes[0] });
    await ben.press("form.next");
    await ben.sees(answer);
  }
});

await step("a file that was replaced in another browser is no longer offered", async () => {
  await ben.press("recover.nobody", "form.next");
  await ben.sees("recover.key");
  await ben.fill({ "key.name": ben.name });
  await ben.press("recover.do");
  await ben.sees("today.title");
  await ben.open("settings");
  await ben.sees("file.recovery.do");
  await ann.open("people");
  await ann.press("rotate");
  await ann.fill({ "recovery.emergency": harbor.codes[1] });
  await ann.confirm("rotate");
  await saveRecovery(ann, harbor);
  await ann.confirm("rotate.save");
  await ben.open("settings");
  await ben.sees("file.key.do");
  assert.equal(await ben.control("file.recovery.do").count(), 0);
});

await browser.close();
await harbor.node.stop();
