// SPDX-License-Identifier: Apache-2.0
//
// The page that the room has made for a trial, in a frame that runs nothing.
import { h, isAddress } from "../page/dom.js";
import { explain, language, t } from "../page/words.js";

/** @typedef {import("../session.js").Desk} Desk */

const FILE = /\/(capture1\w+)(?:-(\d+)\.jpg)?/;

/**
 * The page's addresses are relative to its own, and the frame has none. Links
 * lose theirs: most lead to what isn't public yet.
 * @param {string} html
 */
function prepared(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  const folder = language === "en" ? "" : `${language}/`;
  const base = new URL(`../${folder}claim/id/`, location.href);
  const active = "script, link:not([rel=stylesheet]), meta[http-equiv]";
  page.querySelectorAll(active).forEach((element) => element.remove());
  for (const style of page.querySelectorAll("link")) {
    style.href = new URL(style.getAttribute("href") ?? "", base).href;
  }
  for (const link of page.querySelectorAll("a")) {
    const href = link.getAttribute("href") ?? "";
    if (isAddress(href)) link.title = href;
    link.removeAttribute("href");
  }
  // Whoever publishes has to see all that goes out.
  const folds = ":is(.tree, figure) details, .tree + details";
  for (const fold of page.querySelectorAll(folds)) {
    fold.setAttribute("open", "");
  }
  for (const logo of page.querySelectorAll(".room img")) {
    const address = new URL(logo.getAttribute("src") ?? "", base);
    logo.setAttribute("src", address.href);
  }
  for (const name of ["src", "poster"]) {
    for (const element of page.querySelectorAll(`main [${name}]`)) {
      element.setAttribute(`data-${name}`, element.getAttribute(name) ?? "");
      element.removeAttribute(name);
    }
  }
  return `<!doctype html>${page.documentElement.outerHTML}`;
}

/**
 * The room doesn't serve a picture before it is published. The desk gets the
 * same one from the node.
 * @type {(desk: Desk, at: HTMLElement, address: string) => Promise<string>}
 */
async function pictureUrl(desk, at, address) {
  const [, capture, moment] = FILE.exec(address) ?? [];
  if (!moment) {
    const bytes = await desk.captureBytes(capture);
    return blobUrl(new Blob([bytes.slice()], { type: "image/png" }));
  }
  const { by } = at.dataset;
  const badge = at.ownerDocument.querySelector("h1 .finding");
  const finding = by !== undefined && badge
    ? { words: badge.textContent, sign: badge.classList[1], by }
    : undefined;
  const how = { moment_s: Number(moment), finding };
  return blobUrl(await desk.drawnPicture(capture, how));
}

/** @param {Blob} blob */
function blobUrl(blob) {
  const url = URL.createObjectURL(blob);
  const revoke = () => URL.revokeObjectURL(url);
  addEventListener("screenleave", revoke, { once: true });
  return url;
}

/** @type {(desk: Desk, element: HTMLElement) => Promise<void>} */
async function loadFile(desk, element) {
  const { src = "", poster } = element.dataset;
  if (element.matches("img")) {
    element.removeAttribute("loading");
    element.setAttribute("src", await pictureUrl(desk, element, src));
    return;
  }
  const url = await desk.mediaUrl(FILE.exec(src)?.[1] ?? "");
  element.setAttribute("src", url + src.slice(src.indexOf("#")));
  if (poster) {
    element.setAttribute("poster", await pictureUrl(desk, element, poster));
  }
}

/** @param {HTMLIFrameElement} frame It grows, and the dialog scrolls. */
function fitToPage(frame) {
  const page = frame.contentDocument?.documentElement;
  if (!page) return;
  page.style.overflowY = "hidden";
  page.querySelector("main")?.style.setProperty("min-height", "0");
  const fit = () => (frame.style.height = `${page.offsetHeight + 2}px`);
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(page);
  fit();
}

/** @type {(desk: Desk, html: string) => HTMLElement} */
export function pageFrame(desk, html) {
  const frame = h("iframe", {
    class: "real-page",
    title: t("judge.preview"),
    sandbox: "allow-same-origin",
    srcdoc: prepared(html),
    load,
  });
  function load() {
    fitToPage(frame);
    const all = frame.contentDocument?.querySelectorAll("main [data-src]");
    for (const element of all ?? []) {
      loadFile(desk, /** @type {HTMLElement} */ (element)).catch((error) =>
        element.replaceWith(h("span", "absent", explain(error))));
    }
  }
  return frame;
}
