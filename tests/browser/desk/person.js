// SPDX-License-Identifier: Apache-2.0
//
// Somebody at a browser of their own, who finds controls by their visible words.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { source } from "../../driver/index.js";
import { axe, download, fits, newPage, screenshot } from "../harness.js";

export const IS_FULL = process.argv.includes("--full");
export const WIDE = { width: 1280, height: 900 };
export const NARROW = { width: 320, height: 720 };
export const everybody = [];

const OTHER = { en: "de", de: "en" };
const looked = new Set();

export const messagesOf = (folder, lang) =>
  JSON.parse(fs.readFileSync(join(source, "web/assets", folder, `${lang}.json`)));

/** Counts in the page itself: clicks, and keys other than letters. */
function countInput() {
  window.inputCount = 0;
  addEventListener("pointerdown", () => window.inputCount++, true);
  addEventListener("paste", () => window.inputCount++, true);
  addEventListener("keydown", ({ key }) => {
    if (key.length > 1 && key !== "Control") window.inputCount++;
  });
}

export class Person {
  static async arrive(browser, name, { lang = "en", ...options } = {}) {
    if (process.argv.includes("--swap-languages")) lang = OTHER[lang];
    const page = await newPage(browser, {
      locale: lang,
      timezoneId: "Europe/Berlin",
      permissions: ["clipboard-read", "clipboard-write"],
      ...options,
    });
    await page.addInitScript(countInput);
    const person = Object.assign(new Person(), { name, page, lang, options });
    person.passphrase = `vier Wörter für ${name} `;
    person.messages = {
      ...messagesOf("messages", lang),
      ...messagesOf("desk/messages", lang),
    };
    everybody.push(person);
    return person;
  }

  t(key, values = {}) {
    assert.ok(key in this.messages, key);
    return this.messages[key].replace(/{(\w+)}/g, (_, n) => values[n] ?? "");
  }

  /** The open dialog, or else the page. */
  get front() {
    return this.page.locator("dialog[open], body:not(:has(dialog[open]))");
  }

  /** The page that the open dialog shows. */
  get shownPage() {
    return this.page.frameLocator("dialog[open] iframe");
  }

  field(key) {
    return this.front.getByLabel(this.t(key), { exact: true });
  }

  control(key, within = this.front) {
    const words = within.getByText(this.t(key), { exact: true });
    return words.and(this.page.locator("a, button, summary, label"));
  }

  async press(...keys) {
    for (const key of keys) await this.control(key).click();
  }

  async fill(fields) {
    for (const [key, text] of Object.entries(fields)) {
      // In Firefox, fill() presses each key, and Enter for a line break.
      if (process.env.ASSAY_IN_FIREFOX && /\n|.{200}/.test(text)) {
        await this.field(key).evaluate((field, value) => {
          Object.assign(field, { value }).focus();
          field.dispatchEvent(new Event("input", { bubbles: true }));
        }, text);
      } else {
        await this.field(key).fill(text);
      }
    }
  }

  async paste(text) {
    const copy = (it) => navigator.clipboard.writeText(it).catch(String);
    const count = await this.page.evaluate("inputCount");
    // Firefox lets a page write only for five seconds after a key or a click.
    for (let tries = 1; await this.page.evaluate(copy, text); tries++) {
      assert.ok(tries < 10, "the page may not write to the clipboard");
      await this.page.keyboard.press("End");
    }
    await this.page.evaluate(`inputCount = ${count}`);
    await this.page.keyboard.press("Control+V");
  }

  /** Sends the open dialog, and waits until it has closed. */
  async confirm(key) {
    const button = await this.page.locator("dialog .primary").elementHandle();
    assert.equal(await button.textContent(), this.t(`${key}.do`));
    await button.click();
    await button.waitForElementState("hidden");
  }

  reads(text) {
    const visible = this.page.locator(":visible");
    return this.front.getByText(text).and(visible).first().waitFor();
  }

  sees(key, values) {
    return this.reads(this.t(key, values));
  }

  /** Goes to a screen by its address. */
  async open(route) {
    const before = await this.page.locator("main > *").first().elementHandle();
    await this.page.evaluate((to) => {
      if (location.hash === to) dispatchEvent(new Event("hashchange"));
      else location.hash = to;
    }, `#${route}`);
    // A screen that was loading before may come first. It is inert, and takes no text.
    await this.page.waitForFunction(
      (old) => !old.isConnected && !document.getElementById("main").inert, before);
  }

  /** Presses a button that downloads, and returns the file's path. */
  save(key) {
    return download(this.page, () => this.press(key));
  }

  /** Checks a screen, once. --full does so at both sizes, light and dark. */
  async look(name) {
    const { page } = this;
    if (looked.has(name)) return;
    looked.add(name);
    if (!IS_FULL) return axe(page).then(() => fits(page));
    const size = page.viewportSize();
    for (const viewport of [WIDE, NARROW]) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme: "dark" });
      await axe(page, ["color-contrast"]);
      await page.emulateMedia({ colorScheme: "light" });
      await screenshot(page, `desk-${name}-${this.lang}-${viewport.width}`);
      await axe(page);
      await fits(page);
      const excess = await this.front.evaluate(
        (front) => front.scrollWidth - front.clientWidth,
      );
      assert.equal(excess, 0, `${name} scrolls sideways.`);
    }
    await page.setViewportSize(size);
  }
}
