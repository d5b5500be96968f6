// SPDX-License-Identifier: Apache-2.0
//
// A check's link, pasted into WordPress, becomes the live card.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { extname, join } from "node:path";

import { fits, launch, newPage, screenshot } from "../harness.js";
import { check, newLedger, scratch, serve, startNode, until } from "../../driver/index.js";
import { pasted, startWordPress } from "./wordpress.js";

const CLAIM = "The new ferry has cut the crossing to 20 minutes, runs all " +
  "night, takes bicycles for free and has cost the town nothing, because the " +
  "shipyard gave it away to make up for the delays with the old one.";
// WordPress makes no frame lower than this.
const HEIGHT_MIN = 200;

const starting = Promise.all([startWordPress(), launch()]);
const ledger = newLedger("harbor");
ledger.run("key", "new", "--name=ann", "--no-passphrase");
ledger.run("team", "found", "--hold=no", "--name=Harbor", "--as=ann", "--no-passphrase");
const claim = ledger.run("claim", "add", "--text", CLAIM);
const judge = (...words) =>
  ledger.run("verdict", "add", claim, "--rationale=We timed it.", ...words);
const verdict = judge("--rating=true");
const node = await startNode(ledger);
const [site, browser] = await starting;

const page = await newPage(browser);
const frame = page.locator("iframe[sandbox=allow-scripts]");
const card = page.frameLocator("iframe");
const embedding = (url) =>
  site.publish({ title: "The ferry", content: pasted(url) });

async function showsWholeCard() {
  await until("the card's height", async () => {
    const { height } = await frame.boundingBox();
    const needed = (await card.locator("body").boundingBox()).height;
    const spare = height - Math.max(needed, HEIGHT_MIN);
    return (await frame.getAttribute("style")) === null &&
      spare >= 0 && spare <= 2;
  });
  await fits(page);
  assert.ok(await page.locator("blockquote").isHidden());
}

async function leadsTo(url) {
  await card.locator("a").click();
  await page.waitForURL(url);
}

await check("the site has what a desk's site has", async () => {
  const article = await site.publish({
    title: "Two piers?", content: "No.", claim: "Two piers.", rating: "True",
  });
  await site.change(article, { rating: "False" });
  const read = async (url) => (await fetch(new URL(url, site.url))).text();
  assert.match(article.url, /\/\d{4}\/\d\d\/two-piers\/$/);
  assert.match(await read(article.url), /"Two piers.".*"alternateName":"False"/);
  assert.match(await read("wp-sitemap.xml"), /wp-sitemap-posts-post-1.xml/);
  assert.ok((await read("feed/")).includes(article.url));
  assert.equal(JSON.parse(await read("wp-json/wp/v2/posts"))[0].link, article.url);
});

const link = `${node.url}claim/${claim}/`;
const article = await embedding(link);

for (const width of [1280, 390]) {
  await check(`the card fits at ${width} px, and leads to the check`, async () => {
    await page.setViewportSize({ width, height: 900 });
    await page.goto(article.url);
    await card.locator("h1 .true").waitFor();
    await showsWholeCard();
    await screenshot(page, `wordpress-${width}`);
    await leadsTo(link);
  });
}

await check("static files give a card, also after they have moved", async () => {
  const types = { ".css": "text/css", ".js": "text/javascript" };
  const folder = join(scratch, "www");
  const answer = ({ url }, response) => {
    const file = join(folder, url.split("?")[0].replace(/\/$/, "/index.html"));
    if (!fs.existsSync(file)) return response.writeHead(404).end();
    response.setHeader("Content-Type", types[extname(file)] ?? "text/html");
    response.end(fs.readFileSync(file));
  };
  let moved = "";
  const first = await serve((request, response) =>
    moved
      ? response.writeHead(301, { Location: moved + request.url.slice(1) }).end()
      : answer(request, response));
  ledger.run("site", folder, "--url", first);
  await page.goto((await embedding(`${first}de/claim/${claim}/`)).url);
  await card.locator("html[lang=de] h1 .true").waitFor();
  await showsWholeCard();
  moved = await serve(answer);
  await page.reload();
  await showsWholeCard();
  await leadsTo(`${moved}de/claim/${claim}/`);
});

await check("a correction reaches the open article", async () => {
  await page.clock.install();
  await page.goto(article.url);
  await showsWholeCard();
  judge("--rating=false", "--supersedes", verdict, "--correction=It takes 35.");
  await page.clock.fastForward(30_000);
  await card.getByText("Corrected (our error)").waitFor();
  await card.locator("h1 .false").waitFor();
  await showsWholeCard();
  assert.deepEqual(page.problems, []);
});

await browser.close();
await node.stop();
