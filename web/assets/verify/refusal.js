// SPDX-License-Identifier: Apache-2.0
//
// The one error that bad input causes. Any other error is a bug.

/**
 * @typedef {"malformed" | "truncated" | "version" | "signature" | "key" |
 *   "body"} RefusalCode
 */

export class Refusal extends Error {
  /**
   * @param {RefusalCode} code
   * @param {string} rule The rule that the input breaks.
   * @param {{id: string, kind: number | bigint}} [record] Where it is known.
   */
  constructor(code, rule, record) {
    super(rule);
    this.name = "Refusal";
    this.code = code;
    this.record = record;
  }
}

/**
 * @param {unknown} condition
 * @param {string} rule
 * @returns {asserts condition}
 */
export function insist(condition, rule) {
  if (!condition) {
    throw new Refusal("malformed", rule);
  }
}

/**
 * The result of read, or undefined if it refuses its input.
 * @template T
 * @param {() => T} read
 */
export function unlessRefused(read) {
  try {
    return read();
  } catch (error) {
    if (error instanceof Refusal) {
      return undefined;
    }
    throw error;
  }
}
