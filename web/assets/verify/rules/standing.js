// SPDX-License-Identifier: Apache-2.0
//
// What the verdicts amount to (records.md, 9.4 and 9.7).
import { KIND, RELATION, SIDES } from "../kinds.js";
import { named } from "../payload.js";
import { joinedClaims } from "./joining.js";
import {
  atNewestAddress, isSameButForBlackouts, newestCopyOf,
} from "./publication.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */
/** @typedef {"none" | "single" | "agreed" | "close" | "contested"} Standing */
/** @typedef {ReturnType<typeof jointOf>} Joint */
/** @typedef {{team?: string, origin?: string, rating: string}} Voice */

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
 * The other team's verdict that one rests on; only its id if it isn't there.
 * @param {Rules} rules
 * @param {SignedRecord} verdict
 * @param {string | undefined} rating That a repeat has.
 */
function stepFrom(rules, verdict, rating) {
  const [id] = named(verdict, RELATION.restsOn);
  const record = rules.proof.records.get(id);
  if (id && !(record && rules.authorOf(record))) {
    return { id, isRepeat: true, holds: true };
  }
  if (record?.kind !== KIND.verdict || rules.isSameTeam(record, verdict)) {
    return undefined;
  }
  const copy = atNewestAddress(rules, newestCopyOf(rules, record));
  const isRepeat = (rules.bodyOf(copy)?.rating ?? rating) === rating;
  const holds = rules.isUpheld(copy) && rules.correctionsOf(copy).length === 0;
  return { id, record, copy, isRepeat, holds };
}

/**
 * Whose check a verdict is or repeats. Undefined if that check was taken back.
 * @type {(rules: Rules, verdict: SignedRecord) => string | undefined}
 */
function originOf(rules, verdict) {
  const rating = rules.bodyOf(verdict)?.rating;
  let at = verdict;
  for (let step = 0; step < BASIS_STEPS_MAX; step++) {
    const basis = stepFrom(rules, at, rating);
    if (!basis?.isRepeat) {
      break;
    }
    if (!basis.copy || !basis.holds) {
      return basis.holds ? basis.id : undefined;
    }
    at = basis.copy;
  }
  return rules.authorOf(at)?.team.id;
}

/**
 * What a verdict rests on, if on anything.
 * @param {Rules} rules
 * @param {SignedRecord} verdict
 */
export function basisOf(rules, verdict) {
  const basis = stepFrom(rules, verdict, rules.bodyOf(verdict)?.rating);
  return basis && {
    record: basis.record,
    isRepeat: basis.isRepeat,
    hasChanged: !basis.holds || !originOf(rules, verdict),
  };
}

/**
 * The claims that replace one, step by step; none if they go in a circle.
 * @param {ReturnType<typeof joinedClaims>} joined
 * @param {SignedRecord} claim
 */
export function successorsOf(joined, claim) {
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
 * Whether the current wording has another text, for all that is known.
 * @param {Rules} rules
 * @param {ReturnType<typeof joinedClaims>} joined
 * @param {SignedRecord} claim
 */
function isOutdated(rules, joined, claim) {
  const current = successorsOf(joined, claim).at(-1) ?? claim;
  const text = rules.bodyOf(current)?.text;
  return ![...joined.keys()]
    .filter((copy) => isSameButForBlackouts(rules, claim, copy))
    .some((copy) =>
      copy === current || (!!text && rules.bodyOf(copy)?.text === text));
}

/**
 * @param {Rules} rules
 * @param {SignedRecord[]} verdicts Those that count.
 */
export function tallyOf(rules, verdicts) {
  /** @type {Voice[]} */
  const voices = verdicts.map((verdict) => ({
    team: rules.authorOf(verdict)?.team.id,
    origin: originOf(rules, verdict),
    rating: rules.bodyOf(verdict)?.rating,
  }));
  const checks = new Map(
    voices.map(({ origin, rating }) => [`${origin} ${rating}`, rating]),
  );
  const ratings = [...checks.values()];
  return { standing: weigh(ratings), ratings, verdicts, voices };
}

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
  const claims = [...joined.keys()];
  const outdated = new Set(claims
    .filter((claim) => isOutdated(rules, joined, claim))
    .map(({ id }) => id));
  return { ...tallyOf(rules, verdicts), claims, outdated };
}
