// SPDX-License-Identifier: Apache-2.0
//
// The text in a screenshot is offered as a claim's wording.
import assert from "node:assert/strict";

import { BAR } from "../../web/assets/desk/core/blackout.js";
import { Person } from "./desk/person.js";
import { create, startCheck, startDesk, step } from "./desk/world.js";
import { launch, screenshot } from "./harness.js";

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

await browser.close();
await harbor.node.stop();
