// SPDX-License-Identifier: Apache-2.0
//
// The box that takes in an address, a post, a text or a file.
//
// An address inside a text is never taken for the place that the text is from.
import { isShared } from "../core/address.js";
import { hotkey, input, submit, textarea } from "../page/controls.js";
import { h, isAddress } from "../page/dom.js";
import { acceptFiles, form } from "../page/form.js";
import { keepUnsent } from "../page/local.js";
import { go } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { abilities } from "../session.js";
import { firstChoices } from "../show/copy.js";
import { save } from "../show/saved.js";
import { PLAIN_TEXT } from "../show/text-copy.js";
import { similarTo } from "./similar.js";

/** @typedef {import("../page/dom.js").Json} Json */

/**
 * An address within a message says nothing about where the message is from.
 * @param {string} pasted
 */
function bareAddress(pasted) {
  const bare = /^(www\.\S+|([\w-]+\.)+[a-z]{2,}\/\S*)$/;
  const url = pasted.replace(bare, "https://$&");
  return isAddress(url) ? url : undefined;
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
  const browser = submit("saved.browser", { name: "browser", value: "yes" });
  unsaved.hidden = browser.hidden = true;

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    if (!values.text && !values.file) throw problem("nothing", "text");
    const { text, file } = values;
    if (file?.size === 0) throw problem("empty-file", "text");
    const url = bareAddress(text);
    /** @type {Awaited<ReturnType<typeof save>>} */
    let saved = { pages: [] };
    try {
      if (file || (url && !values.unsaved)) {
        const what = { url, file, browser: Boolean(values.browser) };
        saved = await save(desk, what, progress);
      }
    } catch (/** @type {any} */ error) {
      unsaved.hidden = Boolean(file) || error.code !== "capture-failed";
      browser.hidden =
        unsaved.hidden || Boolean(values.browser) || !abilities.canBrowse;
      unsaved.hidden ||= Boolean(error.sender);
      box.file.value = "";
      throw error;
    }
    const { original, isInUse } = saved;
    const originals =
      original ? [{ ...firstChoices(original, url), isInUse }] : [];
    if (text && !url) {
      const kept = await desk.takeIn(new Blob([text]), { type: PLAIN_TEXT });
      const how = { isInUse: kept.isInUse, isPasted: true };
      originals.push({ ...firstChoices(kept.id), ...how });
    }
    const id = crypto.randomUUID();
    const { pages } = saved;
    const taken = { pages, url, originals, isFetched: !file, name: file?.name };
    if (!keepUnsent(`taken/${id}`, taken)) throw problem("no-storage");
    go(`quote=${id}`, isShared(url) ? t("sender.left-out") : "");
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
      browser,
      unsaved,
      input("file", "intake.file", { type: "file", class: "unseen", change }),
    ),
  );
  box.className = "intake";
  return [acceptFiles(box), similarTo(desk, box)];
}
