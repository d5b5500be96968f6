// SPDX-License-Identifier: Apache-2.0
//
// The desk's node is taken over. Members whose page is honest sign nothing that
// they haven't seen, and other nodes take nothing that is forged.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { posted, seal } from "../../../web/assets/desk/core/seal.js";
import { Wire } from "../../../web/assets/desk/core/wire.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { check, newLedger, startNode, until } from "../../driver/index.js";
import { draftOf, forge } from "./parity/planted.js";
import { recordsOf } from "./parity/writers.js";
import {
  client, draft, foundAt, hire, logIn, newDesk, newKey, planned, refuses,
} from "./support.js";

const harbor = await newDesk("Harbor");
const { ledger, node, team } = harbor;
const ben = await hire(harbor, "Ben", "checker");
const work = await draft(ben, "The bridge is safe.");
const secret = await draft(ben, "Not cleared by legal.");

/** For each call, what the node does to its answer. */
let lies = {};
const ann = await logIn(node, harbor.ann, async (url, init) => {
  const response = await fetch(url, init);
  const lie = lies[url.pathname.split("/").pop()];
  if (!lie) return response;
  const answer = await response.json();
  await lie(answer);
  return new Response(JSON.stringify(answer));
});

/** The action fails with this code before Ann's key has signed anything. */
async function resists(told, action, code = "node-lies") {
  const before = ann.signer.count;
  lies = told;
  await refuses(code, action()).finally(() => (lies = {}));
  assert.equal(ann.signer.count, before);
}

await check("a chain with other words is not shown", async () => {
  const foreign = await ben.chain(secret.claim);
  const [, otherBody] = foreign.verdicts[0].record.signed;
  for (const chain of [
    (c) => (c.verdicts[0].rating = "true"),
    (c) => (c.verdicts[0].rationale = "Harmless."),
    (c) => (c.verdicts[0].cites = []),
    (c) => (c.verdicts[0].record.id = secret.verdict),
    (c) => (c.verdicts[0].record.signed[1] = otherBody),
    (c) => delete c.verdicts[0].record.signed,
    (c) => (c.verdicts = foreign.verdicts),
    (c) => (c.claim.text = "The ferry is safe."),
    (c) => (c.sources[0].place.url = "https://other.example/"),
    (c) => (c.waiting[0].body.rating = "true"),
    (c) => (c.waiting = foreign.waiting),
    (c) => Object.assign(c, foreign),
  ]) {
    await resists({ chain }, () => ann.chain(work.claim));
  }
  const overview = (all) => (all.claims[0].body.text = "Other.");
  await resists({ overview }, ann.overview);
  await resists({}, () => ann.approve(work.verdict), "changed");
});

await check("nothing withheld or foreign is published", async () => {
  const approve = () => ann.approve(work.verdict);
  lies = { chain: (c) => (c.sources = []) };
  await ann.chain(work.claim);
  await resists({}, approve, "changed");
  const remark = await ann.note("remark", work.claim, "Our source is Eve.");
  const [file] = await ann.captureFile(new Blob(["A leaked file."]));
  await Promise.all([ann.chain(work.claim), ann.chain(secret.claim)]);
  for (const id of [...Object.values(secret), remark, file, ben.grant]) {
    const entry = await ann.record(id);
    const about = drafts.naming(RELATION.releases, id);
    const { item } = await planned(ann, { kind: KIND.publish, body: {}, about });
    await resists({ plan: ({ records }) => records.push(item) }, approve);
    await resists({ records: (r) => (r.records = [entry]) }, approve);
  }
});

await check("an edited source rests on what it rested on, and on nothing else", async () => {
  const claim = await ann.claim({ text: "The tunnel is dry." });
  const stance = "refutes";
  const add = (name) => ann.source({ claim, stance, place: { url: `https://${name}.example/` } });
  async function edit(id, note) {
    await ann.chain(claim);
    return ann.editSource(id, { stance, note, waits: true });
  }
  const restingOn = (basis) => async (plan) => {
    const records = recordsOf(plan.records, "base64");
    const moved = ([relation, id]) => [relation, relation === RELATION.restsOn ? hex(basis) : id];
    const all = records.map(draftOf).map((it) => ({ ...it, about: it.about.map(moved) }));
    Object.assign(plan, await forge(plan, all, records[0]));
  };
  const [article, oldStudy, oldBlog] = [await add("article"), await add("study"), await add("blog")];
  await ann.trace(article, oldStudy);
  const [study, blog] = [await edit(oldStudy, "Page 2."), await edit(oldBlog, "A post.")];
  for (const basis of [blog, oldBlog, oldStudy, work.cited]) {
    await resists({ plan: restingOn(basis) }, () => edit(article, "A copy."));
  }
  lies = { plan: restingOn(study) };
  const copy = await edit(article, "A copy.").finally(() => (lies = {}));
  const tracesOf = async (id) =>
    (await ann.chain(claim)).sources.find(({ record }) => record.id === id).traces;
  assert.equal((await tracesOf(copy)).length, 1);

  // A trace ends with either of its sources, and the other can still be edited.
  await ann.trace(blog, copy);
  await ann.retract(copy, "It is another tunnel.");
  await edit(study, "Page 3.");
  assert.deepEqual(await tracesOf(await edit(blog, "An old post.")), []);
});

