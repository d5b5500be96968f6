// SPDX-License-Identifier: Apache-2.0
//
// Withdrawing, discarding and erasing: each shows its effect first, and
// afterwards what stays.
//
// One withdrawal takes up to 256 records. A larger check needs assay retract
// --all.
import { mayRetract } from "../core/index.js";
import { FIRST, checkbox, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { announce, report } from "../page/stage.js";
import { has, language, t } from "../page/words.js";
import { answersOf } from "../show/choices.js";
import { effectView, preview, recordLine, staysView } from "../show/effect.js";

/** @import { Answer, Trial } from "../core/rehearsal.js" */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {Parameters<Session["desk"]["withdraw"]>[2] & {}} How */
/** @typedef {import("../session.js").Session} Session */
/**
 * @typedef {{along?: string[], erase?: true}} Wording
 *   The links of a draft wording; and whether erasing is the only way.
 */
/**
 * @typedef {{notice: unknown, run: () => Promise<void>}} Sequel
 *   A step that follows an erasure, for words that stand in other records, too.
 */

/** @type {(session: Session, record: Json) => boolean} */
export const mayWithdraw = ({ overview }, record) =>
  !record.state.retraction && mayRetract(overview.me, record);

/**
 * Whether the dialog offers to withdraw (false), to erase (true), or both.
 * Erasing a draft's source or verdict would take the unfinished texts along.
 * @type {(record: Json, wording: Wording) => boolean[]}
 */
function waysFor({ kind, state }, { along, erase }) {
  if (state.retraction || erase) return [true];
  const isPart = ["source", "verdict"].includes(kind);
  const keepsText = kind === "link" || along || (state.is_waiting && isPart);
  return keepsText ? [false] : [false, true];
}

/** @type {(record: Json, effect: Json, wording: Wording) => unknown[]} */
function leftBy({ kind, state }, effect, { along }) {
  /** @param {Json} entry */
  const isErased = ({ change }) => change === "erased";
  const aside = effect.records.some(isErased) && h("p", "", t("stays.aside"));
  const isDraftPart = along || (state.is_waiting && kind !== "claim");
  const claim = kind === "verdict" && h("p", "", t("stays.claim"));
  const records = isDraftPart ? [] : [...staysView(effect), claim];
  return [...records, aside].filter(Boolean);
}

/**
 * @type {(session: Session, record: Json, wording?: Wording, sequel?: Sequel)
 *   => Promise<void>}
 */
export async function withdraw(session, { id }, wording = {}, sequel) {
  const { desk } = session;
  const record = await desk.record(id);
  const { kind, state } = record;
  const ways = waysFor(record, wording);
  /** @type {(how: How, answers: Answer[]) => Promise<Trial>} */
  const tryOut = (how, answers) => desk.effect(
    (d) => d.withdraw(id, t("discard.reason"), how),
    { lang: language, answers },
  );
  /** @type {(values: Json) => How} */
  function howOf(values) {
    const erase = ways[values.erase ? 1 : 0];
    const goesBack = answersOf(values)
      .some(({ sort, is_kept: isKept }) => sort === "version" && isKept);
    const all = (erase && !goesBack) || (kind === "claim" && !wording.along);
    return { erase, all, ...wording };
  }
  /** @type {(effect: Json, how: How) => unknown} */
  const draw = (effect, { erase }) => [
    erase && sequel?.notice,
    effectView(effect, leftBy(record, effect, wording)),
  ];
  const { view, trialOf } = await preview(
    { howOf, tryOut, draw },
    {},
    ways.length > 1 && checkbox("erase", "withdraw.erase"),
  );
  /** @type {Json} */
  let done = {};
  /** @param {Json} values */
  async function send(values) {
    const { reason = t("discard.reason") } = values;
    done = { trial: await trialOf(values), how: howOf(values) };
    await desk.agreeing(done.trial).withdraw(id, reason, done.how);
  }
  const isWording = wording.along && kind !== "verdict";
  const name = isWording ? "thing.wording" : `thing.${kind}`;
  const words = { thing: t(has(name) ? name : "thing.other") };
  const stage = state.is_waiting ? "discard" : "withdraw";
  const isSent = await ask(
    state.retraction ? "erase" : stage,
    { send, words, keep: `${id}/withdraw` },
    h("p", "thing", recordLine(record)),
    !state.is_waiting && textarea("reason", "withdraw.reason", FIRST),
    view,
  );
  if (!isSent) return;
  const left = leftBy(record, done.trial.effect, wording);
  if (left.length > 0) report(h("p", "", t("stays")), left);
  else announce(t("stays.none"));
  if (done.how.erase && sequel) await sequel.run();
}

/**
 * The button KEY that withdraws a record, or one that erases it afterwards.
 * @type {(session: Session, key: string, record: Json, sequel?: Sequel) =>
 *   unknown}
 */
export function removeButton(session, key, record, sequel) {
  const { retraction, body } = record.state;
  return (
    body === "held" &&
    mayRetract(session.overview.me, record) &&
    quietButton(retraction ? "erase.do" : key, () =>
      withdraw(session, record, {}, sequel))
  );
}
