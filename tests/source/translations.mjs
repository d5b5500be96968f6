// SPDX-License-Identifier: Apache-2.0
//
// Each language has all messages, and each plural form that it needs.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { test } from "node:test";

import { translator } from "../../web/assets/verify/view/messages.js";

const ASSETS = new URL("../../web/assets/", import.meta.url);
// Whole millions have a form of their own in French, but "other" will do.
const COUNTS = [...Array(1000).keys()];
const read = (path) => fs.readFileSync(new URL(path, ASSETS), "utf8");
const examples = JSON.parse(read("../../tests/vectors/plurals.json"));
const placeholders = (text) => [...new Set(text.match(/{.*?}/g))].sort();

/** Maps each key that a language needs to its allowed sets of placeholders. */
function neededKeys(language, english) {
  const rules = new Intl.PluralRules(language);
  const categories = COUNTS.map((count) => rules.select(count));
  const needed = new Map();
  for (const [key, text] of Object.entries(english)) {
    if (key.endsWith(".one")) continue;
    const all = placeholders(text);
    needed.set(key, [all.join()]);
    for (const category of new Set(all.includes("{count}") ? categories : [])) {
      if (category === "other") continue;
      const allowed = [all.join()];
      // "One check" is wrong where the same form serves for 21.
      if (categories.indexOf(category) === categories.lastIndexOf(category)) {
        allowed.push(all.filter((name) => name !== "{count}").join());
      }
      needed.set(`${key}.${category}`, allowed);
    }
  }
  return needed;
}

function faults(language, messages, english) {
  const needed = neededKeys(language, english);
  const keys = new Set([...needed.keys(), ...Object.keys(messages)]);
  return [...keys].flatMap((key) => {
    if (!(key in messages)) return `add ${key}`;
    if (!needed.has(key)) return `remove ${key}`;
    const allowed = needed.get(key);
    return allowed.includes(placeholders(messages[key]).join())
      ? []
      : `${key} needs the placeholders "${allowed[0]}"`;
  });
}

for (const file of fs.readdirSync(new URL("messages", ASSETS))) {
  for (const folder of ["messages", "desk/messages"]) {
    const path = `${folder}/${file}`;
    const isDesk = folder === "desk/messages";
    // The room may have a language that the desk app lacks.
    if (isDesk && !fs.existsSync(new URL(path, ASSETS))) continue;
    test(`${path} is complete`, () => {
      const english = JSON.parse(read(`${folder}/en.json`));
      const text = read(path);
      assert.deepEqual(faults(file.split(".")[0], JSON.parse(text), english), []);
    });
  }
}

// The verifier is also a package of its own, without the room's files.
test("verify/cli.json has the English sentences for problems", () => {
  const english = Object.entries(JSON.parse(read("messages/en.json")));
  assert.deepEqual(
    JSON.parse(read("verify/cli.json")),
    Object.fromEntries(english.filter(([key]) => key.startsWith("problem."))),
  );
});

test("counts choose the same forms as in C", () => {
  for (const [language, { messages, texts }] of Object.entries(examples)) {
    assert.deepEqual(faults(language, messages, examples.en.messages), []);
    const say = translator(language, messages);
    for (const [count, text] of Object.entries(texts)) {
      assert.equal(say("days", { count: Number(count) }), text);
    }
  }
});

test("English forms are not enough for Russian", () => {
  const { messages } = examples.en;
  assert.deepEqual(faults("ru", messages, messages), [
    "add days.many", 'days.one needs the placeholders "{count}"', "add days.few",
  ]);
});
