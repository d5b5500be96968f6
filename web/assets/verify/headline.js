// SPDX-License-Identifier: Apache-2.0
//
// What a room's headline says of a claim, before it is put into words.
import { idOf } from "./id.js";
import { KIND, RATING_SIDES, RELATION } from "./kinds.js";
import { named } from "./payload.js";
import { subjectOf } from "./rules/counting.js";
import { wordOf } from "./rules/names.js";
import { surveyParts } from "./rules/parts.js";
import { wasPublic } from "./rules/publication.js";
import {
  basisOf, desksVerdicts, isWeighed, tallyOf,
} from "./rules/standing.js";

/** @import { SignedRecord } from "./record.js" */
/** @import { Rules } from "./rules/counting.js" */
/** @import { Joint, Voice } from "./rules/standing.js" */
/** @typedef {ReturnType<typeof headlineOf>} Headline */

/**
 * How many desks a headline may speak of, and whether a check on the true side
 * stands against one on the false side. As assay_joint_summary in C.
 * @param {Voice[]} voices
 */
export function summaryOf(voices) {
  /** @param {"team" | "origin"} key */
  const count = (key) => new Set(voices.map((voice) => voice[key])).size;
  const sides = voices.map(({ rating }) => RATING_SIDES[rating]);
  return {
    desks: Math.min(count("team"), count("origin")),
    contradicts: sides.includes(1) && sides.includes(-1),
  };
}

/** @type {(rules: Rules, claims: SignedRecord[]) => SignedRecord[]} */
export const publishedVerdicts = (rules, claims) =>
  claims
    .flatMap(({ id }) => rules.repliesTo(id, KIND.verdict))
    .filter((each) => rules.stateOf(each) === "stands")
    .filter((each) => rules.isPublished(each) && !rules.isWaiting(each));

/**
 * A proof also has envelopes of verdicts that its room does not show. It has
 * words, a verdict's own or its retraction's, only of those that are shown.
 * @type {(rules: Rules, verdict: SignedRecord) => boolean}
 */
export const mustBeShown = (rules, verdict) =>
  [verdict, rules.retractionOf(verdict)].some((r) => r && rules.bodyOf(r));

/**
 * The sources that report a check which its desk has not signed.
 * @type {(rules: Rules, claims: SignedRecord[]) => SignedRecord[]}
 */
export function otherChecks(rules, claims) {
  const signed = publishedVerdicts(rules, claims)
    .filter((verdict) => rules.isCurrent(verdict))
    .flatMap((verdict) => rules.bodyOf(verdict)?.url ?? []);
  return claims
    .flatMap(({ id }) => rules.repliesTo(id, KIND.source))
    .filter((source) => rules.isAccepted(source) && rules.isUpheld(source))
    .filter((source) => rules.bodyOf(source)?.check)
    .filter((source) => !signed.includes(rules.bodyOf(source)?.url));
}

/**
 * Whether an earlier wording that is not joined may have a verdict.
 * @type {(rules: Rules, claim: SignedRecord) => boolean}
 */
const mayBeReworded = (rules, claim) =>
  [...rules.withheld].some((id) => !rules.proof.records.has(id)) ||
  rules.repliesTo(claim.id, KIND.link)
    .some((link) => named(link, RELATION.replaces).length > 0);

/** @type {(rules: Rules, past: SignedRecord[]) => string[]} */
function lossesOf(rules, past) {
  if (past.some((each) => !rules.isBlackedOut(each) &&
      !rules.isOvertaken(each) &&
    (rules.isRetracted(each) || !rules.isPublished(each)))) {
    return ["retracted"];
  }
  const isGone = past.some((each) =>
    rules.withheld.has(each.id) || rules.isBlackedOut(each));
  return isGone ? ["taken-down", "erased"] : [];
}

/**
 * Why the desk's own check has no rating, whatever other desks have found.
 * @type {(rules: Rules, joint: Joint) => string[]}
 */
