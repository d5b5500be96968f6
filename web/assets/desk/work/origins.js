// SPDX-License-Identifier: Apache-2.0
//
// Saying what a source rests on, and what follows from it.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { isLive } from "../core/wordings.js";
import { choice, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { byline, list, said } from "../page/dom.js";
import { announce, refresh } from "../page/stage.js";
import { problem, section, t } from "../page/words.js";
import { originLink, titleOf } from "../show/verdict.js";
import { askToPublish } from "./publish.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @type {(session: Session, check: Check, source: Json) => unknown} */
export function traceButtons(session, { allSources }, source) {
  const { desk } = session;
  /** @type {Json[]} */
  const traces = source.traces ?? [];
  const taken = [source.record.id, ...traces.map((trace) => trace.source)];
  /** @type {[string, unknown][]} */
  const others = allSources
    .filter((each) => isLive(each) && !taken.includes(each.record.id))
    .map(({ record, place }) => [record.id, said(titleOf(place))]);
  /** @param {Json} values */
  const send = ({ basis, note }) => desk.trace(source.record.id, basis, note);
  const open = () => ask(
    "trace",
    { send },
    choice("basis", "trace.basis", others),
    textarea("note", "trace.note", { rows: 2 }),
  );
  return [
    others.length > 0 && quietButton("trace.open", open),
    traces.map(({ record }) => mayWithdraw(session, record) &&
      quietButton("trace.undo", () => withdraw(session, record))),
  ];
}

/**
 * Not for an edited copy: its page is not compared, and may be private.
 * @type {(session: Session, place: Json) => unknown}
 */
export function saveAgainButton({ desk }, { archived, text_quote, quote }) {
  if (!archived?.url || !(text_quote || quote)) return undefined;
  const isEdited =
    named(recordOf(archived.record), RELATION.editedFrom).length > 0;
  async function save() {
    const browser = /chrom/i.test(archived.tool ?? "");
    await desk.captureUrl(archived.url, { browser });
    announce(t("source.again.done"));
    await refresh();
  }
  return !isEdited && quietButton("source.again", save);
}

/**
 * Readers and partners learn of a lost quote from the copy that lacks it. A
 * copy that shows only a login page is removed instead.
 * @type {(session: Session, source: Json) => unknown}
 */
export function newerCopyButtons(session, { newerCopy: copy }) {
  const { me } = session.overview;
  async function publish() {
    const { isOriginal } = await session.desk.captureText(copy.id);
    if (isOriginal) throw problem("newer-original");
    return askToPublish(session, (d, at) => d.publish(copy.id, { at }));
  }
  return copy && [
    copy.state.is_waiting && me.may_publish &&
      quietButton("source.newer.publish", publish),
    mayWithdraw(session, copy) &&
      quietButton("source.newer.remove", () => withdraw(session, copy)),
  ];
}

/** @param {Check} check */
export function originsSection({ chain, reached }) {
  /** @param {Json} origin */
  const row = ({ source, resting }) => [
    originLink(reached.find(({ record }) => record.id === source)),
    byline(t("trace.resting", { count: resting.length })),
  ];
  return section("origin.title", list("rows", (chain.origins ?? []).map(row)));
}

/** @param {Json} verdict */
export const staleWords = ({ stale_source: doubt }) =>
  t(doubt ? `stale.${doubt.cause}` : "check.stale");
