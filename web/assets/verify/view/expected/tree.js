// SPDX-License-Identifier: Apache-2.0
//
// Which sources may stand in a page's tree, and below which origin (records.md,
// 9.8). A source with two origins may stand below either, and either of two
// copies of one document may be the origin. So the tree is taken from the page,
// and put right where the proof doesn't allow it.
import { remembered } from "../../collections.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { sourcesOf } from "./citations.js";
import { captureOf } from "./evidence.js";
import { successorOf, tracesOn } from "./origins.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Page } from "./page.js" */
/**
 * @typedef {object} Entry
 * @property {SignedRecord} source
 * @property {boolean} isTraced It was entered for another claim.
 * @property {boolean} isShown
 * @property {boolean} isFolded
 * @property {SignedRecord} [origin] Below which it stands.
 */

/** @type {(page: Page, source: SignedRecord) => SignedRecord[]} */
const nextFrom = (page, source) => (page.speaks(source)
  ? tracesOn(page, source).map(({ basis }) => basis)
  : [successorOf(page, source) ?? []].flat());

/**
 * @param {SignedRecord[]} start
 * @param {(from: SignedRecord) => SignedRecord[]} next
 */
function reachedFrom(start, next) {
  const reached = new Set(start);
  for (const record of reached) {
    next(record).forEach((each) => reached.add(each));
  }
  return [...reached];
}

/**
 * The sources on the page's claims, those of the verdicts on which its verdicts
 * rest, and all to which these lead.
 * @param {Page} page
 */
export function reachedSources(page) {
  /** @type {(relation: number) => (from: SignedRecord) => SignedRecord[]} */
  const by = (relation) => (from) => page.held(named(from, relation));
  const cited = reachedFrom(page.joint.verdicts, by(RELATION.restsOn))
    .flatMap(by(RELATION.cites));
  const listed = page.joint.claims
    .flatMap(({ id }) => page.rules.repliesTo(id, KIND.source));
  const start = [...sourcesOf(page).keys(), ...listed, ...cited]
    .filter(({ kind }) => kind === KIND.source);
  return reachedFrom(start, (source) => nextFrom(page, source));
}

/** @type {(page: Page, a: SignedRecord, b: SignedRecord) => boolean} */
function isSameDocument(page, a, b) {
  const [first, second] = [a, b].map((source) => {
    const body = page.rules.bodyOf(source) ?? {};
    const { about } = captureOf(page, body);
    return [body.url ?? about.url, about.size > 0 && about.sha256];
  });
  return a === b || first.some((each, i) => each && each === second[i]);
}

/**
 * Returns a function that lists the origins below which a source may stand.
 * @type {(page: Page, all: SignedRecord[]) => (s: SignedRecord) => typeof all}
 */
function originFinder(page, all) {
  const next = remembered((/** @type {SignedRecord} */ source) =>
    nextFrom(page, source));
  const behind = remembered((/** @type {SignedRecord} */ source) =>
    reachedFrom(next(source), next));
  const ends = [...new Set(all.flatMap(next))].filter((end) =>
    page.speaks(end) && behind(end).every((it) => behind(it).includes(end)));
  return (source) => ends.filter((end) => end !== source &&
    behind(source).some((each) => isSameDocument(page, each, end)));
}

/**
 * Whether every room takes a source for the origin of those that lead to it: it
 * is in no circle, and is the only one with its document.
 * @type {(page: Page, all: SignedRecord[], end: SignedRecord) => boolean}
 */
const isSureOrigin = (page, all, end) => nextFrom(page, end).length === 0 &&
  !all.some((other) => other !== end && isSameDocument(page, other, end));

/**
 * The live sources that the page must have, and the others that it has.
 * @type {(page: Page, all: SignedRecord[]) => Entry[]}
 */
export function treeOf(page, all) {
  const positions = new Map(page.setting.positions.map((it) => [it.id, it]));
  const listed = sourcesOf(page);
  const originsOf = originFinder(page, all);
  /** @param {SignedRecord} source */
  const isDue = (source) => !listed.get(source)?.isOptional;
  const own = [...listed.keys()].filter(isDue);
  // A room follows only so many traces.
  const needed = new Set(
    page.mayBeCut ? own : reachedFrom(own, (it) => nextFrom(page, it)));
  const entries = all.filter((each) => page.speaks(each)).flatMap((source) => {
    const position = positions.get(idOf(source));
    return position || (needed.has(source) && isDue(source))
      ? { source, position, origins: originsOf(source) }
      : [];
  });
  // Only the first level has branches, which also ends circles.
  const tops = new Set(entries
    .filter(({ position }) => position && !position.parent)
    .map(({ source }) => source));
  return entries.map(({ source, position, origins }) => {
    const possible = origins.filter((each) => tops.has(each));
    return {
      source,
      isTraced: !listed.has(source),
      isShown: !!position,
      isFolded: !!position?.isFolded,
      origin: possible.find((each) => idOf(each) === position?.parent) ??
        possible.find((it) => !page.mayBeCut && isSureOrigin(page, all, it)),
    };
  });
}
