// SPDX-License-Identifier: Apache-2.0
//
// Ed25519 by the rules of records.md, 1.3. Browsers and libraries accept
// signatures that these rules refuse, so only the curve comes from a library.
import { concat, equal, toHex } from "./bytes.js";
import { sha512 } from "./hash.js";
import { Point } from "./vendor/noble-ed25519/index.js";

const ORDER = Point.CURVE().n;

/** @param {Uint8Array} bytes */
const littleEndian = (bytes) =>
  BigInt(`0x${toHex(Uint8Array.from(bytes).reverse())}`);

/**
 * Undefined unless the key is a canonical point that is not of small order.
 * @param {Uint8Array} key
 */
function pointOf(key) {
  try {
    const point = Point.fromBytes(key);
    return point.isSmallOrder() ? undefined : point;
  } catch {
    return undefined;
  }
}

/** @param {Uint8Array} key */
export const isPrimeOrder = (key) => pointOf(key)?.isTorsionFree() ?? false;

/**
 * @param {Uint8Array} key 32 bytes.
 * @param {Uint8Array} message
 * @param {Uint8Array} signature 64 bytes.
 * @returns {boolean}
 */
export function verifySignature(key, message, signature) {
  const a = pointOf(key);
  if (!a || signature.length !== 64) {
    return false;
  }
  const r = signature.subarray(0, 32);
  const s = littleEndian(signature.subarray(32));
  if (s >= ORDER) {
    return false;
  }
  const k = littleEndian(sha512(concat(r, key, message))) % ORDER;
  const expected = Point.BASE.multiplyUnsafe(s).subtract(a.multiplyUnsafe(k));
  return equal(expected.toBytes(), r) && !expected.isSmallOrder();
}
