// SPDX-License-Identifier: Apache-2.0
//
// An editor removes a colleague who has a computer of their own, and signs their
// late work again.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { newHost, newLedger, scratch, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { choosePassphrase, create, saveRecovery, step } from "./world.js";
import { launch, screenshot } from "../harness.js";

const harbor = { name: "Harbor Desk", ...(await newHost("leaving")) };
const laptop = newLedger("laptop");
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");
const pageOf = async (id) => (await fetch(`${harbor.url}claim/${id}/`)).text();
let claim;

async function look(name) {
  const size = ann.page.viewportSize();
  for (const width of [390, 1280]) {
    await ann.page.setViewportSize({ width, height: 1100 });
    await ann.look(`${name}-${width}`);
    await screenshot(ann.page, `leaving-${name}-${width}`);
  }
  await ann.page.setViewportSize(size);
}

function send(from, to) {
  const file = join(scratch, "records.assay");
  fs.rmSync(file, { force: true });
  from.run("export", "--all", "--unpublished", "-o", file);
  to.run("import", file);
}

await step("Dan works on a laptop of his own", async () => {
  await ann.page.goto(`${harbor.url}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.open("settings");
  await ann.press("settings.operator", "root.export");
  await choosePassphrase(ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  harbor.ledger.run("key", "import", await ann.save("root.export.do"), "--name=root");
  harbor.ledger.env = { ASSAY_PASSPHRASE_FILE: join(scratch, "passphrase") };
  fs.writeFileSync(harbor.ledger.env.ASSAY_PASSPHRASE_FILE, ann.passphrase, { mode: 0o600 });
  const key = laptop.run("key", "new", "--name=dan", "--no-passphrase");
  harbor.ledger.run("team", "member", key, "--name=Dan Wu", "--role=editor", "--signoffs=0");
  send(harbor.ledger, laptop);
  laptop.run("trust", "add", "Harbor Desk");
  laptop.run("desk", "add");
  claim = laptop.run("claim", "add", "--text", "The ferry is free.");
  laptop.run("verdict", "add", claim, "--rating=false", "--rationale=No.", "--publish");
  send(laptop, harbor.ledger);
  laptop.run("edit", claim, "--rating=true", "--rationale=It is, on Sundays.",
    "--correction=We misread it.", "--publish");
  await ann.page.reload();
});

await step("the dialog names his computer, and asks whether it stays", async () => {
  await ann.open("people");
  await ann.control("people.revoke", ann.page.locator("li", { hasText: "Dan Wu" })).click();
  await ann.press("revoke.why.left");
  await ann.reads("The computer of Dan Wu");
  assert.ok(await ann.front.getByLabel(ann.t("choice.node.take")).isChecked());
  await ann.press("choice.node.keep", "choice.unreached.take");
  await ann.fill({ "root.code": harbor.codes[0] });
  await look("remove");
  await ann.confirm("revoke");
  assert.equal(harbor.ledger.json("desk", "list").records.length, 2);
});

await step("his late correction is in the inbox, and one step brings it back", async () => {
  send(laptop, harbor.ledger);
  await until("the row", async () => {
    await ann.open("today");
    await ann.sees("today.title");
    return ann.control("fallen.open").count();
  });
  await look("row");
  await ann.press("fallen.open");
  await ann.reads("It is, on Sundays.");
  await ann.reads("We misread it.");
  await look("dialog");
  await ann.confirm("fallen");
  assert.match(await pageOf(claim), /<title>True[^]*We misread it/);
});

await step("new codes leave out a computer that is lost", async () => {
  await ann.open("people");
  await ann.control("rotate").first().click();
  await ann.fill({ "recovery.emergency": harbor.codes[1] });
  await ann.reads("A computer that the desk has added");
  await ann.press("rotate.do");
  await ann.sees("error.unchosen");
  await ann.press("choice.node.take", "rotate.do", "choice.unreached.take");
  await look("codes");
  await ann.confirm("rotate");
  await saveRecovery(ann, harbor);
  await ann.confirm("rotate.save");
  assert.deepEqual(harbor.ledger.json("desk", "list").records.map(({ body }) => body.node),
    [harbor.node.id]);
});

await browser.close();
await harbor.node.stop();
