// SPDX-License-Identifier: Apache-2.0
//
// Forms that keep what was typed until it is sent, and say what went wrong.
import { cleanAddress, isShared } from "../core/address.js";
import { fill, h } from "./dom.js";
import { dropUnsent, keepUnsent, unsent } from "./local.js";
import { showTrouble } from "./stage.js";
import { explain, problem, t } from "./words.js";

/** @typedef {import("./dom.js").Json} Json */
/**
 * @typedef {object} Plan
 * @property {(values: Json, progress: (text: string) => void) =>
 *   Promise<any>} send
 * @property {Json} [values] What the fields have at first.
 * @property {string} [keep] The name under which typing survives a crash.
 */

/** @param {HTMLElement} form */
const controlsOf = (form) =>
  /** @type {HTMLInputElement[]} */ ([
    ...form.querySelectorAll("[name]:not(button)"),
  ]);

/**
 * What the fields have, without passphrases and files.
 * @param {HTMLElement} form Or a part of one.
 */
export function valuesOf(form) {
  /** @type {Json} */
  const values = {};
  for (const { type, name, value, checked } of controlsOf(form)) {
    if (type === "checkbox") values[name] = checked;
    else if (type === "radio") values[name] ||= checked ? value : "";
    else if (type !== "password" && type !== "file") {
      // Text from word processors has control characters; records can't.
      values[name] = value.replace(/[^\P{Cc}\n\t]/gu, " ").trim();
    }
  }
  return values;
}

/** @type {(form: HTMLFormElement, values: Json) => void} */
export function setValues(form, values) {
  for (const control of controlsOf(form)) {
    const value = values[control.name];
    if (value === undefined || control.type === "file") continue;
    if (control.type === "checkbox") control.checked = value;
    else if (control.type !== "radio") control.value = value;
    else control.checked = control.value === value;
    control.dispatchEvent(new Event("filled"));
  }
}

/** @type {(values: Json, names: Iterable<string>) => Json} */
export const pick = (values, names) =>
  Object.fromEntries([...names].map((name) => [name, values[name]]));

/** @type {(before: Json, after: Json) => string[]} */
export const differing = (before, after) =>
  Object.keys(after).filter((name) => before[name] !== after[name]);

/**
 * All values, with that of the pressed button. Throws if one is not valid.
 * @type {(form: HTMLFormElement, button: HTMLElement | null) => Json}
 */
function submitted(form, button) {
  const values = valuesOf(form);
  const isChecked = !button?.hasAttribute("formnovalidate");
  for (const control of isChecked ? controlsOf(form) : []) {
    const { type, name, validity } = control;
    if (type === "url" && !validity.valid && cleanAddress(control.value)) {
      values[name] = control.value = cleanAddress(control.value);
    }
    if (type === "password") values[name] = control.value;
    if (type === "file") values[name] = control.files?.[0];
    if (control.required && !values[name]) {
      throw problem(type === "radio" ? "unchosen" : "empty", name);
    }
    if (type === "date" && validity.rangeOverflow) {
      throw problem("future", name);
    }
    if (!validity.valid) throw problem(type === "url" ? "url" : "date", name);
  }
  if (button instanceof HTMLButtonElement && button.name) {
    values[button.name] = button.value;
  }
  return values;
}

const warned = new Set();

/**
 * Stops a form the first time, for something that may be right after all.
 * @type {(code: string, field: string, text: string) => void}
 */
export function warnOnce(code, field, text) {
  if (warned.has(code + text)) return;
  warned.add(code + text);
  throw problem(code, field);
}

/**
 * The language is preset, in a closed part of the form.
 * @type {(text: string, lang?: string) => void}
 */
export function warnOfLanguage(text, lang) {
  const letters = text.match(/\p{L}/gu) ?? [];
  const latin = letters.filter((letter) => /\p{sc=Latin}/u.test(letter));
  const isLatin = lang && new Intl.Locale(lang).maximize().script === "Latn";
  if (isLatin && 2 * latin.length < letters.length) {
    warnOnce("script", "lang", text);
  }
}

/** @type {(form: HTMLFormElement, error: any) => void} */
function showError(form, error) {
  const message = h("p", { class: "error", role: "alert" }, explain(error));
  const control = controlsOf(form).find(({ name }) => name === error.field);
  (control?.closest(".field, fieldset") ?? form).append(message);
  if (control) {
    control.ariaInvalid = "true";
    control.closest("details")?.setAttribute("open", "");
    control.focus();
  }
  message.scrollIntoView({ block: "nearest" });
  if (!form.isConnected) showTrouble(error);
}

/**
 * @param {Plan} plan
 * @param {unknown[]} content
 */
export function form({ send, values, keep }, ...content) {
  const status = h("p", { class: "busy", role: "status" });
  const options = { novalidate: true, autocomplete: "off", submit, input };
  const element = h("form", options, content, status);
  const senderNote = h("p", { class: "small", role: "status" });

  function clearError() {
    element.querySelector(".error")?.remove();
    controlsOf(element).forEach((control) => (control.ariaInvalid = null));
  }

  function noteSender() {
    const control = controlsOf(element).find(({ name, value }) =>
      ["url", "from"].includes(name) && isShared(value));
    if (!control) senderNote.remove();
    else if (!senderNote.parentNode) {
      fill(senderNote, t("sender.left-out"));
      control.closest(".field")?.append(senderNote);
    }
  }

  function input() {
    clearError();
    noteSender();
    if (keep && !keepUnsent(keep, valuesOf(element))) {
      showTrouble(problem("no-storage"));
    }
  }

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    if (status.hasChildNodes()) return;
    clearError();
    fill(status, t("form.busy"));
    try {
      const all = submitted(element, event.submitter);
      await send(all, (text) => fill(status, text));
      if (keep) dropUnsent(keep);
    } catch (error) {
      showError(element, error);
    }
    fill(status);
  }

  setValues(element, { ...values, ...(keep && unsent(keep)) });
  noteSender();
  element.addEventListener("reset", () => senderNote.remove());
  return element;
}

/**
 * Lets people drop or paste a file into a form that has a file field.
 * @param {HTMLFormElement} form
 */
export function acceptFiles(form) {
  /** @type {(event: Event, transfer: DataTransfer | null) => void} */
  function take(event, transfer) {
    const field = controlsOf(form).find(({ type }) => type === "file");
    if (!field || !transfer?.files.length) return;
    event.preventDefault();
    field.files = transfer.files;
    field.closest("details")?.setAttribute("open", "");
    field.dispatchEvent(new Event("change", { bubbles: true }));
  }
  form.addEventListener("dragover", (event) => event.preventDefault());
  form.addEventListener("drop", (event) => take(event, event.dataTransfer));
  form.addEventListener("paste", (event) => {
    // Word processors put a picture of the text beside the text.
    const transfer = event.clipboardData;
    if (!transfer?.getData("text/plain")) take(event, transfer);
  });
  return form;
}
