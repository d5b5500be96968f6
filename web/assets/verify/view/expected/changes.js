// SPDX-License-Identifier: Apache-2.0
//
// The notices of corrections and updates, as in store/fact_check/notice.c and
// web/pages/changes.c.
import { headlineOf, mustBeShown, publishedVerdicts } from "../../headline.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { wasGone } from "../../rules/article.js";
import { subjectOf } from "../../rules/counting.js";
import { wordOf } from "../../rules/names.js";
import { partsOf, surveyParts } from "../../rules/parts.js";
import { firstKept, originOf, publicTimeOf } from "../../rules/publication.js";
import { jointOf } from "../../rules/standing.js";
import { tidy } from "../shown.js";
import { onTodaysText, possibleLeads } from "./lead.js";
import { excerpt, link, optional, required, signed } from "./page.js";
import { claimOf, concurrentVersions, withinSecond } from "./versions.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Joint } from "../../rules/standing.js" */
/** @import { Item, Page } from "./page.js" */
/**
 * @typedef {object} Change
 * @property {SignedRecord} verdict
 * @property {string} kind
 * @property {number} time
 * @property {string} line
 * @property {string} note
 * @property {boolean} isSure Not if the room may hide what it has changed.
 * @property {SignedRecord[]} before The verdicts whose rating it may tell.
 * @property {boolean} isBeforeSure
 *
 * The page's own check, or a part of it.
 * @typedef {object} Check
 * @property {Joint} joint
 * @property {SignedRecord} [lead]
 * @property {(verdict: SignedRecord) => boolean} isShown
 */

const NOTE_MAX = 200;
const SHARED_NOTICES_MAX = 3;
export const NOTICES_MAX = 10;

/** @param {SignedRecord} verdict */
const earlierOf = (verdict) => named(verdict, RELATION.supersedes);

/**
 * Those of some versions that none of the others names.
 * @param {SignedRecord[]} versions
 */
function lastOf(versions) {
  const ancestors = new Set(versions.flatMap(earlierOf));
  return versions.filter(({ id }) => !ancestors.has(id));
}

/**
 * The same verdict, signed again for another wording or for an article that is
 * back, is no change.
 * @type {(page: Page, verdict: SignedRecord, older: SignedRecord[]) => boolean}
 */
function changesFinding({ rules }, verdict, older) {
  /** @param {SignedRecord} record */
  function findingOf(record) {
    const { rating, label, headline, rationale } = rules.bodyOf(record) ?? {};
    return JSON.stringify([rating, label, headline, rationale]);
  }
  return lastOf(older).some((each) =>
    (subjectOf(each) === subjectOf(verdict) && !wasGone(rules, each)) ||
    findingOf(each) !== findingOf(verdict));
}

/**
 * @type {(page: Page, latest: SignedRecord, joint?: Joint) =>
 *   Change | undefined}
 */
function changeOf(page, latest, joint = page.joint) {
  const { rules, say } = page;
  const verdict = firstKept(rules, latest);
  const { rating, change } = rules.bodyOf(verdict) ?? {};
  const ids = earlierOf(verdict);
  const older = page.held(ids).filter((each) =>
    each.kind === KIND.verdict && rules.isPublished(each) &&
    !rules.isWaiting(each) &&
    originOf(rules, each) !== originOf(rules, verdict) &&
    joint.claims.some(({ id }) => id === subjectOf(each)));
  if (change ? ids.length === 0 : older.length === 0) {
    return undefined;
  }
  const kind = change?.cause ?? "changed";
  const time = publicTimeOf(rules, verdict);
  const shown = older.filter((each) => mustBeShown(rules, each));
  const last = lastOf(older);
  const known = new Set(older.flatMap((each) => [each.id, ...earlierOf(each)]));
  return {
    verdict, kind, time,
    line: `${say(`change.${kind}`)} ${page.day(time)}`,
    note: change?.what ?? "",
    isSure: !!change || changesFinding(page, verdict, shown),
    before: last.filter((each) => rules.isSameTeam(each, verdict) &&
      (rules.bodyOf(each)?.rating ?? rating) !== rating),
    isBeforeSure: last.every((each) => rules.bodyOf(each)) &&
      ids.every((id) => known.has(id) || page.held([id]).some((each) =>
        rules.isWaiting(each) || rules.isBlackedOut(each))),
  };
}

/** @type {(page: Page, verdict: SignedRecord) => Change[]} */
function retractionOf(page, verdict) {
  const { rules, say } = page;
  const retraction = rules.isWithdrawn(verdict) && rules.retractionOf(verdict);
  return retraction
    ? [{
      verdict, kind: "retracted", time: retraction.time,
      line: `${say("change.other-retracted")} ${page.day(retraction.time)}`,
      note: rules.bodyOf(retraction)?.reason ?? "",
      isSure: true,
      before: rules.bodyOf(verdict) ? [verdict] : [],
      isBeforeSure: true,
    }]
    : [];
}

