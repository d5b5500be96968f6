// SPDX-License-Identifier: Apache-2.0
//
// Which sources a claim's page has, and the lists of those that are cited.
import { mustBeShown, publishedVerdicts } from "../../headline.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { isArticleCopy } from "../../rules/article.js";
import { successorOf } from "./origins.js";
import { link, required } from "./page.js";
import { titleOf } from "./places.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { List, Page } from "./page.js" */

/**
 * The copies of a desk's article that have a newer one, and no objection.
 * @type {(page: Page, sources: SignedRecord[]) => SignedRecord[]}
 */
function outdatedCopies(page, sources) {
  const { rules } = page;
  const copies =
    sources.filter((each) => isArticleCopy(rules, each) && page.speaks(each));
  return copies.filter((copy) =>
    !rules.repliesTo(copy.id, KIND.challenge).some((c) => page.speaks(c)) &&
    copies.some((other) => rules.isSameTeam(other, copy) &&
      (other.time > copy.time ||
        (other.time === copy.time && other.seq > copy.seq))));
}

/** @type {(page: Page) => Map<SignedRecord, {isOptional: boolean}>} */
function findSources(page) {
  const { rules, joint: { claims } } = page;
  /** @param {SignedRecord[]} verdicts */
  const citedBy = (verdicts) =>
    page.held(verdicts.flatMap((each) => named(each, RELATION.cites)));
  const verdicts = publishedVerdicts(rules, claims);
  const needed = new Set([
    ...claims.flatMap(({ id }) => rules.repliesTo(id, KIND.source)),
    ...citedBy(verdicts.filter((each) => mustBeShown(rules, each))),
  ]);
  const all = [...new Set([...needed, ...citedBy(verdicts)])];
  outdatedCopies(page, all).forEach((copy) => needed.delete(copy));
  return new Map(all
    .filter((each) => each.kind === KIND.source && rules.bodyOf(each))
    .map((source) => [source, { isOptional: !needed.has(source) }]));
}

/** @type {WeakMap<Page, ReturnType<typeof findSources>>} */
const known = new WeakMap();

/** @param {Page} page */
export function sourcesOf(page) {
  const found = known.get(page) ?? findSources(page);
  known.set(page, found);
  return found;
}

/** @type {(page: Page, citing: SignedRecord) => List} */
export function citations(page, citing) {
  const { rules, say } = page;
  const all = sourcesOf(page);
  const cited = page.held(named(citing, RELATION.cites));
  const parts = cited.filter((source) => all.has(source)).map((source) => {
    const id = idOf(source);
    const body = rules.bodyOf(source) ?? {};
    // A room may hide the next version.
    const gone = successorOf(page, source)
      ? ["source.edited", "source.withdrawn"]
      : ["source.withdrawn"];
    const line = page.speaks(source)
      ? `${say(`stance.${body.stance}`)} ${link(`#${id}`, titleOf(page, body))}`
      : required(gone.map((key) => say(key)));
    return { id, items: [line], ...all.get(source) };
  });
  return { parts };
}
