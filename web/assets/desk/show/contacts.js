// SPDX-License-Identifier: Apache-2.0
//
// Points out private details that a copy would have, such as phone numbers.
import { button } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { t } from "../page/words.js";

const BUTTONS_MAX = 12;

/** @type {(key: string, words: string, click: () => void) => HTMLElement} */
export const wordsButton = (key, words, click) =>
  h("button", { type: "button", class: "quiet", click }, t(key, { words }));

/** @typedef {(some: string[]) => void} Hide */

/** @type {(text: string, open: string[], hide: Hide) => unknown} */
export function hidingNotice(text, open, hide) {
  const each = open.slice(0, BUTTONS_MAX).map((words) =>
    wordsButton("edited.hide.words", words, () => hide([words])));
  const all = open.length > 1 && button("edited.hide.all", () => hide(open));
  const notice = h("p", "", text);
  return open.length > 0 && h("div", "contacts", notice, acts(each, all));
}

/** @type {(open: string[], hide: Hide) => unknown} */
export const contactsNotice = (open, hide) =>
  hidingNotice(t("edited.contacts", { count: open.length }), open, hide);
