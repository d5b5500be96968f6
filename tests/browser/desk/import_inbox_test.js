// SPDX-License-Identifier: Apache-2.0
//
// The app tells an editor what has changed behind the desk's imports.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import fs from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";

import { newLedger, scratch, startHost, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { choosePassphrase, create, step } from "./world.js";
import { launch } from "../harness.js";

const FEE = "Zebrafinch has doubled the fee.";
const ledger = newLedger("harbor");
const hill = newLedger("hill");
const node = await startHost(ledger);
const harbor = { name: "Harbor Desk", ledger };
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");
const text = () => ann.page.locator("main").innerText();
const shows = (route, key) => until(key, async () => {
  await ann.open(route);
  return (await text()).includes(ann.t(key));
});
let theirs;

function hillRuns(...words) {
  const file = join(scratch, "hill.assay");
  hill.run(...words);
  fs.rmSync(file, { force: true });
  hill.run("export", "--all", "-o", file);
  ledger.run("import", file);
}

await step("the desk reports a check of a team that it trusts", async () => {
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
  ledger.run("--as=root", "team", "member", "dan", "--name=Dan", "--role=editor", "--signoffs=1");
  const sheet = join(scratch, "hill.csv");
  fs.writeFileSync(sheet, `Claim,Rating,URL,Desk\n${FEE},False,https://hill.example/fee,Hill\n`);
  ledger.run("--as=root", "import", sheet, "--yes", "--publish");
  hill.run("key", "new", "--name=root");
  ledger.run("trust", "add", hill.run("team", "found", "--name=Hill", "--url=https://hill.example/"));
  hillRuns("import", sheet, "--own", "--yes");
  theirs = hill.json("list", "claims").records[0].id;
});

await step("a report is removed from its row, which has no words that are down", async () => {
  hillRuns("edit", theirs, "--rating=true", "--correction=We misread it.");
  await shows("today", "inbox.reported.corrected");
  await ann.look("reported");
  hillRuns("takedown", theirs);
  await shows("today", "inbox.reported.taken-down");
  assert.doesNotMatch(await ann.page.locator(".inbox").innerText(), /Zebrafinch/);
  await ann.press("inbox.reported.do");
  await ann.fill({ "withdraw.reason": "Hill has taken it down." });
  await ann.press("withdraw.do");
  await until("the row's end", async () => !(await text()).includes(ann.t("inbox.reported")));
});

await step("a change that waits has a row, until it is dismissed", async () => {
  const folder = join(ledger.folder, "cache/waiting");
  const team = ledger.json("show", ledger.run("team", "list").match(/team1\w+(?=.*Harbor)/)[0]);
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(join(folder, `${team.id_hex}-${"0".repeat(64)}`), JSON.stringify(
    { source: { name: "/srv/checks.csv" }, changes: [{ cause: "resembles", code: 1 }] }));
  await shows("today", "inbox.import-waits.resembles");
  assert.match(await text(), /\/srv\/checks.csv/);
  await ann.press("inbox.done");
  await ann.page.locator(".inbox > li").waitFor({ state: "detached" });
});

await step("an import's screen names its article that is gone", async () => {
  let status = 200;
  const site = createServer((request, response) => {
    response.writeHead(request.url === "/bridge" ? status : 404, { "Content-Type": "text/html" });
    response.end(`<html><title>Bridge</title><script type="application/ld+json">${JSON.stringify({
      "@type": "ClaimReview", claimReviewed: "The bridge is closed.",
      reviewRating: { alternateName: "False" },
    })}</script>`);
  });
  await new Promise((resolve) => site.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${site.address().port}/bridge`;
  const asDan = (...words) => promisify(execFile)(process.env.ASSAY_BIN,
    ["--ledger", ledger.folder, "--as=dan", ...words, url, "--allow-private"]);
  await asDan("import", "--own", "--yes");
  status = 410;
  await assert.rejects(asDan("imports", "visit"), /410/);
  site.close();
  await shows(`imported=${ledger.json("imports", "list").records[0].id}`, "imported.gone");
  assert.ok((await text()).includes(url));
  await ann.look("gone");
  await ann.press("imported.gone.do", "discard.do");
  await until("the notice's end", async () => !(await text()).includes(ann.t("imported.gone")));
});

await browser.close();
await node.stop();
