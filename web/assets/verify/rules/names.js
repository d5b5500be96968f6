// SPDX-License-Identifier: Apache-2.0
//
// What teams and members are called (records.md, 6.1 and 12.4).
import { fieldsOf } from "../body.js";
import { toUtf8 } from "../bytes.js";
import { byId } from "../collections.js";
import { KIND, RATINGS, RELATION } from "../kinds.js";
import { named } from "../payload.js";
import { originOf } from "./publication.js";

/** @import { Body } from "../body.js" */
/** @import { SignedRecord } from "../record.js" */
/** @import { Author, Team } from "./authority.js" */
/** @import { Rules } from "./counting.js" */

/**
 * The standing records of a kind in a grant's log, the newest last.
 * @type {(rules: Rules, grant: SignedRecord, kind: number) => SignedRecord[]}
 */
const inLog = (rules, { id }, kind) =>
  rules
    .naming(id, kind)
    .filter((each) => each.auth === id && rules.stateOf(each) === "stands")
    .sort((a, b) => Number(BigInt(a.seq) - BigInt(b.seq)) || byId(a, b));

/**
 * What a team's found record and profiles say, the latest last.
 * @type {(rules: Rules, team: Team, time?: number) => Body[]}
 */
export function profilesOf(rules, { roots }, time = Infinity) {
  const later = roots
    .flatMap((root) => inLog(rules, root, KIND.profile))
    .filter((profile) => profile.time <= time);
  return [roots[0], ...later].map((each) => fieldsOf(each) ?? {});
}

/** @type {(words: object, unset?: number) => Record<string, string>} */
const without = (words, unset = 0) => Object.fromEntries(Object.entries(words)
  .filter(([rating]) => !(unset >> RATINGS.indexOf(rating) + 2 & 1)));

/**
 * A team's name, and its own words for ratings.
 * @param {Rules} rules
 * @param {Team} team
 * @param {number} [time] As they were then.
 * @returns {{name?: string, words: Record<string, string>}}
 */
export function profileOf(rules, team, time) {
  const profiles = profilesOf(rules, team, time);
  return {
    name: profiles.findLast((profile) => profile.name)?.name,
    words: profiles.reduce(
      (all, { words, unset }) => ({ ...without(all, unset), ...words }), {}),
  };
}

/**
 * A verdict's own word for its rating, else its team's word at the time.
 * @type {(rules: Rules, verdict: SignedRecord) => string | undefined}
 */
export function wordOf(rules, verdict) {
  const { label, rating } = rules.bodyOf(verdict) ?? {};
  const team = rules.authorOf(verdict)?.team;
  const { time } = originOf(rules, verdict);
  return label ?? (team && profileOf(rules, team, time).words[rating]);
}

/** @type {(rules: Rules, author: Author) => string | undefined} */
export function memberName(rules, { grant, isRoot }) {
  const given = isRoot ? undefined : fieldsOf(grant)?.name;
  if (isRoot || (given && named(grant, RELATION.heldFor).length > 0)) {
    return given;
  }
  const byline = inLog(rules, grant, KIND.byline).at(-1);
  const chosen = byline && !rules.isRetracted(byline) && fieldsOf(byline)?.name;
  return chosen && toUtf8(chosen).length <= 256 ? chosen : given;
}
