// SPDX-License-Identifier: Apache-2.0
//
// The one error of the desk's client. docs/engineers/desk-api.md lists the
// codes.

export class DeskError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {string} [field] The input at fault.
   */
  constructor(code, message, field) {
    super(message);
    this.name = "DeskError";
    this.code = code;
    this.field = field;
  }
}

/**
 * @param {unknown} condition
 * @param {string} code
 * @param {string} message
 * @returns {asserts condition}
 */
export function need(condition, code, message) {
  if (!condition) {
    throw new DeskError(code, message);
  }
}

/**
 * For what holds in every answer of an honest node.
 * @param {unknown} condition
 * @returns {asserts condition}
 */
export function expect(condition) {
  need(condition, "node-lies", "The node's answer is not what was signed.");
}

/** @type {(error: unknown, ...codes: string[]) => boolean} */
export const hasCode = (error, ...codes) =>
  error instanceof DeskError && codes.includes(error.code);

/**
 * A handler for catch() that swallows the errors with one code.
 * @type {(code: string) => (error: unknown) => undefined}
 */
export const ignoring = (code) => (error) => {
  if (!hasCode(error, code)) {
    throw error;
  }
};

/**
 * A command's message for a page, which has controls in place of options.
 * @param {string} text
 */
export const withoutOptions = (text) =>
  text
    .replace(/\s+/g, " ")
    .split(/(?<=\.) (?=\p{Lu})/u)
    .filter((sentence, i) => i === 0 || !/ --\w|: assay /.test(sentence))
    .join(" ")
    .replace(/(?<=^| )--([a-z][a-z-]*)/g, "“$1”");
