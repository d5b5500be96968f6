// SPDX-License-Identifier: Apache-2.0
//
// An editor sees which partner lacks a correction, on the check's page and in the inbox.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { newDesk, newServer } from "../../integration/alliance/servers.js";
import { Clock, newLedger, scratch, startHost, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { choosePassphrase, create, step } from "./world.js";
import { launch } from "../harness.js";

const clock = new Clock();
const ledger = newLedger("delivery");
const node = await startHost(ledger, { config: "[network]\nprivate-links = yes", env: clock.env });
const harbor = { name: "Harbor Desk", ledger };
const coast = await newDesk(await newServer("coast"), "Coast <b>Desk</b>");
const hill = await newDesk(await newServer("hill"), "Hill Desk");
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");
const asDan = (...words) => ledger.run("--as=dan", ...words);
const ROW = ann.t("inbox.not-arrived");
let claim;

const shows = (route, text) =>
  until(text, async () => {
    await ann.open(route);
    return (await ann.page.locator("main").innerText()).includes(text);
  });

await step("a desk has two partners, which get its check", async () => {
  await ann.page.goto(`${node.url}desk/#token=${ledger.run("desk", "code")}`);
  await create(ann, harbor);
  await ann.open("settings");
  await ann.press("settings.operator", "root.export");
  await choosePassphrase(ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  ledger.run("key", "import", await ann.save("root.export.do"), "--name=root");
  ledger.run("key", "new", "--name=dan");
  ledger.env = { ASSAY_PASSPHRASE_FILE: join(scratch, "passphrase") };
  fs.writeFileSync(ledger.env.ASSAY_PASSPHRASE_FILE, ann.passphrase, { mode: 0o600 });
  ledger.run("--as=root", "team", "member", "dan", "--name=Dan Wu", "--role=editor", "--signoffs=0");
  const team = ledger.run("team", "list").match(/team1\w+/)[0];
  claim = asDan("claim", "add", "--text=The ferry is free.");
  asDan("verdict", "add", claim, "--rating=false", "--rationale=It costs a fare.", "--publish");
  await ann.open(`claim=${claim}`);
  assert.ok(!(await ann.page.locator("main").innerText()).includes(ann.t("delivery")));
  for (const other of [coast, hill]) {
    asDan("partner", "add", other.link, "--allow-private");
    await other.ann.acceptPartner(team);
    await until("the check", () => other.ledger.attempt("show", claim).status === 0);
  }
});

await step("the check's page names the partner that lacks a correction", async () => {
  await coast.server.node.stop();
  asDan("edit", claim, "--rating=true", "--correction=We misread it.", "--publish");
  await shows(`claim=${claim}`, ann.t("delivery.correction", { has: 1, count: 2 }));
  await shows(`claim=${claim}`, "Coast <b>Desk</b> lacks it as far as Assay knows. Last heard:");
  await ann.look("delivery");
  await ann.open("today");
  assert.ok(!(await ann.page.locator("main").innerText()).includes(ROW));
});

await step("after an hour the inbox has one row, until it is dismissed", async () => {
  clock.advance(3700);
  await ann.page.clock.setSystemTime(Date.now() + 3700 * 1000);
  await shows("today", ROW);
  assert.match(await ann.page.locator(".inbox > li").innerText(), /The ferry is free.*Coast <b>Desk<\/b> lacks/s);
  await ann.look("not-arrived");
  await ann.press("inbox.done");
  await ann.page.locator(".inbox > li").waitFor({ state: "detached" });
});

await step("a check that has reached nobody says so, until a partner is back", async () => {
  await hill.server.node.stop();
  await until("both are away", () => ledger.json("peers").peers.every(({ reason }) => reason));
  clock.advance(60);
  ledger.env = { ...ledger.env, ...clock.env };
  const lone = asDan("claim", "add", "--text=The gulls have left.");
  asDan("verdict", "add", lone, "--rating=false", "--rationale=They are here.", "--publish");
  await shows(`claim=${lone}`, ann.t("delivery.nobody"));
  await coast.server.start();
  await shows(`claim=${claim}`, ann.t("delivery.correction", { has: 2, count: 2 }));
  await ann.open(`claim=${lone}`);
  assert.ok(!(await ann.page.locator("main").innerText()).includes(ann.t("delivery.nobody")));
});

await browser.close();
await node.stop();
await coast.server.node.stop();
