// SPDX-License-Identifier: Apache-2.0
//
// Reads deterministic CBOR and refuses every other spelling (records.md, 1.1).
// Values are numbers (BigInts from 2^53), strings, Uint8Arrays that share the
// input's memory, arrays, Maps, booleans and null.
import { compare } from "./bytes.js";
import { Refusal, insist } from "./refusal.js";

export const MAJOR = { uint: 0, nint: 1, bytes: 2, text: 3, array: 4, map: 5 };
const SIMPLE = new Map([[0xf4, false], [0xf5, true], [0xf6, null]]);

// The smallest numbers that need 1, 2, 4 and 8 bytes after the first.
export const SMALLEST = [24, 2 ** 8, 2 ** 16, 2 ** 32];

// Protects the stack. The format's own, lower limit is in shapes.js.
const DEPTH_MAX = 16;

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** @param {Uint8Array} bytes */
function decodeText(bytes) {
  let text;
  try {
    text = utf8.decode(bytes);
  } catch {
    throw new Refusal("malformed", "text must be UTF-8");
  }
  insist(!/[^\P{Cc}\n\t]/u.test(text), "text has no control characters");
  return text;
}

/** Reads one item after another. */
export class Reader {
  /** @param {Uint8Array} input */
  constructor(input) {
    this.input = input;
    this.at = 0;
  }

  get isAtEnd() {
    return this.at === this.input.length;
  }

  /** @returns {unknown} */
  item(depth = 0) {
    const first = this.input[this.#advance(1)];
    if (SIMPLE.has(first)) {
      return SIMPLE.get(first);
    }
    insist(first >> 5 <= MAJOR.map, "tags and floats are not allowed");
    insist(depth < DEPTH_MAX, "arrays and maps are nested too deeply");
    const number = this.#number(first & 31);
    switch (first >> 5) {
      case MAJOR.uint:
        return number;
      case MAJOR.nint:
        return typeof number === "bigint" ? -1n - number : -1 - number;
      case MAJOR.bytes:
        return this.#take(Number(number));
      case MAJOR.text:
        return decodeText(this.#take(Number(number)));
      case MAJOR.array:
        return this.#array(Number(number), depth + 1);
      default:
        return this.#map(Number(number), depth + 1);
    }
  }

  /** @param {number} length */
  #advance(length) {
    if (length > this.input.length - this.at) {
      throw new Refusal("truncated", "the input ends inside an item");
    }
    this.at += length;
    return this.at - length;
  }

  /** @param {number} length */
  #take(length) {
    return this.input.subarray(this.#advance(length), this.at);
  }

  /** @param {number} low The low five bits of a head's first byte. */
  #number(low) {
    if (low < 24) {
      return low;
    }
    insist(low < 28, "lengths must be definite");
    const bytes = this.#take(1 << (low - 24));
    const number = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
    insist(number >= SMALLEST[low - 24], "a head must be the shortest");
    return Number.isSafeInteger(number)
      ? number
      : bytes.reduce((sum, byte) => sum * 256n + BigInt(byte), 0n);
  }

  /** @type {(count: number, depth: number) => unknown[]} */
  #array(count, depth) {
    const items = [];
    while (items.length < count) {
      items.push(this.item(depth));
    }
    return items;
  }

  /** @type {(count: number, depth: number) => Map<unknown, unknown>} */
  #map(count, depth) {
    const map = new Map();
    let last;
    for (let i = 0; i < count; i++) {
      const start = this.at;
      const key = this.item(depth);
      const encoded = this.input.subarray(start, this.at);
      insist(!last || compare(last, encoded) < 0, "map keys must be in order");
      last = encoded;
      map.set(key, this.item(depth));
    }
    return map;
  }
}

/**
 * The one item that the bytes hold. Throws a Refusal.
 * @param {Uint8Array} bytes
 */
export function decode(bytes) {
  const reader = new Reader(bytes);
  const value = reader.item();
  insist(reader.isAtEnd, "the input must end with its item");
  return value;
}
