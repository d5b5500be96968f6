// SPDX-License-Identifier: Apache-2.0
//
// How the versions of a check on its page relate to each other, as in
// store/presented/verdicts.c. Only those that the page has are compared: a
// proof also has versions that its room hides, and a missing one fails by
// itself.
import { byId } from "../../collections.js";
import { RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { lastAlike } from "../../rules/applying.js";
import { publicTimeOf } from "../../rules/publication.js";
import { haveSameWords } from "../../rules/same-words.js";
import { isConcurrent } from "../../rules/versions.js";
import { excerpt, join, signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Line, Page } from "./page.js" */
/** @typedef {{ofText: boolean, ofSpeaker: boolean}} Difference */

const WORDING_MAX = 240;

/** @param {SignedRecord} verdict */
const supersededBy = (verdict) => named(verdict, RELATION.supersedes);

/**
 * The order of two versions with the same time (records.md, 12.13).
 * @type {(a: SignedRecord, b: SignedRecord) => number}
 */
export const withinSecond = (a, b) =>
  supersededBy(a).length - supersededBy(b).length ||
  Number(a.seq) - Number(b.seq) || byId(a, b);

/** @type {(page: Page, verdict: SignedRecord) => SignedRecord} */
export const claimOf = (page, verdict) =>
  page.held(named(verdict, RELATION.on))[0];

/** @type {(page: Page, verdict: SignedRecord) => SignedRecord | undefined} */
export function nextVersion(page, verdict) {
  const { rules, joint } = page;
  if (joint.verdicts.includes(verdict)) {
    return undefined;
  }
  return page.verdicts
    .filter((later) => supersededBy(later).includes(verdict.id) &&
      rules.isSameTeam(later, verdict) &&
      (!rules.isRetracted(later) || rules.isRetracted(verdict)))
    .sort((a, b) => publicTimeOf(rules, a) - publicTimeOf(rules, b) ||
      withinSecond(a, b))
    .at(0);
}

/**
 * Whether a verdict that doesn't count has given way to another of its desk.
 * @type {(page: Page, verdict: SignedRecord) => boolean}
 */
export function isEarlier(page, verdict) {
  const { rules, joint } = page;
  const hasStandIn = () => page.verdicts.some((each) =>
    joint.verdicts.includes(each) && rules.isSameTeam(each, verdict));
  return rules.isSuperseded(verdict) || !!nextVersion(page, verdict) ||
    (rules.isRetracted(verdict) && hasStandIn());
}

/**
 * The versions that count side by side, this one included; none if it is alone.
 * @type {(page: Page, verdict: SignedRecord) => SignedRecord[]}
 */
export function concurrentVersions(page, verdict) {
  const { rules, joint } = page;
  /** @param {SignedRecord} each */
  const counts = (each) =>
    joint.verdicts.includes(each) && isConcurrent(rules, each);
  /** @param {SignedRecord} each */
  const checkOf = (each) => joint.wordings.currentOf(claimOf(page, each));
  const all = counts(verdict)
    ? page.verdicts.filter((each) => counts(each) &&
      rules.isSameTeam(each, verdict) && checkOf(each) === checkOf(verdict))
    : [];
  return all.length > 1 ? all : [];
}

/**
 * Whether a concurrent version has another rating.
 * @type {(page: Page, verdict: SignedRecord) => boolean}
 */
export const isUnsettled = (page, verdict) => concurrentVersions(page, verdict)
  .some((each) =>
    page.rules.bodyOf(each)?.rating !== page.rules.bodyOf(verdict)?.rating);

/**
 * How a statement differs from any of some others.
 * @type {(page: Page, claim: SignedRecord, others: SignedRecord[]) =>
 *   Difference}
 */
export function compare({ rules }, claim, others) {
  const { text, speaker, said } = rules.bodyOf(claim) ?? {};
  const bodies = text ? others.map((each) => rules.bodyOf(each) ?? {}) : [];
  return {
    ofText: bodies.some((it) => !haveSameWords(text, it.text)),
    ofSpeaker: bodies.some((it) => it.speaker !== speaker || it.said !== said),
  };
}

/** @type {(page: Page, claim: SignedRecord) => string} */
export function speakerLine(page, claim) {
  const { speaker, said } = page.rules.bodyOf(claim) ?? {};
  return join([
    speaker
      ? `${page.say("claim.said-by")} ${signed(speaker)}`
      : page.say("claim.no-speaker"),
    said && page.date(said),
  ], " · ");
}

/**
 * What may follow a claim's speaker. A proof lacks a wording that the room
 * hides, so it can't refute a correction, but a new name must be in it.
 * @type {(page: Page, claim: SignedRecord) => string[]}
 */
export function speakerEndings(page, claim) {
  const { rules, say } = page;
  const speaker = rules.bodyOf(claim)?.speaker;
  const current = page.joint.wordings.currentOf(claim);
  const name = page.speaks(current) && rules.bodyOf(current)?.speaker;
  if (!speaker) return [""];
  const unnamed = say("claim.speaker-corrected");
  return name && name !== speaker
    ? [say("claim.speaker-is", { name: signed(name) }), unnamed]
    : ["", unnamed];
}

/**
 * A verdict's claim, or its blacked-out copy if that has what is left of it.
 * @type {(page: Page, verdict: SignedRecord) => SignedRecord}
 */
export function readableClaimOf(page, verdict) {
  const claim = claimOf(page, verdict);
  return page.rules.bodyOf(claim)
    ? claim
    : lastAlike(page.joint.wordings, claim, false);
}

/**
 * For which words, or which speaker and date, a verdict was given.
 * @type {(page: Page, verdict: SignedRecord, of: Difference) => Line[]}
 */
export function statementLines(page, verdict, { ofText, ofSpeaker }) {
  const claim = readableClaimOf(page, verdict);
  const text = page.rules.bodyOf(claim)?.text;
  const words = text && page.claimLink(claim, excerpt(text, WORDING_MAX));
  const speakers = speakerEndings(page, claim)
    .map((ending) => join([speakerLine(page, claim), ending]));
  return [
    ...(words && ofText ? [`${page.say("verdict.wording")} ${words}`] : []),
    ...(words && ofSpeaker ? [speakers] : []),
  ];
}
