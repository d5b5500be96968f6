// SPDX-License-Identifier: Apache-2.0
//
// Adding sources to a claim.
import { STANCES } from "../../verify/kinds.js";
import {
  checkbox, folded, hotkey, input, quietButton, submit, textarea,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, fill, h, tame } from "../page/dom.js";
import { acceptFiles, form } from "../page/form.js";
import { refresh, whisper } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { copyMaker, discardOriginal, firstChoices } from "../show/copy.js";
import { save, savedButton, savedView } from "../show/saved.js";
import { sourceList } from "../show/verdict.js";
import { editSourceButton } from "./edit.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("./check.js").Check} Check */

/**
 * Gives nothing if the member cancels.
 * @type {(desk: Desk, capture: string) => Promise<any>}
 */
async function askForPassage(desk, capture) {
  const chosen = h("blockquote", { dir: "auto", "aria-live": "polite" });
  /** @type {import("../show/picker.js").Quote | undefined} */
  let quote;
  let place;
  const view = savedView(desk, await desk.captureText(capture), (picked) => {
    quote = picked;
    fill(chosen, tame(picked.exact));
  });
  const send = async () => (place = await desk.place(capture, quote));
  await ask("passage", { send }, view, chosen);
  return place;
}

/**
 * Gives nothing, and erases the original, if the member cancels.
 * @type {(desk: Desk, original: string, from: string) => Promise<any>}
 */
async function askForCopy(desk, original, from) {
  const choices = firstChoices(original, from);
  const maker = await copyMaker(desk, choices, () => {});
  /** @type {Promise<unknown> | undefined} */
  let place;
  const send = () => (place = maker.place());
  if (await ask("edited.source", { send }, maker.original, maker.outgoing)) {
    return place;
  }
  await place?.catch(() => {}); // The dialog has shown the error.
  return discardOriginal(desk, choices);
}

function stanceButtons() {
  const buttons = STANCES.map((value) =>
    submit(`source.${value}`, { name: "stance", value }),
  );
  return [
    // Enter presses a form's first button, but must not choose a stance.
    h("button", { hidden: true }),
    h("fieldset", "", h("legend", "", t("source.stance")), acts(buttons)),
  ];
}

/** @type {(desk: Desk, check: Check) => HTMLFormElement} */
export function sourceForm(desk, { id: claim, sources, ours }) {
  /** @type {Map<unknown, string>} A retry uses the same saved page. */
  const captures = new Map();
  /** @type {Map<unknown, unknown>} And the same copy of a file. */
  const copies = new Map();

  /** @type {(values: Json, tell: (text: string) => void) => Promise<any>} */
  async function placeOf({ url, file, unsaved, passage }, progress) {
    if (unsaved && !file) return { url };
    if (copies.get(file)) return copies.get(file);
    let capture = captures.get(file ?? url);
    if (!capture) {
      const { pages, original } = await save(desk, { url, file }, progress);
      if (original) {
        copies.set(file, await askForCopy(desk, original, url));
        return copies.get(file);
      }
      [capture] = pages;
      captures.set(file ?? url, capture);
    }
    return passage ? askForPassage(desk, capture) : desk.place(capture);
  }

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const { url, file, stance, note } = values;
    if (!url && !file) throw problem("url", "url");
    if (!stance) throw problem("stance");
    try {
      const place = await placeOf(values, progress);
      if (!place) return;
      await desk.source({ claim, stance, place, note });
    } catch (/** @type {any} */ error) {
      if (error.code === "capture-failed") more.setAttribute("open", "");
      throw error;
    }
    await refresh();
    box.reset();
    whisper(t("source.done"));
  }

  const more = folded(
    "source.more",
    checkbox("passage", "source.passage"),
    checkbox("unsaved", "source.unsaved"),
    textarea("note", "source.note", { rows: 2 }),
    input("file", "source.file", { type: "file" }),
  );
  const isFirst = sources.length + ours.length === 0;
  const address = { type: "url", "data-start": isFirst, ...hotkey("s") };
  const box = form(
    { send, keep: `${claim}/source` },
    input("url", "source.url", address),
    more,
    stanceButtons(),
  );
  return acceptFiles(box);
}

/** @type {(session: import("../session.js").Session, c: Check) => unknown} */
export const ownSources = (session, { sources }) =>
  sourceList(sources, ({ record, place, ...source }) =>
    acts(
      savedButton(session.desk, place),
      editSourceButton(session, { record, place, ...source }),
      mayWithdraw(session, record) &&
        quietButton("source.remove", () => withdraw(session.desk, record)),
    ),
  );
