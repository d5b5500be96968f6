// SPDX-License-Identifier: Apache-2.0
//
// The lines of the tree of sources.
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { subjectOf } from "../../rules/counting.js";
import { wasPublic } from "../../rules/publication.js";
import { FOLD, FOLD_END } from "../shown.js";
import { sourcesOf } from "./citations.js";
import { captureOf, evidence } from "./evidence.js";
import { objections } from "./objections.js";
import { editsOf, otherVersions, successorOf, traces } from "./origins.js";
import { anyOf, join, optional, required, signed, siteOf } from "./page.js";
import { pageNotices } from "./page-notices.js";
import { placeLink } from "./places.js";
import { quoteAt } from "./quote.js";
import { reachedSources, treeOf } from "./tree.js";
import { witnesses } from "./witnesses.js";

/** @import { Body } from "../../body.js" */
/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, List, Page, Part } from "./page.js" */
/** @import { Entry } from "./tree.js" */

const CITING_MAX = 3;

/** @type {(page: Page, entry: Entry, hasBranch: boolean) => string} */
function title(page, { source, isTraced }, hasBranch) {
  const body = page.rules.bodyOf(source) ?? {};
  const stance = isTraced ? "context" : body.stance;
  const isOrigin = stance === "context" && hasBranch;
  const { published } = captureOf(page, body).about;
  return join([
    page.say(isOrigin ? "tree.origin" : `stance.${stance}`),
    placeLink(page, body),
    published && `· ${page.date(published)}`,
  ]);
}

/**
 * Who cites a source, in the order of the verdicts, and who has added it.
 * @type {(page: Page, source: SignedRecord, citing: SignedRecord[]) =>
 *   string[]}
 */
function creditLines(page, source, citing) {
  const { rules, say, current, article } = page;
  const desks = citing.filter((each, i) =>
    citing.findIndex((other) => rules.isSameTeam(other, each)) === i);
  const listed = current.length > 1 ? desks.slice(0, CITING_MAX) : [];
  const names = join([...listed.map((each) => page.deskName(each)),
    desks.length > CITING_MAX && "…"], ", ");
  const isUncited = current.length === 1 && citing.length === 0 &&
    named(current[0], RELATION.cites).length > 0;
  const isNamed = [...listed, ...article ? [article] : []]
    .some((each) => rules.isSameTeam(each, source));
  return [
    ...(isUncited ? [say("tree.uncited")] : []),
    ...(names ? [`${say("tree.cited-by")} ${names}`] : []),
    ...(isNamed ? [] : [say("tree.by", { name: page.deskName(source) })]),
  ];
}

/** @type {(page: Page, source: SignedRecord) => Item} */
function credits(page, source) {
  /** @param {(cited: SignedRecord) => boolean} isMeant */
  const linesFor = (isMeant) => creditLines(page, source, page.current
    .filter((each) => page.held(named(each, RELATION.cites)).some(isMeant)));
  const lines =
    linesFor((cited) => [cited, successorOf(page, cited)].includes(source));
  // A room follows only so many successors.
  return page.mayBeCut
    ? anyOf(lines, linesFor((cited) => cited === source))
    : required(...lines);
}

/**
 * Rooms of earlier releases lack the link.
 * @type {(page: Page, source: SignedRecord) => Item}
 */
function citedLink(page, source) {
  const body = page.rules.bodyOf(source) ?? {};
  return !!(body.url ?? captureOf(page, body).about.url) &&
    optional(page.roomLink("cited/", page.say("cited.title")));
}

/** @param {Body} [body] */
const isBareLink = ({ url, capture, exact, textQuote } = {}) =>
  !!url && !capture && !(textQuote?.exact ?? exact);

/** @type {(page: Page, source: SignedRecord) => Item[]} */
function ownDetails(page, source) {
  const body = page.rules.bodyOf(source) ?? {};
  return [
    signed(body.note),
    quoteAt(page, source, 0),
    witnesses(page, captureOf(page, body).record),
    evidence(page, source, body),
  ];
}

