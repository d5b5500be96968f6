// SPDX-License-Identifier: Apache-2.0
//
// The tree of sources on a claim's page, and what the verifier makes of it.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";

import { formatId } from "../../../web/assets/verify/id.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { check, newLedger, serve, source, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { changeEverything } from "../verify/changing.js";
import { foundOtherDesk } from "../verify/samples.js";
import { checkAt, resultOf, save } from "../verify/story.js";
import { load, runBesideServer } from "./newsroom.js";

const PHONE = { width: 390, height: 800 };
const ledger = newLedger("tree");
const [harbor, inland] = ["Harbor", "Inland"].map((name) => {
  ledger.run("key", "new", "--name", name, "--no-passphrase");
  ledger.run("team", "found", "--hold=no", "--name", `${name} Desk (sample)`, "--as", name, "--no-passphrase");
  return (...words) => ledger.run(...words, "--as", name);
});
const sample = Object.fromEntries(
  ledger.run("load", join(source, "samples/rare-earths-thread/manifest.json"))
    .split("\n").map((line) => line.split(/\s+/)));

const node = await startNode(ledger);
const browser = await launch();
const page = await newPage(browser, { viewport: PHONE });
const urlOf = (claim) => `${node.url}claim/${claim}/`;
const htmlOf = async (claim) => (await fetch(urlOf(claim))).text();
const addClaim = (text) => harbor("claim", "add", "--text", text);
const addSource = (claim, site, ...words) => harbor("source", "add", claim,
  "--stance=refutes", `--url=https://${site}.example/page-of-${site}`, `--title=About ${site}`, ...words);
const rate = (by, claim, ...cited) => by("verdict", "add", claim, "--rating=false",
  "--rationale=It is not so.", ...cited.flatMap((id) => ["--cite", id]));

/** The tree as a reader gets it, once the verifier has passed the page. */
async function treeOf(claim, outcome = "passed") {
  assert.equal(await checkAt(page, urlOf(claim)), outcome);
  return page.$$eval("h2:has(+ .tree), .tree, .tree + details > summary", (all) => all
    .filter((each) => each.checkVisibility())
    .map((each) => each.innerText).join(" ").replace(/\s+/g, " ")
    .replaceAll(" Checks that rest on this source", ""));
}

async function failsAfter(claim, change) {
  await page.goto(urlOf(claim));
  await page.evaluate(change);
  await page.press("#check a", "Enter");
  assert.equal(await resultOf(page), "failed page", String(change));
}

await check("the sample's origin follows the reasons, without scripts", async () => {
  const plain = await newPage(browser, { viewport: PHONE, javaScriptEnabled: false });
  await plain.goto(urlOf(sample["ai-roi-95"]));
  assert.match(await plain.innerText(".desks"), /Misleading\s+Why: The 95% is from one small study/);
  assert.deepEqual((await plain.locator("h2").allInnerTexts()).slice(0, 2),
    ["What 2 desks found", "3 sources, and the one to which all lead"]);
  assert.match(await plain.innerText(".tree > li > p"), /^Origin The GenAI Divide .* mlq\.ai$/);
  assert.equal(await plain.locator(".tree > li > ul > li").count(), 3);
  const critique = plain.locator(`#${sample["study-critique"]}`);
  assert.match(await critique.innerText(), /Cited by \w+ Desk \(sample\), \w+ Desk \(sample\)(?!.*Added by)/s);
  assert.match(await critique.innerText(), /Kevin Werbach/);
  assert.doesNotMatch(await critique.innerText(), /Rests on:/);
  await critique.locator("summary").click();
  assert.match(await critique.innerText(), /Kevin Werbach.*Rests on: The GenAI/s);
  await plain.close();
  for (const key of ["asml-magnets", "mountain-pass", "ai-roi-95"]) {
    await treeOf(sample[key]);
    await axe(page);
    await fits(page);
    await screenshot(page, `tree-${key}`);
  }
});

await check("a reader finds the sample's checks by the words that name them", async () => {
  for (const [key, words] of [["asml-magnets", "ASML magnet usage"], ["ai-roi-95", "95% AI ROI statistic"],
    ["mountain-pass", "Mountain Pass permit story"]]) {
    await page.goto(`${node.url}search/?q=${encodeURIComponent(words)}`);
    assert.ok(await page.locator(`#found a[href*=${sample[key]}]`).first().isVisible(), words);
    assert.match(await page.innerText("#found"), /^No exact match/);
  }
  for (const words of ["ASML ferry timetable", "59% AI ROI statistic"]) {
    await page.goto(`${node.url}search/?q=${encodeURIComponent(words)}`);
    assert.match(await page.innerText("#found"), /^No check found/, words);
  }
  await page.goto(urlOf(sample["ai-roi-95"]));
});

