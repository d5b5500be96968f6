// SPDX-License-Identifier: Apache-2.0
//
// Section 11.2. Node's own TextDecoder deviates from the Encoding Standard.
import { isUtf8 } from "node:buffer";
import { legacyHookDecode, normalizeEncoding } from "@exodus/bytes/encoding.js";

import { lower } from "./syntax.js";
import { attribute, newTokenizer, stateAfter } from "./tokenizer.js";

const MEANT = {
  "utf-16be": "utf-8",
  "utf-16le": "utf-8",
  "x-user-defined": "windows-1252",
};

// "The algorithm for extracting a character encoding from a meta element".
function extract(content, word) {
  const rest = new RegExp(`${word}[\t\n\f\r ]*=[\t\n\f\r ]*(.*)`, "is");
  const value = /^(?:"([^"]*)"|'([^']*)'|([^\t\n\f\r ;]*))/;
  const [, double, single, bare] = value.exec(rest.exec(content)?.[1] ?? "");
  return normalizeEncoding(double ?? single ?? bare);
}

function ofMeta(tag) {
  const label = attribute(tag, "charset");
  if (label !== undefined) {
    return normalizeEncoding(label);
  }
  if (lower(attribute(tag, "http-equiv") ?? "") !== "content-type") {
    return null;
  }
  return extract(attribute(tag, "content") ?? "", "charset");
}

function scan(bytes, setsState) {
  let found = null;
  const tokenizer = newTokenizer({
    onStartTag(tag) {
      found = tag.tagName === "meta" ? ofMeta(tag) : null;
      if (found) {
        tokenizer.pause();
      } else if (setsState) {
        tokenizer.state = stateAfter(tag);
      }
    },
  });
  tokenizer.write(decode(bytes, "windows-1252"), true);
  return found;
}

function declared(bytes, format) {
  if (format !== "html" && format !== "xhtml") {
    return null;
  }
  if (bytes.startsWith("<\0") || bytes.startsWith("\0<")) {
    return bytes[0] === "<" ? "utf-16le" : "utf-16be";
  }
  let found = null;
  if (format === "html") {
    found = scan(bytes.slice(0, 1024), false) ?? scan(bytes, true);
  }
  found ??= extract(/^<\?xml[^>]*/i.exec(bytes)?.[0] ?? "", "encoding");
  return MEANT[found] ?? found;
}

export function decode(bytes, label, format) {
  const buffer = Buffer.from(bytes, "latin1");
  const name =
    normalizeEncoding(label) ??
    declared(bytes, format) ??
    (isUtf8(buffer) ? "utf-8" : "windows-1252");
  // This function lets a byte-order mark overrule the name.
  return legacyHookDecode(buffer, name);
}
