// SPDX-License-Identifier: Apache-2.0
//
// The text of an edited copy (records.md, 12.6): what is left of an original
// once words are blacked out.
import { isCutAt } from "../../verify/cut.js";
import { spansOf } from "./phrases.js";

/** @import { Quote } from "./drafts.js" */
/** @typedef {[start: number, end: number]} Span */

// Always as long, so that it doesn't tell how long the words were.
export const BAR = "█████";

// A letter or digit of a script that puts spaces after its names.
const UNSPACED = ["Han", "Hira", "Kana", "Hang", "Thai", "Laoo", "Khmr", "Mymr"]
  .map((script) => `\\p{scx=${script}}`)
  .join("");
const LETTER = `(?:(?![${UNSPACED}])[\\p{L}\\p{N}\\p{M}])`;
const IN_LETTERS = `(?<=${LETTER})${LETTER}`;
const IN_WORD = new RegExp(
  `${IN_LETTERS}|(?<=\\p{N})[.,]\\p{N}|(?<=\\p{N}[.,])\\p{N}`,
  "uy",
);

const MAIL = /[\p{L}\p{N}._%+'-]{1,64}@[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+/gu;
// Seven or more digits, with a few spaces or signs between them.
const PHONE = /\(?\+?\p{Nd}(?:[\p{Zs}\p{Pd}\p{Cf}()./]{0,3}\p{Nd}){6,30}/gu;
const NO_PHONE = [
  /^\(?(?:\d\d?[./-] ?\d\d?[./-] ?(?:19|20)\d\d)(?:\D+\d\d?)?$/, // A date.
  /^\(?(?:19|20)\d\d[./-]\d\d?[./-]\d\d?(?:\D+\d\d?)?$/,
  /^\(?(?:19|20)\d\d\D+(?:19|20)\d\d$/, // Two years.
  /^\(?[1-9](?:[\s.]\d{3}){2}$|^\(?[1-9][\d\s.]*000[\s.]?000$/, // An amount.
];

/** @type {(text: string, at: number) => boolean} */
function isInWord(text, at) {
  IN_WORD.lastIndex = at;
  const isInPair = (text.codePointAt(at - 1) ?? 0) > 0xffff;
  return isInPair || IN_WORD.test(text);
}

/** @type {(span: Span, cuts: (at: number) => boolean) => Span} */
function widened([start, end], cuts) {
  while (cuts(start)) start--;
  while (cuts(end)) end++;
  return [start, end];
}

/** @type {(text: string, span: Span) => Span} */
export const wholeWords = (text, span) =>
  widened(span, (at) => isInWord(text, at));

/**
 * A copy has nothing around its quote, so nobody could tell later that
 * "5 million" was cut out of "25 million", or "We can" out of "We can't".
 * @type {(text: string, span: Span) => Span}
 */
export const wholeQuote = (text, span) =>
  widened(span, (at) => isInWord(text, at) || isCutAt(text, at));

/** @type {(text: string, pattern: RegExp) => Span[]} */
const matches = (text, pattern) =>
  Array.from(text.matchAll(pattern), (hit) =>
    [hit.index, hit.index + hit[0].length]);

/** @type {(a: Span, b: Span) => boolean} */
export const overlap = (a, b) => a[0] < b[1] && b[0] < a[1];

/** @type {(text: string, bars: Span[], part: Span) => string} */
function masked(text, bars, part) {
  let [at, shown] = [part[0], ""];
  for (const [start, end] of bars.filter((bar) => overlap(bar, part))) {
    shown += text.slice(at, start) + BAR;
    at = end;
  }
  return shown + text.slice(at, part[1]);
}

/** @type {(text: string, hidden: string[]) => string} */
export const blackOut = (text, hidden) =>
  masked(text, spansOf(text, hidden), [0, text.length]);

/**
 * An address is searched without its escapes.
 * @type {(typed: string) => string}
 */
function unescaped(typed) {
  try {
    return decodeURI(typed);
  } catch {
    return typed;
  }
}

/** @type {(typed: string, hidden: string[]) => string} */
export function blackOutAddress(typed, hidden) {
  const plain = unescaped(typed);
  return blackOut(spansOf(plain, hidden).length > 0 ? plain : typed, hidden);
}

/**
 * A span as a quote of the blacked-out text, with all the rest around it.
 * @type {(text: string, hidden: string[], span: Span) =>
 *   Quote & {prefix: string, suffix: string}}
 */
export function quoteOf(text, hidden, span) {
  const bars = spansOf(text, hidden);
  const cut = bars.filter((bar) => overlap(bar, span));
  const start = Math.min(span[0], cut[0]?.[0] ?? Infinity);
  const end = Math.max(span[1], cut.at(-1)?.[1] ?? 0);
  return {
    prefix: masked(text, bars, [0, start]),
    exact: masked(text, bars, [start, end]),
    suffix: masked(text, bars, [end, text.length]),
  };
}

/**
 * A text without its strokes, and where each position of that is in the text.
 * @type {(text: string) => [string, (at: number) => number]}
 */
function withoutStrokes(text) {
  if (!text.includes("\u0336")) return [text, (at) => at];
  const kept = Array.from(text.matchAll(/[^\u0336]/g), ({ index }) => index);
  return [text.replaceAll("\u0336", ""), (at) => kept[at] ?? text.length];
}

/**
 * What looks like a phone number or a mail address.
 * @type {(text: string) => Span[]}
 */
export function contactsIn(text) {
  const [plain, place] = withoutStrokes(text);
  const mails = plain.includes("@") ? matches(plain, MAIL) : [];
  const phones = matches(plain, PHONE).filter((span) =>
    !NO_PHONE.some((other) => other.test(plain.slice(...span))));
  return [...mails, ...phones]
    .map(([begin, end]) => wholeWords(text, [place(begin), place(end)]))
    .sort((a, b) => a[0] - b[0] || b[1] - a[1])
    .filter((span, i, all) => i === 0 || span[1] > all[i - 1][1]);
}
