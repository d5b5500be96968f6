// SPDX-License-Identifier: Apache-2.0
//
// An address keeps only what names the page, as in formats/url/senders.h. The
// rows are those of formats/url/services.c.

const INSTAGRAM = ".instagram.com instagr.am";
const THREADS = ".threads.net .threads.com";
const YOUTUBE = ".youtube.com .youtube-nocookie.com";

/** @typedef {[hosts: string, path: RegExp, names: string]} Row */

/** @type {Row[]} The parameters that the address of a post keeps. */
const POSTS = [
  [INSTAGRAM, /^\/([^/]+\/)?(p|reels?|tv|stories|share)\/./,
    "img_index comment_id story_media_id"],
  [THREADS, /^\/([^/]+\/post|t)\/./, ""],
  [".facebook.com .fb.com",
    new RegExp("/(posts|videos|photos|permalink|reel|share)/.|" +
      "^/(photo|watch|watch/live|video|permalink|story)(\\.php|/)?$"),
    "fbid v story_fbid id set comment_id reply_comment_id t"],
  ["fb.watch youtu.be dai.ly redd.it vm.tiktok.com vt.tiktok.com", /^\/./,
    "t start end lc"],
  [".tiktok.com", /\/(video|photo|t|v|embed|player)\/./,
    "comment_id share_comment_id image_index"],
  ["t.me telegram.me telegram.dog", /\/\d+\/?$/, "comment thread single t"],
  [YOUTUBE, /^\/(watch\/?$|(shorts|live|v|watch)\/.)/, "v t start end lc"],
  [YOUTUBE, /^\/embed\/./, "list channel t start end"],
  [".x.com .twitter.com fxtwitter.com vxtwitter.com fixupx.com fixvx.com " +
    "nitter.net xcancel.com", /\/status(es)?\/\d/, ""],
  [".reddit.com", /\/(comments|s|gallery)\/./, "context"],
  [".vk.com .vk.ru .vkontakte.ru", /^\/(wall|video|photo|clip)-?\d/,
    "w z reply thread t"],
  ["bsky.app", /\/post\/./, ""],
  ["truthsocial.com", /\/\d+\/?$/, ""],
  [".linkedin.com", /^\/(posts|feed\/update|pulse)\/./,
    "commenturn replyurn dashcommenturn dashreplyurn"],
  [".dailymotion.com", /\/video\/./, "start"],
  [".rumble.com", /^\/v[^/]*\.html$/, "start"],
  ["news.ycombinator.com", /^\/item$/, "id p"],
];

