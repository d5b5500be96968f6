// SPDX-License-Identifier: Apache-2.0
//
// Section 11.4: HTML and XHTML.
import {
  AID, BAR, LOWERED, RAISED, ROOT, SEAM, STRUCK, WORD, drawnText, withMarks,
} from "./markup.js";
import { BREAK, characters, words } from "./syntax.js";
import { Tokenizer, attribute } from "./tokenizer.js";

/** @import { Tag } from "./tokenizer.js" */

const VOID = words(`area base basefont bgsound br col embed frame head hr image
  img input keygen link meta param source track wbr`);
const UNSEEN = words(`annotation annotation-xml audio canvas datalist desc
  iframe metadata meter noembed noframes noscript progress rp script select
  style textarea title video`);
const BLOCK = words(`address article aside blockquote center dd details dialog
  dir div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header
  hgroup hr legend li listing main menu nav ol p plaintext pre search section
  summary table ul xmp`);
const TABLE_PART = words("caption colgroup tbody td tfoot th thead tr");
const SCOPE = words(`applet button caption marquee object table td template
  th`);
const BREAKING = [...BLOCK, ...TABLE_PART, "br", "text"];
const HEADING = words("h1 h2 h3 h4 h5 h6");
const RUBY = words("rb rp rt");
const FOREIGN = words("svg math");
const ITEM_LIMIT = [...SCOPE, ...BLOCK].filter(
  (name) => !["address", "div", "p"].includes(name),
);
const STRIKE = words("s strike");
const SEAMED = words("mfrac mmultiscripts mroot msqrt mtr munderover");
const OPEN_MAX = 512;

export const ELEMENTS = [VOID, UNSEEN, BLOCK, TABLE_PART, SCOPE, RUBY, FOREIGN];

/** @param {Tag} tag */
const styleOf = (tag) => words(attribute(tag, "style") ?? "").join("");

/**
 * @param {Tag} tag
 * @param {string} child Its parent's name, and its number there: "msup 2".
 */
function marksOf(tag, child) {
  const [name, style] = [tag.name, styleOf(tag)];
  const isRaised = name === "sup" || ["msup 2", "msubsup 3"].includes(child) ||
    /(^|[;/])vertical-align:super/i.test(style);
  const isLowered = name === "sub" || ["msub 2", "msubsup 2"].includes(child) ||
    /(^|[;/])vertical-align:sub/i.test(style);
  const repeatsFormula = child.endsWith(" 2") &&
    /^katex-html$/i.test(attribute(tag, "class") ?? "");
  return (name === "rt" || repeatsFormula ? AID : 0) |
    (name === "del" || /line-through/i.test(style) ? STRUCK : 0) |
    (isRaised ? RAISED : 0) | (isLowered && !isRaised ? LOWERED : 0);
}

/** @param {string} child As above. */
function drawnBefore(child) {
  if (child === "mfrac 2") return BAR;
  if (child === "msqrt 1") return ROOT;
  return SEAMED.includes(child.split(" ")[0]) ? SEAM : 0;
}

/** @param {Tag} tag */
function hides(tag) {
  /** @param {string} name */
  const has = (name) => tag.attributes.has(name);
  if (tag.name === "template") {
    return !has("shadowrootmode") && !has("shadowmode");
  }
  return (
    UNSEEN.includes(tag.name) ||
    (tag.name === "dialog" && !has("open")) ||
    has("hidden") ||
    /(^|[;/])display:none/i.test(styleOf(tag))
  );
}

/** @param {string} part */
function parentsOf(part) {
  const isCell = part === "td" || part === "th";
  return [
    "table",
    "template",
    ...(isCell || part === "tr" ? ["tbody", "tfoot", "thead"] : []),
    ...(isCell ? ["tr"] : []),
  ];
}

/** @param {string} name */
function limitOfEndTag(name) {
  if (name === "template") {
    return [];
  }
  if (name === "table" || TABLE_PART.includes(name)) {
    return ["table", "template"];
  }
  if (name === "li") {
    return [...SCOPE, "ol", "ul"];
  }
  if (BLOCK.includes(name) || SCOPE.includes(name)) {
    return SCOPE;
  }
  return [...BLOCK, ...SCOPE, ...TABLE_PART];
}

class Page {
  /**
   * @type {{name: string, hides: boolean, marks: number, strikes: number,
   *   children: number}[]}
   */
  open = [];
  whole = { strikes: 0 };
  keepsMarks = false;
  drawn = 0; // It waits for the next word.
  given = "";

  /**
   * @param {string} source
   * @param {boolean} isXhtml
   */
  constructor(source, isXhtml) {
    this.isXhtml = isXhtml;
    this.tokenizer = new Tokenizer(source);
  }

