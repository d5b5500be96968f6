// SPDX-License-Identifier: Apache-2.0
//
// The first screen: the inbox, the start of a new check, and the desk's work.
import { proposals } from "../import/website.js";
import { importRow } from "../import/whole.js";
import { link } from "../page/controls.js";
import { acts, columns, h, list, said } from "../page/dom.js";
import { unsent, unsentNames } from "../page/local.js";
import { showCount, watch, whenReady } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import { inviteButton } from "../people/admit.js";
import { deletionReminder, subfolderNotice } from "../people/key-risks.js";
import { moveNotice } from "../people/moving.js";
import { nodeNotice } from "../people/settings.js";
import { membersOf } from "../session.js";
import {
  authorOf, checkedRow, claimRow, deskOf, excerpt, finding, publishedOn,
} from "../show/finding.js";
import { needsDecision, waitsFor } from "./approve.js";
import { inboxSection } from "./inbox.js";
import { intake } from "./intake.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} entry What waits. */
const waitingRow = (entry) =>
  claimRow(
    entry.wording,
    entry.kind === "verdict" && finding([entry]),
    said(authorOf(entry)),
    when(entry.time),
    entry.sent_back ? t("inbox.sent-back") : waitsFor(entry),
  );

/**
 * The desk's own rating leads. Those of others follow, each with its desk.
 * @type {(claim: Json, team: string) => unknown}
 */
function ownRow(claim, team) {
  /** @param {Json} verdict */
  const isOurs = ({ speaker }) => speaker.team === team;
  const theirs = publishedOn(claim)
    .filter((verdict) => !isOurs(verdict))
    .map((verdict) => [said(deskOf(verdict)), " ", finding([verdict])]);
  const verdicts = publishedOn(claim).filter(isOurs);
  return checkedRow({ ...claim, verdicts }, ...theirs);
}

/** @param {Json[]} entries */
const oncePerCheck = (entries) =>
  entries.filter(
    (one, i) => entries.findIndex((e) => e.wording.id === one.wording.id) === i,
  );

/**
 * The records of an import are stored in a row, just before its own.
 * @type {(lsn: number, imports: Json[]) => boolean}
 */
const isImported = (lsn, imports) =>
  imports.some((one) => lsn >= one.firstLsn && lsn < one.lsn);

/** @param {Json} claim The check in the desk's own words has its own row. */
const isCarriedOn = ({ check_state, is_taken_down, state }) =>
  check_state === "replaced" && (is_taken_down || !state.stands);

/** @param {Json} overview */
function work({ team, inbox, ...overview }) {
  /** @type {Json[]} */
  const waiting = overview.waiting
    .filter((/** @type {Json} */ one) => one.claim && needsDecision(one))
    .map((/** @type {Json} */ one) => ({ wording: one.claim, ...one }));
  // A schedule gives its check the state.
  waiting.sort((a, b) => Number(!a.schedule) - Number(!b.schedule));
  /** @type {Json[]} */
  const claims = overview.claims.filter(
    (/** @type {Json} */ { id, lsn, state }) =>
      !state.retraction &&
      !waiting.some((entry) => entry.wording.id === id) &&
      !(state.is_waiting && isImported(lsn, overview.imports)),
  );
  /** @param {Json} entry */
  const isForOthers = ({ id, sent_back: remark }) =>
    !inbox.items.some((/** @type {Json} */ { subject }) =>
      subject && [id, remark?.id].includes(subject.id));
  /** @param {Json} claim */
  const isDone = (claim) =>
    (claim.check_state === "in-parts" && !claim.state.is_waiting) ||
    publishedOn(claim).some(({ speaker }) => speaker.team === team.id);
  const open = [
    ...overview.imports.filter(isForOthers).map(importRow),
    ...oncePerCheck(waiting).filter(isForOthers).map(waitingRow),
    ...claims
      .filter((claim) => !isDone(claim) && !isCarriedOn(claim))
      .map((claim) => checkedRow(claim)),
  ];
  const isIdle = open.length + inbox.count === 0;
  const done = claims.filter(isDone).map((claim) => ownRow(claim, team.id));
  return [
    section("today.open", list("claims", open), isIdle && say("today.empty")),
    section("today.done", list("claims", done)),
    overview.claims.length > 0 && acts(link("today.all", "#all")),
  ];
}

/** @param {string} name Of something that was taken in, but is no claim yet. */
function takenRow(name) {
  const taken = { ...unsent(name), ...unsent(`${name}/form`) };
  const words = taken.text || taken.url || taken.name || t("saved.file");
  const href = `#quote=${name.split("/")[1]}`;
  return h("a", { href }, said(excerpt(words)));
}

/** @param {import("../session.js").Session} session */
function rail(session) {
  const { overview } = session;
  const isAlone = membersOf(overview.team).length === 1;
  const taken = unsentNames()
    .filter((name) => /^taken\/(?!claim1)[^/]+$/.test(name));
  return [
    section("today.desk", isAlone && inviteButton(session)),
    section("today.taken", list("rows", taken.map(takenRow))),
  ];
}

/** @param {import("../session.js").Desk} desk */
async function load(desk) {
  const inbox = await desk.inbox();
  const overview = await desk.overview({ wholeImports: true });
  const imports = [];
  for (const entry of overview.waiting) {
    if (entry.kind !== "import") continue;
    const first = await desk.record(entry.about[0].id);
    imports.push({ ...entry, firstLsn: first.lsn });
  }
  showCount(inbox.count);
  return { ...overview, imports, inbox };
}

/** @param {import("../session.js").Session} session */
export async function todayScreen(session) {
  const { desk } = session;
  const live = watch(() => load(desk));
  // The first inbox after a node's start reads the whole ledger.
  /** @param {(overview: Json) => unknown} draw */
  const part = (draw) => whenReady(live.then((it) => it.part(draw)));
  const [top, main, side] = await Promise.all([
    part((overview) => [
      inboxSection({ desk, overview }, overview.inbox),
      nodeNotice({ desk, overview }),
      overview.is_closed && h("p", "notice", t("error.closed")),
      moveNotice({ desk, overview }),
      !overview.holds && h("p", "notice", t("today.public")),
    ]),
    part(work),
    part((overview) => rail({ desk, overview })),
  ]);
  const reminder = await deletionReminder(session);
  return [
    h("div", "today-top", top),
    subfolderNotice(),
    h("h1", { "data-title": t("today") }, t("today.title")),
    intake(desk),
    columns([proposals(session), main], [side, reminder]),
  ];
}
