// SPDX-License-Identifier: Apache-2.0
//
// What needs no browser: the message files, and the difference of two texts.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { difference } from "../../../web/assets/desk/show/difference.js";
import { check, source } from "../harness.js";
import { messagesOf } from "./person.js";

const en = messagesOf("desk/messages", "en");

await check("every error of the API has a message", () => {
  const page = fs.readFileSync(join(source, "docs/engineers/desk-api.md"), "utf8");
  const table = page.split("### Errors")[1].split("\n#")[0];
  const codes = table.match(/^\|.*?\|/gm).join().match(/(?<=`)[a-z-]+(?=`)/g);
  assert.deepEqual(codes.filter((code) => !en[`error.${code}`]), []);
});

await check("a difference holds both texts, and marks only what changed", () => {
  assert.deepEqual(difference("It is not 5 km long", "It is 5 miles long"), [
    ["same", "It is "], ["del", "not "], ["same", "5 "], ["del", "km "],
    ["ins", "miles "], ["same", "long"],
  ]);
  const texts = ["", " a", "a b a", "b a\n\nb", "桥是安全的"];
  texts.push("x ".repeat(2100), "y ".repeat(2100));
  for (const pair of texts.flatMap((a) => texts.map((b) => [a, b]))) {
    const pieces = difference(...pair);
    const without = (left) =>
      pieces.map(([kind, text]) => (kind === left ? "" : text)).join("");
    assert.deepEqual([without("ins"), without("del")], pair);
  }
});