  get isHidden() {
    return this.open.some((element) => element.hides);
  }

  get isForeign() {
    return this.isXhtml || this.innermost(FOREIGN) >= 0;
  }

  /** It counts the tags of STRIKE that have not ended. */
  get scope() {
    return this.open[this.innermost(SCOPE)] ?? this.whole;
  }

  get marks() {
    const { open, whole } = this;
    if (open.some(({ marks }) => marks & AID)) return AID;
    const height = open.findLast(({ marks }) => marks & (RAISED | LOWERED));
    const isStruck = whole.strikes > 0 ||
      open.some(({ marks, strikes }) => marks & STRUCK || strikes > 0);
    return (height?.marks ?? 0) | (isStruck ? STRUCK : 0);
  }

  /** @param {string[]} names */
  innermost(names) {
    return this.open.findLastIndex(({ name }) => names.includes(name));
  }

  /** @param {string} text */
  give(text) {
    if (this.isHidden) return;
    const at = text.search(WORD);
    if (!this.keepsMarks || at < 0) {
      this.given += text;
      return;
    }
    const { marks } = this;
    this.given += text.slice(0, at) + drawnText(marks & AID ? 0 : this.drawn) +
      withMarks(text.slice(at), marks);
    this.drawn = 0;
  }

  /**
   * Returns the element that matched, if any.
   * @param {string[]} names
   * @param {string[]} limit
   */
  close(names, limit) {
    const at = this.innermost(names);
    const isReached = at >= 0 && at >= this.innermost(limit);
    return isReached ? this.open.splice(at)[0] : undefined;
  }

  /**
   * Step 2. Returns false if the tag is ignored.
   * @param {string} name
   */
  closeBefore(name) {
    if (TABLE_PART.includes(name)) {
      const parent = this.innermost(parentsOf(name));
      if (parent < 0) {
        return false;
      }
      this.open.length = parent + 1;
    }
    for (const items of [["li"], ["dd", "dt"]]) {
      if (items.includes(name)) {
        this.close(items, ITEM_LIMIT);
      }
    }
    if (BLOCK.includes(name)) {
      this.close(["p"], SCOPE);
    }
    if (name === "a" || name === "button") {
      this.close([name], limitOfEndTag(name));
    }
    for (const group of [HEADING, RUBY]) {
      const last = this.open.at(-1)?.name ?? "";
      if (group.includes(name) && group.includes(last)) {
        this.open.pop();
      }
    }
    return true;
  }

  /** @param {Tag} tag */
  startTag(tag) {
    const name = tag.name;
    const parent = this.open.at(-1);
    const child = parent ? `${parent.name} ${++parent.children}` : "";
    if (!this.isHidden) this.drawn |= drawnBefore(child);
    const element = {
      name,
      hides: hides(tag),
      marks: marksOf(tag, child),
      strikes: 0,
      children: 0,
    };
    if (name === "html" || name === "body") {
      if (element.hides) {
        this.tokenizer.stop();
      }
      return;
    }
    if (!this.isXhtml && !this.closeBefore(name)) {
      return;
    }
    if (BREAKING.includes(name) && !element.hides) {
      this.give(BREAK);
    }
    const maySelfClose = this.isForeign || FOREIGN.includes(name);
    if (VOID.includes(name) || (tag.isSelfClosing && maySelfClose)) {
      return;
    }
    const isFull = this.open.length >= OPEN_MAX;
    if (isFull && this.isHidden) {
      this.tokenizer.stop();
    } else if (!isFull || element.hides) {
      if (STRIKE.includes(name)) this.scope.strikes++;
      this.open.push(element);
    }
    if (!this.isXhtml) {
      this.give(characters(this.tokenizer.rawTextAfter(tag)));
    }
  }

  /** @param {string} name */
  endTag(name) {
    const names = HEADING.includes(name) ? HEADING : [name];
    if (STRIKE.includes(name) && this.scope.strikes > 0) this.scope.strikes--;
    if (SEAMED.includes(name) && !this.isHidden) this.drawn = SEAM;
    const matched = this.close(names, limitOfEndTag(name));
    if (BREAKING.includes(name) && !matched?.hides) {
      this.give(BREAK);
    }
  }
}

/**
 * @param {string} source
 * @param {boolean} isXhtml
 */
export function readHtml(source, isXhtml, keepsMarks = false) {
  const page = new Page(source, isXhtml);
  page.keepsMarks = keepsMarks;
  while (!page.tokenizer.isAtEnd) {
    const token = page.tokenizer.next(page.isForeign);
    if (typeof token === "string") {
      page.give(characters(token));
    } else if (token.isEnd) {
      page.endTag(token.name);
    } else {
      page.startTag(token);
    }
  }
  return page.given;
}
