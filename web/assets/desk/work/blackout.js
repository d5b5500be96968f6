// SPDX-License-Identifier: Apache-2.0
//
// Blacking out words in a whole check: the words, then the effect.
import { checkbox, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { fill, h, said } from "../page/dom.js";
import { go } from "../page/stage.js";
import { language, problem, t } from "../page/words.js";
import { askKeeper } from "../people/root.js";
import { effectView, staysView, warningView } from "../show/effect.js";
import { excerpt } from "../show/finding.js";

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
function fileField({ id, body }) {
  const field = checkbox(id, "blackout.file");
  const name = excerpt(body.title ?? body.url ?? body.media_type);
  field.append(" ", said(name));
  return field;
}

/** @type {(session: Session, what: Blackout, plan: Json) => Promise<void>} */
async function confirm(session, what, plan) {
  let { claim } = what;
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
  const isSent = plan.needsRoot
    ? await askKeeper(session, "blackout.confirm", { send }, top, view)
    : await ask("blackout.confirm", { send: () => send() }, top, view);
  if (isSent && claim !== what.claim) {
    go(`claim=${claim}`, t("blackout.confirm.done"));
  }
}

/** @type {(session: Session, check: Check, why?: unknown) => Promise<void>} */
export async function blackOut(session, check, why) {
  const files = await unreadFiles(session, check);
  /** @type {Blackout} */
  const what = { claim: check.id, words: [], lang: language };
  /** @type {Json} */
  let plan = {};
  const forms = h("div", { role: "status" });
  /** @param {Json} values */
  async function send(values) {
    what.words = String(values.words).split("\n").filter((l) => l.trim());
    what.files = files.map(({ id }) => id).filter((id) => values[id]);
    plan = await session.desk.planBlackout(what);
    const warnings = plan.refusal ? plan.effect?.warnings ?? [] : [];
    fill(forms, warnings.filter((/** @type {Json} */ it) => it.form)
      .map(warningView));
    if (plan.refusal) throw problem(`blackout.${refusalOf(plan)}`, "words");
  }
  const words = textarea("words", "blackout.words", { "data-start": true });
  const fields = [words, forms, files.map(fileField)];
  if (await ask("blackout", { send }, why, ...fields)) {
    await confirm(session, what, plan);
  }
}

/** @type {(session: Session, check: Check) => unknown} */
export const blackoutButton = (session, check) =>
  quietButton("blackout.open", () => blackOut(session, check));
