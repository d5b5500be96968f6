// SPDX-License-Identifier: Apache-2.0
//
// Puts what a writer has done into a form without ids, salts and times.
import fs from "node:fs";
import { join } from "node:path";

import { fieldsOf } from "../../../../web/assets/desk/core/drafts.js";
import { toHex } from "../../../../web/assets/verify/bytes.js";
import { KIND, RELATION, kindName } from "../../../../web/assets/verify/kinds.js";
import { parseRecord } from "../../../../web/assets/verify/record.js";
import { source } from "../../../driver/index.js";

const read = (path) => fs.readFileSync(join(source, path), "utf8");

/** The names of enum store_refusal, by their numbers. */
export const REFUSALS = ["", ...read("store/refusal.h").match(/(?<=^ +STORE_REFUSAL_)\w+/gm)];

// A command has its own sentences, and no code that is as exact as the library's.
const SENTENCES = [...read("cli/write/refusals.c")
  .matchAll(/\{STORE_REFUSAL_(\w+), CLI_\w+, (?:NULL|"\w+"),((?:\s*"(?:[^"\\]|\\.)*")+)\}/g)]
  .map(([, name, strings]) => ({
    name,
    parts: JSON.parse(strings.replace(/"\n\s*"/g, "")).split(/\{\w+\}/),
  }));

export const relationName = (number) =>
  Object.keys(RELATION).find((name) => RELATION[name] === number);

function plain(_, value) {
  if (value instanceof Map) return Object.fromEntries(value);
  return value instanceof Uint8Array ? toHex(value) : value;
}

/** A line for each record, also in a schedule. New ids become positions. */
export function linesOf(written, history) {
  const records = written.flatMap((record) => (record.kind === KIND.schedule
    ? [...fieldsOf(record)[2][1].map((item) => parseRecord(...item)), record]
    : record));
  const old = [...history.records.keys()];
  const nameOf = (id) => {
    const index = records.findIndex((record) => record.id === id);
    if (index >= 0) return `new${index}`;
    return old.includes(id) ? `old${old.indexOf(id)}` : id.slice(0, 8);
  };
  const lines = records.map((record) => {
    const fields = record.kind === KIND.schedule ? { at: fieldsOf(record)[2][0] } : fieldsOf(record);
    const isDated = record.kind === KIND.publish && !written.includes(record);
    const about = record.about.map(({ relation, id }) => `${relationName(relation)}:${nameOf(id)}`);
    return [kindName(record.kind), JSON.stringify(fields, plain), `by:${nameOf(record.auth)}`,
      ...about.sort(), ...isDated ? [record.time] : []].join(" ");
  });
  return { lines, nameOf };
}

/** Whether a command's message is that of the library's refusal. */
export function saysRefusal({ message }, { refusal, code, sentence }) {
  const text = message.replace(/\s+/g, " ");
  if (code === "not-found") return /has no record|no .* in this ledger/.test(text);
  if (code === "undecided") return /nothing was saved\. .*--[a-z]/.test(text);
  return text.includes(sentence) || SENTENCES.some(({ name, parts }) =>
    name === REFUSALS[refusal] && parts.every((part) => text.includes(part)));
}
