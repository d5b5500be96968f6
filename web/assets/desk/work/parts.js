// SPDX-License-Identifier: Apache-2.0
//
// Splitting a claim into parts, which are checked one by one.
import { FIRST, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h, list } from "../page/dom.js";
import { section, t } from "../page/words.js";
import { claimRow, finding, quoted, stateBadge } from "../show/finding.js";
import { waitsFor } from "./approve.js";
import { isLive } from "./check.js";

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
 * @type {(claim: Json, part: Json, verdicts: Json[]) => unknown[]}
 */
export function partRow(claim, part, verdicts) {
  const entry = waitingVerdict(part);
  const isUnrated = entry && verdicts.length === 0;
  return claimRow(
    claim,
    isUnrated ? finding([entry]) : stateBadge(part, verdicts),
    entry ? waitsFor(entry) : claim.state.is_waiting && t("check.inside"),
  );
}

/** @param {Check} check */
export function partsSection({ chain }) {
  const rows = chain.parts.map((/** @type {Json} */ part) =>
    partRow({ ...part.claim.record, body: part.claim }, part, part.verdicts));
  return section("claim.parts", list("claims", rows));
}
