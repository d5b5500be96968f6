// SPDX-License-Identifier: Apache-2.0
//
// Removing a member: when a device is lost, or a colleague leaves.
import { button, choice, worded } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { report } from "../page/stage.js";
import { t } from "../page/words.js";
import { schedulesView } from "../show/effect.js";
import { invitation } from "./admit.js";
import { isLastEditor } from "./approval-rule.js";
import { endingFields, lastGood } from "./last-good.js";
import { ensureRecovery } from "./recovery.js";
import { askKeeper, mayHaveCode } from "./root.js";
import { replaceCodes } from "./rotate.js";

/** @typedef {import("../page/dom.js").Json} Json */

/**
 * @param {import("../session.js").Session} session
 * @param {Json} member
 */
export async function revoke(session, member) {
  const { desk, overview } = session;
  const isMe = member.key === overview.me.key;
  if (isMe && !(await ensureRecovery(session))) return;
  const words = { name: member.name };
  const hasCode = mayHaveCode(overview, member);
  const warning = () => hasCode && h("p", "notice", t("revoke.keeper", words));
  const causes = worded("revoke.why", ["left", "lost"]);
  const why = choice("why", "revoke.why", causes);
  const ending = await endingFields(desk, member, why);
  let isLost = false;
  /** @type {import("./root.js").Send} */
  const send = async ({ signer }, values, answering) => {
    isLost = values.why === "lost";
    const last = lastGood(member, values);
    const end = () => answering.revoke(signer, member.key, { last });
    await (isLost ? desk.revokeLost(signer, member.key, end) : end());
  };
  const isSent = await askKeeper(
    session,
    "revoke",
    { send, words, choices: ending.choices },
    isLastEditor(overview.team, member) &&
      h("p", "notice", t("revoke.last-editor", words)),
    warning(),
    ending.box,
  );
  if (!isSent || isMe) return;
  const { effect } = ending;
  const stays = t(isLost ? "revoke.stays" : "revoke.all-stays");
  const shutOut = acts(button("rotate", () => replaceCodes(session)));
  report(
    h("p", "", t("revoke.done", words), " ", stays),
    effect && schedulesView(effect),
    isLost && (await invitation(session, member.role)),
    hasCode && [warning(), shutOut],
  );
}
