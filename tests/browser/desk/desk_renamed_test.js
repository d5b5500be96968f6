// SPDX-License-Identifier: Apache-2.0
//
// A server gets a new host name, and keeps its links, members and partners.
import assert from "node:assert/strict";

import { newHost, newLedger, startNode, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { create, saveKeyFile, step } from "./world.js";
import { launch } from "../harness.js";

const browser = await launch();
const server = await newHost("server");
const other = newLedger("other");
const { port } = server.node;
const [OLD, NEW] = [server.url, `http://localhost:${port}/`];
const ann = await Person.arrive(browser, "Ann Lee");
const ben = await Person.arrive(browser, "Ben Ito");

async function rename(url) {
  await server.node.stop();
  const config = `url = ${url}\nformer-names = 127.0.0.1 localhost
[network]\nallow = open\nopen-at-room = yes`;
  server.node = await startNode(server.ledger, { port, config });
}

await ann.page.goto(server.ledger.run("host", "invite"));
await create(ann, { name: "Dune Desk" }, "Ben Ito", 0);
await ann.sees("today.title");
const invitation = server.ledger.run("host", "invite");
await rename(NEW);

await step("old links lead to the same path", async () => {
  for (const path of ["", "feed.atom", "search/?q=pier"]) {
    const { status, headers } = await fetch(OLD + path, { redirect: "manual" });
    assert.deepEqual([status, headers.get("location")], [301, NEW + path]);
  }
  assert.ok((await fetch(`${OLD}health`, { redirect: "manual" })).ok);
});

await step("a peer still connects at the old name", async () => {
  other.run("sync", `${server.node.id}@${OLD}`);
});

await step("a member takes her key along", async () => {
  await ann.sees("gone.files");
  const keyFile = await saveKeyFile(ann);
  await ann.press("gone.do");
  await ann.sees("moved.text");
  assert.ok(ann.page.url().startsWith(`${NEW}desk/#moved=`));
  await ann.field("file.key").setInputFiles(keyFile);
  await ann.fill({ "device.passphrase": ann.passphrase });
  await ann.press("moved.do");
  await ann.sees("moved.done", { name: ann.name });
});

await step("an editor announces the new address", async () => {
  const signed = async () => {
    const { proof } = await (await fetch(`${OLD}contact.json`)).json();
    return Buffer.from(proof, "base64");
  };
  assert.ok((await signed()).includes(OLD));
  await ann.press("nodes.renamed.do");
  await until("the new address", async () => (await signed()).includes(NEW));
});

await step("a node with two records has one row, and is removed whole", async () => {
  const second = await startNode(other);
  await second.stop();
  const rowsOf = ({ id }) => ann.page.locator(".people code", { hasText: id }).count();
  await ann.open("settings");
  for (const node of [second.id, second.id]) {
    await ann.press("nodes.add");
    await ann.fill({ "nodes.id": node });
    await ann.confirm("nodes.add");
  }
  assert.equal(server.ledger.json("stats").kinds.desk, 4);
  await until("its row", () => rowsOf(second));
  assert.deepEqual([await rowsOf(server.node), await rowsOf(second)], [1, 1]);
  await ann.press("nodes.remove.do");
  await ann.confirm("nodes.remove");
  await until("its removal", async () => (await rowsOf(second)) === 0);
});

await step("an invitation from before works", async () => {
  await ben.page.goto(invitation, { waitUntil: "commit" });
  await ben.page.waitForURL(`${NEW}desk/#create`);
  await create(ben, { name: "Reef Desk" }, "Ann Lee", 0);
  await ben.sees("today.title");
});

await step("a browser that was redirected follows the way back", async () => {
  await ann.page.goto(OLD);
  assert.equal(ann.page.url(), NEW);
  await rename(OLD);
  await ann.page.goto(NEW);
  assert.equal(ann.page.url(), OLD);
  await ann.page.goto(`${OLD}desk/`);
  await ann.sees("nodes.renamed");
});

await browser.close();
await server.node.stop();