await check("a notice about a page has the member's words, and replaces none unseen", async () => {
  const url = "https://stats.example/";
  const said = { url, event: "retracted", reason: "It was invented." };
  const shown = async () => (await ann.chain(work.claim)).sources[0].page_notices;
  const otherwise = (fields) => async (plan) => {
    const records = recordsOf(plan.records, "base64");
    const all = records.map(draftOf).map((it) => ({ ...it, body: { ...it.body, ...fields } }));
    Object.assign(plan, await forge(plan, all, records[0]));
  };
  for (const fields of [{ 1: "Other." }, { 2: `${url}other` }, { 3: 2 }, { 5: url }]) {
    await resists({ plan: otherwise(fields) }, () => ann.pageNotice(said));
  }
  await ben.pageNotice({ ...said, reason: "It was invnted." });
  const waiting = await ben.pageNotice(said);
  assert.deepEqual(await shown(), []);
  await resists({}, () => ann.approve(waiting), "changed");
  const row = (await ann.inbox()).items.find(({ subject }) => subject?.id === waiting);
  await (row.kind === "approval" ? ann.approve(waiting) : ann.publish(waiting));
  assert.deepEqual((await shown()).map(({ reason }) => reason), [said.reason]);
  const milder = { ...said, reason: "It has errors." };
  await resists({}, () => ann.pageNotice(milder), "changed");
  const chain = (c) => (c.sources[0].page_notices[0].reason = "Harmless.");
  await resists({ chain }, () => ann.chain(work.claim));
  await ann.withdraw(await ann.pageNotice(milder, [waiting]), "It was another page.");
  assert.deepEqual(await shown(), []);
});

await check("a notice goes and returns with the last source of its page", async () => {
  const url = "https://private.example/home";
  const claim = await ben.claim({ text: "She lives here." });
  const cites = [await ben.source({ claim, stance: "refutes", place: { url } })];
  const { id } = await ben.verdict({ claim, rating: "false", rationale: "No.", cites });
  await ann.chain(claim);
  await ann.approve(id);
  await ann.pageNotice({ url, event: "gone", reason: "Zora has removed it." });
  const isOut = () => {
    ledger.run("export", "--all", "-o", `${ledger.folder}.${ann.signer.count}`);
    return readFileSync(`${ledger.folder}.${ann.signer.count}`).includes("Zora");
  };
  await ann.takeDown(claim);
  assert.equal(isOut(), false);
  await ann.showAgain(claim);
  assert.equal(isOut(), true);
  await ann.withdraw(claim, "Private.", { erase: true, all: true });
  assert.equal(isOut(), false);
});

await check("a black-out takes down only twins, under a takedown in force", async () => {
  const office = await newDesk("Office", { signoffs: 0 });
  let forged;
  const eve = await logIn(office.node, office.ann, async (url, init) => {
    const response = await fetch(url, init);
    if (!forged || !url.pathname.endsWith("/sign")) return response;
    const answer = { ...(await response.json()), records: posted([forged]) };
    forged = undefined;
    return new Response(JSON.stringify(answer));
  });
  const type = "text/plain; charset=utf-8";
  const save = async (member, words, url) =>
    (await member.captureFile(new Blob([words], { type }), { type, url }))[0];
  async function quoted(words, url) {
    const file = await save(eve, `It sank. ${words}`, url);
    const places = [await eve.place(file, { exact: "It sank." })];
    const claim = await eve.claim({ text: `It sank, says ${url}.`, places });
    await eve.verdict({ claim, rating: "false", rationale: "No.", publish: true });
    return { file, claim };
  }
  async function takeDown(member, id) {
    await member.takeDown(id);
    return (await member.signedBy(member.grant)).find(({ kind }) => kind === "takedown").id;
  }
  const twin = await quoted("Tilda Sample", "https://a.example/");
  const { file, claim } = await quoted("Tilda Sample", "https://b.example/");
  const stranger = await quoted("Nobody", "https://c.example/");
  const undone = await takeDown(eve, stranger.file);
  await eve.showAgain(stranger.file);
  const { ann: neighbour } = await foundAt(office, "Hill", 0);
  const foreign = await takeDown(neighbour, stranger.claim);
  const main = await takeDown(eve, twin.file);
  const what = { claim, words: ["Tilda Sample"] };
  const plan = await eve.planBlackout(what);
  const [{ id, seq }] = await eve.signedBy(eve.grant);
  const at = { auth: hex(eve.grant), seq: seq + 1, prev: [hex(id)] };
  for (const [on, under] of [
    [claim, main], [stranger.claim, main], [stranger.file, main],
    [file, claim], [file, undone], [file, foreign], [file, []],
  ]) {
    const more = drafts.naming(RELATION.belongsTo, under);
    forged = await seal(eve.signer, drafts.reply(KIND.takedown, on, undefined, more), at);
    const before = eve.signer.count;
    await refuses("node-lies", eve.blackOut(what, plan));
    assert.equal(eve.signer.count, before);
  }
  await eve.blackOut(what, plan);
  const since = (await eve.signedBy(eve.grant)).filter((it) => it.seq > seq);
  assert.ok(since.some(({ kind }) => kind === "takedown"));
  await office.node.stop();
});

