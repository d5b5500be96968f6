// SPDX-License-Identifier: Apache-2.0
//
// The card in another site's article, and the room as static files.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { extname, join } from "node:path";

import { check, scratch, serve } from "../../driver/index.js";
import { newPage, screenshot } from "../harness.js";
import { POST_URL, load } from "./newsroom.js";

// Articles have this hash in their script tags.
const EMBED_1 = "sha256-3jRTQlpYrxrC0PBhH9zm+o7leY6Iy1tCnocC41+xkVs=";
const TYPES = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
};

export async function checkCard(browser, { url, ledger, as }) {
  const page = await newPage(browser);
  const card = page.frameLocator("script + iframe");
  const verdicts = [{ key: "old", rating: "true", rationale: "Counted." }];
  const claims = [{ key: "claim", text: "The town has two piers.", verdicts }];
  const { claim, old } = load(ledger, { claims });

  await check("both snippets show the card, without cookies", async () => {
    await page.goto(`${url}claim/${claim}/`);
    const snippets = await page.locator("#embed .copy").allTextContents();
    assert.ok(snippets[1].includes(EMBED_1));
    const article = await serve((request, response) => {
      response.setHeader("Content-Type", "text/html");
      response.end(`<main style="width: 36em">${snippets.join("")}</main>`);
    });
    await page.clock.install();
    await page.goto(article);
    await card.locator("h1 .true").waitFor();
    await page.frameLocator("iframe[height]").locator("h1 .true").waitFor();
    await page.locator("script + iframe:not([style*='340px'])").waitFor();
    await screenshot(page, "article");
    assert.deepEqual(await page.context().cookies(), []);
  });
  await check("a frame that is too low still shows the card's link", async () => {
    const phone = await newPage(browser, { viewport: { width: 358, height: 120 } });
    await phone.goto(`${url}card/${claim}/`);
    const { y, height } = await phone.locator("a").boundingBox();
    assert.ok(await phone.evaluate(() => document.body.offsetHeight > 140));
    assert.ok(y + height <= 120, `The link ends at ${y + height}.`);
    await phone.close();
  });
  await check("an open card follows a correction and a hiding", async () => {
    await page.clock.pauseAt(Date.now() + 3_600_000);
    as("Harbor")(
      ...["verdict", "add", claim, "--rating=false", "--supersedes", old],
      ...["--rationale=It has three.", "--correction=We missed one."],
    );
    await page.clock.runFor(30_000);
    await card.getByText("Corrected (our error)").waitFor();
    assert.match(await card.locator("h1").textContent(), /^False/);
    ledger.run("hide", claim);
    await page.clock.runFor(30_000);
    await card.getByText("This check is not available.").waitFor();
    assert.deepEqual(page.problems, []);
  });
  await page.close();
}

function serveFile(request, response) {
  const { pathname } = new URL(request.url, "http://127.0.0.1");
  const file = join(scratch, "www", pathname.replace(/\/$/, "/index.html"));
  if (!fs.existsSync(file)) return response.writeHead(404).end("Not found");
  response.setHeader("Content-Type", TYPES[extname(file)] ?? "text/plain");
  response.setHeader("Last-Modified", fs.statSync(file).mtime.toUTCString());
  response.end(fs.readFileSync(file));
}

// The context has no routes, which would turn the browser's cache off.
async function comeBack(browser, { ledger, as }, site, folder) {
  const claims = [{ key: "claim", text: "The ferry is fast." }];
  const { claim } = load(ledger, { claims });
  const context = await browser.newContext();
  const page = await context.newPage();
  const write = (daysAgo) => {
    const file = join(folder, "claim", claim, "index.html");
    const time = new Date(Date.now() - daysAgo * 86_400_000);
    ledger.run("site", folder, "--url", site);
    if (fs.existsSync(file)) fs.utimesSync(file, time, time);
  };
  const visit = async (selector) => {
    await page.goto("about:blank");
    await page.goto(`${site}claim/${claim}/`, { waitUntil: "commit" });
    await page.locator(selector).waitFor();
  };
  write(30);
  await visit("h1");
  const verdict = ["verdict", "add", claim, "--rating=false", "--rationale=No."];
  as("Harbor")(...verdict);
  write(20);
  await visit("h1 .false");
  ledger.run("hide", claim);
  write(0);
  await visit("text=Not found");
  await context.close();
}

export async function checkStatic(page, room) {
  const { ledger, ids } = room;
  const site = `${await serve(serveFile)}checks/`;
  const folder = join(scratch, "www/checks");
  fs.mkdirSync(folder, { recursive: true });
  await check("a reader who comes back sees what has changed", () =>
    comeBack(page.context().browser(), room, site, folder),
  );
  await check("static files have every claim, and a search", async () => {
    const claims = Array.from({ length: 165 }, (_, i) => ({
      key: `pier-${i}`,
      text: `Pier ${i} is closed.`,
    }));
    const piers = Object.values(load(ledger, { claims }));
    ledger.run("site", folder, "--url", site);
    for (const id of [...piers, ids.hindi]) {
      assert.ok(fs.existsSync(join(folder, "de/claim", id, "index.html")), id);
    }
    await page.goto(site);
    await page.fill("[type=search]", `${POST_URL}?utm_source=chat`);
    await page.click(".answers a");
    await page.waitForURL(`${site}claim/${ids.arabic}/`);
    assert.ok(await page.$("[href='mailto:checks@inland.example']"));
    await page.fill("[type=search]", "cargo doubled rumour");
    await page.locator(`.answers .notice + ul a[href*=${ids.usual}]`).waitFor();
    await page.fill("[type=search]", "cargo doubled 59");
    await page.locator(".answers").getByText("No check found").waitFor();
    await page.fill("[type=search]", "CARGO doubled");
    await page.keyboard.press("Enter");
    await page.click("#found a");
    await page.waitForURL(`${site}claim/${ids.usual}/`);
  });
}
