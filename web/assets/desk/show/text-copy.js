// SPDX-License-Identifier: Apache-2.0
//
// Makes the copy of a text: its quote or all of it, with words blacked out.
import { formsIn } from "../core/alike.js";
import {
  BAR, blackOut, blackOutAddress, contactsIn, overlap, quoteOf, wholeQuote,
  wholeWords,
} from "../core/blackout.js";
import { spansOf } from "../core/phrases.js";
import { pageAt, pageStarts } from "../core/quotes.js";
import { button, labelled } from "../page/controls.js";
import { fill, h, tame } from "../page/dom.js";
import { whisper } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { contactsNotice, hidingNotice, wordsButton } from "./contacts.js";
import { quotePicker } from "./picker.js";
import { postAt } from "./thread.js";

/** @import { Span } from "../core/blackout.js" */
/** @import { Choices, Editor } from "./copy.js" */

// A message up to this length is offered as the claim, too.
const CLAIM_MAX = 280;
const SHOWN_MAX = 100_000;
const WORDS_MAX = 2000;

export const PLAIN_TEXT = "text/plain; charset=utf-8";

/** @implements {Editor} */
export class TextCopy {
  shares = ["quote", "text", "nothing"];
  kind = "text";

  /**
   * @param {string[]} lines
   * @param {Choices} choices
   * @param {() => void} changed
   * @param {number[]} pages Of a PDF: the first line of each.
   * @param {import("./thread.js").Thread} [thread]
   */
  constructor(lines, choices, changed, pages = [], thread = undefined) {
    this.thread = thread;
    // Only its posts would tell one message from a whole chat, and a PDF may
    // cover any part of its text.
    if ((thread?.answer.is_chat && !thread.posts[0]) || pages.length > 0) {
      this.shares = ["quote", "nothing"];
    }
    this.text = lines.join("\n");
    this.pages = pageStarts(lines, pages);
    this.choices = choices;
    this.changed = changed;
    this.contacts = contactsIn(this.text);
    this.original = quotePicker(lines, (_, span) => {
      const before = this.post();
      choices.span = wholeQuote(this.text, span);
      const post = this.post();
      const [link, oldLink] = [post, before].map((it) => it?.offered?.link);
      if (post !== before && (link || oldLink)) choices.from = link ?? "";
      changed();
    }, pages, thread);
    this.field = h("input", { dir: "auto", maxlength: WORDS_MAX });
    this.status = h("p", { class: "small", role: "status" });
    this.preview = h("div", {
      class: "outgoing",
      dir: "auto",
      tabindex: 0,
      role: "region",
      "aria-label": t("edited.preview"),
    });
    this.found = h("div", { role: "status" });
    this.undo = h("div", "acts");
    this.tools = [this.preview, this.found, this.wordsField(), this.undo];
    this.followSelection();
  }

  /** @returns {import("../core/captures.js").Post | undefined} The quote's. */
  post() {
    const { span } = this.choices;
    return span && postAt(this.thread, span[0])?.post;
  }

  /** Whether no more than the selection may go out, whatever is chosen. */
  get isForSignedIn() {
    return (this.post() ?? this.thread?.posts[0]?.post)?.isForSignedIn;
  }

  /** @returns {Span} Of a thread or chat, the whole text is one post. */
  get whole() {
    const { span } = this.choices;
    if (this.isForSignedIn) return span ?? [0, 0];
    if (!this.thread?.posts[1]) return [0, this.text.length];
    const within = span && postAt(this.thread, span[0]);
    return within ? [within.start, within.end] : [0, 0];
  }

