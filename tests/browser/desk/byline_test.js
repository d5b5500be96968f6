// SPDX-License-Identifier: Apache-2.0
//
// A member puts her name on her checks, and takes it off again. The desk's page
// has the name, the website and the contact.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import { create, rate, setRule, startCheck, startDesk, step, takeIn } from "./world.js";
import { launch, newPage, screenshot } from "../harness.js";
import { checkAt } from "../verify/story.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const viewport = { width: 390, height: 800 };
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const reader = await newPage(browser, { viewport });
let claim;

async function readCheck() {
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${claim}/`), "passed");
  return reader.innerText("main");
}

async function readDesk() {
  await readCheck();
  await reader.click("main header a[href*=team]");
  await reader.waitForSelector("#keys");
  return reader.innerText("main");
}

async function showName(name) {
  await ann.press("byline");
  await ann.fill({ "byline.name": name });
  await ann.look("byline");
  await ann.confirm("byline");
  await ann.page.getByText("Readers see you as").filter({ hasText: name }).waitFor();
}

await step("without a byline, readers get the role", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  await takeIn(ann, "The ferry is free.");
  claim = await startCheck(ann);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It costs two euros." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  const text = await readCheck();
  assert.match(text, /by an editor/);
  assert.doesNotMatch(text, /Ann|edited/);
});

await step("name, website and contact are on the desk's page", async () => {
  await ann.open("settings");
  await ann.sees("byline.none");
  await showName("A. Lee");
  await showName("Ann B. Lee");
  await ann.press("profile");
  await ann.fill({ "profile.url": "https://harbor.example/", "profile.contact": "desk@harbor.example" });
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("profile");
  await ann.sees("profile.saved");
  assert.match(await readCheck(), /by Ann B\. Lee/);
  assert.match(await readDesk(), /Ann B\. Lee/);
  assert.match(await reader.innerText("main header"), /harbor\.example.*desk@harbor\.example/s);
  await screenshot(reader, "byline-desk");
});

await step("the only editor is told before she removes herself", async () => {
  await ann.open("people");
  await ann.press("people.revoke");
  await ann.sees("revoke.last-editor", ann);
  await ann.press("dialog.cancel");
  await ann.open("settings");
});

await step("a new rule keeps the name, and removing erases all", async () => {
  await setRule(ann, 1, harbor.codes[0]);
  await ann.open("settings");
  await ann.reads("Readers see you as Ann B. Lee");
  await showName("Ann C. Lee");
  await ann.press("byline.remove.do");
  await ann.confirm("byline.remove");
  await ann.sees("byline.none");
  assert.doesNotMatch(await readCheck() + await readDesk(), /Lee/);
  assert.doesNotMatch(harbor.ledger.run("log", "--json"), /A\. Lee|[BC]\. Lee/);
});

await browser.close();
await harbor.node.stop();
