// SPDX-License-Identifier: Apache-2.0
//
// Reads the file of a proof (records.md, 10).
import { concat, fromHex, toHex } from "./bytes.js";
import { Reader } from "./cbor.js";
import { sha256 } from "./hash.js";
import { KIND, isRootKind } from "./kinds.js";
import { readPayload } from "./payload.js";
import { RECORD_MAX, parseRecord, sigStructure } from "./record.js";
import { Refusal, insist } from "./refusal.js";
import { asBytes, asHex, asList, asText, asTuple, passOver } from "./shapes.js";

/** @import { Payload } from "./payload.js" */
/** @import { SignedRecord } from "./record.js" */
/**
 * @typedef {object} Proof
 * @property {string} claim Its subject; in a desk's proof, the found record.
 * @property {Map<string, SignedRecord>} records
 * @property {Map<string, Payload>} steps They only show the way through a log.
 * @property {{word: string, value: unknown}[]} extras Passages and the like.
 */

export const PROOF_MAX = 8 * 1024 * 1024;
const VERSION = 2;
const WORD_MAX = 16;

/** @type {(reader: Reader, word: string) => unknown} */
function expect(reader, word) {
  const [first, value] = asTuple(reader.item(), 2);
  insist(first === word, "the file is not a proof");
  return value;
}

/** @type {(proof: Proof, value: unknown) => void} */
function addPath(proof, value) {
  const path = asTuple(value, 4);
  const [key, log] = [asBytes(path[0], 32), asBytes(path[1], 32)];
  let below = asHex(path[2]);
  for (const step of asList(path[3], PROOF_MAX)) {
    const [first, second, third] = asTuple(step, 3).map((p) => asBytes(p));
    const bytes = concat(first, log, second, fromHex(below), third);
    insist(bytes.length <= RECORD_MAX, "a step is no longer than a record");
    const payload = readPayload(bytes);
    const { kind, auth, prev } = payload;
    insist(
      !isRootKind(kind) && auth === toHex(log) && prev.includes(below),
      "a step follows the one below in its log",
    );
    below = toHex(sha256(sigStructure(key, bytes)));
    proof.steps.set(below, payload);
  }
}

/** @type {(proof: Proof, item: unknown[]) => void} */
function addItem(proof, [first, value]) {
  if (first instanceof Uint8Array) {
    const record = parseRecord(first, value === null ? null : asBytes(value));
    insist(!proof.records.has(record.id), "a record comes once");
    proof.records.set(record.id, record);
  } else if (first === "path") {
    addPath(proof, value);
  } else {
    passOver(value);
    proof.extras.push({ word: asText(first, WORD_MAX), value });
  }
}

/**
 * Decodes a proof and computes all ids, but checks no signature. Throws a
 * Refusal.
 * @param {Uint8Array} bytes
 * @param {number} kind Of its subject.
 */
export function readProof(bytes, kind = KIND.claim) {
  insist(bytes.length <= PROOF_MAX, "a proof is 8 MiB at most");
  insist((bytes[0] ?? 0x82) === 0x82, "the file is not a proof");
  const reader = new Reader(bytes);
  if (expect(reader, "assay-records") !== VERSION) {
    throw new Refusal("version", "the file is of another version");
  }
  const claim = asHex(expect(reader, "proof"));
  /** @type {Proof} */
  const proof = { claim, records: new Map(), steps: new Map(), extras: [] };
  let item;
  while ((item = asTuple(reader.item(), 2))[0] !== "end") {
    addItem(proof, item);
  }
  insist(item[1] === proof.records.size, "the number of records is wrong");
  insist(reader.isAtEnd, "nothing follows the end mark");
  insist(proof.records.get(claim)?.kind === kind, "the claim is missing");
  return proof;
}

/** @type {(proof: Proof, word: string) => unknown[]} */
export const extrasOf = ({ extras }, word) =>
  extras.filter((each) => each.word === word).map(({ value }) => value);
