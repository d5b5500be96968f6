// SPDX-License-Identifier: Apache-2.0
//
// The parts of a claim (records.md, 9.9).
import { RELATION } from "../kinds.js";
import { subjectOf } from "./counting.js";
import { joinedClaims, linksOf } from "./joining.js";
import { jointOf } from "./standing.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const PARTS_MAX = 64;

/**
 * Each in its current wording.
 * @type {(rules: Rules, whole: SignedRecord) => SignedRecord[]}
 */
export function partsOf(rules, whole) {
  const joined = joinedClaims(rules, whole);
  const parts = [...joined.keys()]
    .flatMap(({ id }) => linksOf(rules, id, [RELATION.partOf]))
    .filter(({ link, other }) =>
      rules.bodyOf(link) && subjectOf(link) === other.id && !joined.has(other))
    .map(({ other }) => jointOf(rules, other).wordings.shownOf(other))
    .filter((part) => rules.isUpheld(part) && rules.bodyOf(part));
  return [...new Set(parts)];
}

/**
 * Whether a part at any depth is rated, and whether there are too many to tell.
 * @param {Rules} rules
 * @param {SignedRecord} whole
 */
export function surveyParts(rules, whole) {
  const all = new Set(partsOf(rules, whole));
  for (const part of all) {
    if (all.size > PARTS_MAX) {
      return { isRated: false, isCut: true };
    }
    partsOf(rules, part).forEach((each) => all.add(each));
  }
  const isRated = [...all].some((part) => {
    const { verdicts, outdated } = jointOf(rules, part);
    return verdicts.some((each) => !outdated.has(subjectOf(each) ?? ""));
  });
  return { isRated, isCut: false };
}
