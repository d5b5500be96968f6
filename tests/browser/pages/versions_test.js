// SPDX-License-Identifier: Apache-2.0
//
// Readers get a check once: its correction first, and earlier versions folded.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { Ledger, check, newLedger, scratch, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { changeEverything } from "../verify/changing.js";
import { serveFolder } from "../verify/every_text.js";
import { checkAt } from "../verify/story.js";

const PHONE = { width: 390, height: 660 };
const REASONS = "Divers measured every pile.";
const LONG_NOTE = `${"We had read the table of the year before. ".repeat(12)}We are sorry.`;

function found(name) {
  const ledger = newLedger(name.replace(" ", "-"));
  ledger.run("key", "new", "--name=editor", "--no-passphrase");
  ledger.team = ledger.run("team", "found", "--hold=no", "--name", name, "--as=editor", "--no-passphrase");
  return ledger;
}

let fileCount = 0;
function pass(from, to) {
  const file = `${++fileCount}.assay`;
  from.run("export", "--all", "-o", file);
  to.run("import", file);
}

const [harbor, valley] = ["Harbor Desk", "Valley Facts"].map(found);
harbor.run("trust", "add", valley.team);
const [key] = harbor.run("key", "new", "--name=kim", "--no-passphrase").match(/key1\w+/);
const by = (ledger, name) => (...words) => ledger.run(...words, "--as", name);
const [ann, val] = [harbor, valley].map((ledger) => by(ledger, "editor"));
ann("team", "member", key, "--name=Kim", "--role=editor", "--signoffs=0");

const [ids, verdicts] = [{}, {}];
function publish(name, author = ann) {
  ids[name] = author("claim", "add", `--text=The ${name} pier is sinkng.`, "--speaker=Ann Lee");
  verdicts[name] = author("verdict", "add", ids[name], "--rating=false", "--rationale", REASONS,
    `--headline=The ${name} pier is stabel`, "--publish");
}
const mend = (author, name, ...words) => author("edit", ids[name], ...words, "--minor", "--publish");
const correct = (author, name, note, ...words) =>
  author("edit", ids[name], ...words, "--correction", note, "--publish");
const textOfClaim = (name) => `--text=The ${name} pier is sinking.`;

for (const name of ["mended", "reversed", "long", "speaker", "place", "late", "close", "rivals",
  "alike", "doubled", "erased", "undone"]) {
  publish(name);
}
const sources = {};
for (const name of ["turned", "forged"]) {
  publish(name);
  sources[name] = ann("source", "add", ids[name], "--stance=refutes", "--title=A survey",
    `--url=https://survey.example/${name}`);
  mend(ann, name, "--cite", sources[name]);
}
fs.cpSync(harbor.folder, join(scratch, "laptop"), { recursive: true });
const laptop = new Ledger("laptop");
const kim = by(laptop, "kim");

mend(ann, "mended", "--headline=The mended pier is stable");
mend(ann, "mended", textOfClaim("mended"));
correct(ann, "reversed", "We had an old survey.", "--rating=true", "--headline=It sinks a little each year");
correct(ann, "long", LONG_NOTE, "--rating=mostly-false", "--headline=One pile has sunk");
correct(ann, "speaker", "We named the wrong person.", "--speaker=Bob Ray");
ann("claim", "correct", ids.place, "--add-place", "--url=https://posts.example/1", "--publish");
correct(ann, "late", "We had an old survey.", "--rating=true", "--headline=It does sink");
mend(kim, "late", textOfClaim("late"));
correct(ann, "close", "One pile has sunk.", "--rating=mostly-false", "--headline=Ann's finding");
correct(kim, "close", "It lacks context.", "--rating=misleading", "--headline=Kim's finding");
correct(ann, "rivals", "It does sink.", "--rating=true", "--headline=Ann's finding", "--speaker=Bob Ray");
correct(kim, "rivals", "We misquoted it.", "--text=The rivals pier has sunk.");
correct(ann, "alike", "A better headline.", "--headline=The pier stands firm");
correct(kim, "alike", "Better reasons.", "--rationale=Engineers looked, too.");
const mistake = ann("verdict", "add", ids.doubled, "--rating=true", "--rationale=Wrong pier.",
  "--correction=It sinks.", "--publish");
ann("retract", mistake, "--reason=That was about another pier.", "--go-back");
correct(ann, "undone", "It is the new pier.", "--text=The new pier is sinking.", "--rating=true", "--clear=headline");
ann("retract", harbor.json("chain", ids.undone).shown_wording, "--reason=It was the old one.", "--go-back");
const erased = ann("claim", "correct", ids.erased, textOfClaim("erased"), "--publish");
ann("erase", erased, "--reason=It had a name.", "--keep-check", "--yes");
mend(ann, "turned", "--source", sources.turned, "--note=See the table.");
correct(ann, "turned", "We misread it.", "--source", sources.turned, "--stance=supports", "--rating=true",
  "--keep-headline");
