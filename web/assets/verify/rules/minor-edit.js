// SPDX-License-Identifier: Apache-2.0
//
// Edits that a desk has marked as minor (records.md, 12.12). As
// protocol/rules/minor_edit.c.

import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const { minorEditOf, on, restsOn, supersedes } = RELATION;
// Not \p{Nd}, which grows with each version of Unicode.
const ZEROS = [
  0x0030, 0x0660, 0x06f0, 0x07c0, 0x0966, 0x09e6, 0x0a66, 0x0ae6, 0x0b66,
  0x0be6, 0x0c66, 0x0ce6, 0x0d66, 0x0de6, 0x0e50, 0x0ed0, 0x0f20, 0x1040,
  0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0,
  0x1c40, 0x1c50, 0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0,
  0xff10, 0x1e950,
];
const DIGITS = ZEROS
  .map((zero) => String.fromCodePoint(zero, 0x2d, zero + 9))
  .join("") + "²³¹⁰⁴-⁹¼½¾⅐-⅞$%¢£¥\u066a‰％\u20a0-\u20cf" +
  "〇零一二两兩三四五六七八九十百千万萬亿億兆";
const SIGNS = ".,\u2013\u2212\u066b\u066c\uff0d\uff0e-";
const NUMBER = new RegExp(`(?:[${SIGNS}]?[${DIGITS}][A-Za-z]*)+`, "gu");

/** @type {(a?: string, b?: string) => boolean} */
const haveSameNumbers = (a = "", b = "") =>
  `${a.match(NUMBER)?.join(" ")}` === `${b.match(NUMBER)?.join(" ")}`;

/**
 * What a minor edit keeps, by kind: fields, and the numbers in further ones.
 * @type {Record<number, string[][]>}
 */
const KEPT = {
  [KIND.claim]: [["speaker", "said"], ["text"]],
  [KIND.verdict]: [["rating", "label", "published"], ["headline", "rationale"]],
};

/**
 * The name of a field that makes an edit more than minor.
 * @param {number} kind That of a claim or a verdict.
 * @param {Record<string, any>} now
 * @param {Record<string, any>} then
 */
export const obstacleOf = (kind, now, then) =>
  KEPT[kind][0].find((key) => now[key] !== then[key]) ??
  KEPT[kind][1].find((key) => !haveSameNumbers(now[key], then[key]));

/**
 * True also if one of them can't be read.
 * @type {(rules: Rules, kind: number, both: SignedRecord[]) => boolean}
 */
function allowMinor(rules, kind, both) {
  const [now, then] = both.map((each) =>
    each?.kind === kind && rules.bodyOf(each));

  return !now || !then || !obstacleOf(kind, now, then);
}

/**
 * The record that one names as mended, unless their texts contradict that.
 * @type {(rules: Rules, record: SignedRecord) => SignedRecord | undefined}
 */
export function mendedBy(rules, record) {
  const earlier = rules.proof.records.get(named(record, minorEditOf)[0]);

  return earlier?.kind === record.kind &&
    allowMinor(rules, Number(record.kind), [record, earlier])
    ? earlier
    : undefined;
}

/**
 * The version of which a verdict is a minor edit, be they public or not.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
export function beforeMinorEdit(rules, verdict) {
  const ids = named(verdict, supersedes);
  const last = verdict.kind === KIND.verdict && mendedBy(rules, verdict);

  if (!last || !ids.includes(last.id) || !rules.isSameTeam(verdict, last)) {
    return undefined;
  }
  const others = ids
    .filter((id) => id !== last.id && !named(last, supersedes).includes(id))
    .flatMap((id) => rules.proof.records.get(id) ?? []);
  const claims = [verdict, last]
    .flatMap((each) => rules.proof.records.get(named(each, on)[0]) ?? []);
  const isMinor = allowMinor(rules, KIND.claim, claims) &&
    named(verdict, restsOn)[0] === named(last, restsOn)[0] &&
    (!rules.isRetracted(last) || rules.isRetracted(verdict) ||
      rules.isBlackedOut(last)) &&
    others.every((other) =>
      rules.isWaiting(other) || named(other, minorEditOf).includes(last.id));

  return isMinor ? last : undefined;
}
