// SPDX-License-Identifier: Apache-2.0
//
// What the desk app says about its address, a key that may be lost, and a model.
import assert from "node:assert/strict";
import { request } from "node:http";

import { client, foundAt, founding, refuses } from "../../integration/desk/support.js";
import { serve, startNode } from "../../driver/index.js";
import { Person } from "./person.js";
import { found, saveRecovery, startDesk, step } from "./world.js";
import { launch } from "../harness.js";

const harbor = await startDesk("Harbor Desk");
const browser = await launch();
const ann = await Person.arrive(browser, "Ann");
const notice = (key) => ann.page.getByText(ann.t(key));

// A newsroom's site, which passes on what is in /checks/ and beside it.
const site = await serve((asked, answer) => {
  const { method, headers } = asked;
  const url = new URL(asked.url.replace(/^\/checks\//, "/"), harbor.node.url);
  const passed = request(url, { method, headers }, (reply) =>
    reply.pipe(answer.writeHead(reply.statusCode, reply.headers)),
  );
  asked.pipe(passed.on("error", () => answer.destroy()));
});

async function serveAt(url) {
  await ann.page.goto("about:blank");
  await harbor.node.stop();
  harbor.node = await startNode(harbor.ledger, { config: `url = ${url}` });
}

await step("a desk is created where navigator.storage is missing", async () => {
  await serveAt(site);
  await ann.page.addInitScript(() => {
    const value = location.search ? { persisted: async () => true } : undefined;
    Object.defineProperty(navigator, "storage", { value });
  });
  await ann.page.goto(`${site}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await found(ann, harbor);
  await ann.sees("risk.unsaved");
  await ann.look("deletion");
});

await step("the reminder ends, and the settings keep it", async () => {
  await ann.press("risk.unsaved.do");
  await saveRecovery(ann, harbor);
  await ann.confirm("recovery");
  await ann.open("today");
  assert.equal(await notice("risk.unsaved").count(), 0);
  await ann.open("settings");
  await ann.sees("risk.deletion");
});

await step("a browser that keeps the key gets no warning", async () => {
  await ann.page.goto(`${site}desk/?persists#settings`);
  await ann.sees("settings.browser");
  assert.equal(await notice("risk.deletion").count(), 0);
});

await step("claims in two languages bring up the model, once", async () => {
  const { ann: other } = await foundAt(harbor, "Inland Desk", 0);
  const publish = async (text, lang) => other.publish(await other.claim({ text, lang }));
  await publish("The ferry is free.", "en");
  await ann.open("settings");
  assert.equal(await notice("settings.model").count(), 0);
  await publish("Die Brücke ist gesperrt.", "de");
  await ann.open("settings");
  await ann.sees("settings.model");
  await ann.look("model");
  await ann.press("inbox.done");
  assert.equal(await notice("settings.model").count(), 0);
  await ann.open("settings");
  assert.equal(await notice("settings.model").count(), 0);
});

await step("an invitation on the loopback says that it can't work", async () => {
  await ann.open("people");
  await ann.press("invite");
  await ann.sees("invite.only.computer");
  await ann.look("invite-local");
});

await step("a desk in a subfolder keeps working, with a warning", async () => {
  harbor.code = harbor.ledger.run("desk", "code");
  await serveAt(`${site}checks/`);
  await ann.page.goto(`${site}checks/desk/`);
  await ann.sees("today.title");
  await ann.sees("risk.subfolder", { site: new URL(site).host });
  await ann.look("subfolder");
});

await step("no new desk is founded there", async () => {
  assert.throws(() => harbor.ledger.run("desk", "code"), /host name of its own/);
  const said = founding(harbor.code, "Dune Desk");
  await refuses("subfolder", client(harbor.node).found(said));
  const eva = await Person.arrive(browser, "Eva");
  await eva.page.goto(`${site}checks/desk/#create`);
  await eva.sees("error.subfolder");
  await eva.look("no-subfolder");
});

await browser.close();
await harbor.node.stop();
