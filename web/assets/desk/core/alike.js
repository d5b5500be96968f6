// SPDX-License-Identifier: Apache-2.0
//
// Finds the forms in which people and addresses write a name.
// formats/quote/alike.c has the same rule, and its reasons.
import { INVISIBLE, UNSPACED, foldCase } from "./phrases.js";

/**
 * @typedef {{code: string, start: number, end: number, beginsWord: boolean,
 *   beginsPart: boolean}} Letter
 * @typedef {{end: number, isSplit: boolean, isChanged: boolean}} Match
 */

const LONG_NAME = 5;
const ENDING_MAX = 3;
const PREFIX_MAX = 2;

const SKIPPED = new RegExp(`[${INVISIBLE}]|(?=[\\0-\\u08ff])\\p{M}`, "u");
const ALONE = new RegExp(`[${UNSPACED}]`, "u");
const LETTER = /[\p{Alphabetic}\p{Nd}\p{M}]/u;
const DIGIT = /\p{Nd}/u;
const VOWEL = /[aeiouyаеиоуыэюяіьαεηιουωσ]/u;
const PLAIN = new Map(
  "łl øo œo æa đd ðd ىي یي کك ةه".split(" ").map((pair) => [pair[0], pair[1]]),
);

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
  for (const { 0: written, index: start } of text.matchAll(/[^]/gu)) {
    const end = start + written.length;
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
const isUmlautE = (letters, at) =>
  letters[at]?.code === "e" && ["a", "o", "u"].includes(letters[at - 1]?.code);

/** @type {(text: Letter[], word: Letter[], from: Match) => Match | null} */
function takeWord(text, word, { end, isSplit, isChanged }) {
  for (const [i, { code }] of word.entries()) {
    if (i > 0 && code !== "e" && isUmlautE(text, end)) end++;
    const seen = text[end]?.code ?? "";
    if (seen !== code && isUmlautE(word, i)) continue;
    const mayChange = i + 1 === word.length && i >= ENDING_MAX &&
      VOWEL.test(code) && VOWEL.test(seen) && !isEdge(text, end);
    if (seen !== code && !mayChange) return null;
    isChanged ||= seen !== code;
    isSplit ||= i > 0 && isEdge(text, end);
    end++;
  }
  return { end, isSplit, isChanged };
}

/** @type {typeof takeWord} */
function takeLaterWord(text, word, from) {
  for (let end = from.end; end <= from.end + ENDING_MAX; end++) {
    const mayBegin = end === from.end || isEdge(text, end);
    const match = mayBegin && takeWord(text, word, { ...from, end });
    if (match) return match;
  }
  return null;
}

/** @type {(text: Letter[], words: Letter[][], at: number) => Match | null} */
function takeName(text, words, at) {
  const from = { end: at, isSplit: false, isChanged: false };
  let match = takeWord(text, words[0], from);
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
function fits(text, name, at, { end, isSplit, isChanged }) {
  const begins = beginsName(text, at);
  let ending = 0;
  while (ending <= ENDING_MAX && !isEdge(text, end + ending)) ending++;
  if (name.length >= LONG_NAME) return !isSplit || (begins && ending === 0);
  if (isSplit && !ALONE.test(name[0].code)) return false;
  if (DIGIT.test(name[name.length - 1].code)) return begins && ending === 0;
  if (name.length === LONG_NAME - 1 && !isChanged) {
    return begins || ending === 0;
  }
  return begins && ending < name.length && ending < ENDING_MAX;
}

/**
 * The name's words, and the same with its last one first.
 * @type {(name: Letter[]) => Letter[][][]}
 */
function ordersOf(name) {
  /** @type {Letter[][]} */
  const words = [];
  for (const [i, letter] of name.entries()) {
    if (i === 0 || letter.beginsPart) words.push([]);
    words[words.length - 1].push(letter);
  }
  const surname = words.findLastIndex(([first]) => first.beginsWord);
  if (surname <= 0 || ALONE.test(words[surname][0].code)) return [words];
  return [words, [...words.slice(surname), ...words.slice(0, surname)]];
}

/** @type {(text: string, all: Letter[], typed: string) => string[]} */
function formsOfOne(text, all, typed) {
  const name = lettersOf(typed);
  while (name.length > LONG_NAME && name[0].code === "0") name.shift();
  const orders = ordersOf(name);
  const forms = [];
  for (let at = 0, word = 0; name.length > 0 && at < all.length; at++) {
    if (all[at].beginsWord) word = at;
    const match = orders
      .map((words) => takeName(all, words, at))
      .find((each) => each && fits(all, name, at, each));
    if (!match) continue;
    at = match.end - 1;
    while (all[at + 1]?.beginsWord === false) at++;
    forms.push(text.slice(all[word].start, all[at].end));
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
