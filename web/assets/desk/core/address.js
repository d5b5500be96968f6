// SPDX-License-Identifier: Apache-2.0
//
// Makes a typed web address fit for a record, as formats/url/clean.c does.

const ENDS = /^[\s\p{DI}]+|[\s\p{DI}]+$/gu;
const REFUSED = /[ \p{Cc}\p{Cs}\p{Zl}\p{Zp}]|(?![\p{Join_C}\p{VS}])\p{DI}/u;
const PARTS = /^(?:\/\/)?(https?:\/\/)?([^/?#\\]*@)?([^/?#:]*)([^/?#]*)(.*)/i;
const WRAPPED = /^<(.*)>$|^"(.*)"$/;
const INNER_USER = /(?<=\/https?:\/\/)[^/]*@/gi;
const FILE_NAME = /.\.(html?|jpg|mhtml|pdf|php|png|txt)$/i;

// As in formats/url/senders.c: a label of the host, the parameters that tell of
// the person who has shared a link, and those that go only with them.
const SENDERS = [
  ["", "igsh igshid", "user_id"],
  ["", "u_code sec_user_id share_iid share_link_id", "user_id _d"],
  ["", "appuid shareredid", "user_id share_id"],
  ["", "share_session_id buvid", "user_id mid"],
  ["pinterest", "invite_code sender", ""],
  ["substack", "r", ""],
].map((row) => row.map((list) => list.split(" ").filter(Boolean)));
const WAYBACK = /^https?:\/\/web\.archive\.org\/web\/[^/]*\//i;
// An address inside another has its signs percent-encoded, once or more.
const PAIR = /([?&]|%(?:25)*(?:3F|26))(?:amp;)?([a-z_]+)(?:=|%(?:25)*3D)/gi;

/** Those that have led to a sender since the app was opened. */
export const shortLinks = new Set();

/** An address inside another has parameters of its own. */
const DEPTHS = [0, 1, 2, 3];

/** @type {(pair: RegExpExecArray) => string} Its name, and its depth. */
const nameOf = ({ 1: lead, 2: name }) =>
  name.toLowerCase() + Math.min((lead.length - 1) / 2, 3);

/** @param {string} url @returns {string[]} */
function senderNames(url) {
  const host = PARTS.exec(url.replace(WAYBACK, ""))?.[3] ?? "";
  const labels = host.toLowerCase().split(".");
  const given = [...url.matchAll(PAIR)].map(nameOf);
  const rules = SENDERS.filter(([[site]]) => !site || labels.includes(site));
  return rules.flatMap(([, names, beside]) => DEPTHS
    .filter((depth) => names.some((name) => given.includes(name + depth)))
    .flatMap((depth) => [...names, ...beside].map((name) => name + depth)));
}

/** @type {(url: string, pair: RegExpExecArray) => string} */
function dropPair(url, { 0: start, 1: lead, index }) {
  const depth = (lead.length - 1) / 2;
  const encoded = depth > 0 ? `|%(?:25){0,${depth - 1}}2[36]` : "";
  const rest = url.slice(index + start.length);
  const end = new RegExp(`([&#]${encoded}|$)(amp;)?`, "i").exec(rest);
  const after = rest.slice(end?.index);
  // The next parameter moves up behind the question mark.
  const isNext = end?.[1] === lead.replace("?", "&").replace(/3F/i, "26");
  return url.slice(0, index) + (isNext && end[1] !== lead
    ? lead + after.slice(end[0].length) : after);
}

/** @param {string} url */
function dropSender(url) {
  const names = senderNames(url);
  for (;;) {
    const pair = [...url.matchAll(PAIR)]
      .find((found) => names.includes(nameOf(found)));
    if (!pair) return url;
    url = dropPair(url, pair);
  }
}

/** @param {string} host */
function asciiHost(host) {
  if (/[\\@]/.test(host)) return "";
  try {
    return /[^!-~]/.test(host) ? new URL(`http://${host}`).host : host;
  } catch {
    return "";
  }
}

/**
 * The address without a user, password and sender; "" for other text.
 * @param {string} typed
 */
export function cleanAddress(typed) {
  let text = typed.replace(ENDS, "").replace(WRAPPED, "$1$2").trim();
  if (!/[/?#]/.test(text) && text.includes("．")) text = text.normalize("NFKC");
  const [, scheme, user, host = "", port = "", rest = ""] =
    PARTS.exec(text) ?? [];
  // Without a scheme, only a dot tells a host from any other word.
  const isHost = !user && /^[^.。]+[.。]./.test(host) && !FILE_NAME.test(host);
  if (REFUSED.test(text) || !(scheme || isHost)) return "";
  const path = rest
    .replace(/^[^?#]*/, (part) => part.replace(INNER_USER, ""))
    .replace(/[^!-~]|["<>\\^`{|}]/gu, encodeURIComponent);
  const number = port.normalize("NFKC");
  if (number.includes("@")) return "";
  return dropSender((scheme ?? "https://") + asciiHost(host) + number + path);
}

/** Whether Assay leaves a sender out of a link. @param {string} [url] */
export const isShared = (url = "") =>
  senderNames(url).length > 0 || shortLinks.has(cleanAddress(url));
