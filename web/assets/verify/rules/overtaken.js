// SPDX-License-Identifier: Apache-2.0
//
// Edits that would undo a decision which they had not seen (records.md, 12.13).
// As protocol/rules/overtaken.c.

import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";
import { ownPublicTimeOf, wasPublic } from "./publication.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const { admits, editedFrom, minorEditOf, on, replaces, saw, supersedes } =
  RELATION;
const [STEPS_MAX, CHANGES_MAX] = [64, 64];
// Writers leave versions out of a list that has this many entries.
const ABOUT_FULL = 56;

/** @type {(record: SignedRecord, relation: number, id: string) => boolean} */
const names = (record, relation, id) => named(record, relation).includes(id);

/** @param {SignedRecord} record */
export const isMinor = (record) => named(record, minorEditOf).length > 0;

/** @param {SignedRecord} record */
export const isCopy = (record) => named(record, editedFrom).length > 0;

/**
 * The first record that one names with a relation, if it stands and is of the
 * same team.
 * @param {Rules} rules
 * @param {SignedRecord} record
 * @param {number} relation
 */
function ownNamed(rules, record, relation, kind = record.kind) {
  const other = rules.proof.records.get(named(record, relation)[0]);

  return other?.kind === kind && rules.stateOf(other) === "stands" &&
    rules.isSameTeam(other, record) ? other : undefined;
}

/** @type {(rules: Rules, record: SignedRecord) => SignedRecord} */
function firstOriginal(rules, record) {
  let at = record;

  for (let step = 0; step < STEPS_MAX; step++) {
    const original = ownNamed(rules, at, editedFrom);

    if (!original || !wasPublic(rules, original)) break;
    at = original;
  }
  return at;
}

/** @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined} */
function baseOf(rules, verdict) {
  const base = ownNamed(rules, verdict, isMinor(verdict) ? minorEditOf : saw);

  return base && names(verdict, supersedes, base.id) ? base : undefined;
}

/** @type {(rules: Rules, record: SignedRecord, by: SignedRecord) => boolean} */
const isInForce = (rules, record, by) => rules.isSameTeam(record, by) &&
  wasPublic(rules, record) && !rules.isWithdrawn(record);

/** @type {(rules: Rules, version: SignedRecord) => boolean} */
const isAdmitted = (rules, version) =>
  rules.naming(version.id, KIND.publish).some((publish) =>
    names(publish, admits, version.id) && rules.mayRelease(publish, version));

/**
 * Older retractions don't say what they saw, so only the times can prove it.
 * @type {(rules: Rules, base: SignedRecord, version: SignedRecord) => boolean}
 */
function hasMissedRetraction(rules, base, version) {
  const retraction = rules.retractionOf(base);

  if (!retraction || rules.isBlackedOut(base) || isAdmitted(rules, version)) {
    return false;
  }
  if (names(retraction, saw, base.id) &&
      !names(retraction, saw, retraction.auth)) {
    return !names(retraction, saw, version.id);
  }
  return isMinor(version) && (!wasPublic(rules, version) ||
    ownPublicTimeOf(rules, version) > retraction.time);
}

/**
 * The verdicts that supersede one and are no minor edits, or the links that
 * replace a claim.
 * @type {(rules: Rules, old: SignedRecord) => SignedRecord[]}
 */
export function changesOf(rules, old) {
  const [kind, relation] = old.kind === KIND.claim
    ? [KIND.link, replaces]
    : [KIND.verdict, supersedes];

  return rules.naming(old.id, kind)
    .filter((other) => names(other, relation, old.id) && !isMinor(other))
    .slice(0, CHANGES_MAX);
}

/**
 * A retraction undoes a correction only if the version before it counts again.
 * It doesn't if the correction has a successor, or has left other words.
 * @param {Rules} rules
 * @param {SignedRecord} change
 * @param {SignedRecord} old
 * @param {SignedRecord} edit
 */
function stillDecides(rules, change, old, edit) {
  const [wording] = named(old, on);
  const claim = ownNamed(rules, change, on, KIND.claim);

  return rules.isSameTeam(change, edit) && wasPublic(rules, change) &&
    (!rules.isWithdrawn(change) ||
      rules.naming(change.id, KIND.verdict).slice(0, CHANGES_MAX).some((it) =>
        names(it, supersedes, change.id) && isInForce(rules, it, edit)) ||
      (names(edit, on, wording) && !!claim && claim.id !== wording &&
        isInForce(rules, claim, edit)));
}

/** @type {(rules: Rules, old: SignedRecord, edit: SignedRecord) => boolean} */
const hasMissedCorrection = (rules, old, edit) =>
  rules.changesOf(old).some((other) =>
    !isCopy(other) && other.about.length < ABOUT_FULL &&
    !names(other, supersedes, edit.id) && !names(edit, supersedes, other.id) &&
    stillDecides(rules, other, old, edit));

/** @type {(rules: Rules, old: SignedRecord) => boolean} */
const isReworded = (rules, old) =>
  rules.changesOf(old).some((link) => {
    const other = ownNamed(rules, link, on, KIND.claim);

    return !!other && !isMinor(other) && !isCopy(other) &&
      isInForce(rules, link, old) && isInForce(rules, other, old);
  });

/**
 * Whether a wording is a minor edit of one that the team has also reworded.
 * @param {Rules} rules
 * @param {SignedRecord} claim
 * @param {string} [first] The wording at which the search ends.
 */
export function isWordingOvertaken(rules, claim, first) {
  /** @type {SignedRecord | undefined} */
  let at = claim;

  for (let step = 0; at && at.id !== first && step < STEPS_MAX; step++) {
    const original = firstOriginal(rules, at);

    at = original.id === first
      ? undefined
      : ownNamed(rules, original, minorEditOf);
    if (at && isReworded(rules, at)) return true;
  }
  return false;
}

/**
 * The row has the versions before a minor edit, back to one that is none.
 * @type {(rules: Rules, edit: SignedRecord, row: SignedRecord[]) => boolean}
 */
function hasMissedChange(rules, edit, row) {
  const first = row[row.length - 1];
  const [beganOn] = named(first, on);
  const claim = ownNamed(rules, edit, on, KIND.claim);

  return [row[0], first].some((old) => hasMissedCorrection(rules, old, edit)) ||
    (!!beganOn && !!claim && isWordingOvertaken(rules, claim, beganOn));
}

/** @type {(rules: Rules, verdict: SignedRecord) => boolean} */
export function isOvertaken(rules, verdict) {
  if (named(verdict, supersedes).length === 0 ||
      rules.stateOf(verdict) !== "stands") {
    return false;
  }
  const edit = firstOriginal(rules, verdict);
  const row = [];
  let version = edit;

  for (let step = 0; step < STEPS_MAX; step++) {
    const base = baseOf(rules, version);

    if (!base) break;
    if (hasMissedRetraction(rules, base, version)) return true;
    if (row.length === step && isMinor(version)) row.push(base);
    version = firstOriginal(rules, base);
  }
  return row.length > 0 && hasMissedChange(rules, edit, row);
}
