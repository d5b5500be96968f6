// SPDX-License-Identifier: Apache-2.0
//
// An editor settles, from the inbox, what a colleague wrote on a laptop.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { newHost, scratch, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { choosePassphrase, create, step } from "./world.js";
import { launch, screenshot } from "../harness.js";

const harbor = { name: "Harbor Desk", ...(await newHost("unsettled")) };
const browser = await launch();
const ann = await Person.arrive(browser, "Ann Lee");
const REVERSE = ["--rating=true", "--correction=We misread it.", "--publish"];
let count = 0;

const asDan = (...words) => harbor.ledger.run("--as=dan", ...words);
const title = async (id) =>
  (await (await fetch(`${harbor.url}claim/${id}/`)).text()).match(/<title>(.*)<\/title>/)[1];

function rated(text) {
  const claim = asDan("claim", "add", "--text", text);
  return [claim, asDan("verdict", "add", claim, "--rating=false", "--rationale=No.", "--publish")];
}

/** Dan runs one command on the server, and Eva another on her laptop. */
function cross(here, there) {
  const key = `eva${++count}`;
  harbor.ledger.run("key", "new", "--name", key);
  harbor.ledger.run("--as=root", "team", "member", key, "--name=Eva", "--role=editor", "--signoffs=0");
  const laptop = harbor.ledger.copy(`laptop-${count}`, { env: harbor.ledger.env });
  laptop.run("--as", key, ...there);
  asDan(...here);
  laptop.run("export", "--all", "-o", `${laptop.folder}.assay`);
  harbor.ledger.run("import", `${laptop.folder}.assay`);
}

const hasRows = (rows) =>
  until(`${rows} rows`, async () => {
    await ann.open("today");
    await ann.sees("today.title");
    return (await ann.page.locator(".inbox > li").count()) === rows;
  });

async function look(name) {
  await ann.look(name);
  await screenshot(ann.page, `unsettled-${name}`);
}

