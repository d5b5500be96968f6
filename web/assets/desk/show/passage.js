// SPDX-License-Identifier: Apache-2.0
//
// The text of a saved page, with the words that a member has chosen to quote.
import { byline, fill, h, tame } from "../page/dom.js";
import { savedView } from "./saved.js";
import { originFacts } from "./thread.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Quote } from "./picker.js" */

/** @param {Json} saved */
export const canQuote = ({ lines }) => lines.some(Boolean);

/**
 * `quote` is undefined until the member chooses words.
 * @param {Desk} desk
 * @param {Json} saved From readSaved().
 * @param {string} [present] The words that are quoted so far.
 * @param {(quote: Quote) => void} [onPick]
 */
export function passageField(desk, saved, present = "", onPick = undefined) {
  const live = { dir: "auto", "aria-live": "polite" };
  const chosen = h("blockquote", live, tame(present));
  const facts = h("p");
  const page = savedView(desk, saved, (picked) => {
    field.quote = picked;
    onPick?.(picked);
    fill(chosen, tame(picked.exact));
    fill(facts, byline(...originFacts(picked.post?.origin)));
  });
  /** @type {{view: HTMLElement, quote?: Quote}} */
  const field = { view: h("div", "passage", page, chosen, facts) };
  return field;
}
