// SPDX-License-Identifier: Apache-2.0
//
// The notices of corrections and updates, as in web/pages/changes.c.
import { mustBeShown } from "../../headline.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { wasGone } from "../../rules/article.js";
import { subjectOf } from "../../rules/counting.js";
import { firstKept, originOf, publicTimeOf } from "../../rules/publication.js";
import { tidy } from "../shown.js";
import { onTodaysText } from "./lead.js";
import { excerpt, link, optional, required, signed } from "./page.js";
import { concurrentVersions } from "./versions.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Page } from "./page.js" */
/**
 * It is not sure if the room may hide the version that it has changed.
 * @typedef {{line: string, note: string, isSure: boolean}} Change
 */

const NOTE_MAX = 200;
const NOTICES_MAX = 3;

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
  const ancestors = older.flatMap((each) => named(each, RELATION.supersedes));
  return older.filter(({ id }) => !ancestors.includes(id)).some((each) =>
    (subjectOf(each) === subjectOf(verdict) && !wasGone(rules, each)) ||
    findingOf(each) !== findingOf(verdict));
}

/** @type {(page: Page, latest: SignedRecord) => Change | undefined} */
export function changeOf(page, latest) {
  const { rules, say } = page;
  const verdict = firstKept(rules, latest);
  const { cause, what = "" } = rules.bodyOf(verdict)?.change ?? {};
  const ids = named(verdict, RELATION.supersedes);
  const words = say(`change.${cause ?? "changed"}`);
  const line = `${words} ${page.day(publicTimeOf(rules, verdict))}`;
  if (ids.length === 0) {
    return undefined;
  }
  if (cause) {
    return { line, note: what, isSure: true };
  }
  const older = page.held(ids).filter((each) =>
    each.kind === KIND.verdict && rules.isPublished(each) &&
    !rules.isWaiting(each) &&
    originOf(rules, each) !== originOf(rules, verdict) &&
    page.joint.claims.some(({ id }) => id === subjectOf(each)));
  const shown = older.filter((each) => mustBeShown(rules, each));
  const isSure = changesFinding(page, verdict, shown);
  return older.length > 0 ? { line, note: "", isSure } : undefined;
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

/** @type {(page: Page, verdicts: SignedRecord[]) => Item} */
function concurrentNotice(page, verdicts) {
  const versions = verdicts.map((each) => concurrentVersions(page, each))
    .find(({ length }) => length > 0);
  return versions &&
    page.say(versions.length === 2 ? "versions.pair" : "versions.several",
      { name: page.deskName(versions[0]) });
}

/** @type {(page: Page, verdict: SignedRecord, change: Change) => string[]} */
function linesAtTop(page, verdict, change) {
  const desk = link(`#${idOf(verdict)}`, page.deskName(verdict));
  return [`${change.line} · ${desk}`, excerpt(change.note, NOTE_MAX)]
    .filter(tidy);
}

/** @type {(page: Page) => Item[]} */
export function changesAtTop(page) {
  if (page.article) {
    return changeInVerdict(page, page.article);
  }
  const current = onTodaysText(page.rules, page.joint);
  const verdicts = page.lead
    ? [page.lead]
    : page.verdicts.filter((each) => current.includes(each));
  /** @type {Item[]} */
  const items = [];
  let sureCount = 0;
  for (const verdict of verdicts) {
    const change = sureCount < NOTICES_MAX && changeOf(page, verdict);
    if (change) {
      const isDue = change.isSure && items.length < NOTICES_MAX;
      const lines = linesAtTop(page, verdict, change);
      items.push(isDue ? required(...lines) : optional(...lines));
      sureCount += +change.isSure;
    }
  }
  return [concurrentNotice(page, verdicts), ...items];
}
