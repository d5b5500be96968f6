// SPDX-License-Identifier: Apache-2.0
//
// Buttons, links and labelled fields. Each takes the key of its message; a
// field also shows the message KEY.hint if there is one.
import { h } from "./dom.js";
import { showTrouble, whisper } from "./stage.js";
import { has, language, t } from "./words.js";

/** @typedef {import("./dom.js").Json} Json */

export const REQUIRED = { required: true };
export const FIRST = { required: true, "data-start": true };

let idCount = 0;
export const newId = () => `part-${++idCount}`;

/** @param {string} key Presses the control; see shortcuts.js. */
export const hotkey = (key) => ({ "aria-keyshortcuts": key });

/** @param {string} [key] */
export const primary = (key) => ({ class: "primary", ...(key && hotkey(key)) });

/** @type {(key: string, href: string, more?: Json) => HTMLElement} */
export const link = (key, href, more) => h("a", { href, ...more }, t(key));

/** @type {(key: string, more?: Json) => HTMLElement} */
export const submit = (key, more = primary()) => h("button", more, t(key));

/** @type {(key: string, act: () => unknown, more?: Json) => HTMLElement} */
export function button(key, act, more) {
  const element = h("button", { type: "button", click, ...more }, t(key));
  async function click() {
    if (element.ariaDisabled) return;
    element.ariaDisabled = "true";
    try {
      await act();
    } catch (error) {
      showTrouble(error);
    }
    element.ariaDisabled = null;
  }
  return element;
}

/** @type {(key: string, act: () => unknown) => HTMLElement} */
export const quietButton = (key, act) => button(key, act, { class: "quiet" });

/** @type {(key: string, control: HTMLElement) => HTMLElement} */
export function labelled(key, control) {
  const hint =
    has(`${key}.hint`) && h("small", { id: newId() }, t(`${key}.hint`));
  control.id = newId();
  if (hint) control.setAttribute("aria-describedby", hint.id);
  const label = h("label", { for: control.id }, t(key));
  return h("div", "field", label, hint, control);
}

/** @typedef {(name: string, key: string, more?: Json) => HTMLElement} Field */

/** @type {Field} */
export const input = (name, key, more) =>
  labelled(key, h("input", { name, dir: "auto", ...more }));

/** @type {Field} */
export const textarea = (name, key, more) =>
  labelled(key, h("textarea", { name, dir: "auto", rows: 3, ...more }));

/** @type {Field} */
export const password = (name, key, more) =>
  input(name, key, {
    type: "password",
    autocomplete: "current-password",
    ...more,
  });

/** @type {Field} */
export const checkbox = (name, key, more) =>
  h("label", "tick", h("input", { type: "checkbox", name, ...more }), t(key));

/**
 * Options whose labels are the messages KEY.VALUE.
 * @type {(key: string, values: string[]) => [string, string][]}
 */
export const worded = (key, values) =>
  values.map((value) => [value, t(`${key}.${value}`)]);

/**
 * @param {string} name
 * @param {string} key
 * @param {[string, string][]} options Values with their labels.
 */
export function select(name, key, options) {
  const all = options.map(([value, label]) => h("option", { value }, label));
  return labelled(key, h("select", { name }, all));
}

/**
 * @param {string} name
 * @param {string} key
 * @param {[string, unknown][]} options Values with their labels.
 */
export function choice(name, key, options, className = "") {
  const radio = { type: "radio", name, required: true };
  const all = options.map(([value, label]) =>
    h("label", "tick", h("input", { ...radio, value }), label),
  );
  return h("fieldset", className, h("legend", "", t(key)), all);
}

/** @type {(key: string, ...content: unknown[]) => HTMLElement} */
export const folded = (key, ...content) =>
  h("details", { "data-fold": key }, h("summary", "", t(key)), content);

/** Offers every language with a two-letter code that the browser can name. */
export function languageField() {
  const names = new Intl.DisplayNames(language, { type: "language" });
  const letters = [..."abcdefghijklmnopqrstuvwxyz"];
  const codes = letters.flatMap((a) => letters.map((b) => a + b));
  /** @type {[string, string][]} */
  const all = Intl.DateTimeFormat.supportedLocalesOf(codes).map((tag) => [
    tag,
    names.of(tag) ?? tag,
  ]);
  all.sort((a, b) => a[1].localeCompare(b[1], language));
  return select("lang", "field.language", [["", "–"], ...all]);
}

/** @type {(key: string, text: string, rows?: number) => HTMLElement} */
export function copyBox(key, text, rows = 2) {
  const box = h("textarea", { readonly: true, rows }, text);
  const copy = button("copy", async () => {
    box.select();
    const outcome = await navigator.clipboard.writeText(text).then(
      () => "copy.done",
      () => "copy.by-hand",
    );
    copy.textContent = t(outcome);
    whisper(t(outcome));
  });
  return h("div", "copy-box", labelled(key, box), copy);
}

/** @type {(name: string, bytes: Uint8Array | Blob) => void} */
export function download(name, bytes) {
  const blob = new Blob([bytes.slice()], { type: "application/octet-stream" });
  const href = URL.createObjectURL(blob);
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 600_000);
}
