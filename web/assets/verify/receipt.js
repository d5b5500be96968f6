// SPDX-License-Identifier: Apache-2.0
//
// Reads a receipt in a proof, and checks its signature (records.md, 14.1).
import { concat, fromHex, toHex } from "./bytes.js";
import { encode } from "./cbor-write.js";
import { isPrimeOrder, verifySignature } from "./ed25519.js";
import { sha256 } from "./hash.js";
import { formatId } from "./id.js";
import { insist } from "./refusal.js";
import {
  asBytes, asHex, asList, asNumber, asText, asTuple,
} from "./shapes.js";
import { Point } from "./vendor/noble-ed25519/index.js";

/** @typedef {ReturnType<typeof readReceipt>} Receipt */

const SORTS = ["new", "backlog", "released"];
const [IDS_MAX, TOKEN_MAX, NAME_MAX] = [1024, 24576, 256];

/** @type {(value: unknown, size: number) => Uint8Array[]} */
function piecesOf(value, size) {
  const bytes = asBytes(value);
  const length = bytes.length / size;
  insist(Number.isInteger(length) && length <= IDS_MAX, "a list is cut");
  return Array.from({ length }, (_, i) =>
    bytes.subarray(i * size, (i + 1) * size));
}

/**
 * Each level pairs its nodes from the left. A pair that is above one of the
 * ids takes its other half from the hashes.
 * @type {(leaves: (Uint8Array | undefined)[], hashes: Uint8Array[]) =>
 *   Uint8Array | undefined}
 */
function rootOf(leaves, hashes) {
  const take = () => asBytes(hashes.shift());
  let level = leaves;
  while (level.length > 1) {
    const below = level;
    level = Array.from({ length: Math.ceil(below.length / 2) }, (_, i) => {
      const [left, right] = below.slice(2 * i);
      return 2 * i + 1 < below.length && (left || right)
        ? sha256(concat(Uint8Array.of(1), left ?? take(), right ?? take()))
        : left;
    });
  }
  insist(hashes.length === 0, "a receipt has too many hashes");
  return level[0];
}

/** @type {(count: number, places: unknown, ids: Uint8Array[]) =>
 *   (Uint8Array | undefined)[]} */
function leavesOf(count, places, ids) {
  const given = piecesOf(places, 2).map(([high, low]) => high * 256 + low);
  const all = given.length > 0 ? given : [...Array(count).keys()];
  insist(
    ids.length > 0 && all.length === ids.length &&
      all.every((place, i) => place < (all[i + 1] ?? count)),
    "each id has a place",
  );
  const leaves = Array(count).fill(undefined);
  ids.forEach((id, i) => {
    leaves[all[i]] = sha256(concat(Uint8Array.of(0), id));
  });
  return leaves;
}

/**
 * The X25519 form of an Ed25519 key: u = (1 + y) / (1 - y).
 * @param {Uint8Array} key
 */
function nodeOf(key) {
  const { p } = Point.CURVE();
  const { y } = Point.fromBytes(key).toAffine();
  let u = 1n + y;
  for (let [base, rest] = [p + 1n - y, p - 2n]; rest > 0n; rest >>= 1n) {
    u = rest & 1n ? (u * base) % p : u;
    base = (base * base) % p;
  }
  const bytes = fromHex(u.toString(16).padStart(64, "0")).reverse();
  return formatId("node", toHex(bytes));
}

/** @param {unknown[]} fields */
function stampOf([token, authority, time]) {
  insist(asBytes(token).length <= TOKEN_MAX, "a token is too long");
  return { name: asText(authority, NAME_MAX), time: asNumber(time) };
}

/**
 * Throws a Refusal if the item is malformed or its signature is wrong. A
 * stamp's token is not checked.
 * @param {unknown} item The value of ["receipt", ...].
 */
export function readReceipt(item) {
  const [desk, received, receipt] = asTuple(item, 3);
  const isStamped = asList(receipt).length > 9;
  const fields = asTuple(receipt, isStamped ? 12 : 9);
  const key = asBytes(fields[0], 32);
  const [sort, number, time, count] =
    [SORTS.length - 1, 2 ** 32 - 1, undefined, IDS_MAX]
      .map((max, i) => asNumber(fields[i + 1], 0, max));
  const ids = piecesOf(fields[6], 32);
  const root = rootOf(leavesOf(count, fields[5], ids), piecesOf(fields[7], 32));
  const message =
    encode(["assay-receipt/1", isStamped, sort, number, time, count, root]);
  insist(
    verifySignature(key, message, asBytes(fields[8], 64)) && isPrimeOrder(key),
    "a receipt's signature is wrong",
  );
  return {
    desk: asHex(desk),
    received: asNumber(received),
    node: nodeOf(key),
    sort: SORTS[sort],
    time,
    ids: ids.map(toHex),
    stamp: isStamped ? stampOf(fields.slice(9)) : undefined,
  };
}
