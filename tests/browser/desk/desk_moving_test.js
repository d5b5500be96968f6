// SPDX-License-Identifier: Apache-2.0
//
// An editor moves the desk in the browser, and goes on at the new address.
//
//   --full            checks each screen at both sizes
//   --swap-languages  in German
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";

import { adopt } from "../../integration/desk/servers.js";
import { newHost, scratch, serve } from "../../driver/index.js";
import { Person } from "./person.js";
import { create, saveKeyFile, step } from "./world.js";
import { launch } from "../harness.js";

const browser = await launch();
const old = await newHost("old", "[captures]\nrate=1K");
const fresh = await newHost("new");
const ann = await Person.arrive(browser, "Ann Lee");
const reader = await Person.arrive(browser, "Reader");
const { page } = ann;

await step("an editor confirms the move in Settings", async () => {
  await page.goto(old.ledger.run("host", "invite"));
  await create(ann, { name: "Dune Desk" }, "Ben Ito", 0);
  await ann.sees("today.title");
  const file = join(scratch, "large.bin");
  fs.writeFileSync(file, randomBytes(2 << 20));
  await page.locator("input[type=file]").setInputFiles(file);
  await page.waitForURL(/#quote/);
  await ann.open("settings");
  await ann.sees("move.text");
  const { said } = await adopt(fresh, old.node.url);
  await ann.sees("move.requests");
  await ann.look("move-request");
  await ann.press("move.confirm");
  assert.ok(said.includes(await page.locator(".fingerprint").textContent()));
  await ann.look("move-confirm");
  await ann.confirm("move.confirm");
  await ann.reads(/0 (of|von) 1/);
  await ann.look("move-progress");
});

await step("the old address leads a member to the new one", async () => {
  await old.node.stop();
  await old.start("");
  await ann.sees("gone.files");
  await ann.look("gone");
  const keyFile = await saveKeyFile(ann);
  await ann.press("gone.do");
  await ann.sees("moved.text");
  assert.ok(page.url().startsWith(`${fresh.node.url}desk/#moved=`));
  await ann.field("file.key").setInputFiles(keyFile);
  await ann.fill({ "device.passphrase": ann.passphrase });
  await ann.look("moved");
  await ann.press("moved.do");
  await ann.sees("moved.done", { name: ann.name });
  await ann.open("settings");
  await ann.press("room-address");
  await ann.confirm("room-address");
});

await step("a browser without a key finds the way, too", async () => {
  await reader.page.goto(`${old.node.url}desk/`);
  await reader.sees("gone.list");
  await reader.look("gone-list");
  await reader.page.getByRole("link", { name: fresh.node.url }).click();
  await reader.sees("moved.text");
});

await step("an embedded card follows the desk", async () => {
  const card = `card/claim1${"q".repeat(58)}/`;
  const article = await serve((_, response) => {
    response.writeHead(200, { "Content-Type": "text/html" });
    response.end(`<!doctype html><body><script data-card="${old.node.url}${card}"
      src="${old.node.url}assets/pages/embed-1.js"></script>`);
  });
  await reader.page.goto(article);
  await reader.page.frameLocator("iframe").locator("#card").waitFor();
  assert.equal(reader.page.frames()[1].url(), fresh.node.url + card);
});

await browser.close();
await old.node.stop();
await fresh.node.stop();
