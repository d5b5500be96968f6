// SPDX-License-Identifier: Apache-2.0
//
// A borrowed check follows its original on all surfaces, the verifier agrees,
// and the borrower takes the change over in one step.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { check, getJson, newLedger, scratch, startNode } from "../../driver/index.js";
import { launch, newPage } from "../harness.js";
import { checkAt } from "./story.js";

const desks = ["harbor", "inland", "upland"].map((name) => newLedger(name));
const [harbor, inland, upland] = desks;
const teams = ["Harbor", "Inland", "Upland"].map((name, i) => desks[i].newTeam(name));
desks.forEach((desk, i) => teams.forEach((team, j) => i !== j && desk.run("trust", "add", team)));

let fileCount = 0;
function pass(from, ...others) {
  const file = join(scratch, `${++fileCount}.assay`);
  from.run("export", "--all", "-o", file);
  for (const to of others) to.run("import", file);
}

const SOUND = "Inspectors found nothing in the milk.";
const THEIRS = `${SOUND} Quillwort, a convicted fraudster, began the rumour.`;
const HEADLINE = "The milk is safe to drink";
const OURS = "We had it tested ourselves.";
const NOTE = "We accused a man wrongly.";
const rate = (desk, claim, reasons, ...more) => desk.run("verdict", "add", claim, "--rating=false",
  "--headline", HEADLINE, "--rationale", reasons, ...more);
const edit = (it, ...options) => harbor.run("edit", it.claim, ...options);
const correct = (it, ...more) => edit(it, "--rationale", SOUND, "--correction", NOTE, ...more);

// Harbor rates a claim, Inland borrows that with `reasons`, and Upland borrows from Inland. Then
// Harbor does `theirs`, and Inland edits with `ours`. Inland's readers get the reasons `gets`, and
// Harbor's `note`.
const STORIES = {
  "a correction": { theirs: correct, note: NOTE },
  "a correction, then an update and a minor edit": {
    theirs(it) {
      correct(it);
      edit(it, "--rationale", `${SOUND} Nor did the lab.`, "--update=A lab has looked.");
      edit(it, "--rationale", `${SOUND} Nor did the lab!`, "--minor");
    },
    note: NOTE,
  },
  "a copy of one sentence": {
    reasons: `${OURS} Quillwort, a convicted fraudster, began it.`, theirs: correct, note: NOTE,
  },
  "own words": { reasons: OURS, theirs: correct, gets: OURS, note: NOTE },
  "a corrected headline": {
    theirs: (it) => edit(it, "--headline=No poison was found", "--correction", NOTE),
    gets: THEIRS, note: NOTE, losesHeadline: true,
  },
  "a corrected headline in whose copy a typing error is mended": {
    theirs: (it) => edit(it, "--headline=No poison was found", "--correction", NOTE),
    ours: ["--headline", HEADLINE.replace("safe", "save"), "--minor"],
    gets: THEIRS, note: NOTE, losesHeadline: true,
  },
  "a minor edit": {
    theirs: (it) => edit(it, "--rationale", THEIRS.replace("rumour", "rumor"), "--minor"),
    gets: THEIRS,
  },
  "the same verdict for a new place": {
    theirs: (it) => harbor.run("verdict", "add",
      harbor.run("claim", "correct", it.claim, "--url=https://b.example/")),
    gets: THEIRS,
  },
  "a typing fix in the claim": {
    theirs: (it) => edit(it, "--text", it.text.replace("poisned", "poisoned"), "--minor"),
    gets: THEIRS,
  },
  "a correction whose old text is erased": {
    theirs(it) {
      correct(it);
      harbor.run("erase", it.basis, "--reason=It had a name.", "--yes");
    },
    isErased: true,
  },
  "a corrected speaker": {
    theirs: (it) => edit(it, "--speaker=Pete Example", "--correction", NOTE),
    gets: THEIRS, note: NOTE, speaker: "Pete Example",
  },
  "a corrected speaker of a claim that the desk has rated": {
    isOwn: true,
    theirs: (it) => edit(it, "--speaker=Pete Example", "--correction", NOTE),
    gets: THEIRS, speaker: "Pete Example",
  },
  "another rating": {
    theirs: (it) => correct(it, "--rating=mixed", "--headline=Some milk was sour"),
    note: NOTE, isStale: true,
  },
};

