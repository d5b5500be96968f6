// SPDX-License-Identifier: Apache-2.0
//
// The C code and @assay/verify must give the same text and root. COUNT in the
// environment sets the number of random documents. main.js starts this file.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";

import { rootOf } from "../../../../web/assets/verify/merkle.js";
import { markedTextOf, textOf } from "../../../../web/assets/verify/reading/reading.js";
import { documents, markedPages } from "./documents.js";
import { labels, randomBytes, sequences } from "./encodings.js";

const TYPES = {
  ".eml": "message/rfc822",
  ".htm": "text/html",
  ".html": "text/html",
  ".mht": "multipart/related",
  ".mhtml": "multipart/related",
  ".srt": "application/x-subrip",
  ".svg": "image/svg+xml",
  ".vtt": "text/vtt",
  ".xhtml": "application/xhtml+xml",
};
const SHOWN_MAX = 5;

const [program, source, ...files] = process.argv.slice(2);
const count = Number(process.env.COUNT ?? 12000);
const bytesOf = (...path) => readFileSync(join(...path), "latin1");

function* seeds(folder) {
  for (const name of readdirSync(folder)) {
    const [, type, bytes] = /^([^\n]*)\n?(.*)/s.exec(bytesOf(folder, name));
    yield [type, bytes, name];
  }
}

function answersOfC(captures, rule) {
  const input = captures.map(([type, bytes]) => `${bytes.length} ${type}\n${bytes}`);
  const output = execFileSync(program, rule === 3 ? ["marked"] : [], {
    input: Buffer.from(input.join(""), "latin1"),
    maxBuffer: Infinity,
  });
  let at = 0;
  return captures.map(() => {
    const start = output.indexOf("\n", at) + 1;
    const [length, root] = output.toString("latin1", at, start - 1).split(" ");
    at = start + Number(length);
    return { root, text: output.toString("utf8", start, at) };
  });
}

function answerOfJs(type, bytes, rule) {
  const text = (rule === 3 ? markedTextOf : textOf)(type, bytes);
  return { root: text === undefined ? "none" : rootOf(text), text: text ?? "" };
}

function show({ type, bytes, name, c, js }) {
  let at = 0;
  while (at < c.text.length && c.text[at] === js.text[at]) {
    at++;
  }
  const near = ({ root, text }) =>
    `${root.slice(0, 8)} ${text.slice(Math.max(0, at - 30), at + 30)}`;
  console.log({ type, input: name ?? bytes.slice(0, 2000), c: near(c), js: near(js) });
}

function compare(title, [...captures], rule = 1) {
  assert.ok(captures.length > 0, `there are no ${title}`);
  const differences = answersOfC(captures, rule)
    .map((c, i) => {
      const [type, bytes, name] = captures[i];
      return { type, bytes, name, c, js: answerOfJs(type, bytes, rule) };
    })
    .filter(({ c, js }) => c.root !== js.root || c.text !== js.text)
    .sort((a, b) => a.bytes.length - b.bytes.length);
  console.log(`${title}: ${differences.length} of ${captures.length} differ`);
  differences.slice(0, SHOWN_MAX).forEach(show);
  if (differences.length > 0) {
    process.exitCode = 1;
  }
}

compare("seeds", seeds(join(source, "tests/fuzz/corpus/reading")));
compare("random documents", documents(count));
compare("random documents by rule 3", documents(count), 3);
compare("marked pages by rule 3", markedPages(count), 3);
compare("labels", labels(bytesOf(source, "protocol/reading/tables/labels.inc")));
compare("lists of byte sequences", sequences());
compare("random bytes", randomBytes(count));
if (files.length > 0) {
  const typeOf = (file) => TYPES[extname(file)] ?? "text/plain";
  const captures = files.map((file) => [typeOf(file), bytesOf(file), file]);
  compare("files", captures);
  compare("files by rule 3", captures, 3);
}
