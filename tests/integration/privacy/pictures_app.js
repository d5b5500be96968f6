// SPDX-License-Identifier: Apache-2.0
//
// The desk app names the pictures that a black-out takes, and keeps the others.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";

import { Person } from "../../browser/desk/person.js";
import { choosePassphrase, create, startDesk, step } from "../../browser/desk/world.js";
import { launch } from "../../browser/harness.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const { ledger } = harbor;

async function picture(colour, title) {
  const page = await browser.newPage({ viewport: { width: 90, height: 60 } });
  const path = `${ledger.folder}-${colour}.png`;
  await page.setContent(`<body style='background: ${colour}'>`);
  await page.screenshot({ path });
  await page.close();
  return ledger.run("capture", path, "--title", title);
}

await step("the command line gets a key of the desk", async () => {
  await ann.page.goto(`${harbor.url}#token=${ledger.run("desk", "code")}`);
  await create(ann, harbor);
  await ann.open("settings");
  await ann.press("settings.operator", "root.export");
  await choosePassphrase(ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  ledger.run("key", "import", await ann.save("root.export.do"), "--name=root");
  ledger.env = { ASSAY_PASSPHRASE_FILE: `${ledger.folder}.passphrase` };
  writeFileSync(ledger.env.ASSAY_PASSPHRASE_FILE, ann.passphrase, { mode: 0o600 });
});

await step("the preview names the twin, and the photo stays", async () => {
  const screenshot = await picture("white", "The message");
  const claim = ledger.run("claim", "add", "--text", "The bridge fell.", "--capture", screenshot);
  ledger.run("claim", "add", "--text", "The ferry sank.", "--capture", await picture("white", "Again"));
  const source = ledger.run(
    "source", "add", claim, "--stance", "refutes", "--show", "picture",
    "--capture", await picture("green", "The bridge today"),
  );
  ledger.run(
    "verdict", "add", claim, "--rating", "false", "--rationale", "It stands.", "--cite", source,
    "--publish",
  );
  await ann.open(`claim=${claim}`);
  await ann.sees("showing.is.picture");
  await ann.press("blackout.open");
  await ann.page.getByRole("checkbox", { name: "The message" }).check();
  await ann.press("blackout.do");
  for (const key of ["effect.lost.erased", "effect.other-checks"]) await ann.sees(key);
  await ann.reads(/The message · The claim was made in this file/);
  await ann.reads(/The ferry sank/);
  await ann.confirm("blackout.confirm");
  await ann.sees("blackout.confirm.done");
  await ann.sees("showing.is.picture");
  const page = await (await fetch(`${harbor.node.url}claim/${claim}/`)).text();
  assert.equal(new Set(page.match(/(?<=<img [^>]*src=.)[^'"]+/g)).size, 1);
});

await step("an editor decides about each form, and can go back to the words", async () => {
  const claim = ledger.run("claim", "add", "--text", "Jan met Janet, says #JanLies.");
  ledger.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish");
  await ann.open(`claim=${claim}`);
  await ann.press("blackout.open");
  await ann.fill({ "blackout.words": "Jan" });
  await ann.press("blackout.do");
  await ann.sees("error.blackout.undecided");
  for (const [form, answer] of [["Janet", "keep"], ["JanLies", "take"]]) {
    await ann.front.locator("fieldset", { hasText: form })
      .getByLabel(ann.t(`choice.form.${answer}`)).check();
  }
  await ann.press("blackout.do", "blackout.back");
  assert.equal(await ann.field("blackout.words").inputValue(), "Jan");
  await ann.press("blackout.do");
  await ann.sees("blackout.confirm");
  await ann.confirm("blackout.confirm");
  await ann.reads(/█████ met Janet, says #█████\./);
});

await browser.close();
await harbor.node.stop();
