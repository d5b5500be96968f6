// SPDX-License-Identifier: Apache-2.0
//
// Blacks out more of a picture that a check has already. In one black-out, the
// new picture takes the old one's place, and the old one is erased.
import { ask } from "../page/dialog.js";
import { setValues, valuesOf } from "../page/form.js";
import { go } from "../page/stage.js";
import { language, problem } from "../page/words.js";
import { firstChoices, pictureOf } from "../show/copy.js";
import { PictureCopy } from "../show/picture-copy.js";
import { openContacts } from "../show/picture-text.js";
import { confirmBlackout } from "./blackout.js";
import { loadCheck } from "./check.js";
import { shareNow, startDraft } from "./draft.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Word } from "../show/picture-text.js" */
/** @import { Blackout } from "../core/blacking-out.js" */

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

/** @type {() => HTMLFormElement | null} */
const openForm = () => document.querySelector(".writing form");

/**
 * The node may not have what was typed in the open form, and the copy of a
 * draft claim gets a new form.
 * @type {(session: Session, what: Blackout, next: string, typed: Json) =>
 *   Promise<void>}
 */
async function keepTyped(session, { claim, files = [], cover }, next, typed) {
  const check = await loadCheck(session, next);
  const { capture = files[0] } =
    [...check.chain.claim.places ?? [], ...check.sources.map((it) => it.place)]
      .find(({ archived }) => archived?.sha256 === cover?.sha256) ?? {};
  const rationale = typed.rationale.replaceAll(files[0], capture);
  const form = openForm();

  if (next !== claim) {
    startDraft(check, { ...typed, rationale }, next);
    go(`judge=${next}`);
  } else if (form && rationale !== typed.rationale) {
    setValues(form, { rationale });
    form.dispatchEvent(new Event("input"));
  }
}

/**
 * @param {Session} session
 * @param {string} claim
 * @param {string} capture
 * @param {Word[]} words Those that the node has read in the picture.
 */
export async function coverPicture(session, claim, capture, words) {
  const { desk } = session;
  await shareNow(openForm());
  const editor = await markedCopy(desk, await desk.captureText(capture), words);
  /** @type {Blackout} */
  const what = { claim, words: [], files: [capture], lang: language };
  /** @type {Json} */
  let plan = {};
  async function send() {
    if (editor.choices.areas.length === 0) throw problem("no-area");
    what.cover = await desk.storeCover((await editor.make()).file);
    plan = await desk.planBlackout(what);
    if (plan.refusal) throw problem(`blackout.${plan.refusal}`);
  }
  const form = openForm();
  const typed = form && valuesOf(form);
  const next = await ask("cover", { send }, editor.original, editor.tools) &&
    await confirmBlackout(session, what, plan);

  if (next && typed) await keepTyped(session, what, next, typed);
  else if (next && next !== claim) go(`claim=${next}`);
}
