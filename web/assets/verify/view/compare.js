// SPDX-License-Identifier: Apache-2.0
//
// Compares the words on a claim's page with the signed ones. The page marks
// them with data-record and data-field (docs/fact-checkers/verifier.md).
import { placesOf } from "../body.js";
import { indexBy } from "../collections.js";
import {
  countedVerdicts, findingWords, harmless, ratingWord,
} from "./words.js";

/** @import { Entry } from "../entries.js" */
/** @import { Chain } from "../index.js" */
/** @import { Quote } from "../quotes.js" */
/** @import { Say } from "./words.js" */
/**
 * @typedef {object} Difference
 * @property {string} code
 * @property {boolean} isFailure
 * @property {string} [record]
 * @property {Element} [at]
 * @property {string} [signed] What should stand there.
 */

/** @param {string} text */
const plain = (text) => harmless(text).replace(/\s+/g, " ").trim();

/** @param {Element} at */
const recordAt = (at) =>
  at.closest("[data-record]")?.getAttribute("data-record") ?? "";

/**
 * The texts that may stand in a field.
 * @type {(say: Say, entry: Entry, field: string) => (string | undefined)[]}
 */
function signedTexts(say, entry, field) {
  const { body, team } = entry;
  switch (field) {
    case "team":
      return [team?.name];
    case "rating":
      return [body?.rating && ratingWord(say, entry)];
    case "stance":
      return [body?.stance && say(`stance.${body.stance}`)];
    case "change":
      return [body?.change?.what];
    case "quote":
      return placesOf(body).map((place) => (place.textQuote ?? place).exact);
    default:
      return [body?.[field]];
  }
}

/**
 * Whether the text around a quote is right, or cannot be checked. The report
 * has a problem of its own for a quote without checked text.
 * @type {(at: Element, quotes: Quote[]) => boolean}
 */
function fitsPassage(at, quotes) {
  const shown = plain(at.textContent.replace(/^… | …$/g, ""));
  return quotes.some(
    ({ context }) => !context || plain(context).includes(shown),
  );
}

/** @type {(say: Say, chain: Chain, page: Element) => Generator<Difference>} */
function* compareFields(say, chain, page) {
  const entries = new Map(chain.records.map((entry) => [entry.id, entry]));
  const quotesOf = indexBy(chain.quotes, ({ record }) => [record]);
  for (const at of page.querySelectorAll("[data-field]")) {
    const [record, field] = [recordAt(at), at.getAttribute("data-field") ?? ""];
    const entry = entries.get(record);
    if (!entry) {
      continue;
    }
    const texts = signedTexts(say, entry, field)
      .filter((text) => typeof text === "string");
    // A page decodes the character references in a quote of HTML's bytes.
    const isDecoded = field === "quote" && placesOf(entry.body).some(
      ({ exact, textQuote }) => !textQuote && exact?.includes("&"),
    );
    const isRight =
      texts.map(plain).includes(plain(at.textContent)) ||
      ((field === "passage" || isDecoded) && fitsPassage(at, quotesOf(record)));
    if (!isRight) {
      yield { code: "words", isFailure: true, record, at, signed: texts[0] };
    }
  }
}

/** @type {(chain: Chain, page: Element) => Generator<Difference>} */
function* compareRecords(chain, page) {
  const entries = new Map(chain.records.map((entry) => [entry.id, entry]));
  const all = [...page.querySelectorAll("[data-record]")];
  for (const at of all) {
    const record = recordAt(at);
    const entry = entries.get(record);
    if (!entry) {
      yield { code: "unproved", isFailure: true, record, at };
    } else if (!isShownRightly(entry, at)) {
      yield { code: "state", isFailure: true, record, at };
    } else if (lacksMarks(entry, at)) {
      yield { code: "words", isFailure: true, record, at };
    }
  }
  const shown = new Set(all.map(recordAt));
  for (const { id } of countedVerdicts(chain)) {
    if (!shown.has(id)) {
      yield { code: "unshown", isFailure: false, record: id };
    }
  }
}

/**
 * A page must not escape the comparison by leaving its main words unmarked.
 * @type {(entry: Entry, at: Element) => boolean}
 */
function lacksMarks({ body, verdict }, at) {
  const needed = [
    ...(verdict ? ["rating", "rationale"] : []),
    ...(at.querySelector("h1") ? ["text"] : []),
  ];
  return needed.some((f) => body && !at.querySelector(`[data-field=${f}]`));
}

/**
 * Only claims, captures and verdicts stay on a page once they no longer count.
 * @type {(entry: Entry, at: Element) => boolean}
 */
function isShownRightly({ kind, state, isRetracted, verdict }, at) {
  return verdict
    ? verdict.isCurrent === at.hasAttribute("data-current")
    : /claim|capture/.test(kind) || (state === "stands" && !isRetracted);
}

/** @type {(chain: Chain, page: Element) => Generator<Difference>} */
function* compareLinks({ records }, page) {
  const root = page.querySelector("[data-root]")?.getAttribute("data-root");
  const places = records.flatMap(({ body }) => [body, ...placesOf(body)]);
  const signed = new Set(places.map((place) => place?.url));
  for (const at of page.querySelectorAll("[data-record] a[href]")) {
    const href = at.getAttribute("href") ?? "";
    const isInRoom = href.startsWith("#") || (root && href.startsWith(root));
    if (!isInRoom && !signed.has(href)) {
      yield { code: "link", isFailure: true, record: recordAt(at), at };
    }
  }
}

/** @type {(say: Say, chain: Chain, page: Element) => Generator<Difference>} */
function* compareHeadline(say, chain, page) {
  const at = page.querySelector("h1 .finding") ?? undefined;
  const right = findingWords(say, chain);
  const isOfClaim = at && recordAt(at) === chain.claim;
  if (!isOfClaim || !right.map(plain).includes(plain(at.textContent))) {
    yield { code: "headline", isFailure: true, at, signed: right[0] };
  }
}

/** @type {(say: Say, chain: Chain, page: Element) => Difference[]} */
export const comparePage = (say, chain, page) => [
  ...compareHeadline(say, chain, page),
  ...compareRecords(chain, page),
  ...compareFields(say, chain, page),
  ...compareLinks(chain, page),
];
