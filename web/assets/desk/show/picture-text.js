// SPDX-License-Identifier: Apache-2.0
//
// The text that the node has read in a picture, as wording for a claim, and the
// phone numbers and mail addresses in it.
import { BAR, contactsIn, overlap } from "../core/blackout.js";
import { fill, h, tame } from "../page/dom.js";
import { t } from "../page/words.js";

/** @import { Choices } from "./copy.js" */
/**
 * @typedef {{gap: string, text: string, left: number, top: number,
 *   right: number, bottom: number}} Word
 */

// The width and height of a picture, in the unit of a word's edges.
const SIDE = 10_000;
// Of a word's box. A hand rarely draws exactly around it.
const HIDDEN_SHARE_MIN = 0.85;
// Around a line, as a share of its height. Boxes end where the ink does.
const MARGIN = 0.25;

/** @type {(word: Word, areas: number[][]) => boolean} */
const isCovered = (word, areas) =>
  areas.some(([left, top, right, bottom]) =>
    left * SIDE < word.right && word.left < right * SIDE &&
    top * SIDE < word.bottom && word.top < bottom * SIDE);

/**
 * One bar stands for all words in a row that an area touches.
 * @type {(words: Word[], areas: number[][]) => string[]}
 */
const linesOf = (words, areas) =>
  words
    .map((word) => word.gap + (isCovered(word, areas) ? BAR : word.text))
    .join("")
    .replace(new RegExp(`${BAR}( ?${BAR})+`, "g"), BAR)
    .split("\n");

/**
 * What must also leave a wording that the member has changed: each covered
 * passage, and its names and numbers singly.
 * @type {(words: Word[], areas: number[][]) => string[]}
 */
const coveredIn = (words, areas) =>
  words
    .map((word) => isCovered(word, areas) ? word.gap + word.text : "\n")
    .join("")
    .split("\n")
    .flatMap((run) => [run, ...run.match(/[\p{Lu}\p{N}@]\S\S+/gu) ?? []])
    .map((passage) => passage.replace(/^[\s\p{P}]+|[\s\p{P}]+$/gu, ""))
    .filter(Boolean);

/**
 * A word that an area only touches may still be legible.
 * @type {(word: Word, areas: number[][]) => boolean}
 */
function isHidden({ left, top, right, bottom }, areas) {
  /** @type {(from: number, to: number, min: number, max: number) => number} */
  const share = (from, to, min, max) =>
    (Math.min(to, max * SIDE) - Math.max(from, min * SIDE)) / (to - from);
  return areas.some((area) =>
    share(left, right, area[0], area[2]) >= HIDDEN_SHARE_MIN &&
    share(top, bottom, area[1], area[3]) >= HIDDEN_SHARE_MIN);
}

/** @type {(words: Word[], aspect: number) => number[]} */
function areaAround(words, aspect) {
  const left = Math.min(...words.map((word) => word.left));
  const top = Math.min(...words.map((word) => word.top));
  const right = Math.max(...words.map((word) => word.right));
  const bottom = Math.max(...words.map((word) => word.bottom));
  const y = (bottom - top) * MARGIN;
  const x = y / aspect;
  return [left - x, top - y, right + x, bottom + y]
    .map((edge) => Math.min(Math.max(edge / SIDE, 0), 1));
}

/**
 * Each phone number and mail address, with the words that it is made of.
 * @type {(words: Word[]) => {text: string, words: Word[]}[]}
 */
function contactsOf(words) {
  let text = "";
  /** @type {[number, number][]} */
  const spans = words.map((word) =>
    [(text += word.gap).length, (text += word.text).length]);
  return contactsIn(text).map((span) => ({
    text: text.slice(...span),
    words: words.filter((_, index) => overlap(spans[index], span)),
  }));
}

/**
 * The phone numbers and mail addresses that the black areas leave legible.
 * @type {(words: Word[], areas?: number[][]) => string[]}
 */
export const openContacts = (words, areas = []) => [...new Set(
  contactsOf(words)
    .filter((contact) => !contact.words.every((word) => isHidden(word, areas)))
    .map(({ text }) => text),
)];

/**
 * The areas that black out some of these, wherever the picture has them.
 * @param {Word[]} words
 * @param {string[]} contacts
 * @param {number} aspect The picture's width, divided by its height.
 */
export const areasOver = (words, contacts, aspect) =>
  contactsOf(words)
    .filter(({ text }) => contacts.includes(text))
    .map((contact) => areaAround(contact.words, aspect));

/**
 * The text of a picture that can't be edited, for copying.
 * @type {(words: Word[]) => unknown}
 */
export const readText = (words) =>
  words.length > 0 &&
  h("p", { dir: "auto" }, tame(linesOf(words, []).join(" ")));

export class PictureText {
  /** @type {Word[]} */
  words = [];
  view = h("fieldset", "read-lines");

  /** @param {Choices} choices @param {() => void} changed */
  constructor(choices, changed) {
    this.choices = choices;
    this.changed = changed;
  }

  /** @param {Word[]} words */
  offer(words) {
    this.words = this.choices.words ?? words;
    this.update();
    return this.words.length > 0 && this.view;
  }

  /** Follows the black areas. */
  update() {
    const { choices } = this;
    choices.hidden = coveredIn(choices.words ?? [], choices.areas);
    const rows = linesOf(this.words, choices.areas).map((line, index) => {
      const box = h("input", { type: "checkbox", change: () => this.tick() });
      box.checked = choices.lines?.includes(index) ?? false;
      return h("label", "tick", box, h("span", { dir: "auto" }, tame(line)));
    });
    fill(this.view, h("legend", "small", t("read.tick")), rows);
  }

  tick() {
    const { choices } = this;
    choices.words = this.words;
    choices.hidden = coveredIn(this.words, choices.areas);
    choices.lines = [...this.view.querySelectorAll("input")]
      .flatMap((box, index) => box.checked ? [index] : []);
    this.changed();
  }

  chosen() {
    const { words, areas, lines } = this.choices;
    return linesOf(words ?? [], areas)
      .filter((_, index) => lines?.includes(index))
      .join(" ");
  }
}
