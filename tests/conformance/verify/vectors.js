// SPDX-License-Identifier: Apache-2.0
//
// The small modules against published vectors and those of our format.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { bodyOf } from "../../../web/assets/verify/body.js";
import { concat, fromHex, toHex } from "../../../web/assets/verify/bytes.js";
import { encode } from "../../../web/assets/verify/cbor-write.js";
import { decode } from "../../../web/assets/verify/cbor.js";
import { locate } from "../../../web/assets/verify/cut.js";
import { isPrimeOrder, verifySignature } from "../../../web/assets/verify/ed25519.js";
import { summaryOf } from "../../../web/assets/verify/headline.js";
import { idOf, parseId } from "../../../web/assets/verify/id.js";
import { kindName } from "../../../web/assets/verify/kinds.js";
import { textOf } from "../../../web/assets/verify/reading/reading.js";
import { openRecord } from "../../../web/assets/verify/record.js";
import { Refusal, unlessRefused } from "../../../web/assets/verify/refusal.js";
import { Point } from "../../../web/assets/verify/vendor/noble-ed25519/index.js";

const FOLDER = new URL("../../vectors/", import.meta.url);
const load = (name) => JSON.parse(readFileSync(new URL(name, FOLDER)));
const accepts = (...parts) => verifySignature(...parts.map(fromHex));

test("signatures are judged as Wycheproof says", () => {
  for (const group of load("ed25519/wycheproof_ed25519.json").testGroups) {
    for (const { msg, sig, result, tcId } of group.tests) {
      const isValid = accepts(group.publicKey.pk, msg, sig);
      assert.equal(isValid, result === "valid", `case ${tcId}`);
    }
  }
});

test("signatures that only laxer checks accept are refused", () => {
  const { public_key, message, honest, mixed } = load("ed25519/torsion.json");
  assert.ok(accepts(public_key, message, honest.signature));
  assert.ok(!accepts(public_key, message, mixed.signature));
  const one = Point.ZERO.toBytes(); // The neutral point, and the number 1.
  assert.ok(!verifySignature(one, one, concat(Point.BASE.toBytes(), one)));
});

test("a key with a part of small order is not of prime order", () => {
  const small = Point.fromBytes(new Uint8Array(32));
  assert.ok(isPrimeOrder(Point.BASE.toBytes()));
  assert.ok(!isPrimeOrder(small.toBytes()));
  assert.ok(!isPrimeOrder(Point.BASE.add(small).toBytes()));
});

test("the examples of RFC 8949 are refused or written back the same", () => {
  const read = load("cbor/appendix_a.json")
    .map(({ hex }) => [hex, unlessRefused(() => decode(fromHex(hex)))])
    .filter(([, value]) => value !== undefined);
  assert.equal(read.length, 37);
  read.forEach(([hex, value]) => assert.equal(toHex(encode(value)), hex));
});

test("other spellings, endless counts and deep nesting are refused", () => {
  const wrong = ["1817", "0000", "a201000100", "61ff", "6100", "9affffffff"];
  for (const hex of [...wrong, "81".repeat(100000)]) {
    assert.throws(() => decode(fromHex(hex)), Refusal);
  }
});

test("records of every kind have their ids and can be read", () => {
  for (const name of readdirSync(new URL("records/", FOLDER))) {
    const vector = load(`records/${name}`);
    const record = openRecord(...decode(fromHex(vector.item)));
    assert.equal(idOf(record), vector.text);
    assert.equal(parseId(vector.text.toUpperCase()).hex, vector.id);
    assert.throws(() => parseId(`x${vector.text}`), /typo/);
    assert.equal(kindName(record.kind), vector.kind);
    assert.ok(bodyOf(record), name);
  }
});

test("headlines count desks and contradictions as the examples say", () => {
  for (const { verdicts, desks, contradicts } of load("headlines.json")) {
    const voices = verdicts.map(([team, rating, origin = team]) => (
      { team, rating, origin }
    ));
    assert.deepEqual(summaryOf(voices), { desks, contradicts }, `${verdicts}`);
  }
});

test("quotes cut words and numbers as the examples say", () => {
  for (const [prefix, exact, suffix, isCut] of load("cuts.json")) {
    const text = prefix + exact + suffix;
    assert.equal(locate(text, { prefix, exact, suffix }).isCut, isCut, text);
  }
});

test("a character reference may have any number of digits", () => {
  const page = `&#${"0".repeat(400)}65;&#x${"f".repeat(400)};`;
  assert.equal(textOf("text/html", page), "A\ufffd");
});
