// SPDX-License-Identifier: Apache-2.0
//
// A check's page reads like an article: in its order, with its quotes open, and short.
import assert from "node:assert/strict";

import { check, newLedger, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { changeEverything } from "../verify/changing.js";
import { checkAt, save } from "../verify/story.js";

const PHONE = { width: 390, height: 800 };
const SAID = "Mill Bridge will be closed for two years.";
const QUOTES = ["The bridge will close from 3 May to 14 June.", "One lane stays open for buses and bicycles."];
const REASONS = "The council will close the bridge for six weeks, to replace its bearings. " +
  "Its contractor gives the same dates. No plan mentions a longer closure.";
const NOTE = "We first wrote five weeks.";

function found(name) {
  const ledger = newLedger(name.replace(" ", "-"));
  ledger.run("key", "new", "--name=editor", "--no-passphrase");
  ledger.team = ledger.run("team", "found", "--hold=no", "--name", name, "--as=editor", "--no-passphrase");
  return ledger;
}

const [harbor, valley] = ["Harbor Desk", "Valley Facts"].map(found);
harbor.run("trust", "add", valley.team);
const around = (words) => `<p>The committee met on Monday, and heard the engineers. ${words} ` +
  "Residents will get a letter with the details.";

function capture(name, title, text) {
  save(`${name}.html`, text);
  return harbor.run("capture", `${name}.html`, `--url=https://${name}.example/1`, "--title", title);
}

const post = capture("posts", "Town Chat", `<p>Drivers, beware. ${SAID} Pass it on.`);
const pages = [capture("council", "Works on Mill Bridge", around(QUOTES[0])),
  capture("builder", "Our plan for the bearings", around(QUOTES[1]))];
harbor.run("room", "release", pages[0]);

function publish(text, ...place) {
  const claim = harbor.run("claim", "add", "--text", text, "--speaker=A post in Town Chat", ...place);
  pages.forEach((page, i) =>
    harbor.run("source", "add", claim, "--stance=refutes", "--capture", page, "--quote", QUOTES[i]));
  harbor.run("verdict", "add", claim, "--rating=false", "--rationale", REASONS.replace("six", "five"),
    "--headline=Mill Bridge closes for weeks, not yeers", "--cite-all");
  harbor.run("edit", claim, "--headline=Mill Bridge closes for weeks, not years", "--minor", "--publish");
  harbor.run("edit", claim, "--rationale", REASONS, "--correction", NOTE, "--publish");
  return claim;
}

const ids = { short: publish(SAID, "--capture", post, "--quote", SAID) };
const browser = await launch();
const page = await newPage(browser, { viewport: PHONE });
await page.setContent(`<p style="font: 40px sans-serif">${SAID}`);
save("post.png", await page.screenshot({ clip: { x: 0, y: 0, width: 390, height: 240 } }));
ids.full = publish("The bridge is shut until 2029.", "--capture", harbor.run("capture", "post.png"),
  "--show=picture");
ids.full = harbor.run("claim", "correct", ids.full, "--add-place", "--capture", post, "--quote", SAID,
  "--publish").split("\n")[0];
ids.theirs = harbor.run("claim", "add", "--text=The ferry is free.");
harbor.run("export", "--all", "-o", "harbor.assay");
valley.run("trust", "add", harbor.team);
valley.run("import", "harbor.assay");
valley.run("source", "add", ids.full, "--stance=context", "--url=https://valley.example/map");
valley.run("verdict", "add", ids.full, "--rating=mostly-false", "--rationale=A footpath stays shut longer.");
valley.run("verdict", "add", ids.theirs, "--rating=true", "--rationale=It is.", "--headline=The ferry costs nothing");
valley.run("export", "--all", "-o", "valley.assay");
harbor.run("import", "valley.assay");

const node = await startNode(harbor);
const reader = await newPage(browser, { viewport: PHONE, javaScriptEnabled: false });
const urlOf = (name, language = "") => `${node.url}${language}claim/${ids[name]}/`;
const textOf = async (selector) => (await reader.innerText(selector)).replace(/\s+/g, " ");

await check("a short check with two edits is at most 2,000 px long on a phone", async () => {
  await reader.goto(urlOf("short"));
  await screenshot(reader, "article-short");
  const { height } = await reader.locator("html").boundingBox();
  console.log(`The page is ${Math.round(height)} px long.`);
  assert.ok(height <= 2000, `${height} px`);
  const notice = await reader.locator("header .notice").boundingBox();
  assert.ok(notice.y + notice.height <= 660, "the correction is below the first screen");
});

await check("it says each thing once, and its quotes are open", async () => {
  const text = await textOf("main");
  for (const words of ["Harbor Desk", "weeks, not years", SAID, NOTE, REASONS, ...QUOTES]) {
    assert.equal(text.split(words).length, 2, words);
  }
  assert.doesNotMatch(text, /committee|yeers|minor edit/);
});

await check("without scripts, a reader opens the passage and the copy", async () => {
  await reader.click(".tree summary:text('Read it in context')");
  assert.match(await textOf(".tree"), /heard the engineers\. The bridge will close/);
  await reader.click(".tree a:text('Read the saved page')");
  assert.match(await textOf("main"), /Residents will get a letter/);
});

await check("the parts stand in the order of an article", async () => {
  await reader.goto(urlOf("full"));
  const tops = [];
  for (const part of ["header .headline", "h1", ".rated + .facts", "header .notice", "#picture img", ".reasons",
    ".tree blockquote", "#said", ".verdicts", "#history"]) {
    tops.push((await reader.locator(part).first().boundingBox()).y);
  }
  assert.deepEqual(tops, [...tops].sort((a, b) => a - b));
  assert.equal(await reader.locator("main img").count(), 1);
  assert.match(await textOf("#picture"), /^Picture Saved on/);
  assert.match(await textOf("main"), /No copy was saved\. Added by Valley Facts.*What other desks found Valley Facts Mostly false/);
  assert.doesNotMatch(await textOf("main"), /Added by Harbor/);
});

await check("another desk's verdict is an article only in a room without a desk", async () => {
  await reader.goto(urlOf("theirs"));
  assert.match(await textOf("main"), /^Fact check Another desk, Valley Facts, .* What one desk found Valley Facts/);
  const neutral = newLedger("neutral");
  [harbor, valley].forEach(({ team }) => neutral.run("trust", "add", team));
  for (let i = 0; i < 100; i++) {
    valley.run("verdict", "add", ids.full, "--rating=true", `--rationale=Reason ${i}.`, "--beside", "--yes");
  }
  valley.run("export", "--all", "-o", "many.assay");
  neutral.run("import", "many.assay");
  const room = await startNode(neutral);
  assert.equal(await checkAt(page, `${room.url}claim/${ids.theirs}/`), "passed");
  assert.match(await page.innerText("main header"), /costs nothing\s+Valley Facts rates the following claim/);
  await page.goto(`${room.url}claim/${ids.full}/`);
  assert.match(await checkAt(page, await page.$eval("a[href*=after]", ({ href }) => href)), /^open/);
  assert.equal(await page.locator(".rated").count(), 0, "the rest of a long list passes for the finding");
  await room.stop();
});

await check("a review stands at the top also beside a second verdict of the desk", async () => {
  const claim = harbor.run("claim", "add", "--text=The pier is long.");
  for (const reason of ["One.", "[a]: https://a.example/"]) {
    const id = harbor.run("verdict", "add", claim, "--rating=false", "--rationale", reason, "--beside", "--yes",
      "--markdown", "--headline=It is short");
    harbor.run("verdict", "review", id, "--reason=New figures.");
  }
  assert.equal(await checkAt(page, `${node.url}claim/${claim}/`), "passed");
  assert.match(await page.innerText("main header"), /^Fact check\s+Under review.*It is short/s);
});

for (const name of Object.keys(ids)) {
  await check(`every change to a page fails: ${name}`, async () => {
    const html = await (await fetch(urlOf(name))).text();
    const answer = await fetch(`${node.url}api/v1/claims/${ids[name]}/proof`);
    const proof = [...Buffer.from(await answer.arrayBuffer())];
    const bench = await newPage(browser);
    await bench.goto(node.url);
    const { honest, missed } = await bench.evaluate(changeEverything, { html, proof, isFile: false });
    await bench.close();
    assert.deepEqual([honest.map((line) => line.split(":")[0]), missed], [name === "full" ? ["drawn"] : [], []]);
  });
}

await check("the pages fit and are accessible, also from right to left", async () => {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    for (const [name, language] of [["short", ""], ["full", ""], ["short", "ar/"]]) {
      await page.goto(urlOf(name, language));
      await fits(page);
      await axe(page);
      await screenshot(page, `article-${name}-${language.slice(0, 2) || "en"}-${width}`);
    }
  }
  assert.equal(await checkAt(page, urlOf("short", "ar/")), "passed");
});

await browser.close();
await node.stop();
