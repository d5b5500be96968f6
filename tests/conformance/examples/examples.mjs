// SPDX-License-Identifier: Apache-2.0
//
// The examples of test_examples.c, for the JavaScript.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { formsIn } from "../../../web/assets/desk/core/alike.js";
import { blackOut, contactsIn, wholeQuote } from "../../../web/assets/desk/core/blackout.js";
import { url } from "../../../web/assets/desk/core/input.js";
import { dropSenders } from "../../../web/assets/desk/core/senders.js";
import { decode } from "../../../web/assets/verify/cbor.js";
import { KIND, RATINGS, RATING_SIDES } from "../../../web/assets/verify/kinds.js";
import { findInPassage, readPassage } from "../../../web/assets/verify/quotes.js";
import { Refusal } from "../../../web/assets/verify/refusal.js";
import { obstacleOf } from "../../../web/assets/verify/rules/minor-edit.js";

const at = (path) => new URL(`../../../${path}`, import.meta.url);
const load = (path) => JSON.parse(readFileSync(at(path)));
const urls = load("tests/vectors/urls.json");

test("addresses are cleaned or refused", () => {
  for (const [typed, cleaned] of urls.cleaned) {
    assert.equal(url("url", typed), cleaned);
  }
  for (const [typed] of urls.refused) {
    assert.throws(() => url("url", typed), /missing or wrong/, typed);
  }
});

test("the addresses in a text are cleaned", () => {
  for (const [typed, cleaned] of urls.texts) assert.equal(dropSenders(typed, true), cleaned);
});

test("addresses are the same page", async () => {
  // Node would not take a file of that folder for a module.
  const source = readFileSync(at("web/assets/pages/address.js"), "utf8")
    .replace("../desk/", at("web/assets/desk/"));
  const { pageKey, placeFilter } =
    await import(`data:text/javascript,${encodeURIComponent(source)}`);
  const posts = ["", "#post-11", "#p12"].map((to) => `https://a.example/${to}`);
  const found = (to) => posts.filter(placeFilter(posts[0] + to));
  assert.deepEqual(
    ["#post-12", "#post-13", "#4711", "#top", "#2", ""].map(found),
    [[posts[2]], [], [], posts, posts, posts],
  );
  for (const [a, b] of urls.shared) assert.equal(pageKey(a), pageKey(b), a);
  for (const [a, page] of urls.compared) {
    for (const [b, other] of urls.compared) {
      assert.equal(pageKey(a) === pageKey(b), page === other, `${a} and ${b}`);
    }
  }
});

test("ratings have their order, sides and words", () => {
  const { ratings } = load("tests/vectors/ratings.json");
  assert.deepEqual(Object.entries(RATING_SIDES), ratings);
  for (const file of readdirSync(at("web/assets/messages"))) {
    const words = load(`web/assets/messages/${file}`);
    for (const name of RATINGS) {
      assert.ok(words[`rating.${name}`] && words[`rated.${name}`], file + name);
    }
  }
});

test("private details are found and become bars", () => {
  const { phones, bars, forms } = load("tests/vectors/private.json");
  for (const [text, sort] of phones) {
    assert.equal(contactsIn(text).length > 0, sort === "phone", text);
  }
  for (const [words, text, barred] of bars) {
    assert.equal(blackOut(text, [words]), barred);
  }
  for (const [name, text, found] of forms) {
    assert.equal(formsIn(text, [name]).join("|"), found);
  }
});

test("a copy has more than a quote that cuts a word or number", () => {
  for (const [prefix, exact, suffix] of load("tests/vectors/cuts.json").filter((it) => it[3])) {
    const [start, end] = wholeQuote(prefix + exact + suffix, [prefix.length, prefix.length + exact.length]);
    assert.ok(end - start > exact.length, exact);
  }
});

test("a changed rating, speaker or number is never minor", () => {
  const { numbers, ...edits } = load("tests/vectors/minor_edits.json");
  for (const [then, now, sort] of numbers) {
    const field = obstacleOf(KIND.claim, { text: now }, { text: then });
    assert.equal(field ? "changed" : "same", sort, now);
  }
  for (const kind of ["claim", "verdict"]) {
    for (const { then, now, obstacle } of edits[kind]) {
      assert.equal(obstacleOf(KIND[kind], now, then), obstacle, JSON.stringify(now));
    }
  }
});

test("passages show their quotes", () => {
  const { passages } = load("tests/vectors/passages.json");
  for (const { name, state, item, ...textQuote } of passages) {
    const bytes = new Uint8Array(Buffer.from(item, "hex"));
    if (state === "refused") {
      assert.throws(() => readPassage(decode(bytes)), Refusal, name);
    } else {
      const found = findInPassage({ textQuote }, readPassage(decode(bytes)));
      assert.equal(found.state, state, name);
    }
  }
});
