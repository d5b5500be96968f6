// SPDX-License-Identifier: Apache-2.0
//
// What the verdicts amount to (records.md, 9.4 and 9.7).
import { KIND, RELATION, SIDES } from "../kinds.js";
import { named } from "../payload.js";
import { joinedClaims } from "./joining.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */
/** @typedef {"none" | "single" | "agreed" | "close" | "contested"} Standing */

const BASIS_STEPS_MAX = 8;

/** @type {(ratings: string[]) => Standing} */
function weigh(ratings) {
  if (ratings.length < 2) {
    return ratings.length === 0 ? "none" : "single";
  }
  if (new Set(ratings).size === 1) {
    return "agreed";
  }
  const isClose = SIDES.some((side) => ratings.every((r) => side.includes(r)));
  return isClose ? "close" : "contested";
}

/** @type {(rules: Rules, claim: SignedRecord) => SignedRecord[]} */
const currentOn = (rules, { id }) =>
  rules.repliesTo(id, KIND.verdict).filter((each) => rules.isCurrent(each));

/**
 * Whose check a verdict is or repeats. Undefined if that check was taken back.
 * @type {(rules: Rules, verdict: SignedRecord) => string | undefined}
 */
function originOf(rules, verdict) {
  const rating = rules.bodyOf(verdict)?.rating;
  let at = verdict;
  for (let step = 0; step < BASIS_STEPS_MAX; step++) {
    const [id] = named(at, RELATION.restsOn);
    const basis = rules.proof.records.get(id);
    if (id && !(basis && rules.authorOf(basis))) {
      return id;
    }
    if (
      basis?.kind !== KIND.verdict ||
      rules.isSameTeam(basis, at) ||
      (rules.bodyOf(basis)?.rating ?? rating) !== rating
    ) {
      break;
    }
    if (!rules.isUpheld(basis) || rules.correctionsOf(basis).length > 0) {
      return undefined;
    }
    at = basis;
  }
  return rules.authorOf(at)?.team.id;
}

/**
 * The claims that replace one, step by step; none if they go in a circle.
 * @param {ReturnType<typeof joinedClaims>} joined
 * @param {SignedRecord} claim
 */
function successorsOf(joined, claim) {
  /** @type {SignedRecord[]} */
  const all = [];
  for (let next = joined.get(claim); next; next = joined.get(next)) {
    if (all.includes(next)) {
      return [];
    }
    all.push(next);
  }
  return all;
}

/**
 * The standing of a claim by its own verdicts.
 * @type {(rules: Rules, claim: SignedRecord) => Standing}
 */
export const standingOf = (rules, claim) =>
  weigh(currentOn(rules, claim).map((each) => rules.bodyOf(each)?.rating));

/**
 * The standing over all joined claims, in which an echo is not a second check.
 * @param {Rules} rules
 * @param {SignedRecord} first
 */
export function jointOf(rules, first) {
  const joined = joinedClaims(rules, first);
  /** @param {SignedRecord} verdict */
  const teamOf = (verdict) => rules.authorOf(verdict)?.team;
  const verdicts = [...joined.keys()].flatMap((claim) => {
    const later = successorsOf(joined, claim).map((c) => currentOn(rules, c));
    const moved = new Set(later.flat().map(teamOf));
    return currentOn(rules, claim).filter(
      (verdict) => !moved.has(teamOf(verdict)) && originOf(rules, verdict),
    );
  });
  /** @type {Map<string, string>} */
  const checks = new Map();
  for (const verdict of verdicts) {
    const rating = rules.bodyOf(verdict)?.rating;
    checks.set(`${originOf(rules, verdict)} ${rating}`, rating);
  }
  const ratings = [...checks.values()];
  const claims = [...joined.keys()];
  return { standing: weigh(ratings), ratings, claims, verdicts };
}
