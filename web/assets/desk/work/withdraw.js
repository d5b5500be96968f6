// SPDX-License-Identifier: Apache-2.0
//
// Withdrawing a claim, a source or a verdict.
import { FIRST, checkbox, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { t } from "../page/words.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @type {(s: import("../session.js").Session, record: Json) => boolean} */
export const mayWithdraw = ({ overview: { me, team } }, record) =>
  record.speaker?.team === team.id &&
  !record.state.retraction &&
  (me.role === "editor" || record.key === me.key);

/** @type {(desk: import("../session.js").Desk, record: Json) => unknown} */
export function withdraw(desk, { id, state }) {
  /** @param {Json} values */
  const send = ({ reason = t("discard.reason"), erase }) =>
    desk.retract(id, reason, { erase });
  return state.is_waiting
    ? ask("discard", { send })
    : ask(
        "withdraw",
        { send, keep: `${id}/withdraw` },
        textarea("reason", "withdraw.reason", FIRST),
        checkbox("erase", "withdraw.erase"),
      );
}
