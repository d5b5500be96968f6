// SPDX-License-Identifier: Apache-2.0
//
// An act takes a check's versions and parts along, and nothing else.
import assert from "node:assert/strict";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { keyOf, posted, seal } from "../../../web/assets/desk/core/seal.js";
import { earlierByline } from "../../../web/assets/desk/core/successors.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { check } from "../../driver/index.js";
import { foundAt, hire, logIn, newDesk, newKey, planned, refuses } from "./support.js";

const harbor = await newDesk("Harbor", { signoffs: 0 });
const { node } = harbor;
const WHY = "It has to go.";

/** What the node does to the answer of each call. */
let lie = {};
const ann = await logIn(node, harbor.ann, async (url, init) => {
  const name = url.pathname.split("/").pop();
  if (!lie[name]) return fetch(url, init);
  const response = await fetch(url, init);
  const answer = await response.json();
  await lie[name](answer);
  return new Response(JSON.stringify(answer), response);
});

/** The action fails before anything is signed, if its plan has one more record. */
async function resists(kind, id, action, ...more) {
  const before = ann.signer.count;
  lie.plan = async (plan) => {
    const made = kind === KIND.retract
      ? drafts.reply(kind, id, WHY, more)
      : drafts.reply(kind, id, undefined, [[RELATION.belongsTo, hex(plan.id)]]);
    plan.records.push((await planned(ann, made)).item);
  };
  await refuses("node-lies", action()).finally(() => (lie = {}));
  assert.equal(ann.signer.count, before);
}

async function rate(claim) {
  await ann.chain(claim);
  const { id } = await ann.verdict({ claim, rating: "false", rationale: "No.", publish: true });
  return { claim, verdict: id };
}

const rated = async (text) => rate(await ann.claim({ text }));

async function edit({ claim }, cause, verdict) {
  await ann.chain(claim);
  const what = cause === "minor" ? undefined : "We misread it.";
  const from = (await ann.chain(claim)).verdicts.find((it) => it.is_current).record.id;
  return (await ann.edit({ claim, from, verdict, cause, what, publish: true })).id;
}

async function split(whole, ...texts) {
  await ann.chain(whole);
  const parts = await ann.split(whole, texts);
  for (const part of parts) await rate(part);
  return parts;
}

const areShown = (...ids) =>
  Promise.all(ids.map(async (id) => (await fetch(`${node.url}claim/${id}/`)).ok));

const areRetracted = (...ids) =>
  Promise.all(ids.map(async (id) => Boolean((await ann.record(id)).state.retraction)));

const stranger = await rated("The tram is late.");
const [strangersPart] = await split(stranger.claim, "The tram runs.");

await check("a takedown takes the parts that are not kept, and only those", async () => {
  const { claim } = await rated("Tia set the fire and was expelled.");
  const [fire, school] = await split(claim, "Tia set the fire.", "She was expelled.");
  const [match] = await split(fire, "Tia had a match.");
  const takeDown = () => ann.takeDown(claim, WHY, { keep: [school] });
  for (const id of [school, stranger.claim, strangersPart, stranger.verdict]) {
    await resists(KIND.takedown, id, takeDown);
  }
  await resists(KIND.takedown, claim, () => ann.takeDown(fire));
  await takeDown();
  assert.deepEqual(await areShown(claim, fire, match, school), [false, false, false, true]);
  await ann.takeDown(school);
  await ann.showAgain(claim);
  assert.deepEqual(await areShown(claim, fire, match, school), [true, true, true, false]);
});

await check("a reworded or withdrawn part goes down, too, and a shared one stays", async () => {
  const { claim } = await rated("The pier is long, old and wet.");
  const [long, old, wet] = await split(claim, "It is lnog.", "It is old.", "It is wet.");
  const from = (await ann.chain(long)).verdicts[0].record.id;
  await ann.edit({ claim: long, from, wording: { text: "It is long." }, cause: "minor", publish: true });
  await ann.withdraw(old, WHY, { all: true });
  await ann.link(wet, "part-of", stranger.claim);
  await ann.takeDown(claim);
  assert.deepEqual(await areShown(long, old, wet), [false, false, true]);
});

