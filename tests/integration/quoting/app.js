// SPDX-License-Identifier: Apache-2.0
//
// The desk app shows a page's markup, and signs the rule that a quote needs.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";

import { contactsIn } from "../../../web/assets/desk/core/blackout.js";
import { rootOf } from "../../../web/assets/verify/merkle.js";
import { finderFor } from "../../../web/assets/verify/reading/sighting.js";
import { allowFetching, check } from "../../driver/index.js";
import { newDesk, servePage } from "../desk/support.js";

const page = await servePage(`<p><s>The fine is 900 euros.</s><p>The fine is 60 euros.
  <p>It held 10<sup>6</sup> germs. The beach is closed.`);
const styled = await servePage(`<style>b{text-decoration:line-through}i{display:none}</style>
  <p><b>It is free.</b><p>It runs. <i>It sank.</i>`);
const consent = await servePage("<p>We use cookies.<form><button>Accept</button></form>");
const struck = (text) => text.replace(/\S/g, "$&\u0336");
allowFetching("http://127.0.0.1:");
const { ann, ledger, node } = await newDesk("Harbor");

await check("each quote is found by the rule that it names", async () => {
  const capture = await ann.captureUrl(page.url);
  const { lines } = await ann.captureText(capture);
  assert.deepEqual(lines, [
    struck("The fine is 900 euros."), "The fine is 60 euros.", "It held 10⁶ germs. The beach is closed.",
  ]);
  const quotes = [[lines[0], 3], [lines[1], 1], ["10⁶ germs", 3], ["The beach is closed.", 3]];
  for (const [exact, rule] of quotes) {
    const claim = await ann.claim({ text: "So.", places: [await ann.place(capture, { exact })] });
    const [place] = ledger.json("chain", claim).claim.places;
    assert.deepEqual([place.text_quote, place.text_rule, place.state], [exact, rule, "found"]);
  }
});

await check("the verifier gives an old quote's context with its strokes", async () => {
  const [old, now] = ["The fine is 900 euros.", "It is now 60 euros."];
  const find = finderFor("text/html", Buffer.from(`<p><s>${old}</s> ${now}<p>Pay soon.`));
  const root = rootOf(`${old} ${now}\nPay soon.`);
  const contextOf = (exact) => find({ textQuote: { rule: 1, root, exact } }).context;
  assert.equal(contextOf(old), `${struck(old)} ${now}\nPay soon.`);
  assert.equal(contextOf("Pay soon."), "Pay soon.");
});

await check("the app refuses a quote that a PDF doesn't show so", async () => {
  const program = 'from pages import *; print(pdf_of([*rows(), "72 682.5 45 0.6 re f"]), end="")';
  const pdf = execFileSync("python3", ["-B", "-c", program], { cwd: new URL(".", import.meta.url) });
  const [capture] = await ann.captureFile(new Blob([pdf], { type: "application/pdf" }));
  await assert.rejects(ann.place(capture, { exact: "37,500.00 ROTH, IDA" }), { code: "quote-across-rows" });
  await assert.rejects(ann.place(capture, { exact: "BERG, TOM" }), { code: "quote-covered" });
  const { exact, prefix, page: number } = await ann.place(capture, { exact: "ROTH, IDA" });
  assert.deepEqual([exact, prefix, number], ["ROTH, IDA", undefined, 1]);
});

await check("the app refuses what a page's styles change, also in a copy", async () => {
  const capture = await ann.captureUrl(styled.url);
  assert.deepEqual((await ann.captureText(capture)).shown, [struck("It is free."), "It runs."]);
  await assert.rejects(ann.place(capture, { exact: "It is free." }), { code: "quote-differs" });
  await assert.rejects(ann.place(capture, { exact: "It sank." }), { code: "quote-hidden" });
  const copy = await ann.signCopy(capture, new Blob(["It sank."], { type: "text/plain" }), {});
  await assert.rejects(ann.place(copy, { exact: "It sank." }), { code: "quote-hidden" });
  assert.equal((await ann.place(capture, { exact: "It runs." })).exact, "It runs.");
});

await check("the app points out a struck-out phone number or mail address", async () => {
  const contacts = ["07700 900456", "ann.lee@mail.example"].map(struck);
  const text = `😀 ${struck("No.")} Call ~${contacts[0]}~ or write to ~${contacts[1]}~ now.`;
  assert.deepEqual(contactsIn(text).map((span) => text.slice(...span)), contacts);
});

await check("a page that asks for consent is warned of", async () => {
  assert.equal((await ann.captureText(await ann.captureUrl(consent.url))).warning, "consent");
  await node.stop();
});
