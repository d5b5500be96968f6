// SPDX-License-Identifier: Apache-2.0
//
// Random documents of every format, each as [media type, bytes].
import { ELEMENTS } from "../../../../web/assets/verify/reading/html.js";
import { anyByte, below, oneIn, pick, upTo } from "./random.js";
import { words } from "../../../../web/assets/verify/reading/syntax.js";

const LABELS = [
  "", " koi8-r ", ...words(`utf-8 UTF8 latin1 koi8-r koi8-r cp1251 sjis gbk
  utf-16 utf-16be x-user-defined iso-2022-jp iso-2022-kr unknown`),
];
const TEXTS = [
  ..." \t\n\f\r\0\v\x7f", "\xc3\xa9", "\xc2\x85", "\xc2\xa0", "\xef\xbb\xbf",
  "\xe2\x80\xa8", "\xf0\x9f\x98\x80", ...words(`&amp; &amp &notit; &not in; &#10;
  &#13; &#0; &#x80; &#x81 &#xd800; &#1114112; &# &#x &NewLine; &fjlig; & = _ ?`),
];
const MARKUP = words(`<!-- --> --!> <!--> <!--x--> <![CDATA[ <![cdata[ ]]> ] <? <!
  < </ > </> " ' <!DOCTYPE <script> </script> <![CDATA[<p>&amp;]]>`);
const ATTRIBUTES = [
  "style='a:b; DISPLAY :\nnone'", ...words(`hidden hidden hidden HIDDEN=no
  hidden=until-found style=display:none style="/**/display:none" style=x-display:none
  style=display&colon;none style=display:block style shadowrootmode=open shadowmode
  open title=">" a='<p>' = /`),
];
const FAMILIES = [
  ...ELEMENTS,
  ...["a b span p div button", "li ul ol dd dt dl address", "table tr td template",
    "h1 h2 h6 dialog text", `html body head option ${"x".repeat(70)}a ${"x".repeat(70)}b`,
  ].map(words),
];

const maybe = (text, odds = 2) => (oneIn(odds) ? text : "");
const anyCase = (text) => (oneIn(8) ? text.toUpperCase() : text);
const lineEnd = () => pick(["\r\n", "\r\n", "\n", "\r"]);
const space = () => maybe(pick(" \t\f"), 5);
const text = () => (oneIn(3) ? pick(TEXTS) : `w${below(100)}`);
const prose = () => upTo(8, text) + maybe(anyByte(), 4);

function assignment(name, value) {
  const mark = pick(["", "", "", '"', '"', '"', "'"]);
  const closing = oneIn(20) ? "" : mark;
  return `${anyCase(name)}${space()}=${space()}${mark}${value}${closing}${space()}`;
}

function parameters() {
  const odd = ["", "charset", 'a="b;charset=gbk;"', 'a="\\"', 'a=b"', 'a="b"c=d'];
  return upTo(2, () =>
    `;${space()}${oneIn(3) ? assignment("charset", pick(LABELS)) : pick(odd)}`);
}

// A document has few names, so that its tags meet each other.
function soup(most = 60) {
  const families = [pick(FAMILIES), pick(FAMILIES), pick(FAMILIES)];
  const names = Array.from({ length: 2 + below(7) }, () => pick(pick(families)));
  const name = () => anyCase(pick(names));
  const attributes = () => maybe(upTo(2, () => ` ${pick(ATTRIBUTES)}`));
  const start = () => `<${name()}${attributes()}${maybe(" /", 8)}>`;
  const end = () => `</${name()}${maybe(attributes(), 8)}>`;
  return upTo(most, () =>
    oneIn(25) ? pick(MARKUP) : pick([start, end, text])());
}

const deepSoup = () => pick(["<i>", "<div>"]).repeat(508 + below(6)) + soup();

function declarations() {
  const charset = () => assignment("charset", pick(LABELS));
  const attribute = () => pick([
    charset(),
    assignment("http-equiv", anyCase("content-type") + space()),
    `content='text/html;${maybe("charset", 4)}${charset()}${maybe(";")}'`,
  ]);
  const meta = () => `<meta${upTo(4, () => ` ${attribute()}`)}>`;
  const filler = () => " ".repeat(960 + below(64));
  const xml = `${anyCase("<?xml")} ${assignment("encoding", pick(LABELS))}?>`;
  return `${maybe(xml)}\xc3\xa9` +
    upTo(6, () => pick([meta, meta, filler, () => soup(4)])());
}

function subtitles() {
  const marks = words("<i> </i> <1> < > {\\an8} {\\ { } -- &am p;");
  const cue = () => upTo(8, () => (oneIn(2) ? pick(marks) : text()));
  const timing = () => "00:01.000 --> 00:02.000";
  return upTo(14, () => pick([cue, cue, timing, space])() + lineEnd());
}

const toQuotedPrintable = (bytes) =>
  bytes.replace(/[^!-<>-~]/g, (byte) =>
    `=${anyCase(Buffer.from(byte, "latin1").toString("hex"))}`);

function field(name, value) {
  const folded = value.replace(/ /g, () => maybe(lineEnd(), 5) + " ");
  return `${anyCase(name)}:${space()}${folded}${space()}${lineEnd()}`;
}

