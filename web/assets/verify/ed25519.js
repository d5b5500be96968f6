// SPDX-License-Identifier: Apache-2.0
//
// Ed25519 by the rules of records.md, 1.3. Browsers and libraries accept
// signatures that these rules refuse, so only the curve comes from a library.
import { concat, equal, toHex } from "./bytes.js";
import { sha512 } from "./hash.js";
import { Point } from "./vendor/noble-ed25519/index.js";

const ORDER = Point.CURVE().n;
const BASE = Point.BASE.toBytes();

// A few keys sign all records of a proof, so their multiples are kept.
const KEPT_MAX = 256;
/** @type {Map<string, Point[] | undefined>} */
const kept = new Map();

/** @param {Uint8Array} bytes */
const littleEndian = (bytes) =>
  BigInt(`0x${toHex(Uint8Array.from(bytes).reverse())}`);

/**
 * The library's own test would first build a large table for the base point.
 * @type {(point: Point) => boolean}
 */
const isSmallOrder = (point) => point.double().double().double().is0();

/**
 * Undefined unless the key is a canonical point that is not of small order.
 * @param {Uint8Array} key
 */
function pointOf(key) {
  try {
    const point = Point.fromBytes(key);
    return isSmallOrder(point) ? undefined : point;
  } catch {
    return undefined;
  }
}

/**
 * A key's point times 1, 16, 256 and so on: one for each hexadecimal digit.
 * @param {Uint8Array} key
 */
function multiplesOf(key) {
  const hex = toHex(key);
  if (!kept.has(hex)) {
    const point = pointOf(key);
    const all = point && [point];
    while (all && all.length < 64) {
      all.push(all[all.length - 1].double().double().double().double());
    }
    if (kept.size === KEPT_MAX) {
      kept.clear();
    }
    kept.set(hex, all);
  }
  return kept.get(hex);
}

/**
 * Multiplies by additions alone: a multiple whose digit is d gets added in d
 * rounds. The time depends on the factor, which is public here.
 * @type {(multiples: Point[], factor: bigint) => Point}
 */
function times(multiples, factor) {
  const digits = [...factor.toString(16)].reverse();
  let [round, sum] = [Point.ZERO, Point.ZERO];
  for (const digit of "fedcba987654321") {
    for (const multiple of multiples.filter((_, i) => digits[i] === digit)) {
      round = round.add(multiple);
    }
    sum = sum.add(round);
  }
  return sum;
}

/** @type {(key: Uint8Array) => boolean} */
export function isPrimeOrder(key) {
  const multiples = multiplesOf(key);
  return multiples !== undefined && times(multiples, ORDER).is0();
}

/**
 * @param {Uint8Array} key 32 bytes.
 * @param {Uint8Array} message
 * @param {Uint8Array} signature 64 bytes.
 * @returns {boolean}
 */
export function verifySignature(key, message, signature) {
  const [a, b] = [multiplesOf(key), multiplesOf(BASE)];
  if (!a || !b || signature.length !== 64) {
    return false;
  }
  const r = signature.subarray(0, 32);
  const s = littleEndian(signature.subarray(32));
  if (s >= ORDER) {
    return false;
  }
  const k = littleEndian(sha512(concat(r, key, message))) % ORDER;
  const expected = times(b, s).subtract(times(a, k));
  return equal(expected.toBytes(), r) && !isSmallOrder(expected);
}
