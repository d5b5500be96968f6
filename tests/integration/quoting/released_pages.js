// SPDX-License-Identifier: Apache-2.0
//
// A page that warns of a quote, also a released version's, doesn't fail the browser's check.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";

import { launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { assay, check, newLedger, scratch, startNode } from "../../driver/index.js";

const desk = newLedger("desk", { program: process.env.RELEASED_ASSAY });
desk.newTeam("Harbor");

/** Saves what an expression of pages.py gives. */
function save(name, expression) {
  const file = join(scratch, name);
  const program = `from pages import *; print(${expression}, end="")`;
  fs.writeFileSync(file, execFileSync("python3", ["-B", "-c", program], { cwd: new URL(".", import.meta.url) }));
  return desk.run("capture", file, "--url", `https://forum.example/t/${name}/7`);
}

const [table, study] = [save("pay.pdf", "pdf_of(rows())"), save("study.pdf", "pdf_of(MILLION)")];
const thread = save("pier", "topic_of(PIER)");
const law = save("law.html", "'<meta charset=utf-8>' + LAW");
const DIFFERS = "shows these words differently";
const cases = [
  [table, "LIND, ANNA 21,000.00", "in different rows"],
  [study, "It held 106 cells", DIFFERS],
  [study, "cells in all", "not compared"],
  [thread, "The ferry sank twice.", DIFFERS],
  [thread, "wrong ship", "is in the saved page."],
  [law, "The fine is 900 euros.", DIFFERS],
  [law, "It is paid in cash.", "is in the saved page."],
  [law, "The fine is 900 euros", "which strikes out", assay],
  [law, "held 10⁶ germs", "is in the saved page.", assay],
  [thread, "The ferry sank twice", "which strikes out", assay],
].map(([capture, words, state, program = desk.program]) => {
  desk.program = program;
  const place = ["--capture", capture, "--quote", words];
  const claim = desk.run("claim", "add", "--text", words, ...place);
  desk.run("source", "add", claim, "--stance", "supports", ...place);
  desk.run("verdict", "add", claim, "--rating", "true", "--rationale", "See there.", "--cite-all");
  return { claim, words, state };
});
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
