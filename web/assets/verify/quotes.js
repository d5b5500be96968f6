// SPDX-License-Identifier: Apache-2.0
//
// Hashes saved pages, and finds the signed quotes again: in a passage that
// hashes tie to the quote, or in the whole page (records.md, 5.3 and 10.5).
import { placesOf } from "./body.js";
import { toHex } from "./bytes.js";
import { indexBy } from "./collections.js";
import { locate } from "./cut.js";
import { sha256 } from "./hash.js";
import { formatId, idOf } from "./id.js";
import { KIND } from "./kinds.js";
import { rootOfLines } from "./merkle.js";
import { PROOF_MAX, extrasOf } from "./proof.js";
import { subjectOf } from "./rules/counting.js";
import { asBytes, asHex, asList, asNumber, asText, asTuple } from "./shapes.js";

/** @import { Body } from "./body.js" */
/** @import { Rules } from "./rules/counting.js" */
/**
 * @typedef {object} Capture
 * @property {string} id
 * @property {number} size
 * @property {string} sha256
 * @property {boolean} isReleased The room that made the proof has the bytes.
 * @property {"unchecked" | "matches" | "changed"} state
 *
 * @typedef {(capture: Capture) => Promise<Uint8Array | undefined>} LoadCapture
 *
 * @typedef {object} Quote
 * @property {string} record The claim or source that quotes.
 * @property {number} place Which of its places, from 0.
 * @property {string} capture
 * @property {string} exact
 * @property {boolean} counts The record is upheld, and bears on the claim.
 * @property {"unchecked" | "in-passage" | "in-page" | "only-in-source" |
 *   "absent" | "changed"} state
 * @property {string} [context] Checked text that has the quote.
 * @property {[number, number]} [span] Where in that text, if only once.
 * @property {boolean} [isCut] It begins or ends inside a word or number.
 */

const PATH_MAX = 64; // Two hashes on each level of the tree.

/** @param {unknown} value */
export function readPassage(value) {
  const [record, place, total, first, text, path] = asTuple(value, 6);
  const lines = {
    total: asNumber(total),
    first: asNumber(first),
    text: asText(text, PROOF_MAX),
    path: asList(path, PATH_MAX).map((hash) => asBytes(hash, 32)),
  };
  const key = `${asHex(record)} ${asNumber(place)}`;
  return { key, text: lines.text, root: rootOfLines(lines) };
}

/**
 * @param {Body} place
 * @param {ReturnType<typeof readPassage> | undefined} passage
 * @returns {Pick<Quote, "state" | "context" | "span" | "isCut">}
 */
export function findInPassage({ textQuote }, passage) {
  if (!passage || ![1, 3].includes(textQuote?.rule)) {
    return { state: "unchecked" };
  }
  const { root, prefix = "", exact, suffix = "" } = textQuote;
  const context = passage.text;
  return passage.root === root && context.includes(prefix + exact + suffix)
    ? { state: "in-passage", context, ...locate(context, textQuote) }
    : { state: "changed" };
}

/** @type {(rules: Rules, claims: string[]) => {place: Body, quote: Quote}[]} */
function quotedPlaces(rules, claims) {
  const passages = extrasOf(rules.proof, "passage").map(readPassage);
  const passagesOf = indexBy(passages, ({ key }) => [key]);
  return [...rules.proof.records.values()].flatMap((record) =>
    placesOf(rules.bodyOf(record)).flatMap((place, index) => {
      const { exact } = place.textQuote ?? place;
      if (!exact || !place.capture) {
        return [];
      }
      const isEvidence = claims.includes(subjectOf(record) ?? record.id);
      const quote = {
        record: idOf(record),
        place: index,
        capture: formatId("capture", place.capture),
        exact,
        counts: isEvidence && rules.isUpheld(record),
        ...findInPassage(place, passagesOf(`${record.id} ${index}`)[0]),
      };
      return [{ place, quote }];
    }),
  );
}

/**
 * @param {string} mediaType
 * @param {Uint8Array} bytes
 * @param {ReturnType<typeof quotedPlaces>} places
 */
async function findInPage(mediaType, bytes, places) {
  const open = places.filter(({ quote }) => quote.state !== "changed");
  if (open.length > 0) {
    // Few proofs come with whole pages, so this part is loaded on demand.
    const { finderFor } = await import("./reading/sighting.js");
    const find = finderFor(mediaType, bytes);
    open.forEach(({ place, quote }) => Object.assign(quote, find(place)));
  }
}

/**
 * Throws a Refusal if a passage has the wrong form.
 * @param {Rules} rules
 * @param {string[]} claims The claim and those joined to it.
 * @param {LoadCapture} [load]
 */
export async function checkQuotes(rules, claims, load) {
  const places = quotedPlaces(rules, claims);
  const placesIn = indexBy(places, ({ place }) => [place.capture]);
  const released = new Set(extrasOf(rules.proof, "released").map(asHex));
  const captures = [];
  for (const record of rules.proof.records.values()) {
    const body = record.kind === KIND.capture && rules.bodyOf(record);
    if (!body) {
      continue;
    }
    /** @type {Capture} */
    const capture = {
      id: idOf(record),
      size: body.size,
      sha256: body.sha256,
      isReleased: released.has(record.id),
      state: "unchecked",
    };
    captures.push(capture);
    const bytes = await load?.(capture);
    if (bytes && toHex(sha256(bytes)) === body.sha256) {
      capture.state = "matches";
      await findInPage(body.mediaType, bytes, placesIn(record.id));
    } else if (bytes) {
      capture.state = "changed";
    }
  }
  return { captures, quotes: places.map(({ quote }) => quote) };
}
