// SPDX-License-Identifier: Apache-2.0
//
// Where a quote is in a text, and whether it begins or ends inside a word or a
// number. formats/quote/cut.c has the same rule.

// From the combining accents to Sinhala, all scripts set words apart.
const LETTER = /\p{Cased}|(?=[\u0300-\u0dff])[\p{L}\p{M}]/u.source;
const NUMERAL = "[\\p{Nd}〇零一二两兩三四五六七八九十百千万萬亿億兆]";
const RAISED = "[⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻]";
const GROUP_GAP = "[ '\u00a0\u2009\u2019\u202f]";

/** A sign that makes one word or number of what is left and right of it. */
const JOINS = [
  [NUMERAL, "", NUMERAL],
  [`\\p{Nd}|${RAISED}`, "", RAISED],
  [`(^|(?!${LETTER})[^\\p{Nd}%$£€])[-\u2013\u2212]`, "", "\\p{Nd}"],
  ["\\p{Nd}", "[.,]", "\\p{Nd}"],
  ["(^|\\P{Nd})\\p{Nd}{1,3}", GROUP_GAP, "\\p{Nd}{3}(?!\\p{Nd})"],
  [`(${LETTER})`, "-", `(${LETTER})`],
  ["[nN]", "['\u2019]", "[tT]"],
];

/** @type {(text: string, at: number) => boolean} */
export function isCutAt(text, at) {
  const before = text.slice(Math.max(at - 10, 0), at);
  const after = text.slice(at, at + 10);
  /** @type {(end: string, start: string) => boolean} */
  const has = (end, start) => new RegExp(`(${end})$`, "u").test(before) &&
    new RegExp(`^(${start})`, "u").test(after);
  if (has(LETTER, LETTER)) return !has("\\p{Lowercase}", "\\p{Uppercase}");
  return JOINS.some(([left, sign, right]) =>
    has(left + sign, right) || has(left, sign + right));
}

/**
 * Without a span unless the words are in the text exactly once.
 * @param {string} text
 * @param {Record<string, string>} quote Has exact, and maybe prefix and suffix.
 * @returns {{span?: [number, number], isCut: boolean}}
 */
export function locate(text, { prefix = "", exact, suffix = "" }) {
  const words = prefix + exact + suffix;
  const at = text.indexOf(words);
  if (at < 0 || text.includes(words, at + 1)) {
    return { span: undefined, isCut: false };
  }
  const start = at + prefix.length;
  const end = start + exact.length;
  const isCut = isCutAt(text, start) || isCutAt(text, end);
  return { span: [start, end], isCut };
}
