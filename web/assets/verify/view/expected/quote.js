// SPDX-License-Identifier: Apache-2.0
//
// A quote with its saved page and its passage, as web/pages/quote.c.
import { placesOf } from "../../body.js";
import { idOf } from "../../id.js";
import { RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { haveSameWords } from "../../rules/same-words.js";
import { FOLD, FOLD_END, splitAtQuote, tidy } from "../shown.js";
import { captureOf } from "./evidence.js";
import { join, required, signed } from "./page.js";
import { passageOf } from "./passage.js";
import { postNotes } from "./post.js";

/** @import { Body } from "../../body.js" */
/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Line, Page } from "./page.js" */

const BAR = "█████";

/** @type {(page: Page, about: Body, place: Body) => string} */
function howCopied({ say }, { derived, mediaType }, place) {
  const { exact = "" } = place.textQuote ?? place;
  if (derived === "still") return say("saved.still");
  if (derived === "converted") return say("saved.converted");
  if (/^image\//i.test(mediaType) || exact.includes(BAR)) {
    return say("saved.edited");
  }
  const isRecording = /^(video|audio)\//i.test(mediaType);
  return exact && !isRecording ? say("saved.excerpt") : "";
}

/**
 * The line under a quote. Whether a room offers its copy is the room's choice.
 * @type {(page: Page, place: Body, states: string[]) => string[]}
 */
function footLines(page, place, states) {
  const { say } = page;
  const { record, about } = captureOf(page, place);
  const saved = record && join([
    place.interview ? say("interview.own") : join([
      say("saved.on", { date: page.day(about.capturedAt ?? record.time) }),
      named(record, RELATION.editedFrom).length > 0 &&
        howCopied(page, about, place),
    ]),
    postNotes(page, about, place),
    !page.speaks(record) && say("saved.withdrawn"),
  ]);
  const offer = record && page.speaks(record) &&
    page.roomLink(`saved/${idOf(record)}/`, say("saved.read"));
  return states
    .map((state) => (place.interview && state === "found" ? "" : state))
    .map((state) => join([state && say(`quote.${state}`), saved]))
    .flatMap((line) => [line, join([line, offer])]);
}

/**
 * A page decodes the character references in a quote of HTML's bytes.
 * @param {string} exact
 */
function spellingsOf(exact) {
  const source = exact.replaceAll("<", "&lt;");
  const { body } = new DOMParser().parseFromString(source, "text/html");
  return [exact, body.textContent].map((text) => tidy(signed(text)));
}

/** @type {(page: Page, passage: Line) => Line[]} */
const inFold = (page, passage) =>
  [FOLD, page.say("quote.context"), passage, FOLD_END];

/**
 * Words that are the claim's own stand at the top, and here only in the fold.
 * @type {(page: Page, record: SignedRecord, place: Body) => boolean}
 */
export function isQuoteOpen({ rules, claim }, record, place) {
  const { exact } = place.textQuote ?? place;
  return !!exact &&
    !(record === claim && haveSameWords(exact, rules.bodyOf(claim)?.text));
}

/**
 * Only the saved file shows a quote's flaw, so the warnings can't be proved.
 * @param {(words: Line, ...states: string[]) => Line[]} open
 * @param {Line} words
 * @param {Line[]} fold
 */
const withFlaw = (open, words, fold) => [
  open(words, "across-rows", "covered", "formula", "hidden"),
  [...open(words, "differs"), ...fold],
].map((lines) => ({ lines, gap: "passage-unproved" }));

/** @type {(page: Page, record: SignedRecord, index: number) => Item} */
export function quoteAt(page, record, index) {
  const place = placesOf(page.rules.bodyOf(record))[index];
  const { exact } = place.textQuote ?? place;
  if (!exact) {
    return !!captureOf(page, place).record &&
      required(footLines(page, place, [""]));
  }
  const isTold = !isQuoteOpen(page, record, place);
  /** @type {(words: Line, ...states: string[]) => Line[]} */
  const open = (words, ...states) =>
    [...(isTold ? [] : [words]), footLines(page, place, states)];
  const id = idOf(record);
  const quote = page.setting.quotesOf(id).find((each) => each.place === index);
  const isStruck = exact.includes("\u0336");
  // Only the saved page shows the markup and styles that a rule leaves out.
  const fold = [FOLD, page.say("quote.context.marked"), () => true, FOLD_END];
  const stated = open(signed(exact), "found", "cut", "struck");
  const flawed = withFlaw(open, signed(exact), fold);
  const marked =
    [{ lines: [...stated, ...fold], gap: "passage-unproved" }, ...flawed];

  if (quote?.context && quote.span) {
    const passage = passageOf(quote.context, quote.span);
    const [before, words, after] = splitAtQuote(passage) ?? [];
    const state = quote.isCut ? "cut" : "found";
    const lines = open(words, isStruck ? "struck" : state);
    const options = [
      { lines: [...lines, ...inFold(page, passage)] },
      ...(tidy(before + after) ? [] : [{ lines }]),
      { lines: open(signed(exact), "unchecked"), gap: "passage-unshown" },
      ...marked,
    ];
    return { options, record: id };
  }
  const states = ["unchecked", "damaged", ...(quote ? ["absent"] : [])];
  if (/^\s*application\/pdf\b/i.test(captureOf(page, place).about?.mediaType)) {
    const options = [{ lines: open(signed(exact), ...states) }, ...flawed];
    return { options, record: id };
  }
  const spellings = spellingsOf(exact);
  /** @param {string} shown */
  const marksQuote = (shown) =>
    spellings.includes(splitAtQuote(shown)?.[1].trim() ?? "");
  const found = isStruck
    ? open(spellings, "struck")
    : open(spellings, "found", "cut");
  const hasProblem = quote?.state === "changed" ||
    (quote?.counts && quote.state === "unchecked");
  const gap = hasProblem ? undefined : "passage-unproved";
  const unproved = [[...found, ...inFold(page, marksQuote)], found]
    .map((lines) => ({ lines, gap }));
  const alone = { lines: open(signed(exact), ...states) };
  const others = quote ? [...unproved, ...marked] : [];
  return { options: [alone, ...others], record: id };
}
