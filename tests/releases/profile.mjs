// SPDX-License-Identifier: Apache-2.0
//
// What keep_browser.mjs and stored_browser.mjs share. Each drives its app with the
// helpers of that app's version.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";

import { chromiumPath } from "../browser/chromium.js";
import { source } from "../driver/index.js";

const require = createRequire(join(source, "build/browser/"));

// A browser keeps keys by address, so this one leads to the node's port, whichever it is.
export const APP = "http://localhost:8420/desk/";

export async function helpersOf(tree) {
  const load = (file) => import(join(tree, "tests/browser", file));
  const files = ["harness.js", "desk/person.js", "desk/world.js"];
  return Object.assign({}, ...(await Promise.all(files.map(load))));
}

export function openProfile({ Person }, folder, node) {
  const { chromium } = require("playwright-core");
  const newContext = (options) =>
    chromium.launchPersistentContext(folder, {
      ...options,
      executablePath: chromiumPath,
      args: [
        `--host-resolver-rules=MAP localhost 127.0.0.1:${node.port}, MAP * ~NOTFOUND`,
        "--no-proxy-server",
        "--disable-gpu",
      ],
    });
  return Person.arrive({ newContext }, "Ann Lee");
}

export async function publish({ takeIn, startCheck, rate }, ann, text) {
  await ann.sees("today.title");
  await takeIn(ann, text);
  const claim = await startCheck(ann);
  await rate(ann, "true");
  await ann.fill({ "judge.reasons": "We counted them." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.sees("share");
  assert.deepEqual(ann.page.problems, []);
  await ann.page.context().close();
  return claim;
}
