// SPDX-License-Identifier: Apache-2.0
//
// Writes the values of cbor.js as deterministic CBOR.
import { compare, concat, fromHex, toUtf8 } from "./bytes.js";
import { MAJOR, SMALLEST } from "./cbor.js";

/** @type {(major: number, number: number | bigint) => Uint8Array} */
function head(major, number) {
  const size = SMALLEST.findLastIndex((smallest) => number >= smallest);
  if (size < 0) {
    return Uint8Array.of((major << 5) | Number(number));
  }
  const digits = number.toString(16).padStart(2 << size, "0");
  return Uint8Array.of((major << 5) | (24 + size), ...fromHex(digits));
}

/** @param {Map<unknown, unknown>} map */
function encodeMap(map) {
  const pairs = [...map]
    .filter(([, value]) => value !== undefined)
    .map((pair) => pair.map(encode))
    .sort(([a], [b]) => compare(a, b));
  return concat(head(MAJOR.map, pairs.length), ...pairs.flat());
}

/**
 * Sorts the keys of a Map, and leaves out those whose value is undefined.
 * @param {unknown} value
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function encode(value) {
  if (typeof value === "number" || typeof value === "bigint") {
    const n = BigInt(value);
    return concat(n < 0 ? head(MAJOR.nint, -1n - n) : head(MAJOR.uint, n));
  }
  if (typeof value === "string") {
    const bytes = toUtf8(value);
    return concat(head(MAJOR.text, bytes.length), bytes);
  }
  if (value instanceof Uint8Array) {
    return concat(head(MAJOR.bytes, value.length), value);
  }
  if (Array.isArray(value)) {
    return concat(head(MAJOR.array, value.length), ...value.map(encode));
  }
  if (value instanceof Map) {
    return encodeMap(value);
  }
  if (typeof value === "boolean" || value === null) {
    return Uint8Array.of(value === null ? 0xf6 : 0xf4 + Number(value));
  }
  throw new TypeError(`CBOR has no value of the type ${typeof value}`);
}
