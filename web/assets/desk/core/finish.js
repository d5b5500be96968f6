// SPDX-License-Identifier: Apache-2.0
//
// Approves and publishes many checks in one write. Each is planned alone, so
// leaving one out changes no other. A plan is signed only if it approves and
// publishes the very records that its trial has given the member to read.

import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { DeskError, hasCode, need } from "./error.js";
import { hex } from "./input.js";
import { entryOf } from "./member.js";
import { hourOf, signPlan } from "./plan.js";
import { write } from "./turns.js";
import { chain } from "./views.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */
/** @import { Rehearsal } from "./rehearsal.js" */
/**
 * @typedef {{approved: string[], released: string[]}} Named Stored records.
 * @typedef {{claim: string, text: string}} Check
 * @typedef {{at?: number, lang?: string, unstored?: number}} How
 * @typedef {Check & Named & {entries: Json[], effect: Json}} Going
 * @typedef {Check & {error: DeskError}} Staying
 */

const WISH = { approves: true, publishes: true, showsPage: true };

/** @param {Json} entry */
const isSentBack = (entry) => entry.waits_for === "signoff" && entry.sent_back;

/** @param {Json} entry */
const isScheduled = (entry) => Boolean(entry.publish_at);

/** @type {(records: SignedRecord[]) => Named} */
function namedIn(records) {
  /** @type {(kind: number, relation: number) => string[]} */
  const ids = (kind, relation) => records
    .flatMap((it) => (it.kind === kind ? named(it, relation) : []))
    .filter((id) => !records.some((it) => it.id === id))
    .sort();

  return {
    approved: ids(KIND.endorse, RELATION.on),
    released: ids(KIND.publish, RELATION.releases),
  };
}

/**
 * The node limits a member's schedules, and sees only those that are stored.
 * @type {(batch: Batch, id: string, how: How,
 *   look: (found: Named) => void) => ReturnType<typeof signPlan>}
 */
const signCheck = (batch, id, { at, unstored }, look) => signPlan(
  batch,
  { act: "finish", id, at: hourOf(at), unstored },
  WISH,
  (records) => look(namedIn(records)),
);

/**
 * @type {(member: Member, check: Json, how: How) =>
 *   Promise<Omit<Going, keyof Check>>}
 */
async function tryCheck(member, check, how) {
  const { id: claim } = check.claim.record;
  /** @type {Rehearsal} */
  const rehearsal = { lang: how.lang };
  /** @type {Named} */
  let found = { approved: [], released: [] };

  need(![check, ...check.parts].some((it) => it.waiting.some(isSentBack)),
    "sent-back", "It was sent back.");
  for (const part of check.parts) await chain(member, part.claim.record.id);
  await write({ ...member, rehearsal }, claim, (batch) =>
    signCheck(batch, claim, how, (it) => (found = it)));
  const effect = rehearsal.trial?.effect;
  // The effect also has what later approvals would publish.
  const ids = new Set([
    ...found.approved,
    ...found.released,
    ...effect.records.flatMap((/** @type {Json} */ it) =>
      (it.change === "published" ? hex(it.id) : [])),
  ]);
  const entries = await Promise.all(
    [...ids].map((id) => entryOf(member.call, formatId("record", id))));

  return { ...found, entries, effect };
}

/**
 * Finds what would happen to each check, and signs nothing.
 * @param {Member} member
 * @param {string[]} claims
 * @param {{at?: number, lang?: string}} how
 */
export async function planFinish(member, claims, how = {}) {
  /** @type {Going[]} */
  const all = [];
  /** @type {Staying[]} */
  const staying = [];
  // Reading a check here shows nothing to the member.
  const unseen = { ...member, seen: new Set(), hours: new Map() };
  let unstored = 0;

  for (const claim of claims) {
    const check = await chain(unseen, claim);
    const { text } = check.claim;

    try {
      const tried = await tryCheck(unseen, check, { ...how, unstored });

      all.push({ claim, text, ...tried });
      if (!check.waiting.some(isScheduled)) unstored += 1;
    } catch (error) {
      if (!(error instanceof DeskError) ||
        hasCode(error, "offline", "node-lies")) throw error;
      staying.push({ claim, text, error });
    }
  }
  /** @param {Going} part It goes with the claim that it was split from. */
  const isPart = (part) => all.some(({ entries }) =>
    entries.length > part.entries.length &&
    entries.some((it) => it.kind === "verdict" && it.claim?.id === part.claim));

  return { going: all.filter((it) => !isPart(it)), staying };
}

/**
 * Gives an outcome for each check.
 * @param {Member} member
 * @param {Going[]} checks
 * @param {{at?: number}} how
 */
export function finish(member, checks, { at } = {}) {
  const wish = ["finish", at, checks.map((it) => [it.approved, it.released])];
  const seen = new Set(checks.flatMap(({ entries }) => entries)
    .map(({ id }) => hex(id)));

  return write(member, wish, async (batch) => {
    const outcomes = [];

    batch.member = { ...member, seen };
    for (const { claim, approved, released } of checks) {
      outcomes.push(await signCheck(batch, claim, { at }, (found) => need(
        `${found.approved}` === `${approved}` &&
          `${found.released}` === `${released}`,
        "changed",
        "A check has changed. Read it again.",
      )));
    }
    return outcomes;
  });
}
