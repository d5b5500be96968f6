// SPDX-License-Identifier: Apache-2.0
//
// Signs records with Node's own Ed25519, and takes proofs apart and puts them
// together again.
import { createHash, createPrivateKey, sign } from "node:crypto";

import { encode } from "../../../web/assets/verify/cbor-write.js";
import { Reader } from "../../../web/assets/verify/cbor.js";
import { protectedHeader, sigStructure } from "../../../web/assets/verify/record.js";

const PKCS8_START = Buffer.from("302e020100300506032b657004220420", "hex");

export const hash = (bytes) => createHash("sha256").update(bytes).digest();

/** A CBOR map from an object with numbers as keys. */
export const map = (object) =>
  new Map(Object.entries(object).map(([key, value]) => [Number(key), value]));

export const KEYS = Array.from({ length: 8 }, (_, seed) => {
  const key = Buffer.concat([PKCS8_START, Buffer.alloc(32, seed)]);
  const secret = createPrivateKey({ key, format: "der", type: "pkcs8" });
  const { x } = secret.export({ format: "jwk" });
  return { secret, bytes: Buffer.from(x, "base64url") };
});

/** Signs a payload, to which it adds the hash of the body. */
export function seal(key, fields, body) {
  const payload = encode(map({ 6: hash(body), ...fields }));
  const signed = sigStructure(key.bytes, payload);
  const signature = sign(null, signed, key.secret);
  const parts = [protectedHeader(key.bytes), map({}), payload, signature];
  const envelope = Buffer.concat([Buffer.of(0xd2), encode(parts)]);
  return { id: hash(signed), item: [envelope, body] };
}

export const isRecord = (item) => item[0] instanceof Uint8Array;

export function join({ claim, items }) {
  const end = ["end", items.filter(isRecord).length];
  const all = [["assay-records", 2], ["proof", claim], ...items, end];
  return Buffer.concat(all.map(encode));
}

/** The parts are a copy, so a test may change them. */
export function split(proof) {
  const reader = new Reader(Buffer.from(proof));
  const all = [];
  while (!reader.isAtEnd) {
    all.push(reader.item());
  }
  return { claim: all[1][1], items: all.slice(2, -1) };
}
