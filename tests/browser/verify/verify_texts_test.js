// SPDX-License-Identifier: Apache-2.0
//
// What the green tick of "Check it yourself" vouches for.
import assert from "node:assert/strict";

import { check, startNode } from "../../driver/index.js";
import { launch, newPage } from "../harness.js";
import { addHostile, makeNewsroom } from "../pages/newsroom.js";
import { checkAging } from "./aging.js";
import { checkEveryText } from "./every_text.js";
import { addSamples } from "./samples.js";
import { checkAt } from "./story.js";

const newsroom = makeNewsroom();
addHostile(newsroom);
addSamples(newsroom);
const node = await startNode(newsroom.ledger);
const browser = await launch();
const page = await newPage(browser);

for (const checks of [checkEveryText, checkAging]) {
  await checks({ ...newsroom, browser, node, page });
}
await check("the first screen of a tall picture passes", async () => {
  const harbor = newsroom.as("Harbor");
  const saved = harbor("capture", `${node.url}claim/${newsroom.ids.bridge}/`,
    "--browser", "--allow-private", "--timeout=600");
  const claim = harbor("claim", "add", "--text=It is long.", "--capture", saved);
  assert.equal(await checkAt(page, `${node.url}claim/${claim}/`), "passed");
  assert.equal(await page.$eval("figure img", (at) => at.naturalHeight), 800);
});
await check("no script failed", () => assert.deepEqual(page.problems, []));
await browser.close();
await node.stop();