await check("a printed page has what the folds hold", async () => {
  await page.emulateMedia({ media: "print" });
  assert.match(await page.innerText(".tree"), /Rests on: The GenAI/);
  await page.emulateMedia({ media: "screen" });
});

await check("a node can't rearrange the tree, or fold anything else", async () => {
  for (const change of [
    () => document.querySelector(".tree").append(document.querySelector(".tree li li")),
    () => {
      const [first, second] = document.querySelectorAll(".tree li li");
      first.appendChild(document.createElement("ul")).append(second);
    },
    () => {
      const [branch, first] = [".tree ul", ".tree li li"].map((it) => document.querySelector(it));
      document.querySelector(".tree").append(first);
      first.append(branch);
    },
    () => {
      const verdict = document.querySelector("article");
      verdict.parentElement.appendChild(document.createElement("details")).append(verdict);
    },
  ]) {
    await failsAfter(sample["ai-roi-95"], change);
  }
});

await check("a fetched page gives its title and day", async () => {
  const heads = {
    "/audit": ["<title>\n Caf\xe9 audit\n &amp; notes </title>" +
      "<meta property=article:published_time content=2025-03-14T23:30:00-05:00>",
    /Café audit & notes 127\S+ · 14 March 2025/],
    "/vague": ["<title>Vague</title><meta name=date content=03/04/2025>", /Vague 127\S+ Saved/],
    "/control": ["<title>a\x01b</title>", /claim 127\S+\/control Saved/],
    "/no-day": ["<title>No day</title><meta name=date content=2025-02-30>", /No day 127\S+ Saved/],
    "/long": [`<title>${"long ".repeat(500)}</title>`, /claim 127\S+\/long Saved/],
  };
  const site = await serve((request, response) => response
    .writeHead(200, { "Content-Type": "text/html; charset=latin1" })
    .end(Buffer.from(`${heads[request.url]?.[0]}<p>The ferry cost 12 million.`, "latin1")));
  const claim = addClaim("The ferry cost 40 million.");
  for (const path of Object.keys(heads)) {
    await runBesideServer(ledger, "source", "add", claim, "--stance=refutes", "--as=Harbor",
      "--url", new URL(path, site).href, "--save", "--allow-private");
  }
  const tree = await treeOf(claim);
  Object.values(heads).forEach(([, expected]) => assert.match(tree, expected));
});

await check("a withdrawn source leaves its site, date and reason", async () => {
  const claim = addClaim("The pier is sinking.");
  const minutes = addSource(claim, "council", "--note=A note on the minutes.");
  rate(harbor, claim, minutes);
  harbor("retract", minutes, "--reason=These are about another pier.");
  assert.match(await treeOf(claim),
    /^Sources council\.example Harbor Desk \(sample\) withdrew this source on \d+ \w+ \d+\. These are about another pier\.$/);
  assert.equal(await page.$eval(".struck span", (at) => getComputedStyle(at).textDecorationLine), "line-through");
  assert.doesNotMatch(await htmlOf(claim), /page-of-council|About council|A note on/);
  await axe(page);
  await failsAfter(claim, () => document.querySelector(".tree .struck").classList.remove("struck"));
});

await check("an edited source takes the place of the old one", async () => {
  const claim = addClaim("The dyke leaks.");
  const first = addSource(claim, "dyke");
  rate(harbor, claim, first, addSource(claim, "other"));
  harbor("retract", first, "--reason=Edited.");
  const second = addSource(claim, "dyke", "--note=Page 2.");
  assert.match(await treeOf(claim), /^2 sources (?!.*Not cited).*About dyke dyke.example Page 2\./);
  assert.doesNotMatch(ledger.run("chain", claim, "--brief"), /not cited/);
  harbor("retract", second, "--reason=It is outdated.");
  assert.match(await treeOf(claim), /^One source .* dyke\.example Harbor .* It is outdated\.$/);
  assert.doesNotMatch(await htmlOf(claim), /Edited\./);
  addSource(claim, "third");
  assert.match(await treeOf(claim), /About other other.example No copy was saved\. Against .* third.example .*Not cited in the verdict\./);
});

