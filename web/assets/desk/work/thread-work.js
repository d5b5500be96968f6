// SPDX-License-Identifier: Apache-2.0
//
// How far the desk is with a thread: the counts, the next step and the link.
import { acts, byline, h, outsideLink } from "../page/dom.js";
import { say, section, t } from "../page/words.js";
import { publicAddress } from "../show/share.js";
import { finishButton } from "./finish.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Thread } from "../show/thread.js" */

/** The steps at which somebody has to act, the nearest to publishing first. */
const OPEN_STEPS = ["ready", "approval", "writing", "not-begun"];

/** @param {Json[]} claims */
function nextStep(claims) {
  const next = OPEN_STEPS
    .map((step) => claims.find((listed) => listed.step === step)).find(Boolean);
  return next && acts(
    h("a", { href: `#claim=${next.claim}` }, t(`progress.next.${next.step}`)));
}

/**
 * Nothing until a claim quotes the thread.
 * @type {(session: Session, thread?: Thread) => unknown}
 */
export function threadWork(session, thread) {
  const { work } = thread?.answer ?? {};
  if (!work?.claims.length) return undefined;
  const counts = Object.entries(work.counts).filter(([, count]) => count > 0)
    .map(([step, count]) => `${t(`progress.${step}`)}: ${count}`);
  const page =
    work.page && publicAddress(session.overview, "thread", work.page);
  return section(
    "progress.title",
    byline(...counts),
    nextStep(work.claims),
    finishButton(session, work.claims),
    page && (work.is_page_public
      ? acts(outsideLink(page, t("progress.page"))) : say("progress.no-page")),
  );
}
