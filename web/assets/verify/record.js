// SPDX-License-Identifier: Apache-2.0
//
// A record's envelope, id and signature (records.md, 2).
import { concat, equal, fromHex, toHex, toUtf8 } from "./bytes.js";
import { encode } from "./cbor-write.js";
import { decode } from "./cbor.js";
import { isPrimeOrder, verifySignature } from "./ed25519.js";
import { sha256 } from "./hash.js";
import { isRootKind } from "./kinds.js";
import { readPayload } from "./payload.js";
import { Refusal, insist } from "./refusal.js";
import { asBytes, asMap, asTuple } from "./shapes.js";

/** @typedef {ReturnType<typeof parseRecord>} SignedRecord */

export const RECORD_MAX = 32768;
export const COSE_SIGN1 = 0xd2; // The tag 18.
const HEADER_START = fromHex("a20127045820"); // {1: -8, 4: and 32 bytes.

/** @param {Uint8Array} key */
export const protectedHeader = (key) => concat(HEADER_START, key);

/**
 * The bytes that are signed. Their hash is a record's id.
 * @param {Uint8Array} key
 * @param {Uint8Array} payload
 */
export const sigStructure = (key, payload, externalAad = "assay/1") =>
  encode(["Signature1", protectedHeader(key), toUtf8(externalAad), payload]);

/**
 * Decodes a record and computes its id, but checks no signature.
 * @param {Uint8Array} envelope
 * @param {Uint8Array | null} body
 */
export function parseRecord(envelope, body) {
  const size = envelope.length + (body?.length ?? 0);
  insist(size <= RECORD_MAX, "envelope and body are 32 KiB at most");
  insist(envelope[0] === COSE_SIGN1, "an envelope has the tag 18");
  const parts = asTuple(decode(envelope.subarray(1)), 4);
  const header = asBytes(parts[0]);
  const key = header.subarray(-32);
  insist(equal(header, protectedHeader(key)), "the header is {1: -8, 4: key}");
  insist(asMap(parts[1]).size === 0, "the unprotected header is empty");
  const payload = asBytes(parts[2]);
  const signed = sigStructure(key, payload);
  return {
    ...readPayload(payload),
    id: toHex(sha256(signed)),
    key: toHex(key),
    signed,
    signature: asBytes(parts[3], 64),
    body,
  };
}

/**
 * Checks the signature, the key of a grant and the hash of the body.
 * @param {SignedRecord} record
 */
export function checkRecord(record) {
  const { key, kind, grant, body } = record;
  if (!verifySignature(fromHex(key), record.signed, record.signature)) {
    throw new Refusal("signature", "the signature is wrong", record);
  }
  const granted = isRootKind(kind) ? key : grant.member?.key;
  if (granted && !isPrimeOrder(fromHex(granted))) {
    throw new Refusal("key", "a granted key is of prime order", record);
  }
  if (body && toHex(sha256(body)) !== record.bodyHash) {
    throw new Refusal("body", "the body does not match its hash", record);
  }
}

/**
 * Decodes and checks a record. Throws a Refusal.
 * @param {Uint8Array} envelope
 * @param {Uint8Array | null} body
 */
export function openRecord(envelope, body) {
  const record = parseRecord(envelope, body);
  checkRecord(record);
  return record;
}
