// SPDX-License-Identifier: Apache-2.0
//
// A source's next version must not undo a decision about the version before it
// (records.md, 12.13). As protocol/rules/missed_retraction.c.

import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

/**
 * @typedef {object} Edit A source's next version, and its publication.
 * @property {SignedRecord} version
 * @property {SignedRecord} publish
 */

/**
 * An edit of a source, on the way back to the first version. With isMinor, it
 * and all edits after it are minor.
 * @typedef {Edit & {old: SignedRecord, verdict: SignedRecord,
 *   isMinor: boolean}} Step
 */

const { editedFrom, editOf, erases, minorEditOf, releases, saw, supersedes } =
  RELATION;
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

/** @type {(rules: Rules, publish: SignedRecord) => SignedRecord[]} */
const verdictsIn = (rules, publish) =>
  allNamed(rules, publish, releases, KIND.verdict);

/**
 * A version's publish record in the log of a retraction.
 * @param {Rules} rules
 * @param {SignedRecord} version
 * @param {SignedRecord} retraction
 */
const releaseWith = (rules, version, retraction) =>
  rules.releasesOf(version).find(({ auth }) => auth === retraction.auth);

/**
 * The edit for which a source was retracted.
 * @param {Rules} rules
 * @param {SignedRecord} old
 * @param {SignedRecord} retraction
 * @returns {Edit | undefined}
 */
const replacingOf = (rules, old, retraction) =>
  rules.naming(old.id, KIND.source).slice(0, STEPS_MAX)
    .filter((version) => named(version, editOf).includes(old.id))
    .flatMap((version) => {
      const publish = releaseWith(rules, version, retraction);

      return publish ? [{ version, publish }] : [];
    }).at(0);

/**
 * Only to erase it does a writer retract a source that is retracted already.
 * @type {(rules: Rules, old: SignedRecord, by: SignedRecord) => boolean}
 */
export const isWithdrawal = (rules, old, retraction) => (has(retraction, erases)
  ? named(retraction, saw).includes(old.id)
  : !replacingOf(rules, old, retraction));

/**
 * Whether a colleague's edit is a change that a minor one has missed.
 * @type {(rules: Rules, step: Step, other: Edit) => boolean}
 */
function isMissedChange(rules, step, other) {
  const [verdict] = verdictsIn(rules, other.publish);

  return step.isMinor && !!verdict && !has(verdict, minorEditOf) &&
    !named(verdict, supersedes).includes(step.verdict.id);
}

/**
 * Follows a colleague's edits of the same source to the last. If that version
 * is withdrawn, it was the only one that they had, or they chose between two.
 * @type {(rules: Rules, step: Step, first?: Edit) => boolean}
 */
function hasMissedEdits(rules, step, first) {
  let [other, hasMissed] = [first, false];

  for (let count = 0; other && count < STEPS_MAX; count++) {
    const { version } = other;
    const all = rules.withdrawalsOf(version);
    const retraction = all.find((it) => !has(it, erases));

    hasMissed ||= isMissedChange(rules, step, other);
    if (all.some((it) => named(it, saw).includes(version.id))) return true;
    if (!retraction) return hasMissed;
    other = replacingOf(rules, version, retraction);
  }
  return false;
}

/** @type {(rules: Rules, step: Step, retraction: SignedRecord) => boolean} */
function isMissed(rules, step, retraction) {
  if (releaseWith(rules, step.version, retraction)) return false;
  if (isWithdrawal(rules, step.old, retraction)) return true;
  if (has(retraction, erases)) {
    return has(retraction, saw)
      ? !named(retraction, saw).includes(step.version.id)
      : retraction.time < step.publish.time;
  }
  return hasMissedEdits(rules, step, replacingOf(rules, step.old, retraction));
}

/** @type {(rules: Rules, source: SignedRecord) => SignedRecord} */
function firstOriginal(rules, source) {
  let at = source;

  for (let count = 0; count < STEPS_MAX && has(at, editedFrom); count++) {
    at = allNamed(rules, at, editedFrom, KIND.source)[0] ?? at;
  }
  return at;
}

/**
 * The edit that made a version, if it has a marked verdict. Releases before
 * 0.5.0 mark only their minor edits.
 * @param {Rules} rules
 * @param {SignedRecord} source
 * @param {boolean} isMinor Whether all later edits are.
 * @returns {Step | undefined}
 */
function stepBack(rules, source, isMinor) {
  const version = firstOriginal(rules, source);
  const old = allNamed(rules, version, editOf, KIND.source)
    .find((each) => rules.isReleased(each));

  if (!old || rules.stateOf(old) !== "stands" ||
      !rules.isSameTeam(old, source)) {
    return undefined;
  }
  const [publish] = rules.withdrawalsOf(old)
    .flatMap((retraction) => releaseWith(rules, version, retraction) ?? []);
  const verdict = publish && verdictsIn(rules, publish)
    .find((each) => has(each, minorEditOf) || has(each, saw));

  return verdict && {
    ...{ version, publish, old, verdict },
    isMinor: isMinor && has(verdict, minorEditOf),
  };
}

/**
 * The retraction of an earlier version that a source has missed.
 * @type {(rules: Rules, source: SignedRecord) => SignedRecord | undefined}
 */
export function missedRetractionOf(rules, source) {
  let next = stepBack(rules, source, true);

  for (let count = 0; next && count < STEPS_MAX; count++) {
    const step = next;
    const missed = rules.withdrawalsOf(step.old).slice(0, STEPS_MAX)
      .find((retraction) => isMissed(rules, step, retraction));

    if (missed) return missed;
    next = stepBack(rules, step.old, step.isMinor);
  }
  return undefined;
}
