// SPDX-License-Identifier: Apache-2.0
//
// The desk app doesn't publish who has shared a link.
import assert from "node:assert/strict";

import { shortLinks } from "../../../web/assets/desk/core/address.js";
import { allowFetching, check, serve } from "../../driver/index.js";
import { newDesk } from "../desk/support.js";

const site = await serve(({ url }, response) => {
  if (url.startsWith("/to/")) {
    response.writeHead(301, { Location: `${url.slice(3)}?u_code=SENDERCODE&user_id=68` });
    return response.end();
  }
  response.writeHead(url === "/shut" ? 403 : 200, { "Content-Type": "text/html" });
  response.end(`<p>The pier closes.${url === "/telling" ? " From SENDERCODE." : ""}`);
});
allowFetching("http://127.0.0.1:");
const { ann, ledger, node } = await newDesk("Harbor");
const cite = (place) => ann.claim({ text: "So.", places: [place] });
const addressOf = (claim) => ledger.json("chain", claim).claim.places[0].url;

await check("a typed address loses its sender", async () => {
  assert.equal(addressOf(await cite({ url: "https://a.example/v?igsh=SENDERCODE" })), "https://a.example/v");
});

await check("so does one in a text", async () => {
  const claim = await ann.claim({ text: "See https://youtu.be/N1?si=SENDERCODE&t=9." });
  assert.equal(ledger.json("chain", claim).claim.text, "See https://youtu.be/N1?t=9.");
});

await check("a short link gives way to the page's address", async () => {
  const capture = await ann.captureUrl(`${site}to/video`);
  assert.equal(addressOf(await cite(await ann.place(capture))), `${site}video`);
  await assert.rejects(ann.captureUrl(`${site}to/shut`), { code: "capture-failed" });
  for (const url of [`${site}to/video`, `${site}to/shut`]) {
    await assert.rejects(async () => cite({ url }), { code: "short-link" });
  }
});

await check("a short link is not published after a reload", async () => {
  const url = `${site}to/video`;
  shortLinks.clear();
  const claim = await cite({ url });
  await assert.rejects(ann.publish(claim), { code: "sender", words: url });
});

await check("a page with its sender is signed only after a warning", async () => {
  const captures = () => ledger.json("list", "captures").records.length;
  const before = captures();
  await assert.rejects(ann.captureUrl(`${site}to/telling`), { code: "sender-in-page" });
  assert.equal(captures(), before);
  await ann.captureUrl(`${site}to/telling`);
  await node.stop();
});
