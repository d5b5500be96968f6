// SPDX-License-Identifier: Apache-2.0
//
// Shows one screen at a time, and keeps its parts up to date.
import { byId, fill, h } from "./dom.js";
import { explain, t } from "./words.js";

/** @type {WeakMap<Element, () => Promise<void>>} */
const reloads = new WeakMap();
let nextNews = "";
let title = document.title;
let waitingCount = 0;

// How long a screen waits for a slow part before it is shown without it.
const SLOW_MS = 1500;

// A browser can miss the end of a press, as when it opens a context menu.
const PRESS_MAX_MS = 10_000;

/** The earlier steps of the screen with this address. */
let steps = { hash: "", screens: /** @type {Node[][]} */ ([]) };

/** @param {unknown} news Says that something has worked. */
export const announce = (news) => fill(byId("news"), news);

/** @param {unknown[]} news The same, where it must not be missed. */
export function report(...news) {
  announce(h("div", "effect", news));
  scrollTo(0, 0);
}

/** @param {string} text Tells screen readers what others can see anyway. */
export const whisper = (text) => fill(byId("whisper"), text);

/** @param {unknown} error Stays above the screen; null removes it. */
export function showTrouble(error) {
  const next = h("p", "", error && explain(error));
  if (next.textContent !== byId("trouble").textContent) {
    fill(byId("trouble"), error && next);
  }
}

/**
 * Ends every message that the server can't be reached. What failed has not been
 * done, so a form or a part of the screen says that it can be tried again.
 */
export function showConnected() {
  if (byId("trouble").querySelector(".offline")) showTrouble(null);
  for (const message of document.querySelectorAll(".offline")) {
    message.replaceWith(h("span", "connected", t("form.connected")));
  }
}

/** @param {Element} within */
export function focusStart(within, preventScroll = true) {
  const start =
    within.querySelector("[data-start]") ?? within.querySelector("h1, h2");
  if (start instanceof HTMLElement) {
    if (start instanceof HTMLHeadingElement) start.tabIndex = -1;
    start.focus({ preventScroll });
  }
}

/** @param {number} count Of the inbox, for the menu and the tab's title. */
export function showCount(count) {
  waitingCount = count;
  document.title = count > 0 ? `(${count}) ${title}` : title;
  const badge = document.getElementById("count");
  if (!badge) return;
  badge.hidden = count === 0;
  badge.textContent = String(count);
  badge.setAttribute("aria-label", `${t("today.mine")}: ${count}`);
}

/** @param {unknown[]} screen Has one h1. */
function draw(screen) {
  const main = byId("main");
  dispatchEvent(new Event("screenleave"));
  document.querySelectorAll("dialog").forEach((dialog) => dialog.close());
  fill(main, screen);
  main.inert = false;
  announce(nextNews);
  nextNews = "";
  // Browsers upload their history, so a title never has a draft's words.
  const heading = main.querySelector("h1");
  title = `${heading?.dataset.title ?? heading?.textContent} · Assay`;
  showCount(waitingCount);
  scrollTo(0, 0);
  focusStart(main);
}

/** @param {unknown[]} screen The first step of what the address names. */
export function show(...screen) {
  steps = { hash: location.hash, screens: [] };
  if (history.state) history.replaceState(null, "");
  draw(screen);
}

/** @param {unknown[]} screen The next step. Back leads to the one before. */
export function showStep(...screen) {
  steps.screens.push([...byId("main").childNodes]);
  history.pushState({ step: steps.screens.length }, "");
  draw(screen);
}

addEventListener("popstate", ({ state }) => {
  if (location.hash !== steps.hash) return;
  const [earlier] = steps.screens.splice(state?.step ?? 0);
  if (earlier) draw(earlier);
  else dispatchEvent(new Event("hashchange"));
});

/** @param {string} route Takes the place of a screen that is used up. */
export const replaceRoute = (route) =>
  history.replaceState(null, "", `#${route}`);

/**
 * Opens a screen, also if it is open already.
 * @param {string} route What follows the "#".
 */
export function go(route, news = "") {
  nextNews = news;
  if (location.hash === `#${route}`) dispatchEvent(new Event("hashchange"));
  else location.hash = route;
}

/** @type {(part: Element, content: unknown) => void} */
function fillKeepingFolds(part, content) {
  const folds = () =>
    [...part.querySelectorAll("details")].filter((it) => it.dataset.fold);
  const open = folds().filter((it) => it.open).map((it) => it.dataset.fold);
  fill(part, content);
  for (const fold of folds()) fold.open ||= open.includes(fold.dataset.fold);
}

/**
 * Redraws a part, and gives the focus back to the control that had it.
 * @type {(part: Element, content: unknown) => void}
 */
function redraw(part, content) {
  const focused = document.activeElement;
  const hadFocus = part.contains(focused);
  fillKeepingFolds(part, content);
  if (!hadFocus) return;
  const same = [...part.querySelectorAll("a, button, summary")]
    .filter((control) => control.isEqualNode(focused));
  if (same.length === 1) /** @type {HTMLElement} */ (same[0]).focus();
  else focusStart(byId("main"));
}

/** A control that is replaced between press and release gets no click. */
async function pressEnded() {
  const end = Date.now() + PRESS_MAX_MS;
  while (document.querySelector(".live:active") && Date.now() < end) {
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/**
 * Loads the data of a screen. Each part() is drawn again when refresh() finds
 * other data. Forms stand outside of parts, so that typing is never disturbed.
 * @template T
 * @param {() => Promise<T>} load
 */
export async function watch(load) {
  /** @type {(() => void)[]} */
  const redraws = [];
  let turn = 0;
  const live = {
    data: /** @type {T} */ (await load()),
    /** @param {(data: T) => unknown} draw */
    part(draw) {
      const part = h("div", "live", draw(live.data));
      reloads.set(part, reload);
      redraws.push(() => redraw(part, draw(live.data)));
      return part;
    },
  };
  async function reload() {
    const mine = ++turn;
    const data = await load();
    await pressEnded();
    if (mine === turn && JSON.stringify(data) !== JSON.stringify(live.data)) {
      live.data = data;
      redraws.forEach((each) => each());
    }
  }
  return live;
}

/**
 * A part of a screen. If it is slow, a box that gets the part later.
 * @param {Promise<HTMLElement>} part
 * @returns {Promise<HTMLElement>}
 */
export async function whenReady(part) {
  const timeout = new Promise((resolve) => setTimeout(resolve, SLOW_MS));
  if (await Promise.race([part, timeout])) return part;
  const box = h("div", "live");
  part.then(
    (ready) => fill(box, ready),
    (error) => fill(box, h("p", "notice", explain(error))),
  );
  return box;
}

/** Brings all parts on the screen up to date. Gives whether that worked. */
export async function refresh() {
  const parts = [...document.querySelectorAll(".live")];
  const all = new Set(parts.map((part) => reloads.get(part)));
  try {
    await Promise.all([...all].map((reload) => reload?.()));
    showTrouble(null);
    return true;
  } catch (error) {
    showTrouble(error);
    return false;
  }
}
