// SPDX-License-Identifier: Apache-2.0
//
// The text of a capture (records.md, 11). A test compares this folder with the
// C code, so change it from that page, never from the C code.
//
// In this folder, bytes are strings with one character for each byte.
import { decode } from "./charset.js";
import { readHtml } from "./html.js";
import { applyMarks } from "./markup.js";
import { readMime } from "./mime.js";
import { readSubtitles } from "./subtitles.js";
import { BREAK, essence, parameter } from "./syntax.js";

const FORMATS = new Map([
  ["text/html", "html"],
  ["application/xhtml+xml", "xhtml"],
  ["image/svg+xml", "xhtml"],
  ["text/vtt", "webvtt"],
  ["application/x-subrip", "subrip"],
  ["message/rfc822", "mime"],
  ["multipart/related", "mime"],
  ["application/x-mimearchive", "mime"],
]);

/** @param {string} type */
export const isTextual = (type) =>
  /^text\/|[/+](json|xml)$/.test(essence(type));

/** @param {string} type */
export const formatOf = (type) =>
  FORMATS.get(essence(type)) ?? (isTextual(type) ? "plain" : undefined);

/** @type {(type: string, bytes: string, keepsMarks?: boolean) => string} */
function read(type, bytes, keepsMarks) {
  const format = formatOf(type);
  if (format === "mime") {
    return readMime(type, bytes, (...part) => read(...part, keepsMarks));
  }
  const source = decode(bytes, parameter(type, "charset"), format);
  if (format === "html" || format === "xhtml") {
    return readHtml(source, format === "xhtml", keepsMarks);
  }
  return format === "plain"
    ? source.replace(/\r\n|\n|\r/g, BREAK)
    : readSubtitles(source, format === "subrip");
}

/** @param {string} given */
export const collapse = (given) =>
  given
    .replaceAll("\0", "")
    .replace(/[^!-~\xa0-\uffff]+/g, (run) => (run.includes(BREAK) ? "\n" : " "))
    .replace(/^[\n ]|[\n ]$/g, "");

/**
 * Undefined if the media type has no text.
 * @type {(type: string, bytes: string) => string | undefined}
 */
export const textOf = (type, bytes) =>
  formatOf(type) && collapse(read(type, bytes));

/**
 * The same by rule 3.
 * @type {(type: string, bytes: string) => string | undefined}
 */
export const markedTextOf = (type, bytes) =>
  formatOf(type) && collapse(applyMarks(collapse(read(type, bytes, true))));
