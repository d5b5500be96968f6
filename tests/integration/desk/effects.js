// SPDX-License-Identifier: Apache-2.0
//
// One check through its life: tried before it is signed, reworded, corrected
// and withdrawn.
import assert from "node:assert/strict";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { blankSigner } from "../../../web/assets/desk/core/index.js";
import { KIND } from "../../../web/assets/verify/kinds.js";
import { check } from "../../driver/index.js";
import { draft, foundAt, hire, logIn, newDesk, planned, refuses } from "./support.js";

const desk = await newDesk("Harbor");
const { ann, node, root } = desk;
const ben = await hire(desk, "Ben", "checker");
const eve = await hire(desk, "Eve", "editor", 0);
const place = { url: "https://more.example/" };
const at = Math.floor(Date.now() / 1000) + 86400;

const pageOf = async (claim) => (await fetch(`${node.url}claim/${claim}/`)).text();
const stateOf = async (id) => (await ann.record(id)).state;
const changes = ({ effect }) =>
  effect.records.map(({ kind, change }) => `${kind} ${change}`).sort();

async function published(text) {
  const work = await draft(ben, text);
  await ann.chain(work.claim);
  await ann.approve(work.verdict);
  return work;
}

/** Each signature takes a second of the clock. */
async function signingSlowly({ signer }, work) {
  const [{ now }, { count }] = [Date, signer];
  Date.now = () => now() + (signer.count - count) * 1000;
  await work().finally(() => (Date.now = now));
}

/** A session whose calls of one name are changed on their way. */
const altering = (member, name, { request, answer }) =>
  logIn(node, member, async (url, options) => {
    if (!`${url}`.endsWith(`/${name}`)) return fetch(url, options);
    const body = JSON.parse(options.body);
    await request?.(body);
    const response = await fetch(url, { ...options, body: JSON.stringify(body) });
    const json = await response.json();
    await answer?.(json);
    return new Response(JSON.stringify(json), { status: response.status });
  });

await check("a trial signs and stores nothing, and has the real page", async () => {
  const { claim, cited } = await draft(ben, "Boats fly.");
  const [capture] = await ben.captureFile(new Blob(["A log."]), { name: "a.txt" });
  const saved = await ben.source({ claim, stance: "context", place: await ben.place(capture) });
  const { id: verdict } = await ben.verdict({ claim, rating: "false", rationale: "No.", cites: [cited, saved] });
  await ann.chain(claim);
  const before = [await ann.version(), ann.signer.count];
  const trial = await ann.effect((d) => d.approve(verdict), { page: true });
  assert.deepEqual([await ann.version(), ann.signer.count], before);
  assert.deepEqual(
    changes(trial),
    ["capture", "claim", "source", "source", "verdict"].map((k) => `${k} published`),
  );
  assert.doesNotMatch(await pageOf(claim), /Boats/);
  await ann.agreeing(trial).approve(verdict);
  const words = (html) => html.replace(/<[^>]*>|\d|\b\w+1\w{8,}/g, "");
  assert.equal(words(trial.page), words(await pageOf(claim)));
});

await check("a write fails if its effect is not the agreed one", async () => {
  for (const hour of [undefined, at]) {
    const { claim, verdict } = await draft(ben, "Ships fly.");
    await ann.chain(claim);
    const old = await ann.effect((d) => d.approve(verdict));
    await ben.source({ claim, stance: "supports", place });
    await ann.chain(claim);
    await refuses("changed", ann.agreeing(old).approve(verdict, { at: hour }));
    const trial = await ann.effect((d) => d.approve(verdict));
    await ann.note("remark", claim, { text: "This changes nothing." });
    const outcome = await ann.agreeing(trial).approve(verdict, { at: hour });
    assert.equal(outcome.is_published, !hour);
  }
});

await check("an author and a first approver see the page, too", async () => {
  const cyd = await hire(desk, "Cyd", "checker", 2);
  const claim = await cyd.claim({ text: "Rafts fly." });
  const said = { claim, rating: "false", rationale: "They float." };
  const own = await cyd.effect((d) => d.verdict(said), { page: true, lang: "de" });
  assert.match(own.page, /lang="de"[^]*They float/);
  const { id } = await cyd.verdict(said);
  await ann.chain(claim);
  const trial = await ann.effect((d) => d.approve(id), { page: true });
  assert.match(trial.page, /They float/);
  assert.equal((await ann.agreeing(trial).approve(id)).is_published, false);
  assert.ok((await stateOf(id)).is_waiting);
});

await check("a trial has nothing of a neighbour's drafts", async () => {
  const other = await foundAt(desk, "Inland", 0);
  const claim = await other.ann.claim({ text: "Secret words." });
  await other.ann.publish(claim);
  await other.ann.source({ claim, stance: "context", place, note: "Secret note." });
  await other.ann.reword(claim, { text: "Secret wording." });
  const said = { claim, rating: "true", rationale: "Yes.", publish: true };
  const seen = [await eve.chain(claim), await eve.effect((d) => d.verdict(said))];
  assert.doesNotMatch(JSON.stringify(seen), /Secret (note|wording)/);
  assert.deepEqual([seen[0].current, seen[0].rewordings], [claim, []]);
  const request = (body) => (body.subject = claim);
  const nosy = await altering(eve, "effect", { request });
  await refuses("forbidden", nosy.effect((d) => d.verdict(said)));
  await refuses("forbidden", eve.withdraw(claim, "No.", { all: true }));
});

