// SPDX-License-Identifier: Apache-2.0
//
// Editing a source. Its new version waits, and goes out with the check's edit.
import { STANCES } from "../../verify/kinds.js";
import {
  checkbox, choice, input, quietButton, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { problem } from "../page/words.js";
import { abilities } from "../session.js";
import { showingFields, showingOf } from "../show/showing.js";
import {
  interviewFields, interviewOf, interviewValues, rewordedInterview,
} from "./interview.js";
import { placeFinder } from "./new-place.js";
import { mayWithdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */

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
    await desk.editSource(record.id, {
      stance: values.stance,
      title: values.ownTitle,
      note: values.note,
      place: moved,
      showing: fields ? details() : undefined,
      interview: place.interview ? interviewOf(values) : undefined,
      waits: true,
    });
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

/**
 * A member whose work needs approval proposes a published source's version.
 * @type {(session: Session, source: Json) => boolean}
 */
const mayEdit = (session, { record }) =>
  mayWithdraw(session, record) ||
  (!record.state.is_waiting && !session.overview.me.may_publish);

/** @type {(session: Session, source: Json) => unknown} */
export const editSourceButton = (session, source) =>
  mayEdit(session, source) &&
  quietButton("edit-source.open", () => editSource(session.desk, source));
