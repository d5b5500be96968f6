// SPDX-License-Identifier: Apache-2.0
//
// Ids and keys as people see them: bech32m (records.md, 7.1).
import { KIND } from "./kinds.js";
import { insist } from "./refusal.js";

const ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const BECH32M = 0x2bc830a3;
const FORM = new RegExp(`^([a-z]+)1([${ALPHABET}]{52}).{6}$`);

/** @type {Map<number | bigint, string>} */
const PREFIXES = new Map([
  [KIND.found, "team"],
  [KIND.capture, "capture"],
  [KIND.claim, "claim"],
  [KIND.source, "source"],
  [KIND.verdict, "verdict"],
]);

/** @type {(number: number | bigint, count: number) => number[]} */
const digitsOf = (number, count) =>
  [...number.toString(32).padStart(count, "0")].map((c) => parseInt(c, 32));

/** @type {(prefix: string, data: number[]) => number[]} */
function checksum(prefix, data) {
  const codes = [...prefix].map((letter) => letter.charCodeAt(0));
  const [high, low] = [codes.map((c) => c >> 5), codes.map((c) => c & 31)];
  let sum = 1;
  for (const digit of [...high, 0, ...low, ...data, ...digitsOf(0, 6)]) {
    const top = sum >> 25;
    sum = GENERATOR.reduce(
      (rest, term, bit) => ((top >> bit) & 1 ? rest ^ term : rest),
      ((sum & 0x1ffffff) << 5) ^ digit,
    );
  }
  return digitsOf(sum ^ BECH32M, 6);
}

/**
 * @param {string} prefix "claim", "team", "key" and so on.
 * @param {string} hex 32 bytes.
 */
export function formatId(prefix, hex) {
  const data = digitsOf(BigInt(`0x${hex}0`), 52);
  const digits = [...data, ...checksum(prefix, data)];
  return `${prefix}1${digits.map((digit) => ALPHABET[digit]).join("")}`;
}

/**
 * The id of a record, with the prefix of its kind.
 * @param {{id: string, kind: number | bigint}} record
 */
export const idOf = ({ id, kind }) =>
  formatId(PREFIXES.get(kind) ?? "record", id);

/**
 * Reads a whole id or key. Throws a Refusal.
 * @param {string} text
 */
export function parseId(text) {
  const lower = /^[A-Z0-9]+$/.test(text) ? text.toLowerCase() : text;
  const [, prefix, data] = FORM.exec(lower) ?? [];
  insist(data, "expected a whole id");
  const number = [...data].reduce(
    (sum, letter) => sum * 32n + BigInt(ALPHABET.indexOf(letter)),
    0n,
  );
  const hex = (number >> 4n).toString(16).padStart(64, "0");
  insist(formatId(prefix, hex) === lower, "there is a typo in the id");
  return { prefix, hex };
}