/**
 * The versions of the desk that has or had the leading verdict, or else those
 * of any desk that counts.
 * @type {(page: Page, check: Check) => SignedRecord[]}
 */
function versionsOf(page, { joint, lead }) {
  const { rules } = page;
  const all = publishedVerdicts(rules, joint.claims);
  /** @param {SignedRecord} verdict */
  const checkOf = (verdict) => joint.wordings.currentOf(claimOf(page, verdict));
  /** @param {SignedRecord} verdict */
  const applies = (verdict) => !joint.isLent(verdict) &&
    ![joint.claims[0], claimOf(page, verdict)]
      .some(({ id }) => joint.outdated.has(id));
  const own = all.filter((each) =>
    checkOf(each) === joint.wordings.currentOf(joint.claims[0]));
  if (!lead && !joint.own) {
    return all.filter((each) =>
      rules.isAccepted(each) && (own.includes(each) || applies(each)));
  }
  const ids = new Set(own.flatMap((each) => [each.id, ...earlierOf(each)]));
  /** @param {SignedRecord} verdict */
  const isUndone = (verdict) => rules.isRetracted(verdict) &&
    page.held(earlierOf(verdict))
      .some((each) => ids.has(each.id) && rules.isSameTeam(each, verdict));
  return all.filter((each) => (lead
    ? rules.isSameTeam(each, lead) &&
      (ids.has(each.id) || isUndone(each) || checkOf(each) === checkOf(lead))
    : rules.isDesks(each) && ids.has(each.id)));
}

/**
 * Whether a new version has followed a retraction.
 * @type {(page: Page, check: Check, retraction: Change) => boolean}
 */
const isRestored = ({ rules }, { joint, isShown }, { verdict, time }) =>
  publishedVerdicts(rules, joint.claims).some((later) =>
    isShown(later) && !rules.isRetracted(later) &&
    rules.isSameTeam(later, verdict) && publicTimeOf(rules, later) >= time &&
    !earlierOf(verdict).includes(later.id) &&
    earlierOf(originOf(rules, later)).length > 0);

/** @type {(a: Change, b: Change) => number} */
const newestFirst = (a, b) => b.time - a.time || (a.verdict === b.verdict
  ? +(b.kind === "retracted") - +(a.kind === "retracted")
  : withinSecond(b.verdict, a.verdict));

/**
 * A correction lasts. Any other notice needs a verdict that counts.
 * @type {(page: Page, check: Check) => Change[]}
 */
function noticesOf(page, check) {
  const { rules } = page;
  const versions = versionsOf(page, check).filter(check.isShown);
  const current = onTodaysText(rules, check.joint)
    .filter((each) => versions.includes(each));
  const explained = current.map((each) => firstKept(rules, each));
  const changes = [...new Set(versions.map((each) => firstKept(rules, each)))]
    .flatMap((each) => changeOf(page, each, check.joint) ?? [])
    .filter(({ kind, verdict }) =>
      kind === "error" || explained.includes(verdict));
  const retractions = versions.flatMap((each) => retractionOf(page, each))
    .sort(newestFirst)
    .filter((each, at, all) =>
      at === all.findIndex((it) => rules.isSameTeam(it.verdict, each.verdict)))
    .filter((each) => !isRestored(page, check, each) &&
      current.some((it) => rules.isSameTeam(it, each.verdict)));
  /** @param {SignedRecord} verdict */
  const isGone = (verdict) => !current.some((it) =>
    rules.isSameTeam(it, verdict) &&
    rules.bodyOf(it)?.rating === rules.bodyOf(verdict)?.rating);
  return [
    ...changes,
    ...retractions.map((it) => ({ ...it, before: it.before.filter(isGone) })),
  ].sort(newestFirst);
}

/** @type {(page: Page) => Check} */
const ownCheck = ({ joint, lead, verdicts }) =>
  ({ joint, lead, isShown: (verdict) => verdicts.includes(verdict) });

/**
 * The verdict whose retraction has left the check without a rating.
 * @type {(page: Page) => SignedRecord | undefined}
 */
export function retractedVerdict(page) {
  const check = ownCheck(page);
  const { standing, isWithdrawn, reasonsForNone } =
    headlineOf(page.rules, page.joint);
  if (standing !== "none" || isWithdrawn || reasonsForNone[0] !== "retracted") {
    return undefined;
  }
  return versionsOf(page, check).filter(check.isShown)
    .flatMap((each) => retractionOf(page, each)).sort(newestFirst)[0]?.verdict;
}

/** @type {(page: Page, part: SignedRecord) => Change[]} */
function noticesOfPart(page, part) {
  const { rules, setting } = page;
  const joint = jointOf(rules, part);
  const [lead] = possibleLeads(rules, joint, setting.desk);
  /** @param {SignedRecord} verdict */
  const isShown = (verdict) => mustBeShown(rules, verdict);
  return noticesOf(page, { joint, lead, isShown });
}

