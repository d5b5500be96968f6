// SPDX-License-Identifier: Apache-2.0
//
// Finds the forms in which people and addresses write a name.
// formats/quote/alike.c has the same rule, and its reasons.
import { INVISIBLE, UNSPACED, foldCase } from "./phrases.js";

/**
 * @typedef {{code: string, start: number, end: number, beginsWord: boolean,
 *   beginsPart: boolean, isCapital: boolean}} Letter
 * @typedef {{end: number, hasWords: boolean, isSplit?: boolean,
 *   isChanged?: boolean, hasStem?: boolean}} Match
 * @typedef {{name: Letter[], words: Letter[][], hasWords: boolean}} Order
 */

const LONG_NAME = 5;
const ENDING_MAX = 3;
const STEM_MIN = 3;
const MIDDLE_NAME_MAX = 12;
const PREFIX_MAX = 2;

const SKIPPED = new RegExp(`[${INVISIBLE}]|(?=[\\0-\\u08ff])\\p{M}`, "u");
const ALONE = new RegExp(`[${UNSPACED}]`, "u");
const LETTER = /[\p{Alphabetic}\p{Nd}\p{M}]/u;
const DIGIT = /\p{Nd}/u;
const VOWEL = /[aeiouyаеиоуыэюяіьαεηιουωσ]/u;
const PLAIN = new Map(
  "łl øo œo æa đd ðd ىي یي کك ةه".split(" ").map((pair) => [pair[0], pair[1]]),
);

// One character, or its bytes with escapes, which may have escapes themselves.
const ESCAPE = "%(?:25)*";
const MORE = `(?:${ESCAPE}[89abAB]\\p{AHex})`;
const CHARACTER = new RegExp(
  `${ESCAPE}(?:[0-7]\\p{AHex}|[cdCD]\\p{AHex}${MORE}|` +
    `[eE]\\p{AHex}${MORE}{2}|[fF]\\p{AHex}${MORE}{3})|[^]`,
  "gu",
);

/** @param {string} raw */
function decoded(raw) {
  if (raw[0] !== "%") return raw;
  try {
    return decodeURIComponent(raw.replace(/%(25)+(?=\w\w)/g, "%"));
  } catch {
    return "%";
  }
}

/** @type {(character: string) => string[]} */
const bare = (character) =>
  [...foldCase(character.normalize("NFKD"))]
    .filter((code) => !SKIPPED.test(code))
    .map((code) => PLAIN.get(code) ?? code);

/** @type {(text: string) => Letter[]} */
function lettersOf(text) {
  /** @type {Letter[]} */
  const letters = [];
  let [last, hasGap] = ["", true];
  for (const { 0: raw, index: start } of text.matchAll(CHARACTER)) {
    const [written, end] = [decoded(raw), start + raw.length];
    if (SKIPPED.test(written)) {
      const isAccent = !hasGap && /\p{M}/u.test(written);
      if (isAccent) letters[letters.length - 1].end = end;
      continue;
    }
    if (!LETTER.test(written)) {
      hasGap = true;
      continue;
    }
    const beginsWord = hasGap || ALONE.test(last + written);
    const [wasDigit, isDigit] = [DIGIT.test(last), DIGIT.test(written)];
    const changes = wasDigit !== isDigit ||
      (/\p{Lowercase}/u.test(last) && /\p{Uppercase}/u.test(written));
    const beginsPart = (beginsWord || changes) && !(wasDigit && isDigit);
    bare(written).forEach((code, i) => letters.push({
      code,
      start,
      end,
      isCapital: /\p{Uppercase}/u.test(written) && i === 0,
      beginsWord: beginsWord && i === 0,
      beginsPart: beginsPart && i === 0,
    }));
    [last, hasGap] = [written, letters.length === 0];
  }
  return letters;
}

/** @type {(letters: Letter[], at: number) => boolean} */
const isEdge = (letters, at) => letters[at]?.beginsPart ?? true;

/** @type {(letters: Letter[], at: number) => boolean} */
const standsForAccent = (letters, at) =>
  /^([aou]e|aa)$/.test(`${letters[at - 1]?.code}${letters[at]?.code}`);

/** @type {(text: Letter[], w: Letter[], i: number, at: number) => boolean} */
function changesVowel(text, word, i, at) {
  const ends = isEdge(text, at + 1) ||
    (VOWEL.test(text[at + 1].code) && isEdge(text, at + 2));
  return i + 1 === word.length && VOWEL.test(word[i].code) &&
    !isEdge(text, at) && VOWEL.test(text[at].code) &&
    (i >= STEM_MIN || (i + 1 === STEM_MIN && ends));
}

/** @type {(text: Letter[], word: Letter[], from: Match) => Match | null} */
function takeWord(text, word, from) {
  const mayLoseEnding = from.hasWords && isEdge(text, from.end);
  let { end, isSplit, isChanged } = from;
  for (const [i, { code }] of word.entries()) {
    if (i > 0 && code !== text[end]?.code && standsForAccent(text, end)) end++;
    const seen = text[end]?.code ?? "";
    if (seen !== code) {
      if (standsForAccent(word, i)) continue;
      const isInEnding =
        i >= STEM_MIN && i + 2 >= word.length && !DIGIT.test(code);
      isChanged = true;
      if (isInEnding && mayLoseEnding) {
        return { ...from, end, isSplit, isChanged, hasStem: true };
      }
      if (!changesVowel(text, word, i, end)) return null;
    }
    isSplit ||= i > 0 && isEdge(text, end);
    end++;
  }
  return { ...from, end, isSplit, isChanged };
}

