// SPDX-License-Identifier: Apache-2.0
//
// A desk's day through its client. The command line checks what was signed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { join } from "node:path";

import { now } from "../../../web/assets/desk/core/seal.js";
import { allowFetching, check, source, until } from "../../driver/index.js";
import { draft, hire, newDesk, refuses, servePage } from "./support.js";

allowFetching("http://127.0.0.1:");
const site = await servePage(
  "<h1>Brücke</h1><p>The bridge is <b>safe</b>.<p>Yes, he said.<p>Yes, twice.",
);
const harbor = await newDesk("Harbor");
const inland = await newDesk("Inland", {
  signoffs: 0,
  args: ["--peer", harbor.node.peer],
});
const { ann, ledger, root } = harbor;
ledger.run("trust", "add", inland.team);
inland.ledger.run("trust", "add", harbor.team);
const ben = await hire(harbor, "Ben", "checker");
const abroad = (id) =>
  until("a record", () => inland.ann.record(id).catch(() => null));
const waits = async (id) => (await ann.record(id)).state.is_waiting;
let page, claim, verdict;

await check("quotes are those of the command line", async () => {
  page = await ben.captureUrl(site.url);
  const key = ledger.run("key", "new", "--name", "cli", "--no-passphrase");
  await ann.admit(root, { key, name: "Cy" }, { role: "checker", signoffs: 1 });
  for (const exact of ["The bridge is safe.", "Brücke", "safe. Yes, he"]) {
    const places = [await ben.place(page, { exact })];
    const ours = await ben.record(await ben.claim({ text: "Q", places }));
    const theirs = await ben.record(ledger.run(
      ...["claim", "add", "--text", "Q", "--url", site.url],
      ...["--capture", page, "--quote", exact],
    ));
    assert.deepEqual([ours.body, ours.about], [theirs.body, theirs.about]);
  }
  await refuses("quote-absent", ben.place(page, { exact: "unsafe" }));
  await refuses("quote-ambiguous", ben.place(page, { exact: "Yes" }));
});

await check("the last approval publishes, and notes stay inside", async () => {
  const place = await ben.place(page, { exact: "Yes", prefix: "said.\n\n" });
  claim = await ben.claim({ text: "The bridge is safe.", places: [place] });
  const cites = [await ben.source({ claim, stance: "refutes", place })];
  const said = { claim, rating: "false", rationale: "It\r\nsways.", cites };
  await refuses("needs-signoff", ben.verdict({ ...said, publish: true }));
  verdict = (await ben.verdict(said)).id;
  const remark = await ann.note("remark", verdict, { text: "Ask legal." });
  inland.ledger.run("sync");
  assert.equal((await abroad(verdict)).body, null);
  await refuses("forbidden", ben.approve(verdict));
  await refuses("changed", ann.approve(verdict));
  assert.ok((await ann.chain(claim)).waiting[0].may_approve);
  assert.ok((await ann.approve(verdict)).is_published);
  await until("the words", async () => (await abroad(verdict)).body);
  assert.equal((await abroad(remark)).body, null);
  await refuses("forbidden", ann.publish(remark));
  assert.throws(() => ledger.run("publish", remark), /stays in the desk/);
  const chain = ledger.json("chain", claim);
  assert.equal(chain.standing.name, "single");
  assert.equal(chain.sources[0].place.state, "found");
  assert.equal(await waits(page), false);
  assert.equal((await ann.claimReview(verdict))["@type"], "ClaimReview");
});

await check("an objection waits until it is answered", async () => {
  const id = await inland.ann.challenge(verdict, "It was repaired.");
  assert.equal((await abroad(id)).about[1].relation, "released-by");
  await until("it", async () => (await ann.overview()).objections.length);
  await ann.answer(id, "Not the deck.");
  assert.deepEqual((await ann.overview()).objections, []);
  const [{ challenges }] = (await ben.chain(claim)).verdicts;
  assert.equal(challenges[0].answer.body.note, "Not the deck.");
});

await check("without sign-offs, a correction can't wait", async () => {
  const said = { claim, rating: "mixed", rationale: "Partly." };
  const { id } = await inland.ann.verdict(said);
  await inland.ann.publish(id);
  await refuses("already", inland.ann.publish(id));
  const change = { cause: "error", what: "The year." };
  const better = { ...said, change };
  await refuses("needs-publish", inland.ann.verdict(better));
  await inland.ann.verdict({ ...better, publish: true });
  await until("the correction", async () =>
    (await ann.overview()).others[0]?.body.change === "The year.");
});

