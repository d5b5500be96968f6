// SPDX-License-Identifier: Apache-2.0
//
// A source's page across checks: who else cites it, and notices about it.
import { PAGE_EVENTS } from "../core/drafts.js";
import {
  choice, input, quietButton, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h, list, said } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { badge, claimRow } from "../show/finding.js";
import { addressOf, pageNoticeView } from "../show/verdict.js";
import { askToPublishNow, askWithPage } from "./publish.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @typedef {import("../core/drafts.js").PageNotice} PageNotice */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json} resting */
const restingRow = ({ claim, verdict, ...how }) => claimRow(
  { id: claim, body: { text: verdict.text } },
  badge(verdict.rating, verdict.word),
  said(verdict.team_name ?? t("another-desk")),
  how.is_traced && t("cited.traced"),
  how.is_only_origin && h("b", "", t("cited.only")),
  verdict.has_stale_source && h("mark", "", t("thread.stale")),
);

/** @type {(check: Check, source: Json) => unknown} */
export function alsoCited({ chain, verdicts }, source) {
  const page = chain.cited?.[source.page_key];
  /** @type {Json[]} */
  const others = (page?.verdicts ?? []).filter((/** @type {Json} */ it) =>
    !verdicts.some(({ record }) => record.id === it.verdict.id));
  const count = new Set(others.map(({ claim }) => claim)).size;
  const key = page?.next ? "also-cited.more" : "also-cited";
  return count > 0 && h(
    "details",
    { "data-fold": `cited/${source.record.id}` },
    h("summary", "", t(key, { count })),
    list("rows", others.map(restingRow)),
    page.next && h("p", "small", t("also-cited.all")),
  );
}

/** @param {Json} source */
const noticeIds = ({ page_notices: notices = [] }) =>
  notices.map((/** @type {Json} */ { record }) => record.id);

/** @type {(session: Session, source: Json, own?: Json) => Promise<boolean>} */
function askForNotice({ desk, overview }, source, own = {}) {
  const url = addressOf(source.place);
  const { event, reason, new_url: moved, archive } = own;
  const values = {
    event, reason, new_url: moved ?? "", archive: archive ?? "",
  };
  /** @param {Json} typed */
  async function send(typed) {
    if (!typed.event) throw problem("page-event", "event");
    if ((typed.event === "moved") !== Boolean(typed.new_url?.trim())) {
      throw problem("page-moved", "new_url");
    }
    const notice = /** @type {PageNotice} */ ({ ...typed, url });
    await desk.pageNotice(notice, noticeIds(source));
    announce(t(overview.me.may_publish ? "on-page.out" : "on-page.waits"));
  }
  return ask(
    "on-page",
    { send, values: event ? values : {} },
    h("p", "small", said(url)),
    choice("event", "on-page.event", worded("on-page", PAGE_EVENTS)),
    textarea("reason", "on-page.reason"),
    input("new_url", "on-page.new-url", { type: "url" }),
    input("archive", "on-page.archive", { type: "url" }),
  );
}

/**
 * A correction is no news to a desk that has told of a retraction.
 * @type {(theirs: Json, ours: Json[]) => boolean}
 */
const isNews = (theirs, ours) => !ours.some(({ event }) =>
  event === theirs.event ||
  (event === "retracted" && theirs.event === "corrected"));

/** @type {(session: Session, theirs: Json, earlier: string[]) => unknown} */
const adoptButton = (session, theirs, earlier) =>
  quietButton("adopt-notice.open", () => askToPublishNow(
    session,
    "adopt-notice",
    (desk) => desk.pageNotice(
      /** @type {PageNotice} */ ({ ...theirs, basis: theirs.record.id }),
      earlier,
    ),
    pageNoticeView(theirs),
  ));

/** @type {(session: Session, check: Check, source: Json) => unknown} */
export function noticeButtons(session, check, source) {
  /** @type {Json[]} */
  const notices = source.page_notices ?? [];
  const ours = notices.filter(check.isOurs);
  const open = () => askForNotice(session, source, ours[0]);
  return addressOf(source.place) && [
    quietButton("on-page.open", open),
    notices.filter((it) => !check.isOurs(it) && isNews(it, ours))
      .map((theirs) => adoptButton(session, theirs, noticeIds(source))),
    ours.map(({ record, event }) => mayWithdraw(session, record) &&
      quietButton(`on-page.undo.${event}`, () => withdraw(session, record))),
  ];
}

/**
 * A notice in a row of the inbox, with the step that it waits for.
 * @type {(session: Session, item: Json) => unknown}
 */
export function noticeInInbox(session, { kind, cause, subject, other }) {
  const notice = { ...subject.body, record: subject };
  const { id } = subject;
  const mayAdopt = kind === "page-notice" && PAGE_EVENTS.includes(cause);
  const earlier = mayAdopt && other?.body ? [other] : [];
  const approve = () => askWithPage(session, "approve", (d) => d.approve(id));
  const publish = () =>
    askToPublishNow(session, "publish-notice", (d) => d.publish(id));
  return [
    pageNoticeView(notice),
    earlier.map((record) => pageNoticeView({ ...record.body, record })),
    acts(
      kind === "approval" && quietButton("approve.do", approve),
      kind === "publish" && quietButton("publish.open", publish),
      mayAdopt && adoptButton(session, notice, earlier.map((it) => it.id)),
      mayWithdraw(session, subject) && quietButton(
        `on-page.undo.${notice.event}`, () => withdraw(session, subject)),
    ),
  ];
}
