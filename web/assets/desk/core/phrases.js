// SPDX-License-Identifier: Apache-2.0
//
// Finds whole words, whatever capitals and signs are between them.
// formats/quote/phrases.c has the same rule.

/** @typedef {[start: number, end: number]} Span */
/**
 * A text's folded words, and where each begins and ends in the text.
 * @typedef {{text: string, starts: Map<number, number>,
 *   ends: Map<number, number>}} Spelling
 */

/** The scripts that have no spaces between words, for a class of a pattern. */
export const UNSPACED = "\\u0e00-\\u109f\\u1780-\\u17ff\\u3001-\\u9fff" +
  "\\u{20000}-\\u{3ffff}";
export const INVISIBLE = "\\p{Default_Ignorable_Code_Point}\\u0640";

// Korean puts no space between a name and its ending.
const ALONE = `[${UNSPACED}\\u1100-\\u11ff\\uac00-\\ud7a3]`;
const LETTER = "(?![\\u02b9-\\u02bc])[\\p{Alphabetic}\\p{Nd}\\p{M}]";
const WORD = new RegExp(
  `%20|(?=${ALONE})${LETTER}\\p{M}*|` +
    `${LETTER}(?:(?!${ALONE})(?:${LETTER}|[${INVISIBLE}])){0,2000}`,
  "gu",
);
const DROPPED = new RegExp(`\\u0336|[${INVISIBLE}]`, "gu");

/** @param {string} text */
export const foldCase = (text) =>
  text.toLowerCase().toUpperCase().toLowerCase().replaceAll("ς", "σ");

/** @param {string} word */
function fold(word) {
  const plain = word
    .replace(DROPPED, "")
    .replaceAll("İ", "i")
    .replace(/[\u0132\u0133\ufb00-\uffef]/g, (form) => form.normalize("NFKD"));
  return foldCase(plain).normalize("NFD");
}

/**
 * Words have a space between them, but digits have none.
 * @type {(text: string) => Spelling}
 */
function spell(text) {
  /** @type {Spelling} */
  const spelling = { text: "", starts: new Map(), ends: new Map() };
  let last = "";
  for (const { 0: written, index } of text.matchAll(WORD)) {
    const word = written === "%20" ? "" : fold(written);
    if (!word) continue;
    if (last && !/\d\d/.test(last.slice(-1) + word[0])) spelling.text += " ";
    spelling.starts.set(spelling.text.length, index);
    spelling.text += word;
    spelling.ends.set(spelling.text.length, index + written.length);
    last = word;
  }
  return spelling;
}

/** @type {(text: string, part: string) => number[]} */
function indexesOf(text, part) {
  const all = [];
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
    all.push(at);
  }
  return all;
}

/**
 * Signs at the ends of the typed words, as in "+44", are taken along.
 * @type {(text: string, spelling: Spelling, typed: string) => Span[]}
 */
function spansOfOne(text, { text: spelt, starts, ends }, typed) {
  const phrase = spell(typed);
  if (!phrase.text) {
    return indexesOf(text, typed).map((at) => [at, at + typed.length]);
  }
  const before = typed.slice(0, phrase.starts.get(0));
  const after = typed.slice(phrase.ends.get(phrase.text.length));
  return indexesOf(spelt, phrase.text).flatMap((at) => {
    const [start, end] = [starts.get(at), ends.get(at + phrase.text.length)];
    if (start === undefined || end === undefined) return [];
    /** @type {Span} */
    const span = [
      text.endsWith(before, start) ? start - before.length : start,
      text.startsWith(after, end) ? end + after.length : end,
    ];
    return [span];
  });
}

/**
 * Wherever a text has any of these words, in order and without overlaps.
 * @type {(text: string, hidden: string[]) => Span[]}
 */
export function spansOf(text, hidden) {
  const phrases = hidden.map((words) => words.trim()).filter(Boolean);
  const spelling = spell(phrases.length > 0 ? text : "");
  const all = phrases
    .flatMap((words) => spansOfOne(text, spelling, words))
    .sort((a, b) => a[0] - b[0]);
  /** @type {Span[]} */
  const merged = [];
  for (const span of all) {
    const last = merged.at(-1);
    if (last && span[0] <= last[1]) last[1] = Math.max(last[1], span[1]);
    else merged.push(span);
  }
  return merged;
}
