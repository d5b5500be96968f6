// SPDX-License-Identifier: Apache-2.0
//
// The box in which the reasons are written, in CommonMark.
import { toUtf8 } from "../../verify/bytes.js";
import { TEXT_MAX, url as cleanUrl } from "../core/input.js";
import {
  FIRST, REQUIRED, button, hotkey, input, labelled, select,
} from "../page/controls.js";
import { ask, tell } from "../page/dialog.js";
import { acts, fill, h } from "../page/dom.js";
import { say, t } from "../page/words.js";
import { placeName } from "../show/verdict.js";
import { fromHtml, label, target } from "./markdown.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./check.js").Check} Check */

/**
 * Takes the place of the selection. Only the old command can be undone.
 * @type {(box: HTMLTextAreaElement, text: string) => void}
 */
function insert(box, text) {
  box.focus();
  if (document.execCommand("insertText", false, text)) return;
  box.setRangeText(text, box.selectionStart, box.selectionEnd, "end");
  box.dispatchEvent(new Event("input", { bubbles: true }));
}

/** A double click takes the space behind a word along. */
function selected(/** @type {HTMLTextAreaElement} */ box) {
  const all = box.value.slice(box.selectionStart, box.selectionEnd);
  box.selectionEnd -= all.length - all.trimEnd().length;
  return all.trimEnd();
}

/** @param {HTMLTextAreaElement} box */
function addBold(box) {
  const words = selected(box);
  insert(box, `**${words}**`);
  if (!words) box.selectionEnd -= "**".length;
}

/** @type {(box: HTMLTextAreaElement, mark: string) => void} */
function markLines(box, mark) {
  const before = box.value.slice(0, box.selectionStart);
  box.selectionStart = before.lastIndexOf("\n") + 1;
  const lines = box.value.slice(box.selectionStart, box.selectionEnd);
  insert(box, lines ? lines.replace(/^(?=.)/gm, mark) : mark);
}

/** @param {HTMLTextAreaElement} box */
async function addLink(box) {
  let link = "";
  /** @param {Json} values */
  async function send({ words, url }) {
    const address = target(cleanUrl("url", url) ?? "");
    link = words ? `[${label(words)}](${address})` : address;
  }
  const fields = [
    input("url", "reasons.link.url", FIRST),
    input("words", "reasons.link.words"),
  ];
  const values = { words: selected(box) };
  if (await ask("reasons.link", { send, values }, fields)) insert(box, link);
}

/** @param {Json} place */
const addressOf = ({ capture, moment_s: moment, archived }) =>
  moment && archived.media_type.startsWith("video")
    ? `${capture}#t=${moment}`
    : capture;

/** @type {(check: Check) => [string, string][]} Addresses, with titles. */
const picturesOf = ({ chain, sources }) =>
  [...chain.claim.places ?? [], ...sources.map(({ place }) => place)]
    .filter(({ show }) => show)
    .filter(({ archived }) => /^(image|video)/.test(archived?.media_type))
    .map((place) => [addressOf(place), placeName(place)]);

/** @type {(box: HTMLTextAreaElement, check: Check) => Promise<void>} */
async function addPicture(box, check) {
  const pictures = picturesOf(check);
  if (pictures.length === 0) {
    return tell("reasons.picture", {}, say("reasons.picture.none"));
  }
  let picture = "";
  /** @param {Json} values */
  const send = async ({ address, words }) =>
    (picture = `\n\n![${label(words)}](${address})\n\n`);
  const fields = [
    select("address", "reasons.picture.which", pictures),
    input("words", "reasons.picture.words", REQUIRED),
  ];
  if (await ask("reasons.picture", { send }, fields)) insert(box, picture);
}

/**
 * The limit is in bytes, so the room is told in characters like those so far.
 * @param {string} text
 */
export function roomFor(text) {
  const bytes = toUtf8(text).length;
  const width = bytes > 0 ? bytes / [...text].length : 1;
  return Math.floor((TEXT_MAX - bytes) / width);
}

/** @param {ClipboardEvent} event */
export function paste(event) {
  const box = /** @type {HTMLTextAreaElement} */ (event.target);
  const text = fromHtml(event.clipboardData?.getData("text/html") ?? "");
  if (!text) return;
  event.preventDefault();
  insert(box, text);
}

/** @param {{data: Check}} live */
export function reasonsField(live) {
  const box = h("textarea", {
    ...{ name: "rationale", dir: "auto", rows: 7, paste },
    ...{ ...REQUIRED, ...hotkey("w") },
  });
  const room = h("p", "small");
  function fit() {
    const count = roomFor(box.value);
    const { scrollY } = window;
    room.classList.toggle("absent", count < 0);
    fill(room, t(count < 0 ? "reasons.over" : "reasons.room", {
      count: Math.abs(count),
    }));
    box.style.height = "";
    box.style.height = `${box.scrollHeight + 2}px`;
    scrollTo(scrollX, scrollY);
  }
  const tools = acts(
    button("reasons.link", () => addLink(box)),
    button("reasons.bold", () => addBold(box)),
    button("reasons.list", () => markLines(box, "- ")),
    button("reasons.heading", () => markLines(box, "## ")),
    button("reasons.picture", () => addPicture(box, live.data)),
  );
  const field = labelled("judge.reasons", box);
  box.before(tools);
  box.after(room);
  // The form is filled before it is shown, and again with another version.
  box.addEventListener("input", fit);
  box.addEventListener("filled", fit);
  let width = 0;
  new ResizeObserver(() => {
    if (width !== field.clientWidth) requestAnimationFrame(fit);
    width = field.clientWidth;
  }).observe(field);
  field.classList.add("reasons-field");
  return field;
}
