// SPDX-License-Identifier: Apache-2.0
//
// The text that the node has read in a picture, as wording for a claim.
import { BAR } from "../core/blackout.js";
import { fill, h, tame } from "../page/dom.js";
import { t } from "../page/words.js";

/** @import { Choices } from "./copy.js" */
/**
 * @typedef {{gap: string, text: string, left: number, top: number,
 *   right: number, bottom: number}} Word
 */

// The width and height of a picture, in the unit of a word's edges.
const SIDE = 10_000;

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
