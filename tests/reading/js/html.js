// SPDX-License-Identifier: Apache-2.0
//
// Section 11.4: HTML and XHTML.
import { BREAK, characters, words } from "./syntax.js";
import { attribute, newTokenizer, stateAfter } from "./tokenizer.js";

const VOID = words(`area base basefont bgsound br col embed frame head hr image
  img input keygen link meta param source track wbr`);
const UNSEEN = words(`annotation annotation-xml audio canvas datalist desc iframe
  metadata meter noembed noframes noscript progress rp script select style textarea
  title video`);
const BLOCK = words(`address article aside blockquote center dd details dialog dir
  div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header hgroup
  hr legend li listing main menu nav ol p plaintext pre search section summary
  table ul xmp`);
const TABLE_PART = words("caption colgroup tbody td tfoot th thead tr");
const SCOPE = words("applet button caption marquee object table td template th");
const BREAKING = [...BLOCK, ...TABLE_PART, "br", "text"];
const HEADING = words("h1 h2 h3 h4 h5 h6");
const RUBY = words("rb rp rt");
const FOREIGN = words("svg math");
const ITEM_LIMIT = [...SCOPE, ...BLOCK].filter(
  (name) => !["address", "div", "p"].includes(name),
);
const OPEN_MAX = 512;

export const ELEMENTS = [VOID, UNSEEN, BLOCK, TABLE_PART, SCOPE, RUBY, FOREIGN];

function hides(tag) {
  const has = (name) => attribute(tag, name) !== undefined;
  if (tag.tagName === "template") {
    return !has("shadowrootmode") && !has("shadowmode");
  }
  const style = words(attribute(tag, "style") ?? "").join("");
  return (
    UNSEEN.includes(tag.tagName) ||
    (tag.tagName === "dialog" && !has("open")) ||
    has("hidden") ||
    /(^|[;/])display:none/i.test(style)
  );
}

function parentsOf(part) {
  const isCell = part === "td" || part === "th";
  return [
    "table",
    "template",
    ...(isCell || part === "tr" ? ["tbody", "tfoot", "thead"] : []),
    ...(isCell ? ["tr"] : []),
  ];
}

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
  open = [];
  given = "";

  constructor(isXhtml) {
    this.isXhtml = isXhtml;
    this.tokenizer = newTokenizer({
      onText: (token) => this.give(characters(token.chars)),
      onStartTag: (tag) => {
        this.startTag(tag);
        this.tokenizer.inForeignNode = this.isForeign;
      },
      onEndTag: (tag) => {
        this.endTag(tag.tagName);
        this.tokenizer.inForeignNode = this.isForeign;
      },
    });
    this.tokenizer.inForeignNode = isXhtml;
  }

  get isHidden() {
    return this.open.some((element) => element.hides);
  }

  get isForeign() {
    return this.isXhtml || this.innermost(FOREIGN) >= 0;
  }

  innermost(names) {
    return this.open.findLastIndex(({ name }) => names.includes(name));
  }

  give(text) {
    if (!this.isHidden) {
      this.given += text;
    }
  }

  // Returns the element that matched, if any.
  close(names, limit) {
    const at = this.innermost(names);
    const isReached = at >= 0 && at >= this.innermost(limit);
    return isReached ? this.open.splice(at)[0] : undefined;
  }

  // Step 2. Returns false if the tag is ignored.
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
      if (group.includes(name) && group.includes(this.open.at(-1)?.name)) {
        this.open.pop();
      }
    }
    return true;
  }

  startTag(tag) {
    const name = tag.tagName;
    const element = { name, hides: hides(tag) };
    if (name === "html" || name === "body") {
      if (element.hides) {
        this.tokenizer.pause();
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
    if (VOID.includes(name) || (tag.selfClosing && maySelfClose)) {
      return;
    }
    if (!this.isXhtml) {
      this.tokenizer.state = stateAfter(tag);
    }
    const isFull = this.open.length >= OPEN_MAX;
    if (isFull && this.isHidden) {
      this.tokenizer.pause();
    } else if (!isFull || element.hides) {
      this.open.push(element);
    }
  }

  endTag(name) {
    const names = HEADING.includes(name) ? HEADING : [name];
    const matched = this.close(names, limitOfEndTag(name));
    if (BREAKING.includes(name) && !matched?.hides) {
      this.give(BREAK);
    }
  }
}

export function readHtml(source, isXhtml) {
  const page = new Page(isXhtml);
  page.tokenizer.write(source, true);
  return page.given;
}
