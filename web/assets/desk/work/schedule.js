// SPDX-License-Identifier: Apache-2.0
//
// What a member can do about a scheduled publication. Only those who may
// publish can move, edit or cancel it. Its author can stop it by withdrawing
// the verdict.
//
// Stopping returns the author's text to the form. If an editor has edited that
// text, only an editor can stop the publication.
import { isLive } from "../core/wordings.js";
import {
  FIRST, button, hotkey, link, primary, textarea,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { t } from "../page/words.js";
import { startDraft } from "./draft.js";
import { formValues } from "./form-values.js";
import { askToMove, earlierHour } from "./publish.js";
import { mayWithdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */

/**
 * The drafts that would come back in the place of a withdrawn one.
 * @type {(session: Session, check: Check, entry: Json) => string[]}
 */
function earlierDrafts(session, { ours }, entry) {
  const records = ours.filter(isLive).map(({ record }) => record);
  const published = records.filter(({ state }) => !state.is_waiting);
  return records
    .filter(({ lsn }) => published.every((each) => each.lsn < lsn))
    .filter((record) => record.id !== entry.id && mayWithdraw(session, record))
    .map(({ id }) => id);
}

/** @type {(session: Session, check: Check, entry: Json) => Promise<boolean>} */
function stop(session, check, entry) {
  const { desk } = session;
  const verdict = check.drafts.find(({ record }) => record.id === entry.id);
  const along = earlierDrafts(session, check, entry);
  /** @param {Json} values */
  async function send({ reason }) {
    await desk.withdraw(entry.id, t("discard.reason"), { along });
    const text = `${t("stop.remark")} ${reason}`.trim();
    await desk.note("remark", check.id, { text });
    startDraft(check, formValues(verdict));
  }
  const options = { ...FIRST, required: false, rows: 2 };
  return ask("stop", { send }, textarea("reason", "stop.reason", options));
}

/** @type {(session: Session, check: Check, entry: Json) => unknown} */
export function scheduleControls(session, check, entry) {
  const { desk, overview: { me } } = session;
  const send = () => desk.retract(entry.schedule, t("unschedule.done"));
  if (me.may_publish) {
    const mayMove = entry.kind === "verdict" &&
      (entry.waits_for === "hour" || entry.is_restored) &&
      !session.overview.is_closed;
    const move = () => askToMove(
      session, (d, at) => d.publish(entry.id, { at }), earlierHour(entry));
    return [
      button("unschedule", () => ask("unschedule", { send })),
      mayMove && button("reschedule.open", move),
      mayMove && link("approve.revise", `#judge=${check.id}`, hotkey("e")),
    ];
  }
  if (entry.waits_for === "stopped") {
    return link("check.judge", `#judge=${check.id}`, primary("e"));
  }
  return entry.kind === "verdict" && mayWithdraw(session, entry)
    ? button("stop.do", () => stop(session, check, entry))
    : h("span", "small", t("stop.ask"));
}