await check("a verdict goes down with the versions that have its reasons", async () => {
  const first = await rated("The ferry is free.");
  await edit(first, "error", { rationale: "Tia syas no." });
  await edit(first, "minor", { rationale: "Tia says no." });
  const last = await edit(first, "error", { rating: "mixed" });
  for (const id of [first.verdict, stranger.verdict]) {
    await resists(KIND.takedown, id, () => ann.takeDown(last));
  }
  const { effect } = await ann.effect((acts) => acts.takeDown(last));
  assert.equal(effect.records.length, 3);
  assert.deepEqual(effect.stays.map((it) => [it.reason, it.id]), [["version", first.verdict]]);
  await ann.takeDown(last);
});

await check("a rating goes with all its versions, or leaves the one that is kept", async () => {
  const first = await rated("The park is sold.");
  const second = await edit(first, "error", { rating: "true" });
  const { choices } = await ann.effect((acts) => acts.withdraw(second, WHY));
  assert.deepEqual(choices.map((it) => [it.sort, it.entry.id, it.is_kept]), [["version", first.verdict, false]]);
  const back = () => ann.answering([{ sort: "version", is_kept: true }]).withdraw(second, WHY);
  await resists(KIND.retract, first.verdict, back);
  await back();
  const third = await edit(first, "new-facts", { rating: "mixed" });
  const all = () => ann.withdraw(third, WHY);
  for (const id of [first.claim, stranger.verdict]) await resists(KIND.retract, id, all);
  await all();
  assert.deepEqual(await areRetracted(first.verdict, third, first.claim), [true, true, false]);
});

await check("versions on a rewording that was undone go along", async () => {
  const first = await rated("The dam is dry.");
  await ann.chain(first.claim);
  const { id } = await ann.edit({
    ...{ claim: first.claim, from: first.verdict, wording: { text: "The dam is wet." } },
    ...{ cause: "error", what: "A slip.", publish: true },
  });
  const [link] = (await ann.chain(first.claim)).rewordings;
  await ann.retract(link.id, WHY);
  await ann.takeDown(id);
  await ann.withdraw(id, WHY, { versions: true });
  assert.deepEqual(await areRetracted(first.verdict, id), [true, true]);
});

await check("an erasure takes only the parts that are named", async () => {
  const { claim } = await rated("Tom took the boat, the oars and the net.");
  const [boat, oars] = await split(claim, "Tom took the boat.", "The oars.");
  const { choices } = await ann.retract(claim, WHY, { erase: true }).catch((error) => error);
  assert.deepEqual(choices.map((it) => [it.entry.id, it.is_kept]), [[boat, null], [oars, null]]);
  await ann.withdraw(claim, WHY, { erase: true, parts: [boat] });
  const bodies = await Promise.all([claim, boat, oars].map(async (id) => (await ann.record(id)).body));
  assert.deepEqual(bodies.map((body) => body?.text), [undefined, undefined, "The oars."]);
});

await check("a withdrawal takes no part that is not named", async () => {
  const { claim } = await rated("The mill is shut and sold.");
  const [shut, sold] = await split(claim, "The mill is shut.", "The mill is sold.");
  await resists(KIND.retract, sold, () => ann.withdraw(claim, WHY, { all: true, parts: [shut] }));
});

