// SPDX-License-Identifier: Apache-2.0
//
// Pages and both verifiers agree on a check that was reworded, moved, taken
// down or blacked out.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { encode } from "../../../web/assets/verify/cbor-write.js";
import { formatId, idOf } from "../../../web/assets/verify/id.js";
import { secondOpinion } from "../../../web/assets/verify/index.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { readProof } from "../../../web/assets/verify/proof.js";
import { parseRecord } from "../../../web/assets/verify/record.js";
import { Rules } from "../../../web/assets/verify/rules/counting.js";
import { movedFrom } from "../../../web/assets/verify/rules/publication.js";
import { ask } from "../../../web/assets/verify/view/opinion.js";
import { launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { check, newLedger, scratch, until } from "../../driver/index.js";
import { KEYS, hash, isRecord, map, seal } from "../../conformance/verify/making.js";
import { DAY, chainAt, clock, edited, itemsOf, newDesk, proofAt, publish, verified } from "./desks.js";

const harbor = await newDesk("Harbor");
const inland = await newDesk("Inland");
inland.run("trust", "add", harbor.team);
const browser = await launch();
const page = await newPage(browser);
const get = async (path) => (await fetch(harbor.url + path)).text();

/** Checks a page in the browser, and returns its text. */
async function shows(claim, headline) {
  await until(headline, async () => (await get(`claim/${claim}/`)).includes(`<title>${headline}`));
  let outcome, text;
  // A receipt may be signed between the page and its proof.
  for (let tries = 0; tries < 3; tries++) {
    outcome = await checkAt(page, `${harbor.url}claim/${claim}/`);
    await page.$eval("#history details", (fold) => (fold.open = true));
    text = await page.innerText("main");
    if (!text.includes("Reload the page")) break;
  }
  assert.equal(outcome, "passed", text);
  return text;
}

const takedownAt = ({ url }, claim) => fetch(`${url}api/v1/claims/${claim}/takedown`);

function sync() {
  fs.rmSync(join(scratch, "all.assay"), { force: true });
  harbor.run("export", "--all", "-o", "all.assay");
  inland.run("import", "all.assay");
}

/** What both verifiers say of a proof, once Inland has all of Harbor's records. */
async function opinionOn(claim, proof, asked = inland) {
  sync();
  const { status, report } = await verified(proof, "--room", asked.url, "--allow-private");
  const { left_out: leftOut, taken_down: takenDown } = report.second_opinion;
  const { answer, takedown } = await ask(asked.url, claim);
  const inBrowser = secondOpinion(Uint8Array.from(proof), [answer, takedown].filter(Boolean));
  const words = (all) => all.map((each) =>
    each.what ?? ((each.is_signed ?? each.isSigned) ? "signed" : "unsigned")).sort();
  const told = words([...leftOut, ...takenDown]);
  assert.deepEqual(words([...inBrowser.leftOut, ...inBrowser.takenDown]), told);
  assert.equal(status, leftOut.length > 0 ? 1 : 0);
  return [...new Set(told)].join();
}

const without = (proof, ...ids) => edited(proof, (items) =>
  items.filter((item) => !isRecord(item) || !ids.includes(idOf(parseRecord(...item)))));

await check("a withheld review or rewording is exposed", async () => {
  const { claim, verdict } = publish(harbor.ledger, "It cost 50 million.");
  const proof = await proofAt(harbor, claim);
  harbor.run("verdict", "review", verdict, "--reason", "New figures.");
  assert.equal(await opinionOn(claim, proof), "review");
  harbor.run("challenge", claim, "--reason", "Which bridge?");
  harbor.run("claim", "correct", claim, "--text", "It cost 5 million.");
  assert.equal(await opinionOn(claim, proof), "correction,review");
  assert.match(await shows(claim, "Reworded"), /given for an earlier wording[^]*Which bridge/);
  await screenshot(page, "time-reworded");
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "");
});

