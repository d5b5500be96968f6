// SPDX-License-Identifier: Apache-2.0
//
// Whether a rating for one text of a claim holds for another (records.md, 9.6).
// As protocol/rules/same_words.c.

/** @param {string} text */
const compared = (text) => text
  .replace(/[\t\n\p{Zs}]+/gu, " ")
  .replace(/^ | $/g, "")
  .replace(/(?<![.\u06d4\u0964\u3002] ?) ?[.\u06d4\u0964\u3002]$/, "")
  .replace(/[\u00ab\u00bb\u201c-\u201f\u300c\u300d]/g, "\"")
  .replace(/([\d\u00bc-\u00be]?)['\u2018-\u201b\u300e\u300f]/g,
    (_, digit) => (digit ? `${digit}'` : "\""));

/** @type {(a?: string, b?: string) => boolean} False if one is missing. */
export const haveSameWords = (a, b) =>
  !!a && !!b && compared(a) === compared(b);
