// SPDX-License-Identifier: Apache-2.0
//
// What the client signs for scheduled and stale drafts.
import assert from "node:assert/strict";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { keyOf, posted, seal } from "../../../web/assets/desk/core/seal.js";
import { KIND } from "../../../web/assets/verify/kinds.js";
import { check } from "../../driver/index.js";
import { edits, harbor, has, onLaptop, published, readersGet } from "./apart.js";
import { draft, hire, logIn, newKey, planned, refuses } from "./support.js";

const { ann, ledger, node } = harbor;
const at = Math.floor(Date.now() / 1000) + 86400;
const REVERSE = { verdict: { rating: "true" }, cause: "error", what: "We misread it.", publish: true };
const UPDATE = {
  wording: { text: "It is Numbat." }, verdict: { rationale: "Numbat." }, cause: "new-facts", what: "So.",
};
const hours = async (claim) => (await ann.chain((await ann.chain(claim)).current)).waiting
  .map(({ publish_at: time }) => time && Date.parse(time) / 1000);
const isCancelled = (schedule) => Boolean(ledger.json("show", schedule).state.retraction);

async function blackOut({ claim }) {
  const what = { claim, words: ["Tilda"] };
  await ann.blackOut(what, await ann.planBlackout(what));
}

async function approve(item, { id }) {
  await ann.chain((await ann.chain(item.claim.id)).current);
  await ann.approve(id);
}

await check("the hour moves, also with a sign-off in its plan", async () => {
  const { claim, verdict } = await draft(await hire(harbor, "Cem", "checker"), "The quay is shut.");
  await ann.chain(claim);
  const { schedule } = await ann.approve(verdict, { at });
  const moved = await ann.publish(verdict, { at: at + 60 });
  assert.deepEqual([isCancelled(schedule), await hours(claim)], [true, [at + 60]]);
  await ann.edit({ claim, from: verdict, verdict: { rating: "true" }, at });
  assert.deepEqual([isCancelled(moved.schedule), await hours(claim)], [true, [at]]);
});

await check("a new version keeps the hour", async () => {
  const { claim, verdict } = await draft(ann, "The mole is shut.");
  await ann.chain(claim);
  const first = await ann.publish(verdict, { at });
  const edit = await ann.edit({ claim, from: verdict, verdict: { headline: "Hi" } });
  assert.deepEqual([isCancelled(first.schedule), await hours(claim)], [true, [at]]);
  const { schedule } = await ann.verdict({ claim, rating: "true", rationale: "It is." });
  assert.deepEqual([isCancelled(edit.schedule), await hours(claim)], [true, [at]]);
  await ann.retract(schedule, "No.");
  assert.deepEqual((await hours(claim)).filter(Boolean), []);
  await ann.withdraw(claim, "No.");
});

await check("a node can't give a plain save an hour", async () => {
  const { claim, verdict } = await draft(ann, "The pond is shut.");
  let lie;
  const bea = await logIn(node, await hire(harbor, "Bea", "editor", 0), async (url, init) => {
    const name = lie && url.pathname.split("/").pop();
    const asked = name && JSON.parse(init.body);
    if (name === "records" && asked.ids.includes(lie.entry?.id)) {
      return Response.json({ records: [lie.entry] });
    }
    if (name !== "plan" && name !== "chain") return fetch(url, init);
    const body = JSON.stringify(name === "plan" ? { ...asked, at } : asked);
    const answer = await (await fetch(url, { ...init, body })).json();
    const ending = drafts.reply(KIND.retract, lie.id, "The check was scheduled anew.");
    answer.records?.unshift((await planned(bea, drafts.heldFor(ending, harbor.team))).item);
    const shown = { waits_for: "hour", schedule: lie.id, publish_at: new Date(at * 1000).toISOString() };
    answer.waiting?.forEach((entry) => Object.assign(entry, shown));
    return Response.json(answer);
  });
  async function resists(code, told) {
    const before = bea.signer.count;
    lie = told;
    if (told.entry) await bea.chain(claim);
    await refuses(code, bea.verdict({ claim, rating: "true", rationale: "Unsure." }));
    lie = undefined;
    assert.equal(bea.signer.count, before);
  }

  // A real schedule, which she has cancelled or has seen cancelled.
  for (const member of [bea, ann]) {
    await ann.chain(claim);
    const { schedule } = await ann.publish(verdict, { at });
    await bea.chain(claim);
    await member.retract(schedule, "No.");
    if (member === ann) await bea.chain(claim);
    await resists("changed", { id: schedule });
  }
  // An invented one, by a stranger's key or in a member's name.
  const stranger = newKey();
  for (const signer of [stranger, { ...stranger, publicKey: ann.signer.publicKey }]) {
    const made = { ...drafts.reply(KIND.schedule, claim), body: { 2: [at, []] } };
    const record = await seal(signer, made, { auth: hex(ann.grant), seq: 1, prev: [] });
    const { id } = record;
    const [key, [signed]] = [keyOf(signer.publicKey), posted([record])];
    await resists("node-lies", { id, entry: { id, key, signed, kind: "schedule", speaker: { team: harbor.team } } });
  }
  await ann.withdraw(claim, "No.");
});

