// SPDX-License-Identifier: Apache-2.0
//
// Checks what a plan does about drafts and schedules that the member has not
// named (guard.js). None of it gives readers anything.

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { expect, need } from "./error.js";
import { provenRecordOf } from "./evidence.js";
import { hourIn } from "./hours.js";
import { grantOf } from "./member.js";
import { hasOnly, isEqual } from "./planned.js";
import { now } from "./seal.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Plan } from "./planned.js" */

const { on } = RELATION;
const BAR = /█+/;
// The keys of a claim's topics and places, and of a source's place.
const UNBARRED = new Map([
  [KIND.claim, [5, 6]], [KIND.source, [1, 2, 3, 4, 5, 8, 10, 11, 12, 13]],
]);
const CANCELLED = [
  "The check has changed since it was scheduled.",
  "The check was scheduled anew.",
  "The publication was cancelled.",
];

/**
 * Whether a record cancels a schedule of the check, as any act may. A removal
 * may also reach the parts of a claim.
 * @type {(plan: Plan, record: SignedRecord) => Promise<boolean>}
 */
export async function isCancellation(plan, record) {
  if (record.kind !== KIND.retract || !hasOnly(record, on) ||
    !CANCELLED.some((text) => isEqual(fieldsOf(record), { 1: text }))) {
    return false;
  }
  const old = await plan.named(record, on);

  if (old.length !== 1 || old[0].kind !== KIND.schedule || !plan.id) {
    return false;
  }
  const [claim] = named(old[0], on);

  return plan.isOwn(old[0].id) &&
    (Boolean(plan.wish.takes ?? plan.wish.withdraws) ||
      await plan.hadWording(claim) || (await plan.withParts()).has(claim));
}

/** @type {(plan: Plan, schedule: SignedRecord) => Promise<boolean>} */
async function isOwnOnCheck(plan, { id }) {
  const { call, me } = plan.member;
  const schedule = provenRecordOf(plan.entries.get(id));

  return (await grantOf(call, schedule)).team === me.team &&
    plan.hadWording(named(schedule, on)[0]);
}

/**
 * The new version of a scheduled draft takes its hour from a schedule that the
 * plan cancels, and that the member knows to be set.
 * @type {(plan: Plan, at: number) => Promise<void>}
 */
export async function checkKeptHour(plan, at) {
  const ended = [];

  for (const record of plan.records) {
    if (!await isCancellation(plan, record)) continue;
    const [schedule] = await plan.named(record, on);

    if (hourIn(schedule) === at && await isOwnOnCheck(plan, schedule)) {
      ended.push(schedule.id);
    }
  }
  expect(ended.length > 0);
  need(at > now() && ended.some((id) => plan.member.hours.get(id)?.at === at),
    "changed", "The check has changed. Read it again.");
}

/** @type {(plan: Plan, id: string) => boolean} A draft that it replaces. */
export const isApplied = (plan, id) =>
  Boolean(plan.wish.applies && plan.mayLeave(id));

/** @param {Plan} plan Whether it applies a draft to a black-out's copy. */
export const missedBlackout = ({ wish }) => Boolean(wish.applies) &&
  [wish.claim, wish.verdict, ...wish.sources ?? []].some((it) =>
    it?.from && named(it.from, RELATION.editedFrom).length > 0);

/**
 * Whether a draft may go with another one of its check that is discarded.
 * @type {(plan: Plan, subject: string, id: string) => Promise<boolean>}
 */
export async function isOfEdit(plan, subject, id) {
  const [, part] = await plan.find([subject, id]);
  const isPart = [KIND.claim, KIND.link, KIND.source, KIND.verdict]
    .includes(Number(part.kind));

  return isPart && plan.waits(subject) && plan.waits(id) && plan.isOwn(id) &&
    Boolean((await plan.chain()).last_published) &&
    plan.hadWording(named(part, on)[0] ?? id);
}

/**
 * Whether a text is another, but for bars in the place of some words.
 * @type {(barred: unknown, text: unknown) => boolean}
 */
export function isBarred(barred, text) {
  if (typeof barred !== "string" || typeof text !== "string") return false;
  const [first, ...pieces] = barred.split(BAR);
  const last = pieces.pop();
  let at = first.length;

  if (last === undefined || !text.startsWith(first)) return false;
  for (const piece of pieces) {
    const found = text.indexOf(piece, at + 1);

    if (found < 0) return false;
    at = found + piece.length;
  }
  return text.endsWith(last) && text.length - last.length > at;
}

/**
 * Whether a field that gets no bar has only what the draft or a published
 * version has there.
 * @type {(from: SignedRecord, key: number, planned: unknown,
 *   givers: unknown[]) => boolean}
 */
export function isKeptFrom(from, key, planned, givers) {
  const offered = givers.flat();

  return Boolean(UNBARRED.get(Number(from.kind))?.includes(key)) &&
    [planned ?? []].flat().every((value) =>
      offered.some((it) => isEqual({ 1: it }, { 1: value })));
}