/** @type {(page: Page, source: SignedRecord) => Item[]} */
function tracesInFold(page, source) {
  const list = traces(page, source);
  const isDue = list.parts.some(({ isOptional }) => !isOptional);
  const write = isDue ? required : optional;
  return list.parts.length > 0
    ? [write(FOLD, page.say("tree.details")), list, write(FOLD_END)]
    : [];
}

/** @type {(page: Page, tree: Entry[], entry: Entry) => Part} */
function partOf(page, tree, entry) {
  const { source } = entry;
  const branch = tree.filter(({ origin }) => origin === source);
  const items = [
    title(page, entry, branch.some(({ isShown }) => isShown)),
    pageNotices(page, source),
    ...(entry.isTraced ? [] : ownDetails(page, source)),
    isBareLink(page.rules.bodyOf(source)) && page.say("tree.no-copy"),
    credits(page, source),
    citedLink(page, source),
    ...tracesInFold(page, source),
    ...objections(page, source),
    { parts: branch.map((each) => partOf(page, [], each)) },
  ];
  return { id: idOf(source), items };
}

/** @type {(page: Page, source: SignedRecord) => boolean} */
const mayHaveLaterVersion = (page, source) =>
  otherVersions(page, source).length + editsOf(page, source).length > 0 ||
  page.rules.repliesTo(subjectOf(source) ?? "", KIND.source)
    .some((other) =>
      !page.rules.bodyOf(other) && page.rules.isSameTeam(other, source));

/**
 * A room leaves one out if it hides a later version, which no proof shows.
 * @type {(page: Page, all: SignedRecord[]) => List}
 */
function withdrawn(page, all) {
  const { rules, say } = page;
  const parts = all.flatMap((source) => {
    const [body, retraction] =
      [rules.bodyOf(source), rules.retractionOf(source)];
    if (!body || !retraction || !rules.isWithdrawn(source) ||
      !wasPublic(rules, source) || successorOf(page, source)) {
      return [];
    }
    const site = siteOf(body.url ?? captureOf(page, body).about.url ?? "");
    const by = { name: page.deskName(source), date: page.day(retraction.time) };
    const items = [
      `${signed(site) || say("tree.unnamed")} ${say("tree.withdrawn", by)}`,
      signed(rules.bodyOf(retraction)?.reason),
    ];
    const isDue = sourcesOf(page).get(source)?.isOptional === false &&
      !mayHaveLaterVersion(page, source);
    const gap = isDue ? "withdrawn-unshown" : undefined;
    return { id: idOf(source), look: "struck", items, isOptional: true, gap };
  });
  return { parts };
}

/** @type {(page: Page, tree: Entry[], hasWithdrawn: boolean) => Item} */
function heading({ say, mayBeCut }, tree, hasWithdrawn) {
  const shown = tree.filter(({ isShown }) => isShown);
  const count = shown.length;
  if (count === 0) {
    return (hasWithdrawn || tree.length > 0) && say("claim.sources");
  }
  const line = count > 2 && shown.filter(({ origin }) => !origin).length === 1
    ? say("tree.one-origin", { count: count - 1 })
    : say("tree.count", { count });
  return required(mayBeCut ? [line, say("claim.sources")] : line);
}

/** @type {(page: Page) => Item[]} */
export function sources(page) {
  const all = reachedSources(page);
  const tree = treeOf(page, all);
  const struck = withdrawn(page, all);
  /** @param {boolean} isFolded */
  const list = (isFolded) => ({
    parts: tree.filter((each) => !each.origin && each.isFolded === isFolded)
      .map((each) => partOf(page, tree, each)),
  });
  const count = tree.filter(({ isFolded }) => isFolded).length;
  const hasWithdrawn = struck.parts.some(({ id }) =>
    page.setting.positions.some((each) => each.id === id));
  return [
    heading(page, tree, hasWithdrawn),
    list(false),
    ...(count > 0
      ? [FOLD, page.say("tree.more", { count }), list(true), FOLD_END]
      : []),
    struck,
    ...page.more(page.joint.claims.length),
  ];
}
