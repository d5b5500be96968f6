// SPDX-License-Identifier: Apache-2.0
//
// Blacking out, and originals in a team that holds no drafts.
import assert from "node:assert/strict";

import {
  BAR, blackOut, contactsIn, quoteOf, wholeQuote,
} from "../../../web/assets/desk/core/blackout.js";
import { profile } from "../../../web/assets/desk/core/drafts.js";
import { say } from "../../../web/assets/desk/core/turns.js";
import { readGrant } from "../../../web/assets/desk/core/member.js";
import { asRoot } from "../../../web/assets/desk/core/team.js";
import { Wire } from "../../../web/assets/desk/core/wire.js";
import { check } from "../../driver/index.js";
import { newDesk, refuses } from "./support.js";

const spanOf = (text, words) =>
  [text.indexOf(words), text.indexOf(words) + words.length];

await check("words are blacked out everywhere, but not within words", () => {
  for (const [text, hidden, wanted] of [
    ["Ann's plan: ANN announces.", ["ann"], "#'s plan: # announces."],
    ["Ann\nLee and Lee Park", ["Ann Lee", "Lee Park"], "# and #"],
    ["Ann Lee Park", ["Lee", "Ann Lee", "Lee Park"], "#"],
    ["Call (+1) 555.", ["(+1) 555", " ", ""], "Call #."],
    ["王伟说王伟在家", ["王伟"], "#说#在家"],
    ["김민수가 말했다", ["김민수"], "#가 말했다"],
  ]) {
    assert.equal(blackOut(text, hidden), wanted.replaceAll("#", BAR));
  }
});

await check("a quote has no part of what is blacked out", () => {
  const text = "Ann Lee met Bo Park at noon. Ann Lee left.";
  const span = spanOf(text, "Lee met Bo");
  assert.deepEqual(quoteOf(text, ["Ann Lee", "Bo Park"], span), {
    prefix: "",
    exact: `${BAR} met ${BAR}`,
    suffix: ` at noon. ${BAR} left.`,
  });
});

await check("a selection grows to whole words and numbers", () => {
  for (const [text, selected, wanted] of [
    ["It cost 25 million.", "5 mill", "25 million"],
    ["It is 1,500.25 km, or so.", "500", "1,500.25"],
    ["It is unsafe.", "safe", "unsafe"],
    ["a 𞤀𞤣𞤤𞤢𞤥 b", "𞤤", "𞤀𞤣𞤤𞤢𞤥"],
    ["桥是安全的", "安全", "安全"],
  ]) {
    const span = wholeQuote(text, spanOf(text, selected));
    assert.equal(text.slice(...span), wanted);
  }
});

await check("phone numbers and mail addresses are found", () => {
  const found = (text) => contactsIn(text).map((span) => text.slice(...span));
  for (const contact of [
    "+44 7700 900123", "(555) 010-0199", "030/901820", "612 345 678",
    "+1\u00a0555\u2011010\u20110199", "٠٧٧٠٠٩٠٠١٢٣", "tel07700900123",
    "a.o'neil+x@mail.example.org", "07700900123@sms.example", "jörg@bü.example",
  ]) {
    assert.deepEqual(found(`[08:14] From ${contact}. Yes.`), [contact]);
  }
  const others = "12/03/2025 08:14, 2025-03-12, 2019–2024, 1.250.300, " +
    "25 000 000, 123456, @name";
  assert.deepEqual(found(others), []);
});

const { ledger, node, root, ann } = await newDesk("Open Desk", { signoffs: 0 });

/** The client has no function for this, and the command line lacks the key. */
async function stopHolding() {
  const { signer, grant } = ann;
  const wire = new Wire(new URL(`${node.url}desk/api/`), fetch);
  const call = wire.as(signer, grant);
  const me = await readGrant(call, grant, signer.publicKey);
  const memory = { getItem() {}, setItem() {}, removeItem() {} };
  const member = { call, memory, signer, me, seen: new Set(), hours: new Map() };
  const draft = { ...profile({}), body: { 7: false } };
  await say(await asRoot(member, root), draft);
}

await check("an original waits, though the team holds no drafts", async () => {
  await stopHolding();
  const type = "text/plain; charset=utf-8";
  const original = await ann.keepOriginal(new Blob(["<p>Bo: Hi."]), { type });
  const file = new Blob(["<p>Hi."], { type });
  const copy = await ann.signCopy(original, file, { title: "A chat" });
  const place = await ann.place(copy, { exact: "<p>Hi." });
  const claim = await ann.claim({ text: "Hi.", places: [place] });

  const waits = async (id) => (await ann.record(id)).state.is_waiting;
  const all = await Promise.all([original, copy, claim].map(waits));
  assert.deepEqual(all, [true, false, false]);
  assert.equal((await ann.captureText(copy)).original, original);
  assert.throws(() => ledger.run("list", "waiting"), { status: 1, stdout: "" });
  const page = await (await fetch(`${node.url}claim/${claim}/`)).text();
  assert.ok(page.includes("A chat") && !page.includes("Bo:"));
  await refuses("not-found", ann.signCopy(claim, file));
  await refuses("invalid", ann.signCopy(original, file, { url: "a chat" }));
});

await node.stop();
