// SPDX-License-Identifier: Apache-2.0
//
// What all browser tests share: Chromium, axe-core, ledgers and nodes. Start a
// test with run.sh or in_firefox.sh. Nodes and folders are gone when it ends.
//
//   ASSAY_BIN, ASSAYD_BIN  the programs; by default those of build/debug
//   ASSAY_SHOTS            a folder for screenshots; none are taken without it
//   ASSAY_ONLY             runs only the checks whose names contain this text
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";

import { chromiumPath } from "./chromium.js";

export const source = fileURLToPath(new URL("../../", import.meta.url));
export const scratch = fs.mkdtempSync(join(tmpdir(), "assay-"));

const PATIENCE_MS = 60_000;
const require = createRequire(join(source, "build/browser/"));
export const assay =
  process.env.ASSAY_BIN ?? join(source, "build/debug/cli/assay");
const assayd =
  process.env.ASSAYD_BIN ?? join(source, "build/debug/node/assayd");
const firefoxPath = process.env.ASSAY_IN_FIREFOX;
const downloadsPath = join(scratch, "downloads");
const running = new Set();

const ledgers = [];

/** Whatever a story has done, it left nothing that a backup would miss. */
function checkContents(folder) {
  const words = ["--ledger", folder, "check", "--json"];
  const { unlisted } = JSON.parse(String(spawnSync(assay, words).stdout) || "{}");
  if (unlisted?.length) {
    console.log(`FAILED  ${folder} has ${unlisted}; see store/contents.h`);
    process.exitCode = 1;
  }
}

process.on("exit", () => {
  running.forEach((child) => child.kill("SIGKILL"));
  ledgers.forEach(checkContents);
  fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
});
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.on(signal, () => process.exit(1));
}

/** Runs one named check. A failure fails the test; later checks still run. */
export async function check(name, body) {
  if (!name.includes(process.env.ASSAY_ONLY ?? "")) return;
  try {
    await body();
    console.log(`ok      ${name}`);
  } catch (error) {
    console.log(`FAILED  ${name}\n${error.stack}`);
    process.exitCode = 1;
  }
}

/** Polls until ask() gives something true, and returns that. */
export async function until(what, ask) {
  const end = Date.now() + PATIENCE_MS;
  for (;;) {
    const answer = await ask();
    if (answer) return answer;
    assert.ok(Date.now() < end, `Timed out waiting for ${what}.`);
    await setTimeout(25);
  }
}

/** Makes a ledger. Its run("claim", "add", ...) returns what assay prints. */
export function makeLedger(name, program = assay) {
  const folder = join(scratch, name);
  const run = (...words) =>
    execFileSync(program, ["--ledger", folder, ...words], {
      cwd: scratch,
      encoding: "utf8",
      stdio: ["ignore", "pipe", "pipe"],
    }).trim();
  run("init");
  ledgers.push(folder);
  return { folder, run, json: (...all) => JSON.parse(run(...all, "--json")) };
}

/** Starts a web server, answer(request, response), and returns its address. */
export async function serve(answer) {
  const server = createServer(answer).listen(0, "127.0.0.1");
  await once(server, "listening");
  return `http://127.0.0.1:${server.unref().address().port}/`;
}

/**
 * Starts a node that serves the ledger's room. `config` follows the listen
 * line of [http] and may open other sections; `args` go to assayd. `log` is
 * a descriptor for its log, and `env` its environment. Give an
 * earlier node's `port` to restart it. Returns url, pid, port, peer, stop()
 * and kill().
 */
export async function startNode(ledger, options = {}) {
  const { config = "", args = [], port, program = assayd, env, log = 2 } = options;
  const listen = `127.0.0.1:${port ?? 0}`;
  const configFile = `${ledger.folder}.conf`;
  const readyFile = `${ledger.folder}.ready`;
  fs.writeFileSync(configFile, `[http]\nlisten=${listen}\n${config}\n`);
  fs.rmSync(readyFile, { force: true });
  const words = [
    ...["--config", configFile, "--ledger", ledger.folder, "--log", "warn"],
    ...["--listen", "127.0.0.1:0", "--ready-file", readyFile, ...args],
  ];
  const child = spawn(program, words, { stdio: ["ignore", 1, log], env });
  const ended = once(child, "exit").finally(() => running.delete(child));
  running.add(child);
  const ready = await until("the node", () => {
    assert.ok(running.has(child), "assayd ended before it was ready.");
    return fs.existsSync(readyFile) && fs.readFileSync(readyFile, "utf8");
  });
  // Otherwise each later check would wait for its timeout.
  child.on("exit", (code) => assert.ok(!code, `assayd exited with ${code}.`));
  const field = (key) => ready.match(new RegExp(`^${key}\\W+(.*)`, "m"))[1];
  return {
    url: `http://${field("http")}/`,
    pid: child.pid,
    port: Number(field("http").split(":")[1]),
    peer: `${field("node")}@${field("listen")}`,
    async stop() {
      child.kill("SIGTERM");
      assert.deepEqual(await ended, [0, null], "assayd did not end cleanly.");
    },
    async kill() {
      child.kill("SIGKILL");
      await ended;
    },
  };
}

/** Starts a node that knows its own address, as `assay host invite` needs. */
export async function startHost(ledger) {
  const { url, port, stop } = await startNode(ledger);
  await stop();
  return startNode(ledger, { config: `url=${url}`, port });
}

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
  context.setDefaultTimeout(PATIENCE_MS);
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
