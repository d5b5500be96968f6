// SPDX-License-Identifier: Apache-2.0
//
// Seeded choices (xorshift32). SEED in the environment gives other documents.

let state = Number(process.env.SEED) || 1;

export function below(limit) {
  state ^= state << 13;
  state ^= state >>> 17;
  state ^= state << 5;
  return Math.floor(((state >>> 0) / 2 ** 32) * limit);
}

export const oneIn = (count) => below(count) === 0;
export const pick = (choices) => choices[below(choices.length)];
export const anyByte = () => String.fromCharCode(below(256));
export const upTo = (most, make) =>
  Array.from({ length: below(most + 1) }, () => make()).join("");