function subject() {
  const encoded = (letter, bytes) => `=?${pick(LABELS)}?${letter}?${bytes}?=`;
  return upTo(5, () => pick([
    text(),
    encoded(pick("Bb"), btoa(prose())),
    encoded(pick("Qq"), toQuotedPrintable(prose()) + maybe(pick(["=", "=_", "=5F"]))),
  ]) + " ");
}

function leaf() {
  const type = pick(["text/plain", "text/html", "text/html",
    "application/xhtml+xml", "text/css", "image/svg+xml", ""]);
  const body = pick([prose, prose, () => soup(10), declarations])();
  const wrap = (bytes, mark) =>
    bytes.replace(/.{20}/g, (line) => line + mark + space() + lineEnd());
  const [encoding, encoded] = pick([
    ["8bit", body],
    ["base64", wrap(btoa(body), "")],
    ["quoted-printable", wrap(toQuotedPrintable(body), "=") + maybe("= ")],
  ]);
  return field("Content-Type", anyCase(type) + parameters()) +
    field("Content-Transfer-Encoding", anyCase(encoding) + maybe(";", 20)) +
    lineEnd() + encoded;
}

function multipart(depth) {
  const boundary = oneIn(6) ? pick(["", "b", "b--", "b c", "b;", "b "]) : `b${depth}`;
  const delimiter = () => `${lineEnd()}--${anyCase(boundary)}${space()}`;
  const type = `multipart/${pick(["mixed", "alternative", "related"])}; ` +
    assignment("boundary", boundary) +
    maybe(`; ${assignment("start", pick(["<a>", ""]))}`);
  const part = () => (oneIn(6) ? upTo(3, lineEnd) : lineEnd() + entity(depth + 1));
  return field("Content-Type", type) + lineEnd() + maybe(prose()) +
    upTo(4, () => delimiter() + part()) +
    maybe(`${delimiter()}--${space()}${lineEnd()}${prose()}`) +
    maybe(delimiter() + part(), 4);
}

function entity(depth = 0) {
  const forward = "Content-Type: message/rfc822\n\n";
  return maybe(field("Subject", subject())) +
    maybe(field("Content-ID", pick(["<a>", "<A>", ""]))) +
    maybe(field("Content-Disposition", pick(["inline", "Attachment ; a=b"])), 8) +
    maybe(field("Snapshot-Content-Location", maybe("x")), 8) +
    maybe(field("Content-Type", maybe("text/plain")), 20) +
    maybe(forward.repeat(pick([1, 1, 14, 15, 16])), 10) +
    (depth < 3 && !oneIn(3 - depth) ? multipart(depth) : leaf());
}

function damaged(bytes) {
  const at = below(bytes.length);
  return pick([
    bytes.slice(0, at),
    bytes.slice(0, at) + maybe(anyByte()) + bytes.slice(at + 1),
    pick(["\xef\xbb\xbf", "\xfe\xff", "\xff\xfe"]) + bytes,
    bytes.replace(/./gs, "\0$&"),
    maybe("\xff\xfe") + bytes.replace(/./gs, "$&\0"),
  ]);
}

const KINDS = [
  ["text/html", soup],
  ["text/html", () => (oneIn(10) ? deepSoup() : soup())],
  ["application/xhtml+xml image/svg+xml", soup],
  ["text/html text/html application/xhtml+xml text/xml", declarations],
  ["text/vtt application/x-subrip", subtitles],
  ["message/rfc822", entity],
  ["multipart/related application/x-mimearchive", entity],
  ["text/plain text/ a/json a/xml a/b+json a/b+xml a/bxml multipart/mixed", prose],
];

export function* documents(count) {
  for (let i = 0; i < count; i++) {
    const [types, make] = KINDS[i % KINDS.length];
    const type = space() + anyCase(pick(words(types))) + space();
    yield [type + maybe(parameters(), 4), oneIn(5) ? damaged(make()) : make()];
  }
}

const MARKED_NAMES = words(`s strike del sup sub rt ruby p br table td span S svg template
  math msup msub msubsup mn mfrac mfrac msqrt mtr`);
const MARKED_TEXTS = [" ", " ", "\0", "\u00a0",
  ...words("1 48 [2] [ ] - + − x 東 ٣ ७ कि । ॰ ৳ 😀 \u0336 𐐁")];
const STYLES = ["text-decoration: LINE-through", "a:b;vertical-align: super", "vertical-align:sub"];

/** Pages that are full of the markup of rule 3. */
export function* markedPages(count) {
  const style = () => maybe(` style="${pick(STYLES)}"`, 6) + maybe(" hidden", 30)
    + maybe(" class=katex-html", 12);
  const start = () => `<${pick(MARKED_NAMES)}${style()}${maybe("/", 20)}>`;
  const end = () => `</${pick(MARKED_NAMES)}>`;
  const word = () => pick(MARKED_TEXTS);
  for (let i = 0; i < count; i++) {
    const page = upTo(40, () => pick([start, end, end, word, word])());
    yield [oneIn(8) ? "application/xhtml+xml" : "text/html", Buffer.from(page).toString("latin1")];
  }
}