/** @type {typeof takeWord} */
function takeLaterWord(text, word, from) {
  const maySkipWord = isEdge(text, from.end) && !from.isChanged;
  const last = from.end + (maySkipWord ? MIDDLE_NAME_MAX : ENDING_MAX);
  let end = from.end + 1;
  while (end <= last && !isEdge(text, end)) end++;
  return takeWord(text, word, from) ??
    (end <= last ? takeWord(text, word, { ...from, end }) : null);
}

/** @type {(text: Letter[], order: Order, at: number) => Match | null} */
function takeName(text, { words, hasWords }, at) {
  let match = takeWord(text, words[0], { end: at, hasWords });
  for (let i = 1; match && i < words.length; i++) {
    match = takeLaterWord(text, words[i], match);
  }
  return match;
}

/** @type {(text: Letter[], at: number) => boolean} */
function beginsName(text, at) {
  const most = /[\u0590-\u06ff]/.test(text[at].code) ? PREFIX_MAX : 0;
  return text.slice(Math.max(at - most, 0), at + 1)
    .some((letter) => letter.beginsPart);
}

/** @type {(text: Letter[], name: Letter[], at: number, m: Match) => boolean} */
function fits(text, name, at, { end, isSplit, isChanged, hasStem }) {
  const begins = beginsName(text, at);
  let ending = 0;
  while (ending <= ENDING_MAX && !isEdge(text, end + ending)) ending++;
  if (hasStem) return !isSplit && ending <= ENDING_MAX;
  if (name.length >= LONG_NAME) return !isSplit || (begins && ending === 0);
  if (isSplit && !ALONE.test(name[0].code)) return false;
  if (DIGIT.test(name[name.length - 1].code)) return begins && ending === 0;
  if (name.length === LONG_NAME - 1 && !isChanged) {
    return begins || ending === 0;
  }
  if (name.length === STEM_MIN && text[at].isCapital) {
    return begins && ending <= ENDING_MAX;
  }
  return begins && ending < name.length && ending < ENDING_MAX;
}

/** @type {(name: Letter[]) => number} Where its last word begins; else 0. */
function surnameOf(name) {
  const at = name.findLastIndex((it) => it.beginsWord && it.beginsPart);
  return at < 0 || ALONE.test(name[at].code) ? 0 : at;
}

/** @type {(name: Letter[]) => Letter[]} Empty unless it has a middle name. */
function dropMiddle(name) {
  const surname = surnameOf(name);
  const second = name.findIndex((letter, i) => i > 0 && letter.beginsWord);
  return second > 0 && second < surname
    ? [...name.slice(0, second), ...name.slice(surname)]
    : [];
}

/** @type {(letters: Letter[]) => Letter[][]} */
function wordsOf(letters) {
  /** @type {Letter[][]} */
  const words = [];
  for (const [i, letter] of letters.entries()) {
    if (i === 0 || letter.beginsPart) words.push([]);
    words[words.length - 1].push(letter);
  }
  return words;
}

/**
 * The name's words, and the same with its last one first.
 * @type {(name: Letter[]) => Order[]}
 */
function ordersOf(name) {
  const surname = surnameOf(name);
  const hasWords = surname > 0;
  const firsts = name.length > 0 ? new Set([0, surname]) : [];
  return Array.from(firsts, (first) => ({
    name,
    hasWords,
    words: [name.slice(first), name.slice(0, first)].flatMap(wordsOf),
  }));
}

/** @type {(text: string, start: number) => number} */
function startOfWord(text, start) {
  if (start < 3 || text.endsWith("%20", start)) return start;
  const isHex = (/** @type {number} */ at) => /[\da-f]/i.test(text[at] ?? "");
  while (text[start] !== "%" && isHex(start - 1)) start--;
  return start;
}

/** @type {(text: string, all: Letter[], typed: string) => string[]} */
function formsOfOne(text, all, typed) {
  const name = lettersOf(typed);
  while (name.length > LONG_NAME && name[0].code === "0") name.shift();
  const orders = [name, dropMiddle(name)].flatMap(ordersOf);
  const forms = [];
  for (let at = 0, word = 0; at < all.length; at++) {
    if (all[at].beginsWord) word = at;
    const [match] = orders.flatMap((order) => {
      const found = takeName(all, order, at);
      return found && fits(all, order.name, at, found) ? [found] : [];
    });
    if (!match) continue;
    at = match.end - 1;
    while (all[at + 1]?.beginsWord === false) at++;
    forms.push(text.slice(startOfWord(text, all[word].start), all[at].end));
  }
  return forms;
}

/**
 * The whole words of a text that have a form of any of the names, each once.
 * @type {(text: string, names: string[]) => string[]}
 */
export function formsIn(text, names) {
  const all = lettersOf(names.length > 0 ? text : "");
  return [...new Set(names.flatMap((name) => formsOfOne(text, all, name)))];
}
