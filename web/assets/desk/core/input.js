// SPDX-License-Identifier: Apache-2.0
//
// Turns what a member typed into the strict values of records. Each function
// gives undefined for an empty input, and names the field in its errors.
import { POSITION_MAX } from "../../verify/body.js";
import { toUtf8 } from "../../verify/bytes.js";
import * as strict from "../../verify/fields.js";
import { parseId } from "../../verify/id.js";
import { unlessRefused } from "../../verify/refusal.js";
import { cleanAddress, shortLinks } from "./address.js";
import { DeskError } from "./error.js";
import { dropSenders } from "./senders.js";

/** @typedef {string | null | undefined} Typed */
/** @typedef {(field: string, typed: Typed) => string | undefined} Convert */

export const NAME_MAX = 256;
export const TEXT_MAX = 16384;
const TITLE_MAX = 2048;
const URL_MAX = 2048;

/** @type {<T>(field: string, value: T | undefined) => T} */
export function required(field, value) {
  if (value === undefined) {
    throw new DeskError("invalid", `The ${field} is missing or wrong.`, field);
  }
  return value;
}

/** @type {(field: string, value: Typed, max?: number) => string | undefined} */
export function verbatim(field, value, max = TEXT_MAX) {
  if (value && toUtf8(value).length > max) {
    const message = `The ${field} is longer than ${max} bytes.`;
    throw new DeskError("too-long", message, field);
  }
  return value || undefined;
}

/** @param {Typed} typed */
const clean = (typed) =>
  (typed ?? "")
    .replace(/\r\n?|[\v\f\x85]/g, "\n")
    .replace(/(?![\n\t])\p{Cc}/gu, "")
    .trim();

/** @type {Convert} */
export const quote = (field, typed) => verbatim(field, clean(typed));

/** @type {Convert} */
export const text = (field, typed) =>
  quote(field, dropSenders(typed ?? "", true));

/** @type {(max: number) => Convert} */
const line = (max) => (field, typed) =>
  verbatim(field, clean(typed).replace(/[\n\t]+/g, " "), max);

export const name = line(NAME_MAX);

/** @type {Convert} */
export const title = (field, typed) =>
  line(TITLE_MAX)(field, dropSenders(typed ?? "", true));

/** @type {(read: (value: unknown) => any) => Convert} */
const checked = (read) => (field, typed) =>
  clean(typed)
    ? required(field, unlessRefused(() => read(clean(typed))))
    : undefined;

export const date = checked(strict.date);
export const language = checked(strict.language);

/** @type {Convert} */
export function url(field, typed) {
  if (!typed?.trim()) return undefined;
  const address = verbatim(field, cleanAddress(typed), URL_MAX);
  return checked(strict.url)(field, required(field, address));
}

/**
 * The address of evidence that no saved page gives.
 * @type {Convert}
 */
export function link(field, typed) {
  const address = url(field, typed);
  if (!shortLinks.has(address)) return address;
  const message = "This short link leads to the person who shared it.";
  throw new DeskError("short-link", message, field);
}

/**
 * The number of a word; the first is 1.
 * @type {(field: string, word: string, words: string[]) => number}
 */
export const choice = (field, word, words) =>
  required(field, words.indexOf(word) + 1 || undefined);

/**
 * A page, or a second of a recording.
 * @type {(field: string, at: number | undefined, min: number) => unknown}
 */
export function position(field, at, min) {
  if (at === undefined) return undefined;
  const fits = Number.isInteger(at) && at >= min && at <= POSITION_MAX;
  return required(field, fits ? at : undefined);
}

/** @param {number} count */
export function signoffs(count) {
  const fits = Number.isInteger(count) && count >= 0 && count <= 16;
  return required("signoffs", fits ? count : undefined);
}

/**
 * An id or a key in hexadecimal.
 * @param {string} id
 */
export const hex = (id) =>
  required("id", unlessRefused(() => parseId(id).hex));
