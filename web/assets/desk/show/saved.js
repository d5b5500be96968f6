// SPDX-License-Identifier: Apache-2.0
//
// Saving pages and files, and showing them. A saved page never runs here: only
// its text and its picture are shown.
import { button, download, folded, quietButton } from "../page/controls.js";
import { tell } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { say, t } from "../page/words.js";
import { quotePicker } from "./picker.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */

const PICTURE = /^image\/(png|jpeg|webp|gif)$/;

/**
 * Gives the ids of the saved pages.
 * @param {Desk} desk
 * @param {{url?: string, file?: File}} what
 * @param {(text: string) => void} progress
 * @returns {Promise<string[]>}
 */
export async function save(desk, { url, file }, progress) {
  progress(t("saved.busy"));
  if (!file) return [await desk.captureUrl(url ?? "")];
  /** @type {(done: number, total: number) => void} */
  const onProgress = (done, total) =>
    progress(t("saved.progress", { percent: Math.floor(100 * done / total) }));
  return desk.captureFile(file, { name: file.name, url, onProgress });
}

/** @type {(desk: Desk, id: string) => HTMLElement} */
function picture(desk, id) {
  const image = h("img", { class: "saved-picture", alt: t("saved.picture") });
  /** @param {Uint8Array} bytes Browsers sniff raster formats, but not SVG. */
  function load(bytes) {
    const blob = new Blob([bytes.slice()], { type: "image/png" });
    image.onload = image.onerror = () => URL.revokeObjectURL(image.src);
    image.src = URL.createObjectURL(blob);
  }
  desk.captureBytes(id).then(load, () => image.replaceWith(say("saved.gone")));
  return image;
}

/**
 * @param {Desk} desk
 * @param {Json} saved From captureText().
 * @param {(quote: import("./picker.js").Quote) => void} onPick
 */
export function savedView(desk, saved, onPick) {
  if (PICTURE.test(saved.media_type)) return picture(desk, saved.id);
  const { lines } = saved;
  return [
    lines.some(Boolean) ? quotePicker(lines, onPick) : say("saved.no-text"),
    saved.picture && folded("saved.picture", picture(desk, saved.picture)),
  ];
}

/** @type {(desk: Desk, id: string) => Promise<void>} */
async function openSaved(desk, id) {
  const saved = await desk.captureText(id);
  const ending = saved.media_type.match(/\/(pdf|png|jpeg|webp|gif|mp4)$/)?.[1];
  const fetchFile = async () =>
    download(`saved.${ending ?? "bin"}`, await desk.captureBytes(id));
  const view = savedView(desk, saved, () => {});
  tell("saved.copy", {}, view, acts(button("saved.fetch", fetchFile)));
}

/** @type {(desk: Desk, place: Json) => unknown} */
export const savedButton = (desk, { capture }) =>
  capture
    ? quietButton("saved.copy", () => openSaved(desk, capture))
    : h("small", "", t("saved.none"));
