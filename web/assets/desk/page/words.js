// SPDX-License-Identifier: Apache-2.0
//
// Messages and dates in the member's language. The desk's message files add
// to those of the reading room.
import { translator } from "../../verify/view/messages.js";
import { withoutOptions } from "../core/error.js";
import { h, tame } from "./dom.js";
import { preferred } from "./local.js";

export const LANGUAGES = { en: "English", de: "Deutsch" };

/** @type {string} */
export const language =
  [preferred("language"), ...navigator.languages]
    .map((tag) => tag?.split("-")[0])
    .find((tag) => tag in LANGUAGES) ?? "en";

const locale =
  navigator.languages.find((tag) => tag.match(`^${language}-[A-Z]{2}$`)) ??
  language;

/** @param {string} folder */
const load = async (folder) =>
  (await fetch(`../assets/${folder}/${language}.json`)).json();

/** @type {Record<string, string>} */
const messages = Object.assign(
  {},
  ...(await Promise.all(["messages", "desk/messages"].map(load))),
);

/** @param {string} key */
export const has = (key) => Object.hasOwn(messages, key);

/** @param {string} text Must not turn the sentence around it. */
const isolate = (text) =>
  /[\u0590-\uffff]/.test(text) ? `\u2068${tame(text)}\u2069` : text;

const translate = translator(language, messages, isolate);

/** @type {typeof translate} */
export function t(key, values) {
  if (!has(key)) reportError(new Error(`There is no message "${key}".`));
  return translate(key, values);
}

/** @type {(key: string, values?: Record<string, unknown>) => HTMLElement} */
export const say = (key, values) => h("p", "said", t(key, values));

/**
 * A heading with its content, or nothing if there is no content.
 * @param {string} key
 * @param {unknown[]} content
 */
export const section = (key, ...content) =>
  content.flat().some(Boolean) &&
  h("section", "", h("h2", "", t(key)), content);

export const nowSeconds = () => Math.floor(Date.now() / 1000);

/** @param {string | number} time RFC 3339, or Unix seconds. */
export function when(time) {
  const date = new Date(typeof time === "number" ? time * 1000 : time);
  const isToday = date.toDateString() === new Date().toDateString();
  const text = date.toLocaleString(locale, {
    dateStyle: isToday ? undefined : "medium",
    timeStyle: "short",
  });
  return isToday ? t("date.today", { time: text }) : text;
}

/** @type {(date: string, lang?: string) => string} */
export const day = (date, lang = locale) =>
  date.length < "YYYY-MM-DD".length
    ? date
    : new Date(date).toLocaleDateString(lang, {
        dateStyle: "long",
        timeZone: "UTC",
      });

/** @param {string[]} names */
export const eitherOf = (names) =>
  new Intl.ListFormat(locale, { type: "disjunction" }).format(new Set(names));

// With these codes, the error's own English message has the particulars.
const DETAILED = [
  "capture-failed", "import-failed", "invalid", "failed", "no-browser",
  "no-package", "damaged-media", "bad-picture",
];

/** @param {any} error */
export function explain(error) {
  // Only the dialogs of a publication let an editor decide about that.
  const key = `error.${error.field === "barred" ? "barred" : error.code}`;
  if (!has(key)) reportError(error);
  // The class lets showConnected() find it again.
  if (error.code === "offline") return [h("span", "offline", t(key))];
  return [
    t(has(key) ? key : "error.unexpected", { words: error.words }),
    (!has(key) || DETAILED.includes(error.code)) &&
      h("small", { lang: "en" }, withoutOptions(`${error.message}`)),
  ];
}

/**
 * An error for explain().
 * @param {string} code
 * @param {string} [field] The name of the control at fault.
 */
export const problem = (code, field) =>
  Object.assign(new Error(code), { code, field });
