// SPDX-License-Identifier: Apache-2.0
//
// Adding sources to a claim.
import { STANCES } from "../../verify/kinds.js";
import { cleanAddress } from "../core/address.js";
import { isWebArchive } from "../core/captures.js";
import {
  choice, folded, hotkey, input, quietButton, submit, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { acceptFiles, form, warnOnce } from "../page/form.js";
import { refresh, whisper } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { savedButton } from "../show/saved.js";
import { sourceList } from "../show/verdict.js";
import { alsoCited, noticeButtons } from "./cited.js";
import { editSourceButton } from "./edit-source.js";
import { interviewFields, interviewPlace } from "./interview.js";
import { placeFields, placeFinder } from "./new-place.js";
import { newerCopyButtons, saveAgainButton, traceButtons } from "./origins.js";
import { coverButton } from "./picture-warnings.js";
import { removeCopyButton } from "./places.js";
import { removeButton } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/**
 * A source of an edit waits for it, also in a desk that keeps no drafts.
 * @param {Check} check
 */
const placement = ({ id, published }) =>
  ({ claim: id, waits: published.length > 0 });

/** @type {(desk: Desk, check: Check) => Promise<boolean>} */
function addInterview(desk, check) {
  /** @param {Json} values */
  async function send({ stance, note, ...values }) {
    const place = await interviewPlace(desk, values);
    await desk.source({ ...placement(check), stance, place, note });
  }
  return ask(
    "talk",
    { send, values: { how: "phone" }, keep: `${check.id}/interview` },
    interviewFields(true),
    textarea("note", "source.note", { rows: 2 }),
    choice("stance", "edit-source.stance", worded("source", STANCES)),
  );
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

/** @type {(desk: Desk, live: {data: Check}) => HTMLFormElement} */
export function sourceForm(desk, live) {
  const { id, sources, ours } = live.data;
  const placeOf = placeFinder(desk, live);

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const { url, file, stance, note } = values;
    if (!url && !file) throw problem("url", "url");
    if (!stance) throw problem("stance");
    const isSame = (/** @type {Json} */ { place }) =>
      place.url && cleanAddress(place.url) === cleanAddress(url);
    if (!file && live.data.sources.some(isSame)) {
      warnOnce("source-again", "url", `${id} ${url}`);
    }
    try {
      const place = await placeOf({ ...values, passage: true }, progress);
      if (!place) return;
      // A saved copy has got the title already, unless an archive had its own.
      const isArchive = file && await isWebArchive(file, file.name);
      const title = place.capture && !isArchive ? undefined : values.title;
      await desk.source(
        { ...placement(live.data), stance, place, title, note });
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
    placeFields(),
    textarea("note", "source.note", { rows: 2 }),
  );
  // A phone's keyboard would scroll the rating out of view.
  const isFirst = sources.length + ours.length === 0 &&
    !matchMedia("(pointer: coarse)").matches;
  const address = { type: "url", "data-start": isFirst, ...hotkey("s") };
  const box = form(
    { send, keep: `${id}/source` },
    input("url", "source.url", address),
    more,
    stanceButtons(),
    acts(quietButton("talk.open", () => addInterview(desk, live.data))),
  );
  return acceptFiles(box);
}

/**
 * What is done to a copy stands where it is shown. An interview's is not shown.
 * @type {(session: Session, check: Check, place: Json) => unknown}
 */
function copyButton(session, check, place) {
  const remove = removeCopyButton(session, check, place);
  if (place.interview) return remove;
  return savedButton(
    session.desk, place, saveAgainButton(session, place), remove);
}

/** @type {(session: Session, check: Check, isWriting: boolean) => unknown} */
export const ownSources = (session, check, isWriting) =>
  sourceList(check.sources, (source) => [
    alsoCited(check, source),
    acts(
      copyButton(session, check, source.place),
      isWriting && editSourceButton(session, source),
      coverButton(session, check, source.place),
      traceButtons(session, check, source),
      newerCopyButtons(session, source),
      noticeButtons(session, check, source),
      removeButton(session, "source.remove", source.record),
    ),
  ]);