ann("retract", sources.forged, "--reason=It is forged.");
for (const name of ["turned", "forged"]) mend(kim, name, "--source", sources[name], "--title=The survey");
pass(laptop, harbor);

for (const name of ["borrowed", "distant", "hidden"]) publish(name, val);
pass(valley, harbor);
const theirs = { ...ids };
ids.distant = ann("claim", "add", "--text=The distant jetty is going under.");
for (const name of ["distant", "hidden", "borrowed"]) {
  ann("verdict", "add", ids[name], "--rating=false", "--rationale=Valley has checked this.",
    "--rests-on", verdicts[name], "--publish");
  verdicts[name] = val("verdict", "add", theirs[name], "--rating=mostly-false", "--rationale=One has sunk.",
    `--headline=One ${name} pile has sunk`, "--correction=We had an old plan.", "--publish");
}
pass(valley, harbor);
harbor.run("hide", verdicts.hidden);

const node = await startNode(harbor);
const browser = await launch();
const reader = await newPage(browser, { viewport: PHONE, javaScriptEnabled: false });
const page = await newPage(browser);
const urlOf = (name) => `${node.url}claim/${ids[name]}/`;
const get = async (path) => (await fetch(node.url + path)).text();
const textOf = async (selector) => (await reader.innerText(selector)).replace(/\s+/g, " ");
const timesOf = async (words) => (await textOf("main")).split(words).length - 1;
const unfold = (words) => reader.click(`summary:text('Earlier versions of the ${words}')`);
const rowOf = (name) => `.claims > li:has(a:has-text("The ${name} "))`;
const entryOf = async (name) =>
  (await get("feed.atom")).split("<entry>").find((each) => each.includes(`The ${name} pier`));
const wordings = harbor.json("list", "claims", "--limit=100").records.map(({ id }) => id);

await check("a correction and the finding are on a phone's first screen", async () => {
  for (const [name, expected] of [
    ["reversed",
      /^Fact check It sinks a little.* Corrected \(our error\) \d+ \w+ \d{4} We had an old survey\. The rating was False\.$/],
    ["long",
      /^Fact check One pile has sunk.* Corrected \(our error\).* We had read.* We are sorry\. The rating was False\.$/],
  ]) {
    await reader.goto(urlOf(name));
    assert.match(await textOf("main header"), expected);
    const { y, height } = await reader.locator("header .notice > b").boundingBox();
    assert.ok(y + height <= PHONE.height, `${name} ends at ${y + height} px`);
  }
  assert.equal(await timesOf(LONG_NOTE), 1);
  await reader.goto(urlOf("speaker"));
  assert.equal(await timesOf("We named the wrong person."), 1);
});

await check("a correction stays on top when its wording is taken back", async () => {
  await reader.goto(urlOf("undone"));
  assert.match(await textOf("main header"),
    /False The undone pier.*Another rating was taken back.*Corrected \(our error\).*It is the new pier\./);
});

await check("earlier versions are folded, and have only what differs", async () => {
  await reader.goto(urlOf("mended"));
  assert.doesNotMatch(await textOf("main"), /stabel|sinkng/);
  await unfold("verdict");
  await unfold("claim");
  assert.equal(await timesOf(REASONS), 1);
  assert.equal(await timesOf("Headline of this version: The mended pier is stabel"), 1);
  assert.match(await textOf(".wordings"), /An earlier wording .* The mended pier is sinkng\.$/);
  await reader.goto(urlOf("speaker"));
  await unfold("claim");
  assert.match(await textOf(".wordings"), /\d{4} Claimed by Ann Lee$/);
});

await check("a replaced headline doesn't look like one", async () => {
  await reader.goto(urlOf("reversed"));
  await unfold("verdict");
  assert.deepEqual(await reader.locator(".headline").allInnerTexts(), ["It sinks a little each year"]);
  assert.match(await textOf(".struck"), /False.*Replaced by a later verdict.*is stabel$/);
});

await check("a new place makes no earlier wording", async () => {
  await reader.goto(urlOf("place"));
  assert.doesNotMatch(await reader.textContent("main"), /earlier wording|versions of the claim/i);
  await reader.goto(`${node.url}list/`);
  assert.equal(await reader.locator(rowOf("place")).count(), 1);
});

await check("an edit that missed a correction is not shown", async () => {
  await reader.goto(urlOf("late"));
  assert.match(await textOf("main header"), /It does sink.*True The late pier is sinkng/);
  assert.doesNotMatch(await reader.textContent("main"), /is sinking|minor edit|earlier wording|Claim corrected/i);
});

await check("concurrent versions are both shown, with their words", async () => {
  for (const name of ["close", "rivals", "alike"]) {
    await reader.goto(urlOf(name));
    assert.match(await textOf("main header"), /Harbor Desk has two versions of this check/);
    assert.equal(await reader.locator(".verdicts article").count(), 2);
  }
  await reader.goto(urlOf("rivals"));
  const both = await reader.locator(".verdicts article").allInnerTexts();
  assert.ok(both.some((it) => /True.*is sinkng.*Claimed by Bob Ray/s.test(it)), both.join());
  assert.ok(both.some((it) => /False.*has sunk.*Claimed by Ann Lee/s.test(it)), both.join());
  assert.doesNotMatch(both.join(), /earlier wording/);
});

