// SPDX-License-Identifier: Apache-2.0
//
// What all browser tests share: Chromium and axe-core. Start a test with run.sh
// or in_firefox.sh.
//
//   ASSAY_SHOTS  a folder for screenshots; none are taken without it
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

import { TIMEOUT_MS, scratch, source, until } from "../driver/index.js";
import { chromiumPath } from "./chromium.js";

const require = createRequire(join(source, "build/browser/"));
const firefoxPath = process.env.ASSAY_IN_FIREFOX;
const downloadsPath = join(scratch, "downloads");

function launchFirefox() {
  return require("playwright-core").firefox.launch({
    channel: "moz-firefox",
    executablePath: firefoxPath,
    downloadsPath,
  });
}

/** Starts Chromium. It reaches only the loopback, also by names in .test. */
export function launch() {
  if (firefoxPath) return launchFirefox();
  const hosts = "MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";
  return require("playwright-core").chromium.launch({
    executablePath: chromiumPath,
    args: [
      `--host-resolver-rules=${hosts}, EXCLUDE localhost`,
      "--no-proxy-server",
      "--disable-gpu",
    ],
  });
}

/** Calls start(), which begins a download, and returns the file's path. */
export async function download(page, start) {
  const folder = fs.mkdtempSync(join(scratch, "saved-"));
  if (!firefoxPath) {
    const [file] = await Promise.all([page.waitForEvent("download"), start()]);
    const path = join(folder, file.suggestedFilename());
    await file.saveAs(path);
    return path;
  }
  // Playwright misses the event in Firefox, which fills NAME.part and renames it.
  const isWhole = (name) =>
    !name.endsWith(".part") &&
    fs.statSync(join(downloadsPath, name), { throwIfNoEntry: false })?.size > 0;
  await start();
  const name = await until("the file", () => fs.readdirSync(downloadsPath).find(isWhole));
  fs.renameSync(join(downloadsPath, name), join(folder, name));
  return join(folder, name);
}

/**
 * Opens a page with storage of its own; options are playwright's for a context.
 * page.problems collects script errors and violations of the security policy.
 */
export async function newPage(browser, options = {}) {
  const viewport = { width: 1280, height: 900 };
  const context = await browser.newContext({ viewport, ...options });
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  page.problems = [];
  page.on("pageerror", (error) => page.problems.push(String(error)));
  page.on("console", (message) => {
    if (message.text().includes("Content Security Policy")) {
      page.problems.push(message.text());
    }
  });
  return page;
}

/** Fails if axe-core finds a violation of WCAG 2.2 AA, or of these rules. */
export async function axe(page, rules) {
  if (!(await page.evaluate("'axe' in window"))) {
    const file = require.resolve("axe-core/axe.min.js");
    await page.evaluate(fs.readFileSync(file, "utf8"));
  }
  const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];
  const violations = await page.evaluate(
    async (options) => (await globalThis.axe.run(options)).violations,
    { runOnly: rules ?? tags, resultTypes: ["violations"], preload: false },
  );
  const lines = violations.flatMap(({ id, nodes }) =>
    nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`),
  );
  assert.deepEqual(lines, [], `${page.url()}\n${lines.join("\n")}`);
}

/** A control has no box if a redraw replaces it while it is measured. */
export const boxOf = (control) => until("a control's box", () => control.boundingBox());

/** Fails if the page scrolls sideways. */
export async function fits(page) {
  const excess = await page.evaluate(
    "document.documentElement.scrollWidth - innerWidth",
  );
  assert.ok(excess <= 0, `${page.url()} is ${excess} px too wide.`);
}

/** Saves the whole page as NAME.png, if ASSAY_SHOTS is set. */
export async function screenshot(page, name) {
  if (process.env.ASSAY_SHOTS) {
    const path = join(process.env.ASSAY_SHOTS, `${name}.png`);
    await page.screenshot({ path, fullPage: true });
  }
}
