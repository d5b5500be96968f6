// SPDX-License-Identifier: Apache-2.0
//
// An editor covers a face in a published picture, which erases the old picture.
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
  if (sourceColour) {
    await ann.press("reasons.picture");
    await ann.fill({ "reasons.picture.words": "The face" });
    await ann.confirm("reasons.picture");
  }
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

/** Gives how many of the partner's pictures are new. */
async function cover(button, look) {
  const before = partnersPictures();
  await button.evaluate((it) => it.closest("details")?.setAttribute("open", ""));
  await button.click();
  await ann.press("edited.area.add", "cover.do");
  await ann.sees("effect.lost.erased");
  await look();
  await ann.confirm("blackout.confirm");
  const after = partnersPictures();
  assert.equal(after.length, before.length);
  return after.filter((id) => !before.includes(id)).length;
}

const readersPage = async () => (await fetch(`${harbor.node.url}claim/${claim}/`)).text();

async function shownCount() {
  return new Set((await readersPage()).match(/(?<=<img [^>]*src=.)[^'"]+/g)).size;
}

await step("two checks show one picture", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor);
  await publishCheck("The mill burns.", "#c96");
  await publishCheck("A thief was caught.", "#c96", "#69c");
  partner.run("trust", "add", harbor.ledger.json("list", "claims").records[0].speaker.team);
});

await step("a source's picture is covered, and the old one is erased", async () => {
  assert.equal(1, await cover(ann.control("cover.any").first(), async () =>
    assert.equal(await ann.front.getByText(ann.t("effect.other-checks")).count(), 0)));
  assert.equal(await shownCount(), 2);
});

await step("so is the claim's, also in the reasons and in its other check", async () => {
  const inReasons = async () => /<img [^>]*alt=.The face[^>]*>/.exec(await readersPage())[0];
  const before = await inReasons();
  await ann.open(`claim=${claim}`);
  assert.equal(2, await cover(ann.control("cover.any").last(), async () => {
    await ann.sees("effect.other-checks");
    await screenshot(ann.page, "covering-others");
    await ann.reads(/The mill burns/);
  }));
  await ann.page.waitForURL((url) => !url.href.endsWith(claim));
  claim = ann.page.url().split("=")[1];
  assert.equal(await shownCount(), 2);
  assert.notEqual(await inReasons(), before);
});

await browser.close();
await harbor.node.stop();
