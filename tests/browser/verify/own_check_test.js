// SPDX-License-Identifier: Apache-2.0
//
// Whatever a partner does to a claim, a desk's check of it has one state and one
// rating on all surfaces and in both verifiers, and the desk is told.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { verify } from "../../../web/assets/verify/index.js";
import { check, getJson, newLedger, scratch, startNode } from "../../driver/index.js";
import { launch, newPage } from "../harness.js";
import { checkAt } from "./story.js";

const [harbor, inland] = ["harbor", "inland"].map((name) => newLedger(name));
const teams = [harbor.newTeam("Harbor"), inland.newTeam("Inland")];
inland.run("trust", "add", teams[0]);
harbor.run("trust", "add", teams[1]);

function pass(from, to) {
  const file = join(scratch, `${++pass.count}.assay`);
  from.run("export", "--all", "-o", file);
  to.run("import", file);
}
pass.count = 0;

const THEIRS = "The pupil Quillwort was at home that evening.";
const OURS = "We saw the invoice.";
const rate = (desk, claim, rating, reasons, ...more) =>
  desk.run("verdict", "add", claim, "--rating", rating, "--rationale", reasons, ...more);
const reword = (desk, claim, ...options) => desk.run("claim", "correct", claim, ...options);
const retract = (desk, id, ...more) => desk.run("retract", id, "--reason=Wrong.", ...more);
/** Leaves a withdrawn wording in the place of a claim that is not withdrawn. */
function withdrawNewer(desk, claim, change, ...how) {
  const middle = reword(desk, claim, change);
  const last = reword(desk, middle, "--topic=roads");
  retract(desk, middle, ...how);
  retract(desk, last);
}
const borrow = (reasons) => (it) => rate(inland, it.claim, "false", reasons, "--rests-on", it.basis);
const ownClaim = (it) => {
  it.claim = inland.run("claim", "add", "--text", it.text);
  return rate(inland, it.claim, "true", OURS);
};
function carryOn(it, text) {
  const own = inland.run("claim", "add", "--text", text);
  inland.run("link", own, "replaces", it.claim);
  return inland.run("verdict", "add", own);
}

