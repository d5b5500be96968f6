// SPDX-License-Identifier: Apache-2.0
//
// Blacked-out copies, moved articles, and when a record became public
// (records.md, 12.8, 12.9 and 12.11). As protocol/rules/publication.c.
import { byId } from "../collections.js";
import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";
import { atEarlierAddress, beforeErasedMove } from "./article.js";
import { beforeMinorEdit, mendedBy } from "./minor-edit.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const ORIGINALS_MAX = 64;

/** @type {(a: SignedRecord, b: SignedRecord) => number} */
const byTime = (a, b) => a.time - b.time;

/**
 * The time of the last sign-off that was needed, even if it is retracted.
 * @type {(rules: Rules, record: SignedRecord) => number | undefined}
 */
function approvalTime(rules, record) {
  const author = rules.authorOf(record);
  if (record.kind !== KIND.verdict || !author?.signoffs) {
    return record.time;
  }
  const people = new Set([author.person]);
  for (const each of rules.repliesTo(record.id, KIND.endorse).sort(byTime)) {
    const by = rules.authorOf(each);
    if (by?.role === "editor" && rules.stateOf(each) === "stands" &&
      rules.isSameTeam(each, record)) {
      people.add(by.person);
    }
    if (people.size > author.signoffs) {
      return each.time;
    }
  }
  return undefined;
}

/** @type {(rules: Rules, record: SignedRecord) => boolean} */
export const wasPublic = (rules, record) =>
  rules.stateOf(record) === "stands" && !rules.isWaiting(record) &&
  approvalTime(rules, record) !== undefined;

/**
 * The record of which one is a blacked-out copy, if both were public.
 * @type {(rules: Rules, copy: SignedRecord) => SignedRecord | undefined}
 */
export function originalOf(rules, copy) {
  const [id] = named(copy, RELATION.editedFrom);
  const original = rules.proof.records.get(id);
  const retraction = original && rules.retractionOf(original);
  if (!original || !retraction) {
    return undefined;
  }
  const both = [copy, original];
  const ratings = both.flatMap((each) => rules.bodyOf(each)?.rating ?? []);
  const isCopy = original.kind === copy.kind &&
    rules.isSameTeam(copy, original) &&
    named(retraction, RELATION.erases).includes(id) &&
    new Set(ratings).size < 2 &&
    both.every((each) => wasPublic(rules, each));
  return isCopy ? original : undefined;
}

/**
 * @param {SignedRecord} from
 * @param {(at: SignedRecord) => SignedRecord | undefined} next
 */
function follow(from, next) {
  let at = from;
  for (let step = 0; step < ORIGINALS_MAX; step++) {
    const found = next(at);
    if (!found) {
      break;
    }
    at = found;
  }
  return at;
}

/** @type {(rules: Rules, record: SignedRecord) => SignedRecord} */
export const firstOriginalOf = (rules, record) =>
  follow(record, (at) => originalOf(rules, at));

/** @type {(rules: Rules, record: SignedRecord) => SignedRecord} */
export const newestCopyOf = (rules, record) =>
  follow(record, (at) => rules.naming(at.id, Number(record.kind))
    .filter((copy) => originalOf(rules, copy) === at).sort(byId)[0]);

/** @type {(rules: Rules, a: SignedRecord, b: SignedRecord) => boolean} */
export const isSameButForBlackouts = (rules, a, b) =>
  firstOriginalOf(rules, a) === firstOriginalOf(rules, b);

/**
 * The wording that came before a claim's minor edits; it may be the claim.
 * @type {(rules: Rules, claim: SignedRecord) => SignedRecord}
 */
export function unmended(rules, claim) {
  const earlier = mendedBy(rules, firstOriginalOf(rules, claim));
  return earlier ? unmended(rules, earlier) : claim;
}

/** @type {(rules: Rules, at: SignedRecord) => SignedRecord | undefined} */
function beforeMove(rules, verdict) {
  const earlier =
    beforeMinorEdit(rules, verdict) ?? atEarlierAddress(rules, verdict);
  return earlier && wasPublic(rules, verdict) && wasPublic(rules, earlier)
    ? earlier
    : undefined;
}

/**
 * Goes back over black-outs, and over the moves that they have erased.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord}
 */
const behindBlackouts = (rules, verdict) => follow(verdict, (at) =>
  originalOf(rules, at) ??
    (beforeMove(rules, at) ? undefined : hadMovedFrom(rules, at)));

