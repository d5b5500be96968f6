// SPDX-License-Identifier: Apache-2.0
//
// Finds quotes in a whole saved page (records.md, 5.3).
import { toBinary, toUtf8 } from "../bytes.js";
import { locate } from "../cut.js";
import { rootOf } from "../merkle.js";
import { decodeHTML } from "../vendor/entities/decode.js";
import { isUtf8 } from "./encodings.js";
import { collapse, formatOf, isTextual, textOf } from "./reading.js";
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
 * Returns a function that looks for the quote of a place. That function gives
 * undefined where it cannot tell.
 * @type {(type: string, page: Uint8Array) => (place: Body) => Sighting}
 */
export function finderFor(type, page) {
  const bytes = toBinary(page);
  const text = textOf(toBinary(toUtf8(type)), bytes);
  if (text === undefined) {
    return () => undefined;
  }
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
    if (quote.rule !== 1 || (quote.root !== root && !isUtf8(bytes))) {
      return undefined;
    }
    return quote.root === root && text.includes(wordsOf(quote))
      ? { state: "in-page", context: text, ...locate(text, quote) }
      : { state: "absent" };
  };

  return (place) => (place.exact ? inBytes(place) : inText(place.textQuote));
}
