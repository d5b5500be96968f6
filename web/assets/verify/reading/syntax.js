// SPDX-License-Identifier: Apache-2.0
//
// The terms of docs/engineers/records.md, sections 11 and 11.1.

/** @param {string} text */
export const trim = (text) =>
  text.replace(/^[\t\n\f\r ]+|(?<![\t\n\f\r ])[\t\n\f\r ]+$/g, "");

/** @param {string} text */
export const lower = (text) => text.replace(/[A-Z]/g, (c) => c.toLowerCase());

/** @param {string} type */
export const essence = (type) => lower(trim(type.split(";")[0]));

/**
 * @param {string} text
 * @returns {string[]}
 */
export const words = (text) => text.match(/[^\t\n\f\r ]+/g) ?? [];

/**
 * Each line with the offsets of its start, its end and the next line.
 * @param {string} input
 */
export function* lines(input) {
  for (const match of input.matchAll(/([^\r\n]*)(?:\r\n|\n|\r|$)/g)) {
    const { 0: whole, 1: text, index: start } = match;
    if (whole !== "") {
      const end = start + text.length;
      yield { text, start, end, next: start + whole.length };
    }
  }
}

/**
 * A missing parameter is empty.
 * @param {string} type
 * @param {string} wanted
 */
export function parameter(type, wanted) {
  const form = /;([^;=]*)=[\t\n\f\r ]*(?:"([^"]*)|([^;]*))/g;
  for (const [, name, quoted, bare] of type.matchAll(form)) {
    if (lower(trim(name)) === wanted) {
      return quoted ?? trim(bare);
    }
  }
  return "";
}

// A format gives a string in which LF is a break, so the character LF is given
// as a space. Section 11.3 treats the two characters alike.
export const BREAK = "\n";

/** @param {string} text */
export const characters = (text) => text.replaceAll("\n", " ");
