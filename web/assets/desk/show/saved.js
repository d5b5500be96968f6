// SPDX-License-Identifier: Apache-2.0
//
// Saving pages and files, and showing them. A saved page never runs here: only
// its text and its picture are shown.
import { isShared } from "../core/address.js";
import { BAR } from "../core/blackout.js";
import { isWebArchive } from "../core/captures.js";
import { ignoring } from "../core/error.js";
import { button, download, folded, quietButton } from "../page/controls.js";
import { tell } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { explain, say, t } from "../page/words.js";
import { quotePicker } from "./picker.js";
import { PICTURE, isRecording, player } from "./showing.js";
import { readSaved, threadNotes } from "./thread.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */

/**
 * Saves the page at an address, or the pages of a web archive. Any other file
 * becomes an original, which stays in the desk.
 * @param {Desk} desk
 * @param {{url?: string, file?: File, browser?: boolean, title?: string,
 *   reuse?: string[]}} what A source names the originals that may serve again.
 * @param {(text: string) => void} progress
 * @returns {Promise<{pages: string[], original?: string, isInUse?: boolean}>}
 */
export async function save(desk, { url, file, reuse, ...how }, progress) {
  progress(t("saved.busy"));
  if (!file) {
    const page = await desk.captureUrl(url ?? "", how);
    if (isShared(url)) announce(t("sender.left-out"));
    return { pages: [page] };
  }
  /** @type {(done: number, total: number) => void} */
  const onProgress = (done, total) =>
    progress(t("saved.progress", { percent: Math.floor(100 * done / total) }));
  if (await isWebArchive(file, file.name)) {
    return { pages: await desk.captureFile(file, { onProgress, waits: true }) };
  }
  if (reuse) {
    const original = await desk.keepOriginal(file, { onProgress, reuse });
    return { pages: [], original, isInUse: reuse.includes(original) };
  }
  const { id, isInUse } = await desk.takeIn(file, { onProgress });
  return { pages: [], original: id, isInUse };
}

/**
 * Browsers sniff raster formats, but not SVG. Few of them know HEIC.
 * @type {(desk: Desk, id: string, type: string) => Promise<Blob>}
 */
async function pictureFile(desk, id, type) {
  if (type.startsWith("image/hei")) return desk.drawnPicture(id);
  const bytes = await desk.captureBytes(id);
  return new Blob([bytes.slice()], { type: "image/png" });
}

/** @param {Promise<Blob>} file */
function pictureView(file) {
  const image = h("img", { class: "saved-picture", alt: t("saved.picture") });
  /** @param {Blob} blob */
  function load(blob) {
    image.onload = image.onerror = () => URL.revokeObjectURL(image.src);
    image.src = URL.createObjectURL(blob);
  }
  const fail = () => image.replaceWith(say("saved.gone"));
  file.then(load, fail);
  return image;
}

/** @type {(desk: Desk, id: string, type?: string) => HTMLElement} */
const picture = (desk, id, type = "") =>
  pictureView(pictureFile(desk, id, type));

/**
 * The picture or the still that readers get for a place of a chain.
 * @type {(desk: Desk, place: Json) => unknown}
 */
export function shownPicture(desk, { show, capture, archived, moment_s }) {
  const type = archived?.media_type;
  if (show !== "picture" || !type || archived.record.state.retraction) {
    return undefined;
  }
  return pictureView(isRecording(type)
    ? desk.drawnPicture(capture, { moment_s: moment_s ?? 0 })
    : pictureFile(desk, capture, type));
}

/**
 * @param {Desk} desk
 * @param {Json} saved From captureText() or readSaved().
 * @param {(quote: import("./picker.js").Quote) => void} onPick
 */
export function savedView(desk, saved, onPick) {
  const { lines, media_type: type } = saved;
  if (PICTURE.test(type)) return picture(desk, saved.id, type);
  if (isRecording(type)) return player(desk, saved);
  return [
    lines.some(Boolean)
      ? quotePicker(lines, onPick, saved.pages, saved.thread)
      : [say("saved.no-text"), threadNotes(saved.thread)],
    saved.picture && folded("saved.picture", picture(desk, saved.picture)),
  ];
}

/**
 * Another desk's original is not here.
 * @type {(desk: Desk, id: string) => Promise<unknown>}
 */
async function originalButton(desk, id) {
  const entry = await desk.record(id).catch(ignoring("not-found"));
  const open = async () => tell("saved.original", {}, await copyView(desk, id));
  return entry?.body?.sha256 && button("saved.original.open", open);
}

/** @type {(desk: Desk, id: string) => Promise<unknown>} */
async function copyView(desk, id) {
  const text = await desk.captureText(id);
  const saved = text.lines.length > 0 ? text : await readSaved(desk, id);
  const { original, media_type: type } = saved;
  const ending = type.match(/\/(pdf|png|jpeg|webp|gif|heic|avif|mp4|webm)$/);
  const name = `saved.${ending?.[1] ?? "bin"}`;
  const fetchFile = async () => (isRecording(type)
    ? h("a", { href: await desk.mediaUrl(id), download: name }).click()
    : download(name, await desk.captureBytes(id)));
  const tools = acts(
    original && (await originalButton(desk, original)),
    button("saved.fetch", fetchFile),
  );
  const view = savedView(desk, saved, () => {});
  const isEdited = type.startsWith("image/") ||
    saved.lines.some((/** @type {string} */ line) => line.includes(BAR));
  const how = text.derived ??
    (!isRecording(type) && (isEdited ? "edited" : "excerpt"));
  return [original && how && say(`saved.${how}`), view, tools];
}

/**
 * A copy that can't be opened can still be removed.
 * @type {(desk: Desk, id: string, buttons: unknown[]) => Promise<void>}
 */
async function openSaved(desk, id, buttons) {
  const view = await copyView(desk, id).catch((error) =>
    h("p", { class: "error", role: "alert" }, explain(error)));
  const more = acts(buttons);
  for (const each of more.children) {
    each.addEventListener("click", () => more.closest("dialog")?.close());
  }
  tell("saved.copy", {}, view, more.hasChildNodes() && more);
}

/**
 * The further buttons stand below the copy, and close it.
 * @type {(desk: Desk, place: Json, ...buttons: unknown[]) => unknown}
 */
export const savedButton = (desk, { capture }, ...buttons) =>
  capture
    ? quietButton("saved.copy", () => openSaved(desk, capture, buttons))
    : h("small", "", t("saved.none"));