await check("a hiding is told, and excuses no missing envelope", async () => {
  const { claim, verdict } = publish(harbor.ledger, "The pier is sinking.");
  harbor.run("hide", verdict);
  await shows(claim, "Verdict taken down");
  const proof = await proofAt(harbor, claim);
  assert.equal(await opinionOn(claim, proof), "unsigned");
  assert.equal(await opinionOn(claim, without(proof, verdict)), "verdict");
  harbor.run("retract", verdict, "--reason", "We were wrong.");
  await shows(claim, "Verdict retracted");
  assert.equal(await opinionOn(claim, proof), "retraction,unsigned");
  assert.equal(await opinionOn(claim, without(proof, verdict)), "retraction");
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "unsigned");
});

await check("a takedown beside the words that it covers is exposed", async () => {
  const { claim, verdict } = publish(harbor.ledger, "The crane fell.");
  const isVerdict = (item) => isRecord(item) && idOf(parseRecord(...item)) === verdict;
  const whole = itemsOf(await proofAt(harbor, claim)).find(isVerdict);
  harbor.run("takedown", verdict);
  const proof = edited(await proofAt(harbor, claim), (items) =>
    items.map((item) => (isVerdict(item) ? whole : item)));
  assert.equal(await opinionOn(claim, proof), "takedown");
});

await check("a room may hide a review's words, but not that a shown claim was corrected", async () => {
  const { claim, verdict } = publish(harbor.ledger, "The toll is 50.");
  const review = harbor.run("verdict", "review", verdict, "--reason", "Timothy says so.");
  sync();
  harbor.run("hide", review);
  assert.match(await shows(claim, "False"), /review/i);
  const proof = await proofAt(harbor, claim);
  assert.ok(!Buffer.from(proof).includes("Timothy"));
  assert.equal(await opinionOn(claim, proof), "");
  const better = harbor.run("claim", "correct", claim, "--text", "The toll is 5.");
  sync();
  harbor.run("hide", (await chainAt(harbor, better)).links[0].record.id);
  assert.doesNotMatch(await shows(claim, "False – “The toll is 50"), /corrected|reworded/i);
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "correction");
  assert.equal(await opinionOn(better, await proofAt(harbor, better)), "");
});

await check("neither command gives a new text the old rating", async () => {
  const script = fileURLToPath(new URL("../../../web/assets/verify/cli.js", import.meta.url));
  const { claim } = publish(harbor.ledger, "The fare is 50.");
  const better = harbor.run("claim", "correct", claim, "--text", "The fare is 5.");
  const told = async () => (await verified(await proofAt(harbor, better))).text +
    execFileSync(process.execPath, [script, join(scratch, "some.proof")]);
  assert.match(await told(), /Overall: reworded, and not rated again[^]*not rated again\)\n {2}for an earlier wording, false/);
  harbor.run("verdict", "add", better, "--publish");
  assert.match(await told(), /Overall: one team has checked[^]*Standing: single\n {2}false/);
});

await check("only a verdict's own desk can excuse hiding a correction", async () => {
  const { claim, verdict } = publish(harbor.ledger, "The lock is shut.");
  const correction = harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.",
    "--correction", "We erred.", "--publish");
  const ofInland = async () => opinionOn(claim, await proofAt(inland, claim), harbor);
  sync();
  inland.run("takedown", correction);
  assert.equal(await ofInland(), "correction");
  inland.run("takedown", verdict);
  assert.equal(await ofInland(), "unsigned");
  inland.run("takedown", claim);
  assert.equal((await takedownAt(inland, claim)).status, 404);
});

await check("the takedown of a whole check is proved without its words", async () => {
  const { claim } = publish(harbor.ledger, "Timothy cut the rope.");
  const proof = await proofAt(harbor, claim);
  const better = harbor.run("claim", "correct", claim, "--text", "Timothy cut a rope.", "--note", "Timothy.");
  const newer = await proofAt(harbor, better);
  sync();
  harbor.run("takedown", better, "--reason", "Timothy is 9.");
  assert.equal(await opinionOn(claim, proof), "takedown");
  assert.equal(await opinionOn(better, newer), "takedown");
  for (const desk of [harbor, inland]) {
    const answer = await takedownAt(desk, claim);
    assert.ok(answer.ok);
    assert.doesNotMatch(await answer.text(), /Timothy|forum|A post/);
  }
  harbor.run("takedown", better, "--undo");
  assert.equal(await opinionOn(better, newer), "");
  assert.equal((await takedownAt(inland, claim)).status, 404);
  inland.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.", "--publish");
  harbor.run("takedown", better);
  assert.equal(await opinionOn(claim, proof), "takedown");
  assert.equal(await opinionOn(claim, await proofAt(inland, claim), harbor), "signed");
});

