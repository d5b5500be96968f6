// SPDX-License-Identifier: Apache-2.0
//
// Each record of a proof as plain data, with all that the rules say of it.
import { isMalformed } from "./body.js";
import { remembered } from "./collections.js";
import { formatId, idOf } from "./id.js";
import { KIND, kindName } from "./kinds.js";
import { memberName, profileOf, wordOf } from "./rules/names.js";
import { originOf, publicTimeOf, wasPublic } from "./rules/publication.js";

/** @import { SignedRecord } from "./record.js" */
/** @import { Author, Team } from "./rules/authority.js" */
/** @import { Rules } from "./rules/counting.js" */
/** @typedef {ReturnType<typeof entriesOf>[number]} Entry */

/**
 * @param {Rules} rules
 * @param {SignedRecord} verdict
 */
const judgeVerdict = (rules, verdict) => ({
  word: wordOf(rules, verdict),
  signoffs: rules.signoffsOf(verdict),
  signoffsNeeded: rules.authorOf(verdict)?.signoffs ?? 0,
  isPublished: rules.isPublished(verdict),
  publicSince: wasPublic(rules, verdict) ? publicTimeOf(rules, verdict) : null,
  origin: idOf(originOf(rules, verdict)),
  isSuperseded: rules.isSuperseded(verdict),
  isUnderReview: rules.isUnderReview(verdict),
  isCurrent: rules.isCurrent(verdict),
});

/** @param {Rules} rules */
export function entriesOf(rules) {
  const describeTeam = remembered((/** @type {Team} */ team) => ({
    id: formatId("team", team.id),
    isCounted: !rules.uncounted.has(team.id),
    ...profileOf(rules, team),
  }));
  const describeAuthor = remembered((/** @type {Author} */ author) => ({
    key: formatId("key", author.key),
    role: author.isRoot ? "root" : author.role,
    name: memberName(rules, author),
  }));
  return [...rules.proof.records.values()].map((record) => {
    const author = rules.authorOf(record);
    const isVerdict = record.kind === KIND.verdict;
    return {
      id: idOf(record),
      kind: kindName(record.kind),
      time: record.time,
      state: rules.stateOf(record),
      team: author && describeTeam(author.team),
      author: author && describeAuthor(author),
      body: rules.bodyOf(record),
      isMalformed: isMalformed(record),
      isRetracted: rules.isRetracted(record),
      isBlackedOut: rules.isBlackedOut(record),
      verdict: isVerdict ? judgeVerdict(rules, record) : undefined,
    };
  });
}
