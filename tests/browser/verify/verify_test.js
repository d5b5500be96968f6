// SPDX-License-Identifier: Apache-2.0
//
// "Check it yourself", the public proof, and a chain in one file.
import assert from "node:assert/strict";

import { check, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { addHostile, makeNewsroom } from "../pages/newsroom.js";
import { checkFile } from "./file.js";
import { checkLies } from "./lying.js";
import { checkPublicProof } from "./public.js";
import { addFerry, checkAt } from "./story.js";

const newsroom = makeNewsroom();
const { ledger, as, ids } = newsroom;
addFerry(newsroom);
addHostile(newsroom);
ledger.run("room", "release", ids.count);
const node = await startNode(ledger);
const browser = await launch();
const page = await newPage(browser);
const address = (claim, folder = "") => `${node.url}${folder}claim/${claim}/`;

await check("a good proof passes, by keyboard", async () => {
  assert.equal(await checkAt(page, address(ids.ferry)), "passed");
  assert.match(await page.innerText(":focus"), /shows what the desks signed/);
  assert.match(
    await page.innerText("#check"),
    /One key was revoked.*One quote.*10 quotes.*4 desks: false.*1 approval/s,
  );
  await screenshot(page, "check");
});

await check("corrected, joined and hostile claims pass", async () => {
  as("Harbor")("link", ids.arabic, "same-as", ids.hindi);
  for (const claim of [ids["ai-roi-95"], ids.arabic, ids.odd]) {
    assert.equal(await checkAt(page, address(claim)), "passed");
  }
  assert.equal(await page.evaluate("window.hit"), undefined);
});

await check("the view works in German, dark and 320 px wide", async () => {
  const viewport = { width: 320, height: 640 };
  const phone = await newPage(browser, { viewport, colorScheme: "dark" });
  assert.equal(await checkAt(phone, address(ids.hindi, "de/")), "passed");
  assert.match(await phone.innerText("#check"), /Signaturen sind gültig/);
  await screenshot(phone, "check-phone");
  await fits(phone);
  await axe(phone);
});

for (const checks of [checkLies, checkFile, checkPublicProof]) {
  await checks({ ...newsroom, node, page });
}
await check("no script failed", () => assert.deepEqual(page.problems, []));
await browser.close();
await node.stop();
