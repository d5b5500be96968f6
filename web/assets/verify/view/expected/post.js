// SPDX-License-Identifier: Apache-2.0
//
// What a page says about the origin of a quoted post (records.md, 12.10).
import { join, signed } from "./page.js";

/** @import { Body } from "../../body.js" */
/** @import { Page } from "./page.js" */

const DAY_MS = 86_400_000;
const APIS = new Map([
  ["bsky.app", "public.api.bsky.app"],
  ["news.ycombinator.com", "hn.algolia.com"],
]);

/** @param {string} host */
const plain = (host) =>
  host.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/^www\./, "");

/** @type {(host: string, link: string) => boolean} */
function isExpected(host, link) {
  const site = plain(/^https?:\/\/([^/?#@]*)([/?#]|$)/i.exec(link)?.[1] ?? "");
  return site !== "" && [site, APIS.get(site)].includes(plain(host));
}

/** @param {string} [date] */
const timeOf = (date) => (date ? Math.max(0, Date.parse(date)) : 0);

/** @type {(page: Page, about: Body, place: Body) => string} */
export function postNotes(page, about, place) {
  const { say } = page;
  const { servedBy, firstSeen, editedAt, ...origin } = about.origin ?? {};
  return join([
    servedBy && !isExpected(servedBy, place.url ?? about.url ?? "") &&
      say("post.served-by", { name: signed(servedBy) }),
    timeOf(firstSeen) > timeOf(about.published) + DAY_MS &&
      say("post.first-seen", { date: page.date(firstSeen) }),
    editedAt
      ? say("post.edited-at", { date: page.date(editedAt) })
      : origin.edited && say("post.edited"),
    origin.translated && say("post.translated"),
    origin.forwarded && say("post.forwarded"),
    origin.attachments &&
      say("post.attachments", { text: `${origin.attachments}` }),
  ]);
}
