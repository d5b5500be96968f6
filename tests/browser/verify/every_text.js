// SPDX-License-Identifier: Apache-2.0
//
// The green tick vouches for every text of the checked part.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { check, scratch, serve } from "../../driver/index.js";
import { axe, fits, newPage, screenshot } from "../harness.js";
import { changeEverything } from "./changing.js";
import { checkAt } from "./story.js";

const TYPES = {
  html: "text/html", js: "text/javascript", css: "text/css",
};

/** Serves a static site as a plain web server would. */
export const serveFolder = (folder) => serve((request, response) => {
  const path = join(folder, request.url.replace(/\/$/, "/index.html"));
  const type = TYPES[path.split(".").at(-1)] ?? "application/octet-stream";
  fs.readFile(path, (error, bytes) =>
    response.writeHead(error ? 404 : 200, { "Content-Type": type }).end(bytes));
});

export async function checkEveryText({ browser, page, node, ledger, ids }) {
  const address = (claim, root = node.url) => `${root}claim/${ids[claim]}/`;
  const folder = join(scratch, "samples");
  ledger.run("site", folder, "--url=https://harbor.example/");
  const site = await serveFolder(folder);

  const served = async (root, language, claim, at = claim) => ({
    html: await (await fetch(address(at, root + language))).text(),
    proof: [...Buffer.from(await (
      await fetch(`${root}api/v1/claims/${ids[claim]}/proof`)).arrayBuffer())],
    isFile: false,
  });
  const file = (claim, ...words) => {
    const path = join(fs.mkdtempSync(join(scratch, "file-")), "chain.html");
    ledger.run("prove", ids[claim], "--html", "-o", path, ...words);
    const html = fs.readFileSync(path, "utf8");
    const proof = Buffer.from(html.match(/;base64,([^"]*)"/)[1], "base64");
    return { html, proof: [...proof], isFile: true };
  };
  const inRoom = ["bridge", "dam", "cheap", "free", "dropped", "reported", "odd"];
  const samples = [
    ...inRoom.map((claim) => [claim, () => served(node.url, "", claim)]),
    ["a German static site", () => served(site, "de/", "bridge", "worded")],
    ["a file of an earlier wording", () => file("worded")],
    ["a German file", () => file("bridge", "--lang=de")],
    ["a file with a room", () => file("dam", "--url=https://harbor.example/")],
  ];

  // It has a page of its own, since the security policy reports each style.
  const bench = await newPage(browser);
  await bench.goto(node.url);
  for (const [name, make] of samples) {
    await check(`every change to a page fails: ${name}`, async () => {
      const { honest, count, missed } =
        await bench.evaluate(changeEverything, await make());
      assert.deepEqual(honest, []);
      assert.deepEqual(missed, []);
      assert.ok(count > 50, `Only ${count} changes were tried.`);
    });
  }
  await bench.close();

  await check("a page with every kind of text passes", async () => {
    assert.equal(await checkAt(page, address("bridge", site)), "passed");
    assert.equal(await checkAt(page, address("bridge")), "passed");
    assert.match(await page.innerText(".check-summary"), /not the history/);
    assert.match(await page.innerText("[data-step=finding]"), /Humbug/);
    assert.match(await page.innerText("main header"), /Claim corrected.*wrong speaker/s);
    assert.doesNotMatch(await page.textContent(".tree"), /excerpt/, "nothing of those copies is quoted");
    assert.equal(await page.locator(".tree > li:not(.struck)").count(), 3);
    await screenshot(page, "bridge");
    await axe(page);
    const viewport = page.viewportSize();
    await page.setViewportSize({ width: 390, height: 800 });
    await screenshot(page, "bridge-phone");
    await fits(page);
    await page.setViewportSize(viewport);
  });

  await check("nothing hints at a draft's earlier wording", async () => {
    assert.equal(await checkAt(page, address("dam")), "passed");
    assert.match(await page.textContent(".tree"), /The keeper's log/);
    const hints = new RegExp(`Tim|name out|corrected|wording|${ids.drafted}`);
    await page.reload();
    assert.doesNotMatch(await page.innerHTML(".columns > div"), hints);
    assert.equal(await page.locator("main > .notice").count(), 0);
  });

  await check("a quote that cuts a number is left open", async () => {
    assert.equal(await checkAt(page, address("cheap")), "open quotes");
    assert.match(await page.innerText("figure"), /cuts a word or number/);
  });

  await check("one desk is not called several", async () => {
    assert.equal(await checkAt(page, address("free")), "passed");
    assert.match(await page.title(), /^One desk, contradicting verdicts/);
    const { html } = await served(node.url, "", "free");
    assert.match(html, /content="One desk has given different verdicts/);
  });
}
