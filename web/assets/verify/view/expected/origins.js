// SPDX-License-Identifier: Apache-2.0
//
// What sources rest on, and the notices of stale verdicts (records.md, 9.8).
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { subjectOf } from "../../rules/counting.js";
import { newestCopyOf, wasPublic } from "../../rules/publication.js";
import { signed } from "./page.js";
import { retractionsOf } from "./page-notices.js";
import { placeLink } from "./places.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, List, Page } from "./page.js" */

const DOUBTS =
  ["withdrawn", "page-retracted", "quote-gone", "withdrawn-elsewhere"];

/**
 * @param {Page} page
 * @param {SignedRecord} source
 */
export function tracesOn(page, source) {
  const { rules } = page;
  return rules.repliesTo(source.id, KIND.carry)
    .filter((each) => rules.isAccepted(each) || rules.isSameTeam(each, source))
    .filter((each) => page.speaks(each))
    .flatMap((trace) => page.held(named(trace, RELATION.restsOn).slice(0, 1))
      .filter(({ kind }) => kind === KIND.source)
      .map((basis) => ({ trace, basis })));
}

/** @type {(page: Page, source: SignedRecord) => List} */
export function traces(page, source) {
  const { rules, say } = page;
  const parts = tracesOn(page, source).map(({ trace, basis }) => {
    const name = page.speaks(basis)
      ? placeLink(page, rules.bodyOf(basis) ?? {})
      : say("origin.gone");
    const by = say("source.by", { name: page.deskName(trace) });
    const items = [
      `${say("origin.rests")} ${name} · ${by}`,
      signed(rules.bodyOf(trace)?.note),
    ];
    const isOptional = !basis.body || page.mayBeCut;
    return { id: idOf(trace), isOptional, items };
  });
  return { parts };
}

/** @type {(page: Page, verdict: SignedRecord) => boolean} */
function restsOnWithdrawn(page, verdict) {
  const { cites, capture, restsOn } = RELATION;
  const reached = new Set([verdict]);
  for (const record of reached) {
    const ids = [cites, capture, restsOn].flatMap((r) => named(record, r));
    page.held(ids).forEach((each) => reached.add(each));
    tracesOn(page, record).forEach(({ basis }) => reached.add(basis));
  }
  return [...reached].some((each) =>
    each.kind !== KIND.verdict && !page.rules.isUpheld(each));
}

/**
 * Its desk's other sources on the same claim with the same evidence.
 * @type {(page: Page, source: SignedRecord) => SignedRecord[]}
 */
export function otherVersions({ rules }, source) {
  /** @param {SignedRecord} record */
  function evidenceOf(record) {
    const body = rules.bodyOf(record) ?? {};
    const { exact = "" } = body.textQuote ?? body;
    return JSON.stringify([body.stance, exact, body.capture ?? body.url]);
  }
  return rules.repliesTo(subjectOf(source) ?? "", KIND.source).filter((other) =>
    other !== source && rules.isSameTeam(other, source) &&
    rules.bodyOf(other) && evidenceOf(other) === evidenceOf(source));
}

/**
 * The earlier version whose retraction a source has missed.
 * @type {(page: Page, source: SignedRecord) => SignedRecord | undefined}
 */
function missedVersionOf({ rules }, source) {
  const retraction = rules.retractionOf(source);
  const id = retraction && subjectOf(retraction);

  return id && id !== source.id ? rules.proof.records.get(id) : undefined;
}

/** @type {(page: Page, source: SignedRecord) => SignedRecord[]} */
export const editsOf = (page, source) =>
  page.rules.naming(source.id, KIND.source).filter((edit) =>
    named(edit, RELATION.editOf).includes(source.id) &&
    page.rules.isSameTeam(edit, source) && wasPublic(page.rules, edit) &&
    !missedVersionOf(page, edit));

/** @type {(page: Page, source: SignedRecord) => SignedRecord | undefined} */
function nextVersionOf(page, source) {
  const { rules } = page;
  if (rules.isBlackedOut(source)) {
    return [newestCopyOf(rules, source)].find((copy) => copy !== source);
  }
  if (!rules.isRetracted(source)) return undefined;
  return missedVersionOf(page, source) ?? editsOf(page, source).at(0) ??
    otherVersions(page, source).find((other) => page.speaks(other));
}

/** @type {typeof nextVersionOf} */
export function successorOf(page, source) {
  const next = nextVersionOf(page, source);
  return next && (successorOf(page, next) ?? next);
}

/**
 * An older room's proof has all sources only of its own claims.
 * @type {(page: Page, source: SignedRecord) => boolean}
 */
const lacksSuccessor = (page, source) =>
  page.joint.claims.some(({ id }) => id === subjectOf(source)) &&
  !successorOf(page, source);

/** @type {(page: Page, verdict: SignedRecord) => SignedRecord[]} */
function surelyReached(page, verdict) {
  const bases = page.held(named(verdict, RELATION.restsOn).slice(0, 1));
  const cited = [verdict, ...bases].flatMap((v) => named(v, RELATION.cites));
  const reached = new Set(page.held(cited));
  for (const source of reached) {
    if (page.speaks(source) && !page.mayBeCut) {
      tracesOn(page, source).forEach(({ basis }) => reached.add(basis));
    }
  }
  return [...reached].filter((each) => page.joint.verdicts.includes(verdict) &&
    each.kind === KIND.source && page.rules.bodyOf(each));
}

/**
 * A proof has no newer copies and no other checks, so it confirms only a
 * withdrawal, and a notice that a page was retracted.
 * @type {(page: Page, verdict: SignedRecord) => Item}
 */
export function staleNotice(page, verdict) {
  const { rules } = page;
  const sources = surelyReached(page, verdict);
  if (sources.some((it) => rules.isWithdrawn(it) && lacksSuccessor(page, it))) {
    return page.say("stale.withdrawn");
  }
  const notices = sources.filter((each) => page.speaks(each))
    .flatMap((each) => retractionsOf(page, each, verdict));
  const isDue = notices.some((each) => each.time > verdict.time &&
    [RELATION.editOf, RELATION.editedFrom]
      .every((relation) => named(each, relation).length === 0));
  const options = DOUBTS.slice(0, isDue ? 2 : undefined).map((doubt) => {
    const isProved = doubt === "withdrawn"
      ? restsOnWithdrawn(page, verdict)
      : doubt === "page-retracted" && notices.length > 0;
    const lines = [page.say(`stale.${doubt}`)];
    return isProved ? { lines } : { lines, gap: "stale" };
  });
  const none = isDue ? [] : [{ lines: [] }];
  return { options: [...options, ...none], record: idOf(verdict) };
}
