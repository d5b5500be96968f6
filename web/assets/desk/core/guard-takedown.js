// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned takedown (guard.js). Signed references must lead from each
// record that goes down to the one that the member has named.

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { VERDICT_FIELDS, fieldsOf } from "./drafts.js";
import { expect } from "./error.js";
import { isOwnNotice } from "./guard-notice.js";
import { hasOnly, isEqual } from "./planned.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Plan } from "./planned.js" */

const { on, belongsTo, partOf } = RELATION;
const [RATIONALE] = VERDICT_FIELDS.rationale;
const KEPT = JSON.stringify({ type: "kept", value: null });

/**
 * Whether a claim is the desk's own part of the act's claim, at any depth.
 * @type {(plan: Plan, id: string) => Promise<boolean>}
 */
export async function isPart(plan, id) {
  const above = await plan.wordings(id);

  // The set grows while it is read.
  for (const claim of above) {
    const { links, claim: { record } } = await plan.chain(claim);
    // A withdrawn part has lost its link, but not its words.
    const wholes = plan.own(links.filter((/** @type {Json} */ link) =>
      !link.record.state.retraction || record.state.retraction))
      .filter((link) => named(link, on).includes(claim))
      .flatMap((link) => named(link, partOf));

    for (const whole of wholes) {
      if (await plan.hadWording(whole)) return plan.isOwn(id);
      (await plan.wordings(whole)).forEach((it) => above.add(it));
    }
  }
  return false;
}

/**
 * Whether two versions have the same reasons, or one has mended the other.
 * @type {(plan: Plan, a: SignedRecord, b: SignedRecord) => Promise<boolean>}
 */
const isAlike = async (plan, a, b) =>
  Boolean(a.body && b.body &&
    fieldsOf(a)[RATIONALE] === fieldsOf(b)[RATIONALE]) ||
  (await plan.mended(a.id)).has(b.id) || (await plan.mended(b.id)).has(a.id);

/**
 * Whether a verdict is a version of the act's, and like one that goes down
 * before it in the plan.
 * @type {(plan: Plan, verdict: SignedRecord) => Promise<boolean>}
 */
async function repeatsReasons(plan, verdict) {
  const ids = plan.records.flatMap((takedown) => named(takedown, on));
  /** @param {string} id An editor may take down another desk's verdict. */
  const teamOf = (id) => plan.entries.get(id)?.speaker?.team;

  for (const other of await plan.find(ids.slice(0, ids.indexOf(verdict.id)))) {
    if (await isAlike(plan, verdict, other)) {
      return teamOf(verdict.id) === teamOf(plan.id) &&
        plan.hadWording(named(verdict, on)[0]);
    }
  }
  return false;
}

/** @type {(plan: Plan, takedown: SignedRecord) => Promise<void>} */
export async function checkTakedown(plan, takedown) {
  const [subject, it] = await plan.find([plan.id, ...named(takedown, on)]);
  const versions = await plan.mended();

  expect(it && plan.wish.takes === "down" && isEqual(fieldsOf(takedown), {}));
  expect(hasOnly(takedown, on, belongsTo));
  expect(named(takedown, belongsTo).every((id) => id === plan.records[0].id ||
    (isOwnNotice(plan, it) && plan.has(id))));
  if ([...await plan.mended(it.id)].some((id) => versions.has(id))) return;
  if ((await plan.wordings()).has(it.id)) return;
  // "Show again" finds the further ones only by this reference.
  expect(named(takedown, belongsTo).length > 0 || plan.waits(subject.id));
  if (isOwnNotice(plan, it)) return;
  expect(it.kind === subject.kind);
  expect(it.kind === KIND.claim
    ? !plan.keeps("part", ...await plan.wordings(it.id)) &&
      await isPart(plan, it.id)
    : it.kind === KIND.verdict && await repeatsReasons(plan, it));
}

/**
 * The note that lets a draft go out although its whole is down.
 * @type {(plan: Plan, note: SignedRecord) => Promise<void>}
 */
export async function checkKept(plan, note) {
  const [part] = named(note, on);

  expect(plan.wish.takes === "down" && hasOnly(note, on, belongsTo));
  expect(isEqual(fieldsOf(note), { 1: KEPT }));
  expect(plan.keeps("part", ...await plan.wordings(part)) !== false);
}