// Harbor enters a claim and rates it false. Inland then does `ours`, by default a
// rating of true; Harbor `theirs`; and Inland `last`. The result is Inland's state,
// its rating, and why "list stale" has the check. Its rating must not stand beside
// the words of a claim that the story calls `unrated`. With `isOldGone`, no list or
// feed may have the first wording.
const STORIES = {
  "a full stop": {
    theirs: (it) => harbor.run("verdict", "add", reword(harbor, it.claim, "--text", `${it.text}.`)),
    result: ["rated", "true"],
  },
  "other words": {
    theirs: (it) =>
      harbor.run("verdict", "add", reword(harbor, it.claim, "--text=No bridge was built")),
    result: ["rated", "true", "reworded"],
    shows: "No bridge was built",
  },
  "another speaker": {
    theirs: (it) => reword(harbor, it.claim, "--speaker=Bob Other"),
    result: ["rated", "true", "reworded"],
    shows: "Bob Other",
  },
  "other words, which the desk follows": {
    theirs: (it) => (it.next = reword(harbor, it.claim, "--text=A ferry was built")),
    last: (it) => inland.run("verdict", "add", it.next),
    result: ["rated", "true"],
    text: "A ferry was built",
  },
  "a wording that the desk had followed, set apart": {
    theirs: (it) => (it.next = reword(harbor, it.claim, "--text=A dam was built")),
    last(it) {
      inland.run("verdict", "add", it.next);
      harbor.run("link", it.next, "apart", it.claim);
      pass(harbor, inland);
    },
    result: ["rated", "true"],
    text: "A dam was built",
    isOldGone: true,
  },
  "a link that puts another claim behind the desk's": {
    ours: ownClaim,
    theirs(it) {
      harbor.run("link", it.claim, "replaces", harbor.run("claim", "add", "--text=A lock leaks"));
    },
    result: ["rated", "true"],
    isUncorrected: true,
    lacks: "corrected the claim",
  },
  "more rewordings than can be joined": {
    theirs(it) {
      for (let i = 0, id = it.claim; i < 66; i++) id = reword(harbor, id, `--text=Step ${i}`);
    },
    result: ["rated", "true", "reworded"],
  },
  "a link to the desk's other check": {
    ours(it) {
      it.other = harbor.run("claim", "add", "--text=The pier is open");
      pass(harbor, inland);
      rate(inland, it.other, "false", "It is shut.");
      return rate(inland, it.claim, "true", OURS);
    },
    theirs: (it) => harbor.run("link", it.other, "replaces", it.claim),
    result: ["rated", "true", "reworded"],
  },
  "links that part the desk's wordings and join its checks": {
    ours(it) {
      const verdict = ownClaim(it);
      it.next = reword(inland, it.claim, "--topic=roads");
      it.other = inland.run("claim", "add", "--text=The tunnel is open");
      rate(inland, it.other, "false", "It is shut.");
      return verdict;
    },
    theirs(it) {
      harbor.run("link", it.next, "apart", it.claim);
      harbor.run("link", it.other, "same-as", it.next);
    },
    result: ["rated", "true"],
  },
  "a link to the desk's check of the same statement": {
    ours(it) {
      it.other = harbor.run("claim", "add", "--text", it.text);
      pass(harbor, inland);
      rate(inland, it.other, "false", "It was less.");
      return rate(inland, it.claim, "true", OURS);
    },
    theirs: (it) => harbor.run("link", it.other, "replaces", it.claim),
    result: ["rated", "true", "reworded"],
  },
  "wordings that replace each other": {
    theirs(it) {
      it.unrated = reword(harbor, it.claim, "--text=The bridge cost nothing");
      harbor.run("link", it.claim, "replaces", it.unrated);
    },
    result: ["rated", "true"],
  },
  "other words for a claim that the desk has linked": {
    ours(it) {
      it.theirs = it.claim;
      const verdict = ownClaim(it);
      inland.run("link", it.claim, "same-as", it.theirs);
      return verdict;
    },
    theirs: (it) => (it.unrated = reword(harbor, it.theirs, "--text=No road was built")),
    result: ["rated", "true"],
  },
  "other words after the desk's own": {
    ours(it) {
      rate(inland, it.claim, "true", OURS);
      return carryOn(it, "A road was costly");
    },
    theirs: (it) => (it.unrated = reword(harbor, it.claim, "--text=No road was costly")),
    result: ["rated", "true"],
    text: "A road was costly",
  },
  "other words, and the old ones erased": {
    theirs(it) {
      harbor.run("verdict", "add", reword(harbor, it.claim, "--text=A clerk built it"));
      retract(harbor, it.claim, "--erase", "--keep-check");
    },
    result: ["reworded", null, "unrated"],
    text: "A clerk built it",
  },
  "other words, and a black-out of both": {
    theirs: (it) => harbor.run("blackout",
      reword(harbor, it.claim, "--text=It cost a million"), "--words=million"),
    result: ["rated", "true", "reworded"],
    text: (it) => it.text.replace("million", "█████"),
  },
  "a full stop, and the old wording withdrawn": {
    theirs(it) {
      reword(harbor, it.claim, "--text", `${it.text}.`);
      retract(harbor, it.claim);
    },
    result: ["rated", "true"],
  },
  "a black-out in the claim": {
    theirs: (it) => harbor.run("blackout", it.claim, "--words=million"),
    result: ["rated", "true", "blacked-out"],
    text: (it) => it.text.replace("million", "█████"),
  },
  "a withdrawn wording that the desk had followed": {
    theirs: (it) => (it.next = reword(harbor, it.claim, "--text=A pier was built")),
    last(it) {
      it.verdict = inland.run("verdict", "add", it.next);
      retract(harbor, it.next, "--go-back");
      pass(harbor, inland);
      it.unrated = it.claim;
    },
    result: ["withdrawn", null, "withdrawn"],
    text: "A pier was built",
  },
  ...Object.fromEntries(Object.entries({
    "a new place": ["--url=https://b.example/"],
    "other words": ["--text=A quay was built"],
    "erased words": ["--text=A quay was built", "--erase", "--keep-check"],
  }).map(([what, [change, ...how]]) => [`a wording with ${what} that is withdrawn`, {
    theirs: (it) => withdrawNewer(harbor, it.claim, change, ...how),
    result: ["rated", "true", "withdrawn"],
    shows: "withdrew the new wording",
    lacks: "has since corrected",
  }])),
  "a rewording that is undone": {
    theirs: (it) => retract(harbor, reword(harbor, it.claim, "--text=A lock was built"), "--go-back"),
    result: ["rated", "true"],
  },
  "the desk's own new place, withdrawn": {
    ours: ownClaim,
    last: (it) => withdrawNewer(inland, it.claim, "--url=https://b.example/"),
    result: ["withdrawn", null],
  },
  "a withdrawn claim": {
    theirs: (it) => retract(harbor, it.claim, "--all"),
    result: ["withdrawn", null, "withdrawn"],
  },
  "a claim that is taken down": {
    theirs: (it) => harbor.run("takedown", it.claim),
    result: ["rated", "true", "words-removed"],
    text: null,
  },
  ...Object.fromEntries(["no", "yes"].map((holds) => [`a fallen claim, with hold = ${holds}`, {
    ours(it) {
      const dune = (it.dune = newLedger(`dune-${holds}`));
      inland.run("trust", "add", dune.newTeam("Dune"));
      dune.run("team", "profile", "--hold", holds);
      dune.run("key", "new", "--name=eve");
      dune.run("--as=root", "team", "member", "eve", "--name=Eve", "--role=editor", "--signoffs=0");
      it.claim = dune.run("--as=eve", "claim", "add", "--text=Quillwort fell");
      if (holds === "yes") dune.run("--as=eve", "publish", it.claim);
      pass(dune, inland);
      return rate(inland, it.claim, "true", OURS);
    },
    theirs(it) {
      it.dune.run("--as=root", "team", "revoke", "eve", "--nothing-good");
      pass(it.dune, inland);
    },
    result: ["rated", "true", "words-removed"],
    text: null,
    lacks: "Quillwort",
  }])),
  "the desk's own words for such a claim": {
    theirs: (it) => harbor.run("takedown", it.claim),
    last: (it) => carryOn(it, "A bridge was costly"),
    result: ["rated", "true"],
    text: "A bridge was costly",
  },
  "the desk's retraction": {
    last: (it) => retract(inland, it.verdict),
    result: ["retracted", null],
    shows: "retracted its verdict on",
  },
  "the desk's retraction after a correction": {
    last: (it) => retract(inland, rate(inland, it.claim, "false", "No.", "--correction=We erred.")),
    result: ["retracted", null],
    shows: "retracted its verdict on",
  },
  "a hidden correction on a later wording": {
    ours: ownClaim,
    last(it) {
      const next = reword(inland, it.claim, "--speaker=Ann Other");
      inland.run("hide", rate(inland, next, "false", "No.", "--correction=We erred."));
    },
    result: ["taken-down", null],
  },
  "the desk's own rewording": {
    ours: ownClaim,
    last: (it) => reword(inland, it.claim, "--text=A pupil built it"),
    result: ["reworded", null, "unrated"],
    text: "A pupil built it",
  },
  "the desk's withdrawal of a reworded check": {
    ours(it) {
      it.text = "Quillwort built it";
      return ownClaim(it);
    },
    last: (it) => retract(inland, reword(inland, it.claim, "--text=A child built it"), "--all"),
    result: ["withdrawn", null],
    text: "A child built it",
    isOldGone: true,
  },
  "a basis that is signed again": {
    ours: borrow(OURS),
    theirs: (it) => rate(harbor, it.claim, "false", "No, it was.", "--correction=A comma."),
    result: ["rated", "false", null],
  },
  "a basis with another rating": {
    ours: borrow(OURS),
    theirs: (it) => rate(harbor, it.claim, "true", "It was.", "--correction=We erred."),
    result: ["basis-changed", null, null],
  },
  "a basis that is taken down": {
    ours: borrow(OURS),
    theirs: (it) => harbor.run("takedown", it.basis),
    result: ["basis-changed", null, null],
    shows: OURS,
  },
  "a takedown of a verdict from which the desk differs": {
    ours: (it) => rate(inland, it.claim, "true", OURS, "--rests-on", it.basis),
    theirs: (it) => harbor.run("takedown", it.basis),
    result: ["rated", "true"],
  },
  ...Object.fromEntries(Object.entries({
    "taken down": (it) => harbor.run("takedown", it.basis),
    erased: (it) => retract(harbor, it.basis, "--erase"),
    "blacked out": (it) => harbor.run("blackout", it.claim, "--words=Quillwort"),
    "taken down after a black-out of others"(it) {
      harbor.run("blackout", it.claim, "--words=evening");
      harbor.run("takedown", harbor.json("chain", it.claim, "--team", teams[0]).lead.id);
    },
  }).map(([how, theirs]) => [`a copy of words that are ${how}`, {
    ours: borrow(`As Harbor says: ${THEIRS}`),
    theirs,
    result: ["taken-down", null, "copy-withheld"],
    lacks: "Quillwort",
  }])),
  "a copy in which the desk blacks out other words": {
    ours: borrow(`As Harbor says: ${THEIRS}`),
    theirs: (it) => harbor.run("blackout", it.claim, "--words=Quillwort"),
    last: (it) => inland.run("blackout", it.claim, "--words=says"),
    result: ["taken-down", null],
    lacks: "Quillwort",
  },
  "a copy that is corrected without its basis": {
    ours(it) {
      borrow(THEIRS)(it);
      return rate(inland, it.claim, "false", `${THEIRS} Yes.`, "--correction=A word.");
    },
    theirs: (it) => harbor.run("takedown", it.basis),
    result: ["taken-down", null, "copy-withheld"],
    lacks: "Quillwort",
  },
  "own words on a basis that is signed again and erased": {
    ours: borrow(OURS),
    theirs(it) {
      rate(harbor, it.claim, "false", "A pupil was at home.", "--correction=A name.");
      retract(harbor, it.basis, "--erase");
    },
    result: ["rated", "false", null],
  },
  "a black-out of words that were not copied": {
    ours: borrow(OURS),
    theirs: (it) => harbor.run("blackout", it.claim, "--words=Quillwort"),
    result: ["rated", "false"],
    lacks: "Quillwort",
  },
  "a copy that the desk blacks out, too": {
    ours: borrow(THEIRS),
    theirs: (it) => harbor.run("blackout", it.claim, "--words=Quillwort"),
    last: (it) => inland.run("blackout", it.claim, "--words=Quillwort"),
    result: ["rated", "false"],
    lacks: "Quillwort",
  },
};

