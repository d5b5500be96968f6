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
import { effectView, recordLine, staysView } from "../show/effect.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {{along?: string[]}} Wording The links of a draft wording. */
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
function waysFor({ kind, state }, { along }) {
  if (state.retraction) return [true];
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
 * @type {(desk: Desk, record: Json, wording?: Wording, sequel?: Sequel) =>
 *   Promise<void>}
 */
export async function withdraw(desk, { id }, wording = {}, sequel) {
  const record = await desk.record(id);
  const { kind, state } = record;
  const ways = waysFor(record, wording);
  /** @param {boolean} erase */
  const how = (erase) =>
    ({ erase, all: erase || (kind === "claim" && !wording.along), ...wording });
  /** @param {boolean} erase */
  const tryOut = (erase) =>
    desk.effect((d) => d.withdraw(id, t("discard.reason"), how(erase)), {
      lang: language,
    });
  const trials = await Promise.all(ways.map(tryOut));
  let chosen = 0;
  /** @param {Json} values */
  async function send({ reason = t("discard.reason"), erase }) {
    chosen = erase ? 1 : 0;
    await desk.agreeing(trials[chosen]).withdraw(id, reason, how(ways[chosen]));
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
    ways.length > 1 && checkbox("erase", "withdraw.erase"),
    trials.map(({ effect }, index) =>
      h(
        "div",
        index === 0 ? "unless-erased" : "if-erased",
        ways[index] && sequel?.notice,
        effectView(effect, leftBy(record, effect, wording)),
      ),
    ),
  );
  if (!isSent) return;
  const left = leftBy(record, trials[chosen].effect, wording);
  if (left.length > 0) report(h("p", "", t("stays")), left);
  else announce(t("stays.none"));
  if (ways[chosen] && sequel) await sequel.run();
}

/**
 * The button KEY that withdraws a record, or one that erases it afterwards.
 * @type {(session: Session, key: string, record: Json, sequel?: Sequel) =>
 *   unknown}
 */
export function removeButton({ desk, overview }, key, record, sequel) {
  const { retraction, body } = record.state;
  return (
    body === "held" &&
    mayRetract(overview.me, record) &&
    quietButton(retraction ? "erase.do" : key, () =>
      withdraw(desk, record, {}, sequel))
  );
}
