// SPDX-License-Identifier: Apache-2.0
//
// Changes proofs at random, and makes rightly signed records of odd content.
import { readFileSync, readdirSync } from "node:fs";

import { encode } from "../../../web/assets/verify/cbor-write.js";
import { decode } from "../../../web/assets/verify/cbor.js";
import { below, oneIn, pick } from "../reading/js/random.js";
import { KEYS, hash, isRecord, join, map, seal, split } from "./making.js";

const FOLDER = new URL("../../vectors/records/", import.meta.url);
const SAMPLES = readdirSync(FOLDER).sort().map((name) => {
  const { item } = JSON.parse(readFileSync(new URL(name, FOLDER)));
  return { name, item: decode(Buffer.from(item, "hex")) };
});
const RICH = SAMPLES.filter(({ name }) =>
  /^(capture|claim|source|verdict|profile)-(full|grown)/.test(name));

const nested = (depth) => (depth === 0 ? 0 : [nested(depth - 1)]);
const ODD = [
  0, 1, 4, 10, 16, 17, -1, 2 ** 53 - 1, 2n ** 53n, 2n ** 64n - 1n, true, null,
  "", "é".repeat(128), "é".repeat(129), "2023-02-29", "0000-02-29", [], map({}),
  "2024-01-01T24:00:00Z", "http://[::1]:8/", 'a/b; c="\\"";', Buffer.alloc(32),
  nested(7), nested(8), nested(9), new Map([["a", 1]]),
];
const LETTERS = ["", ..."0139aZ-_:/@[]?#;= \t\n\"\\\x7f\x85é"];

function flip(bytes) {
  const copy = Buffer.from(bytes);
  copy[below(copy.length)] ^= 1 << below(8);
  return copy;
}

/** A copy of a CBOR value with one change somewhere in it. */
function mutate(value) {
  if (oneIn(12)) {
    return pick(ODD);
  }
  if (value instanceof Map) {
    const key = oneIn(8) ? below(12) : pick([...value.keys()]) ?? 0;
    return new Map(value).set(key, oneIn(8) ? undefined : mutate(value.get(key)));
  }
  if (Array.isArray(value) && value.length > 0) {
    const at = below(value.length);
    const by = oneIn(4) ? pick([[], [value[at], value[at]]]) : [mutate(value[at])];
    return [...value.slice(0, at), ...by, ...value.slice(at + 1)];
  }
  if (typeof value === "string" && !oneIn(4)) {
    const at = below(value.length + 1);
    const text = value.slice(0, at) + pick(LETTERS) + value.slice(at + below(2));
    return oneIn(3) ? mutate(text) : text;
  }
  return value instanceof Uint8Array ? flip(value) : pick(ODD);
}

export function tamper(proof) {
  const { claim, items } = split(proof);
  const item = pick(items);
  const path = pick(items.filter((each) => !isRecord(each))) ?? item;
  const start = proof.indexOf(encode(item));
  const swap = (old, ...by) =>
    join({ claim, items: items.flatMap((each) => (each === old ? by : [each])) });
  return pick([
    () => flip(proof),
    () => proof.subarray(0, below(proof.length)),
    () => Buffer.concat([proof, Buffer.of(0)]),
    () => Buffer.from(proof).fill(0x81, start, start + 1),
    () => swap(item),
    () => swap(path),
    () => swap(item, item, item),
    () => swap(item, [item[0], null]),
    () => swap(item, item, ["x".repeat(below(18)), pick(ODD)]),
    () => swap(path, mutate(path) ?? 0),
  ])();
}

/** Signs a sample of the vectors again, with a changed payload or body. */
export function oddRecord(part, time) {
  const [envelope, body] = pick(oneIn(3) ? SAMPLES : RICH).item;
  const payload = decode(decode(envelope.subarray(1))[2]).set(5, time);
  if (part === "payload") {
    const key = 1 + below(9);
    payload.set(key, oneIn(8) ? undefined : mutate(payload.get(key)));
    return seal(KEYS[0], Object.fromEntries(payload), body).item;
  }
  const odd = oneIn(8) ? flip(body) : encode(mutate(decode(body)));
  return seal(KEYS[0], Object.fromEntries(payload.set(6, hash(odd))), odd).item;
}

/** A proof of some claim that holds these records. */
export function proofWith(items) {
  const fields = { 1: 17, 2: hash(""), 3: 1, 4: [], 5: 0 };
  const { id, item } = seal(KEYS[0], fields, Buffer.of(0));
  return join({ claim: id, items: [item, ...items] });
}
