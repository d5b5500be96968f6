// SPDX-License-Identifier: Apache-2.0
//
// A notice about a page stands beside its source, and the verifier requires it.
import assert from "node:assert/strict";

import { check, newLedger, startNode, until } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { checkAt, resultOf } from "./story.js";

const STUDY = "https://journal.example/doi/10.1000/ABC.1/full";
const desk = newLedger("harbor");
desk.newTeam("Harbor");
const claim = desk.run("claim", "add", "--text", "The ferry is fast.", "--url", "https://a.example/");
const [report, study] = ["https://paper.example/a", STUDY].map((url) =>
  desk.run("source", "add", claim, "--stance", "refutes", "--url", url));
desk.run("link", report, "rests-on", study);
const verdict = desk.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--cite", report);
const signed = Date.parse(desk.json("show", verdict).time);
await until("the next second", () => Date.now() > signed + 1000);
desk.run("cited", "10.1000/abc.1", "--retracted", "--reason", "It was invented.");
desk.run("cited", `${STUDY}/`, "--gone", "--reason", "Sold.");
desk.run("cited", `${STUDY}/`, "--moved", `https://new.example/${"a".repeat(90)}`,
  "--archive", "https://old.example/a", "--reason", "Sold.");

const node = await startNode(desk);
const browser = await launch();
const page = await newPage(browser, { viewport: { width: 320, height: 800 } });

await check("the page passes in both directions of writing", async () => {
  for (const language of ["ar/", ""]) {
    assert.equal(await checkAt(page, `${node.url}${language}claim/${claim}/`), "passed");
    await axe(page);
    await fits(page);
  }
  await screenshot(page, "page-notices");
  assert.match(await page.innerText("main"), /has retracted this page\.\s+It was invented/);
});

await check("a room can leave out neither a notice nor the stale mark", async () => {
  for (const hasText of ["It was invented", "has moved", "has since retracted"]) {
    await page.reload();
    await page.locator(".notice", { hasText }).evaluate((it) => it.remove());
    await page.press("#check a", "Enter");
    assert.doesNotMatch(await resultOf(page), /^passed/, hasText);
  }
});

await browser.close();
await node.stop();