await check("no note or link from outside the desk ties another check to an erasure", async () => {
  const { claim } = await rated("The quay is new.");
  const { ann: outsider } = await foundAt(harbor, "Dune", 0);
  const [on, other] = [[RELATION.on, hex(claim)], hex(stranger.claim)];
  const note = { kind: KIND.note, body: { 1: "{}" }, about: [on, [RELATION.signsAgain, other]] };
  const link = { kind: KIND.link, body: {}, about: [on, [RELATION.replaces, other]] };
  const unsigned = { publicKey: ann.signer.publicKey, sign: newKey().sign };
  for (const [signer, grant] of [[newKey(), ann.grant], [unsigned, ann.grant], [outsider.signer, outsider.grant]]) {
    const entry = async (kind, made) => {
      const record = await seal(signer, made, { auth: hex(grant), seq: 1, prev: [] });
      return { id: record.id, key: keyOf(signer.publicKey), kind, signed: posted([record])[0] };
    };
    const [noted, linked] = [await entry("note", note), await entry("link", link)];
    for (lie of [
      { notes: ({ notes }) => notes.push(noted) },
      { chain: (it) => it.claim.record.id === claim && it.links.push({ record: linked }) },
      { chain: ({ rewordings }) => rewordings.push(linked) },
    ]) {
      const erase = () => ann.withdraw(claim, WHY, { erase: true, all: true });
      await resists(KIND.retract, stranger.claim, erase, [RELATION.erases, other]);
    }
  }
});

await check("an erasure takes the fallen original, and a newer copy of the page", async () => {
  const ben = await hire(harbor, "Ben", "editor", 0);
  const save = async (member, text) => (await member.captureFile(
    new Blob([text], { type: "text/plain" }), { url: "https://ferry.example/" }))[0];
  const page = await save(ben, "Uma paid four euros.");
  const fallen = await ben.claim({ text: "Uma rode for free." });
  const place = await ben.place(page, { exact: "Uma paid" });
  const cites = [await ben.source({ claim: fallen, stance: "refutes", place })];
  await ben.verdict({ claim: fallen, rating: "false", rationale: "Uma paid.", cites, publish: true });
  await ann.revoke(harbor.root, ben.key, { last: { [ben.grant]: null } });
  const item = (await ann.inbox()).items.find(({ kind }) => kind === "fallen");
  const { id } = await ann.signAgain(item, { publish: true });
  const newer = await save(ann, "Uma paid five euros.");
  const entry = await ann.record(id);
  await ann.withdraw((entry.claim ?? entry).id, WHY, { erase: true });
  for (const each of [id, fallen, page, newer, ...cites]) {
    assert.equal((await ann.record(each)).state.body, "erased", each);
  }
  assert.doesNotMatch(harbor.ledger.run("log", "--json", "--limit", "100"), /Uma/);
});

await check("an erased byline takes its copy under new terms along, and no other", async () => {
  const cem = await hire(harbor, "Cem", "checker", 0);
  const first = await cem.byline("Cem Secret");
  const pairs = await ann.regrant(harbor.root, cem.key, { role: "editor", signoffs: 0 });
  const editor = await logIn(node, { signer: cem.signer, grant: pairs[cem.grant] });
  const copy = await editor.byline("Cem Secret");
  await editor.byline("C. Pen");
  const [mine, other] = [await ann.byline("A. Pen"), await ann.byline("Cem Secret")];
  const erase = () => ann.retract(mine, WHY, { erase: true });
  await resists(KIND.retract, other, erase, [RELATION.erases, hex(other)]);
  await editor.retract(first, WHY, { erase: true });
  assert.deepEqual((await editor.overview()).bylines.map(({ body }) => body.name), ["C. Pen"]);
  await editor.retract(copy, WHY, { erase: true });
});

await check("a byline that is hidden is not signed again under new terms", async () => {
  const dia = await hire(harbor, "Dia", "checker", 0);
  const byline = await dia.byline("Dia Pen");
  const pairs = await ann.regrant(harbor.root, dia.key, { role: "editor", signoffs: 0 });
  const editor = await logIn(node, { signer: dia.signer, grant: pairs[dia.grant] });
  assert.equal(earlierByline(await editor.overview()), "Dia Pen");
  harbor.ledger.run("hide", byline);
  assert.equal(earlierByline(await editor.overview()), undefined);
});

await node.stop();
process.exit();