/** @type {(page: Page, verdict: SignedRecord) => Item[]} */
export function changeInVerdict(page, verdict) {
  const change = changeOf(page, verdict);
  if (!change) {
    return [];
  }
  const { line, note, isSure } = change;
  return isSure ? [line, signed(note)] : [optional(line)];
}

/** @type {(page: Page) => Item} */
function concurrentNotice(page) {
  const current = onTodaysText(page.rules, page.joint);
  const versions = page.verdicts
    .filter((each) => (page.lead ? each === page.lead : current.includes(each)))
    .map((each) => concurrentVersions(page, each))
    .find(({ length }) => length > 0);
  return versions &&
    page.say(versions.length === 2 ? "versions.pair" : "versions.several",
      { name: page.deskName(versions[0]) });
}

/**
 * The first notices, as far as there is room.
 * @param {Page} page
 * @param {Change[]} notices
 * @param {number} max
 * @param {(change: Change) => string[]} linesOf
 * @returns {Item[]}
 */
function itemsOf(page, notices, max, linesOf) {
  const { rules, say } = page;
  /** @param {SignedRecord} verdict */
  function was(verdict) {
    const rating = say(`rating.${rules.bodyOf(verdict)?.rating}`);
    const name = signed(wordOf(rules, verdict) ?? rating);
    return say("change.was", { name });
  }
  let sureCount = 0;
  return notices.flatMap((change, at) => {
    if (sureCount === max) return [];
    const isDue = change.isSure && at < max;
    const lines = linesOf(change).filter(tidy);
    const ratings = change.before.map(was);
    const isRatingDue = change.isBeforeSure && !page.mayBeCut;
    const options = [
      ...(ratings.length > 0 ? [[...lines, ratings]] : []),
      ...(ratings.length > 0 && isRatingDue ? [] : [lines]),
      ...(isDue ? [] : [[]]),
    ];
    sureCount += +change.isSure;
    return { options: options.map((each) => ({ lines: each })) };
  });
}

/** @type {(page: Page, part: SignedRecord) => Item[]} */
export const changesInPart = (page, part) => itemsOf(
  page, noticesOfPart(page, part), SHARED_NOTICES_MAX,
  ({ line, verdict, note }) =>
    [`${line} · ${page.deskName(verdict)}`, excerpt(note, NOTE_MAX)]);

/**
 * The newest correction of the parts, or else their newest notice.
 * @type {(page: Page) => Item}
 */
function noticeOfParts(page) {
  const { rules, claim, say } = page;
  const all = partsOf(rules, claim).flatMap((it) => noticesOfPart(page, it));
  const corrections = all.filter(({ kind }) => kind === "error");
  const first = corrections.length > 0 ? corrections : all;
  const since = Math.max(0, ...first
    .filter(({ isSure }) => isSure).map(({ time }) => time));
  const { isCut } = surveyParts(rules, claim);
  const lines = (isCut ? all : first.filter(({ time }) => time >= since))
    .map(({ line }) => `${line} · ${link("#parts", say("change.of-part"))}`);
  return since > 0 && !isCut ? required(lines) : optional(lines);
}

/**
 * Only the room knows what a version without its words has said.
 * @type {(page: Page) => Item}
 */
function untoldNotice(page) {
  const { rules, say, verdicts } = page;
  const later = verdicts.flatMap((each) => rules.versionsAfter(each))
    .map(({ id }) => id);
  const lacksWords = verdicts.flatMap(earlierOf).concat(later)
    .some((id) => !page.held([id]).some((each) => rules.bodyOf(each)));
  return lacksWords &&
    optional(["error", "changed"].map((kind) => say(`change.untold.${kind}`)));
}

/** @type {(page: Page) => Item[]} */
export function changesAtTop(page) {
  const { rules, say, article, lead, joint } = page;
  const notices = noticesOf(page, ownCheck(page));
  const max = article || lead || joint.own ? NOTICES_MAX : SHARED_NOTICES_MAX;
  const more = link("#history", say("change.more"));
  const hasMore = notices.filter(({ isSure }) => isSure).length > max;
  /** @param {Change} change */
  function linesOf({ line, verdict, note }) {
    const desk = link(`#${idOf(verdict)}`, page.deskName(verdict));
    return article && rules.isSameTeam(verdict, article)
      ? [line, signed(note)]
      : [`${line} · ${desk}`, excerpt(note, NOTE_MAX)];
  }
  return [
    !article && concurrentNotice(page),
    ...itemsOf(page, notices, max, linesOf),
    notices.length > max && (hasMore ? more : optional(more)),
    untoldNotice(page),
    noticeOfParts(page),
  ];
}

/**
 * The notes that stand above the page's article.
 * @param {Page} page
 */
export const notesAtTop = (page) => (page.article
  ? noticesOf(page, ownCheck(page)).slice(0, NOTICES_MAX).map((it) => it.note)
  : []);
