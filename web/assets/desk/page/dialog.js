// SPDX-License-Identifier: Apache-2.0
//
// Dialogs. The message KEY is the title, KEY.text explains, KEY.do is the
// button, and KEY.done is announced afterwards.
import { button, newId, submit } from "./controls.js";
import { acts, byId, h } from "./dom.js";
import { form } from "./form.js";
import { announce, focusStart, refresh } from "./stage.js";
import { has, say, t } from "./words.js";

/** @typedef {import("./dom.js").Json} Json */

/** @type {(key: string, words: Json, body: unknown) => HTMLDialogElement} */
function open(key, words, body) {
  const title = h("h2", { id: newId() }, t(key, words));
  const dialog = h(
    "dialog",
    { "aria-labelledby": title.id, close },
    title,
    has(`${key}.text`) && say(`${key}.text`, words),
    body,
  );
  function close() {
    dialog.remove();
    if (document.activeElement === document.body) focusStart(byId("main"));
  }
  document.body.append(dialog);
  dialog.showModal();
  focusStart(dialog, false);
  return dialog;
}

/** @type {(key: string, words: Json, ...content: unknown[]) => void} */
export function tell(key, words, ...content) {
  const close = button("dialog.close", () => dialog.close());
  const dialog = open(key, words, [content, acts(close)]);
}

/**
 * A dialog with a form. Gives whether it was sent, once it is closed.
 * @param {string} key
 * @param {import("./form.js").Plan & {words?: Json, also?: unknown}} plan With
 *   `also`, a second button that sends the form.
 * @param {unknown[]} fields
 * @returns {Promise<boolean>}
 */
export function ask(key, plan, ...fields) {
  /** @type {typeof plan.send} */
  async function send(values, progress) {
    hold(true);
    try {
      await plan.send(values, (text) => {
        hold(false);
        progress(text);
      });
    } finally {
      hold(false);
    }
    if (has(`${key}.done`)) announce(t(`${key}.done`, plan.words));
    await refresh();
    dialog.close("sent");
  }
  /**
   * Closing doesn't stop a write, so nobody can close the dialog meanwhile.
   * Only a long job, which shows its progress, may go on behind it.
   * @param {boolean} isHeld
   */
  function hold(isHeld) {
    cancel.toggleAttribute("disabled", isHeld);
    dialog.setAttribute("closedby", isHeld ? "none" : "closerequest");
    dialog.oncancel = () => !isHeld;
  }
  const cancel = button("dialog.cancel", () => dialog.close());
  const buttons = acts(submit(`${key}.do`), plan.also, cancel);
  const body = form({ ...plan, send }, fields, buttons);
  const dialog = open(key, plan.words ?? {}, body);
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => resolve(dialog.returnValue !== "")),
  );
}
