// SPDX-License-Identifier: Apache-2.0
//
// A page that warns of a quote, also one of 0.5.0, doesn't fail the browser's check.
// That release has saved the files of pages.py, and published the checks of oldCases.
import assert from "node:assert/strict";

import { launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { check, openScene, startNode } from "../../driver/index.js";

const { desk, claims, law, thread } = openScene("3eb75266/quoting", "browser");

function publish(capture, words) {
  const place = ["--capture", capture, "--quote", words];
  const claim = desk.run("claim", "add", "--text", words, ...place);
  desk.run("source", "add", claim, "--stance", "supports", ...place);
  desk.run("verdict", "add", claim, "--rating", "true", "--rationale", "See there.", "--cite-all");
  return claim;
}

const DIFFERS = "shows these words differently";
const oldCases = [
  ["LIND, ANNA 21,000.00", "in different rows"],
  ["It held 106 cells", DIFFERS],
  ["cells in all", "not compared"],
  ["The ferry sank twice.", DIFFERS],
  ["wrong ship", "is in the saved page."],
  ["The fine is 900 euros.", DIFFERS],
  ["It is paid in cash.", "is in the saved page."],
].map(([words, state]) => ({ claim: claims[words], words, state }));
const newCases = [
  [law, "The fine is 900 euros", "which strikes out"],
  [law, "held 10⁶ germs", "is in the saved page."],
  [thread, "The ferry sank twice", "which strikes out"],
].map(([capture, words, state]) => ({ claim: publish(capture, words), words, state }));
const cases = [...oldCases, ...newCases];
const node = await startNode(desk);
const browser = await launch();
const page = await newPage(browser);

for (const [number, { claim, words, state }] of cases.entries()) {
  await check(words, async () => {
    const result = await checkAt(page, `${node.url}claim/${claim}/`);
    assert.match(result, /^(passed|open)/, await page.innerText("#check"));
    assert.equal(await page.locator("main p.small > span", { hasText: state }).count(), 2);
    await screenshot(page, `quote-${number}`);
  });
}
await browser.close();
await node.stop();