await check("another edit leaves a scheduled one, and a correction cancels it", async () => {
  const base = await published("The ferry is free.");
  const { id, schedule } = await ann.edit({ ...base, ...UPDATE, at });
  await hours(base.claim);
  await ann.edit({ ...base, ...REVERSE });
  assert.ok(isCancelled(schedule));
  assert.doesNotMatch(await (await fetch(`${node.url}claim/${base.claim}/`)).text(), /Numbat/);
  const item = await has(ann, "overtaken");
  assert.deepEqual([item.subject.id, Date.parse(item.was_scheduled_for) / 1000], [id, at]);
  await ann.editAgain({ edit: id, from: item.other.id, cause: "new-facts", what: "So.", publish: true });
  assert.deepEqual(await readersGet(base.claim), ["It is Numbat.", "true", "Numbat."]);
  await has(ann);
});

await check("a takedown or black-out cancels a schedule", async () => {
  for (const [text, act] of [
    ["The pier is long.", ({ claim }) => ann.takeDown(claim)],
    ["The pier is short.", ({ from }) => ann.retract(from, "No.")],
    ["The pier of Tilda.", blackOut],
  ]) {
    const base = await published(text);
    const { schedule } = await ann.edit({ ...base, ...UPDATE, wording: undefined, at });
    await hours(base.claim);
    await act(base);
    assert.ok(isCancelled(schedule), text);
    const { waiting } = await ann.chain((await ann.chain(base.claim)).current);
    const left = [...waiting, ...(await ann.inbox()).items.map(({ subject }) => subject)];
    await ann.retract(left[0].id, "No.");
  }
  await has(ann);
});

await check("an edit is discarded whole", async () => {
  const base = await published("The bus is late.");
  const { id } = await edits(base, UPDATE)(await hire(harbor, "Dan", "checker"));
  await has(ann, "approval");
  await ann.retract(id, "No.");
  assert.deepEqual([await hours(base.claim), (await ann.chain(base.claim)).current], [[], base.claim]);
});

await check("a draft that missed a black-out is applied with its bars", async () => {
  const base = await published("The boat is red.");
  const reasons = { rationale: "We asked Tilda about the boat." };
  base.from = (await ann.edit({ ...base, ...REVERSE, verdict: reasons })).id;
  await ann.chain(base.claim);
  const { member, made } = await onLaptop("checker",
    edits(base, { verdict: { headline: "Tilda knows" }, cause: "minor" }),
    () => blackOut(base));
  const item = await has(member, "overtaken");
  await ann.chain(base.claim);
  await refuses("changed", ann.approve(made.id));
  await approve(item, await member.editAgain({ edit: made.id, from: item.other.id, cause: "minor" }));
  const [{ headline }] = (await ann.chain(base.claim)).verdicts.filter((it) => it.is_current);
  assert.match(headline, /^█+ knows$/);
});

await check("a first verdict and a wording are applied to a corrected claim", async () => {
  for (const change of [
    { verdict: { rating: "false", rationale: "Numbat." } },
    { wording: { text: "The tram is Numbat." }, cause: "error", what: "No." },
  ]) {
    const claim = await ann.claim({ text: "The tram is new." });
    await ann.chain(claim);
    await ann.publish(claim);
    const { member, made } = await onLaptop("checker", edits({ claim }, change), () =>
      ann.edit({ claim, wording: { speaker: "Olm" }, cause: "error", what: "No.", publish: true }));
    const item = await has(member, "overtaken");
    const next = await member.editAgain({ edit: made.id, cause: change.cause, what: change.what });
    await hours(claim);
    await (change.verdict ? approve(item, next) : ann.publish(next.id));
    assert.match(`${await readersGet(claim)}`, /Numbat/);
    await has(ann);
  }
});

await check("a stale draft is applied with its edited source", async () => {
  const base = await published("The lock is shut.");
  const [{ record: { id } }] = (await ann.chain(base.claim)).sources;
  const { made } = await onLaptop("checker", edits(base, { ...UPDATE, sources: [{ id, note: "Wombat" }] }),
    () => ann.edit({ ...base, ...REVERSE }));
  const { other } = await has(ann, "overtaken");
  await ann.editAgain({ edit: made.id, from: other.id, cause: "new-facts", what: "So.", publish: true });
  assert.match(await (await fetch(`${node.url}claim/${base.claim}/`)).text(), /Wombat/);
});

await check("a scheduled update is edited after a minor edit, which it then overtakes", async () => {
  const base = await published("The dam is wet.");
  const { id } = await ann.edit({ ...base, ...UPDATE, wording: undefined, at });
  await hours(base.claim);
  const minor = await ann.edit({ ...base, verdict: { headline: "Hi" }, cause: "minor", publish: true });
  assert.deepEqual(await hours(base.claim), [at]);
  await ann.edit({ ...base, from: id, verdict: { rationale: "Numbat!" }, publish: true });
  assert.equal((await has(ann, "overtaken")).subject.id, minor.id);
});

await check("a closed desk can cancel, and do nothing else", async () => {
  const { claim, verdict } = await draft(ann, "The zoo is shut.");
  await ann.chain(claim);
  const { schedule } = await ann.publish(verdict, { at });
  ledger.run("host", "close", harbor.team);
  await refuses("closed", ann.retract(verdict, "No."));
  await ann.retract(schedule, "No.");
  assert.ok(isCancelled(schedule));
});

await node.stop();
