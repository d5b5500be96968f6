// SPDX-License-Identifier: Apache-2.0
//
// A source's next version must not undo a decision about the version before it
// (records.md, 12.13). As protocol/rules/missed_retraction.c.

import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

/**
 * @typedef {object} Step A version of a source, on the way back to the first.
 * @property {SignedRecord} version
 * @property {SignedRecord} old
 * @property {SignedRecord} publish
 * @property {boolean} isMinor It and all after it came with minor edits.
 */

const { editOf, erases, minorEditOf, releases, saw } = RELATION;
// Bounds the work on a stranger's versions of a source.
const STEPS_MAX = 64;

/**
 * @param {Rules} rules
 * @param {SignedRecord} record
 * @param {number} relation
 * @param {number} kind
 */
const allNamed = (rules, record, relation, kind) => named(record, relation)
  .flatMap((id) => rules.proof.records.get(id) ?? [])
  .filter((each) => each.kind === kind);

/** @type {(record: SignedRecord, relation: number) => boolean} */
const has = (record, relation) => named(record, relation).length > 0;

/**
 * The edit that went out. Releases before 0.5.0 mark only their minor edits.
 * @type {(rules: Rules, publish: SignedRecord) => SignedRecord | undefined}
 */
const editIn = (rules, publish) =>
  allNamed(rules, publish, releases, KIND.verdict)
    .find((verdict) => has(verdict, minorEditOf) || has(verdict, saw));

/** @type {(edit?: SignedRecord) => boolean} */
const isMinorEdit = (edit) => !!edit && has(edit, minorEditOf);

/**
 * A version's publish record in the log of a retraction.
 * @param {Rules} rules
 * @param {SignedRecord} version
 * @param {SignedRecord} retraction
 */
const releaseWith = (rules, version, retraction) =>
  rules.releasesOf(version).find(({ auth }) => auth === retraction.auth);

/**
 * The publication of the version for which a source was retracted.
 * @param {Rules} rules
 * @param {SignedRecord} old
 * @param {SignedRecord} retraction
 */
const replacingOf = (rules, old, retraction) =>
  rules.naming(old.id, KIND.source).slice(0, STEPS_MAX)
    .filter((other) => named(other, editOf).includes(old.id))
    .flatMap((other) => releaseWith(rules, other, retraction) ?? []).at(0);

/**
 * Only to erase it does a writer retract a source that is retracted already.
 * @type {(rules: Rules, old: SignedRecord, by: SignedRecord) => boolean}
 */
export const isWithdrawal = (rules, old, retraction) => (has(retraction, erases)
  ? named(retraction, saw).includes(old.id)
  : !replacingOf(rules, old, retraction));

/** @type {(rules: Rules, step: Step, retraction: SignedRecord) => boolean} */
function isMissed(rules, { version, old, publish, isMinor }, retraction) {
  if (releaseWith(rules, version, retraction)) return false;
  if (isWithdrawal(rules, old, retraction)) return true;
  if (has(retraction, erases)) return retraction.time < publish.time;
  const replacing = replacingOf(rules, old, retraction);

  return isMinor && !!replacing && !isMinorEdit(editIn(rules, replacing));
}

/**
 * The retraction of an earlier version that a source has missed.
 * @type {(rules: Rules, source: SignedRecord) => SignedRecord | undefined}
 */
export function missedRetractionOf(rules, source) {
  let [version, isMinor] = [source, true];

  for (let count = 0; count < STEPS_MAX; count++) {
    const old = allNamed(rules, version, editOf, KIND.source)
      .find((each) => rules.isReleased(each));

    if (!old || rules.stateOf(old) !== "stands" ||
        !rules.isSameTeam(old, source)) {
      break;
    }
    const all = rules.withdrawalsOf(old).slice(0, STEPS_MAX);
    const [publish] = all.flatMap((it) => releaseWith(rules, version, it) ?? []);
    const edit = publish && editIn(rules, publish);

    if (!edit) break;
    isMinor &&= isMinorEdit(edit);
    const step = { version, old, publish, isMinor };
    const missed = all.find((it) => isMissed(rules, step, it));

    if (missed) return missed;
    version = old;
  }
  return undefined;
}
