// SPDX-License-Identifier: Apache-2.0
//
// What a team's takedown covers of its own records (records.md, 14.5 and 15.2).
import { KIND, RELATION } from "../kinds.js";
import { subjectOf } from "./counting.js";
import { edgesOf } from "./joining.js";
import { wasPublic } from "./publication.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const WORDINGS_MAX = 256;

/** @type {(rules: Rules, decision: SignedRecord) => boolean} */
export const isInForce = (rules, decision) =>
  rules.isUpheld(decision) && rules.authorOf(decision)?.role === "editor";

/**
 * The links of a claim that have been public, by the team of both claims.
 * @param {Rules} rules
 * @param {string} id
 * @param {number} relation
 */
function ownEdges(rules, id, relation) {
  const claim = rules.proof.records.get(id);
  return edgesOf(rules, id, [relation]).filter(({ link, other }) =>
    claim?.kind === KIND.claim && wasPublic(rules, link) &&
    rules.isSameTeam(link, claim) && rules.isSameTeam(link, other));
}

/**
 * A record and, for a claim, the wordings that are taken down with it.
 * @type {(rules: Rules, first?: string) => Set<string>}
 */
export function wordingsOf(rules, first) {
  const ids = new Set(first ? [first] : []);
  for (const id of ids) {
    const apart = new Set(ownEdges(rules, id, RELATION.apart)
      .filter(({ link }) => isInForce(rules, link)).map(({ other }) => other));
    for (const { other } of ownEdges(rules, id, RELATION.replaces)) {
      if (ids.size < WORDINGS_MAX && !apart.has(other)) {
        ids.add(other.id);
      }
    }
  }
  return ids;
}

/**
 * Whether a record's own team has taken it down, or the claim that it is on.
 * @type {(rules: Rules, record: SignedRecord) => boolean}
 */
export const isTakenDown = (rules, record) =>
  [record.id, ...wordingsOf(rules, subjectOf(record))]
    .flatMap((id) => rules.repliesTo(id, KIND.takedown))
    .some((each) => rules.isSameTeam(each, record) && isInForce(rules, each));
