// SPDX-License-Identifier: Apache-2.0
//
// Finds Chromium, or ends the test as skipped.
import { existsSync } from "node:fs";

// The same engine as /usr/bin/chromium, without the cost of a window's frame.
export const chromiumPath =
  process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell";

if (!existsSync(chromiumPath)) {
  console.log(`${chromiumPath} is missing. Install it, or set CHROMIUM.`);
  process.exit(process.env.CI === "true" ? 1 : 77);
}