// A desk that signs here, so that the test chooses every relation and time.
const log = [];
let time = Date.UTC(2024, 0, 5) / 1000;
function sign(kind, fields, relations = {}, head = {}) {
  const about = Object.entries(relations)
    .flatMap(([name, ids]) => [ids].flat().sort(Buffer.compare).map((id) => [RELATION[name], id]))
    .sort(([a], [b]) => a - b);
  log.push(seal(KEYS[0], {
    1: KIND[kind], 2: log[0]?.id ?? Buffer.alloc(32), 3: log.length + 1,
    4: log.slice(-1).map(({ id }) => id), 5: time, ...head, ...(about.length > 0 && { 8: about }),
  }, encode(map({ 0: Buffer.alloc(16, log.length), ...fields }))));
  const file = [["assay-records", 1], log.at(-1).item, ["end", 1]];
  fs.writeFileSync(join(scratch, "signed.records"), Buffer.concat(file.map(encode)));
  harbor.run("import", "signed.records");
  return log.at(-1).id;
}
const textOf = (kind, id) => formatId(kind, id.toString("hex"));
const far = sign("found", { 1: "Far" }, {}, { 7: [hash(KEYS[1].bytes)] });
for (const desk of [harbor, inland]) desk.run("trust", "add", textOf("team", far));
const FALSE = { 1: 6, 4: "No." };

await check("a signed takedown is told, and one that is ignored is exposed", async () => {
  const on = sign("claim", { 1: "Tim broke the gate." });
  const [claim, verdict] = [textOf("claim", on), sign("verdict", FALSE, { on })];
  const proof = await proofAt(harbor, claim);
  sign("takedown", {}, { on: verdict });
  await shows(claim, "Verdict taken down");
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "signed");
  assert.equal(await opinionOn(claim, proof), "takedown");
  sign("takedown", {}, { on });
  const answer = await fetch(`${harbor.url}claim/${claim}/`);
  const text = (await answer.text()).replace(/<[^>]*>/g, "");
  assert.deepEqual([answer.status, text.includes("Tim")], [404, false]);
  assert.match(text, /Far took this check down on 5 January 2024/);
  const draft = sign("claim", { 1: "A draft." }, { heldFor: far });
  sign("takedown", {}, { on: draft });
  assert.match(await get(`claim/${textOf("claim", draft)}/`), /Page not found/);
  assert.equal((await takedownAt(harbor, textOf("claim", draft))).status, 404);
});

await check("a takedown passes to a minor edit, until that is shown again", async () => {
  const on = sign("claim", { 1: "Tim broke the fence." });
  const first = sign("verdict", FALSE, { on });
  const edit = sign("verdict", FALSE, { on, supersedes: first, minorEditOf: first });
  const claim = textOf("claim", on);
  const isEdit = (item) => isRecord(item) && idOf(parseRecord(...item)) === textOf("verdict", edit);
  const whole = itemsOf(await proofAt(harbor, claim)).find(isEdit);
  sign("takedown", {}, { on: first });
  await shows(claim, "Verdict taken down");
  const proof = await proofAt(harbor, claim);
  assert.equal(await opinionOn(claim, proof), "signed");
  const lying = edited(proof, (items) => items.map((item) => (isEdit(item) ? whole : item)));
  assert.match(await opinionOn(claim, lying), /takedown/);
  sign("retract", { 1: "Shown again." }, { on: sign("takedown", {}, { on: edit }) });
  await shows(claim, "False");
  assert.doesNotMatch(await opinionOn(claim, await proofAt(harbor, claim)), /takedown/);
});

