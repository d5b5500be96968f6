// SPDX-License-Identifier: Apache-2.0
//
// Editing a claim's wording, speaker and date, and a source.
import { STANCES } from "../../verify/kinds.js";
import {
  FIRST, REQUIRED, checkbox, choice, input, quietButton, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { abilities } from "../session.js";
import { showingFields, showingOf } from "../show/showing.js";
import { isLive } from "./check.js";
import {
  interviewFields, interviewOf, interviewValues, rewordedInterview,
} from "./interview.js";
import { placeFinder } from "./new-place.js";
import { askWithPage } from "./publish.js";
import { mayWithdraw } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

export const DATE = /^(\d{4}(-\d\d){0,2})?$/;

/**
 * The links of the current wording that are not published yet.
 * @type {(check: Check) => Json[]}
 */
export const draftLinks = ({ id, chain }) =>
  chain.rewordings.filter(
    (/** @type {Json} */ { state, about }) =>
      state.is_waiting && about[0].id === id,
  );

/**
 * A dialog that ends in a new wording. Its change may give nothing, to cancel.
 * @param {Desk} desk
 * @param {Check} check
 * @param {object} plan
 * @param {string} plan.key
 * @param {(values: Json, progress: (text: string) => void) =>
 *   Promise<Json | undefined>} plan.change
 * @param {unknown[]} fields
 */
export function askToReword(desk, check, { key, change }, ...fields) {
  const { id, chain } = check;
  const { text, speaker, said } = chain.claim;
  const note = draftLinks(check).find(({ body }) => body.note)?.body.note;
  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const changes = await change(values, progress);
    if (!changes) throw problem("unsent");
    const { note } = values;
    await desk.reword(id, { text, speaker, said, note, ...changes });
  }
  return ask(
    key,
    { send, values: { text, speaker, said, note }, keep: `${id}/${key}` },
    h("p", "said", t(chain.last_published ? "reword.public" : "reword.draft")),
    check.waiting.some(({ schedule }) => schedule) &&
      h("p", "notice", t("reword.scheduled")),
    fields,
    chain.last_published && textarea("note", "reword.note", REQUIRED),
  );
}

/** @type {(desk: Desk, check: Check) => Promise<boolean>} */
function reword(desk, check) {
  /** @param {Json} values */
  async function change({ text, speaker, said }) {
    if (!DATE.test(said)) throw problem("date", "said");
    return { text, speaker, said };
  }
  return askToReword(
    desk,
    check,
    { key: "reword", change },
    textarea("text", "quote.claim", FIRST),
    input("speaker", "quote.speaker"),
    input("said", "reword.said"),
  );
}

/** @param {Check} check */
export const mayReword = (check) =>
  check.isOurs(check.chain.claim) && isLive(check.chain.claim);

/** @type {(session: Session, check: Check) => unknown} */
export const rewordButton = ({ desk }, check) =>
  mayReword(check) && quietButton("reword", () => reword(desk, check));

/**
 * The fields for what readers see of a place of a chain.
 * @type {(desk: Desk, place: Json) => ReturnType<typeof showingFields>}
 */
export const showingEditor = (desk, place) =>
  showingFields(
    desk,
    { id: place.capture, media_type: place.archived?.media_type ?? "" },
    showingOf(place),
  );

/**
 * The fields of a source's place. If the one named by `key` changes, `find`
 * gives the new place.
 * @type {(desk: Desk, place: Json) => {values: Json, fields: unknown[],
 *   key: string, find: ReturnType<typeof placeFinder>}}
 */
function placeEditor(desk, place) {
  if (place.interview) {
    const values = interviewValues(place);
    return {
      values,
      fields: interviewFields(values.words !== ""),
      key: "words",
      find: (typed) => rewordedInterview(desk, place, typed),
    };
  }
  return {
    values: { url: place.url ?? place.archived?.url ?? "" },
    key: "url",
    fields: [
      input("url", "edit-source.url", { type: "url" }),
      abilities.canBrowse && checkbox("browser", "source.browser"),
      checkbox("unsaved", "source.unsaved"),
    ],
    find: placeFinder(desk),
  };
}

/** @type {(desk: Desk, source: Json) => Promise<boolean>} */
async function editSource(desk, { record, stance, title, note, place }) {
  const { media, fields, details } = await showingEditor(desk, place);
  const where = placeEditor(desk, place);
  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const isMoved = values[where.key] !== where.values[where.key];
    const moved = isMoved ? await where.find(values, progress) : undefined;
    if (isMoved && !moved) throw problem("unsent");
    const said = {
      stance: values.stance,
      title: values.ownTitle,
      note: values.note,
      place: moved,
      showing: fields ? details() : undefined,
      interview: place.interview ? interviewOf(values) : undefined,
      reason: t("edit-source.reason"),
    };
    /** @type {import("./publish.js").Act} */
    const act = (acts) => acts.editSource(record.id, said);
    if (record.state.is_waiting) await act(desk);
    else if (!(await askWithPage(desk, "replace-source", act))) {
      throw problem("unsent");
    }
  }
  return ask(
    "edit-source",
    {
      send,
      values: { ...where.values, stance, ownTitle: title ?? "", note },
      keep: `${record.id}/edit`,
    },
    where.fields,
    media,
    fields,
    choice("stance", "edit-source.stance", worded("source", STANCES)),
    input("ownTitle", "source.title"),
    textarea("note", "source.note", { "data-start": true }),
  );
}

/** @type {(session: Session, source: Json) => unknown} */
export const editSourceButton = (session, source) =>
  mayWithdraw(session, source.record) &&
  quietButton("edit-source.open", () => editSource(session.desk, source));
