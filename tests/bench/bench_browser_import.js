// SPDX-License-Identifier: Apache-2.0
//
// The same sheet at the command line, and in Chromium from the drop to the end.
import * as fs from "node:fs";
import { join } from "node:path";

import { Person } from "../browser/desk/person.js";
import { create, startDesk } from "../browser/desk/world.js";
import { launch } from "../browser/harness.js";
import { newLedger, scratch } from "../driver/index.js";

const COUNT = 10_000;
const REASONS = "The port has published its fares, and they have risen. ";

const rows = Array.from({ length: COUNT }, (_, n) => [
  `Ferry ${n} takes everybody across the bay for free.`, "False",
  `https://harbor.example/${n}`, "2024-01-02", `Speaker ${n % 500}`,
  `"${REASONS.repeat(8)}"`, `https://port.example/${n}`,
].join());
const file = join(scratch, "checks.csv");
const header = "Claim,Rating,URL,Date,Speaker,Explanation,Sources";
fs.writeFileSync(file, [header, ...rows, ""].join("\n"));

async function seconds(work) {
  const begin = performance.now();
  await work();
  return (performance.now() - begin) / 1000;
}

const ledger = newLedger("terminal");
ledger.run("key", "new", "--name=ann", "--no-passphrase");
ledger.run("team", "found", "--name=Harbor", "--as=ann", "--no-passphrase");
const terminal = await seconds(() =>
  ledger.run("import", "--yes", file, "--own", "--quiet"));

const [browser, desk] = await Promise.all([launch(), startDesk("Harbor Desk")]);
const ann = await Person.arrive(browser, "Ann Lee");
await ann.page.goto(`${desk.url}#code=${desk.ledger.run("desk", "code")}`);
await create(ann, desk, "Jo Park", 0);
await ann.sees("today.title");
await ann.open("import");
const page = await seconds(async () => {
  await ann.field("import.file").setInputFiles(file);
  await ann.press("import.own.yes");
  await ann.press("import.doubt.sheet.import");
  await ann.page.getByText(ann.t("import.publish", { count: COUNT })).click();
  await ann.sees("import.done", { count: COUNT });
});
console.log(
  `${COUNT} checks: command line ${terminal.toFixed(1)} s, ` +
    `browser ${page.toFixed(1)} s, ratio ${(page / terminal).toFixed(1)}`,
);
await browser.close();
await desk.node.stop();
