// SPDX-License-Identifier: Apache-2.0
//
// Compares a check's history in one proof with that in all proofs together
// (records.md, 14.5). As protocol/proof/second_opinion.c.
import { idOf } from "./id.js";
import { KIND, RELATION, isAuthorityKind } from "./kinds.js";
import { named } from "./payload.js";
import { blacksOut, subjectOf } from "./rules/counting.js";
import { joinedClaims, stillReplaces } from "./rules/joining.js";
import { profileOf } from "./rules/names.js";
import {
  atNewestAddress, movedFrom, originalOf, wasPublic,
} from "./rules/publication.js";
import {
  isInForce, isTakenDown, passesTo, wordingsOf,
} from "./rules/takedowns.js";

/** @import { SignedRecord } from "./record.js" */
/** @import { Rules } from "./rules/counting.js" */

/**
 * claims has the ids of those whose history the first proof tells.
 * @typedef {{first: Rules, all: Rules, claims: Set<string | undefined>}} Pair
 */

/** @type {(rules: Rules, id?: string) => SignedRecord | undefined} */
const find = (rules, id = "") => rules.proof.records.get(id);

/** @type {(pair: Pair, record: SignedRecord) => boolean} */
const isInHistory = ({ all, claims }, record) =>
  record.kind === KIND.verdict && claims.has(subjectOf(record)) &&
  wasPublic(all, record) && all.isAccepted(record);

/** @type {(pair: Pair, retraction: SignedRecord) => boolean} */
function retracts(pair, retraction) {
  const { first, all } = pair;
  const target = find(all, subjectOf(retraction));
  const shown = find(first, subjectOf(retraction));
  if (!target || target.kind === KIND.desk ||
    all.retractionOf(target) !== retraction) {
    return false;
  }
  if (!shown) {
    return isInHistory(pair, target);
  }
  return !first.isRetracted(shown) ||
    (first.isBlackedOut(shown) && !all.isBlackedOut(target));
}

/** @type {(pair: Pair, ending: SignedRecord) => boolean} */
function endsGrant({ first, all }, ending) {
  const grant = find(all, ending.grant.revoked ?? ending.auth);
  return !!grant && !!find(first, grant.id) && !find(first, ending.id) &&
    all.isSameTeam(grant, ending);
}

/** @type {(pair: Pair) => boolean} */
const hasFallenRecord = ({ first, all }) =>
  [...first.proof.records.values()].some((record) =>
    first.stateOf(record) === "stands" &&
    all.stateOf(find(all, record.id) ?? record) !== "stands");

/** @type {(pair: Pair, link: SignedRecord) => boolean} */
function rewords({ first, all, claims }, link) {
  const old = find(first, named(link, RELATION.replaces)[0]);
  const better = find(all, subjectOf(link));
  if (!old?.body || !better || !claims.has(old.id)) {
    return false;
  }
  const both = [link, better];
  return !both.every(({ id }) => find(first, id)) &&
    both.every((each) => wasPublic(all, each) &&
      (!all.isRetracted(each) || stillReplaces(all, each))) &&
    all.isSameTeam(link, old) && all.isAccepted(link) &&
    !originalOf(all, better) && !isTakenDown(all, link);
}

/** @type {(pair: Pair, mark: SignedRecord) => boolean} */
function reviews({ first, all }, mark) {
  const shown = find(first, subjectOf(mark));
  return !!shown?.body && shown.kind === KIND.verdict &&
    !first.isUnderReview(atNewestAddress(first, shown)) &&
    all.reviewOf(atNewestAddress(all, find(all, shown.id) ?? shown)) === mark;
}

/** @type {(wordings: Set<string>, record: SignedRecord) => boolean} */
const isCovered = (wordings, record) => wordings.has(record.id) ||
  ((record.kind === KIND.verdict || record.kind === KIND.source) &&
    wordings.has(subjectOf(record) ?? ""));

/** @type {(pair: Pair, takedown: SignedRecord) => boolean} */
function takesDown({ first, all }, takedown) {
  const wordings = wordingsOf(all, subjectOf(takedown));
  return isInForce(all, takedown) && [...first.proof.records.values()]
    .filter((shown) => shown.body && !isAuthorityKind(shown.kind) &&
      (isCovered(wordings, shown) || passesTo(all, takedown, shown)))
    .some((shown) => all.isSameTeam(takedown, shown));
}

/** @type {(pair: Pair, verdict: SignedRecord) => boolean} */
const isDeclared = (pair, verdict) =>
  pair.first.withheld.has(verdict.id) || isTakenDown(pair.all, verdict);

/** @type {(rules: Rules, id: string) => boolean} */
function hasEffect(rules, id) {
  const verdict = find(rules, id);
  return !!verdict && rules.isUpheld(verdict) && rules.isPublished(verdict) &&
    (!!verdict.body || named(verdict, RELATION.supersedes).length > 0);
}