const plays = Object.entries(STORIES).map(([name, story], i) => {
  const text = `Bridge number${i}x cost 50 million`;
  const claim = harbor.run("claim", "add", "--text", text);
  return { name, story, text, claim, basis: rate(harbor, claim, "false", THEIRS) };
});
pass(harbor, inland);
for (const it of plays) it.verdict = it.story.ours?.(it) ?? rate(inland, it.claim, "true", OURS);
pass(inland, harbor);
for (const it of plays) it.story.theirs?.(it);
pass(harbor, inland);
for (const it of plays) it.story.last?.(it);

const node = await startNode(inland, { config: "requests-per-second = 10000" });
const browser = await launch();
const page = await newPage(browser);
const get = async (path) => (await fetch(node.url + path)).text();
const messages = await getJson(`${node.url}assets/messages/en.json`);
const exported = (await getJson(`${node.url}api/v1/teams/${teams[1]}/feed.json?limit=100`))
  .dataFeedElement.map(({ item }) => item[0]);
const stale = inland.json("list", "stale", "--limit=100").records;
const [feed, list] = [await get("feed.atom"), await get("checks/")];
const corrections = await get("corrections/");
const sitemap = await get("sitemap-1.xml");
const summaryOf = ({ check_state: state, lead }) => [state, lead?.rating ?? null];
const rowOf = (html, claim) => html.split("<li").find((each) => each.includes(`claim/${claim}/`));
// The room's desk is named where a partner could be meant.
const unnamed = (text) => text?.replace(" (Inland)", "");
const badgeIn = (html) => unnamed(/class="finding[^>]*>(.*?)</.exec(html)?.[1]);
const isTitled = (text, words) => unnamed(text).includes(`<title>${words} –`);

async function expectAgreement(shown, [state, rating], words, hasText) {
  const proof = new Uint8Array(
    await (await fetch(`${node.url}api/v1/claims/${shown}/proof`)).arrayBuffer());
  const file = join(scratch, "proof");
  fs.writeFileSync(file, proof);
  assert.deepEqual({
    room: summaryOf(await getJson(`${node.url}api/v1/claims/${shown}/chain.json`)),
    command: summaryOf(inland.json("chain", shown, "--team", teams[1])),
    verifier: summaryOf(inland.json("verify", file).claims[0]),
    browser: [state, (await verify(proof)).chain.headline.leadRating ?? null],
  }, Object.fromEntries(
    ["room", "command", "verifier", "browser"].map((name) => [name, [state, rating]])));
  assert.equal(await checkAt(page, `${node.url}claim/${shown}/`), "passed",
    await page.textContent("#check"));
  const entry = feed.split("<entry>").find((each) => each.includes(`claim/${shown}/`));
  const row = rowOf(list, shown);
  assert.ok(!rating || !hasText || (entry && row), `in the feed: ${!!entry}; in the list: ${!!row}`);
  assert.ok(!entry || isTitled(entry, words), entry);
  assert.ok(!rating || !`${entry}${row}`.includes("Withdrawn"), "it is called withdrawn");
  assert.ok(!row || badgeIn(row) === words, row);
}

async function expectNoLead(claim) {
  const file = join(scratch, `${claim}.proof`);
  inland.run("prove", claim, "-o", file);
  assert.deepEqual([
    inland.json("chain", claim, "--team", teams[1]).lead,
    inland.json("verify", file).claims[0].lead,
    (await verify(new Uint8Array(fs.readFileSync(file)))).chain.headline.leadRating,
  ], [null, null, undefined]);
}

for (const { name, story, claim, verdict, ...it } of plays) {
  await check(name, async () => {
    const [state, rating, change] = story.result;
    const words = messages[rating ? `rating.${rating}` : `finding.${state}`];
    const given = story.text === undefined ? it.text : story.text;
    const text = typeof given === "function" ? given(it) : given;
    const html = await get(`claim/${claim}/`);
    const [, shown] = /api\/v1\/claims\/(\w+)\/proof/.exec(html);

    const [title] = /<title>.*/.exec(html);
    assert.ok(isTitled(title, words), title);
    assert.ok(title.includes(text ?? messages["text.gone"]), title);
    assert.equal(badgeIn(await get(`card/${claim}/`)), words);
    assert.ok(html.includes(story.shows ?? "") && !html.includes(story.lacks ?? "\0"));
    assert.equal(stale.find(({ id }) => id === verdict)?.change, change);
    assert.deepEqual(
      exported.filter(({ url }) => url.includes(shown))
        .map((each) => [each.reviewRating.alternateName, each.claimReviewed.replace(/\.$/, "")]),
      rating && text ? [[words, text]] : []);
    assert.ok(change !== "reworded" ||
      !exported.find(({ url }) => url.includes(shown))?.correction, "our export has a correction");
    await expectAgreement(shown, story.result, words, text !== null);
    assert.ok(!rating || !text || sitemap.includes(shown), "it is not in the sitemap");
    assert.ok(!story.isOldGone || !`${feed}${list}${corrections}`.includes(it.text), "old words");
    assert.ok(!story.isUncorrected || !rowOf(list, shown).includes("corrected"), "a notice");
    if (it.unrated) await expectNoLead(it.unrated);
  });
}

await check("no two entries of the feed have one id", () => {
  const ids = feed.match(/<id>.*?</g);
  assert.equal(new Set(ids).size, ids.length);
});

await check("no verdict can rest on one that is taken down", () => {
  const { claim, basis } = plays.find(({ name }) => name === "a basis that is taken down");
  assert.throws(() => borrow(OURS)({ claim, basis }), /was taken down/);
});

await check("no script failed", () => assert.deepEqual(page.problems, []));
await browser.close();
await node.stop();