for (const [name, remove] of Object.entries({
  erased: (id) => harbor("retract", id, "--reason=It had a name.", "--erase"),
  hidden: (id) => ledger.run("hide", id),
  "taken down": (id) => harbor("takedown", id),
})) {
  await check(`nothing shows of a source that is ${name}`, async () => {
    const [direct, withdrawn, edited, origin] =
      ["direct", "withdrawn", "edited", "origin"].map((how) => {
        const claim = addClaim(`A source is ${how} and ${name}.`);
        const id = addSource(claim, "secret");
        rate(harbor, claim, id);
        return { claim, id };
      });
    harbor("retract", withdrawn.id, "--reason=The secret is out.");
    harbor("retract", edited.id, "--reason=The secret is mended.");
    edited.id = addSource(edited.claim, "secret", "--note=Mended.");
    harbor("link", addSource(origin.claim, "paper"), "rests-on", origin.id);
    for (const { claim, id } of [direct, withdrawn, edited, origin]) {
      remove(id);
      assert.doesNotMatch(await htmlOf(claim), /secret|withdrew|had a name/, claim);
      assert.doesNotMatch(await checkAt(page, urlOf(claim)), /failed/);
    }
  });
}

await check("a discarded draft leaves nothing, and a draft hides no withdrawal", async () => {
  const claim = addClaim("The mill has closed.");
  const old = addSource(claim, "mill");
  rate(harbor, claim, old);
  harbor("retract", old, "--reason=The wrong mill.");
  harbor("team", "profile", "--hold=yes");
  harbor("retract", addSource(claim, "secret"), "--reason=A secret slip.");
  addSource(claim, "mill", "--note=A secret draft.");
  harbor("team", "profile", "--hold=no");
  assert.match(await treeOf(claim), /The wrong mill\.$/);
  assert.doesNotMatch(await htmlOf(claim), /secret/);
});

await check("an origin on another claim takes no side, also once it is edited", async () => {
  const [claim, other] = ["The zoo is shut.", "The zoo is open."].map(addClaim);
  const study = addSource(other, "study", "--note=About the other claim.");
  harbor("link", addSource(claim, "paper"), "rests-on", study);
  const expected = /^2 sources Origin About study .* Against the claim About paper/;
  assert.match(await treeOf(claim), expected);
  assert.match(ledger.run("chain", claim, "--brief"), /^origin +About study/m);
  await failsAfter(claim, () => {
    const origin = document.querySelector(".tree > li");
    origin.replaceWith(origin.querySelector("li"));
    document.querySelector("h2").textContent = "One source";
  });
  harbor("retract", study, "--reason=Edited.");
  addSource(other, "study", "--note=About the other claim, page 2.");
  assert.match(await treeOf(claim), expected);
  assert.doesNotMatch(await htmlOf(claim), /About the other claim/);
});

await check("an outdated copy of the article may be left out, though it is traced", async () => {
  const claim = addClaim("The harbour is closed.");
  const [older] = ["first", "second"].map((name) => {
    save(`${name}.txt`, `The ${name} version.`);
    return harbor("source", "add", claim, "--stance=context", "--note=The desk's article.",
      `--capture=${name}.txt`, "--url=https://harbor.example/closed");
  });
  harbor("link", addSource(claim, "paper"), "rests-on", older);
  assert.match(await treeOf(claim), /^2 sources/);
});

await check("a trace may lead to a retracted source that is on no claim", async () => {
  const claim = addClaim("The lighthouse is dark.");
  const far = foundOtherDesk(ledger);
  const malformed = formatId("source", far(KIND.source, RELATION.cites, claim, { 6: 1 }));
  harbor("link", addSource(claim, "paper"), "rests-on", malformed);
  far(KIND.retract, RELATION.on, malformed, { 1: "It was malformed." });
  assert.match(await treeOf(claim), /^One source Against the claim About paper/);
});

await check("a long list is folded, unless there is an objection in the fold", async () => {
  const sources = Array.from({ length: 20 }, (_, i) => (
    { key: `s${i}`, stance: "context", url: `https://many.example/${i}` }));
  const ids = load(ledger, { claims: [{ key: "many", text: "Much was written.", sources }] });
  assert.match(await treeOf(ids.many), /^20 sources (Context \S+ No copy was saved\. Added by \D+\. ){6}14 more sources$/);
  inland("challenge", ids.s19, "--reason=This one is forged.");
  assert.match(await treeOf(ids.many), /This one is forged/);
  await failsAfter(ids.many, () => {
    const objection = document.querySelector(".tree .objection");
    objection.parentElement.appendChild(document.createElement("details")).append(objection);
  });
});

