// SPDX-License-Identifier: Apache-2.0
//
// Finds quotes in a whole saved page (records.md, 5.3).
import { toBinary, toUtf8 } from "../bytes.js";
import { locate } from "../cut.js";
import { rootOf } from "../merkle.js";
import { decodeHTML } from "../vendor/entities/decode.js";
import { isUtf8 } from "./encodings.js";
import {
  collapse, formatOf, isTextual, markedTextOf, textOf,
} from "./reading.js";
import { characters } from "./syntax.js";

/** @import { Body } from "../body.js" */
/** @import { Quote } from "../quotes.js" */
/**
 * @typedef {Pick<Quote, "state" | "context" | "span" | "isCut"> | undefined}
 *   Sighting
 */

/** @param {Body} quote */
const wordsOf = ({ prefix = "", exact, suffix = "" }) =>
  prefix + exact + suffix;

/**
 * A page leaves out the lines beside a quote of rule 1 that have markup. If
 * its own lines have some, its context is the text of rule 3.
 * @type {(found: Sighting, marked: string) => Sighting}
 */
function withoutMarkup(found, marked) {
  if (!found?.context) return found;
  const inMarked = { ...found, context: marked, span: undefined };
  if (!found.span) return inMarked;
  const { context, span: [start, end] } = found;
  const lines = new Set(marked.split("\n"));
  const [before, after] =
    [context.slice(0, start).split("\n"), context.slice(end).split("\n")];
  const own = before[before.length - 1] + context.slice(start, end) + after[0];
  if (!own.split("\n").every((line) => lines.has(line))) return inMarked;
  const from = lines.has(before.at(-2) ?? "")
    ? 0
    : start - before[before.length - 1].length;
  const to = lines.has(after[1]) ? context.length : end + after[0].length;
  const span = /** @type {[number, number]} */ ([start - from, end - from]);
  return { ...found, context: context.slice(from, to), span };
}

/**
 * Returns a function that looks for the quote of a place. That function gives
 * undefined where it cannot tell.
 * @type {(type: string, page: Uint8Array) => (place: Body) => Sighting}
 */
export function finderFor(type, page) {
  const [binaryType, bytes] = [toBinary(toUtf8(type)), toBinary(page)];
  const text = textOf(binaryType, bytes);
  const marked = markedTextOf(binaryType, bytes);
  if (text === undefined || marked === undefined) {
    return () => undefined;
  }
  const find = finderIn(text, type, page);
  const findMarked = marked === text ? find : finderIn(marked, type, page);
  return (place) => {
    if (place.textQuote?.rule === 3) return findMarked(place);
    return marked === text ? find(place) : withoutMarkup(find(place), marked);
  };
}

/**
 * @type {(text: string, type: string, page: Uint8Array) =>
 *   (place: Body) => Sighting}
 */
function finderIn(text, type, page) {
  const bytes = toBinary(page);
  const root = rootOf(text);

  // Words that are in the text several times are told apart only in the bytes.
  /** @type {(place: Body, seen: string) => ReturnType<typeof locate>} */
  const locateSeen = (place, seen) => {
    const { span, isCut } = place.textQuote?.root === root
      ? locate(text, place.textQuote)
      : locate(characters(text), { exact: seen });
    return span
      ? { span, isCut }
      : { span, isCut: locate(new TextDecoder().decode(page), place).isCut };
  };

  /** @type {(place: Body) => Sighting} */
  const inBytes = (place) => {
    if (!bytes.includes(toBinary(toUtf8(wordsOf(place))))) {
      // Older programs signed quotes of mail as they were typed.
      return isTextual(type) ? { state: "absent" } : undefined;
    }
    const seen = collapse(characters(decodeHTML(place.exact)));
    return formatOf(type) === "plain" ||
      (seen !== "" && characters(text).includes(seen))
      ? { state: "in-page", context: text, ...locateSeen(place, seen) }
      : { state: "only-in-source" };
  };

  /** @type {(quote: Body) => Sighting} */
  const inText = (quote) => {
    // Engines differ in rare characters of old encodings, so another root of
    // such a page proves nothing.
    const isKnown = quote.rule === 1 || quote.rule === 3;
    if (!isKnown || (quote.root !== root && !isUtf8(bytes))) {
      return undefined;
    }
    return quote.root === root && text.includes(wordsOf(quote))
      ? { state: "in-page", context: text, ...locate(text, quote) }
      : { state: "absent" };
  };

  return (place) => (place.exact ? inBytes(place) : inText(place.textQuote));
}
