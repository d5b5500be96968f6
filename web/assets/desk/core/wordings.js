// SPDX-License-Identifier: Apache-2.0
//
// The wordings of one check: claims that signed links join with "replaces".
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { expect } from "./error.js";
import { checkEntry, recordOf } from "./evidence.js";
import { hex } from "./input.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */

/**
 * The new and the old wording of a link; fewer for any other link.
 * @param {SignedRecord} link
 */
export const endsOf = (link) =>
  [RELATION.on, RELATION.replaces].flatMap((r) => named(link, r).slice(0, 1));

/**
 * The ids, in hex, of a claim and of all that the links join to it.
 * @param {string} claim In hex.
 * @param {Json[]} links The node's "rewordings".
 */
export function wordingsOf(claim, links) {
  const records = links.map(checkEntry).map(recordOf);
  expect(records.every((r) => r.kind === KIND.link && endsOf(r).length === 2));
  const found = new Set([claim]);
  // The set grows while it is read.
  for (const id of found) {
    for (const ends of records.map(endsOf)) {
      if (ends.includes(id)) ends.forEach((end) => found.add(end));
    }
  }
  return found;
}

/**
 * The ids, in hex, of the wordings that end in the same one as a chain's claim.
 * Two wordings that replace one are two checks.
 * @type {(chain: Json) => string[]}
 */
export function sameBranch(chain) {
  const parts = [chain, ...chain.joined];
  const next = new Map(parts.map((it) => [it.claim.record.id, it.replaced_by]));
  /** @param {Json} part */
  function endOf(part) {
    const way = new Set([part.claim.record.id]);
    // The set grows while it is read.
    for (const id of way) way.add(next.get(id) ?? id);
    return [...way].pop();
  }
  return parts.filter((part) => endOf(part) === endOf(chain))
    .map((part) => recordOf(part.claim.record).id);
}

/**
 * The parts of a chain that are about the check itself, the claim first.
 * @type {(chain: Json) => Json[]}
 */
export function ownParts(chain) {
  /** @param {Json} part */
  const idIn = (part) => recordOf(part.claim.record).id;
  const wordings = wordingsOf(idIn(chain), chain.rewordings);
  return [chain, ...chain.joined].filter((part) => wordings.has(idIn(part)));
}

/** @param {Json} item Of a chain. */
export const isLive = ({ record: { state } }) =>
  state.stands && !state.retraction && state.body === "held";

/** @type {(chain: Json, isOurs: (item: Json) => boolean) => Json[]} */
export const ownReplacements = ({ links }, isOurs) =>
  links.filter((/** @type {Json} */ link) =>
    link.relation === "replaces" && isOurs(link) && isLive(link));

/** @type {(all: Json[], id: string) => string} A circle ends, too. */
const newestWording = (all, id) =>
  all.reduce(
    (at) => all.find(({ claim }) => claim.record.id === at)?.replaced_by ?? at,
    id,
  );

/**
 * The evidence on another desk's claim, in all its wordings, if the desk has
 * put this claim in its place. A chain has only the links of one wording; for
 * a later one, the superseded verdict shows the way.
 * @type {(chain: Json, isOurs: (item: Json) => boolean) => Json[]}
 */
export function takenOver(chain, isOurs) {
  if (!isOurs(chain.claim)) return [];
  /** @type {Json[]} */
  const all = chain.joined.filter((/** @type {Json} */ e) => !isOurs(e.claim));
  const ours = ownParts(chain).flatMap((e) => e.verdicts).filter(isOurs);
  const superseded = all.length === 0 ? [] : ours.flatMap(({ record }) =>
    named(recordOf(record), RELATION.supersedes));
  /** @param {Json} verdict */
  const isSuperseded = ({ record }) => superseded.includes(hex(record.id));
  const ends = [
    ...ownReplacements(chain, isOurs).map(({ other }) => other),
    ...all.filter((e) => e.verdicts.some(isSuperseded))
      .map(({ claim }) => claim.record),
  ].map(({ id }) => newestWording(all, id));
  return all.filter(({ claim }) =>
    ends.includes(newestWording(all, claim.record.id)));
}