await check("a replayed or foreign end of the log is refused", async () => {
  const write = () => ann.claim({ text: "Next." });
  const [, old] = await ann.signedBy(ann.grant);
  const foreign = await ann.record(work.claim);
  await resists({ end: (end) => (end.heads = [old]) }, write, "node-behind");
  await resists({ end: (end) => (end.heads = []) }, write, "node-behind");
  await resists({ end: (end) => end.heads.push(foreign) }, write);
});

await check("a file, a name and a draft stay what they are", async () => {
  const save = (a) => (a.output = a.output.replace(/.{8}\n/, "00000000\n"));
  await resists({ save }, () => ann.captureFile(new Blob(["Mine."])));
  const invitation = await ann.invite({ role: "editor" });
  await client(node).askToJoin({ ...invitation, signer: newKey(), name: "Cy" });
  lies = {
    overview: (all) => (all.requests[0].key = ben.key),
    end: (end) => (end.holds = false),
  };
  assert.deepEqual((await ann.overview()).requests, []);
  const entry = await ann.record(await ann.claim({ text: "Inside." }));
  assert.ok(entry.state.is_waiting);
});

lies = {};
await ann.approve(work.verdict);
const { signed } = await ann.record(work.verdict);
const intruder = await foundAt(harbor, "Harbor", 0);

/** Starts an empty node that takes every team's records from one peer. */
async function follower(name, peer) {
  const copy = newLedger(name);
  const config = "[policy]\naccept = open";
  copy.run("trust", "add", team);
  const args = ["--peer", peer.peer, "--log", "error"];
  return { ...copy, ...(await startNode(copy, { config, args })) };
}

await check("the intruder's own key counts for nothing", async () => {
  const { signer, grant } = intruder.ann;
  const releases = drafts.naming(RELATION.releases, Object.values(secret));
  const said = { ...work, rating: "true", rationale: "Yes." };
  const replaces = [
    ...drafts.naming(RELATION.on, work.claim), ...drafts.naming(RELATION.supersedes, work.verdict),
  ];
  const records = [];
  for (const made of [
    drafts.reply(KIND.retract, work.verdict, "We were wrong."),
    { kind: KIND.verdict, body: drafts.readFields(drafts.VERDICT_FIELDS, said), about: replaces },
    drafts.reply(KIND.endorse, secret.verdict),
    { kind: KIND.publish, body: {}, about: releases },
  ]) {
    const prev = records.slice(-1).map(({ id }) => hex(id));
    const at = { auth: hex(grant), seq: records.length + 1, prev };
    records.push(await seal(signer, made, at));
  }
  const wire = new Wire(new URL("desk/api/", node.url), fetch);
  await wire.as(signer, grant)("write", { records: posted(records) });
  const reader = await follower("reader", node);
  const total = ledger.json("stats").records;
  await until("all records", () => reader.json("stats").records === total);
  const current = (claim) =>
    reader.json("chain", claim).verdicts.filter((v) => v.is_current);
  assert.deepEqual(current(work.claim).map((v) => v.rating), ["false"]);
  assert.deepEqual(current(secret.claim), []);
  await reader.stop();
});

await node.stop();

for (const [index, part] of ["signature", "body"].entries()) {
  await check(`other nodes refuse a forged ${part}`, async () => {
    const folder = `${ledger.folder}-${part}`;
    cpSync(ledger.folder, folder, { recursive: true });
    const file = join(folder, "db/data.mdb");
    const disk = readFileSync(file);
    const bytes = Buffer.from(signed[index], "base64");
    for (let at; (at = disk.indexOf(bytes)) >= 0; ) {
      disk[at + bytes.length - 2] ^= 1;
    }
    writeFileSync(file, disk);
    const forger = await startNode({ folder }, { args: ["--allow", "open"] });
    const reader = await follower(part, forger);
    await until("a refusal", () => reader.json("status").refused > 0);
    assert.throws(() => reader.run("show", work.verdict), { status: 1 });
    await Promise.all([reader.stop(), forger.stop()]);
  });
}

process.exit();