const plays = Object.entries(STORIES).map(([name, story], i) => {
  const text = `Dairy number${i}x sells poisned milk`;
  const claim = harbor.run("claim", "add", "--text", text, "--speaker=Nora Sample");
  return { name, reasons: THEIRS, ...story, text, claim, basis: rate(harbor, claim, THEIRS) };
});
pass(harbor, inland);
for (const it of plays) {
  it.verdict = rate(inland, it.claim, it.reasons, ...it.isOwn ? [] : ["--rests-on", it.basis]);
}
pass(inland, upland);
for (const it of plays) it.last = rate(upland, it.claim, it.reasons, "--rests-on", it.verdict);
pass(upland, inland, harbor);
for (const it of plays) it.theirs(it);
pass(harbor, inland, upland);
for (const it of plays.filter(({ ours }) => ours)) inland.run("edit", it.claim, ...it.ours);
pass(inland, harbor, upland);

const nodes = await Promise.all(desks.map((desk) =>
  startNode(desk, { config: "requests-per-second = 10000" })));
const browser = await launch();
const page = await newPage(browser);
const get = async (i, path) => (await fetch(nodes[i].url + path)).text();
const visible = () => page.locator("main").innerText();

async function open(i, { claim }) {
  const result = await checkAt(page, `${nodes[i].url}claim/${claim}/`);
  assert.equal(result, "passed", (await page.innerText("#check")).replace(/[^]*Find the quotes/, ""));
  await page.reload();
}

async function expectPage(i, it) {
  await open(i, it);
  const text = await visible();
  const header = await page.innerText("main header");
  const isCopyGone = !it.gets?.includes("Quillwort") && it.gets !== OURS;
  assert.ok(!isCopyGone || !text.includes("Quillwort"), text);
  assert.ok(text.includes(it.gets ?? SOUND), text);
  assert.equal(/Harbor: Corrected \(our error\), .* We accused/.test(header), !!it.note || !!it.isErased, header);
  assert.equal(text.includes("has since corrected how"), !!it.speaker, text);
  assert.equal(header.includes("Nora Sample (since corrected to Pete Example)"), !!it.speaker, header);
  assert.equal(await page.locator("main header .headline").count(), it.losesHeadline || it.isStale ? 0 : 1);
  if (it.isStale) {
    assert.equal(await page.getAttribute("meta[name=description]", "content"),
      "Harbor now rates it Mixed – Some milk was sour");
  }
}

async function expectData(i, it) {
  const number = /number\w+/.exec(it.text)[0];
  const entry = (await get(i, "feed.atom")).split("<entry>").find((each) => each.includes(number));
  const row = (await get(i, "checks/")).split("<li").find((each) => each.includes(number));
  const review = (await getJson(`${nodes[i].url}api/v1/teams/${teams[i]}/feed.json?limit=100`))
    .dataFeedElement.map(({ item }) => item[0]).find((each) => each.claimReviewed.includes(number));
  const sheet = join(scratch, `${++fileCount}.csv`);
  desks[i].run("export", "--csv", "-o", sheet);
  const line = fs.readFileSync(sheet, "utf8").split("\n").find((each) => each.includes(number));
  const found = await get(i, `search/?q=${number}+fraudster`);
  const { claims } = await getJson(`${nodes[i].url}api/v1alpha1/claims:search?query=${number}`);

  assert.equal(review.reviewBody, it.gets);
  assert.equal(review.name, it.losesHeadline ? undefined : HEADLINE);
  assert.equal(review.itemReviewed.author?.name, it.speaker ? undefined : "Nora Sample");
  assert.notEqual(claims[0].claimant, it.speaker ? "Nora Sample" : undefined);
  assert.equal(line.includes("Nora Sample"), !it.speaker, line);
  assert.equal(/since corrected to .*Pete Example/.test(row), !!it.speaker && !it.isUnnamed, row);
  assert.equal(row.includes("(since corrected"), !!it.speaker, row);
  assert.equal(row.includes(NOTE), !!it.note || !!it.isErased, row);
  assert.ok(!it.note || entry.includes(NOTE), entry);
  for (const text of [entry, row, line, found, desks[i].run("chain", it.claim, "--brief")]) {
    assert.ok(it.gets || !text.includes("Quillwort"), text);
  }
}

