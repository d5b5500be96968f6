// SPDX-License-Identifier: Apache-2.0
//
// Gives decoded CBOR a type. Each function returns its value or throws a
// Refusal.
import { toHex, toUtf8 } from "./bytes.js";
import { insist } from "./refusal.js";

/** @typedef {number | bigint} Uint A BigInt only from 2^53. */

export const LIST_MAX = 64;
const UNKNOWN_DEPTH_MAX = 8;

/** @param {unknown} value */
export function asUint(value, min = 0) {
  const isNumber = typeof value === "number" || typeof value === "bigint";
  insist(isNumber && value >= min, `expected a number from ${min}`);
  return value;
}

/** @param {unknown} value */
export function asNumber(value, min = 0, max = Number.MAX_SAFE_INTEGER) {
  insist(asUint(value, min) <= max, `expected a number up to ${max}`);
  return Number(value);
}

/**
 * The word for a number; the first word is 1.
 * @type {(value: unknown, words: string[]) => string}
 */
export const asWord = (value, words) =>
  words[asNumber(value, 1, words.length) - 1];

/** @type {(value: unknown, length?: number) => Uint8Array} */
export function asBytes(value, length) {
  insist(value instanceof Uint8Array, "expected bytes");
  insist(value.length === (length ?? value.length), `expected ${length} bytes`);
  return value;
}

/**
 * An id, a hash or a key, in hexadecimal: such strings sort like their bytes.
 * @param {unknown} value
 */
export const asHex = (value) => toHex(asBytes(value, 32));

/** @type {(value: unknown, bytesMax: number) => string} */
export function asText(value, bytesMax) {
  insist(typeof value === "string", "expected a text");
  insist(toUtf8(value).length <= bytesMax, "a text is too long");
  return value;
}

/** @type {(value: unknown, max?: number) => unknown[]} */
export function asList(value, max = LIST_MAX) {
  insist(Array.isArray(value), "expected an array");
  insist(value.length <= max, "an array is too long");
  return value;
}

/** @type {(value: unknown, length: number) => unknown[]} */
export function asTuple(value, length) {
  const list = asList(value);
  insist(list.length === length, `expected an array of ${length}`);
  return list;
}

/** @type {(value: unknown) => Map<Uint, unknown>} */
export function asMap(value) {
  insist(value instanceof Map, "expected a map");
  value.forEach((_, key) => asUint(key));
  return value;
}

/**
 * Checks a value whose meaning is not known.
 * @param {unknown} value
 */
export function passOver(value, depth = 0) {
  const inner = value instanceof Map ? [...value].flat() : value;
  if (Array.isArray(inner)) {
    insist(depth < UNKNOWN_DEPTH_MAX, "arrays and maps are nested too deeply");
    inner.forEach((item) => passOver(item, depth + 1));
  }
}