await check("a set hour can be cancelled, and is kept", async () => {
  const late = await draft(ben, "Noon.");
  await ann.chain(late.claim);
  await refuses("past", ann.approve(late.verdict, { at: 1 }));
  const { schedule } = await ann.approve(late.verdict, { at: now() + 9000 });
  await refuses("scheduled", ann.approve(late.verdict));
  assert.ok(await waits(late.claim));
  await ann.retract(schedule, "Earlier.");
  // For a client whose clock is behind, the node's present is in the future.
  const signedAt = now();
  await until("a later second", () => now() > signedAt);
  const [at, clock] = [now(), Date.now];
  Date.now = () => clock() - 600_000;
  await ann.approve(late.verdict, { at }).finally(() => (Date.now = clock));
  await until("the hour", async () => !(await waits(late.cited)));
  assert.equal(Date.parse((await ann.record(late.verdict)).public_since), at * 1000);
  const next = await ann.record(await ann.claim({ text: "After noon." }));
  assert.equal(next.state.is_log_forked, false);
});

await check("notes and drafts are shared, expire and are erased", async () => {
  const work = await draft(ben, "Ferries are free.");
  await ben.note("on-it", work.claim, { until: now() - 1 });
  await ben.note("on-it", work.claim, { until: now() + 9000 });
  const old = await ben.note("draft", work.claim, { rationale: "Unfin" });
  await ben.note("draft", work.claim, { rationale: "Unfinished" });
  const [onIt, last, ...more] = await ann.notes(work.claim);
  assert.deepEqual(
    [onIt.name, onIt.on, last.value.rationale, more],
    ["Ben", work.claim, "Unfinished", []],
  );
  for (const { id } of [onIt, last]) {
    assert.deepEqual(Object.keys(ledger.json("show", id).body), ["text"]);
  }
  await ann.retract(work.verdict, "Names a source.", { erase: true });
  assert.equal((await ann.record(old)).state.body, "erased");
  assert.deepEqual(await ann.notes(work.claim), [onIt]);
  ledger.run("erase", work.claim, "--reason", "Court order.");
  assert.deepEqual((await ann.chain(work.claim)).notes, []);
});

await check("a colleague who types the same claim is told", async () => {
  const id = await ben.claim({ text: "The city built 400 flats last year." });
  await ben.note("on-it", id, { until: now() + 9000 });
  const hit = await until("the index", async () =>
    (await ann.similar("The city built 900 flats last year.")).find(
      (each) => each.id === id,
    ));
  assert.deepEqual([hit.difference, hit.notes[0].name], ["number", "Ben"]);
});

await check("likely duplicates are asked about once", async () => {
  const text = "The harbor tunnel cost nine million euros more than planned.";
  const ours = await ann.claim({ text });
  const theirs = await inland.ann.claim({ text: `Mayor: ${text}` });
  await inland.ann.publish(theirs);
  const pair = await until("a pair", async () => (await ann.matches())[0]);
  assert.deepEqual([pair.ours.id, pair.theirs.id], [ours, theirs]);
  await ann.link(ours, "same-as", theirs);
  assert.deepEqual(await ann.matches(), []);
  assert.equal((await ann.chain(ours)).joined[0].claim.record.id, theirs);
});

await check("an older draft becomes a match when it is published", async () => {
  const text = "Seven ferries were sold for scrap without a public tender.";
  const theirs = await inland.ann.claim({ text });
  await inland.ann.publish(await inland.ann.claim({ text: "Owls nest here." }));
  await until("their log", async () => (await ann.similar("Owls nest"))[0]);
  const ours = await ann.claim({ text: `Minister: ${text}` });
  assert.deepEqual(await ann.matches(), []);
  await inland.ann.publish(theirs);
  const pair = await until("a pair", async () => (await ann.matches())[0]);
  assert.deepEqual([pair.ours.id, pair.theirs.id], [ours, theirs]);
  assert.deepEqual(await ann.matches(), [pair]);

  const apart = await ann.link(ours, "apart", theirs);
  assert.deepEqual(await ann.matches(), []);
  await ann.retract(apart, "A mistake.");
  assert.equal((await ann.matches())[0].theirs.id, theirs);
});

