// SPDX-License-Identifier: Apache-2.0
//
// The first screen: taking in, what waits for this member, and the desk's work.
import { link } from "../page/controls.js";
import { columns, h, list, said } from "../page/dom.js";
import { unsent, unsentNames } from "../page/local.js";
import { watch } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import { nodeNotice } from "../people/settings.js";
import { membersOf, notesOf } from "../session.js";
import {
  authorOf, checkedRow, claimRow, excerpt, finding, publishedOn,
} from "../show/finding.js";
import { guide } from "../show/guide.js";
import { waitsFor } from "./approve.js";
import { intake } from "./intake.js";

/** @typedef {import("../page/dom.js").Json} Json */

// Lists of the overview, with the screen that shows each.
const COUNTED = { requests: "people", objections: "others", reports: "others" };

/** @param {Json} entry What waits. */
const waitingRow = (entry) =>
  claimRow(
    entry.claim,
    entry.kind === "verdict" && finding([entry]),
    said(authorOf(entry)),
    when(entry.time),
    entry.hasRemark ? h("mark", "", t("today.remark")) : waitsFor(entry),
  );

/** @param {Json} overview */
function work({ me, team, ...overview }) {
  /** @type {Json[]} */
  const waiting = overview.waiting;
  /** @type {Json[]} */
  const claims = overview.claims.filter(
    (/** @type {Json} */ { id, state }) =>
      !state.retraction && !waiting.some((entry) => entry.claim.id === id),
  );
  /** @param {Json} entry */
  const isMine = (entry) =>
    entry.hasRemark
      ? entry.key === me.key
      : entry.may_approve || (entry.waits_for === "publish" && me.may_publish);
  /** @param {Json} claim */
  const isDone = (claim) =>
    publishedOn(claim).some(({ speaker }) => speaker.team === team.id);
  const open = [
    ...waiting.filter((entry) => !isMine(entry)).map(waitingRow),
    ...claims.filter((c) => !isDone(c)).map((claim) => checkedRow(claim)),
  ];
  const mine = waiting.filter(isMine).map(waitingRow);
  const isIdle = open.length + mine.length === 0;
  const done = claims.filter(isDone).map((claim) => checkedRow(claim));
  return [
    section("today.mine", list("claims", mine)),
    section("today.open", list("claims", open), isIdle && say("today.empty")),
    section("today.done", list("claims", done)),
  ];
}

/** @param {string} name Of something that was taken in, but is no claim yet. */
function takenRow(name) {
  const { text, url } = { ...unsent(name), ...unsent(`${name}/form`) };
  const href = `#quote=${name.split("/")[1]}`;
  return h("a", { href }, said(excerpt(text || url || t("saved.file"))));
}

/** @param {Json} overview */
function rail(overview) {
  /** @type {HTMLElement[]} */
  const rows = Object.entries(COUNTED).flatMap(([name, route]) => {
    const count = overview[name].length;
    const text = t(`today.${name}`, { count });
    return count > 0 ? h("a", { href: `#${route}` }, text) : [];
  });
  if (membersOf(overview.team).length === 1) {
    rows.push(link("today.alone", "#people"));
  }
  const taken = unsentNames().filter((name) => /^taken\/[^/]+$/.test(name));
  return [
    section("today.desk", list("rows", rows) || say("today.quiet")),
    section("today.taken", list("rows", taken.map(takenRow))),
  ];
}

/**
 * The overview, with only those waiting entries that need a decision. A verdict
 * whose last remark is a colleague's goes back to its author.
 * @param {import("../session.js").Desk} desk
 */
async function load(desk) {
  const overview = await desk.overview();
  const waiting = [];
  for (const entry of overview.waiting) {
    if (!entry.claim || (entry.kind === "claim" && !entry.schedule)) continue;
    const claim = overview.claims.find(
      (/** @type {Json} */ { id }) => id === entry.claim.id,
    );
    const last = notesOf(claim ?? {}, "remark").at(-1);
    const hasRemark =
      entry.waits_for === "signoff" &&
      last?.value.verdict === entry.id &&
      last?.key !== entry.key;
    waiting.push({ ...entry, hasRemark });
  }
  return { ...overview, waiting };
}

/** @param {import("../session.js").Session} session */
export async function todayScreen({ desk }) {
  const live = await watch(() => load(desk));
  return [
    live.part((overview) => nodeNotice({ desk, overview })),
    live.part(({ holds }) => !holds && h("p", "notice", t("today.public"))),
    guide("take-in"),
    h("h1", { "data-title": t("today") }, t("today.title")),
    intake(desk),
    columns(live.part(work), live.part(rail)),
  ];
}
