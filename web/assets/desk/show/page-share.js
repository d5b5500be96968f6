// SPDX-License-Identifier: Apache-2.0
//
// What goes out of a saved page that is no original: one that the node fetched,
// or one of a member's web archive.
import { wholeQuote } from "../core/blackout.js";
import { choice, worded } from "../page/controls.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { PLAIN_TEXT } from "./text-copy.js";

/** @import { Place } from "../core/drafts.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Quote } from "./picker.js" */

/** @param {Json} [saved] */
export const isChat = (saved) => Boolean(saved?.thread.answer.is_chat);

/**
 * An archive was made in a browser, perhaps while the member was logged in.
 * @type {(chosen: {share?: string}, changed?: () => void) => HTMLElement}
 */
export function archiveField(chosen, changed) {
  const options = worded("edited.share", ["page", "quote"]);
  const shares = choice("archive-share", "edited.share", options);
  chosen.share ??= "page";
  for (const radio of shares.querySelectorAll("input")) {
    radio.checked = radio.value === chosen.share;
    radio.onchange = () => [(chosen.share = radio.value), changed?.()];
  }
  return h("div", "making", shares, h("p", "small", t("edited.archive")));
}

/** @type {(desk: Desk, saved: Json, quote: Quote) => Promise<Place>} */
async function excerptOf(desk, saved, { prefix, exact, suffix, page, post }) {
  const text = prefix + exact + suffix;
  const span = wholeQuote(text, [prefix.length, prefix.length + exact.length]);
  const words = text.slice(...span);
  const file = new Blob([words], { type: PLAIN_TEXT });
  const url = post?.isChat ? undefined : post?.url ?? saved.url;
  const copy = await desk.signCopy(saved.id, file, { url, post });
  return desk.place(copy, { exact: words, page });
}

/**
 * Without a quote a place names the whole page, which a chat's never may.
 * @type {(desk: Desk, saved: Json, quote?: Quote, share?: string) =>
 *   Promise<Place>}
 */
export async function placeIn(desk, saved, quote, share) {
  const isExcerpt = share === "quote" || isChat(saved);
  if (!isExcerpt) return desk.place(saved.id, quote);
  if (!quote) throw problem("unselected");
  return excerptOf(desk, saved, quote);
}
