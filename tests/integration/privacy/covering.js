// SPDX-License-Identifier: Apache-2.0
//
// An editor covers a face in a published picture, and erases the old picture.
/* global OffscreenCanvas */
import assert from "node:assert/strict";

import { Person } from "../../browser/desk/person.js";
import { create, rate, startCheck, startDesk, step } from "../../browser/desk/world.js";
import { launch, screenshot } from "../../browser/harness.js";
import { newLedger } from "../../driver/index.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const partner = newLedger("partner");
const ann = await Person.arrive(browser, "Ann Lee");
let claim;

async function face(colour) {
  const bytes = await ann.page.evaluate(async (fillStyle) => {
    const canvas = new OffscreenCanvas(400, 300);
    const pen = Object.assign(canvas.getContext("2d"), { fillStyle });
    pen.arc(200, 150, 90, 0, 7);
    pen.fill();
    return [...new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer())];
  }, colour);
  return { name: "a.png", mimeType: "image/png", buffer: Buffer.from(bytes) };
}

async function publishCheck(text, colour, sourceColour) {
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(await face(colour));
  await ann.fill({ "quote.claim": text });
  claim = await startCheck(ann);
  if (sourceColour) {
    await ann.press("source.more");
    await ann.field("source.file").setInputFiles(await face(sourceColour));
    await ann.press("source.refutes");
    await ann.sees("edited.source");
    await ann.confirm("edited.source");
    await ann.sees("source.done");
  }
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It is an old photo." });
  await ann.press("publish.open");
  await ann.confirm("publish");
}

/** The pictures that a partner has after it has got all that is public. */
function partnersPictures() {
  const file = `${partner.folder}-${crypto.randomUUID()}.assay`;
  harbor.ledger.run("export", "--all", "--output", file);
  partner.run("import", file);
  return partner.json("list", "captures").records
    .filter(({ body }) => body?.media_type === "image/png").map(({ id }) => id);
}

async function coverAndErase(button, expectOthers) {
  const before = partnersPictures();
  await button.evaluate((it) => it.closest("details")?.setAttribute("open", ""));
  await button.click();
  await ann.sees("cover.published");
  await expectOthers();
  await ann.press("edited.area.add");
  await ann.confirm("cover");
  await ann.press("judge.cause.minor");
  assert.equal(await ann.control("cover.erase").count(), 0);
  await ann.press("judge.cause.minor.do");
  await ann.confirm("publish");
  await ann.sees("cover.erase");
  await screenshot(ann.page, "covering-old");
  await ann.press("cover.erase");
  await ann.fill({ "withdraw.reason": "It showed a private person." });
  await ann.confirm("withdraw");
  await ann.control("cover.erase", ann.page).waitFor({ state: "detached" });
  const after = partnersPictures();
  assert.equal(after.length, before.length);
  assert.equal(after.filter((id) => !before.includes(id)).length, 1);
}

async function shownCount() {
  const page = await (await fetch(await ann.control("check.page").getAttribute("href"))).text();
  return new Set(page.match(/(?<=<img [^>]*src=.)[^'"]+/g)).size;
}

await step("two checks show one picture", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor);
  await publishCheck("The mill burns.", "#c96");
  await publishCheck("A thief was caught.", "#c96", "#69c");
  partner.run("trust", "add", harbor.ledger.json("list", "claims").records[0].speaker.team);
});

await step("a source's picture is covered, and the old one is erased", async () => {
  await coverAndErase(ann.control("cover.any").first(), async () =>
    assert.equal(await ann.front.getByText(ann.t("cover.others")).count(), 0));
  assert.equal(await shownCount(), 2);
});

await step("so is the claim's, and its other check is named", async () => {
  await ann.open(`claim=${claim}`);
  await coverAndErase(ann.control("cover.any").last(), async () => {
    await ann.sees("cover.others");
    await screenshot(ann.page, "covering-others");
    const named = await ann.front.locator(".claims li").allInnerTexts();
    assert.equal(named.length, 1);
    assert.match(named[0], /The mill burns/);
  });
  assert.ok(await shownCount() >= 1);
});

await browser.close();
await harbor.node.stop();
