// SPDX-License-Identifier: Apache-2.0
//
// When two web addresses name the same page, as in store/url/compare.c.
import { dropSenders } from "../desk/core/senders.js";

const WAYBACK = /^https?:\/\/web\.archive\.org\/web\/[^/]*\//i;
const START = /^(https?:\/\/)?([^/?#]*@)?(www\.|m\.|mobile\.)?/i;
const PARTS = /^([^/?#]*)([^?#]*)\??([^#]*)(?:#[/!](.*))?/;
const POST = /^(?:x|twitter)\.com\/(?:[^?#]*?\/)?status\/([^/?#]+)/i;
const VIDEO =
  /^youtu(?:\.be\/|be\.com\/(?:shorts\/|embed\/|[^#]*?[?&]v=))([^/?&#]+)/i;
const TRACKING = new RegExp(
  "^($|utm_|igsh|__cft__|__xts__|(fbclid|gclid|mibextid|ref_src|__tn__|" +
    "mc_[ce]id|is_from_webapp|sender_device)=)", "i");
// As in store/url/posts.c.
const IDLE = new RegExp(
  "^(_bhlid|_hsenc|_hsmi|__hs(tc|sc|fp)|mkt_tok|ck_subscriber_id|vero_id|" +
    "oly_(anon|enc)_id|_g[al]|[gw]braid|(d|tw|tt|y)clid|gad_source|srsltid|" +
    "msclkid|li_fat_id|xtor|wt_mc|" +
    "at_(medium|campaign)|guccounter|guce_referrer(_sig)?)=", "i");
// As in store/url/posts.c. A short number alone is a footnote.
const ANCHOR = new RegExp(
  "^(?:p|m|c|r|pid|posts?|postid|msg|message|comment|commentid|entry|reply|" +
    "answer|issuecomment|elcomment|jspost|postmessage|postcount|(?=\\d{3}))" +
    "(\\d+)$", "i");
// As in store/url/doi.c.
const DOI = /(?:^|[/: ]|(?<!q|query|term)=)(10\.\d{4,}\/(?!$)[^?&#]*)/;
const VERSION = /(?<=^10\.(?:1101|64898)\/.*\d)v\d.*/s;
const VIEWS = ["/", ".pdf", "/pdf", "/epdf", "/full", ".full", "/fulltext",
  "/abstract", "/meta", "/html"];

/** @type {(part: string) => string} */
const decoded = (part) =>
  unescape(String.fromCharCode(...new TextEncoder().encode(part)));

/**
 * The same text for all addresses of a page; "" for other text.
 * @param {string} text
 */
export function pageKey(text) {
  if (!/^(https?:\/\/|www\.)\S{1,4096}$/i.test(text)) return "";
  const plain = dropSenders(text).replace(WAYBACK, "").replace(START, "");
  const post = (POST.exec(plain) ?? VIDEO.exec(plain))?.[1];
  const [, host = "", path = "", query = "", route = ""] =
    PARTS.exec(plain) ?? [];
  const kept = query.split("&")
    .filter((pair) => !TRACKING.test(pair) && !IDLE.test(pair));
  const parts = [host.toLowerCase(), path.replace(/\/+$/, ""), route];
  const pairs = kept.map(decoded).sort();
  return post ?? [...parts.map(decoded), ...pairs].join("\n");
}

/** The DOI in an address; "" if it has none. @param {string} address */
export function doiOf(address) {
  const plain = decoded(address).replace(/[A-Z]/g, (it) => it.toLowerCase());
  return VIEWS.reduce(
    (doi, view) => doi.endsWith(view) ? doi.slice(0, -view.length) : doi,
    DOI.exec(plain)?.[1].replace(VERSION, "") ?? "",
  );
}

/** The number of the post that a fragment names. @param {string} address */
function postNumber(address) {
  const fragment = address.split("#")[1] ?? "";
  return ANCHOR.exec(
    fragment.replace(/^\D+/, (word) => word.replace(/[-_.=]/g, "")),
  )?.[1];
}

/**
 * A thread's address finds its posts, but a post's finds no other.
 * @param {string} asked
 * @returns {(place: string) => boolean}
 */
export function placeFilter(asked) {
  const [page, post] = [pageKey(asked), postNumber(asked)];
  return (place) =>
    pageKey(place) === page && (!post || postNumber(place) === post);
}