await check("neither of two ratings passes for the desk's finding", async () => {
  for (const name of ["close", "rivals"]) {
    const html = await get(`claim/${ids[name]}/`);
    await reader.goto(`${node.url}list/`);
    const texts = [await textOf(rowOf(name)), await entryOf(name), await get(`card/${ids[name]}/`),
      html.slice(0, html.indexOf("</h1>"))];
    for (const text of texts) {
      assert.match(text, /One desk/);
      assert.doesNotMatch(text, /s finding|stabel|ClaimReview/);
    }
    assert.doesNotMatch(await get(`api/v1alpha1/claims:search?query=${name}`), /textualRating/);
  }
  assert.match(await get("api/v1alpha1/claims:search?query=alike"), /"textualRating": ?"False"/);
});

await check("a mended source undoes neither its correction nor its withdrawal", async () => {
  await reader.goto(urlOf("turned"));
  assert.match(await textOf("main"), /One source For the claim A survey/);
  assert.doesNotMatch(await textOf("main"), /Against the claim|The survey|withdr/i);
  await reader.goto(urlOf("forged"));
  assert.equal((await reader.textContent("main")).split("It is forged.").length, 2);
  assert.doesNotMatch(await textOf("main"), /One source/);
});

await check("a standing verdict is not called retracted", async () => {
  assert.match(await entryOf("doubled"), /<title>.*\(False – .* – Another rating was taken back/);
  await reader.goto(`${node.url}list/`);
  for (const text of [await entryOf("doubled"), await textOf(rowOf("doubled")), await get(`card/${ids.doubled}/`)]) {
    assert.doesNotMatch(text, /Verdict retracted/);
  }
});

await check("a partner's new finding stands beside a borrowed verdict", async () => {
  await reader.goto(node.url);
  assert.doesNotMatch(await textOf(".lead"), /Rests on a check/);
  for (const [name, expected] of [
    ["borrowed", /Valley Facts now rates it Mostly false Why: One borrowed pile has sunk/],
    ["distant", /now rates it Mostly false On this wording: The distant pier is sinkng\. Claimed by Ann Lee Why: One distant/],
    ["hidden", /^(?!.*(now rates|Mostly false|has sunk))/],
  ]) {
    await reader.goto(`${node.url}list/`);
    const row = await textOf(`.claims > li:has(a[href*=${ids[name]}])`);
    assert.match(row, /^Rests on a check that has changed/);
    assert.match(row, expected);
    await reader.goto(urlOf(name));
    assert.match(await reader.title(), /^Rests on a check that has changed/);
    assert.match(await textOf("main header"), expected);
  }
});

await check("every address passes the verifier, also on a static site", async () => {
  const folder = join(scratch, "site");
  harbor.run("site", folder);
  const site = await serveFolder(folder);
  assert.equal(wordings.length, Object.keys(ids).length + 9);
  const list = fs.readFileSync(join(folder, "list/index.html"), "utf8");
  assert.equal(list.split("The mended pier is sink").length, 2, "one entry");
  for (const id of wordings) {
    for (const file of [`claim/${id}/index.html`, `card/${id}/index.html`,
      `api/v1/claims/${id}/proof`, `api/v1/claims/${id}/chain.json`]) {
      assert.ok(fs.existsSync(join(folder, file)), file);
    }
    for (const root of [node.url, site]) {
      assert.equal(await checkAt(page, `${root}claim/${id}/`), "passed", await page.title());
    }
  }
});

for (const name of ["mended", "reversed", "long", "speaker", "rivals", "alike", "borrowed"]) {
  await check(`every change to a page fails: ${name}`, async () => {
    const html = await get(`claim/${ids[name]}/`);
    const response = await fetch(`${node.url}api/v1/claims/${html.match(/data-claim="(\w+)"/)[1]}/proof`);
    const proof = [...Buffer.from(await response.arrayBuffer())];
    await page.goto(node.url);
    const { honest, count, missed } = await page.evaluate(changeEverything, { html, proof, isFile: false });
    assert.deepEqual([honest, missed], [[], []]);
    assert.ok(count > 50, `Only ${count} changes were tried.`);
  });
}

await check("the pages fit, and are accessible", async () => {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    for (const name of ["front", "reversed", "speaker", "rivals", "distant"]) {
      await page.goto(name === "front" ? node.url : urlOf(name));
      for (const fold of await page.locator("summary:text('Earlier versions')").all()) await fold.click();
      await fits(page);
      await axe(page);
      await screenshot(page, `versions-${name}-${width}`);
    }
  }
});

await browser.close();
await node.stop();
