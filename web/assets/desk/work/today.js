// SPDX-License-Identifier: Apache-2.0
//
// The first screen: the inbox, the start of a new check, and the desk's work.
import { proposals } from "../import/website.js";
import { importRow } from "../import/whole.js";
import { link } from "../page/controls.js";
import { acts, columns, h, list, said } from "../page/dom.js";
import { unsent, unsentNames } from "../page/local.js";
import { showCount, watch, whenReady } from "../page/stage.js";
import { language, say, section, t, when } from "../page/words.js";
import { inviteButton } from "../people/admit.js";
import { deletionReminder, subfolderNotice } from "../people/key-risks.js";
import { mailNotice } from "../people/lost-key.js";
import { moveNotice } from "../people/moving.js";
import { nodeNotice } from "../people/settings.js";
import { membersOf } from "../session.js";
import {
  authorOf, checkedRow, claimRow, excerpt, finding, isPublishedBy,
} from "../show/finding.js";
import { needsDecision, waitsFor } from "./approve.js";
import { inboxSection, newsSection } from "./inbox.js";
import { intake } from "./intake.js";
import { partRow, waitingVerdict } from "./parts.js";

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

/** @param {Json} [claim] */
const partList = (claim) =>
  list("parts", (claim?.parts ?? []).map((/** @type {Json} */ part) =>
    partRow(part, part)));

/** @param {Json} claim One that has no rating says no more than its parts. */
const splitRow = (claim) =>
  claim.check_state === "none" && claim.parts.some(waitingVerdict)
    ? claimRow(claim, "", t("check.waiting"))
    : checkedRow(claim);

/** @param {Json[]} entries */
const oncePerCheck = (entries) =>
  entries.filter(
    (one, i) => entries.findIndex((e) => e.check === one.check) === i,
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

/**
 * The checks that the desk has last worked on, by id. The whole claim stands
 * for its parts.
 * @type {(overview: Json) => Map<string, Json>}
 */
function recentChecks({ claims, imports }) {
  /** @type {Json[]} */
  const all = claims.filter(
    (/** @type {Json} */ { lsn, state }) =>
      !state.retraction && !(state.is_waiting && isImported(lsn, imports)),
  );
  /** @param {Json} claim */
  const isInWhole = ({ part_of: whole }) =>
    all.some((one) => one.id === whole && !isCarriedOn(one));
  return new Map(all.filter((c) => !isInWhole(c)).map((c) => [c.id, c]));
}

/**
 * What waits for a decision. `check` names the row to which it belongs.
 * @type {(overview: Json, checks: Map<string, Json>) => Json[]}
 */
function waitingIn(overview, checks) {
  /** @type {Json[]} */
  const all = overview.waiting
    .filter((/** @type {Json} */ one) => one.claim && needsDecision(one))
    .map((/** @type {Json} */ one) => ({ wording: one.claim, ...one }));
  // A schedule gives its check the state.
  all.sort((a, b) => Number(!a.schedule) - Number(!b.schedule));
  return all.map((one) => ({
    ...one,
    check: checks.has(one.part_of) ? one.part_of : one.wording.id,
  }));
}

/** @param {Json} overview */
function work(overview) {
  const { team, inbox } = overview;
  const checks = recentChecks(overview);
  const waiting = waitingIn(overview, checks);
  const claims = [...checks.values()]
    .filter(({ id }) => !waiting.some(({ check }) => check === id));
  /** @param {Json} entry */
  const isForMe = ({ id, sent_back: remark }) =>
    inbox.items.some((/** @type {Json} */ { subject }) =>
      subject && [id, remark?.id].includes(subject.id));
  const mine = waiting.filter(isForMe).map(({ check }) => check);
  /** @param {Json} entry */
  function rowOf(entry) {
    const claim = checks.get(entry.check);
    const isOfPart = claim && entry.check !== entry.wording.id;
    return [isOfPart ? splitRow(claim) : waitingRow(entry), partList(claim)];
  }
  const open = [
    ...overview.imports.filter((/** @type {Json} */ one) => !isForMe(one))
      .map(importRow),
    ...oncePerCheck(waiting).filter(({ check }) => !mine.includes(check))
      .map(rowOf),
    ...claims
      .filter((claim) => !isPublishedBy(claim, team.id) && !isCarriedOn(claim))
      .map((claim) => [checkedRow(claim), partList(claim)]),
  ];
  const isIdle = open.length + inbox.count === 0;
  const done = claims
    .filter((claim) => isPublishedBy(claim, team.id))
    .map((claim) => [checkedRow(claim), partList(claim)]);
  return [
    section("today.open", list("claims", open), isIdle && say("today.empty")),
    newsSection(inbox),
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
  const inbox = await desk.inbox({ lang: language });
  const overview = await desk.overview({ wholeImports: true });
  const imports = [];
  for (const entry of overview.waiting) {
    if (entry.kind !== "import") continue;
    const first = await desk.record(entry.about[0].id);
    imports.push({ ...entry, firstLsn: first.lsn });
  }
  showCount(inbox.row_count);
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
      !overview.holds_unfinished && h("p", "notice", t("today.public")),
    ]),
    part(work),
    part((overview) => rail({ desk, overview })),
  ]);
  const reminder = await deletionReminder(session);
  return [
    h("div", "today-top", top),
    await mailNotice(session),
    subfolderNotice(),
    h("h1", { "data-title": t("today") }, t("today.title")),
    intake(desk),
    columns([proposals(session), main], [side, reminder]),
  ];
}
