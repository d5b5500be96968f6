// SPDX-License-Identifier: Apache-2.0
//
// Counts what a first published check costs: requests, clicks and terms.
// Entering a field is not counted as a click.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  SENTENCE, acceptInvitation, addPage, current, found, rate, saveRecovery, site,
  startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch } from "../harness.js";

// The words that a newcomer has to learn. Each pattern is one term.
const TERMS = [
  "desk", "keys?(?! file)", "key file", "passphrase", "root key", "spare key", "recovery file",
  "recovery code", "emergency code", "keeper", "deputy", "fingerprint", "admit", "take in",
  "saved cop(y|ies)", "places?", "claims?", "checks?", "verdicts?", "ratings?", "remarks?",
  "set hour", "partners?", "reading room", "node", "ledger", "grant", "capture",
];

const viewport = { width: 390, height: 760 };
const browser = await launch();

/** Notes the app's visible words at each click. */
async function arrive(name) {
  const who = await Person.arrive(browser, name, { viewport });
  await who.page.addInitScript(() => {
    window.seenText = "";
    addEventListener("pointerdown", () => (window.seenText += ` ${document.body.innerText}`), true);
  });
  return who;
}

async function assertCost(people, clicksMax) {
  const gather = (name) => Promise.all(people.map(({ page }) => page.evaluate(name)));
  const clicks = (await gather("inputCount")).reduce((sum, count) => sum + count);
  const text = (await gather("seenText")).join(" ");
  const terms = TERMS.flatMap((term) => new RegExp(`\\b${term}\\b`, "i").exec(text)?.[0] ?? []);
  console.log(`        ${clicks} clicks, ${terms.length} terms: ${terms.join(", ")}`);
  assert.ok(clicks <= clicksMax && terms.length <= 10);
}

async function write(who) {
  await takeIn(who, `${site}ferry`);
  await who.page.getByText(SENTENCE).click({ position: { x: 60, y: 12 } });
  const claim = await startCheck(who);
  await addPage(who, `${site}timetable`, "refutes");
  await who.reads("Winter timetable");
  await rate(who, "false");
  await who.fill({ "judge.reasons": "It takes 35 minutes." });
  return claim;
}

async function publish(who, desk, claim) {
  await who.sees("recovery.text");
  await saveRecovery(who, desk);
  await who.confirm("publish");
  assert.equal(current(desk, claim).length, 1);
}

const setupLink = ({ url, ledger }) => `${url}#token=${ledger.run("desk", "code")}`;

await step("a first visit makes under 15 requests, and one person needs 9 clicks", async () => {
  const [desk, ida] = [await startDesk("Inland Desk"), await arrive("Ida Berg")];
  let count = 0;
  ida.page.on("request", () => count++);
  await ida.page.goto(setupLink(desk));
  await ida.sees("create.do");
  console.log(`        ${count} requests`);
  assert.ok(count < 15);
  await found(ida, desk);
  await ida.sees("today.title");
  const claim = await write(ida);
  await ida.press("publish.open");
  await publish(ida, desk, claim);
  await assertCost([ida], 10);
  await desk.node.stop();
  await ida.page.close();
});

await step("an editor and a checker need 16 clicks", async () => {
  const desk = await startDesk("Harbor Desk");
  const [ann, ben] = [await arrive("Ann Lee"), await arrive("Ben Ito")];
  await ann.page.goto(setupLink(desk));
  await found(ann, desk);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await ann.press("people.admit");
  await ann.confirm("admit");
  await ben.sees("today.title");
  const claim = await write(ben);
  await ben.press("judge.send");
  await ann.sees("inbox.approval");
  await ann.page.getByText(SENTENCE).first().click();
  await ann.press("approve.last");
  await publish(ann, desk, claim);
  await assertCost([ann, ben], 16);
  await desk.node.stop();
});

await browser.close();