/**
 * A verdict's version before a move or a minor edit. These functions treat
 * the two alike.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
export const movedFrom = (rules, verdict) =>
  beforeMove(rules, behindBlackouts(rules, verdict));

/**
 * Whether a verdict, or the original of its copy, is a minor edit.
 * @type {(rules: Rules, verdict: SignedRecord) => boolean}
 */
export function isMinorEdit(rules, verdict) {
  const original = behindBlackouts(rules, verdict);
  const earlier = beforeMove(rules, original);
  return !!earlier &&
    named(original, RELATION.minorEditOf).includes(earlier.id);
}

/** @type {(rules: Rules, at: SignedRecord) => SignedRecord | undefined} */
export const movedTo = (rules, verdict) => rules.correctionsOf(verdict)
  .filter((later) => movedFrom(rules, later) === verdict).sort(byId)[0];

/**
 * A verdict and its versions at earlier addresses, the newest first.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord[]}
 */
export function atAllAddresses(rules, verdict) {
  const all = [verdict];
  for (const version of all) {
    const earlier = all.length <= ORIGINALS_MAX && movedFrom(rules, version);
    if (earlier) all.push(earlier);
  }
  return all;
}

/**
 * Whether new addresses supersede a verdict, and nothing else does.
 * @type {(rules: Rules, verdict: SignedRecord) => boolean}
 */
export const hasOnlyMoved = (rules, verdict) => !!movedTo(rules, verdict) &&
  rules.correctionsOf(verdict).every((later) => movedFrom(rules, later));

/** @type {(rules: Rules, verdict: SignedRecord) => SignedRecord} */
export const atNewestAddress = (rules, verdict) => follow(verdict, (at) =>
  (hasOnlyMoved(rules, at) ? movedTo(rules, at) : undefined));

/** @type {(rules: Rules, at: SignedRecord) => SignedRecord | undefined} */
function hadMovedFrom(rules, verdict) {
  const earlier = beforeErasedMove(rules, verdict);
  return earlier && wasPublic(rules, earlier) ? earlier : undefined;
}

/**
 * The version that gives a record its date, and a verdict its credit.
 * @type {(rules: Rules, record: SignedRecord) => SignedRecord}
 */
export const originOf = (rules, record) => follow(record, (at) =>
  originalOf(rules, at) ?? beforeMove(rules, at) ?? hadMovedFrom(rules, at));

/**
 * The version that stands for a verdict's origin, with its note. That is the
 * origin itself, unless a black-out has erased it.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord}
 */
export function firstKept(rules, verdict) {
  const earlier = movedFrom(rules, verdict);
  if (earlier && rules.isPublished(earlier)) {
    return firstKept(rules, earlier);
  }
  if (!rules.isBlackedOut(verdict) && !originalOf(rules, verdict)) {
    return verdict;
  }
  const origin = originOf(rules, verdict);
  const kept = [...rules.proof.records.values()].filter((each) =>
    each.kind === verdict.kind && originOf(rules, each) === origin &&
    rules.isPublished(each) && !rules.isBlackedOut(each) &&
    !rules.withheld.has(each.id)).sort(byId);
  return kept.find((each) => each === origin) ??
    kept.find((each) => rules.bodyOf(each)?.change) ??
    kept.find((each) => !movedFrom(rules, each)) ?? kept[0] ?? verdict;
}

/** @type {(rules: Rules, record: SignedRecord) => boolean} */
function mayHaveWaited(rules, record) {
  const author = rules.authorOf(record);
  const grant = rules.proof.records.get(record.auth);
  const isSupervised = author?.role !== "editor" && !!author?.signoffs &&
    !!grant && named(grant, RELATION.supervisedBy).length > 0;
  return isSupervised || rules.needsRelease(record);
}

/**
 * When a public record became so, whatever its origin.
 * @type {(rules: Rules, record: SignedRecord) => number}
 */
export function ownPublicTimeOf(rules, record) {
  const [release] =
    mayHaveWaited(rules, record) ? rules.releasesOf(record).sort(byTime) : [];
  const approved = approvalTime(rules, record) ?? 0;

  return Math.max(record.time, release?.time ?? 0, approved);
}

/**
 * When a record became public; its own time if it never did.
 * @type {(rules: Rules, record: SignedRecord) => number}
 */
export const publicTimeOf = (rules, record) => (wasPublic(rules, record)
  ? ownPublicTimeOf(rules, originOf(rules, record))
  : record.time);
