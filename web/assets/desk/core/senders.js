// SPDX-License-Identifier: Apache-2.0
//
// An address keeps only what names the page, as in store/url/senders.h. The
// rows are those of store/url/services.c.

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
    "fbid pid v story_fbid id set comment_id reply_comment_id t"],
  ["fb.watch youtu.be dai.ly redd.it vm.tiktok.com vt.tiktok.com", /^\/./,
    "t start end lc"],
  [".tiktok.com", /\/(video|photo|t|v|embed|player)\/./,
    "comment_id share_comment_id image_index"],
  ["t.me telegram.me telegram.dog", /\/\d+\/?$/, "comment thread single t"],
  [YOUTUBE, /^\/(watch\/?$|(shorts|live|v|watch)\/.)/,
    "v t time_continue start end lc"],
  [YOUTUBE, /^\/embed\/./, "list channel t start end"],
  [".x.com .twitter.com fxtwitter.com vxtwitter.com fixupx.com fixvx.com " +
    "nitter.net xcancel.com", /\/status(es)?\/\d/, ""],
  [".reddit.com", /\/(comments|s|gallery)\/./, "context"],
  [".vk.com .vk.ru .vkontakte.ru", /^\/(wall|video|photo|clip)-?\d+_\d/,
    "w z reply thread list t"],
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
const IN_LINK = /^(?:\[\d\]|(?![,;]http|["'<>()[\]`*|])[!-~])*/i;
const LINK_BEFORE = /(?<=((?:(?!["'<>()`*|])[!-~\x80-\uffff]){0,2047}))/y;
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
  // Markdown may escape an underscore.
  const [name, value] = own.replaceAll("\\", "").toLowerCase().split(EQUALS);
  return { lead, depth, index, name, value, next, end: begin + own.length };
}

/** @typedef {ReturnType<typeof pairAt>} Pair */

/**
 * The last address before the last question mark up to a parameter.
 * An archive has it in its path, and needs all of it to find a copy.
 * @type {(text: string, pair: Pair, isText: boolean) =>
 *   {host: string, path: string, hasOwnQuery: boolean}}
 */
function pageOf(text, { index, lead, depth }, isText) {
  LINK_BEFORE.lastIndex = index;
  const before = isText ? LINK_BEFORE.exec(text)?.[1] : text.slice(0, index);
  const link = `${before}${lead}`
    .replace(/%(?:25)*([\da-f]{2})/gi, (sign, digits) =>
      (depthOf(sign) > depth ? sign : unescape(`%${digits}`)))
    .replace(/\0|\P{ASCII}/gu, ".").toLowerCase();
  const parts = link.replace(/\?[^?]*$/, "").split("://");
  const page = parts.at(-1) ?? "";
  return {
    host: page.split(/[:/]/)[0],
    path: page.replace(/^[^/]*/, ""),
    hasOwnQuery: link.includes("?") && !/\/https?$/.test(parts.at(-2) ?? ""),
  };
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
 * TikTok's mirrors are known by its parameters.
 * @param {string} text
 */
const isTikToks = (text) => /sec_user_id/i.test(text) ||
  (/u_code/i.test(text) && /user_id/i.test(text));

/**
 * The next parameter that is left out, with whether it names a sender.
 * @param {string} text
 * @param {number} from
 * @param {{isText: boolean, mayBeMirror: boolean}} how
 */
function nextDropped(text, from, { isText, mayBeMirror }) {
  const onTikTok = fitting({ host: mayBeMirror ? "tiktok.com" : "", path: "" });

  LEAD.lastIndex = from;
  for (let found; (found = LEAD.exec(text));) {
    const pair = pairAt(text, found, isText);
    if (!pair.name) continue;
    const page = pageOf(text, pair, isText);
    /** @param {Row} row */
    const hasName = (row) => row[2].split(" ").includes(pair.name);
    const isSender = SENDERS.filter(hasName)
      .some((row) => fitting(page)(row) || onTikTok(row));
    // A text may go on with "AT&T".
    const post = page.hasOwnQuery && (!isText || pair.value !== undefined) &&
      POSTS.find(fitting(page));

    if (isSender || (post && !hasName(post))) return { ...pair, isSender };
  }
  return undefined;
}

/**
 * @param {string} whole An address, or with isText a text with addresses.
 * @returns {string}
 */
export function dropSenders(whole, isText = false) {
  const how = { isText, mayBeMirror: isTikToks(whole) };
  let text = whole;

  for (let pair; (pair = nextDropped(text, pair?.index ?? 0, how));) {
    const { lead, index, next, end } = pair;
    // The next parameter moves up behind the question mark.
    const keepsLead = /\?|3F/i.test(lead) &&
      next?.[1] === lead.replace("?", "&").replace(/3F/i, "26");

    text = text.slice(0, index) + (keepsLead && next
      ? lead + text.slice(end + next[0].length)
      : text.slice(end));
  }
  return text;
}

/**
 * Whether a parameter is known to name a sender.
 * @param {string} url
 */
export function hasSender(url) {
  const how = { isText: false, mayBeMirror: isTikToks(url) };
  let pair = nextDropped(url, 0, how);

  while (pair && !pair.isSender) pair = nextDropped(url, pair.index + 1, how);
  return pair !== undefined;
}
