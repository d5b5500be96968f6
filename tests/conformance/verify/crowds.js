// SPDX-License-Identifier: Apache-2.0
//
// A stranger's file can have any number of edits that missed each other. To
// verify it must not cost more for each further edit. The measure is the records
// that the program fetches.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";

import { encode } from "../../../web/assets/verify/cbor-write.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { KEYS, hash, map, seal } from "./making.js";

const { ASSAY_BIN, ASSAY_COUNT_ROWS } = process.env;
const { on, supersedes, replaces, minorEditOf } = RELATION;

function sign(log, kind, fields, about = [], head = {}) {
  const salt = Buffer.alloc(16);

  salt.writeUInt32BE(log.length);
  log.push(seal(KEYS[0], {
    1: kind,
    2: log[0]?.id ?? Buffer.alloc(32),
    3: log.length + 1,
    4: log.slice(-1).map(({ id }) => id),
    5: 1704412800,
    ...head,
    ...(about.length > 0 && { 8: about.sort(([a], [b]) => a - b) }),
  }, encode(map({ 0: salt, ...fields }))));
  return log.at(-1).id;
}

// The edits are on the last of some wordings, which all replace the first.
function crowdedFile(editCount, wordings) {
  const log = [];
  const rated = { 1: 6, 4: "No." };

  sign(log, KIND.found, { 1: "Far" }, [], { 7: [hash(KEYS[1].bytes)] });
  const first = sign(log, KIND.claim, { 1: "The pier is long." });
  const base = sign(log, KIND.verdict, rated, [[on, first]]);
  let claim = first;

  for (const text of wordings) {
    claim = sign(log, KIND.claim, { 1: text });
    sign(log, KIND.link, {}, [[on, claim], [replaces, first]]);
  }
  for (let i = 0; i < editCount; i++) {
    sign(log, KIND.verdict, rated,
      [[on, claim], [supersedes, base], [minorEditOf, base]]);
  }
  return Buffer.concat([["assay-records", 1], ...log.map(({ item }) => item),
    ["end", log.length]].map(encode));
}

function rowsToVerify(bytes) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "assay-crowds."));
  const [file, rows] = ["file", "rows"].map((name) => path.join(folder, name));

  try {
    fs.writeFileSync(file, bytes);
    fs.writeFileSync(rows, Buffer.alloc(8));
    execFileSync(ASSAY_BIN, ["verify", file], {
      env: { ...process.env, LD_PRELOAD: ASSAY_COUNT_ROWS, ASSAY_TEST_ROWS: rows },
    });
    return Number(fs.readFileSync(rows).readBigUInt64LE());
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

for (const wordings of [[], ["The quay is long.", "The jetty is long."]]) {
  const [few, many] = [200, 800]
    .map((count) => rowsToVerify(crowdedFile(count, wordings)));

  console.log(`${wordings.length} later wordings: ${few} and ${many} records`);
  assert.ok(few > 200 && many <= 5 * few, "the cost grows faster than the file");
}
