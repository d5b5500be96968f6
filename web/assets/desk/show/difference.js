// SPDX-License-Identifier: Apache-2.0
//
// The difference between two texts, word by word.

/** @typedef {["same" | "del" | "ins", string]} Piece */

// Beyond this many pairs of words, the middle is shown as replaced.
const PAIRS_MAX = 4_000_000;

const segmenter = new Intl.Segmenter(undefined, { granularity: "word" });

/** @param {string} text Each word keeps the spaces after it. */
function wordsOf(text) {
  /** @type {string[]} */
  const words = [];
  for (const { segment } of segmenter.segment(text)) {
    words.push(segment.trim() ? segment : (words.pop() ?? "") + segment);
  }
  return words;
}

/**
 * By the longest common subsequence.
 * @type {(a: string[], b: string[]) => Piece[]}
 */
function align(a, b) {
  if (a.length * b.length > PAIRS_MAX) {
    return [["del", a.join("")], ["ins", b.join("")]];
  }
  const common = [...a, ""].map(() => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i][j] =
        a[i] === b[j]
          ? common[i + 1][j + 1] + 1
          : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  /** @type {Piece[]} */
  const pieces = [];
  for (let i = 0, j = 0; i < a.length || j < b.length; ) {
    if (a[i] === b[j]) {
      pieces.push(["same", a[i++]]);
      j++;
    } else if (i < a.length && common[i + 1][j] === common[i][j]) {
      pieces.push(["del", a[i++]]);
    } else {
      pieces.push(["ins", b[j++]]);
    }
  }
  return pieces;
}

/** @type {(before: string, after: string) => Piece[]} */
export function difference(before, after) {
  const [a, b] = [before, after].map(wordsOf);
  let [head, tail] = ["", ""];
  for (; a.length > 0 && a[0] === b[0]; b.shift()) head += a.shift();
  for (; a.length > 0 && a.at(-1) === b.at(-1); b.pop()) tail = a.pop() + tail;
  /** @type {Piece[]} */
  const all = [["same", head], ...align(a, b), ["same", tail]];
  /** @type {Piece[]} */
  const runs = [];
  for (const [kind, text] of all) {
    const last = runs.at(-1);
    if (last?.[0] === kind) last[1] += text;
    else if (text) runs.push([kind, text]);
  }
  return runs;
}
