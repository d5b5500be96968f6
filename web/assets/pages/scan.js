// SPDX-License-Identifier: Apache-2.0
//
// Search in static files: reads the list of all claims, the newest first, until
// it has enough matches.
import { pageKey, placeFilter } from "./address.js";
import { loadPage } from "./load.js";

// A text of this many words is a post. It matches a claim if it has this share
// of the claim's words.
const POST_WORDS = 6;
const POST_SHARE = 0.7;

// From this many words on, a search may ignore one, but never a number.
const GUESS_WORDS = 3;

/** @type {Map<string, Document>} */
const pages = new Map();

/** @param {string | null | undefined} text */
function wordsOf(text) {
  const plain = (text ?? "").normalize("NFKD").replace(/[\u0300-\u036f]/g, "");
  return [...(plain.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])];
}

/**
 * @param {string} text
 * @param {boolean} guesses
 * @returns {(entry: Element) => boolean}
 */
function matcher(text, guesses) {
  const address = pageKey(text.trim());
  const isAsked = placeFilter(text.trim());
  const words = wordsOf(text);
  return (entry) => {
    if (address) {
      const places = entry.querySelector("[hidden]")?.textContent ?? "";
      return places.split(" ").some(isAsked);
    }
    const spaced = wordsOf(entry.textContent).join(" ");
    // "14nm" finds "14 nm".
    const all = `${spaced} ${spaced.replace(/(\d) (?=\D)/g, "$1")}`;
    const lacking = words.filter((word) => !all.includes(word));
    if (lacking.length === 0) return words.length > 0;
    if (guesses) {
      return words.length >= GUESS_WORDS && lacking.length === 1 &&
        !/\p{N}/u.test(lacking[0]);
    }
    if (words.length < POST_WORDS) return false;
    const claim = wordsOf(entry.querySelector(".claim")?.textContent);
    const shared = claim.filter((word) => words.includes(word));
    return shared.length > POST_SHARE * claim.length;
  };
}

/**
 * A list of the matches, or null.
 * @param {string} url of the list's first page
 * @param {string} text
 * @param {number} limit
 * @param {AbortSignal} [signal]
 * @param {boolean} [guesses]
 */
export async function scan(url, text, limit, signal, guesses = false) {
  const matches = matcher(text, guesses);
  const found = [];
  while (url && found.length < limit && !signal?.aborted) {
    const page = pages.get(url) ?? (await loadPage(url, signal));
    pages.set(url, page);
    found.push(...[...page.querySelectorAll(".claims > li")].filter(matches));
    url = page.querySelector("a[rel=next]")?.getAttribute("href") ?? "";
  }
  const list = document.createElement("ul");
  list.className = "claims";
  list.append(...found.slice(0, limit).map((entry) => entry.cloneNode(true)));
  return found.length > 0 ? list : null;
}
