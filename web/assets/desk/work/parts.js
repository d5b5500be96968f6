// SPDX-License-Identifier: Apache-2.0
//
// Splitting a claim into parts, which are checked one by one and approved
// together.
import { isLive } from "../core/wordings.js";
import {
  FIRST, button, hotkey, link, primary, quietButton, textarea,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h, list } from "../page/dom.js";
import { section, t } from "../page/words.js";
import { claimRow, finding, quoted, stateBadge } from "../show/finding.js";
import { waitsFor } from "./approve.js";
import { loadCheck } from "./check.js";
import { askToPublishNow } from "./publish.js";
import { waitingVerdictView } from "./waiting.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/**
 * Numbers go only if they count the lines: "3. Mai" may begin a claim.
 * @param {string} text
 */
function linesOf(text) {
  const lines = text.split("\n").map((line) => line.trim()).filter(Boolean);
  const number = /^(\d+)[.)]\s+/;
  const isList = lines.length > 1 &&
    lines.every((line, at) => Number(number.exec(line)?.[1]) === at + 1);
  return isList ? lines.map((line) => line.replace(number, "")) : lines;
}

/** @type {(session: Session, check: Check) => unknown} */
export function splitButton({ desk }, { id, chain }) {
  /** @param {Json} values */
  const send = ({ text }) => desk.split(id, linesOf(text));
  const open = () => ask(
    "split",
    { send, keep: `${id}/split` },
    h("p", "", quoted(chain.claim)),
    textarea("text", "split.parts", { ...FIRST, rows: 5 }),
  );
  return isLive(chain.claim) && quietButton("split", open);
}

/** @param {Json} part */
export const waitingVerdict = ({ waiting }) =>
  waiting.find((/** @type {Json} */ { kind }) => kind === "verdict");

/**
 * A verdict that waits gives the rating, unless another one counts.
 * @type {(claim: Json, part: Json) => unknown[]}
 */
export function partRow(claim, part) {
  const entry = waitingVerdict(part);
  const isUnrated = entry && part.finding.state !== "rated";
  return claimRow(
    claim,
    isUnrated ? finding([entry]) : stateBadge(part),
    entry ? waitsFor(entry) : claim.state.is_waiting && t("check.inside"),
  );
}

/** @param {Check} check */
export function partsSection({ chain }) {
  const rows = chain.parts.map((/** @type {Json} */ part) =>
    partRow({ ...part.claim.record, body: part.claim }, part));
  return section("claim.parts", list("claims", rows));
}

/** @type {(session: Session, part: Check) => unknown[]} */
const waitingViews = (session, part) => part.drafts.map((verdict) => [
  h("h3", "", quoted(part.chain.claim)),
  waitingVerdictView(session, part, verdict),
]);

/** @type {(session: Session, check: Check) => Promise<boolean>} */
async function approveParts(session, check) {
  /** @type {Json[]} */
  const waiting = check.chain.parts.filter(waitingVerdict);
  const parts = await Promise.all(
    waiting.map(({ claim }) => loadCheck(session, claim.record.id)));
  const rows = [check, ...parts].flatMap((it) => waitingViews(session, it));
  const views = list("rows", rows);

  return askToPublishNow(session, "parts", (it) => it.approve(check.id), views);
}

/**
 * The step of a claim while verdicts on its parts wait.
 * @type {(session: Session, check: Check) =>
 *   import("./next-step.js").Step | undefined}
 */
export function partsStep(session, check) {
  /** @type {Json[]} */
  const entries = check.chain.parts.flatMap(
    (/** @type {Json} */ part) => waitingVerdict(part) ?? []);
  const mayPublish = session.overview.me.may_publish;
  const isMyTurn = entries.some(({ may_approve, waits_for }) =>
    may_approve || (mayPublish && waits_for === "publish"));
  const approve = () => approveParts(session, check);

  if (entries.length === 0 || !isLive(check.chain.claim)) return undefined;
  return {
    state: t("parts.waiting", { count: entries.length }),
    controls: [
      isMyTurn && button("parts.open", approve, primary("a")),
      link("check.correct", `#judge=${check.id}`, hotkey("e")),
    ],
  };
}
