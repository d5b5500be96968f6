// SPDX-License-Identifier: Apache-2.0
//
//     verify_pages.mjs ROOM < PAGES
//
// Compares pages with their proofs in Chromium, with the verifier of a room. PAGES
// is a JSON list of {name, html, proof, isLie}. An honest page must pass, and a
// lie must fail.
import { readFileSync } from "node:fs";

import { launch } from "../../browser/harness.js";

/** Runs in the browser. */
async function differencesOf({ html, proof }) {
  const [{ verify }, { comparer }, { translator }] = await Promise.all(
    ["index", "view/compare", "view/messages"].map((name) => import(`/assets/verify/${name}.js`)));
  globalThis.words ??= await (await fetch("/assets/messages/en.json")).json();
  const page = new globalThis.DOMParser().parseFromString(html, "text/html");
  const bytes = Uint8Array.from(proof.match(/../g), (byte) => parseInt(byte, 16));
  const { quotes, witnessed } = (await verify(bytes)).chain;
  const { root } = page.querySelector("#check").dataset;
  const say = translator("en", globalThis.words);
  return comparer(bytes, quotes, { witnessed, say, root, language: "en", isFile: false })(
    page.querySelector("main"),
  ).map(({ code, isFailure, signed, at }) => ({ code, isFailure, signed, shown: at?.textContent }));
}

const pages = JSON.parse(readFileSync(0, "utf8"));
const browser = await launch();
const tab = await browser.newPage();
await tab.goto(process.argv[2]);
for (const page of pages) {
  const found = await tab.evaluate(differencesOf, page);
  if (page.isLie ? !found.some(({ isFailure }) => isFailure) : found.length > 0) {
    console.log(`${page.name}\t${JSON.stringify(found).slice(0, 700)}`);
    process.exitCode = 1;
  }
}
await browser.close();
