// SPDX-License-Identifier: Apache-2.0
//
// Discards an edit of a published check that was begun and never sent.
import { quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { t } from "../page/words.js";
import { sourceList } from "../show/verdict.js";
import { begunSources, discardDraft } from "./draft.js";
import { mayWithdraw } from "./withdraw.js";

/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */

/** @type {(session: Session, check: Check) => unknown} */
export function discardEditButton(session, check) {
  const { desk } = session;
  const sources =
    begunSources(check).filter(({ record }) => mayWithdraw(session, record));
  const [first, ...along] = sources.map(({ record }) => record.id);

  // The sources go first: after a failure, the edit can be discarded again.
  async function send() {
    if (first) await desk.withdraw(first, t("discard.reason"), { along });
    await discardDraft(desk, check);
  }
  return quietButton("begun.do", () => ask("begun", { send },
    first && [h("p", "", t("begun.sources")), sourceList(sources)]));
}