/** @type {Row[]} The parameters that name a sender. */
const SENDERS = [
  ["", /^/, "igsh igshid igsi sec_user_id share_iid share_link_id " +
    "shareredid share_session_id buvid"],
  [`${INSTAGRAM} ${THREADS}`, /^/, "stkn xmt"],
  [".tiktok.com .douyin.com .iesdouyin.com", /^/, "u_code user_id _d"],
  [".xiaohongshu.com", /^/, "appuid share_id"],
  [".bilibili.com", /^\/video\//, "mid"],
  [".linkedin.com", /^/, "rcm"],
  [".pinterest.", /^/, "invite_code sender"],
  [".substack.com", /^/, "r"],
  ["", /^\/t\/[^/]+\/\d+(\/\d+)?$/, "u"],
];

// An address inside another has its signs percent-encoded, once or more.
const LEAD = /([?&]|%(?:25)*(?:3F|26))(?:(?<=&|26)amp;)?/gi;
const EQUALS = /=|%(?:25)*3D/i;
const IN_LINK = /^(?:\[0\]|(?!["'<>()[\]`*|])[!-~])*/;
const LINK_BEFORE = /(?:(?!["'<>()`*|])[^\0- \x7f])*$/;
const URL_MAX = 2048;

/** @type {(sign: string) => number} */
const depthOf = (sign) => (sign.length - 1) / 2;

/**
 * The parameter that begins with a question mark or an ampersand.
 * @param {string} text
 * @param {RegExpExecArray} found
 * @param {boolean} isText
 */
function pairAt(text, { 0: start, 1: lead, index }, isText) {
  const depth = depthOf(lead);
  const encoded = depth > 0 ? `|%(?:25){0,${depth - 1}}2[36]` : "";
  const begin = index + start.length;
  const rest = text.slice(begin, begin + URL_MAX);
  const link = isText ? IN_LINK.exec(rest)?.[0] ?? "" : rest;
  const next = new RegExp(`([&#]${encoded})(amp;)?`, "i").exec(link);
  const own = next
    ? link.slice(0, next.index)
    : link.replace(isText ? /[.,;:!?]+$/ : /$/, "");
  const name = own.split(EQUALS)[0].toLowerCase();
  return { lead, depth, index, name, next, end: begin + own.length };
}

/** @typedef {ReturnType<typeof pairAt>} Pair */

/**
 * The last address before the last question mark up to a parameter.
 * @type {(text: string, pair: Pair, isText: boolean) =>
 *   {host: string, path: string}}
 */
function pageOf(text, { index, lead, depth }, isText) {
  const before = text.slice(Math.max(0, index - URL_MAX), index);
  const link = `${isText ? LINK_BEFORE.exec(before)?.[0] : before}${lead}`
    .replace(/%(?:25)*([\da-f]{2})/gi, (sign, digits) =>
      (depthOf(sign) > depth ? sign : unescape(`%${digits}`)))
    .replace(/[^\x01-\x7f]/g, ".").toLowerCase();
  const page = link.replace(/\?[^?]*$/, "").split("://").at(-1) ?? "";
  return { host: page.split(/[:/]/)[0], path: page.replace(/^[^/]*/, "") };
}

/** @type {(host: string, listed: string) => boolean} */
const isHost = (host, listed) => (listed.endsWith(".")
  ? `.${host}`.includes(listed)
  : host === listed || (listed[0] === "." && `.${host}`.endsWith(listed)));

/** @type {(page: {host: string, path: string}) => (row: Row) => boolean} */
const fitting = ({ host, path }) => ([hosts, pattern]) =>
  (!hosts || hosts.split(" ").some((it) => isHost(host, it))) &&
  pattern.test(path);

/**
 * The parameters that are left out, each with whether it names a sender.
 * @param {string} text
 * @param {boolean} isText
 * @param {string} [whole] The text before anything was left out.
 */
function* droppedPairs(text, isText, whole = text) {
  // TikTok's mirrors are known by its parameters.
  const isTikToks = /sec_user_id/i.test(whole) ||
    (/u_code/i.test(whole) && /user_id/i.test(whole));
  const host = isTikToks ? "tiktok.com" : "";

  for (const found of text.matchAll(LEAD)) {
    const pair = pairAt(text, found, isText);
    if (!pair.name) continue;
    const fits = fitting(pageOf(text, pair, isText));
    /** @param {Row} row */
    const hasName = (row) => row[2].split(" ").includes(pair.name);
    const isSender = SENDERS.filter(hasName)
      .some((row) => fits(row) || fitting({ host, path: "" })(row));
    const post = POSTS.find(fits);

    if (isSender || (post && !hasName(post))) yield { ...pair, isSender };
  }
}

/**
 * @param {string} whole An address, or with isText a text with addresses.
 * @returns {string}
 */
export function dropSenders(whole, isText = false) {
  for (let text = whole; ;) {
    const [pair] = droppedPairs(text, isText, whole);
    if (!pair) return text;
    const { lead, index, next, end } = pair;
    // The next parameter moves up behind the question mark.
    const keepsLead = /\?|3F/i.test(lead) &&
      next?.[1] === lead.replace("?", "&").replace(/3F/i, "26");

    text = text.slice(0, index) + (keepsLead && next
      ? lead + text.slice(end + next[0].length)
      : text.slice(end));
  }
}

/** Whether a parameter is known to name a sender. @param {string} url */
export const hasSender = (url) =>
  droppedPairs(url, false).some(({ isSender }) => isSender);
