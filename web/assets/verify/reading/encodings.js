// SPDX-License-Identifier: Apache-2.0
//
// The Encoding Standard, as far as TextDecoder lacks it.
import { fromBinary } from "../bytes.js";
import { lower, trim, words } from "./syntax.js";

const REPLACED = words(`csiso2022kr hz-gb-2312 iso-2022-cn iso-2022-cn-ext
  iso-2022-kr replacement`);
const MARKS = [
  ["\xef\xbb\xbf", "utf-8"],
  ["\xfe\xff", "utf-16be"],
  ["\xff\xfe", "utf-16le"],
];

/** @param {string} label */
export function encodingOf(label) {
  if (REPLACED.includes(lower(trim(label)))) {
    return "replacement";
  }
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return undefined;
  }
}

/** @param {string} bytes */
export function isUtf8(bytes) {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(fromBinary(bytes));
    return true;
  } catch {
    return false;
  }
}

/**
 * A byte-order mark overrules the encoding.
 * @type {(bytes: string, encoding: string) => string}
 */
export function decodeAs(bytes, encoding) {
  const [mark, name] =
    MARKS.find(([start]) => bytes.startsWith(start)) ?? ["", encoding];
  if (name === "replacement") {
    return bytes && "\ufffd";
  }
  // Except in a stream, some versions of Node take windows-1252 for Latin-1.
  const stream = name === "windows-1252";
  const decoder = new TextDecoder(name, { ignoreBOM: true });
  return decoder.decode(fromBinary(bytes.slice(mark.length)), { stream });
}