await check("a match by address stays when it is asked for again", async () => {
  const places = [{ url: "https://posts.example/swans/17" }];
  await ann.claim({ text: "Swans were banned from the park.", places });
  const theirs = await inland.ann.claim({ text: "Kein Geflügel mehr", places });
  await inland.ann.publish(theirs);
  const find = async () =>
    (await ann.matches()).find((pair) => pair.theirs.id === theirs);
  const pair = await until("a pair", find);
  assert.deepEqual(await find(), pair);
});

await check("a reader's report reaches the desk", async () => {
  const body = new URLSearchParams({ team: harbor.team, text: "A typo." });
  const url = `${harbor.node.url}claim/${claim}/report/`;
  assert.ok((await fetch(url, { method: "POST", body })).ok);
  const [report] = (await ann.overview()).reports;
  assert.deepEqual([report.text, report.claim.id], ["A typo.", claim]);
  await ann.closeReport(report.id);
  assert.deepEqual((await ann.overview()).reports, []);
});

await check("files and web archives come in", async () => {
  const bytes = randomBytes(1_200_000);
  const [file] = await ben.captureFile(new Blob([bytes]), { name: "x.bin" });
  assert.ok(bytes.equals(await ann.captureBytes(file)));
  assert.deepEqual((await ann.captureText(file)).lines, []);
  const script = join(source, "tests/integration/desk/make_wacz.py");
  const wacz = new Blob([execFileSync("python3", ["-B", script])]);
  const options = { name: "crawl.wacz" };
  const ids = await ben.captureFile(wacz, options);
  const pages = await Promise.all(ids.map(ann.captureText));
  assert.deepEqual(
    pages.map(({ lines, picture }) => `${lines} ${picture !== null}`).sort(),
    ["One. true", "Two. false"],
  );
  assert.deepEqual(await ben.captureFile(wacz, options), ids);
  await refuses("capture-failed", ben.captureFile(wacz.slice(0, 99), options));
});

await check("mail and PDF files can be quoted", async () => {
  const text = "BT /F 12 Tf 9 50 Td (The fare is two euros.) Tj ET";
  const files = {
    "a.eml": "Subject: Fares\r\n\r\nThe fare is two euros.",
    "a.pdf": `%PDF-1.4
      1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
      2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj
      3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 300 99]/Contents 4 0 R
      /Resources<</Font<</F<</Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
      4 0 obj <</Length ${text.length}>> stream\n${text}\nendstream endobj
      trailer <</Root 1 0 R>>`.replace(/^ +/gm, ""),
  };
  const places = [];
  for (const [name, content] of Object.entries(files)) {
    const [id] = await ben.captureFile(new Blob([content]), { name });
    await refuses("quote-absent", ben.place(id, { exact: "three euros" }));
    places.push(await ben.place(id, { exact: "two euros" }));
  }
  const chain = ledger.json("chain", await ben.claim({ text: "F", places }));
  assert.deepEqual(chain.claim.places.map((p) => p.found_in), ["text", "pdf"]);
});

await check("a large check is published whole, with links back", async () => {
  const dee = await hire(harbor, "Dee", "checker", 0);
  const large = await dee.claim({ text: "Many sources." });
  for (let i = 0; i < 62; i++) {
    const place = { url: `stats.example/ä|${i}` };
    await dee.source({ claim: large, stance: "context", place });
  }
  assert.equal((await dee.chain(large)).waiting[0].record_count, 63);
  await dee.publish(large);
  assert.deepEqual((await dee.chain(large)).waiting, []);
  const log = await dee.signedBy(dee.grant);
  const seqOf = (id) => log.find((entry) => entry.id === id).seq;
  assert.deepEqual(log[1].prev.map(seqOf).sort(), [32, 56, 63]);
});

await check("a revoked key loses its session and late records", async () => {
  const stolen = await ben.claim({ text: "By a thief." });
  await refuses("forbidden", ann.revoke(ann.signer, ben.key));
  await ann.revoke(root, ben.key, { last: { [ben.grant]: verdict } });
  await refuses("revoked", ben.overview());
  assert.equal((await ann.record(stolen)).state.validity, "revoked");
  assert.ok((await ann.record(verdict)).state.stands);
});

await check("the command line verifies everything", async () => {
  await ann.profile(root, { words: { false: "Falsch" } });
  assert.equal(ledger.json("team", "show", "Harbor").words[0].word, "Falsch");
  const { wrong, malformed } = ledger.json("verify", "--all");
  assert.deepEqual([wrong, malformed], [0, 0]);
  assert.deepEqual(ledger.json("check").problems, []);
});

await inland.node.stop();
await harbor.node.stop();