  wordsField() {
    const act = () => this.hideTyped();
    this.field.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.isComposing) return;
      event.preventDefault();
      act();
    });
    const field = labelled("edited.words", this.field);
    const row = h("div", "black-out", field, button("edited.hide", act));
    return [row, this.status];
  }

  /** Words that are selected in the preview appear in the field. */
  followSelection() {
    const listen = () => {
      const selection = getSelection();
      const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
      const node = this.preview.firstChild;
      if (!this.preview.isConnected) {
        document.removeEventListener("selectionchange", listen);
      } else if (range && !range.collapsed && node) {
        if (!this.preview.contains(range.commonAncestorContainer)) return;
        const shown = `${node.textContent}`;
        const [start, end] = wholeWords(shown, [
          range.startContainer === node ? range.startOffset : 0,
          range.endContainer === node ? range.endOffset : shown.length,
        ]);
        this.field.value = shown.slice(start, end).replace(/\s+/g, " ").trim();
      }
    };
    this.preview.addEventListener("selectstart", () =>
      document.addEventListener("selectionchange", listen),
    );
  }

  hideTyped() {
    const pieces = this.field.value.split(BAR).map((piece) => piece.trim());
    const known = pieces.filter((piece) => spansOf(this.text, [piece]).length);
    fill(this.status, known.length === 0 && t("edited.words.absent"));
    if (known.length === 0) return;
    this.field.value = "";
    this.setHidden([...this.choices.hidden, ...known]);
    whisper(t("edited.hidden"));
  }

  /** @param {string[]} all */
  setHidden(all) {
    const hadFocus = [this.found, this.undo].some((part) =>
      part.contains(document.activeElement));
    this.choices.hidden = [...new Set(all)];
    this.changed();
    if (hadFocus) this.preview.focus({ preventScroll: true });
  }

  /** @returns {Span | undefined} */
  get quoted() {
    return this.choices.share === "nothing" ? undefined : this.choices.span;
  }

  /**
   * What is offered as the claim. Of a file, that is only a selection.
   * @returns {Span | undefined}
   */
  get claimed() {
    const { length } = this.text;
    const { isPasted, share } = this.choices;
    const isClaim = isPasted && length <= CLAIM_MAX && share !== "nothing" &&
      !this.thread?.posts[1] && !this.isForSignedIn;
    return this.quoted ?? (isClaim ? [0, length] : undefined);
  }

  /** @param {Span | undefined} span */
  quoteAt(span) {
    const [start, end] = this.whole;
    const text = this.text.slice(start, end);
    return span &&
      quoteOf(text, this.choices.hidden, [span[0] - start, span[1] - start]);
  }

  suggestion() {
    return this.quoteAt(this.claimed)?.exact.replaceAll(" \n", " ") ?? "";
  }

  outgoing() {
    return this.choices.share === "text"
      ? blackOut(this.text.slice(...this.whole), this.choices.hidden)
      : this.quoteAt(this.quoted)?.exact ?? "";
  }

  /** The phone numbers and mail addresses of which something would go out. */
  openContacts() {
    /** @type {Record<string, Span>} */
    const wholes = { text: this.whole, file: [0, this.text.length] };
    const going = wholes[this.choices.share ?? ""] ?? this.claimed;
    const bars = spansOf(this.text, this.choices.hidden);
    const open = this.contacts
      .filter((span) => going && overlap(span, going))
      .filter(([start, end]) => !bars.some(([a, b]) => a <= start && end <= b));
    return [...new Set(open.map((span) => this.text.slice(...span)))];
  }

  /** The other forms of blacked-out words that would go out. */
  openForms() {
    const { from, title = "", hidden } = this.choices;
    const beside = blackOutAddress(`${from}\n${title}`, hidden);
    const texts = [this.outgoing().slice(0, SHOWN_MAX), this.suggestion()];
    const forms = [...texts, beside].flatMap((text) => formsIn(text, hidden));
    return [...new Set(forms)];
  }

  /** In a few words, for the panel beside the selection. */
  warning() {
    const count = this.openContacts().length;
    if (count > 0) return t("edited.contacts", { count });
    return this.openForms().length > 0 && t("edited.forms");
  }

  draw() {
    const text = this.outgoing();
    const { hidden } = this.choices;
    const rest = text.length > SHOWN_MAX && h("p", "small", t("edited.long"));
    this.preview.hidden = !text;
    fill(this.preview, tame(text.slice(0, SHOWN_MAX)), rest);
    /** @param {string[]} more */
    const hide = (more) => this.setHidden([...hidden, ...more]);
    fill(this.found, contactsNotice(this.openContacts(), hide),
      hidingNotice(t("edited.forms"), this.openForms(), hide));
    fill(this.undo, hidden.map((words) =>
      wordsButton("edited.unhide", words, () =>
        this.setHidden(hidden.filter((other) => other !== words)))));
    return text !== "";
  }

  checkDone() {
    if (this.field.value.trim()) throw problem("words-left");
  }

  async make() {
    const { quoted } = this;
    const quote = this.quoteAt(quoted);
    const { share } = this.choices;
    const page = quoted && pageAt(this.pages, quoted[0]);
    if (share === "file") {
      return { quote: { ...quote, page, post: this.post() } };
    }
    return {
      file: new Blob([this.outgoing()], { type: PLAIN_TEXT }),
      quote: { ...(share === "text" ? quote : { exact: quote?.exact }), page },
    };
  }
}
