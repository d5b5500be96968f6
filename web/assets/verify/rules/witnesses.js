// SPDX-License-Identifier: Apache-2.0
//
// Who else had a record and by when, and two histories (records.md, 14).
import { indexBy } from "../collections.js";
import { formatId, idOf } from "../id.js";
import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";
import { extrasOf } from "../proof.js";
import { readReceipt } from "../receipt.js";
import { unlessRefused } from "../refusal.js";
import { subjectOf } from "./counting.js";
import { profileOf } from "./names.js";

/** @import { Receipt } from "../receipt.js" */
/** @import { SignedRecord } from "../record.js" */
/** @import { Team } from "./authority.js" */
/** @import { Rules } from "./counting.js" */

/**
 * @typedef {object} Witness
 * @property {"sound" | "former" | "stamp" | "clock" | "own" | "unknown"} state
 * @property {string} sort
 * @property {string} node
 * @property {number} time
 * @property {string} [team]
 * @property {string} [name] The team's, or the authority's.
 *
 * @typedef {object} Witnessed
 * @property {string} id
 * @property {number} time The record's own.
 * @property {Witness[]} witnesses Those that vouch first, and each by time.
 * @property {"older" | "late"} [dating]
 * @property {boolean} needsStamp It would be late without its unchecked stamps.
 */

const [HOUR, DAY] = [3600, 86400];

/** @param {Witness} witness */
export const vouches = ({ state }) =>
  ["sound", "former", "stamp"].includes(state);

/** @type {(rules: Rules, team: Team | undefined, node: string) =>
 *   SignedRecord[]} */
const desksNaming = (rules, team, node) =>
  rules.naming(team?.id ?? "", KIND.desk).filter((desk) =>
    rules.authorOf(desk)?.team === team && rules.stateOf(desk) === "stands" &&
    rules.bodyOf(desk)?.node.toLowerCase() === node);

/** @type {(rules: Rules, desk: SignedRecord) => boolean} */
function isCurrent(rules, desk) {
  const author = rules.authorOf(desk);
  return rules.isUpheld(desk) && (!!author?.isRoot || !author?.kept);
}

/** @type {(rules: Rules, receipt: Receipt, record: SignedRecord) => Witness} */
function judge(rules, { desk, node, sort, time, received, stamp }, record) {
  if (stamp) {
    return { state: "stamp", sort, node, ...stamp };
  }
  const given = rules.proof.records.get(desk);
  const by = given && rules.authorOf(given)?.team;
  const desks = desksNaming(rules, by, node);
  const team = given && desks.includes(given) ? by : undefined;
  const facts = {
    sort, node, time,
    team: team && formatId("team", team.id),
    name: team && profileOf(rules, team).name,
  };
  const own = desksNaming(rules, rules.authorOf(record)?.team, node);
  if (own.some((naming) => naming.time <= time)) {
    return { state: "own", ...facts };
  }
  if (!team) {
    return { state: "unknown", ...facts };
  }
  if (time + HOUR < record.time || time > received + HOUR) {
    return { state: "clock", ...facts };
  }
  const isFormer = !desks.some((each) => isCurrent(rules, each));
  return { state: isFormer ? "former" : "sound", ...facts };
}

/** @type {(rules: Rules, record: SignedRecord, all: Witness[]) =>
 *   Witnessed["dating"]} */
export function datingOf(rules, record, all) {
  const sound = all.filter(vouches);
  const isWarned = all.some((each) => (vouches(each) || each.state === "own") &&
    each.sort === "new" && record.time + DAY < each.time);
  const wasDraft = record.kind === KIND.verdict &&
    named(record, RELATION.heldFor).length > 0;
  if (wasDraft && sound.some(({ sort, state }) =>
    sort === "released" && !(isWarned && state === "stamp"))) {
    return undefined;
  }
  const first = sound.reduce((min, { time }) => Math.min(min, time), Infinity);
  if (isWarned && record.time + DAY < first) {
    return "late";
  }
  const capturedAt = rules.bodyOf(record)?.capturedAt ?? Infinity;
  const isOlder = Math.min(record.time, capturedAt) + DAY < first;
  return sound.length > 0 && isOlder ? "older" : undefined;
}

/** @param {Rules} rules */
export function witnessesOf(rules) {
  const items = extrasOf(rules.proof, "receipt");
  const receipts =
    items.flatMap((item) => unlessRefused(() => readReceipt(item)) ?? []);
  const naming = indexBy(receipts, ({ ids }) => ids);
  /** @type {Witnessed[]} */
  const witnessed = [...rules.proof.records.values()]
    .filter(({ kind }) => kind === KIND.verdict || kind === KIND.capture)
    .filter(({ id }) => naming(id).length > 0)
    .map((record) => {
      const witnesses = naming(record.id)
        .map((receipt) => judge(rules, receipt, record))
        .sort((a, b) => +vouches(b) - +vouches(a) || a.time - b.time);
      const dating = datingOf(rules, record, witnesses);
      const checked = witnesses.filter(({ state }) => state !== "stamp");
      const needsStamp =
        dating !== "late" && datingOf(rules, record, checked) === "late";
      const { time } = record;
      return { id: idOf(record), time, witnesses, dating, needsStamp };
    });
  return { witnessed, forgedCount: items.length - receipts.length };
}

/**
 * The verdicts that are another history of one, if they are on another branch
 * of its log. A proof shows that only of those with the same seq.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord[]}
 */
export function rivalsOf(rules, verdict) {
  /** @param {SignedRecord} each */
  const ratingOf = (each) =>
    rules.stateOf(each) === "stands" && rules.isPublished(each) &&
    rules.bodyOf(each)?.rating;
  /** @type {(a: SignedRecord, b: SignedRecord) => boolean} */
  const corrects = (a, b) => named(a, RELATION.supersedes).includes(b.id);
  const rating = ratingOf(verdict);
  return (rating ? rules.repliesTo(subjectOf(verdict) ?? "", KIND.verdict) : [])
    .filter((other) => other.auth === verdict.auth)
    .filter((other) => (ratingOf(other) || rating) !== rating)
    .filter((other) => !corrects(other, verdict) && !corrects(verdict, other));
}

/**
 * The ids of the verdicts of which the proof itself shows two histories.
 * @param {Rules} rules
 */
export function historiesOf(rules) {
  const { records } = rules.proof;
  /** @param {SignedRecord} verdict */
  const isPlanned = ({ prev }) =>
    prev.some((id) => records.get(id)?.kind === KIND.schedule);
  return [...records.values()]
    .filter((each) => each.kind === KIND.verdict && !isPlanned(each))
    .filter((verdict) => rivalsOf(rules, verdict)
      .some((other) => other.seq === verdict.seq && !isPlanned(other)))
    .map(idOf);
}
