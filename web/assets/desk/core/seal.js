// SPDX-License-Identifier: Apache-2.0
//
// All that a key signs: records, and statements that can never be records.
import { isMalformed } from "../../verify/body.js";
import {
  concat, fromHex, toBase64, toHex, toUtf8,
} from "../../verify/bytes.js";
import { encode } from "../../verify/cbor-write.js";
import { sha256 } from "../../verify/hash.js";
import { formatId, idOf } from "../../verify/id.js";
import {
  COSE_SIGN1, RECORD_MAX, parseRecord, protectedHeader, sigStructure,
} from "../../verify/record.js";
import { LIST_MAX } from "../../verify/shapes.js";
import { mapOf } from "./drafts.js";
import { need } from "./error.js";

/** @import { Draft } from "./drafts.js" */
/**
 * @typedef {object} Signer
 * @property {Uint8Array} publicKey
 * @property {(bytes: Uint8Array<ArrayBuffer>) => Promise<Uint8Array>} sign
 */
/**
 * @typedef {{auth: string, seq: number, prev: string[], time?: number}}
 *   Position The ids are in hex.
 */
/**
 * @typedef {{id: string, kind: number, seq: number, item: Uint8Array[]}}
 *   Sealed
 */

const SALT_SIZE = 16;

export const now = () => Math.floor(Date.now() / 1000);

/** @param {Uint8Array} publicKey */
export const keyOf = (publicKey) => formatId("key", toHex(publicKey));

/** @param {Draft["about"]} about */
function sorted(about) {
  const unique = [...new Map(about.map((pair) => [`${pair}`, pair])).values()];
  need(unique.length <= LIST_MAX, "too-long", "Too many records are cited.");
  return unique
    .sort(([a, first], [b, second]) => a - b || (first < second ? -1 : 1))
    .map(([relation, id]) => [relation, fromHex(id)]);
}

/** @type {(signer: Signer, draft: Draft, at: Position) => Promise<Sealed>} */
export async function seal(signer, draft, { auth, seq, prev, time = now() }) {
  const salt = crypto.getRandomValues(new Uint8Array(SALT_SIZE));
  const body = encode(mapOf({ ...draft.body, 0: salt }));
  const payload = encode(mapOf({
    1: draft.kind,
    2: fromHex(auth),
    3: seq,
    4: [...new Set(prev)].sort().map(fromHex),
    5: time,
    6: sha256(body),
    7: draft.grant,
    8: draft.about.length > 0 ? sorted(draft.about) : undefined,
  }));
  const signature = await signer.sign(sigStructure(signer.publicKey, payload));
  const envelope = concat(
    Uint8Array.of(COSE_SIGN1),
    encode([protectedHeader(signer.publicKey), new Map(), payload, signature]),
  );
  const size = envelope.length + body.length;
  need(size <= RECORD_MAX, "too-long", "The texts are too long together.");
  const record = parseRecord(envelope, body);
  need(!isMalformed(record), "invalid", "The record would be malformed.");
  return { id: idOf(record), kind: draft.kind, seq, item: [envelope, body] };
}

/** @param {Sealed[]} records */
export const posted = (records) =>
  records.map(({ item }) => item.map(toBase64));

/**
 * @param {Signer} signer
 * @param {"assay-login/1" | "assay-join/1"} purpose The external_aad.
 * @param {Record<string, string>} fields
 */
export async function statement(signer, purpose, fields) {
  const text = JSON.stringify(fields);
  const message = sigStructure(signer.publicKey, toUtf8(text), purpose);
  const signature = toBase64(await signer.sign(message));
  return { key: keyOf(signer.publicKey), text, signature };
}
