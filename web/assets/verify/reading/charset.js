// SPDX-License-Identifier: Apache-2.0
//
// Section 11.2: which character set a capture has.
import { decodeAs, encodingOf, isUtf8 } from "./encodings.js";
import { lower } from "./syntax.js";
import { Tokenizer, attribute } from "./tokenizer.js";

/** @import { Tag } from "./tokenizer.js" */

/** @type {Record<string, string>} */
const MEANT = {
  "utf-16be": "utf-8",
  "utf-16le": "utf-8",
  "x-user-defined": "windows-1252",
};

/**
 * "The algorithm for extracting a character encoding from a meta element".
 * @param {string} content
 * @param {string} word
 */
function extract(content, word) {
  const rest = new RegExp(`${word}[\t\n\f\r ]*=[\t\n\f\r ]*(.*)`, "is");
  const value = /^(?:"([^"]*)"|'([^']*)'|([^\t\n\f\r ;]*))/;
  const [, double, single, bare] =
    value.exec(rest.exec(content)?.[1] ?? "") ?? [];
  return encodingOf(double ?? single ?? bare);
}

/** @param {Tag} tag */
function ofMeta(tag) {
  const label = attribute(tag, "charset");
  if (label !== undefined) {
    return encodingOf(label);
  }
  if (lower(attribute(tag, "http-equiv") ?? "") !== "content-type") {
    return undefined;
  }
  return extract(attribute(tag, "content") ?? "", "charset");
}

/**
 * @param {string} bytes
 * @param {boolean} setsState
 */
function scan(bytes, setsState) {
  const tokenizer = new Tokenizer(decodeAs(bytes, "windows-1252"));
  let found;
  while (!found && !tokenizer.isAtEnd) {
    const tag = tokenizer.next(false);
    if (typeof tag !== "string" && !tag.isEnd) {
      found = tag.name === "meta" ? ofMeta(tag) : undefined;
      if (setsState) {
        tokenizer.rawTextAfter(tag);
      }
    }
  }
  return found;
}

/**
 * @param {string} bytes
 * @param {string} [format]
 */
function declared(bytes, format) {
  if (format !== "html" && format !== "xhtml") {
    return undefined;
  }
  if (bytes.startsWith("<\0") || bytes.startsWith("\0<")) {
    return bytes[0] === "<" ? "utf-16le" : "utf-16be";
  }
  let found;
  if (format === "html") {
    found = scan(bytes.slice(0, 1024), false) ?? scan(bytes, true);
  }
  found ??= extract(/^<\?xml[^>]*/i.exec(bytes)?.[0] ?? "", "encoding");
  return found && (MEANT[found] ?? found);
}

/**
 * @param {string} bytes
 * @param {string} label
 * @param {string} [format]
 */
export function decode(bytes, label, format) {
  const name =
    encodingOf(label) ??
    declared(bytes, format) ??
    (isUtf8(bytes) ? "utf-8" : "windows-1252");
  return decodeAs(bytes, name);
}
