// SPDX-License-Identifier: Apache-2.0
//
// The bar of a check's page: where the check stands, and what this member can
// do next. Every state has a way on, or names who has to act.
import { isLive } from "../core/wordings.js";
import { button, hotkey, link, primary } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { t } from "../page/words.js";
import { share } from "../show/share.js";
import { leadingEntry, waitingStep } from "./approve.js";
import { carryOnStep } from "./carry-on.js";
import { isRatingOf, publicId } from "./check.js";
import { discardEditButton } from "./discard-edit.js";
import { hasBegunDraft } from "./draft.js";
import { partsStep } from "./parts.js";
import { showAgainButton, wholeTakedown } from "./takedown.js";

/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @typedef {{state: string, controls: unknown}} Step */

/** @param {Check} check */
const isUnseen = ({ chain }) =>
  chain.is_hidden || chain.is_taken_down || chain.is_late;

/** @type {(session: Session, check: Check) => Step} */
function publishedStep(session, check) {
  const verdict = check.published.find(isRatingOf(check));
  const correct = link("check.correct", `#judge=${check.id}`, hotkey("e"));
  if (!verdict) {
    const controls = link("check.correct", `#judge=${check.id}`, primary("e"));
    return { state: t("step.reworded"), controls };
  }
  if (isUnseen(check)) {
    return { state: t("step.unseen"), controls: correct };
  }
  const open = () => share(session, publicId(check), verdict);
  if (hasBegunDraft(check)) {
    const controls = [
      link("begun.continue", `#judge=${check.id}`, primary("e")),
      button("share", open, hotkey("u")),
      discardEditButton(session, check),
    ];
    return { state: t("step.begun"), controls };
  }
  return {
    state: t(verdict.record.state.review ? "doubt.mark" : "check.published"),
    controls: [button("share", open, primary("u")), correct],
  };
}

/** @type {(session: Session, check: Check) => Step} */
export function nextStep(session, check) {
  const { id, chain } = check;
  const entry = leadingEntry(check);
  const takedown = wholeTakedown(check);
  const parts = !takedown && !entry?.schedule && partsStep(session, check);
  if (parts) return parts;
  if (entry) return waitingStep(session, check, entry);
  const carryOn = carryOnStep(session, check);
  if (carryOn) return carryOn;
  if (!isLive(chain.claim)) {
    const controls = link("step.anew", "#today", primary());
    return { state: t("step.removed"), controls };
  }
  if (takedown) {
    const correct = link("check.correct", `#judge=${id}`, hotkey("e"));
    const controls = [showAgainButton(session, takedown), correct];
    return { state: t("step.taken-down"), controls };
  }
  if (check.published.length > 0) return publishedStep(session, check);
  const isInParts = chain.check_state === "in-parts";
  const isShown = isInParts && chain.last_published && !isUnseen(check);
  const open = () => share(session, publicId(check));
  return {
    state: t(isInParts ? "finding.in-parts" : "check.none"),
    controls: [
      link("check.judge", `#judge=${id}`, primary("e")),
      isShown && button("share", open, hotkey("u")),
    ],
  };
}

/** @param {Step} step */
export const stepBar = ({ state, controls }) =>
  h(
    "div",
    { class: "step-bar", role: "group", "aria-label": t("step") },
    h("p", "", state),
    acts(controls),
  );
