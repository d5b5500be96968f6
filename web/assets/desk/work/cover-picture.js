// SPDX-License-Identifier: Apache-2.0
//
// Blacks out more of a picture that a check has already. In one black-out, the
// new picture takes the old one's place, and the old one is erased.
import { ask } from "../page/dialog.js";
import { go } from "../page/stage.js";
import { language, problem } from "../page/words.js";
import { firstChoices, pictureOf } from "../show/copy.js";
import { PictureCopy } from "../show/picture-copy.js";
import { openContacts } from "../show/picture-text.js";
import { confirmBlackout } from "./blackout.js";
import { loadCheck } from "./check.js";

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

/**
 * The node doesn't have what is typed in an open form.
 * @type {(session: Session, claim: string, old: string, sha256: string) =>
 *   Promise<void>}
 */
async function renameInForm(session, claim, old, sha256) {
  const box = document.querySelector(".writing [name=rationale]");
  if (!(box instanceof HTMLTextAreaElement && box.value.includes(old))) return;
  const { chain, sources } = await loadCheck(session, claim);
  const next = [...chain.claim.places ?? [], ...sources.map((it) => it.place)]
    .find(({ archived }) => archived?.sha256 === sha256);
  box.value = box.value.replaceAll(old, next?.capture ?? old);
  box.dispatchEvent(new Event("input", { bubbles: true }));
}

/**
 * @param {Session} session
 * @param {string} claim
 * @param {string} capture
 * @param {Word[]} words Those that the node has read in the picture.
 */
export async function coverPicture(session, claim, capture, words) {
  const { desk } = session;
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
  const next = await ask("cover", { send }, editor.original, editor.tools) &&
    await confirmBlackout(session, what, plan);
  if (!next || !what.cover) return;
  await renameInForm(session, next, capture, what.cover.sha256);
  if (next !== claim) {
    go(`${document.querySelector(".writing") ? "judge" : "claim"}=${next}`);
  }
}
