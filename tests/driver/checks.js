// SPDX-License-Identifier: Apache-2.0
//
// Named checks, and waiting for a condition.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

// Ends a wait for what never comes. A test that goes well is far from it, even
// with sanitizers on a busy machine.
export const TIMEOUT_MS = 1000 * Number(process.env.ASSAY_TEST_TIMEOUT ?? 120);

const PAUSE_FIRST_MS = 20;
const PAUSE_MAX_MS = 500;

let exitTimer;

/** Runs one named check. A failure fails the test; later checks still run. */
export async function check(name, body) {
  if (!name.includes(process.env.ASSAY_ONLY ?? "")) return;
  clearTimeout(exitTimer);
  try {
    await body();
    console.log(`ok      ${name}`);
  } catch (error) {
    console.log(`FAILED  ${name}\n${error.stack}`);
    if (error.cause) console.log("Caused by", error.cause);
    process.exitCode = 1;
  }
  // A failed check may have left a node running, which keeps the script alive.
  if (process.exitCode) exitTimer = setTimeout(() => process.exit(), TIMEOUT_MS).unref();
}

/**
 * Polls until look() gives something true, and returns that. The pauses grow,
 * since a look often starts a program.
 */
export async function until(what, look, timeoutMs = TIMEOUT_MS) {
  const deadline = performance.now() + timeoutMs;
  let pauseMs = PAUSE_FIRST_MS;
  for (;;) {
    const found = await look();
    if (found) return found;
    assert.ok(performance.now() < deadline, `Timed out waiting for ${what}.`);
    await sleep(pauseMs);
    pauseMs = Math.min(1.5 * pauseMs, PAUSE_MAX_MS);
  }
}
