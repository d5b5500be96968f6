// SPDX-License-Identifier: Apache-2.0
//
//     tests/browser/run.sh tests/bench/pages.mjs [PICTURE]
//
// Size and first paint of a claim's page (10 sources, 4 verdicts) and of its
// card, with an empty cache. Also takes the README's picture, if one is named.
import { launch, newPage } from "../browser/harness.js";
import { firstLoad } from "../browser/pages/figures.js";
import { makeNewsroom } from "../browser/pages/newsroom.js";
import { startNode } from "../driver/index.js";

const RUNS = 11;
// A reader's window is already open, so a new one gets time to start.
const SETTLE_MS = 2000;
const { ledger, ids } = makeNewsroom();
const node = await startNode(ledger, { config: "title = Harbor Checks" });
const browser = await launch();

for (const kind of ["claim", "card"]) {
  const url = `${node.url}${kind}/${ids.usual}/`;
  const loads = [];
  while (loads.length < RUNS) {
    loads.push(await firstLoad(browser, url, SETTLE_MS));
  }
  loads.sort((a, b) => a.paintMs - b.paintMs);
  const { bytes, compressed, paintMs } = loads[RUNS >> 1];
  console.log(
    `${kind}: ${bytes} bytes, ${compressed} compressed; painted after ` +
      `${paintMs} ms (median of ${RUNS}), ${loads.at(-1).paintMs} ms at most`,
  );
}
if (process.argv[2]) {
  const viewport = { width: 1200, height: 1060 };
  const page = await newPage(browser, { viewport });
  await page.goto(`${node.url}claim/${ids["mp-permit"]}/`);
  await page.screenshot({ path: process.argv[2] });
}
await browser.close();
await node.stop();
