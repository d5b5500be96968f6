// SPDX-License-Identifier: Apache-2.0
//
// A key that a released desk app left in a Chromium profile signs and publishes
// in today's. keep_browser.mjs wrote the subfolder browser.
//
//   stored_browser.mjs FOLDER
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { Clock, Ledger, source, startNode } from "../driver/index.js";
import { unpack } from "./keeping.js";
import { APP, helpersOf, openProfile, publish } from "./profile.mjs";

const stored = (name) => join(process.argv[2], "browser", name);
const made = JSON.parse(fs.readFileSync(stored("made.json")));
const clock = new Clock(made.time + 60 - Math.floor(Date.now() / 1000));
unpack(stored("ledger.tar.gz"), "desk");
const node = await startNode(new Ledger("desk", { env: clock.env }));
const today = await helpersOf(source);

async function publicVerdict(claim) {
  const answer = await fetch(`${node.url}api/v1/claims/${claim}/chain.json`);
  const [verdict] = (await answer.json()).verdicts;
  assert.ok(verdict.is_current && !verdict.record.state.is_log_forked);
  return verdict.record;
}

await today.step("the released app's key publishes in today's", async () => {
  const ann = await openProfile(today, unpack(stored("profile.tar.gz"), "profile"), node);
  await ann.page.clock.setSystemTime(clock.now() * 1000);
  await ann.page.goto(APP);
  const after = await publicVerdict(await publish(today, ann, "The pier has 12 lamps."));
  const before = await publicVerdict(made.claim);
  assert.equal(after.speaker.grant, before.speaker.grant);
  assert.ok(after.seq > before.seq);
});
await node.stop();
