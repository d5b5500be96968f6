// SPDX-License-Identifier: Apache-2.0
//
// An editor on a phone learns that work waits, and sets up the desk's chat.
import assert from "node:assert/strict";

import { client, newKey, report } from "../../integration/desk/support.js";
import { newHost, serve, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { create, rate, startCheck, step, takeIn } from "./world.js";
import { boxOf, launch } from "../harness.js";

let chatStatus = 404;
const chat = await serve((_, response) => response.writeHead(chatStatus).end());
const harbor = { name: "Harbor Desk", ...(await newHost("inbox", "[network]\nprivate-links = yes")) };
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee", { viewport: { width: 390, height: 660 } });
const { page } = ann;
let claim;

const counts = (count) =>
  until(`a count of ${count}`, async () => (await page.title()).startsWith(`(${count}) `));

await step("waiting work is on a phone's first screen", async () => {
  await page.clock.install();
  await page.goto(`${harbor.url}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  assert.equal(await page.title(), "Today · Assay");
  await takeIn(ann, "The ferry is free.");
  claim = await startCheck(ann);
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
  await counts(6);
  await ann.sees("inbox.more.one");
  const { y, height } = await boxOf(ann.control("people.admit"));
  assert.ok(y + height < 660);
  await ann.look("inbox");
  await ann.press("people.decline");
  await counts(5);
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

await step("the count follows on any screen, in the background, too", async () => {
  await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
  await report(harbor.url, claim, "It is free for dogs.");
  await page.clock.fastForward(11_000);
  await counts(6);
  assert.equal(await page.locator("#count").innerText(), "6");
});

await browser.close();
await harbor.node.stop();
