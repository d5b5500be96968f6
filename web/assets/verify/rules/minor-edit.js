// SPDX-License-Identifier: Apache-2.0
//
// Edits that a desk has marked as minor (records.md, 12.12). As
// protocol/rules/minor_edit.c.

import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const { minorEditOf, restsOn, supersedes } = RELATION;
// Not \p{Nd}, which grows with each version of Unicode.
const ZEROS = [
  0x0030, 0x0660, 0x06f0, 0x07c0, 0x0966, 0x09e6, 0x0a66, 0x0ae6, 0x0b66,
  0x0be6, 0x0c66, 0x0ce6, 0x0d66, 0x0de6, 0x0e50, 0x0ed0, 0x0f20, 0x1040,
  0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0,
  0x1c40, 0x1c50, 0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0,
  0xff10,
];
const DIGITS = ZEROS
  .map((zero) => [zero, zero + 9].map((c) => String.fromCharCode(c)).join("-"))
  .join("") + "²³¹¼½¾〇一二三四五六七八九";
const NUMBER = new RegExp(`(?:[.,\u2212-]?[${DIGITS}])+`, "g");

/** @type {(a?: string, b?: string) => boolean} */
export const haveSameNumbers = (a = "", b = "") =>
  `${a.match(NUMBER)?.join(" ")}` === `${b.match(NUMBER)?.join(" ")}`;

/**
 * The record that one names as mended, unless their texts contradict that.
 * @param {Rules} rules
 * @param {SignedRecord} record
 * @param {string[]} equal Fields that must stay as they are,
 * @param {string[]} numbered and those that must keep their numbers.
 */
function mendedBy(rules, record, equal, numbered) {
  const earlier = rules.proof.records.get(named(record, minorEditOf)[0]);

  if (earlier?.kind !== record.kind) return undefined;
  /** @type {(Record<string, any> | undefined)[]} */
  const [now, then] = [record, earlier].map((each) => rules.bodyOf(each));
  const isMinor = !now || !then ||
    (equal.every((key) => now[key] === then[key]) &&
      numbered.every((key) => haveSameNumbers(now[key], then[key])));

  return isMinor && rules.isSameTeam(record, earlier) ? earlier : undefined;
}

/**
 * The version of which a verdict is a minor edit, be they public or not.
 * @type {(rules: Rules, verdict: SignedRecord) => SignedRecord | undefined}
 */
export function beforeMinorEdit(rules, verdict) {
  const ids = named(verdict, supersedes);
  const last = verdict.kind === KIND.verdict && mendedBy(
    rules, verdict, ["rating", "label", "published"], ["headline", "rationale"],
  );

  if (!last || !ids.includes(last.id)) return undefined;
  const others = ids
    .filter((id) => id !== last.id && !named(last, supersedes).includes(id))
    .flatMap((id) => rules.proof.records.get(id) ?? []);
  const isMinor = named(verdict, restsOn)[0] === named(last, restsOn)[0] &&
    (!rules.isRetracted(last) || rules.isRetracted(verdict) ||
      rules.isBlackedOut(last)) &&
    others.every((other) =>
      rules.isWaiting(other) || named(other, minorEditOf).includes(last.id));

  return isMinor ? last : undefined;
}

/**
 * The wording that came before a claim's minor edits; it may be the claim.
 * @type {(rules: Rules, claim: SignedRecord) => SignedRecord}
 */
export function unmended(rules, claim) {
  const earlier = mendedBy(rules, claim, ["speaker", "said"], ["text"]);

  return earlier ? unmended(rules, earlier) : claim;
}