await check("a draft's old wording stays in the desk", async () => {
  const { claim, cited, verdict } = await draft(ben, "Kim Child flies.");
  await refuses("unchanged", ben.reword(claim, { text: "Kim Child flies." }));
  const said = { text: "A child flies.", speaker: "Jo", note: "We named Kim." };
  const better = await ben.reword(claim, said);
  const chain = await ann.chain(better);
  assert.deepEqual([(await ann.chain(claim)).current, chain.wordings], [better, [better, claim]]);
  const old = chain.waiting.find(({ id }) => id === verdict);
  assert.deepEqual([old.is_stranded, old.may_approve], [true, false]);
  const listed = (await ann.overview()).claims.map(({ id }) => id);
  assert.deepEqual([listed[0], listed.includes(claim)], [better, false]);
  const { id } = await ben.verdict({ claim: better, rating: "false", rationale: "No." });
  await ann.chain(better);
  await ann.approve(id);
  assert.match(await pageOf(better), /stats\.example/);
  assert.doesNotMatch((await pageOf(better)) + (await pageOf(claim)), /Kim/);
  assert.ok(!(await stateOf(cited)).is_waiting);
  assert.deepEqual((await ann.chain(better)).waiting, []);
});

await check("a published claim and source are edited", async () => {
  const { claim, cited } = await published("Cars flie.");
  const first = await ben.reword(claim, { text: "Cars fli.", note: "A typo." });
  const second = await ben.reword(first, { text: "Cars fly.", note: "A typo." });
  const { waiting } = await ann.chain(second);
  assert.deepEqual(waiting.map((w) => [w.id, w.is_rewording]), [[second, true]]);
  await ann.publish(second);
  assert.match(await pageOf(second), /<title>Reworded, not rated again.*Cars fly\./);
  assert.equal((await ann.chain(second)).check_state, "reworded");
  const said = { stance: "context", note: "Of 2020.", reason: "Edited." };
  await refuses("forbidden", ben.editSource(cited, said));
  const source = await ann.record(await ann.editSource(cited, said));
  assert.deepEqual([source.body.url, source.state.is_waiting], ["https://stats.example/", false]);
  assert.ok((await stateOf(cited)).retraction);
});

await check("an edit of a source has the same effect a second later", async () => {
  const { claim, cited, verdict } = await published("Sleds fly.");
  await eve.chain(claim);
  const sources = [{ id: cited, note: "See item 3." }];
  const atOnce = (d) => d.edit({ claim, from: verdict, sources, cause: "minor", publish: true });
  assert.deepEqual((await eve.effect(atOnce)).effect.stays, []);
  await eve.editSource(cited, { stance: "refutes", note: "See item 4.", waits: true });
  const edit = (d) => d.edit({ claim, from: verdict, cause: "minor", publish: true });
  const trial = await eve.effect(edit);
  assert.deepEqual(trial.effect.stays, []);
  await signingSlowly(eve, () => edit(eve.agreeing(trial)));
  assert.match(await pageOf(claim), /See item 4/);
  assert.doesNotMatch(await pageOf(claim), /withdrawn/i);
});

await check("a verdict takes the edit of a draft source that it cites", async () => {
  const { claim, cited, verdict } = await draft(ben, "Trams float.");
  const next = await ben.editSource(cited, { stance: "refutes", note: "See item 9.", waits: true });
  await ann.chain(claim);
  await ann.approve(verdict);
  assert.equal((await stateOf(next)).is_waiting, false);
  assert.match(await pageOf(claim), /See item 9/);
});

await check("an interview is edited, and keeps its file and page", async () => {
  const claim = await eve.claim({ text: "The ministry wrote back." });
  const type = "text/plain";
  const [capture] = await eve.captureFile(new Blob(["Dear Eve, no."], { type }), { type });
  const interview = { how: "written", who: "Ida Row" };
  const letter = { ...(await eve.place(capture, { exact: "no" })), ...place, page: 2, interview };
  const first = await eve.source({ claim, stance: "refutes", place: letter });
  const said = { stance: "refutes", interview: { ...interview, who: "Ida Roe" }, reason: "A typo." };
  const [old, next] = [await eve.record(first), await eve.record(await eve.editSource(first, said))];
  assert.deepEqual([old.body.page, old.body.capture], [2, capture]);
  assert.deepEqual(next.body, { ...old.body, interview_with: "Ida Roe" });
});

