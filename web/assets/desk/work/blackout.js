// SPDX-License-Identifier: Apache-2.0
//
// Blacking out words in a whole check: the words, then the effect.
import { button, checkbox, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { go } from "../page/stage.js";
import { language, problem, t } from "../page/words.js";
import { askKeeper } from "../people/root.js";
import { answersOf, fillChoices } from "../show/choices.js";
import {
  effectView, recordLine, staysView, subjectOf, warningView,
} from "../show/effect.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("../core/blacking-out.js").Blackout} Blackout */
/** @typedef {import("./check.js").Check} Check */

/**
 * The check's files that no program reads reliably.
 * @type {(session: Session, check: Check) => Promise<Json[]>}
 */
async function unreadFiles({ desk }, { id }) {
  const { effect } = await desk.planBlackout({ claim: id, words: [] });
  return effect.stays.filter((/** @type {Json} */ f) => f.reason === "unread");
}

/** @param {Json} plan */
function refusalOf({ refusal, effect }) {
  /** @param {Json} it */
  const isUnsearched = (it) => ["damaged", "missing"].includes(it.reason);
  const mayHide = refusal === "not-found" && effect.stays.some(isUnsearched);
  return mayHide ? "unsearched" : refusal;
}

/** @param {Json} file */
function fileField(file) {
  const field = checkbox(file.id, "blackout.file");
  field.append(" ", h("span", "", recordLine(file)));
  return field;
}

/**
 * Shows the effect, and signs. Gives the claim's id if the member agrees.
 * @type {(session: Session, what: Blackout, plan: Json, also?: unknown) =>
 *   Promise<string | undefined>}
 */
export async function confirmBlackout(session, what, plan, also) {
  let claim;
  /** @param {import("../people/root.js").Root} [root] */
  async function send(root) {
    claim = await session.desk.blackOut(what, plan, root?.signer);
  }
  const beyond = h("p", "", t("blackout.beyond"));
  const why = plan.needsRoot && h("p", "", t("blackout.root"));
  const view = effectView(plan.effect, staysView(plan.effect), beyond, why);
  // The effect is read first, so the focus must not scroll past it.
  const start = { class: "effect", tabindex: -1, "data-start": true };
  const top = h("div", start, plan.effect.warnings.map(warningView));
  await (plan.needsRoot
    ? askKeeper(session, "blackout.confirm", { send, also }, top, view)
    : ask("blackout.confirm", { send: () => send(), also }, top, view));
  return claim;
}

/** @type {(session: Session, check: Check, why?: unknown) => Promise<void>} */
export async function blackOut(session, check, why) {
  const files = await unreadFiles(session, check);
  /** @type {Blackout} */
  const what = { claim: check.id, words: [], lang: language };
  /** @type {Json} */
  let plan = {};
  const forms = h("div");
  /** @param {Json} values */
  async function send(values) {
    what.words = String(values.words).split("\n").filter((l) => l.trim());
    what.files = files.map(({ id }) => id).filter((id) => values[id]);
    what.answers = answersOf(values);
    plan = await session.desk.planBlackout(what);
    fillChoices(forms, plan.choices, subjectOf);
    if (plan.refusal) throw problem(`blackout.${refusalOf(plan)}`, "words");
  }
  const words = textarea("words", "blackout.words", { "data-start": true });
  // The forms of other words may be others.
  words.addEventListener("input", () => forms.replaceChildren());
  const fields = [why, words, forms, files.map(fileField)];
  let goesOn = true;
  const back = button("blackout.back", () => {
    goesOn = true;
    back.closest("dialog")?.close();
  });
  while (goesOn && await ask("blackout", { send }, ...fields)) {
    goesOn = false;
    const claim = await confirmBlackout(session, what, plan, back);
    if (claim && claim !== what.claim) {
      go(`claim=${claim}`, t("blackout.confirm.done"));
    }
  }
}

/** @type {(session: Session, check: Check) => unknown} */
export const blackoutButton = (session, check) =>
  quietButton("blackout.open", () => blackOut(session, check));
