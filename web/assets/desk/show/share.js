// SPDX-License-Identifier: Apache-2.0
//
// What a desk puts into its own article: the link, the card and the markup.
import { copyBox } from "../page/controls.js";
import { tell } from "../page/dialog.js";
import { h, isAddress } from "../page/dom.js";
import { reachOf } from "../page/place.js";
import { language, t } from "../page/words.js";
import { notesOf } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} overview Gives the desk's room on this node. */
export const ownRoom = ({ room_folder = "" }) =>
  new URL(`../${room_folder}`, location.href);

/** @param {Json} overview Gives where readers find the reading room. */
export function roomAddress(overview) {
  const url = String(notesOf(overview, "room").at(-1)?.value?.url);
  return isAddress(url)
    ? new URL(url.replace(/\/?$/, "/"))
    : ownRoom(overview);
}

/** @type {(overview: Json, page: string, claim: string) => string} */
export function publicAddress(overview, page, claim) {
  const folder = language === "en" ? "" : `${language}/`;
  return new URL(`${folder}${page}/${claim}/`, roomAddress(overview)).href;
}

/**
 * @type {(desk: import("../session.js").Desk, verdict: Json, page: string) =>
 *   Promise<unknown>}
 */
async function markupView(desk, verdict, page) {
  const review = await desk.claimReview(verdict.record.id);
  // No text may end the script element in the desk's own page.
  const json = JSON.stringify(
    { ...review, url: verdict.review_url ?? page },
    null,
    2,
  ).replaceAll("<", "\\u003c");
  const markup = `<script type="application/ld+json">\n${json}\n</script>`;
  return [
    copyBox("share.markup", markup, 4),
    !verdict.review_url && h("p", "small", t("share.no-article")),
  ];
}

/**
 * @param {import("../session.js").Session} session
 * @param {string} claim
 * @param {Json} [verdict] A check that is rated only in parts has none.
 */
export async function share({ desk, overview }, claim, verdict) {
  const page = publicAddress(overview, "claim", claim);
  const card = h("iframe", {
    src: publicAddress(overview, "card", claim),
    title: t("share.frame"),
    width: "100%",
    height: 340,
    frameborder: 0,
  });
  const markup = verdict && await markupView(desk, verdict, page);
  tell(
    "share",
    {},
    reachOf(page) === "computer" && h("p", "notice", t("share.local")),
    copyBox("share.link", page),
    copyBox("share.card", card.outerHTML),
    markup,
  );
}
