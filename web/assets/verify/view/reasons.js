// SPDX-License-Identifier: Apache-2.0
//
// Reads the reasons of a verdict, as formats/input/reasons.c does.
import { url as strictUrl } from "../fields.js";
import { parseId } from "../id.js";
import { unlessRefused } from "../refusal.js";
import "../vendor/commonmark/commonmark.min.js";

/**
 * A text, or an element by its name in HTML. A picture is an "img", whose one
 * child describes it.
 * @typedef {string | Tagged} Piece
 * @typedef {{tag: string, children: Piece[], href?: string, start?: number,
 *   capture?: string, moment?: number}} Tagged
 */

const DEPTH_MAX = 16;
const ADDRESSES_MAX = 65536;
const PICTURE = /^(capture1[^#]+)(?:#t=(\d{1,6}))?$/;
const START = /(?<![a-z0-9])https?:\/\//gi;
const IN_ADDRESS = /[!#-;=?-~\p{L}\p{M}\p{N}]/u;

/** @type {Record<string, string | undefined>} */
const TAGS = {
  block_quote: "blockquote",
  item: "li",
  paragraph: "p",
  heading: "h4",
  thematic_break: "hr",
  emph: "em",
  strong: "strong",
};

/** @type {(tag: string, children: Piece[], more?: object) => Tagged} */
const tagged = (tag, children, more) =>
  ({ tag, children: children.filter(Boolean), ...more });

/** @param {string} address Undefined unless it is a web address. */
function encoded(address) {
  const url = address.replace(/%[0-9a-f]{2}|[^]/giu, (part) =>
    (part.length === 3 ? part : encodeURI(part)));
  return unlessRefused(() => strictUrl(url));
}

/**
 * A closing bracket belongs to the address only if the opening one does.
 * @type {(text: string) => string}
 */
function addressAtStart(text) {
  let [at, end, open] = [0, 0, 0];
  for (const c of text) {
    open += Number("([".includes(c)) - Number(")]".includes(c));
    if (!IN_ADDRESS.test(c) || open < 0) break;
    at += c.length;
    end = ".,:;!?'*([".includes(c) ? end : at;
  }
  return text.slice(0, end);
}

/** @type {(text: string) => Piece[]} */
function withLinks(text) {
  const pieces = [];
  let given = 0;
  for (const { index } of text.matchAll(START)) {
    if (index < given) continue;
    const address = addressAtStart(text.slice(index));
    const href = encoded(address);
    pieces.push(text.slice(given, index));
    pieces.push(href ? tagged("a", [address], { href }) : address);
    given = index + address.length;
  }
  return [...pieces, text.slice(given)];
}

/** @type {(node: any) => any[]} With texts in a row as one. */
function childrenOf(node) {
  /** @type {any[]} */
  const all = [];
  for (let child = node.firstChild; child; child = child.next) {
    if (child.type === "text" && all.at(-1)?.type === "text") {
      all.push({ type: "text", literal: all.pop().literal + child.literal });
    } else if (child.type !== "text" || child.literal) {
      all.push(child);
    }
  }
  return all;
}

/** @param {any} node */
const isBreak = ({ type }) => type === "softbreak" || type === "linebreak";

/** @type {(node: any) => string} */
const wordsOf = (node) =>
  (isBreak(node)
    ? " "
    : node.literal ?? childrenOf(node).map(wordsOf).join(""));

/**
 * A picture from elsewhere is not loaded: it becomes a link.
 * @type {(node: any, isInLink: boolean) => Piece[]}
 */
function linkPieces(node, isInLink) {
  const [, capture, moment = 0] = PICTURE.exec(node.destination) ?? [];
  const isCapture = capture && unlessRefused(() => parseId(capture));
  if (node.type === "image" && isCapture) {
    return [tagged("img", [wordsOf(node)], { capture, moment: +moment })];
  }
  // In <https://...>, cmark decodes "&amp;", and this parser does not.
  const words = wordsOf(node);
  const isAutolink =
    words.includes("&amp;") && encoded(words) === node.destination;
  const own = isAutolink && words.replaceAll("&amp;", "&");
  const inner = own ? [own] : innerPieces(node, true);
  const href = !isInLink && encoded(own || node.destination);
  if (!href) return inner;
  return [tagged("a", node.firstChild ? inner : [href], { href })];
}

/** @type {(node: any, isInLink: boolean) => Piece[]} */
const innerPieces = (node, isInLink) =>
  childrenOf(node).flatMap((child) => piecesOf(child, isInLink));

/** @type {(node: any, isInLink: boolean) => Piece[]} */
function piecesOf(node, isInLink) {
  const { type, literal } = node;
  switch (type) {
    case "text":
      return isInLink ? [literal] : withLinks(literal);
    case "link":
    case "image":
      return linkPieces(node, isInLink);
    case "code":
      return [tagged("code", [literal])];
    case "code_block":
      return [tagged("pre", [literal])];
    case "html_block":
      return [tagged("p", [literal.replace(/^[ \t\n]+|[ \t\n]+$/g, "")])];
    case "list":
      return node.listType === "ordered"
        ? [tagged("ol", innerPieces(node, false), { start: node.listStart })]
        : [tagged("ul", innerPieces(node, false))];
    default: {
      const tag = TAGS[type];
      return [tag ? tagged(tag, innerPieces(node, isInLink)) : literal ?? "\n"];
    }
  }
}

/** @param {any} document */
function isWithinLimits(document) {
  let length = 0;
  let level = childrenOf(document);
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    level.forEach(({ destination }) => (length += destination?.length ?? 0));
    level = level.flatMap(childrenOf);
  }
  return level.length === 0 && length <= ADDRESSES_MAX;
}

/** @type {(text: string, format?: string | null) => Piece[]} */
export function readReasons(text, format) {
  const { Parser } = /** @type {any} */ (globalThis).commonmark;
  const document = format === "commonmark" &&
    new Parser().parse(text.replaceAll("\t", "    "));
  return document && isWithinLimits(document)
    ? innerPieces(document, false)
    : [tagged("p", withLinks(text))];
}