await step("a desk has editors at the command line", async () => {
  await ann.page.goto(`${harbor.url}desk/#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.open("settings");
  await ann.press("settings.operator", "root.export");
  await choosePassphrase(ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  const { run } = harbor.ledger;
  run("key", "import", await ann.save("root.export.do"), "--name=root");
  run("key", "new", "--name=dan");
  harbor.ledger.env = { ASSAY_PASSPHRASE_FILE: join(scratch, "passphrase") };
  fs.writeFileSync(harbor.ledger.env.ASSAY_PASSPHRASE_FILE, ann.passphrase, { mode: 0o600 });
  run("--as=root", "team", "member", "dan", "--name=Dan Wu", "--role=editor", "--signoffs=0");
  await ann.page.reload();
});

await step("an edit that missed a correction is applied in one step", async () => {
  const [claim] = rated("The fery is free.");
  cross(["edit", claim, ...REVERSE], ["edit", claim, "--text=The ferry is free.", "--minor", "--publish"]);
  await ann.open(`claim=${claim}`);
  await ann.page.locator("h1", { hasText: /^True.*fery/ }).waitFor();
  await ann.press("check.earlier");
  await ann.sees("version.overtaken");
  await hasRows(1);
  await look("overtaken");
  await ann.press("again.open");
  await ann.sees("changes.wording");
  await look("again");
  await ann.confirm("again");
  assert.match(await title(claim), /^True.*The ferry is free/);
  await hasRows(0);
});

await step("an edit is applied after a black-out", async () => {
  const [claim] = rated("The bote of Tilda is red.");
  cross(["edit", claim, ...REVERSE],
    ["edit", claim, "--text=The boat of Tilda is red.", "--minor", "--publish"]);
  asDan("blackout", claim, "--words=Tilda");
  await hasRows(1);
  await ann.press("again.open");
  await ann.confirm("again");
  assert.match(await title(claim), /^True.*The boat of █+ is red/);
  await hasRows(0);
});

await step("after a retraction the app asks for a cause", async () => {
  const [claim, verdict] = rated("The pier is lnog.");
  cross(["retract", verdict, "--reason=We are not sure."],
    ["edit", claim, "--text=The pier is long.", "--minor", "--publish"]);
  await hasRows(1);
  await ann.press("again.open");
  await ann.sees("again.retracted");
  await ann.press("judge.cause.new-facts");
  await ann.fill({ "judge.what": "Now we are sure." });
  await ann.confirm("again");
  assert.match(await title(claim), /^False.*The pier is long/);
  await hasRows(0);
});

await step("an edit of the same field is refused, and discarded", async () => {
  const [claim] = rated("The quay is closed.");
  cross(["edit", claim, "--rationale=Yes.", ...REVERSE],
    ["edit", claim, "--rationale=No!", "--minor", "--publish"]);
  await hasRows(1);
  await ann.press("again.open", "again.do");
  await ann.sees("error.again-conflict");
  await ann.press("dialog.cancel", "again.discard.open");
  await ann.confirm("again.discard");
  await hasRows(0);
  assert.match(await title(claim), /^True/);
});

await step("one edit replaces two versions on different wordings", async () => {
  const [claim] = rated("The bridge is new.");
  cross(["edit", claim, "--text=The bridge is old.", ...REVERSE],
    ["edit", claim, "--text=The bridge is red.", "--correction=Its colour.", "--publish"]);
  await hasRows(1);
  assert.equal(await ann.page.locator(".inbox article").count(), 2);
  await look("concurrent");
  await ann.press("check.correct");
  await ann.fill({ "judge.reasons": "We have asked again." });
  await ann.press("judge.cause.error");
  await ann.fill({ "judge.what": "We had two answers." });
  await ann.page.locator(".step-bar .primary").click();
  await ann.confirm("publish");
  await hasRows(0);
  assert.match(await title(claim), /^(True.*old|False.*red)/);
});

await step("a wording that was set aside is dismissed", async () => {
  const [claim] = rated("The tide is hgih.");
  cross(["edit", claim, "--text=The tide is low.", ...REVERSE],
    ["claim", "correct", claim, "--text=The tide is high.", "--publish"]);
  await hasRows(1);
  await ann.sees("unsettled.set-aside");
  await ann.reads("The tide is high.");
  await look("set-aside");
  await ann.press("inbox.done");
  await hasRows(0);
});

const hours = () => harbor.ledger.json("list", "waiting").records.map((it) => it.publish_at);

await step("a scheduled update is moved and edited, and no other edit takes it along", async () => {
  const [claim] = rated("The dam is wet.");
  asDan("edit", claim, "--text=The Numbat dam is wet.", "--rationale=Numbat.", "--update=So.",
    "--at=2099-01-01T11:00:00Z");
  await ann.open(`claim=${claim}`);
  await ann.reads("Numbat.");
  await look("scheduled");
  await ann.press("reschedule.open");
  await ann.fill({ "publish.hour": "2099-02-01T12:00" });
  await look("move");
  await ann.confirm("reschedule");
  const moved = hours();
  assert.match(`${moved}`, /^2099-02-01T\d\d:00:00Z$/);

  await ann.press("approve.revise");
  await ann.fill({ "judge.reasons": "Numbat, again." });
  await ann.page.locator(".step-bar .primary").click();
  await look("same-hour");
  await ann.confirm("publish");
  assert.deepEqual(hours(), moved);

  await ann.press("check.correct.published");
  await ann.fill({ "judge.headline": "It is dry" });
  await ann.press("judge.cause.error");
  await ann.fill({ "judge.what": "We had no headline." });
  await ann.page.locator(".step-bar .primary").click();
  await ann.sees("effect.schedules");
  await ann.confirm("publish");
  const page = async () => (await fetch(`${harbor.url}claim/${claim}/`)).text();
  assert.match(await page(), /It is dry/);
  assert.doesNotMatch(await page(), /Numbat/);

  await hasRows(1);
  await ann.press("again.open", "again.do");
  await ann.sees("publish.text");
  await ann.confirm("publish");
  assert.deepEqual(hours(), moved);
});

await step("a withdrawal that came too late is carried out from the inbox", async () => {
  harbor.ledger.run("key", "new", "--name=cem");
  harbor.ledger.run("--as=root", "team", "member", "cem", "--name=Cem", "--role=checker", "--signoffs=1");
  const claim = harbor.ledger.run("--as=cem", "claim", "add", "--text=The quay is shut.");
  const verdict =
    harbor.ledger.run("--as=cem", "verdict", "add", claim, "--rating=true", "--rationale=Yes.");
  const laptop = harbor.ledger.copy("laptop-cem", { env: harbor.ledger.env });
  laptop.run("--as=cem", "retract", verdict, "--reason=My source lied.");
  asDan("endorse", verdict);
  laptop.run("export", "--all", "--unpublished", "-o", `${laptop.folder}.assay`);
  harbor.ledger.run("import", `${laptop.folder}.assay`);
  await hasRows(1);
  await ann.reads("My source lied.");
  await look("withdrawn");
  await ann.press("inbox.withdrawn.do");
  await ann.page.getByRole("dialog").getByRole("textbox").fill("The source lied.");
  await ann.confirm("withdraw");
  await hasRows(0);
});

await browser.close();
await harbor.node.stop();
