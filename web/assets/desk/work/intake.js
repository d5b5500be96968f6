// SPDX-License-Identifier: Apache-2.0
//
// The box that takes in an address, a post, a text or a file.
import { hotkey, input, submit, textarea } from "../page/controls.js";
import { h, isAddress } from "../page/dom.js";
import { acceptFiles, form } from "../page/form.js";
import { keepUnsent } from "../page/local.js";
import { go } from "../page/stage.js";
import { problem } from "../page/words.js";
import { save } from "../show/saved.js";
import { similarTo } from "./similar.js";

/** @typedef {import("../page/dom.js").Json} Json */

// A longer text is a post: it is saved, and the claim is quoted from it.
const CLAIM_MAX = 280;

/**
 * Splits off an address at the start or end, as "share" buttons put it.
 * @param {string} pasted
 */
function split(pasted) {
  const words = pasted.replace(/^www\.\S+$/, "https://$&").split(/(\s+)/);
  const at = [0, words.length - 1].find((i) => isAddress(words[i]));
  const url = at === undefined ? undefined : words.splice(at, 1)[0];
  return { url, text: words.join("").trim() };
}

/** @param {KeyboardEvent} event Enter sends; Shift and Enter breaks a line. */
function keydown(event) {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
}

/** @param {import("../session.js").Desk} desk */
export function intake(desk) {
  const unsaved = submit("intake.unsaved", { name: "unsaved", value: "yes" });
  unsaved.hidden = true;

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    if (!values.text && !values.file) throw problem("nothing", "text");
    const { url, text } = split(values.text);
    const isPost = !values.file && text.length > CLAIM_MAX;
    const file = isPost ? new File([text], "post.txt") : values.file;
    /** @type {string[]} */
    let pages = [];
    try {
      if (file || (url && !values.unsaved)) {
        pages = await save(desk, { url, file }, progress);
      }
    } catch (/** @type {any} */ error) {
      unsaved.hidden = Boolean(file) || error.code !== "capture-failed";
      box.file.value = "";
      throw error;
    }
    const id = crypto.randomUUID();
    if (!keepUnsent(`taken/${id}`, { pages, url, text: isPost ? "" : text })) {
      throw problem("no-storage");
    }
    go(`quote=${id}`);
  }

  const change = () => box.file.value && box.requestSubmit();
  const field = { rows: 2, keydown, "data-start": true, ...hotkey("n") };
  const box = form(
    { send, keep: "intake" },
    textarea("text", "intake", field),
    h(
      "div",
      "acts",
      submit("intake.do"),
      unsaved,
      input("file", "intake.file", { type: "file", class: "unseen", change }),
    ),
  );
  box.className = "intake";
  return [acceptFiles(box), similarTo(desk, box)];
}
