// SPDX-License-Identifier: Apache-2.0
//
// The text of a saved page, in which a member chooses a quote: by selecting,
// by a click on a sentence, with the arrow keys, or by searching.
import { pageAt, pageStarts } from "../core/quotes.js";
import { labelled } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { t } from "../page/words.js";
import {
  margin, markedText, postAt, postHead, threadNotes,
} from "./thread.js";

/**
 * @typedef {{exact: string, prefix: string, suffix: string, page?: number,
 *   post?: import("../core/captures.js").Post}} Quote
 */
/** @typedef {import("./thread.js").Thread} Thread */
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

// It would give a footnote's mark behind a full stop to the next sentence.
const FOOTNOTE =
  /([.!?]["”’»)]?)((?:[⁰¹²³⁴-⁹]+(?:[,⁻][⁰¹²³⁴-⁹]+)*|\[\d+\])+)(?=\s)/gu;

const segmenter = new Intl.Segmenter(undefined, { granularity: "sentence" });

class Picker {
  /** @type {Span} */
  span = [0, 0];
  /** @type {Map<Node, number>} Where each paragraph starts. */
  starts = new Map();
  /** @type {Span} */
  shown = [0, 0];
  /** @type {Range | undefined} The quote. */
  range;
  isDragging = false;

  /**
   * @param {string} text
   * @param {OnPick} onPick
   * @param {number[]} pages Where each begins.
   * @param {Thread} [thread]
   */
  constructor(text, onPick, pages, thread) {
    this.thread = thread;
    this.pages = pages;
    this.text = text;
    this.onPick = onPick;
    this.sentences = segmenter.segment(
      text.replace(ABBREVIATION, ", ").replace(FOOTNOTE, "$2$1")
        .replaceAll(PAGE_BREAK, "  "),
    );
    this.page = h("div", {
      class: "saved-page",
      tabindex: 0,
      role: "region",
      "aria-label": t("picker"),
      click: (/** @type {any} */ { target }) =>
        target.closest(".margin, .post-head, .start-here") ??
          this.takeSelection(true),
      pointerdown: () => this.holdUntilReleased(),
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

  /** Nothing may move the text while a pointer selects in it. */
  holdUntilReleased() {
    const released = new AbortController();
    const before = this.range;
    const release = () => {
      released.abort();
      this.isDragging = false;
      // The click that follows still has to find its target.
      if (this.range !== before) setTimeout(() => this.announce());
    };
    this.isDragging = true;
    for (const type of ["pointerup", "pointercancel"]) {
      addEventListener(type, release, { signal: released.signal });
    }
  }

  /** The event "picked" says after which element a screen may add its own. */
  announce() {
    const { range } = this;
    if (!range || this.isDragging) return;
    const [line] = this.lineAt(this.span[1]);
    const next = /** @type {Element} */ (line).nextElementSibling;
    const detail = { range, after: next?.matches(".margin") ? next : line };
    this.page.dispatchEvent(
      new CustomEvent("picked", { bubbles: true, detail }));
  }

  /** @param {number} at */
  draw(at) {
    this.shown = [at, at + WINDOW];
    this.starts.clear();
    const all = [];
    let index = this.text.slice(0, at).split("\n").length - 1;
    for (const line of this.text.slice(...this.shown).split("\n")) {
      const notes = this.thread?.lines[index++];
      const post = this.thread?.posts[0] && notes?.begins;
      const paragraph = h("p", { dir: "auto" }, markedText(notes, line));
      all.push(post && postHead(post), paragraph, margin(notes));
      const number = this.pages.lastIndexOf(at) + 1;
      // The style sheet shows the mark, so that it is never part of a quote.
      if (number) paragraph.dataset.page = t("picker.page", { number });
      this.starts.set(paragraph, at);
      at += line.length + 1;
    }
    fill(this.page, all);
    // Tab leaves the text in one step. The form lists a sentence's checks.
    for (const stop of this.page.querySelectorAll("a, summary")) {
      stop.setAttribute("tabindex", "-1");
    }
  }

  /** @type {(node: Node, offset: number) => number} */
  positionOf(node, offset) {
    const before = new Range();
    before.setStart(node, offset);
    for (const [line, start] of this.starts) {
      if (line.contains(node)) {
        before.setStart(line, 0);
        return start + before.toString().length;
      }
    }
    // Between paragraphs, the next one begins.
    const next = [...this.starts].find(([line]) =>
      before.comparePoint(line, 0) > 0);
    return next?.[1] ?? this.shown[1];
  }

  /** @param {number} position Gives its paragraph, and where that starts. */
  lineAt(position) {
    const lines = [...this.starts];
    return lines.findLast((one) => one[1] <= position) ?? lines[0];
  }

  /** @type {(position: number) => [Node, number]} */
  pointOf(position) {
    const [line, at] = this.lineAt(position);
    let offset = Math.min(position - at, `${line.textContent}`.length);
    for (const piece of line.childNodes) {
      const { length } = `${piece.textContent}`;
      if (offset <= length) return [piece.firstChild ?? piece, offset];
      offset -= length;
    }
    return [line, 0];
  }

  /** @param {boolean} isClick */
  takeSelection(isClick) {
    const selection = getSelection();
    const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
    if (!range || !this.page.contains(range.startContainer)) return;
    const start = this.positionOf(range.startContainer, range.startOffset);
    if (!range.collapsed) {
      this.pick(start, this.positionOf(range.endContainer, range.endOffset));
      this.announce();
    } else if (isClick) {
      this.pickSentence(Math.min(start, this.text.length - 1));
    }
  }

  /** @param {KeyboardEvent} event With Shift, the quote grows. */
  step(event) {
    const [start, end] = this.span;
    // A deleted post leaves an empty line.
    const next = this.text.length - this.text.slice(end).trimStart().length;
    const last = this.text.slice(0, start).trimEnd().length - 1;
    const to = { ArrowDown: next, ArrowUp: last }[event.key];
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
    this.announce();
  }

  /** @type {(from: number, to: number) => Range | undefined} */
  pick(from, to) {
    const chosen = this.text.slice(from, to).trim();
    if (!chosen) return undefined;
    const start = this.text.indexOf(chosen, from);
    // A quote ends with the post in which it begins.
    const within = postAt(this.thread, start) ?? { start: 0, end: Infinity };
    const exact = chosen.slice(0, within.end - start);
    const end = start + exact.length;
    this.span = [start, end];
    if (start < this.shown[0] || end > this.shown[1]) {
      this.draw(Math.max(start - WINDOW / 2, 0));
    }
    const range = new Range();
    range.setStart(...this.pointOf(start));
    range.setEnd(...this.pointOf(end));
    this.range = range;
    CSS.highlights?.set("quote", new Highlight(range));
    /** @type {(a: number, b: number) => string} Without half characters. */
    const around = (a, b) => this.text.slice(a, b).replace(/\p{Cs}/gu, "");
    const prefix = around(Math.max(start - CONTEXT, within.start), start);
    const suffix = around(end, Math.min(end + CONTEXT, within.end));
    const words = exact.replaceAll(PAGE_BREAK, " ");
    const page = pageAt(this.pages, start);
    const { post } = within;
    this.onPick({ exact: words, prefix, suffix, page, post }, this.span);
    return range;
  }
}

/**
 * @type {(lines: string[], onPick: OnPick, pages?: number[], thread?: Thread)
 *   => unknown}
 */
export function quotePicker(lines, onPick, pages = [], thread = undefined) {
  const starts = pageStarts(lines, pages);
  const picker = new Picker(lines.join("\n"), onPick, starts, thread);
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
    threadNotes(thread),
    picker.page,
    picker.text.length > WINDOW && h("p", "small", t("picker.long")),
    labelled("picker.find", box),
    status,
  ];
}
