// SPDX-License-Identifier: Apache-2.0
//
// The tokenizer of the HTML Standard, without a tree builder. A browser's own
// parser builds a tree, which moves and drops text that rule 1 keeps in place.
import { decodeHTML, decodeHTMLAttribute } from "../vendor/entities/decode.js";
import { lower, words } from "./syntax.js";

/**
 * @typedef {object} Tag
 * @property {string} name
 * @property {boolean} isEnd
 * @property {boolean} isSelfClosing
 * @property {Map<string, string>} attributes With their references undecoded.
 */

const RCDATA = words("textarea title");
const RAWTEXT = words("iframe noembed noframes noscript style xmp");
const SPACE = "\t\n\f\r ";
const MARKUP = /<[a-z!?]|<\/./gis;
const TAG_NAME = new RegExp(`<(/?)([a-z][^${SPACE}/>]*)`, "iy");
const TAG_END = new RegExp(`[${SPACE}/]*>`, "y");
const VALUE = `"([^"]*)"?|'([^']*)'?|([^${SPACE}>]*)`;
const ATTRIBUTE = new RegExp(
  `[${SPACE}/]*([^${SPACE}/][^${SPACE}/>=]*)` +
    `(?:[${SPACE}]*=[${SPACE}]*(?:${VALUE}))?`,
  "y",
);
const COMMENT = /<!--(?:-?>|.*?(?:--!?>|$))|[^>]*>?/sy; // Bogus ones, too.
const CDATA = /<!\[CDATA\[(.*?)(?:\]\]>|$)/sy;
const SCRIPT_MARK = new RegExp(`<!(?=--)|-->|</?script[${SPACE}/>]`, "gi");

/** @param {string} text */
const withoutNul = (text) => text.replaceAll("\0", "\ufffd");

/** @type {(tag: Tag, name: string) => string | undefined} */
export function attribute(tag, name) {
  const value = tag.attributes.get(name);
  return value && decodeHTMLAttribute(withoutNul(value));
}

export class Tokenizer {
  at = 0;

  /** @param {string} source */
  constructor(source) {
    this.source = source;
  }

  get isAtEnd() {
    return this.at >= this.source.length;
  }

  stop() {
    this.at = this.source.length;
  }

  /**
   * A tag or characters. A comment gives an empty string.
   * @type {(readsCdata: boolean) => Tag | string}
   */
  next(readsCdata) {
    const text = this.#upTo(this.#find(MARKUP)?.index);
    if (text !== "") {
      return decodeHTML(text);
    }
    const [, slash, name] = this.#take(TAG_NAME) ?? [];
    if (name) {
      return this.#tag(lower(withoutNul(name)), slash === "/");
    }
    const match = (readsCdata && this.#take(CDATA)) || this.#take(COMMENT);
    return match?.[1] ?? "";
  }

  /**
   * Reads the content of an element in which tags are not markup, if the start
   * tag is of such an element.
   * @param {Tag} tag
   */
  rawTextAfter({ name }) {
    if (name === "script" || name === "plaintext") {
      const end = name === "script" ? this.#endOfScript() : undefined;
      return withoutNul(this.#upTo(end));
    }
    if (!RCDATA.includes(name) && !RAWTEXT.includes(name)) {
      return "";
    }
    const end = this.#find(new RegExp(`</${name}[${SPACE}/>]`, "gi"));
    const text = withoutNul(this.#upTo(end?.index));
    return RCDATA.includes(name) ? decodeHTML(text) : text;
  }

  /** @param {RegExp} form */
  #find(form) {
    form.lastIndex = this.at;
    return form.exec(this.source);
  }

  /** @param {RegExp} form */
  #take(form) {
    const match = this.#find(form);
    this.at += match?.[0].length ?? 0;
    return match;
  }

  #upTo(end = this.source.length) {
    const text = this.source.slice(this.at, end);
    this.at = end;
    return text;
  }

  /** @type {(name: string, isEnd: boolean) => Tag | string} */
  #tag(name, isEnd) {
    const attributes = new Map();
    let end;
    while (!(end = this.#take(TAG_END))) {
      const [, key, double, single, bare = ""] = this.#take(ATTRIBUTE) ?? [];
      if (!key) {
        this.stop(); // The page ends inside the tag.
        return "";
      }
      if (!attributes.has(lower(key))) {
        attributes.set(lower(key), double ?? single ?? bare);
      }
    }
    return { name, isEnd, isSelfClosing: end[0].endsWith("/>"), attributes };
  }

  // Between <!-- and -->, a script can hold another pair of script tags.
  #endOfScript() {
    let escapes = 0;
    SCRIPT_MARK.lastIndex = this.at;
    for (const { 0: mark, index } of this.source.matchAll(SCRIPT_MARK)) {
      if (mark === "-->") {
        escapes = 0;
      } else if (mark === "<!") {
        escapes ||= 1;
      } else if (!mark.startsWith("</")) {
        escapes &&= 2;
      } else if (escapes === 2) {
        escapes = 1;
      } else {
        return index;
      }
    }
    return undefined;
  }
}
