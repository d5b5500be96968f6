// SPDX-License-Identifier: Apache-2.0
//
// Blacks out more of a picture that a check has already. The new copy takes the
// old one's place, and goes out with the check's edit.
import { ignoring } from "../core/error.js";
import { ask } from "../page/dialog.js";
import { h, list } from "../page/dom.js";
import { go } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { firstChoices, pictureOf } from "../show/copy.js";
import { checkedRow } from "../show/finding.js";
import { PictureCopy } from "../show/picture-copy.js";
import { openContacts } from "../show/picture-text.js";
import { loadCheck, mayReword } from "./check.js";
import { detailsOf } from "./form-values.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Word } from "../show/picture-text.js" */
/** @import { Check } from "./check.js" */

/**
 * A picture that was saved unchanged has no original yet, and gets one.
 * @type {(desk: Desk, saved: Json) => Promise<string>}
 */
async function originalOf(desk, { id, original }) {
  const entry =
    original && (await desk.record(original).catch(ignoring("not-found")));
  return entry?.body ? original : desk.repeatOriginal(id);
}

/**
 * @type {(desk: Desk, check: Check, old: string, copy: string) =>
 *   Promise<void>}
 */
async function replaceCopy(desk, check, old, copy) {
  const { text, speaker, said, places = [] } = check.chain.claim;
  /** @param {Json} place */
  const isOld = (place) => place.capture === old;
  /** @param {Json} place A quote may have the words that are black now. */
  const next = (place) =>
    ({ ...detailsOf(place), url: place.url, capture: copy });

  for (const { record, stance, note, place } of check.sources) {
    if (!isOld(place)) continue;
    const edit = { stance, note, place: next(place), waits: true };
    await desk.editSource(record.id, edit);
  }
  if (mayReword(check) && places.some(isOld)) {
    const all = Array.from(places, (place, kept) =>
      (isOld(place) ? next(place) : { kept }));
    const wording = { text, speaker, said, places: all, waits: true };
    await desk.reword(check.id, wording);
  }
}

/**
 * The copy is edited, not its original, so that what is black stays black.
 * @type {(desk: Desk, saved: Json, words: Word[]) => Promise<PictureCopy>}
 */
async function markedCopy(desk, saved, words) {
  const picture = await pictureOf(desk, saved);
  if (!picture) throw problem("no-picture");
  const choices = { ...firstChoices(saved.id), share: "picture" };
  const editor = new PictureCopy(picture, choices, () => editor.draw());
  editor.offer(words);
  choices.areas = editor.areasOver(openContacts(words));
  editor.draw();
  return editor;
}

/**
 * Each check has a copy of its own, so the others keep what is covered here.
 * @type {(session: Session, claim: string, capture: string) =>
 *   Promise<unknown>}
 */
async function otherChecks({ desk }, claim, capture) {
  const { wordings } = await desk.chain(claim);
  const others = (await desk.checksWith(capture))
    .filter(({ id }) => !wordings.includes(id));
  return others.length > 0 && [
    h("p", "notice", t("cover.others")),
    list("claims", others.map((other) => checkedRow(other))),
  ];
}

/**
 * Ends in the check's form, from which the change is sent or published.
 * @param {Session} session
 * @param {string} claim
 * @param {string} capture
 * @param {Word[]} words Those that the node has read in the picture.
 */
export async function coverPicture(session, claim, capture, words) {
  const { desk } = session;
  const saved = await desk.captureText(capture);
  const { state } = await desk.record(capture);
  const editor = await markedCopy(desk, saved, words);
  async function send() {
    if (editor.choices.areas.length === 0) throw problem("no-area");
    const { file } = await editor.make();
    const { url, title } = saved;
    const original = await originalOf(desk, saved);
    const copy = await desk.signCopy(original, file, { url, title });
    await replaceCopy(desk, await loadCheck(session, claim), capture, copy);
  }
  const note = !state.is_waiting && h("p", "notice", t("cover.published"));
  const others = await otherChecks(session, claim, capture);
  const isSent =
    await ask("cover", { send }, note, others, editor.original, editor.tools);
  if (isSent && !document.querySelector(".writing")) {
    go(`judge=${claim}`, t("cover.done"));
  }
}
