// SPDX-License-Identifier: Apache-2.0
//
// The keys of the desk app in WebKitGTK, which shares its engine with Safari.
// Playwright can't drive Debian's build, so this speaks WebDriver. It runs in a
// network namespace without a way out.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";

import { freePort } from "../../driver/http.js";
import { check, newLedger, startNode, until } from "../../driver/index.js";
import { scratch, startProgram } from "../../driver/programs.js";

const [DRIVER, SCREEN] = ["/usr/bin/WebKitWebDriver", "/usr/bin/Xvfb"];
if (![DRIVER, SCREEN].every(existsSync)) {
  console.log("Install the packages webkit2gtk-driver and xvfb.");
  process.exit(process.env.CI === "true" ? 1 : 77);
}

const screen = startProgram(SCREEN, ["-displayfd", "1", "-nolisten", "unix"], {
  stdio: ["ignore", "pipe", "inherit"],
});
const [display] = await once(screen.stdout, "data");
const port = await freePort();
startProgram(DRIVER, [`--port=${port}`], {
  stdio: ["ignore", "inherit", "inherit"],
  env: { PATH: process.env.PATH, HOME: scratch, DISPLAY: `:${parseInt(display)}` },
});

class DriverError extends Error {}

async function call(path, body, method = "POST") {
  const url = `http://127.0.0.1:${port}/${path}`;
  const answer = await fetch(url, { method, body: JSON.stringify(body) });
  const { value } = await answer.json();
  if (!answer.ok) throw new DriverError(JSON.stringify(value));
  return value;
}

await until("the driver", () => call("status", undefined, "GET").catch(() => false));
let session;
const run = (script, ...args) => call(`${session}/execute/sync`, { script, args });

/** Fills in the form that has these fields, and sends it. */
const send = (values) =>
  until(`the fields ${Object.keys(values)}`, () => run(`
    let field;
    for (const [name, value] of Object.entries(arguments[0])) {
      field = document.querySelector("form [name=" + name + "]");
      if (!field) return false;
      field.value = value;
    }
    field.form.requestSubmit();
    return true;`, values));

const reads = (text) =>
  until(text, () => run("return document.body.innerText.includes(arguments[0])", text));

async function foundAndSign(name) {
  const ledger = newLedger(name);
  const node = await startNode(ledger);
  session = `session/${(await call("session", { capabilities: {} })).sessionId}`;
  await call(`${session}/url`, { url: `${node.url}desk/#token=${ledger.run("desk", "code")}` });
  await send({ desk: "Harbor Desk", name: "Ann Lee" });
  await reads("Harbor Desk is ready.");
  await call(`${session}/url`, { url: `${node.url}desk/?again#settings` });
  await reads("Edit the desk");
  await run(`[...document.querySelectorAll("button")]
    .find((it) => it.textContent.startsWith("Edit the desk")).click()`);
  await send({ contact: "Box 7" });
  await reads("Box 7");
  assert.ok(ledger.json("verify", "--all").is_good);
  await node.stop();
}

/** The page's text, or why the driver has none. */
const pageText = () => run("return document.body.innerText").catch(String);

await check("a desk is founded, and its keys sign after a reload", async () => {
  try {
    await foundAndSign("harbor");
  } catch (error) {
    // In rare runs WebKit's page process dies. A second death fails the test.
    const hasDied = error instanceof DriverError && /invalid session id/.test(await pageText());
    if (!hasDied) throw error;
    console.log("WebKit crashed, so the test begins again.");
    await foundAndSign("again");
  }
});

if (process.exitCode) console.log(await pageText());
await call(session, undefined, "DELETE");
process.exit();