await check("a verdict has the team's word, and a correction its own", async () => {
  await ann.profile(root, { words: { false: "Lie", mixed: "So-so" } });
  const claim = await eve.claim({ text: "Sharks walk." });
  async function judge(more) {
    const { id } = await eve.verdict({ claim, rationale: "No.", publish: true, ...more });
    return eve.record(id);
  }
  const own = { label: "Altered", lang: "en", published: "2019-06-22" };
  const first = await judge({ rating: "false", url: place.url, ...own });
  const second = await judge({ rating: "false" });
  assert.deepEqual(second.body, first.body);
  const third = await judge({ rating: "mixed" });
  assert.deepEqual([third.body.label, third.body.published], ["So-so", null]);
  const replaced = third.about.filter(({ relation }) => relation === "supersedes");
  assert.deepEqual(replaced.map(({ id }) => id).sort(), [first.id, second.id].sort());
});

await check("only an editor takes a check down, with its parts", async () => {
  const { claim, cited, verdict } = await published("Vans fly.");
  for (const id of [claim, cited, verdict]) {
    await refuses("forbidden", ben.retract(id, "Mine."));
  }
  // The plan was for a draft, so the node has to refuse the write.
  const retraction = await planned(ben, drafts.reply(KIND.retract, verdict, "Mine."));
  const request = (asked) => Object.assign(asked, { act: "note" });
  const answer = (plan) => Object.assign(plan, { id: retraction.id, records: [retraction.item] });
  const misled = await altering(ben, "plan", { request, answer });
  await assert.rejects(misled.retract(verdict, "Mine."), /Only an editor can take down/);
  const alone = await ann.effect((d) => d.withdraw(verdict, "Wrong."));
  assert.deepEqual(changes(alone), ["verdict withdrawn"]);
  assert.ok(alone.effect.stays.some(({ id }) => id === cited));
  const how = { erase: true, all: true };
  const all = await ann.effect((d) => d.withdraw(claim, "Private.", how));
  await ann.agreeing(all).withdraw(claim, "Private.", how);
  for (const id of [claim, cited, verdict]) assert.ok((await stateOf(id)).erasure);
  await refuses("already", ann.withdraw(claim, "Private.", how));
});

await check("a withdrawn check keeps its newest wording, unless only that goes", async () => {
  for (const all of [false, true]) {
    const { claim } = await published(`Quillwort took ferry ${all}.`);
    const next = await ann.reword(claim, { text: "A pupil did.", note: "A name." });
    await ann.chain(next);
    await ann.publish(next);
    await ann.answering([{ sort: "version", is_kept: !all }]).withdraw(next, "Wrong.", { all });
    const title = all ? "Withdrawn – Claim: A pupil did" : "Lie (Harbor) – Claim: Quillwort";
    assert.ok((await pageOf(claim)).includes(`<title>${title}`), title);
  }
});

await check("a check whose draft was reworded is withdrawn in public", async () => {
  const first = await eve.claim({ text: "Boats fli." });
  const source = await eve.source({ claim: first, stance: "refutes", place });
  const claim = await eve.reword(first, { text: "Boats fly high." });
  await eve.chain(claim);
  await eve.verdict({ claim, rating: "false", rationale: "No.", cites: [source], publish: true });
  await eve.withdraw(claim, "Never said.", { all: true });
  assert.match(await pageOf(claim), /<title>Withdrawn – Claim: Boats fly high.*Never said/s);
});

await check("the client withdraws no part of another desk", async () => {
  const other = await foundAt(desk, "Upland", 0);
  const theirs = await other.ann.claim({ text: "Theirs." });
  await other.ann.publish(theirs);
  const { item } = await planned(ann, drafts.reply(KIND.retract, theirs, "No."));
  const misled = await altering(ann, "plan", { answer: ({ records }) => records.push(item) });
  const ours = await ann.claim({ text: "Ours." });
  await refuses("node-lies", misled.withdraw(ours, "No.", { all: true }));
});

await check("all drafts of a text are kept, over all wordings", async () => {
  const claim = await ben.claim({ text: "Bikes flie." });
  await ben.note("draft", claim, "One.");
  await ann.note("draft", claim, "Two.");
  const better = await ann.reword(claim, { text: "Bikes fly." });
  await ben.note("draft", better, "Three.");
  const versions = await ben.versions(better);
  assert.deepEqual(versions.map(({ value }) => value), ["One.", "Two.", "Three."]);
});

await check("a revocation keeps a write whole, and names set hours", async () => {
  const [now, later] = [await draft(ben, "Trams fly."), await draft(ben, "Buses fly.")];
  for (const { claim } of [now, later]) await eve.chain(claim);
  await signingSlowly(eve, () => eve.approve(now.verdict));
  const { schedule } = await eve.approve(later.verdict, { at });
  const [, publication, approval] = await ann.signedBy(eve.grant);
  const tryOut = (last) =>
    ann.effect((d) => d.revoke(blankSigner(root.publicKey), eve.key, { last }));
  const hours = ({ effect }) => effect.schedules.map((s) => [s.id, s.goes_out]);
  assert.deepEqual(hours(await tryOut({})), [[schedule, true]]);
  const last = { [eve.grant]: approval.id };
  assert.deepEqual(hours(await tryOut(last)), [[schedule, false]]);
  const { grant } = await ann.record(await ann.revoke(root, eve.key, { last }));
  assert.deepEqual(grant.last, [publication.id]);
});

await node.stop();