/**
 * A takedown excuses only missing words, never a missing envelope. The room's
 * own word does not excuse showing an error without its correction.
 * @type {(pair: Pair, verdict: SignedRecord, corrects: boolean) => boolean}
 */
function isExcused(pair, verdict, corrects) {
  const shown = find(pair.first, verdict.id);
  return !!shown && !shown.body && wasPublic(pair.first, shown) &&
    (isTakenDown(pair.all, verdict) ||
      (isDeclared(pair, verdict) && !corrects) ||
      pair.first.isSupersededAnywhere(shown));
}

/** @type {(pair: Pair, verdict: SignedRecord) => boolean} */
function isBuried(pair, verdict) {
  const shown = find(pair.first, verdict.id);
  const claim = find(pair.all, subjectOf(verdict));
  return !(shown && wasPublic(pair.first, shown)) &&
    isInHistory(pair, verdict) &&
    !!claim && pair.all.isSameTeam(verdict, claim);
}

/** @type {(pair: Pair, verdict: SignedRecord) => boolean} */
function lacksOnlyAddress({ first, all }, verdict) {
  const mark = all.reviewOf(verdict);
  return !find(first, verdict.id) && !!movedFrom(all, verdict) &&
    named(verdict, RELATION.minorEditOf).length === 0 &&
    (!mark || !!find(first, mark.id));
}

/** @type {(pair: Pair, verdict: SignedRecord) => string | false} */
function sortOfVerdict(pair, verdict) {
  const { first, all } = pair;
  const team = all.authorOf(verdict)?.team.id;
  /** @param {SignedRecord} [other] */
  const isOwn = (other) => other?.kind === KIND.verdict && !!other.body &&
    first.authorOf(other)?.team.id === team;
  const addsWords = verdict.body && !find(first, verdict.id)?.body;
  const corrects =
    named(verdict, RELATION.supersedes).some((id) => isOwn(find(first, id)));
  if (!hasEffect(all, verdict.id) || isExcused(pair, verdict, corrects) ||
    (corrects && lacksOnlyAddress(pair, verdict)) ||
    (hasEffect(first, verdict.id) && !addsWords)) {
    return false;
  }
  const siblings = first.naming(subjectOf(verdict) ?? "", KIND.verdict);
  if (!corrects && !siblings.some(isOwn) && !isBuried(pair, verdict)) {
    return false;
  }
  if (originalOf(all, verdict)) {
    return "black-out";
  }
  return corrects ? "correction" : "verdict";
}

/** @type {(pair: Pair, record: SignedRecord) => string | false} */
function sortOf(pair, record) {
  switch (record.kind) {
    case KIND.retract:
      return retracts(pair, record) &&
        (blacksOut(record) ? "black-out" : "retraction");
    case KIND.revoke:
    case KIND.rotate:
      return endsGrant(pair, record) && "revocation";
    case KIND.verdict:
      return sortOfVerdict(pair, record);
    case KIND.link:
      return rewords(pair, record) && "correction";
    case KIND.challenge:
      return reviews(pair, record) && "review";
    case KIND.takedown:
      return takesDown(pair, record) && "takedown";
    default:
      return false;
  }
}

/** @type {(pair: Pair, record: SignedRecord) => boolean} */
function isWithheld(pair, record) {
  const shown = find(pair.first, record.id);
  return !!shown && !shown.body && !pair.all.isBlackedOut(record) &&
    isInHistory(pair, record) && (isDeclared(pair, record) || !!record.body) &&
    !sortOfVerdict(pair, record);
}

/** @type {(pair: Pair, verdict: SignedRecord) => boolean} */
function isSigned(pair, verdict) {
  const retraction = pair.all.retractionOf(verdict);
  return isTakenDown(pair.all, verdict) ||
    (!!retraction && named(retraction, RELATION.erases).includes(verdict.id));
}

/**
 * What the first proof has left out, and the verdicts that were taken down.
 * @param {Rules} first
 * @param {Rules} all
 */
export function compareHistories(first, all) {
  const claim = /** @type {SignedRecord} */ (find(first, first.proof.claim));
  const joined = [...joinedClaims(first, claim).keys()];
  const pair = { first, all, claims: new Set(joined.map(({ id }) => id)) };
  const records = [...all.proof.records.values()]
    .filter((record) => all.stateOf(record) === "stands");
  /** @param {SignedRecord} record */
  const describe = (record) => {
    const team = all.authorOf(record)?.team;
    return { id: idOf(record), name: team && profileOf(all, team).name };
  };
  const lacking = records.flatMap((record) => {
    const what = sortOf(pair, record);
    return what ? { what, ...describe(record) } : [];
  });
  const remarks = hasFallenRecord(pair)
    ? []
    : lacking.filter(({ what }) => what === "revocation");
  return {
    leftOut: lacking.filter((each) => !remarks.includes(each)),
    remarks,
    takenDown: records.filter((record) => isWithheld(pair, record))
      .map((each) => ({ ...describe(each), isSigned: isSigned(pair, each) })),
  };
}