function ownReasons(rules, { own = [], verdicts, stale, outdated }) {
  /** @param {string[]} claims */
  function reasonsOn(claims) {
    const past = claims.flatMap((id) => rules.repliesTo(id, KIND.verdict))
      .filter((each) => rules.isDesks(each) && wasPublic(rules, each));
    if (past.some((each) => verdicts.includes(each))) return ["reworded"];
    if (past.some((each) => stale.includes(each))) return ["basis-changed"];
    const losses = lossesOf(rules, past);
    const isBare = past.some(({ body }) => !body);
    return losses.length === 0 && isBare ? ["taken-down", "erased"] : losses;
  }
  const today = reasonsOn(own.filter((id) => !outdated.has(id)));
  return [today, reasonsOn(own)].find((it) => it.length > 0) ?? ["reworded"];
}

/**
 * Each state of store/chain/check_state.h that fits. A proof does not tell
 * whether missing words were hidden or erased.
 * @type {(rules: Rules, joint: Joint) => string[]}
 */
function reasonsForNone(rules, joint) {
  const { claims, verdicts, outdated } = joint;
  if (outdated.has(claims[0].id)) {
    return ["replaced"];
  }
  if (joint.own) {
    return ownReasons(rules, joint);
  }
  const wordings = claims.filter((each) =>
    joint.wordings.currentOf(each) === joint.wordings.currentOf(claims[0]));
  const isEarlierRated = verdicts.some((each) =>
    wordings.some(({ id }) => id === subjectOf(each)));
  const past = wordings.filter(({ id }) => !isEarlierRated || !outdated.has(id))
    .flatMap(({ id }) => rules.repliesTo(id, KIND.verdict))
    .filter((each) => rules.isAccepted(each) && wasPublic(rules, each));
  const losses = lossesOf(rules, past);
  if (losses.length > 0) {
    // Another desk may only have changed its verdict.
    const kinds = [...rules.proof.records.values()].map(({ kind }) => kind);
    const mayBeAwaited = rules.desk && losses[0] === "taken-down" &&
      !kinds.includes(KIND.takedown);
    return mayBeAwaited ? ["unavailable", ...losses] : losses;
  }
  const parts = surveyParts(rules, claims[0]);
  const isStale = joint.stale.some((each) => subjectOf(each) === claims[0].id);
  const bare = isStale ? "basis-changed" : "none";
  const unsplit = otherChecks(rules, claims).length > 0 ? "elsewhere" : bare;
  const unrated = parts.isRated ? "in-parts" : unsplit;
  return [
    isEarlierRated ? "reworded" : unrated,
    ...(parts.isCut ? ["in-parts"] : []),
    ...([claims[0], ...past].every(({ body }) => body) ? [] : ["erased"]),
    ...(mayBeReworded(rules, claims[0]) ? ["reworded"] : []),
  ];
}

/**
 * Only the ratings that were given for today's text stand beside it.
 * @param {Rules} rules
 * @param {Joint} joint
 */
export function headlineOf(rules, joint) {
  const { claims: [claim], outdated } = joint;
  const isOutdated = outdated.has(claim.id);
  const desks = desksVerdicts(rules, joint);
  const isLost = !!joint.own && desks.length === 0;
  const isWithdrawn = !isOutdated && joint.wordings.isWithdrawn(claim);
  const deskRatings = new Set(desks.map((each) => rules.bodyOf(each)?.rating));
  const fitting = joint.verdicts.filter((verdict) =>
    !isOutdated && !isLost && isWeighed(rules, joint, verdict));
  const { standing, ratings, voices } = tallyOf(rules, fitting);
  return {
    standing,
    ratings,
    ...summaryOf(voices),
    isWithdrawn,
    /** @type {string | undefined} That of the desk which the proof names. */
    leadRating:
      deskRatings.size === 1 && !isWithdrawn ? [...deskRatings][0] : undefined,
    ownWords: fitting
      .filter((verdict) => !basisOf(rules, verdict)?.isRepeat)
      .flatMap((verdict) => wordOf(rules, verdict) ?? []),
    outdatedVerdicts: joint.verdicts
      .filter((verdict) => outdated.has(subjectOf(verdict) ?? "")).map(idOf),
    reasonsForNone: reasonsForNone(rules, joint),
  };
}
