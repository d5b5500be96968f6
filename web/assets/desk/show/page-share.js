// SPDX-License-Identifier: Apache-2.0
//
// What goes out of a saved page: all of one that the node fetched, and only the
// quote of a chat or of a page of a member's web archive.
import { wholeQuote } from "../core/blackout.js";
import { labelled, quietButton } from "../page/controls.js";
import { acts, h, isAddress } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { PLAIN_TEXT } from "./text-copy.js";
import { isChat } from "./thread.js";

/** @import { Place } from "../core/drafts.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Quote } from "./picker.js" */
/**
 * What the member has decided about a page that stays; plain JSON.
 * @typedef {{isWhole?: boolean, from?: string}} Sharing
 */

/** @type {(isTicked: boolean, changed: (isTicked: boolean) => void) => any} */
export function wholeBox(isTicked, changed) {
  const box = h("input", { type: "checkbox", value: "file" });
  box.checked = isTicked;
  box.onchange = () => changed(box.checked);
  return h("label", "tick", box, t("edited.share.file"));
}

/** @param {{from?: string}} [chosen] Readers get that, so a panel names it. */
export const fromFact = ({ from } = {}) =>
  from && t("edited.brief.from", { from });

/** @type {(saved: Json, sharing?: Sharing) => boolean} */
export const isExcerpt = (saved, sharing) =>
  isChat(saved) || (saved.isOriginal && !sharing?.isWhole);

/**
 * The fields for a page that stays; nothing for others. `offer` shows the
 * address of a chosen quote's post, which is signed only as it stands there.
 * The page's own address may have a login's token, so it takes a click.
 * @type {(saved: Json, sharing: Sharing, changed?: () => void) =>
 *   {view: HTMLElement, offer: (quote?: Json) => void} | undefined}
 */
export function sharingFields(saved, sharing, changed) {
  if (!saved.isOriginal || isChat(saved)) return undefined;
  let offered = "";
  const from = h("input", { dir: "auto", value: sharing.from ??= offered });
  from.oninput = () => [(sharing.from = from.value.trim()), changed?.()];
  const take = quietButton("edited.from.take", () => {
    sharing.from = from.value = saved.url;
    changed?.();
  });
  const address = h("div", "", labelled("edited.from", from),
    saved.url && [h("p", "small thing", saved.url), acts(take)]);
  address.hidden = Boolean(sharing.isWhole);
  const box = wholeBox(address.hidden, (isTicked) => {
    sharing.isWhole = address.hidden = isTicked;
    changed?.();
  });
  return {
    view: h("div", "making", address, box,
      h("p", "small", t("edited.archive"))),
    offer(quote) {
      const next = quote?.post?.url ?? "";
      if (sharing.from === offered) sharing.from = from.value = next;
      offered = next;
    },
  };
}

/**
 * @type {(desk: Desk, saved: Json, quote: Quote, from?: string) =>
 *   Promise<Place>}
 */
async function excerptOf(desk, saved, quote, from = "") {
  const { prefix, exact, suffix, page, post } = quote;
  const text = prefix + exact + suffix;
  const span = wholeQuote(text, [prefix.length, prefix.length + exact.length]);
  const words = text.slice(...span);
  const file = new Blob([words], { type: PLAIN_TEXT });
  const origin = isAddress(from) ? { url: from } : { title: from };
  const copy = await desk.signCopy(saved.id, file, { ...origin, post });
  return desk.place(copy, { exact: words, page });
}

/**
 * Without a quote a place names the whole page, which one that stays never may.
 * @type {(desk: Desk, saved: Json, quote?: Quote, sharing?: Sharing) =>
 *   Promise<Place>}
 */
export async function placeIn(desk, saved, quote, sharing) {
  if (!isExcerpt(saved, sharing)) return desk.place(saved.id, quote);
  if (!quote) throw problem("unselected");
  return excerptOf(desk, saved, quote, isChat(saved) ? "" : sharing?.from);
}
