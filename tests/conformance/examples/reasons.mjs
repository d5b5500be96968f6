// SPDX-License-Identifier: Apache-2.0
//
//     node reasons.mjs PRINT_REASONS [ROUNDS]
//
// The room and the verifier read a verdict's reasons alike. If they did not,
// an honest page would fail its check.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

import { formatId } from "../../../web/assets/verify/id.js";

globalThis.self ??= globalThis;
const { readReasons } = await import("../../../web/assets/verify/view/reasons.js");

const [program, rounds = 3000] = process.argv.slice(2);
const CHART = formatId("capture", "12".repeat(32));
const TAGS = " img hr a em strong code p h4 blockquote ul ol li pre".split(" ");

const escaped = (text) => text.replaceAll("<", "&lt;");
const opening = (tag, ...facts) => `<${[tag, ...facts].join(" ").trim()}>`;

function fromC([part, isEnd, text, url, start, capture, moment]) {
  const tag = TAGS[part];
  if (tag === "img") return `<img ${capture} ${moment}>${escaped(text)}</img>`;
  if (tag === "hr") return "<hr></hr>";
  if (!tag) return escaped(text);
  return isEnd ? `</${tag}>` : opening(tag, tag === "ol" ? start : url);
}

function fromJavaScript(piece) {
  if (typeof piece === "string") return escaped(piece);
  const { tag, children, href, start, capture, moment } = piece;
  const inner = children.map(fromJavaScript).join("");
  return `${opening(tag, href ?? start ?? capture, moment)}${inner}</${tag}>`;
}

/** What both make of each text. */
function readAll(texts, isCommonmark) {
  const input = texts.map((text) => JSON.stringify([text, isCommonmark]));
  const lines = execFileSync(program, { input: input.join("\n"), maxBuffer: 1e9 });
  return `${lines}`.trim().split("\n").map((line, i) => [
    JSON.parse(line).map(fromC).join(""),
    readReasons(texts[i], isCommonmark && "commonmark").map(fromJavaScript).join(""),
  ]);
}

function expectAll(examples, isCommonmark) {
  readAll(examples.map(([text]) => text), isCommonmark).forEach((both, i) =>
    assert.deepEqual(both, [examples[i][1], examples[i][1]]));
}

const link = (url, text = url) => `<a ${url}>${text}</a>`;

test("plain text stays as it is, and its addresses are links", () => expectAll([
  ["*Not* # bold\n- <b>", "<p>*Not* # bold\n- &lt;b></p>"],
  ["See https://a.example/x.", `<p>See ${link("https://a.example/x")}.</p>`],
  ["(http://a.example/B_(c)), ok", `<p>(${link("http://a.example/B_(c)")}), ok</p>`],
  ["«https://a.example/é»", `<p>«${link("https://a.example/%C3%A9", "https://a.example/é")}»</p>`],
  ["https:// xhttp://a.example", "<p>https:// xhttp://a.example</p>"],
], false));

test("CommonMark has links, lists and the check's pictures", () => expectAll([
  ["# A\n**b** *c* `d`\ne", "<h4>A</h4><p><strong>b</strong> <em>c</em> <code>d</code>\ne</p>"],
  ["3. a\n   - b\n\n> c\n\n---", "<ol 3><li><p>a</p><ul><li><p>b</p></li></ul></li></ol><blockquote><p>c</p></blockquote><hr></hr>"],
  ["[a](<https://a.example/b c> 'title')", `<p>${link("https://a.example/b%20c", "a")}</p>`],
  ["[](https://a.example) https://a.example/b_c", `<p>${link("https://a.example")} ${link("https://a.example/b_c")}</p>`],
  [`![A *chart*](${CHART})![](${CHART}#t=83)`, `<p><img ${CHART} 0>A chart</img><img ${CHART} 83></img></p>`],
], true));

test("script stays text, and nothing is loaded from elsewhere", () => expectAll([
  ["<script>alert(1)</script>", "<p>&lt;script>alert(1)&lt;/script></p>"],
  ["a <img src=x onerror=y>", "<p>a &lt;img src=x onerror=y></p>"],
  ["[a](javascript:alert(1)) [b](//a.example) [c](data:,x) [d](../desk/)", "<p>a b c d</p>"],
  ["![a](https://a.example/pixel.gif)", `<p>${link("https://a.example/pixel.gif", "a")}</p>`],
  [`![a](${CHART.slice(0, 20)})`, "<p>a</p>"],
], true));

test("what is nested too deeply or has too many links is plain text", () => {
  const url = `https://a.example/${"b".repeat(2000)}`;
  const [deep, many] = [`${">".repeat(16_000)} a`, "[a] ".repeat(3000)];
  expectAll([
    [deep, `<p>${deep}</p>`],
    [`${many}\n\n[a]: ${url}`, `<p>${many}\n\n[a]: ${link(url)}</p>`],
  ], true);
});

test("both read random texts alike", () => {
  const pieces = [
    ..."* ** _ __ ` ``` [ ] ( ) ![ ]( < > # - + 1. 2) \\ & &amp; &#35; ' \" = ~~~ ! : . ,".split(" "),
    ..."word ánd مرحبا हिन्दी 字 😀 “ ” — % %41 <b> </b> <!-- [a] [a]:".split(" "),
    ...["\n", "\n", "\n\n", " ", " ", " ", " ", "    ", "\t", "\u00a0", "\n- ", "\n> "],
    ...["https://a.example/b", "(https://a.example/c_d)", `(${CHART})`],
  ];
  let seed = 1;
  const below = (max) => (seed = (seed * 48271) % 2147483647) % max;
  const texts = Array.from({ length: +rounds }, () =>
    Array.from({ length: 1 + below(24) }, () => pieces[below(pieces.length)]).join(""));
  // The verifier compares with white space collapsed.
  const tidy = (text) =>
    text.replace(/\s+/g, " ").replace(/(?<=<(p|h4|pre)>) | (?=<\/(p|h4|pre)>)/g, "");
  const differing = readAll(texts, true)
    .map((both, i) => [texts[i], ...both.map(tidy)])
    .filter(([, c, js]) => c !== js)
    .sort(([a], [b]) => a.length - b.length);
  assert.deepEqual(differing.slice(0, 5), [], `${differing.length} differ`);
});
