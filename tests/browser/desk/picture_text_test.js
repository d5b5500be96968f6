// SPDX-License-Identifier: Apache-2.0
//
// The text in a screenshot is offered as a claim's wording.
import assert from "node:assert/strict";

import { BAR } from "../../../web/assets/desk/core/blackout.js";
import { Person } from "./person.js";
import { create, startCheck, startDesk, step } from "./world.js";
import { axe, launch, screenshot } from "../harness.js";

const RUMOUR = "says that all banks will close on Monday.";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const viewport = { width: 390, height: 800 };
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const { page } = ann;

/** The second line lies where a new black area appears. */
async function drop(...texts) {
  const bytes = await page.evaluate(async (lines) => {
    const canvas = new OffscreenCanvas(800, 400);
    const pen = canvas.getContext("2d");
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, 800, 400);
    Object.assign(pen, { fillStyle: "#000", font: "32px sans-serif" });
    pen.textAlign = "center";
    lines.forEach((line, i) => pen.fillText(line, 400, 150 + 60 * i));
    const file = await canvas.convertToBlob();
    return [...new Uint8Array(await file.arrayBuffer())];
  }, texts);
  await ann.open("today");
  const file = { name: "a.png", mimeType: "image/png", buffer: Buffer.from(bytes) };
  await ann.field("intake.file").setInputFiles(file);
  await ann.sees("read.tick");
}

await step("ticked lines word the claim, but for what is black", async () => {
  await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  await drop("Forwarded many times", "Mia Quill", RUMOUR);
  const claim = ann.field("quote.claim");
  assert.equal(await claim.inputValue(), "");
  await page.getByLabel("Mia Quill").check();
  await page.getByLabel(RUMOUR).check();
  assert.equal(await claim.inputValue(), `Mia Quill ${RUMOUR}`);
  await claim.fill(`Ms Quill ${RUMOUR}`);
  await ann.press("edited.area.add");
  assert.equal(await claim.inputValue(), `Ms ${BAR} ${RUMOUR}`);
  assert.equal(await page.getByText("Quill").count(), 0);
  await ann.look("picture-text");
  await screenshot(page, "picture-text");
  await ann.press("edited.share.nothing");
  const signed = harbor.ledger.json("show", await startCheck(ann));
  assert.equal(signed.body.text, `Ms ${BAR} ${RUMOUR}`);
});

await step("a picture finds a claim that is like its text", async () => {
  await drop("Urgent! All banks", "will close", "on Monday, she says.");
  await ann.sees("read.similar");
  await ann.reads(`Ms ${BAR} ${RUMOUR}`);
});

await step("what differs is marked, and weak hits are folded away", async () => {
  const run = (...words) => harbor.ledger.run(...words).trim();
  run("key", "new", "--name", "ida", "--no-passphrase");
  run("team", "found", "--hold=no", "--name", "Inland Desk", "--no-passphrase");
  const [original, translation] = ["Kriminalität stieg in Eastport um 20 Prozent.",
    "Crime in Eastport rose by 20 percent.", "The ferry to Eastport burns cooking oil all winter."]
    .map((text) => run("claim", "add", "--text", text));
  run("verdict", "add", original, "--rating", "true", "--rationale", "So it did.");
  run("link", translation, "translation-of", original);
  const text = "Please share: crime in Eastport fell by 20 percent";
  await page.goto(`${harbor.node.url}search/?q=${encodeURIComponent(text)}`);
  assert.deepEqual((await page.locator("#found mark").allInnerTexts()).slice(0, 2), ["rose", "fell"]);
  assert.ok(await page.getByText("On the original").isVisible());
  assert.ok(!await page.getByText("cooking oil").isVisible());
  await axe(page);
  await screenshot(page, "similar-room");
  await page.goBack();
  await ann.open("today");
  await ann.fill({ intake: text });
  await ann.sees("similar.differs.word");
  assert.deepEqual((await page.locator(".similar mark").allInnerTexts()).slice(0, 2), ["rose", "fell"]);
  await screenshot(page, "similar-desk");
});

await browser.close();
await harbor.node.stop();
