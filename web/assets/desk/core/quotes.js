// SPDX-License-Identifier: Apache-2.0
//
// Turns a selection into the quote that is signed (records.md, 5.3). The words
// are the member's; the page decides only white space and what is around them.
import { rootOf } from "../../verify/merkle.js";
import { wholeQuote } from "./blackout.js";
import { captureText, signPost } from "./captures.js";
import { need } from "./error.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";

/** @import { Post } from "./captures.js" */
/** @import { Place, Quote } from "./drafts.js" */
/** @import { Member } from "./member.js" */

// Characters around a quote that tell two places apart.
const CONTEXTS = [0, 16, 32, 64, 128, 256, 512, 1024, 2048];

// This rule is signed only where it is needed.
const MARKUP_RULE = 3;

const AMBIGUOUS = "The page has these words several times. Select more words.";

/** @type {(text: string, part: string) => boolean} */
function hasOnce(text, part) {
  const at = text.indexOf(part);
  return at >= 0 && !text.includes(part, at + 1);
}

const isPdf = (type = "") => /^[^;]*pdf\b/i.test(type);

/** Browsers add and drop white space when they turn a selection into text. */
export const squeezed = (text = "") => text.replace(/\s+/g, "");

/**
 * Where a text has the character that its squeezed form has at an index.
 * @type {(text: string, index: number) => number}
 */
function unsqueezed(text, index) {
  let left = index;
  for (const word of text.matchAll(/\S+/g)) {
    if (left < word[0].length) {
      return word.index + left;
    }
    left -= word[0].length;
  }
  return text.length;
}

/** @type {(text: string, selection: Quote) => number[]} */
function locate(text, selection) {
  const [page, exact] = [squeezed(text), squeezed(selection.exact)];
  need(page.includes(exact), "quote-absent", "The page lacks these words.");
  let at = page.indexOf(exact);
  if (!hasOnce(page, exact)) {
    const prefix = squeezed(selection.prefix);
    const whole = prefix + exact + squeezed(selection.suffix);
    need(hasOnce(page, whole), "quote-ambiguous", AMBIGUOUS);
    at = page.indexOf(whole) + prefix.length;
  }
  return [unsqueezed(text, at), unsqueezed(text, at + exact.length - 1) + 1];
}

/** @type {(text: string, span: number[]) => string} */
const linesAt = (text, [begin, end]) =>
  text.slice(text.lastIndexOf("\n", begin) + 1, `${text}\n`.indexOf("\n", end));

/** @param {Quote} quote */
const joined = ({ prefix = "", exact, suffix = "" }) => prefix + exact + suffix;

/**
 * Where each page of a PDF begins in its joined lines.
 * @type {(lines: string[], pages: number[]) => number[]}
 */
export function pageStarts(lines, pages) {
  let at = 0;
  const starts = lines.map((line) => (at += line.length + 1) - line.length - 1);
  return pages.map((index) => starts[index]);
}

/**
 * The page, from 1, that has a position; nothing for a text without pages.
 * @type {(starts: number[], position: number) => number | undefined}
 */
export const pageAt = (starts, position) =>
  starts.findLastIndex((start) => start <= position) + 1 || undefined;

/** @type {(text: string, span: number[]) => Quote} */
function settle(text, [begin, end]) {
  /** @type {(from: number, to: number) => string} Without half characters. */
  const piece = (from, to) =>
    text.slice(Math.max(0, from), to).replace(/\p{Cs}/gu, "");
  const quote = CONTEXTS.map((more) => ({
    prefix: piece(begin - more, begin),
    exact: piece(begin, end),
    suffix: piece(end, end + more),
  })).find((each) => hasOnce(text, joined(each)));
  need(quote, "quote-ambiguous", AMBIGUOUS);
  return quote;
}

/**
 * A quote of a transcript names the file itself if it can. Rolling captions
 * repeat each line, so there it names the speaker's turn.
 * @type {(member: Member, capture: string, words: string) => Promise<boolean>}
 */
async function hasWordsOnce(member, capture, words) {
  const { lines } = await captureText(member, capture);
  return hasOnce(squeezed(lines.join("")), squeezed(words));
}

/**
 * @param {Member} member
 * @param {string} capture
 * @param {Partial<Quote> & {post?: Post} | null} [selection] With a post, the
 *   place names a new capture of that post.
 * @returns {Promise<Place>}
 */
export async function place(member, capture, selection) {
  const exact = input.quote("quote", selection?.exact);
  if (!exact) {
    return { capture, url: (await entryOf(member.call, capture)).body?.url };
  }
  if (selection?.post) {
    const { post, ...words } = selection;
    const isInFile = post.isTurn && !post.hasTimeLabels &&
      (await hasWordsOnce(member, capture, exact));
    const { body } = await entryOf(member.call, capture);
    // A PDF may cover the rest of a turn.
    if (post.isForSignedIn || (isPdf(body?.media_type) && !isInFile)) {
      const [begin, end] = locate(post.text, { ...words, exact });
      const text = post.text.slice(...wholeQuote(post.text, [begin, end]));
      const named = await signPost(member, capture, { ...post, text });
      return place(member, named, { exact: text });
    }
    const named = isInFile ? capture : await signPost(member, capture, post);
    return place(member, named, words);
  }
  const saved = await captureText(member, capture);
  const { lines, url, media_type: type } = saved;
  const isTextual = /^text\/|^[^;]*[/+](json|xml)\b/i.test(type);
  if (lines.length === 0 && !isTextual) {
    return { capture, url, exact }; // What the member read in a picture.
  }
  const text = lines.join("\n");
  const span = locate(text, { ...selection, exact });
  // The copy of a dropped PDF is plain text, so the selection names the page.
  const page =
    pageAt(pageStarts(lines, saved.pages), span[0]) ?? selection?.page;
  const quote = { ...settle(text, span), ...(page && { page }) };
  const root = rootOf(text);
  const { flaw } = await member.call("judge", { id: capture, root, ...quote });
  need(!flaw, `quote-${flaw}`, "The saved copy doesn't show these words so.");
  if (isPdf(type)) {
    // No rule gives the text of a PDF, which may cover the words around them.
    return { capture, url, exact: quote.exact, ...(page && { page }) };
  }
  const { unmarked = text } = saved;
  const rule = hasOnce(unmarked, joined(quote)) &&
      unmarked.includes(linesAt(text, span))
    ? { root: rootOf(unmarked) }
    : { root, rule: MARKUP_RULE };
  return { capture, url, ...quote, ...rule };
}
