// SPDX-License-Identifier: Apache-2.0
//
// Checks the marks of a planned record (guard.js): whether it is a draft, and
// what it says that its signer knew (records.md, 12 and 15.5).

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX } from "../../verify/shapes.js";
import { expect } from "./error.js";
import { holds, holdsUnfinished, waits } from "./holding.js";
import { hex } from "./input.js";
import { MARKS, isDraft } from "./planned.js";
import { ownParts } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Batch } from "./log.js" */
/** @import { Plan } from "./planned.js" */

const { heldFor, releases, releasedBy, cancels, despite, saw } = RELATION;
const PARTS = [KIND.claim, KIND.source, KIND.verdict];
const JOINING = [RELATION.sameAs, RELATION.replaces, RELATION.apart];
const SILENT = [
  ...MARKS, releases, saw,
  RELATION.admits, RELATION.removes, RELATION.removesRating,
];

/** @param {SignedRecord} record Gives the ids of which it speaks. */
const subjectsOf = ({ about }) => about
  .filter(({ relation }) => !SILENT.includes(Number(relation)))
  .map(({ id }) => id);

/** @type {(plan: Plan, record: SignedRecord) => boolean} */
function namesDraft(plan, record) {
  const released = plan.records.slice(0, plan.records.indexOf(record))
    .flatMap((earlier) => named(earlier, releases));

  return subjectsOf(record)
    .some((id) => !released.includes(id) && plan.waits(id));
}

/** @type {(plan: Plan, link: SignedRecord) => Promise<boolean>} */
async function joinsRated(plan, link) {
  if (JOINING.every((relation) => named(link, relation).length === 0)) {
    return false;
  }
  const ends = subjectsOf(link).filter((id) => !plan.has(id));
  const chains = await Promise.all(ends.map((id) => plan.chain(id)));

  return chains
    .flatMap((it) => (it.rewordings.some(waits) ? it : ownParts(it)))
    .flatMap(({ verdicts }) => verdicts)
    .some(({ is_published: isOut, record }) => isOut && !waits(record));
}

/**
 * A new version waits for the rest of its edit.
 * @type {(plan: Plan, record: SignedRecord) => boolean}
 */
const isPartOfMore = ({ records }, record) => (record.kind === KIND.claim
  ? records.some((it) => it.kind !== KIND.claim &&
    (isDraft(it) || PARTS.includes(Number(it.kind))))
  : named(record, RELATION.editOf).length > 0);

/** @type {(batch: Batch, plan: Plan, it: SignedRecord) => Promise<boolean>} */
async function mustWait(batch, plan, record) {
  const kind = Number(record.kind);

  if (kind === KIND.publish) return false;
  if (plan.wish.waits || namesDraft(plan, record)) return true;
  if (PARTS.includes(kind)) {
    const { record: entered, parts, at } = plan.wish;

    return (entered ?? parts ? holdsUnfinished : holds)(batch) ||
      at !== undefined || isPartOfMore(plan, record);
  }
  return !plan.member.me.may_publish && kind !== KIND.retract &&
    (holds(batch) || joinsRated(plan, record));
}

/** @type {(plan: Plan, record: SignedRecord) => Promise<void>} */
async function checkReleasedBy(plan, record) {
  const ids = record.about.map(({ id }) => id);
  const foreign = subjectsOf(record)
    .flatMap((id) => plan.entries.get(id) ?? [])
    .filter((it) => it.released_by && it.speaker?.team !== plan.member.me.team);

  for (const publish of await plan.named(record, releasedBy)) {
    expect(named(publish, releases).some((id) => ids.includes(id)));
  }
  expect(ids.length >= LIST_MAX - 1 ||
    foreign.every((entry) => ids.includes(hex(entry.released_by))));
}

/**
 * The planned publish records are not stored, so only the node knows them.
 * @type {(plan: Plan, record: SignedRecord) => void}
 */
function checkCancels({ entries, records }, record) {
  const [old] = named(record, RELATION.on);
  /** @type {Json} */
  const entry = record.kind === KIND.retract && entries.get(old);
  /** @type {string[]} */
  const planned = entry?.cancels?.map(hex) ?? [];
  const stopped = records.flatMap((it) => named(it, cancels));

  expect(named(record, cancels).every((id) => planned.includes(id)));
  expect(planned.every((id) => stopped.includes(id)));
}

/** @type {(batch: Batch, plan: Plan, record: SignedRecord) => Promise<void>} */
export async function checkMarks(batch, plan, record) {
  const team = record.kind === KIND.publish ? "" : hex(plan.member.me.team);

  await plan.find(subjectsOf(record));
  if (isDraft(record)) expect(`${named(record, heldFor)}` === team);
  else expect(!await mustWait(batch, plan, record));
  await checkReleasedBy(plan, record);
  checkCancels(plan, record);
  for (const removal of await plan.named(record, despite)) {
    expect(removal.kind === KIND.retract && named(removal, saw).length > 0);
  }
}
