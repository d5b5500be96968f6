// SPDX-License-Identifier: Apache-2.0
//
// The page of a pasted thread follows what the desk takes back, also in a
// partner's room and in static files. A post is signed with its origin.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import { recordOf } from "../../../web/assets/desk/core/evidence.js";
import { bodyOf } from "../../../web/assets/verify/body.js";
import { check, newLedger, scratch, startNode } from "../../driver/index.js";
import { logIn, newDesk } from "./support.js";

const type = "text/plain; charset=utf-8";
const QUOTES = ["Owls vote.", "Uma Reed flies.", "Cats bark.", "Eels sing."];
const TEXT = `${QUOTES.join("\n")}\nA secret.`;

const { ledger, node, ann } = await newDesk("Open Desk", { signoffs: 0 });
const blob = (text) => new Blob([text], { type });
const paste = () => ann.takeIn(blob(TEXT), { type });
const marksIn = (page) =>
  [...page.matchAll(/<mark[^>]*>([^<]*)/g)].map((match) => match[1]);
const marksAt = async ({ url }, id) =>
  marksIn(await (await fetch(`${url}thread/${id}/`)).text());

async function draft(original, exact) {
  const place = await ann.place(await ann.signCopy(original, blob(exact)), { exact });
  return ann.claim({ text: exact, speaker: `Speaker of ${exact.length}`, places: [place] });
}

async function publish(claim) {
  const { id } = await ann.verdict({ claim, rating: "false", rationale: "No." });
  await ann.publish(id);
}

const { id: original } = await paste();
const claims = [];

await check("a text is known again once a claim quotes it", async () => {
  assert.equal((await paste()).isInUse, false);
  for (const words of QUOTES) claims.push(await draft(original, words));
  assert.deepEqual(await paste(), { id: original, isInUse: true });
  assert.equal((await fetch(`${node.url}thread/${original}/`)).status, 404);
});

await check("the site and a partner have the published quotes", async () => {
  for (const claim of claims.slice(0, 3)) await publish(claim);
  const wanted = QUOTES.slice(0, 3);
  assert.deepEqual(await marksAt(node, original), wanted);
  assert.match(await (await fetch(`${node.url}thread/${original}/`)).text(), /Speaker of 10/);
  const partner = newLedger("partner");
  partner.run("sync", node.peer);
  partner.run("trust", "add", ledger.json("team", "show", "Open Desk").id);
  partner.run("sync", node.peer);
  const room = await startNode(partner);
  assert.deepEqual(await marksAt(room, original), wanted);
  assert.ok(!partner.hasWords("A secret") && !partner.hasWords(QUOTES[3]));
  await room.stop();
  const site = join(scratch, "site");
  ledger.run("site", site, "--url", "https://desk.example/");
  const file = join(site, "thread", original, "index.html");
  assert.deepEqual(marksIn(fs.readFileSync(file, "utf8")), wanted);
});

await check("hidden and blacked-out words leave the page", async () => {
  ledger.run("hide", claims[0], "--reason", "Asked.");
  const what = { claim: claims[1], words: ["Uma Reed"] };
  await ann.blackOut(what, await ann.planBlackout(what));
  assert.deepEqual(await marksAt(node, original), [QUOTES[2], "█████ flies."]);
});

await check("a private post's origin has no host and no times", async () => {
  const origin = {
    served_by: "forum.example", first_seen: "2026-03-14T09:00:00Z",
    edited_at: "2026-03-15T10:00:00", is_edited: true, is_translated: false,
    is_forwarded: true, attachment_count: 2,
  };
  const [thread] = await ann.captureFile(blob(TEXT), { url: "https://forum.example/" });
  async function signed(more) {
    const post = { text: QUOTES[0], ...more };
    const { capture } = await ann.place(thread, { exact: post.text, post });
    const fields = bodyOf(recordOf(await ann.record(capture))).origin;
    return fields && JSON.parse(JSON.stringify(fields));
  }
  const flags = { edited: true, forwarded: true, attachments: 2 };
  assert.deepEqual(await signed({ origin, isChat: true }), flags);
  assert.deepEqual(await signed({ origin }), {
    ...flags,
    servedBy: "forum.example",
    firstSeen: origin.first_seen,
    editedAt: "2026-03-15",
  });
  assert.equal(await signed({ origin: { attachment_count: 0 } }), undefined);
});

await check("the app learns what the command line knows of a file", async () => {
  async function read(bytes, name) {
    const id = await ann.keepOriginal(new Blob([bytes]), { name });
    const found = await ann.thread(id, { unmarked: true, or_problem: true });
    return [found.is_chat, found.posts?.length];
  }
  const chat = "27/03/2026, 21:20 - Ann: Hello.\n27/03/2026, 21:21 - Bob: Bye.\n";
  assert.deepEqual(await read(`<!doctype html>${chat.replaceAll("\n", "<p>")}`, "a.html"), [true, 2]);
  assert.deepEqual(await read(`<!doctype html><pre>${chat}</pre>`, "b.html"), [false, 1]);
  assert.deepEqual(await read(gzipSync(chat), "a.gz"), [false, undefined]);
  assert.deepEqual(await read("Dear Bob.", "a.txt"), [false, 1]);
});

await check("a long chat is read in pages", async () => {
  const count = 25_003;
  const line = (_, at) => `27/03/2026, 21:20 - Ann: Day ${at}.\n`;
  const id = await ann.keepOriginal(blob(Array.from({ length: count }, line).join("")));
  let pageCount = 0;
  const counting = await logIn(node, ann, (url, how) => {
    pageCount += String(url).endsWith("/thread");
    return fetch(url, how);
  });
  const { posts } = await counting.thread(id, { unmarked: true });
  assert.deepEqual(posts.map(({ text }) => text), Array.from({ length: count }, (_, at) => `Day ${at}.`));
  assert.equal(pageCount, 2);
});

await node.stop();
