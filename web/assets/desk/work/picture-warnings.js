// SPDX-License-Identifier: Apache-2.0
//
// Warns of phone numbers and mail addresses in the pictures that leave the
// desk, whether readers are shown them or not. The node reads the very copy
// that goes out, so every browser is told the same, and what is blacked out
// there is not found.
import { ignoring } from "../core/error.js";
import { mayRetract } from "../core/index.js";
import { button, quietButton } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { t } from "../page/words.js";
import { openContacts } from "../show/picture-text.js";
import { PICTURE } from "../show/showing.js";
import { titleOf } from "../show/verdict.js";
import { coverPicture } from "./cover-picture.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Word } from "../show/picture-text.js" */
/** @import { Check } from "./check.js" */
/**
 * A place, with its check.
 * @typedef {{claim: string, place: Json}} Placed
 * @typedef {object} Picture
 * @property {string} claim
 * @property {string} capture
 * @property {string} name
 * @property {Word[] | null} words Null if the picture was not read.
 */

/** @type {Map<string, Promise<Word[] | null>>} A capture never changes. */
const readings = new Map();

/**
 * Gives null if the node can't read the picture. A failure is tried again.
 * @type {(desk: Desk, id: string) => Promise<Word[] | null>}
 */
export function wordsIn(desk, id) {
  const reading = readings.get(id) ?? desk.pictured(id).then(
    ({ words }) => words,
    () => {
      readings.delete(id);
      return null;
    },
  );
  readings.set(id, reading);
  return reading;
}

/** @type {(check: Check, withPublished?: boolean) => Placed[]} */
export const placesInCheck = ({ id, chain, sources }, withPublished) =>
  [chain.claim, ...sources]
    .filter(({ record }) => withPublished || record.state.is_waiting)
    .flatMap((it) => it.place ?? it.places ?? [])
    .map((place) => ({ claim: id, place }));

/** @type {(effect: Json) => Placed[]} Of the drafts that it publishes. */
export const placesInEffect = (effect) =>
  Array.from(effect.records)
    .filter(({ change, body }) => change === "published" && body)
    .flatMap(({ id, kind, body, claim }) => (kind === "source"
      ? [{ claim: claim?.id, place: body }]
      : Array.from(body.places ?? [], (place) => ({ claim: id, place }))));

/** @param {Json} place Only a chain tells the type of its file. */
const mayBePicture = ({ capture, archived }) =>
  capture && (!archived || PICTURE.test(archived.media_type));

/**
 * Reads those of the desk's pictures that the places name. It takes one at a
 * time, since a node runs only a few such jobs at once.
 * @type {(session: Session, places: Placed[]) => Promise<Picture[]>}
 */
export async function readPictures({ desk, overview }, places) {
  const named = new Map(places
    .filter(({ place }) => mayBePicture(place))
    .map(({ claim, place }) => [place.capture, claim]));
  const pictures = [];
  for (const [capture, claim] of named) {
    const entry = await desk.record(capture).catch(ignoring("not-found"));
    const isOurs = entry?.speaker?.team === overview.team.id;
    if (isOurs && !entry.state.retraction &&
        PICTURE.test(entry.body?.media_type)) {
      const name = titleOf({ archived: entry.body });
      const words = await wordsIn(desk, capture);
      pictures.push({ claim, capture, name, words });
    }
  }
  return pictures;
}

/** @param {Picture[]} pictures */
export const contactsInPictures = (pictures) =>
  pictures.flatMap(({ words }) => openContacts(words ?? []));

/**
 * For a face or a name, which no warning points out.
 * @type {(session: Session, check: Check, place: Json) => unknown}
 */
export function coverButton(session, check, { capture, archived }) {
  const { media_type: type = "", record } = archived ?? {};
  const cover = async () => coverPicture(
    session, check.id, capture, await wordsIn(session.desk, capture) ?? []);
  return PICTURE.test(type) && !record.state.retraction &&
    mayRetract(session.overview.me, record) && quietButton("cover.any", cover);
}

/** @type {(session: Session, picture: Picture) => unknown} */
export function pictureWarning(session, { claim, capture, name, words }) {
  if (!words) return h("p", "notice", t("picture.unread", { name }));
  const open = openContacts(words);
  const cover = button("cover.open", () => {
    cover.closest("dialog")?.close();
    return coverPicture(session, claim, capture, words);
  });
  const facts = { name, words: open.join(", "), count: open.length };
  return open.length > 0 &&
    h("div", "contacts", h("p", "", t("picture.contacts", facts)), acts(cover));
}

/**
 * Gives a function that draws the warnings of a check's page. They come late,
 * and stay as they are while the rest is drawn again.
 * @type {(session: Session, isWriting: boolean) => (check: Check) => unknown}
 */
export function pictureWarnings(session, isWriting) {
  const view = h("div", { role: "status", class: "picture-warnings" });
  let [turn, drawn] = [0, ""];
  /** @param {Check} check */
  async function update(check) {
    const mine = ++turn;
    const all = await readPictures(session, placesInCheck(check, isWriting));
    if (mine !== turn || JSON.stringify(all) === drawn) return;
    drawn = JSON.stringify(all);
    fill(view, all.map((picture) => pictureWarning(session, picture)));
  }
  return (check) => {
    // The page itself reports a lost connection, and publishing warns again.
    update(check).catch(() => {});
    return view;
  };
}