await check("black-outs keep the date, the feed's id and what others said", async () => {
  let on = sign("claim", { 1: "Tim Lee broke the dam." });
  let verdict = sign("verdict", FALSE, { on });
  const [claim, basis] = [textOf("claim", on), textOf("verdict", verdict)];
  harbor.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--rests-on", basis);
  harbor.run("challenge", basis, "--reason", "Too short.");
  const [, ourDay] = /the dam[^]*?<published>(.*?)</.exec(await get("feed.atom"));
  const proof = await proofAt(harbor, claim);
  for (const text of ["Tim █ broke the dam.", "█ █ broke the dam."]) {
    const originals = [on, verdict];
    time += DAY;
    on = sign("claim", { 1: text }, { editedFrom: on });
    sign("link", {}, { on, replaces: originals[0] });
    verdict = sign("verdict", FALSE, { on, supersedes: verdict, editedFrom: verdict });
    await get("feed.atom");
    for (const id of originals) sign("retract", { 1: "Blacked out." }, { on: id, erases: id, editedFrom: id });
  }
  const text = await shows(claim, "False (Harbor) – Claim: █ █");
  await screenshot(page, "time-blacked-out");
  assert.match(text, /blacked out a part of this check on 7 January[^]*Repeats the check by Far[^]*5 January 2024 ·[^]*Too short/);
  assert.doesNotMatch(text, /retracted|withdr[ae]w|corrected|reworded|Changed|Tim /);
  assert.equal(text.match(/Far blacked out a part$/gm).length, 2);
  const entries = (await get("feed.atom")).split("<entry>").filter((each) => each.includes("the dam"));
  assert.equal(entries.length, 1);
  assert.match(entries[0], new RegExp(`Words blacked out[^]*assay:${claim}[^]*<published>${ourDay}`));
  assert.doesNotMatch(await get("corrections/"), /the dam|not available/);
  assert.equal(await opinionOn(claim, proof), "black-out");
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "");
});

const at = (path, more) => ({ ...FALSE, 5: `https://far.example/${path}`, ...more });
const isCorrected = (words) => harbor.ledger.attempt("search", words, "--corrected").stdout.includes(words);