// The terminal prints all that was signed, so it must say what is outdated.
function expectTerminal(it) {
  const proof = join(scratch, `${++fileCount}.proof`);
  inland.run("prove", it.claim, "-o", proof);
  for (const text of [inland.run("chain", it.claim, "--full"), inland.run("verify", proof)]) {
    const copy = text.split(/^[│ ]*[├└]─ (?=FALSE · )/m).find((each) => each.startsWith("FALSE · Inland"));
    assert.equal(copy.includes("Outdated reasons: "), !it.gets, text);
    assert.equal(copy.includes("Why: "), !!it.gets, text);
    assert.equal(copy.includes("Outdated headline: "), !!(it.losesHeadline || it.isStale), text);
    assert.equal(copy.includes(`The original was corrected: ${NOTE}`), !!(it.note || it.isErased), text);
  }
  const short = inland.run("chain", `${nodes[1].url}claim/${it.claim}/`, "--brief", "--allow-private");
  assert.ok(it.gets || !short.includes("Quillwort"), short);
  assert.equal(short.includes("Nora Sample (since corrected to Pete"), !!it.speaker, short);
}

for (const it of plays) {
  await check(it.name, async () => {
    for (const i of [1, 2]) {
      await expectPage(i, it);
      if (!it.isStale) await expectData(i, it);
    }
    expectTerminal(it);
    await open(0, it);
    assert.ok(it.gets || !(await visible()).includes("Quillwort"), "Harbor reprints it");
  });
}

await check("a room that doesn't show the original gives neither version", async () => {
  upland.run("trust", "remove", teams[0]);
  for (const it of plays) {
    await open(2, it);
    const text = await visible();
    assert.ok(!text.includes(NOTE) && (it.gets || !text.includes("Quillwort")), text);
    assert.ok(it.name !== "a minor edit" || text.includes(THEIRS), text);
    assert.doesNotMatch(text, /Unnamed desk/);
    if (it.gets === OURS) assert.match(await page.title(), /^False/);
    if (it.isStale) assert.doesNotMatch(await page.title(), /^False/);
    assert.equal(text.includes("Nora Sample (since corrected)"), !!it.speaker, text);
    if (it.isOwn) await expectData(2, { ...it, isUnnamed: true });
  }
});

await check("a partner's stale verdict is not called unchecked", async () => {
  const lowland = newLedger("lowland");
  lowland.newTeam("Lowland");
  lowland.run("trust", "add", teams[1]);
  pass(inland, lowland);
  nodes.push(await startNode(lowland));
  await open(3, plays.find((it) => it.isStale));
  assert.match(await page.title(), /^Rests on a check that has changed/);
});

await check("a hidden wording still corrects the speaker", async () => {
  const it = plays.find((each) => each.isOwn);
  const { joined } = inland.json("chain", it.claim);
  inland.run("hide", joined.find(({ claim }) => claim.speaker === it.speaker).claim.record.id);
  await open(1, it);
  assert.match(await page.innerText("main header"), /Claimed by Nora Sample \(since corrected\)/);
  assert.doesNotMatch(await visible(), /Pete Example/);
});

await check("one step takes the change over", async () => {
  const stepsOf = () => inland.json("inbox").desks[0].waiting.flatMap(({ steps }) => steps)
    .map(({ command }) => /edit (\w+) --take-over/.exec(command)?.[1]).filter(Boolean);
  const changed = plays.filter((it) => (it.note || it.isErased) && it.gets !== OURS);
  assert.equal(stepsOf().length, changed.length);
  for (const claim of stepsOf()) inland.run("edit", claim, "--take-over");
  assert.deepEqual(stepsOf(), []);
  for (const it of changed) {
    await open(1, it);
    const header = await page.innerText("main header");
    assert.match(header, /Corrected \(our error\)[^]*We accused/);
    assert.doesNotMatch(header, /now rates/);
    assert.match(header, it.isStale ? /Mixed/ : /False/);
    assert.ok(header.includes(it.speaker ?? "Nora Sample"), header);
    assert.ok((await page.innerText("article .reasons >> nth=0")).startsWith(it.gets ?? SOUND));
  }
  assert.throws(() => inland.run("edit", plays[0].claim, "--take-over"), /no check that has a newer/);
});

await check("no script failed", () => assert.deepEqual(page.problems, []));
await browser.close();
await Promise.all(nodes.map((node) => node.stop()));