await check("a successor beyond the first page keeps its side and note", async () => {
  const sources = Array.from({ length: 102 }, (_, i) => (
    { key: `s${i}`, stance: "refutes", url: `https://paged.example/${i}` }));
  const ids = load(ledger, { claims: [{ key: "paged", text: "More was written.", sources }] });
  rate(harbor, ids.paged, ids.s0);
  harbor("retract", ids.s0, "--reason=Edited.");
  harbor("source", "add", ids.paged, "--stance=refutes", "--url=https://paged.example/0", "--note=Page 2.");
  assert.match(await treeOf(ids.paged, "open page"), /^Sources .*Against the claim paged\.example\/0 Page 2\. No copy was saved\. Against/);
  assert.match(await htmlOf(ids.paged), /Page 2\./);
});

await check("a withdrawn origin and a damaged copy are not folded away", async () => {
  const claim = addClaim("The water is unsafe.");
  const [study, results] = [addSource(claim, "study"), "All samples met the limits."];
  harbor("link", addSource(claim, "paper"), "rests-on", study);
  harbor("retract", study, "--reason=The journal retracted it.");
  save("results.txt", results);
  addSource(claim, "lab", "--capture=results.txt", "--quote=met the limits");
  const hash = createHash("sha256").update(results).digest("hex");
  const captures = join(ledger.folder, "captures");
  const [file] = fs.readdirSync(captures, { recursive: true })
    .filter((name) => name.includes(hash.slice(8))).map((name) => join(captures, name));
  fs.chmodSync(file, 0o600);
  fs.writeFileSync(file, results.replace("All", "Few"));
  const tree = await treeOf(claim, "open quotes");
  assert.match(tree, /Rests on: A source that was withdrawn/);
  assert.match(tree, /copy of the saved page is damaged/);
});

await check("every change to the tree fails", async () => {
  const claim = sample["ai-roi-95"];
  const proof = await (await fetch(`${node.url}api/v1/claims/${claim}/proof`)).arrayBuffer();
  const bench = await newPage(browser);
  await bench.goto(node.url);
  const { honest, missed } = await bench.evaluate(changeEverything,
    { html: await htmlOf(claim), proof: [...Buffer.from(proof)], isFile: false });
  assert.deepEqual([honest, missed], [[], []]);
  await bench.close();
});

// Circles, two origins, copies of one document and retractions, in any mixture.
const ROUNDS = Number(process.env.ASSAY_ROUNDS ?? 12);
for (let seed = 1; seed <= ROUNDS; seed++) {
  await check(`the verifier agrees with a random tree: ${seed}`, async () => {
    let drawn = 0;
    const pick = (list) =>
      list[createHash("sha256").update(`${seed} ${drawn++}`).digest()[0] % list.length];
    const claims = ["own", "joined", "other"].map((name) => addClaim(`The ${name} claim ${seed}.`));
    harbor("link", claims[0], "same-as", claims[1]);
    const live = [];
    const add = (by = pick([harbor, inland]), claim = pick(claims), site = pick([..."abcdef"])) => {
      const id = by("source", "add", claim, "--stance=supports", `--url=https://${site}.example/`);
      live.push({ id, by, claim, site });
    };
    Array.from({ length: 7 }, () => add());
    for (const pair of new Set(live.map(() => `${pick(live).id} ${pick(live).id}`))) {
      const [from, to] = pair.split(" ");
      if (from !== to) pick([harbor, inland])("link", from, "rests-on", to);
    }
    [harbor, inland].forEach((by, i) => rate(by, claims[i], pick(live).id));
    for (let step = 0; step < 2; step++) {
      const [{ id, by, claim, site }] = live.splice(live.indexOf(pick(live)), 1);
      by("retract", id, "--reason=No more.", ...pick([[], [], ["--erase"]]));
      if (pick([true, false])) add(by, claim, site);
    }
    const outcome = await checkAt(page, urlOf(claims[0]));
    assert.equal(outcome, "passed", ledger.run("chain", claims[0], "--brief"));
  });
}

await browser.close();
await node.stop();
