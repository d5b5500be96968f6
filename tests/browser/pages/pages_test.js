// SPDX-License-Identifier: Apache-2.0
//
// The pages of the reading room. The checks are in pages/, and run in order on
// one ledger.
import assert from "node:assert/strict";

import { check, startNode } from "../../driver/index.js";
import { launch, newPage } from "../harness.js";
import { checkCard, checkStatic } from "./elsewhere.js";
import { firstLoad } from "./figures.js";
import { checkHostile, checkLooks } from "./looks.js";
import { addPost, makeNewsroom } from "./newsroom.js";
import { checkReading } from "./reading.js";
import { checkStates } from "./states.js";

const room = makeNewsroom();
await addPost(room);
const node = await startNode(room.ledger, { config: "title = Harbor Checks" });
const browser = await launch();
const page = await newPage(browser, {
  baseURL: node.url,
  permissions: ["clipboard-read", "clipboard-write"],
});
room.url = node.url;

await checkReading(browser, room);
await checkLooks(page, room);
await checkCard(browser, room);
await checkStates(page, room);
await checkHostile(page, room);
await checkStatic(page, room);
await check("a claim's page is under 80 KB, a card under 10 KB", async () => {
  const load = (kind) =>
    firstLoad(browser, `${node.url}${kind}/${room.ids.usual}/`);
  const embed = await page.request.get("assets/pages/embed-1.js");
  assert.ok((await load("claim")).bytes < 80_000);
  assert.ok((await load("card")).bytes + (await embed.body()).length < 10_000);
});
await check("no script failed", () => assert.deepEqual(page.problems, []));

await browser.close();
await node.stop();
