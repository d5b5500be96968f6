// SPDX-License-Identifier: Apache-2.0
//
// Objecting to another desk's verdict, and answering an objection.
import { isLive } from "../core/wordings.js";
import { FIRST, button, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts } from "../page/dom.js";
import { t } from "../page/words.js";
import { deskOf } from "../show/finding.js";
import { aside } from "../show/verdict.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/**
 * The key of a message about something that is said in the desk's name.
 * @type {(session: Session, key: string) => string}
 */
export const orProposal = ({ overview }, key) =>
  overview.me.may_publish || !overview.holds ? key : `${key}-proposal`;

/**
 * A button for a dialog with one public text about a record.
 * @param {string} key
 * @param {Json} record
 * @param {(id: string, text: string) => Promise<unknown>} write
 */
export function replyButton(key, record, write) {
  const plan = {
    keep: `${record.id}/${key}`,
    words: { desk: deskOf(record) },
    /** @param {Json} values */
    send: ({ text }) => write(record.id, text),
  };
  const field = () => textarea("text", `${key}.field`, { ...FIRST, rows: 5 });
  return button(`${key}.open`, () => ask(key, plan, field()));
}

/**
 * @param {Session} session
 * @param {Json} challenge As in a chain.
 * @param {boolean} isToUs
 */
function objectionView(session, challenge, isToUs) {
  const { record, reason, answer } = challenge;
  const reply = replyButton(orProposal(session, "reply"), record, (id, text) =>
    session.desk.answer(id, text),
  );
  const replied = answer?.state.is_waiting ? "replied.waits" : "replied";
  return aside(
    t("objected", { desk: deskOf(record) }),
    reason,
    answer
      ? aside(t(replied, { desk: deskOf(answer) }), answer.body?.note)
      : isToUs && acts(reply),
  );
}

/**
 * @param {Session} session
 * @param {Json} record What the objections are about.
 * @param {Json[]} challenges
 */
export function objectionsTo(session, record, challenges) {
  const isToUs = record.speaker?.team === session.overview.team.id;
  return challenges
    .filter(isLive)
    .filter((each) => !each.record.state.is_waiting || record.state.is_waiting)
    .filter((each) => each.record.id !== record.state.review?.by)
    .map((challenge) => objectionView(session, challenge, isToUs));
}
