// SPDX-License-Identifier: Apache-2.0
//
// What a room's headline says of a claim, before it is put into words.
import { KIND, RATING_SIDES } from "./kinds.js";
import { wordOf } from "./rules/names.js";
import { basisOf } from "./rules/standing.js";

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

/** @type {(rules: Rules, claims: SignedRecord[]) => string[]} */
function reasonsForNone(rules, claims) {
  const retracted = publishedVerdicts(rules, claims)
    .filter((each) => rules.isAccepted(each) && rules.isRetracted(each));
  if (retracted.some((verdict) => mustBeShown(rules, verdict))) {
    return ["retracted"];
  }
  const reason = otherChecks(rules, claims).length > 0 ? "elsewhere" : "none";
  const reasons = rules.bodyOf(claims[0]) ? [reason] : [reason, "erased"];
  return retracted.length > 0 ? [...reasons, "retracted"] : reasons;
}

/**
 * @param {Rules} rules
 * @param {Joint} joint
 */
export const headlineOf = (rules, joint) => ({
  standing: joint.standing,
  ratings: joint.ratings,
  ...summaryOf(joint.voices),
  isWithdrawn: rules.isRetracted(joint.claims[0]),
  ownWords: joint.verdicts
    .filter((verdict) => !basisOf(rules, verdict)?.isRepeat)
    .flatMap((verdict) => wordOf(rules, verdict) ?? []),
  reasonsForNone: reasonsForNone(rules, joint.claims),
});
