// SPDX-License-Identifier: Apache-2.0
//
// The text of a saved page, in which a member chooses a quote: by selecting,
// by a click on a sentence, with the arrow keys, or by searching.
import { pageAt, pageStarts } from "../core/quotes.js";
import { labelled } from "../page/controls.js";
import { fill, h, tame } from "../page/dom.js";
import { t } from "../page/words.js";

/**
 * @typedef {{exact: string, prefix: string, suffix: string, page?: number}}
 *   Quote
 */
/** @typedef {[start: number, end: number]} Span In the whole text. */
/** @typedef {(quote: Quote, span: Span) => void} OnPick */

// Browsers slow down on more text; a search moves this window.
const WINDOW = 100_000;
const CONTEXT = 500;

// In a PDF, a line ends with a space if its sentence goes on in the next page.
const PAGE_BREAK = " \n";

// The segmenter would end a sentence at an initial or a title.
const ABBREVIATION =
  /(?<=(?:^|[\s.(])(?:\p{L}|Dra?|Mrs?|Ms|Prof|St|Sra?|Gov|Sen|Rep|Gen))\. /gu;

const segmenter = new Intl.Segmenter(undefined, { granularity: "sentence" });

class Picker {
  /** @type {Span} */
  span = [0, 0];
  /** @type {Map<Node, number>} Where each paragraph starts. */
  starts = new Map();
  /** @type {Span} */
  shown = [0, 0];

  /**
   * @param {string} text
   * @param {OnPick} onPick
   * @param {number[]} pages Where each begins.
   */
  constructor(text, onPick, pages) {
    this.pages = pages;
    this.text = text;
    this.onPick = onPick;
    this.sentences = segmenter.segment(
      text.replace(ABBREVIATION, ", ").replaceAll(PAGE_BREAK, "  "),
    );
    this.page = h("div", {
      class: "saved-page",
      tabindex: 0,
      role: "region",
      "aria-label": t("picker"),
      click: () => this.takeSelection(true),
      keydown: (/** @type {KeyboardEvent} */ event) => this.step(event),
    });
    this.draw(0);
    const listen = () =>
      this.page.isConnected
        ? this.takeSelection(false)
        : document.removeEventListener("selectionchange", listen);
    this.page.addEventListener("selectstart", () =>
      document.addEventListener("selectionchange", listen),
    );
  }

  /** @param {number} at */
  draw(at) {
    this.shown = [at, at + WINDOW];
    this.starts.clear();
    for (const line of this.text.slice(...this.shown).split("\n")) {
      const paragraph = h("p", { dir: "auto" }, tame(line));
      const number = this.pages.lastIndexOf(at) + 1;
      // The style sheet shows the mark, so that it is never part of a quote.
      if (number) paragraph.dataset.page = t("picker.page", { number });
      this.starts.set(paragraph, at);
      at += line.length + 1;
    }
    fill(this.page, [...this.starts.keys()]);
  }

  /** @type {(node: Node, offset: number) => number} */
  positionOf(node, offset) {
    const inText = this.starts.get(node.parentNode ?? node);
    if (inText !== undefined) return inText + offset;
    const line = node === this.page ? node.childNodes[offset] : node;
    const start = this.starts.get(line) ?? this.shown[1];
    return start + (line === node && offset ? `${node.textContent}`.length : 0);
  }

  /** @type {(position: number) => [Node, number]} */
  pointOf(position) {
    const lines = [...this.starts];
    const [line, at] = lines.findLast((one) => one[1] <= position) ?? lines[0];
    const offset = Math.min(position - at, `${line.textContent}`.length);
    return [line.firstChild ?? line, offset];
  }

  /** @param {boolean} isClick */
  takeSelection(isClick) {
    const selection = getSelection();
    const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
    if (!range || !this.page.contains(range.startContainer)) return;
    const start = this.positionOf(range.startContainer, range.startOffset);
    if (!range.collapsed) {
      this.pick(start, this.positionOf(range.endContainer, range.endOffset));
    } else if (isClick) {
      this.pickSentence(Math.min(start, this.text.length - 1));
    }
  }

  /** @param {KeyboardEvent} event With Shift, the quote grows. */
  step(event) {
    const [start, end] = this.span;
    const next = end + Number(/\s/.test(this.text.charAt(end)));
    const to = { ArrowDown: next, ArrowUp: start - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    this.pickSentence(to, ...(event.shiftKey && end ? [start, end - 1] : []));
  }

  /** @param {string} words Gives whether the page has them. */
  find(words, from = 0) {
    const literal = words.trim().replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
    const pattern = new RegExp(literal.replace(/\s+/g, "\\s+"), "giu");
    pattern.lastIndex = from;
    const hit = literal && (pattern.exec(this.text) ?? pattern.exec(this.text));
    if (hit) this.pickSentence(hit.index, hit.index + hit[0].length - 1);
    return hit !== null;
  }

  /** @param {number[]} positions Picks the sentences that span them. */
  pickSentence(...positions) {
    const first = this.sentences.containing(Math.min(...positions));
    const last = this.sentences.containing(Math.max(...positions));
    const range =
      first && last && this.pick(first.index, last.index + last.segment.length);
    if (!range) return;
    const { top, bottom } = range.getBoundingClientRect();
    const frame = this.page.getBoundingClientRect();
    if (top < frame.top || bottom > frame.bottom) {
      this.page.scrollTop += top - frame.top - frame.height / 3;
    }
  }

  /** @type {(from: number, to: number) => Range | undefined} */
  pick(from, to) {
    const exact = this.text.slice(from, to).trim();
    if (!exact) return undefined;
    const start = this.text.indexOf(exact, from);
    const end = start + exact.length;
    this.span = [start, end];
    if (start < this.shown[0] || end > this.shown[1]) {
      this.draw(Math.max(start - WINDOW / 2, 0));
    }
    const range = new Range();
    range.setStart(...this.pointOf(start));
    range.setEnd(...this.pointOf(end));
    CSS.highlights?.set("quote", new Highlight(range));
    /** @type {(a: number, b: number) => string} Without half characters. */
    const around = (a, b) => this.text.slice(a, b).replace(/\p{Cs}/gu, "");
    const prefix = around(Math.max(start - CONTEXT, 0), start);
    const suffix = around(end, end + CONTEXT);
    const words = exact.replaceAll(PAGE_BREAK, " ");
    const page = pageAt(this.pages, start);
    this.onPick({ exact: words, prefix, suffix, page }, this.span);
    return range;
  }
}

/** @type {(lines: string[], onPick: OnPick, pages?: number[]) => unknown} */
export function quotePicker(lines, onPick, pages = []) {
  const picker = new Picker(lines.join("\n"), onPick, pageStarts(lines, pages));
  const status = h("p", { class: "small", role: "status" });
  /** @param {number} from */
  const find = (from) =>
    fill(status, !picker.find(box.value, from) && t("picker.absent"));
  const box = h("input", {
    type: "search",
    maxlength: 2000,
    input: () => find(0),
    keydown(/** @type {KeyboardEvent} */ event) {
      if (event.key !== "Enter") return;
      event.preventDefault();
      find(picker.span[1]);
    },
  });
  return [
    picker.page,
    picker.text.length > WINDOW && h("p", "small", t("picker.long")),
    labelled("picker.find", box),
    status,
  ];
}
