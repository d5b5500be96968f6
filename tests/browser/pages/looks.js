// SPDX-License-Identifier: Apache-2.0
//
// Every page at both sizes, dark, in print, by keyboard, and with hostile text.
import assert from "node:assert/strict";

import { check } from "../../driver/index.js";
import { axe, fits, screenshot } from "../harness.js";
import { MARKUP, addHostile } from "./newsroom.js";

const WIDE = { width: 1280, height: 900 };
const NARROW = { width: 320, height: 640 };

async function lookAt(page, name, path) {
  await page.setViewportSize(WIDE);
  await page.emulateMedia({ colorScheme: "light" });
  await page.goto(path);
  await screenshot(page, name);
  await axe(page);
  await page.setViewportSize(NARROW);
  await page.emulateMedia({ colorScheme: "dark" });
  await screenshot(page, `${name}-320`);
  await page.$$eval("details", (all) => all.map((one) => (one.open = true)));
  await fits(page);
  await axe(page, ["color-contrast", "target-size", "label", "heading-order"]);
}

async function tabTo(page, selector) {
  for (let i = 0; i < 100; i++) {
    await page.keyboard.press("Tab");
    if (await page.locator(`${selector}:focus-visible`).count()) return;
  }
  assert.fail(`Tab does not reach ${selector}.`);
}

async function useKeyboard(page, { url, ids }) {
  await page.goto("");
  await tabTo(page, "[type=search]");
  await page.keyboard.type("lithogr");
  await page.locator(".answers mark").first().waitFor();
  await screenshot(page, "typing");
  assert.match(await page.textContent("[role=status]"), /Results shown: \d/);
  await page.keyboard.press("Escape");
  assert.ok(await page.isHidden(".answers"));
  await page.keyboard.type("aphy magnets");
  await page.locator(".answers").waitFor();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.waitForURL(`claim/${ids["asml-magnets"]}/`);
  await tabTo(page, "#cite summary");
  await page.keyboard.press("Enter");
  await tabTo(page, "#cite button");
  await page.keyboard.press("Enter");
  await page.getByText("Copied").waitFor();
  const copied = await page.evaluate("navigator.clipboard.readText()");
  assert.match(copied, /^Harbor Desk .* True \(Harbor Desk \(sample\)\) – Claim: ASML/);
  assert.ok(copied.endsWith(`${url}claim/${ids["asml-magnets"]}/`));
}

export async function checkLooks(page, room) {
  const { ids } = room;
  const paths = {
    front: "",
    claim: `claim/${ids["ai-roi-95"]}/`,
    german: `de/claim/${ids.usual}/`,
    arabic: `claim/${ids.arabic}/`,
    picture: `claim/${ids.post}/`,
    team: `team/${ids.Coast}/`,
    search: "search/?q=generative",
    list: `team/${ids.Inland}/checks/`,
    report: `claim/${ids.hindi}/report/`,
    saved: `saved/${ids.thread}/`,
    card: `card/${ids["ai-roi-95"]}/`,
    operator: room.ledger.run("open", "--operator", "--no-browser"),
    missing: "nothing/",
  };
  for (const [name, path] of Object.entries(paths)) {
    await check(`accessible: ${name}`, () => lookAt(page, name, path));
  }
  await check("a phone clips no hint or filter, in any language", async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    for (const folder of ["", "ar/", "de/", "es/", "fr/", "pt/"]) {
      await page.goto(`${folder}search/?q=generative`);
      const clipped = await page.$$eval("[type=search], select:not([name=team])", (all) =>
        all.filter((field) => {
          const copy = field.cloneNode(true);
          copy.style.cssText = "position: absolute; width: auto; field-sizing: content";
          copy.value = field.placeholder ?? field.value;
          field.after(copy);
          return copy.offsetWidth > field.offsetWidth + 1;
        }).map((field) => field.name));
      assert.deepEqual(clipped, [], folder);
    }
  });
  await page.setViewportSize(WIDE);
  await check("print is dark on white, without controls", async () => {
    await page.emulateMedia({ media: "print", colorScheme: "dark" });
    await page.goto(paths.claim);
    await screenshot(page, "print");
    const color = await page.evaluate("getComputedStyle(document.body).color");
    assert.equal(color, "rgb(27, 26, 23)");
    assert.equal(await page.locator(":is(button, summary):visible").count(), 0);
    assert.equal(await page.locator("article:visible").count(), 3, "the earlier version is folded");
  });
  await page.emulateMedia({ media: "screen", colorScheme: "light" });
  await check("a keyboard is enough", () => useKeyboard(page, room));
}

export async function checkHostile(page, room) {
  const { ids } = room;
  await check("hostile text stays text", async () => {
    addHostile(room);
    await page.setViewportSize(NARROW);
    for (const path of [
      "",
      `team/${ids.oddTeam}/`,
      `saved/${ids.oddPage}/`,
      `search/?q=${encodeURIComponent(MARKUP)}`,
      `card/${ids.odd}/`,
      `claim/${ids.odd}/report/`,
      `claim/${ids.long}/`,
      `claim/${ids.odd}/`,
    ]) {
      await page.goto(path);
      const made = "img, body script, [onmouseover], [href^=javascript]";
      assert.equal(await page.locator(made).count(), 0, path);
      assert.ok((await page.textContent("main")).includes(MARKUP), path);
      await fits(page);
    }
    assert.equal(await page.textContent("h1 .claim"), `${MARKUP} a[U+202E]eslaf`);
    assert.ok((await page.title()).startsWith(MARKUP));
  });
}
