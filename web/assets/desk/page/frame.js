// SPDX-License-Identifier: Apache-2.0
//
// The header and footer around every screen.
import { button, hotkey, link } from "./controls.js";
import { byId, fill, h, said } from "./dom.js";
import { prefer } from "./local.js";
import { showShortcuts } from "./shortcuts.js";
import { LANGUAGES, language, t } from "./words.js";

/** @typedef {import("./dom.js").Json} Json */

const TABS = {
  today: "t", all: "l", import: "i", partners: "n", people: "m", settings: ",",
};

/** @param {[string, string]} entry */
function languageButton([lang, name]) {
  function click() {
    prefer("language", lang);
    location.reload();
  }
  const attributes = { class: "quiet", lang, click };
  return lang !== language && h("button", attributes, name);
}

/** @type {(route: string, overview: Json) => HTMLElement} */
function tabs(route, overview) {
  const [today, ...links] = Object.entries(TABS).map(([name, key]) =>
    link(name, `#${name}`, {
      ...hotkey(key),
      "aria-current": name === route && "page",
    }),
  );
  const count = h("a", { id: "count", href: "#today", hidden: true });
  const name = h("small", "", said(overview.me.name));
  return h("nav", "", h("span", "", today, count), links, name);
}

/** @type {(route: string, overview?: Json) => void} */
export function drawFrame(route, overview) {
  const name = said(overview?.team.name ?? "Assay");
  fill(
    byId("head"),
    h("strong", "", h("a", { href: "#today" }, name)),
    overview && tabs(route, overview),
  );
  fill(
    byId("foot"),
    h("p", "", t("frame.promise")),
    link("frame.room", `../${overview?.room_folder ?? ""}`),
    button("shortcuts", showShortcuts, { class: "quiet", ...hotkey("?") }),
    Object.entries(LANGUAGES).map(languageButton),
  );
}

/**
 * A screen of one column, with the message KEY as its heading.
 * @type {(key: string, words: Json, ...content: unknown[]) => HTMLElement}
 */
export const sheet = (key, words, ...content) =>
  h(
    "div",
    "sheet",
    h("h1", "", t(key, words)),
    h("p", "intro", t(`${key}.text`, words)),
    content,
  );
