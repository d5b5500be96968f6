// SPDX-License-Identifier: Apache-2.0
//
// Keyboard shortcuts. A control names its key in aria-keyshortcuts, so each
// screen has exactly the shortcuts of its buttons and links.
import { checkbox } from "./controls.js";
import { tell } from "./dialog.js";
import { h, list } from "./dom.js";
import { prefer, preferred } from "./local.js";
import { t } from "./words.js";

const OFF = "no-shortcuts";
const TYPED_IN = "textarea, select, input:not([type=radio], [type=checkbox])";

/** @param {string} selector */
const all = (selector) =>
  /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** @param {number} step Through the claims that the screen lists. */
function move(step) {
  const links = all("main .claims > li > a");
  const at = links.findIndex((link) => link === document.activeElement);
  links[Math.max(at + step, 0)]?.focus();
}

/** @param {KeyboardEvent} event */
export function onKey(event) {
  const { key, target } = event;
  if (!(target instanceof HTMLElement) || event.isComposing) return;
  if (event.ctrlKey || event.metaKey || event.altKey) {
    if (key === "Enter" && !event.repeat) {
      target.closest("form")?.requestSubmit();
    }
  } else if (document.querySelector("dialog[open]")) {
    return;
  } else if (target.matches(TYPED_IN)) {
    if (key === "Escape") target.blur();
  } else if (!preferred(OFF)) {
    if (key === "j" || key === "k") move(key === "j" ? 1 : -1);
    const [control] = all(`[aria-keyshortcuts="${CSS.escape(key)}"]`);
    if (!control) return;
    event.preventDefault();
    control.focus();
    control.click();
  }
}

export function showShortcuts() {
  const rows = new Map([
    [t("shortcuts.send.key"), t("shortcuts.send")],
    ["Esc", t("shortcuts.leave")],
    ["j / k", t("shortcuts.move")],
  ]);
  for (const control of all("[aria-keyshortcuts]")) {
    const label = Reflect.get(control, "labels")?.[0] ?? control;
    rows.set(control.ariaKeyShortcuts ?? "", label.textContent);
  }
  const items = [...rows].map(([key, label]) => [h("kbd", "", key), label]);
  const off = checkbox("off", "shortcuts.off", {
    checked: preferred(OFF),
    change: () => prefer(OFF, !preferred(OFF)),
  });
  tell("shortcuts", {}, list("rows shortcuts", items), off);
}
