// SPDX-License-Identifier: Apache-2.0
//
// 0.2.0 has given a verdict again, with another address of its article and no cause.
import assert from "node:assert/strict";

import { launch, newPage } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { check, openScene, startNode } from "../../driver/index.js";

const { desk, claim } = openScene("9f9045c/publishing", "moved_article");
const node = await startNode(desk);
const browser = await launch();

await check("the page of a moved article passes the browser's check", async () => {
  assert.equal(await checkAt(await newPage(browser), `${node.url}claim/${claim}/`), "passed");
});

await browser.close();
await node.stop();
