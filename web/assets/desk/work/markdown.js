// SPDX-License-Identifier: Apache-2.0
//
// Turns other text into CommonMark: what a word processor puts on the
// clipboard, and the plain reasons of an older verdict.
//
// A pasted table becomes a list of its rows.
import { readReasons } from "../../verify/view/reasons.js";
import Turndown from "./vendor/turndown/turndown.browser.es.js";

/** @import { Piece } from "../../verify/view/reasons.js" */

const FORMATTED = "a[href], li, b, strong, i, em, h1, h2, h3, h4, blockquote," +
  "sup, sub, s, strike, del, tr";
const DIGITS = "0123456789+-=()";
const SHIFTED = { sup: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾", sub: "₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎" };

/** @type {any} */
const converter = new /** @type {any} */ (Turndown)({
  headingStyle: "atx",
  bulletListMarker: "-",
  emDelimiter: "*",
  codeBlockStyle: "fenced",
  br: "",
});
converter.remove(["style", "script", "title"]);

/** @param {string} url As the target of a link. */
export const target = (url) =>
  url.replace(/[()<>\s\\]/g, (c) =>
    ({ "(": "%28", ")": "%29" }[c] ?? encodeURIComponent(c)));

/** @param {string} text Between the brackets of a link or a picture. */
export const label = (text) =>
  text.replace(/[\\[\]*_`<]/g, "\\$&").replace(/\s+/g, " ");

/** Google's editors send their links by way of Google. @param {string} href */
function direct(href) {
  const isDetour = href.startsWith("https://www.google.com/url?");
  return (isDetour && new URL(href).searchParams.get("q")) || href;
}

converter.addRule("link", {
  filter: "a",
  /** @type {(words: string, link: Element) => string} */
  replacement(words, link) {
    const href = direct(link.getAttribute("href") ?? "");
    const isWeb = /^https?:\/\//i.test(href) && words.trim();
    return isWeb ? `[${words.trim()}](${target(href)})` : words;
  },
});

// Nothing is loaded from elsewhere.
converter.addRule("picture", { filter: "img", replacement: () => "" });

// CommonMark has no marks for these, and without any the words would mislead:
// 10² would be 102, and what was struck out would stand.
converter.addRule("struck", {
  filter: ["s", "strike", "del"],
  replacement: () => "",
});

converter.addRule("shifted", {
  filter: ["sup", "sub"],
  /** @type {(words: string, at: {localName: "sup" | "sub"}) => string} */
  replacement(words, { localName }) {
    const signs = [...words.replace(/\\/g, "").replace(/−/g, "-")]
      .map((sign) => SHIFTED[localName][DIGITS.indexOf(sign)]);
    return signs.every(Boolean) ? signs.join("") : words;
  },
});

converter.addRule("row", {
  filter: "tr",
  /** @type {(words: string) => string} */
  replacement: (words) => `- ${words.replace(/ \| $/, "")}\n`,
});

converter.addRule("cell", {
  filter: ["td", "th"],
  /** @type {(words: string) => string} */
  replacement: (words) => `${words.trim().replace(/\s+/g, " ")} | `,
});

converter.addRule("rows", {
  filter: ["thead", "tbody", "tfoot"],
  /** @type {(words: string) => string} */
  replacement: (words) => words,
});

/** @type {(at: Element, tag: string) => Element} */
function wrap(at, tag) {
  const wrapper = at.ownerDocument.createElement(tag);
  wrapper.append(...at.childNodes);
  return at.appendChild(wrapper);
}

/**
 * Word writes a list as paragraphs that begin with a typed bullet or number.
 * @param {Element} paragraph
 */
function toItem(paragraph) {
  const marker = paragraph.querySelector("[data-style*='Ignore']");
  const tag = /\w[.)]/.test(marker?.textContent ?? "") ? "ol" : "ul";
  const before = paragraph.previousElementSibling;
  marker?.remove();
  const item = wrap(paragraph, "li");
  if (before?.localName === tag) before.append(item);
  else paragraph.before(wrap(paragraph, tag));
  paragraph.remove();
}

/** Word processors say with styles what HTML has elements for. */
function useElements(/** @type {HTMLElement} */ body) {
  for (const at of body.querySelectorAll("[data-style]")) {
    const style = (at.getAttribute("data-style") ?? "").replace(/\s/g, "");
    if (at.matches("p") && style.includes("mso-list:l")) toItem(at);
    if (at.matches("b") && style.includes("font-weight:normal")) {
      at.replaceWith(...at.childNodes);
    }
    if (/text-decoration[^;]*line-through/.test(style)) wrap(at, "s");
    if (style.includes("vertical-align:super")) wrap(at, "sup");
    if (style.includes("vertical-align:sub")) wrap(at, "sub");
    if (!at.matches("span") || at.closest("h1, h2, h3, h4")) continue;
    if (/font-weight:(700|bold)/.test(style)) wrap(at, "b");
    if (style.includes("font-style:italic")) wrap(at, "i");
  }
}

/**
 * Nothing if the clipboard's plain text says as much.
 * @param {string} html
 */
export function fromHtml(html) {
  // The page's security policy would report each style.
  const unstyled = html
    .replace(/<style[^]*?<\/style>/gi, "")
    .replace(/<\w[^<>]*>/g, (tag) => tag.replace(/\sstyle=/i, " data-style="));
  const { body } = new DOMParser().parseFromString(unstyled, "text/html");
  useElements(body);
  if (!body.querySelector(FORMATTED)) return undefined;
  const text = /** @type {string} */ (converter.turndown(body));
  return text.replace(/[ \u00a0]+$/gm, "").replace(/\n{3,}/g, "\n\n");
}

/** @type {(pieces: Piece[]) => string} */
const wordsOf = (pieces) =>
  pieces.map((one) => (typeof one === "string" ? one : wordsOf(one.children)))
    .join("");

/** @param {{rationale?: string, format?: string}} verdict */
export const withoutMarks = ({ rationale = "", format }) =>
  readReasons(rationale, format).map((block) => wordsOf([block])).join(" ");

/**
 * Plain text that CommonMark would read otherwise gets backslashes.
 * @param {string} text
 */
export function fromPlain(text) {
  const read = wordsOf(readReasons(text, "commonmark"));
  if (read.replace(/\s/g, "") === text.replace(/\s/g, "")) return text;
  return text
    .replace(/[\\`*_[\]<&]/g, "\\$&")
    .replace(/^[ \t]*([-+#>=~])/gm, "\\$1")
    .replace(/^[ \t]*(\d+)([.)])(?!\d)/gm, "$1\\$2");
}
