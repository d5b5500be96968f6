// SPDX-License-Identifier: Apache-2.0
//
// The desk's own article: its saved copies, and verdicts that only give it a
// new address (records.md, 12.11). As protocol/rules/article.c.
import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */
/** @typedef {(rules: Rules, a: SignedRecord, b: SignedRecord) => boolean} Is */

const NOTE = "The desk's article.";
const GONE = "The check is no longer on the desk's website.";
const FINDING = [
  "rating", "label", "language", "published", "headline", "rationale", "format",
];

/** @type {(rules: Rules, source?: SignedRecord) => boolean} */
export function isArticleCopy(rules, source) {
  const body = source?.kind === KIND.source && rules.bodyOf(source);
  return !!body && body.note === NOTE && body.stance === "context" &&
    !!body.capture &&
    !["check", "exact", "textQuote", "show", "interview"].some((k) => body[k]);
}

/** @type {Is} */
function differsInAddressOnly(rules, verdict, earlier) {
  const [now, then] = [verdict, earlier].map((each) =>
    (each.kind === KIND.verdict && rules.bodyOf(each)) || {});
  return !!now.url && !!then.url && now.url !== then.url &&
    FINDING.every((key) => now[key] === then[key]) &&
    (!now.change || JSON.stringify(now.change) === JSON.stringify(then.change));
}

/** @type {Is} */
const citesNoMore = (rules, first, second) =>
  named(first, RELATION.cites).every((id) =>
    named(second, RELATION.cites).includes(id) ||
    isArticleCopy(rules, rules.proof.records.get(id)));

/**
 * The team's version that a verdict follows, unless a retracted one comes back.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
function lastVersion(rules, verdict) {
  const { supersedes } = RELATION;
  const ids = named(verdict, supersedes);
  const last = ids.flatMap((id) => rules.proof.records.get(id) ?? [])
    .find((each) => ids.every((id) =>
      id === each.id || named(each, supersedes).includes(id)));
  const continues = last && rules.isSameTeam(verdict, last) &&
    (!rules.isRetracted(last) || rules.isRetracted(verdict));
  return continues ? last : undefined;
}

/**
 * The version from which a verdict differs only in the article's address,
 * whether the two were public or not.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
export function atEarlierAddress(rules, verdict) {
  const { on, restsOn } = RELATION;
  const last = lastVersion(rules, verdict);
  const isSame = last &&
    [on, restsOn].every((r) => named(verdict, r)[0] === named(last, r)[0]) &&
    differsInAddressOnly(rules, verdict, last) &&
    citesNoMore(rules, verdict, last) && citesNoMore(rules, last, verdict);
  return isSame ? last : undefined;
}

/**
 * The same for a blacked-out verdict, as its retraction states it.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
export function beforeErasedMove(rules, verdict) {
  const retraction = rules.isBlackedOut(verdict) && rules.retractionOf(verdict);
  const last = lastVersion(rules, verdict);
  const isStated = retraction && last?.kind === KIND.verdict &&
    named(retraction, RELATION.minorEditOf).includes(last.id);
  return isStated ? last : undefined;
}

/**
 * Whether a verdict was retracted only because its article was gone.
 * @type {(rules: Rules, verdict: SignedRecord) => boolean}
 */
export function wasGone(rules, verdict) {
  const retraction = rules.retractionOf(verdict);
  return !!retraction && rules.bodyOf(retraction)?.reason === GONE;
}
