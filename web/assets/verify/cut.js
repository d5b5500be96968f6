// SPDX-License-Identifier: Apache-2.0
//
// Where a quote is in a text, and whether it begins or ends inside a word or a
// number. formats/quote/cut.c has the same rule.

// From the combining accents to Sinhala, all scripts set words apart.
const LETTER = /\p{Cased}|(?=[\u0300-\u0dff])[\p{L}\p{M}]/u.source;
const ENDS_IN_LETTER = new RegExp(`(${LETTER})$`, "u");
const BEGINS_WITH_LETTER = new RegExp(`^(${LETTER})`, "u");

/** @type {(text: string, at: number) => boolean} */
function isCutAt(text, at) {
  const before = text.slice(Math.max(at - 4, 0), at);
  const after = text.slice(at, at + 4);
  /** @type {(end: RegExp, start: RegExp) => boolean} */
  const has = (end, start) => end.test(before) && start.test(after);
  if (has(ENDS_IN_LETTER, BEGINS_WITH_LETTER)) {
    return !has(/\p{Lowercase}$/u, /^\p{Uppercase}/u);
  }
  return has(/\p{Nd}$/u, /^[.,]?\p{Nd}/u) || has(/\p{Nd}[.,]$/u, /^\p{Nd}/u);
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
