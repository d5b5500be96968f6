// SPDX-License-Identifier: Apache-2.0
//
// The root of a text, from all of its lines or from a few (records.md, 10.5).
import { concat, toHex, toUtf8 } from "./bytes.js";
import { sha256 } from "./hash.js";
import { insist } from "./refusal.js";

/**
 * @typedef {object} Lines Some lines of a text, one after another.
 * @property {string} text
 * @property {number} first The index of the first one.
 * @property {number} total How many lines the whole text has.
 * @property {Uint8Array[]} path The hashes that stand for the others.
 */

const LEAF = Uint8Array.of(0);
const NODE = Uint8Array.of(1);

/**
 * The root in hexadecimal. Throws a Refusal if the numbers don't fit.
 * @param {Lines} lines
 */
export function rootOfLines({ text, first, total, path }) {
  const lines = text.split("\n");
  let used = 0;

  /** @type {(start: number, end: number) => Uint8Array} */
  function subtree(start, end) {
    if (end <= first || start >= first + lines.length) {
      insist(used < path.length, "the path lacks a hash");
      return path[used++];
    }
    if (end - start === 1) {
      return sha256(concat(LEAF, toUtf8(lines[start - first])));
    }
    const middle = start + 2 ** (31 - Math.clz32(end - start - 1));
    return sha256(concat(NODE, subtree(start, middle), subtree(middle, end)));
  }

  insist(total < 2 ** 32, "a text has too many lines");
  insist(first + lines.length <= total, "the lines lie within the text");
  const root = subtree(0, total);
  insist(used === path.length, "the path has too many hashes");
  return toHex(root);
}

/**
 * The root of a whole text, in hexadecimal.
 * @param {string} text
 */
export const rootOf = (text) =>
  rootOfLines({ text, first: 0, total: text.split("\n").length, path: [] });
