// SPDX-License-Identifier: Apache-2.0
//
// A reader pastes a thread, and another site marks its own page with the room's
// annotations.
import assert from "node:assert/strict";
import fs from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

import { newLedger, serve, source, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";

const sample = join(source, "samples/rare-earths-thread");
const thread = fs.readFileSync(join(sample, "thread.txt"), "utf8");
const ledger = newLedger("room");
ledger.newTeam("Harbor Desk (sample)", "harbor");
ledger.newTeam("Inland Desk (sample)", "inland");
ledger.run("load", join(sample, "manifest.json"));
ledger.run("search", "ASML");
const node = await startNode(ledger);
const browser = await launch();
const page = await newPage(browser);

async function looksRight(name) {
  await axe(page);
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await fits(page);
    await screenshot(page, `${name}-${width}`);
  }
}

async function paste(text) {
  await page.goto(node.url);
  await page.getByRole("link", { name: "Check a thread or speech" }).click();
  await page.locator("textarea").fill(text);
  await page.getByRole("button", { name: "Find checks" }).click();
  await page.locator("footer:below(.post)").waitFor();
}

const beside = (words) =>
  page.locator(".marked", { hasText: words }).first().locator(".margin").innerText();

await paste("95% of US companies are not seeing a return on investment on AI.\n" +
  "It is a myth that ASML uses rare earths for magnets in its lithography machines.");
assert.match(await beside("95%"), /^Same words checked elsewhere.*Misleading/s);
assert.match(await beside("a myth"), /^Perhaps related\s+ASML uses[^\n]*$/);
await looksRight("thread-degrees");
await paste(thread);
assert.match(await beside("ASML (who"), /^Checked here\s+ASML's machines do have rare-earth magnets\s+True/);
await looksRight("thread-pasted");
assert.equal(await page.getByRole("link", { name: "Deutsch" }).count(), 0);
await page.getByRole("link", { name: /ASML uses/ }).first().click();
await page.getByRole("link", { name: "All checks of this thread" }).waitFor();
await page.goBack();
assert.match(await beside("ASML (who"), /^Checked here/);
await page.goForward();
await page.getByRole("link", { name: "All checks of this thread" }).click();
assert.match(await beside("California refused"), /Mostly false.*part of a longer claim/s);
assert.equal(await page.locator(".claims li").count(), 3);
await looksRight("thread-passages");

/** An expression whose value is a CommonJS module, with all that it needs. */
function bundled(name, from) {
  const path = createRequire(from).resolve(name);
  const code = fs.readFileSync(path, "utf8").replace(
    /require\(['"]([^'"]+)['"]\)/g, (_, other) => bundled(other, path));
  return `((module) => { let exports = module.exports; ${code}
    ; return module.exports; })({ exports: {} })`;
}

const html = "<!doctype html><meta charset=utf-8><body>" + thread.split("\n")
  .map((line) => `<p>${line.replace("US companies", "<b>US</b> companies")}</p>`).join("\n");
const forum = await serve((_, answer) => answer.end(html));
const answer = await fetch(`${node.url}api/v1/thread/annotations?url=${forum}`,
  { method: "POST", body: html, headers: { "Content-Type": "text/html" } });
assert.match(answer.headers.get("Content-Type"), /^application\/ld\+json; profile=/);
const { items } = await answer.json();
await page.goto(forum);
const library = bundled("dom-anchor-text-quote", join(source, "build/browser/package.json"));
await page.evaluate(`void (globalThis.anchor = ${library})`);
const ratings = [];
for (const { target, body } of items) {
  assert.equal(target.source, forum);
  const found = await page.evaluate(
    (selector) => String(globalThis.anchor.toRange(document.body, selector)), target.selector);
  assert.equal(found, target.selector.exact);
  if (found.startsWith("95%")) {
    ratings.push(...body.filter((it) => it.purpose === "assessing").map((it) => it.value));
  }
}
assert.ok(items.length >= 9);
assert.deepEqual(ratings.sort(), ["misleading", "mostly-false"]);
assert.deepEqual(page.problems, []);
await browser.close();
await node.stop();
