// SPDX-License-Identifier: Apache-2.0
//
// The text of a capture and its root, by docs/records.md, section 11. This folder
// tests that page, so change it from the page, never from the C code.
//
// Bytes are strings with one character for each byte (Node's "latin1").
import { createHash } from "node:crypto";

import { decode } from "./charset.js";
import { readHtml } from "./html.js";
import { readMime } from "./mime.js";
import { readSubtitles } from "./subtitles.js";
import { BREAK, essence, parameter } from "./syntax.js";

function read(type, bytes) {
  const source = (format) => decode(bytes, parameter(type, "charset"), format);
  switch (essence(type)) {
    case "text/html":
      return readHtml(source("html"), false);
    case "application/xhtml+xml":
    case "image/svg+xml":
      return readHtml(source("xhtml"), true);
    case "text/vtt":
      return readSubtitles(source(), false);
    case "application/x-subrip":
      return readSubtitles(source(), true);
    case "message/rfc822":
    case "multipart/related":
    case "application/x-mimearchive":
      return readMime(type, bytes, read);
    default:
      return /^text\/|[/+](json|xml)$/.test(essence(type))
        ? source().replace(/\r\n|\n|\r/g, BREAK)
        : undefined;
  }
}

// Undefined if the media type has no text.
export function textOf(type, bytes) {
  return read(type, bytes)
    ?.replaceAll("\0", "")
    .replace(/[\p{Cc} ]+/gu, (run) => (run.includes(BREAK) ? "\n" : " "))
    .replace(/^[\n ]|[\n ]$/g, "");
}

function treeHash(pieces) {
  const hash = createHash("sha256");
  if (pieces.length === 1) {
    return hash.update("\x00").update(pieces[0]).digest();
  }
  const split = 2 ** (31 - Math.clz32(pieces.length - 1));
  return hash
    .update("\x01")
    .update(treeHash(pieces.slice(0, split)))
    .update(treeHash(pieces.slice(split)))
    .digest();
}

export const rootOf = (text) => treeHash(text.split("\n")).toString("hex");
