// SPDX-License-Identifier: Apache-2.0
//
// The page that the room has made for a trial, in a frame that runs nothing.
import { h } from "../page/dom.js";
import { language, t } from "../page/words.js";

/** @typedef {import("../session.js").Desk} Desk */

const PICTURE = /\/captures\/(capture1\w+)\/picture/;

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
  page.querySelectorAll("a").forEach((link) => link.removeAttribute("href"));
  for (const image of page.querySelectorAll("img")) {
    image.dataset.capture = PICTURE.exec(image.getAttribute("src") ?? "")?.[1];
    image.removeAttribute("src");
  }
  return `<!doctype html>${page.documentElement.outerHTML}`;
}

/**
 * The room doesn't serve a picture before it is published.
 * @type {(desk: Desk, image: HTMLImageElement) => Promise<void>}
 */
async function loadPicture(desk, image) {
  const bytes = await desk.captureBytes(image.dataset.capture ?? "");
  const blob = new Blob([bytes.slice()], { type: "image/png" });
  image.loading = "eager";
  image.src = URL.createObjectURL(blob);
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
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
    for (const image of frame.contentDocument?.images ?? []) {
      loadPicture(desk, image).catch(() => image.replaceWith(t("saved.gone")));
    }
  }
  return frame;
}
