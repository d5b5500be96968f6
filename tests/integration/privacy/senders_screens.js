// SPDX-License-Identifier: Apache-2.0
//
// The desk app's screens say that a link's sender is left out.
import assert from "node:assert/strict";

import { Person } from "../../browser/desk/person.js";
import { create, startCheck, startDesk, step, takeIn } from "../../browser/desk/world.js";
import { launch } from "../../browser/harness.js";
import { allowFetching, serve } from "../../driver/index.js";

const site = await serve(({ url }, response) => {
  if (url.startsWith("/to/")) {
    response.writeHead(301, { Location: `${url.slice(3)}?igsi=SENDERCODE` });
    return response.end();
  }
  response.writeHead(200, { "Content-Type": "text/html" });
  response.end(`<p>The pier closes.${url === "/telling" ? " From SENDERCODE." : ""}`);
});
allowFetching("http://127.0.0.1:");
const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");

await step("a short link that is taken in is told of", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await takeIn(ann, `${site}to/video`);
  await ann.sees("sender.left-out");
  await ann.fill({ "quote.claim": "The pier closes." });
  const claim = await startCheck(ann);
  assert.equal(harbor.ledger.json("chain", claim).claim.places[0].url, `${site}video`);
});

await step("a source's form tells of a sender, and warns of a page that has one", async () => {
  await ann.fill({ "source.url": "https://a.example/v?igsh=SENDERCODE" });
  await ann.sees("sender.left-out");
  await ann.fill({ "source.url": `${site}to/telling` });
  await ann.press("source.supports");
  await ann.sees("error.sender-in-page");
});

await browser.close();
await harbor.node.stop();
