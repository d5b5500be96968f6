// SPDX-License-Identifier: Apache-2.0
//
// The signed part of a record (records.md, 3 and 4).
import { decode } from "./cbor.js";
import { KIND, ROLES, isRootKind, kindName } from "./kinds.js";
import { insist } from "./refusal.js";
import {
  LIST_MAX, asHex, asList, asMap, asNumber, asTuple, asUint, asWord, passOver,
} from "./shapes.js";

/** @typedef {ReturnType<typeof readPayload>} Payload */
/**
 * @typedef {object} Grant
 * @property {string} [nextKeyHash] Of found and rotate.
 * @property {{key: string, role: string, signoffs: number}} [member]
 * @property {string} [revoked] The grant that a revocation ends.
 * @property {string[]} [last] The last good records, of revoke and rotate.
 */

const PREV_MAX = 8;
const SIGNOFFS_MAX = 16;
const NO_AUTH = "0".repeat(64);

/** @type {(value: unknown, max: number) => string[]} */
function readIds(value, max) {
  const ids = asList(value, max).map(asHex);
  insist(
    ids.slice(1).every((id, i) => ids[i] < id),
    "ids are sorted and unique",
  );
  return ids;
}

/** @param {unknown} value */
function readAbout(value) {
  const about = asList(value).map((entry) => {
    const [relation, id] = asTuple(entry, 2);
    return { relation: asUint(relation, 1), id: asHex(id) };
  });
  const isSorted = about.slice(1).every((b, i) => {
    const a = about[i];
    return a.relation === b.relation ? a.id < b.id : a.relation < b.relation;
  });
  insist(about.length > 0 && isSorted, "about is sorted, unique and not empty");
  return about;
}

/** @param {unknown[]} grant */
const readMember = ([key, role, signoffs]) => ({
  key: asHex(key),
  role: asWord(role, ROLES),
  signoffs: asNumber(signoffs, 0, SIGNOFFS_MAX),
});

/** @type {(kind: number | bigint, value: unknown) => Grant} */
function readGrant(kind, value) {
  if (kind === KIND.found) {
    return { nextKeyHash: asHex(asTuple(value, 1)[0]) };
  }
  if (kind === KIND.member) {
    return { member: readMember(asTuple(value, 3)) };
  }
  if (kind === KIND.revoke || kind === KIND.rotate) {
    const [first, last] = asTuple(value, 2);
    const name = kind === KIND.revoke ? "revoked" : "nextKeyHash";
    return { [name]: asHex(first), last: readIds(last, LIST_MAX) };
  }
  insist(
    value === undefined || kindName(kind) === "unknown",
    "this kind has no grant",
  );
  passOver(value);
  return {};
}

/** @param {Uint8Array} bytes */
export function readPayload(bytes) {
  const map = asMap(decode(bytes));
  map.forEach((_, key) => asNumber(key, 1, 8));
  const kind = asUint(map.get(1), 1);
  const auth = asHex(map.get(2));
  const seq = asUint(map.get(3), 1);
  const prev = readIds(map.get(4), PREV_MAX);
  insist((seq === 1) === (prev.length === 0), "only seq 1 has no prev");
  insist(seq === 1 || !isRootKind(kind), "found and rotate begin their log");
  insist((auth === NO_AUTH) === (kind === KIND.found), "only found lacks auth");
  return {
    kind,
    auth,
    seq,
    prev,
    time: asNumber(map.get(5)),
    bodyHash: asHex(map.get(6)),
    grant: readGrant(kind, map.get(7)),
    about: map.has(8) ? readAbout(map.get(8)) : [],
  };
}

/**
 * The ids that a record names with a relation.
 * @type {(record: Payload, relation: number) => string[]}
 */
export const named = (record, relation) =>
  record.about.filter((each) => each.relation === relation).map(({ id }) => id);