await check("a moved article is no correction, and loses nothing", async () => {
  const on = sign("claim", { 1: "The mill has closed." });
  const versions = [sign("verdict", at("a"), { on })];
  const [claim, basis] = [textOf("claim", on), textOf("verdict", versions[0])];
  function signNext(body) {
    time += DAY;
    versions.push(sign("verdict", body, { on, supersedes: [...versions] }));
  }
  harbor.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--rests-on", basis);
  harbor.run("challenge", basis, "--reason", "Which mill?");
  const [proof, feed] = [await proofAt(harbor, claim), await get("feed.atom")];
  const card = await get(`card/${claim}/`);
  assert.match(card, /7 January 2024/);
  signNext(at("b"));
  signNext(at("c"));
  await shows(claim, "False");
  await screenshot(page, "time-moved");
  await page.click("summary:text('Earlier versions of the verdict')");
  let text = await page.innerText("main");
  assert.match(text, /Repeats the check by Far[^]*7 January 2024 ·[^]*Which mill[^]*Earlier address: \S+\/a/);
  assert.equal(text.match(/Far gave its article a new address/g).length, 2);
  assert.doesNotMatch(text, /[Cc]hanged\b[^.]*(January|retracted|verdict)|Replaced/);
  assert.equal(await get(`card/${claim}/`), card);
  const updated = (atom) => atom.match(/mill has closed[^]*?<published>([^]*?)<\/updated>/)[1];
  assert.equal(updated(await get("feed.atom")), updated(feed));
  assert.doesNotMatch(await get("corrections/"), /The mill/);
  assert.equal(isCorrected("mill"), false);
  assert.doesNotMatch(harbor.ledger.attempt("list", "stale").stdout, /The mill/);
  const markup = () => harbor.run("export", "--claimreview", textOf("verdict", versions.at(-1)));
  assert.match(markup(), /"datePublished": ?"2024-01-07/);
  assert.doesNotMatch(markup(), /dateModified|correction/);
  assert.equal(await opinionOn(claim, proof), "");

  sign("challenge", { 1: "New figures." }, { on: versions.at(-1), reviews: versions.at(-1) });
  signNext(at("d"));
  assert.match(await shows(claim, ""), /Under review since 9 January/);
  assert.notEqual(await opinionOn(claim, proof), "");
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "");

  signNext(at("d", { 1: 1, 7: map({ 1: 1, 2: "We misread." }) }));
  signNext(at("e", { 1: 1 }));
  text = await shows(claim, "");
  assert.match(text, /Corrected \(our error\) 11 January 2024\s+We misread[^]*has been changed or retracted/);
  assert.doesNotMatch(text, /Under review/);
  assert.match(await get(`card/${claim}/`), /Corrected[^]*11 January/);
  assert.match(markup(), /"dateModified": ?"2024-01-11[^]*We misread/);
  assert.equal(isCorrected("mill"), true);
  assert.equal(await opinionOn(claim, proof), "correction");
});

await check("no change passes for a move", async () => {
  const source = (on) => sign("source", { 1: "https://port.example/", 6: 3, 7: "The desk's article." }, { on });
  const changes = {
    rating: () => [{ 1: 5 }],
    label: () => [{ 2: "Wrong" }],
    reasons: () => [{ 4: "No!" }],
    date: () => [{ 6: "2020-01-01" }],
    cause: () => [{ 7: map({ 1: 1, 2: "Wrong link." }) }],
    headline: () => [{ 8: "Not so" }],
    source: (on) => [{}, { cites: source(on) }],
    undoing: (on, first) =>
      [{}, { supersedes: [first, sign("verdict", at("a", { 1: 1 }), { on, supersedes: first })] }],
    comeback: (on, first) => sign("retract", { 1: "Wrong." }, { on: first }) && [],
  };
  for (const [name, change] of Object.entries(changes)) {
    const on = sign("claim", { 1: `Only the ${name} differs.` });
    const first = sign("verdict", at("a"), { on });
    const [body, about] = change(on, first);
    sign("verdict", at("b", body), { on, supersedes: first, ...about });
    const rules = new Rules(readProof(await proofAt(harbor, textOf("claim", on))));
    assert.deepEqual([...rules.proof.records.values()].filter((each) => movedFrom(rules, each)), [], name);
    const { verdicts } = await chainAt(harbor, textOf("claim", on));
    assert.deepEqual([verdicts[0].moved_from, isCorrected(name)], [null, true], name);
  }
});

await check("a move whose first version is hidden counts as a change", async () => {
  const on = sign("claim", { 1: "The kiln is cold." });
  const first = sign("verdict", at("a"), { on });
  time += DAY;
  sign("verdict", at("b"), { on, supersedes: first });
  harbor.run("hide", textOf("verdict", first));
  assert.doesNotMatch(await shows(textOf("claim", on), "False"), /far.example\/a|new address/);
  await until("the list", async () => (await get("checks/")).includes("The kiln"));
});

await check("a verdict has the day of its approval, and is retracted without it", async () => {
  harbor.run("key", "new", "--name", "ben");
  harbor.run("team", "profile", "--hold=yes", "--as", "root");
  harbor.run("team", "member", "ben", "--name", "Ben", "--role", "checker", "--signoffs", "1", "--as", "root");
  const claim = harbor.run("claim", "add", "--text", "The well is dry.", "--as", "ben");
  const verdict = harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.", "--as", "ben");
  clock.advance(10 * DAY);
  const signoff = harbor.run("endorse", verdict, "--as", "root");
  await shows(claim, "True");
  const [{ record, public_since: since }] = (await chainAt(harbor, claim)).verdicts;
  assert.ok(Date.parse(since) - Date.parse(record.time) >= 10 * DAY * 1000);
  harbor.run("retract", signoff, "--reason", "Too early.", "--as", "root");
  await shows(claim, "Verdict retracted");
  assert.match(await get("feed.atom"), /Verdict retracted – Claim: The well/);
});

await check("the command's black-out of a corrected check passes", async () => {
  const [ben, root] = ["ben", "root"].map((key) => (...words) => harbor.run(...words, "--as", key));
  const judge = (claim, ...more) =>
    root("endorse", ben("verdict", "add", claim, "--rating", "false", "--rationale", "Not Tim.", ...more), "--note", "Tim is 9.");
  const claim = ben("claim", "add", "--text", "Tim sank the boat.");
  ben("source", "add", claim, "--stance", "refutes", "--url", "https://a.example/", "--note", "Tim was away.");
  judge(claim);
  clock.advance(DAY);
  judge(ben("claim", "correct", claim, "--text", "Tim sank the ship."), "--correction", "A ship.");
  const daysIn = (text) => text.match(/(Claim corrected,|Corrected \(our error\)) \d+ \w+/g);
  const before = daysIn(await shows(claim, "False"));
  clock.advance(DAY);
  root("blackout", claim, "--words", "Tim");
  const text = await shows(claim, "False");
  await screenshot(page, "time-blacked-out-corrected");
  assert.deepEqual(daysIn(text), before);
  assert.match(text, /corrected its verdict[^]*corrected the claim[^]*Harbor entered a verdict[^]*recorded the claim/);
  harbor.run("site", "site");
  assert.match(fs.readFileSync(join(scratch, `site/claim/${claim}/index.html`), "utf8"), /<title>False.*the ship/);
  assert.doesNotMatch(text, /retracted|withdr[ae]w|Tim /);
  assert.equal(text.match(/Harbor (blacked out a part|corrected the claim|recorded the claim)$/gm).length, 3);
  assert.ok((await get("feed.atom")).includes(`<id>assay:${claim}<`));
  assert.equal(await opinionOn(claim, await proofAt(harbor, claim)), "");
});

await check("the same verdict for a mended text needs its sign-off, and is no change", async () => {
  const [ben, root] = ["ben", "root"].map((key) => (...words) => harbor.run(...words, "--as", key));
  const claim = root("claim", "add", "--text", "The fery is free.");
  root("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish");
  const again = ben("verdict", "add", root("claim", "correct", claim, "--text", "The ferry is free.", "--publish"));
  await shows(claim, "Reworded");
  root("endorse", again);
  assert.doesNotMatch(await shows(claim, "False"), /Changed|changed its/);
});

await check("the page of a claim that we rated tells of its desk's takedown", async () => {
  const on = sign("claim", { 1: "Tim broke the mast." });
  const claim = textOf("claim", on);
  harbor.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish", "--as", "root");
  sign("takedown", {}, { on });
  assert.match(await shows(claim, "False"), /Far took this check down on/);
  harbor.run("trust", "remove", textOf("team", far));
  assert.match(await shows(claim, "False"), /took this check down on/);
});

await check("a check that came through a partner follows its author's edits", async () => {
  const author = newLedger("author");
  author.newTeam("Author");
  const pass = (from, to) => {
    fs.rmSync(join(scratch, "passed.assay"), { force: true });
    from.run("export", "--all", "-o", "passed.assay");
    to.run("import", "passed.assay");
  };
  const edit = (...words) => {
    author.run("edit", claim, ...words, "--publish");
    pass(author, harbor);
  };
  const claim = author.run("claim", "add", "--text", "Bob Ray took a bribe.");
  const verdict = author.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.");
  pass(author, inland);
  inland.run("verdict", "add", claim, "--rating", "false", "--rationale", "Agreed.", "--rests-on", verdict);
  pass(inland, harbor);
  harbor.run("trust", "add", inland.team);
  await shows(claim, "False");

  edit("--rationale", "No!", "--minor");
  edit("--text", "Bob Ray took a bribe!", "--minor");
  assert.doesNotMatch(await shows(claim, "False"), /corrected|has been changed|No!/);

  edit("--text", "An official took a bribe.", "--correction", "It was another man.");
  const NOTICE = /has since corrected how it is recorded/;
  await until("the notice", async () => NOTICE.test(await get(`claim/${claim}/`)));
  const text = await shows(claim, "");
  assert.match(text, /rests on has been changed/);
  assert.doesNotMatch(text, /An official/);
  await until("the notice in a list", async () => NOTICE.test(await get("list/")));
});

await browser.close();
await Promise.all([harbor, inland].map(({ node }) => node.stop()));
