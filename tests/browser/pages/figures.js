// SPDX-License-Identifier: Apache-2.0
import { newPage } from "../harness.js";

/** Loads a page with an empty cache: its bytes, and when text was painted. */
export async function firstLoad(browser, url, settleMs = 0) {
  const page = await newPage(browser);
  await page.waitForTimeout(settleMs);
  await page.goto(url);
  // Playwright's own scripts must not compete with the first paint.
  await page.waitForTimeout(settleMs / 4);
  const figures = await page.waitForFunction(() => {
    const [paint] = performance.getEntriesByName("first-contentful-paint");
    const sum = (key) =>
      performance.getEntries().reduce((all, one) => all + (one[key] ?? 0), 0);
    return (
      paint && {
        bytes: sum("decodedBodySize"),
        compressed: sum("encodedBodySize"),
        paintMs: Math.round(paint.startTime),
      }
    );
  });
  return figures.jsonValue().finally(() => page.context().close());
}
