// SPDX-License-Identifier: Apache-2.0
//
// The forms that values have in a body (records.md, 5.1 and 5.5).
import { insist, unlessRefused } from "./refusal.js";
import { asList, asMap, asText, passOver } from "./shapes.js";

/** @typedef {(value: unknown) => unknown} Read */
/** @typedef {Record<number, [name: string, read: Read]>} Table */

const URL_CHARACTERS = /^[\w\-.~:/?#[\]@!$&'()*+,;=%]*$/;
const HOST = /\[[^\]@/?#]+\]|(?!\[)[^:@/?#]+/.source;
const URL_START = `^https?://([^@/?#]*@)?(${HOST})(:\\d*)?([/?#]|$)`;
const DATE = /^\d{4}(-\d\d(-\d\d(T\d\d:\d\d:\d\dZ)?)?)?$/;
const TYPE = /[a-z0-9][\w!#$&^.+-]{0,126}/.source;
const TOKEN = /[\w!#$%&'*+.^`|~-]+/.source;
const QUOTED = /"([^"\\\n]|\\[^\n])*"/.source;
const PARAMETER = `[ \t]*;[ \t]*(${TOKEN}=(${TOKEN}|${QUOTED})|(?=;|$))`;

/** @type {(max: number, ...forms: RegExp[]) => (value: unknown) => string} */
const textOf = (max, ...forms) => (value) => {
  const text = asText(value, max);
  insist(text && forms.every((form) => form.test(text)), "a text is wrong");
  return text;
};

export const name = textOf(256);
export const title = textOf(2048);
export const longText = textOf(16384);
export const url = textOf(2048, URL_CHARACTERS, new RegExp(URL_START, "i"));
export const language = textOf(35, /^[a-z0-9]{1,8}(-[a-z0-9]{1,8})*$/i);
export const mediaType =
  textOf(256, new RegExp(`^${TYPE}/${TYPE}(${PARAMETER})*$`, "i"));

/** @param {unknown} value */
export function date(value) {
  const text = textOf(20, DATE)(value);
  const exists = new Date(text).toJSON()?.startsWith(text.replace("Z", ""));
  insist(exists, "a date exists in the calendar");
  return text;
}

/** @type {(read: Read) => Read} */
export const listOf = (read) => (value) => asList(value).map((v) => read(v));

/**
 * For a key that was added later: a wrong value is the same as none.
 * @type {(read: Read) => Read}
 */
export const added = (read) => (value) => {
  passOver(value);
  return unlessRefused(() => read(value));
};

/**
 * Reads a map into an object. A name that ends in "!" is required.
 * @type {(table: Table) => (value: unknown) => Record<string, any>}
 */
export const mapOf = (table) => (value) => {
  const map = asMap(value);
  map.forEach((item, key) => Number(key) in table || passOver(item));
  const fields = Object.entries(table)
    .filter(([key, [label]]) => map.has(+key) || label.endsWith("!"))
    .map(([key, [label, read]]) => [label.split("!")[0], read(map.get(+key))]);
  return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
};
