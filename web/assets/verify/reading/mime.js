// SPDX-License-Identifier: Apache-2.0
//
// Section 11.6: mail and MHTML.
import { decode } from "./charset.js";
import { encodingOf } from "./encodings.js";
import {
  BREAK, characters, essence, lines, lower, parameter, trim, words,
} from "./syntax.js";

/** @typedef {(type: string, bytes: string) => string} ReadCapture */

const READABLE = ["text/plain", "text/html", "application/xhtml+xml"];
const DEPTH_MAX = 16;

class Entity {
  /** @param {string} bytes */
  constructor(bytes) {
    const gap = [...lines(bytes)].find((line) => line.text === "");
    this.isEmpty = bytes === "";
    this.header = bytes.slice(0, gap?.start);
    this.body = gap ? bytes.slice(gap.next) : "";
    this.type = this.field("Content-Type") || "text/plain";
    this.essence = essence(this.type);
    this.isReadable = READABLE.includes(this.essence);
    this.isMultipart = this.essence.startsWith("multipart/");
  }

  /** @param {string} name */
  field(name) {
    const form = new RegExp(`^${name}:(.*(?:[\r\n]+[ \t].*)*)`, "im");
    const match = form.exec(this.header);
    return match ? trim(match[1]) : undefined;
  }
}

/** @param {string} bytes */
function fromBase64(bytes) {
  const digits = bytes.split("=")[0].replace(/[^A-Za-z0-9+/]/g, "");
  return atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);
}

/** @param {string} bytes */
function fromQuotedPrintable(bytes) {
  const escape = /=(?:([0-9a-f]{2})|[ \t]*(?:\r\n|\n|\r|$))/gi;
  return bytes.replace(escape, (_, hex) =>
    hex ? String.fromCharCode(parseInt(hex, 16)) : "",
  );
}

/** @param {Entity} entity */
function decodedBody(entity) {
  switch (lower(entity.field("Content-Transfer-Encoding") ?? "")) {
    case "base64":
      return fromBase64(entity.body);
    case "quoted-printable":
      return fromQuotedPrintable(entity.body);
    default:
      return entity.body;
  }
}

/**
 * Null if the piece is not encoded.
 * @param {string} piece
 */
function encodedPiece(piece) {
  const [, label = "", letter, text] =
    /^=\?([^?]*)\?([BQ])\?([^?]*)\?=$/i.exec(piece) ?? [];
  if (!encodingOf(label)) {
    return null;
  }
  return lower(letter) === "b"
    ? decode(fromBase64(text), label)
    : decode(fromQuotedPrintable(text.replaceAll("_", "=20")), label);
}

/** @param {string} subject */
function readSubject(subject) {
  let given = "";
  let last = null;
  for (const piece of words(subject)) {
    const encoded = encodedPiece(piece);
    given += encoded !== null && last !== null ? "" : " ";
    given += encoded ?? decode(piece, "");
    last = encoded;
  }
  return characters(given) + BREAK;
}

/** @param {Entity} entity */
function* partsOf({ type, body }) {
  const mark = `--${parameter(type, "boundary")}`;
  if (mark === "--") {
    return;
  }
  let start = null;
  let end = 0;
  for (const line of lines(body)) {
    const rest =
      line.text.startsWith(mark) && trim(line.text.slice(mark.length));
    if (rest === "" || rest === "--") {
      if (start !== null) {
        yield new Entity(body.slice(start, end));
      }
      if (rest === "--") {
        return;
      }
      start = line.next;
    }
    end = line.end;
  }
  if (start !== null) {
    yield new Entity(body.slice(start));
  }
}

/** @param {Entity} entity */
function childrenShown(entity) {
  if (entity.essence === "message/rfc822") {
    return [new Entity(entity.body)];
  }
  const parts = entity.isMultipart ? [...partsOf(entity)] : [];
  if (entity.essence === "multipart/alternative") {
    return parts
      .filter((part) => !part.isEmpty && (part.isReadable || part.isMultipart))
      .slice(-1);
  }
  if (entity.essence === "multipart/related") {
    const start = parameter(entity.type, "start");
    const named =
      start && parts.find((part) => part.field("Content-ID") === start);
    return named ? [named] : parts.slice(0, 1);
  }
  return parts;
}

/**
 * @param {Entity} entity
 * @param {number} depth
 * @param {ReadCapture} readCapture
 * @returns {string}
 */
function readEntity(entity, depth, readCapture) {
  const disposition = essence(entity.field("Content-Disposition") ?? "");
  if (disposition === "attachment" || depth >= DEPTH_MAX) {
    return "";
  }
  if (entity.isReadable) {
    return readCapture(entity.type, decodedBody(entity)) + BREAK;
  }
  return childrenShown(entity)
    .map((child) => readEntity(child, depth + 1, readCapture))
    .join("");
}

/**
 * @param {string} type
 * @param {string} bytes
 * @param {ReadCapture} readCapture
 */
export function readMime(type, bytes, readCapture) {
  const entity = new Entity(bytes.replace(/^\xef\xbb\xbf/, ""));
  const isMail =
    essence(type) === "message/rfc822" &&
    entity.field("Snapshot-Content-Location") === undefined;
  const subject = isMail ? readSubject(entity.field("Subject") ?? "") : "";
  return subject + readEntity(entity, 0, readCapture);
}
