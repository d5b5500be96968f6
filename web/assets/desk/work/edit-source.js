// SPDX-License-Identifier: Apache-2.0
//
// Editing a source. Its new version waits, and goes out with the check's edit.
import { STANCES } from "../../verify/kinds.js";
import { hasCode, ignoring } from "../core/error.js";
import {
  checkbox, choice, input, quietButton, submit, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { abilities } from "../session.js";
import { placeIn } from "../show/page-share.js";
import { canQuote, passageField } from "../show/passage.js";
import {
  PICTURE, isRecording, showingFields, showingOf,
} from "../show/showing.js";
import { readSaved } from "../show/thread.js";
import { quotedWords } from "../show/verdict.js";
import { detailsOf } from "./form-values.js";
import {
  interviewFields, interviewOf, interviewValues, rewordedInterview,
} from "./interview.js";
import { placeFinder } from "./new-place.js";
import { mayWithdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Quote } from "../show/picker.js" */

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
 * Keeps the page number and the moment, unless a quote is replaced.
 * @type {(old: Json, next: Json) => Json}
 */
function withPosition(old, next) {
  const kept = next.exact && quotedWords(old) ? undefined : detailsOf(old);
  const { page = kept?.page, moment_s: moment = kept?.moment_s } = next;
  return { ...next, page, moment_s: moment };
}

/**
 * The copy of a dropped PDF is plain text, so only its original has pages.
 * @type {(desk: Desk, saved: Json, quote: Quote) => Promise<Quote>}
 */
async function withPage(desk, { original }, quote) {
  const entry =
    original && (await desk.record(original).catch(ignoring("not-found")));
  if (entry?.body?.media_type !== "application/pdf") return quote;
  try {
    return { ...quote, page: (await desk.place(original, quote)).page };
  } catch (error) {
    // Some of the words may be blacked out in the copy.
    if (hasCode(error, "quote-absent", "quote-ambiguous")) return quote;
    throw error;
  }
}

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
  const find = placeFinder(desk);
  const url = place.url ?? place.archived?.url ?? "";
  return {
    values: { url },
    key: "url",
    fields: [
      input("url", "edit-source.url", { type: "url" }),
      abilities.canBrowse && checkbox("browser", "source.browser"),
      checkbox("unsaved", "source.unsaved"),
    ],
    async find(typed, progress) {
      const next = await find({ ...typed, passage: true }, progress);
      return next && typed.url === url ? withPosition(place, next) : next;
    },
  };
}

/**
 * The fields for the quote from a saved page. `find` gives the place with the
 * new quote, or nothing if the member has left the quote alone.
 * @type {(desk: Desk, place: Json) => Promise<undefined |
 *   {fields: unknown, find: (values: Json) => Promise<any>}>}
 */
async function quoteEditor(desk, place) {
  const { media_type: type, record } = place.archived ?? {};
  const mayHaveText = type && !PICTURE.test(type) && !isRecording(type);
  if (!mayHaveText || record.state.retraction || place.interview) {
    return undefined;
  }
  // The rest of a source can be changed also while its copy can't be read.
  const saved = await readSaved(desk, place.capture).catch(() => undefined);
  if (!saved || !canQuote(saved)) return undefined;
  const present = quotedWords(place);
  const passage = passageField(desk, saved, present);
  /** @param {Json} values */
  const find = async ({ unquoted }) => {
    const picked = unquoted ? undefined : passage.quote;
    if (!unquoted && !picked) return undefined;
    const quote = picked && await withPage(desk, saved, picked);
    // The source names this file already.
    const next = await placeIn(desk, saved, quote, { isWhole: true });
    const isSameFile = next.capture === place.capture;
    const url = isSameFile ? place.url : next.url;
    return { ...detailsOf(place), ...withPosition(place, next), url };
  };
  const fields = h(
    "fieldset",
    "",
    h("legend", "", t("edit-source.quote")),
    h("p", "small", t("passage.text")),
    passage.view,
    present && checkbox("unquoted", "edit-source.unquoted"),
  );
  return { fields, find };
}

/** @type {(desk: Desk, source: Json) => Promise<boolean>} */
async function editSource(desk, { record, stance, title, note, place }) {
  const { media, fields, details } = await showingEditor(desk, place);
  const where = placeEditor(desk, place);
  const quote = await quoteEditor(desk, place);
  const also = !place.capture && !place.interview &&
    submit("edit-source.fetch", { name: "fetch", value: "yes" });
  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const isMoved =
      values.fetch || values[where.key] !== where.values[where.key];
    const moved = isMoved ? await where.find(values, progress) : undefined;
    if (isMoved && !moved) throw problem("unsent");
    await desk.editSource(record.id, {
      stance: values.stance,
      title: values.ownTitle,
      note: values.note,
      place: moved ?? (await quote?.find(values)),
      showing: fields ? details() : undefined,
      interview: place.interview ? interviewOf(values) : undefined,
      waits: true,
    });
  }
  return ask(
    "edit-source",
    {
      send,
      also,
      values: { ...where.values, stance, ownTitle: title ?? "", note },
      keep: `${record.id}/edit`,
    },
    quote?.fields,
    where.fields,
    media,
    fields,
    choice("stance", "edit-source.stance", worded("source", STANCES)),
    input("ownTitle", "source.title"),
    textarea("note", "source.note", { "data-start": !quote }),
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
