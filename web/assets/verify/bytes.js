// SPDX-License-Identifier: Apache-2.0
//
// Byte strings and their text forms.

const encoder = new TextEncoder();
const HEX = Array.from({ length: 256 }, (_, byte) =>
  byte.toString(16).padStart(2, "0"),
);

/** @param {Uint8Array[]} parts */
export function concat(...parts) {
  const whole = new Uint8Array(parts.reduce((sum, p) => sum + p.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/**
 * Negative if a comes first in bytewise order, 0 if both are equal.
 * @param {Uint8Array} a
 * @param {Uint8Array} b
 */
export function compare(a, b) {
  for (let i = 0; i < a.length && i < b.length; i++) {
    if (a[i] !== b[i]) {
      return a[i] - b[i];
    }
  }
  return a.length - b.length;
}

/** @type {(a: Uint8Array, b: Uint8Array) => boolean} */
export const equal = (a, b) => compare(a, b) === 0;

/** @param {Uint8Array} bytes */
export const toHex = (bytes) => bytes.reduce((hex, b) => hex + HEX[b], "");

/** @param {string} hex */
export const fromHex = (hex) =>
  Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** @param {string} text */
export const toUtf8 = (text) => encoder.encode(text);

/**
 * A string with one character for each byte.
 * @param {Uint8Array} bytes
 */
export function toBinary(bytes) {
  const step = 8192; // Engines limit the number of arguments.
  let binary = "";
  for (let at = 0; at < bytes.length; at += step) {
    const codes = bytes.subarray(at, at + step);
    binary += Reflect.apply(String.fromCharCode, null, codes);
  }
  return binary;
}

/** @param {string} binary */
export const fromBinary = (binary) =>
  new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(toBinary(bytes));

/** @param {string} text */
export const fromBase64 = (text) => fromBinary(atob(text));
