// SPDX-License-Identifier: Apache-2.0
//
// Makes a typed web address fit for a record, as formats/url/clean.c does.
import { dropSenders, hasSender } from "./senders.js";

const ENDS = /^[\s\p{DI}]+|[\s\p{DI}]+$/gu;
const REFUSED =
  /[ \uFFFD\p{Cc}\p{Cs}\p{Zl}\p{Zp}]|(?![\p{Join_C}\p{VS}])\p{DI}/u;
const PARTS = /^(?:\/\/)?(https?:\/\/)?([^/?#\\]*@)?([^/?#:]*)([^/?#]*)(.*)/i;
const WRAPPED = /^<(.*)>$|^"(.*)"$/;
const INNER_USER = /(?<=\/https?:\/\/)[^/]*@/gi;
const FILE_NAME = /.\.(html?|jpg|mhtml|pdf|php|png|txt)$/i;

/** Those that have led to a sender since the app was opened. */
export const shortLinks = new Set();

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
  return dropSenders((scheme ?? "https://") + asciiHost(host) + number + path);
}

/** Whether Assay leaves a sender out of a link. @param {string} [url] */
export const isShared = (url = "") =>
  hasSender(url) || shortLinks.has(cleanAddress(url));
