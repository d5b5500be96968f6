// SPDX-License-Identifier: Apache-2.0
//
// Reads a claim's page as lines of text, with marks for links, findings and
// quotes. Nothing in the page can switch the reading off: what the verifier
// doesn't know, or what may hide text, becomes a mark that matches nothing.

/**
 * A line, or the lines of the element that shows a record.
 * @typedef {object} Shown
 * @property {Element} at
 * @property {string} [text]
 * @property {string} [record]
 * @property {string} [look] Its classes that say it no longer counts.
 * @property {Shown[]} [inner]
 */

const [OPEN, MIDDLE, CLOSE] = ["\uFDD0", "\uFDD1", "\uFDD2"];
const MARKS = /[\uFDD0-\uFDD2]/g;
const BLOCKS = "article,blockquote,details,div,figcaption,figure,h1,h2,h3,h4," +
  "header,li,p,summary,ul";
const KNOWN = `${BLOCKS},a,audio,b,bdi,i,img,mark,q,small,span,video`;
const IN_REASONS = "a,blockquote,code,em,h4,hr,i,img,li,ol,p,pre,strong,ul";
const CONCEALING = "[hidden],[style],[popover],[aria-hidden]," +
  "[aria-label]:not(ul),:is(.past,.struck):not([data-record])";
// Other classes of the style sheet could hide or cover text.
const CLASSES = new Set(`absent acts check-wrong columns cut differ facts
  false finding found headline kicker long misleading mixed notice objection
  open past picture prose said shown small sources struck tools true unchecked
  verdicts witness claims minor claim desks dissent tree damaged
  rated by`.split(/\s+/));
// The room names a cited page by its index's key, which no proof tells.
const CITED_KEY = /^([^:?#]*\/cited\/)[0-9a-f]{24}\/$/;
const OUTSIDE = "section#related,section#history,section#check,aside";

/** @type {(mark: string, text?: string) => string} */
export const marked = (mark, text = "") => OPEN + mark + MIDDLE + text + CLOSE;

/** The lines before and behind what a reader has to open. */
export const [FOLD, FOLD_END] = [marked("fold"), marked("end of fold")];

/** @param {string} line */
export const unmarked = (line) =>
  line.replace(/\uFDD0.*?\uFDD1|\uFDD2/g, "");

/**
 * Turns "1,200" into "1200" in a line's words. The addresses in its marks stay.
 * @param {string} line
 */
export const withoutThousandsSeparators = (line) =>
  line.replace(/(\uFDD0.*?\uFDD1)|(?<=\d)\D(?=\d{3}\b)/g, "$1");

/** A text that can't pass for a mark. @param {string} text */
export const literal = (text) => text.replace(MARKS, "\uFFFD");

/** @param {string} line */
export const tidy = (line) => line.replace(/\s+/g, " ").trim();

/**
 * What stands before, in and behind the marked quote of a line.
 * @param {string} line
 */
export const splitAtQuote = (line) =>
  /^([^\uFDD0]*)\uFDD0quote\uFDD1([^\uFDD0]*)\uFDD2([^\uFDD0]*)$/
    .exec(line)?.slice(1);

/** @type {(at: Element, wanted: (name: string) => boolean) => string} */
const classesOf = (at, wanted) => [...at.classList].filter(wanted).join(" ");

/** @param {Element} at */
function markOf(at) {
  if (at.matches(".finding")) {
    return classesOf(at, (name) => name !== "check-wrong");
  }
  if (at.matches("img")) {
    return `picture ${at.getAttribute("src")} ${at.getAttribute("alt")}`;
  }
  if (at.matches("audio,video")) {
    const files = ["src", "poster"].map((name) => at.getAttribute(name) ?? "");
    return `${at.localName} ${files.join(" ")}`;
  }
  if (at.matches("a[href]")) {
    return `link ${at.getAttribute("href")?.replace(CITED_KEY, "$1")}`;
  }
  return at.matches("mark") ? "quote" : undefined;
}

/** @param {Element} at */
const isForeign = (at) =>
  !at.matches(KNOWN) || at.matches(`${CONCEALING},a.finding,[srcset]`) ||
  classesOf(at, (name) => !CLASSES.has(name)) !== "" ||
  (at.matches("[id][data-record]") && at.id !== at.getAttribute("data-record"));

/** @type {(node: Node) => string} */
function inlineText(node) {
  if (!(node instanceof Element)) {
    return node instanceof Text ? literal(node.data) : "";
  }
  if (isForeign(node) || node.matches(BLOCKS)) {
    return marked("foreign");
  }
  const text = [...node.childNodes].map(inlineText).join("");
  const mark = markOf(node);
  return mark ? marked(literal(mark), text) : text;
}

/**
 * Reasons are one line, with a mark for each element.
 * @type {(node: Node) => string}
 */
function reasonsText(node) {
  if (!(node instanceof Element)) {
    return inlineText(node);
  }
  const text = [...node.childNodes].map(reasonsText).join("");
  const [start, alt] = ["start", "alt"].map((name) => node.getAttribute(name));
  if (!node.matches(IN_REASONS) ||
    node.matches(`${CONCEALING},[class]:not(img[class=shown]),` +
      "[reversed],[type],[value],[dir],[srcset],[title]")) {
    return marked("foreign");
  }
  if (node.matches("img")) {
    const file = literal(`picture ${node.getAttribute("src")}`);
    return marked(file, literal(alt ?? ""));
  }
  const mark = literal(markOf(node) ?? node.localName + (start ?? ""));
  return marked(mark, node.matches("p,h4,pre") ? text.trim() : text);
}

/** @type {(at: Element) => Shown[]} */
function readBlock(at) {
  const record = at.getAttribute("data-record");
  if (at.matches(OUTSIDE)) {
    return [{ at, text: marked(`outside ${at.id || at.localName}`) }];
  }
  if (at.matches("div.prose.reasons") && !at.matches(CONCEALING) &&
    classesOf(at, (name) => name !== "check-wrong") === "prose reasons") {
    const text = tidy([...at.childNodes].map(reasonsText).join(""));
    return text ? [{ at, text }] : [];
  }
  if (isForeign(at) || markOf(at)) {
    return [{ at, text: marked("foreign") }];
  }
  if (at.matches("details")) {
    return [{ at, text: FOLD }, ...readPage(at), { at, text: FOLD_END }];
  }
  const look = classesOf(at, (name) => name === "past" || name === "struck");
  return record ? [{ at, record, look, inner: readPage(at) }] : readPage(at);
}

/** @type {(at: Element) => Shown[]} */
export function readPage(at) {
  /** @type {Shown[]} */
  const all = [];
  let line = "";
  const endLine = () => {
    if (tidy(line)) {
      all.push({ at, text: tidy(line) });
    }
    line = "";
  };
  for (const node of at.childNodes) {
    if (node instanceof Element && node.matches(`${BLOCKS},${OUTSIDE}`)) {
      endLine();
      all.push(...readBlock(node));
    } else {
      line += inlineText(node);
    }
  }
  endLine();
  return all;
}
