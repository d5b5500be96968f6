// SPDX-License-Identifier: Apache-2.0
//
// What waits for this member. The node says what that is (web/desk/inbox.h).
import { importRow } from "../import/whole.js";
import { button, link, quietButton } from "../page/controls.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { refresh } from "../page/stage.js";
import { has, section, t, when } from "../page/words.js";
import { admit } from "../people/admit.js";
import { membersOf } from "../session.js";
import { authorOf, claimRow, deskOf, finding } from "../show/finding.js";
import { objectionView } from "./objections.js";
import { staleWords } from "./origins.js";
import { reportRow } from "./reports.js";
import { letOut, takeDown } from "./takedown.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {(session: Session, item: Json) => unknown} Row */

// The rest is folded, so that the form for a new check stays near.
const UNFOLDED_MAX = 5;

let isUnfolded = false;

/** @param {Json} item */
const markOf = ({ kind }) => h("mark", "", t(`inbox.${kind}`));

/** @type {(item: Json, badge: unknown, ...facts: unknown[]) => unknown} */
const headOf = (item, badge, ...facts) =>
  item.claim
    ? claimRow(item.claim, badge, markOf(item), ...facts)
    : byline(markOf(item), ...facts);

/** @type {(item: Json, ...facts: unknown[]) => unknown} */
const linkRow = ({ kind, route }, ...facts) =>
  [link(`inbox.${kind}`, `#${route}`), byline(...facts)];

/** @type {Row} */
function colleagueRow({ overview }, item) {
  const { subject, claim } = item;
  if (!claim) {
    const entry = overview.waiting.find(
      (/** @type {Json} */ { id }) => id === subject?.id,
    );
    return entry ? importRow(entry) : linkRow(item);
  }
  const badge = subject.kind === "verdict" && finding([subject]);
  const cause = subject.body?.change_cause;
  const change = cause && t(`changed.${cause}`);
  const author = item.kind !== "stopped" && said(authorOf(subject));
  return headOf(item, badge, change, author, when(subject.time));
}

/** @type {Row} */
function takeDownRow(session, item) {
  const { value } = JSON.parse(item.subject.body.text);
  const open = () => takeDown(session.desk, item.claim.id, String(value.text));
  return [
    colleagueRow(session, item),
    prose(String(value.text)),
    acts(button("takedown.do", open)),
  ];
}

/** @type {Row} */
function lateRow(session, item) {
  const open = () => letOut(session.desk, item.late);
  return [
    colleagueRow(session, item),
    h("p", "small", t(`late.${item.cause}`)),
    item.late.length > 0 && acts(button("let-out.do", open)),
  ];
}

/** @type {Row} */
function joinRow(session, item) {
  const request = session.overview.requests.find(
    (/** @type {Json} */ { key }) => key === item.member,
  );
  if (!request) return linkRow({ ...item, route: "people" });
  const decline = () => session.desk.decline(request).then(refresh);
  return [
    h("b", "", said(request.name)),
    byline(markOf(item), when(request.time)),
    acts(
      button("people.admit", () => admit(session, request)),
      quietButton("people.decline", decline),
    ),
  ];
}

/** @type {Row} */
function undeliveredRow({ overview }, item) {
  const member = membersOf(overview.team).find((m) => m.key === item.member);
  const channel = item.member
    ? t("notices.mail-to", { name: member?.name ?? t("member") })
    : t("notices.webhook");
  const cause = t(`notices.failure.${item.cause}`);
  const isOfAll = ["damaged", "unreadable"].includes(item.cause);
  return linkRow(item, !isOfAll && channel, cause);
}

/** @type {Record<string, string | undefined>} Those that an editor can see. */
const CONDITION_SCREENS = { "partner-away": "#partners", website: "#import" };

/** @type {Row} */
function conditionRow(_, item) {
  const key = `condition.${item.cause}`;
  const screen = CONDITION_SCREENS[item.cause];
  if (screen) return [link(key, screen), byline(markOf(item))];
  return [
    h("b", "", t(has(key) ? key : "condition.other")),
    byline(markOf(item), t("condition.advice", { name: item.cause })),
  ];
}

/** @type {Record<string, Row>} */
const ROWS = {
  "take-down": takeDownRow,
  cancelled: (_, item) =>
    [headOf(item, ""), prose(t(`inbox.cancelled.${item.cause}`))],
  late: lateRow,
  join: joinRow,
  report: (session, item) =>
    [headOf(item, ""), item.report && reportRow(session, item.report)],
  objection(session, item) {
    const record = item.subject;
    return [
      headOf(item, "", when(record.time)),
      objectionView(session, { record, reason: record.body?.reason }, true),
    ];
  },
  contradiction(_, item) {
    const theirs = item.subject;
    return headOf(item, "", [said(deskOf(theirs)), " ", finding([theirs])]);
  },
  changed: (_, item) =>
    headOf(item, finding([item.subject]), t(`check-change.${item.cause}`)),
  stale(_, item) {
    const doubt = item.cause && { cause: item.cause };
    const words = staleWords({ stale_source: doubt });
    return headOf(item, finding([item.subject]), words);
  },
  partner: (_, item) => linkRow(item),
  website: (_, item) => linkRow(item),
  undelivered: undeliveredRow,
  condition: conditionRow,
};

/** @type {Row} */
function row(session, item) {
  const done = () => session.desk.markDone(item).then(refresh);
  return [
    (ROWS[item.kind] ?? colleagueRow)(session, item),
    item.done_on && acts(quietButton("inbox.done", done)),
  ];
}

/** @type {(session: Session, inbox: Json) => unknown} */
export function inboxSection(session, { count, items }) {
  const rows = items.map((/** @type {Json} */ item) => row(session, item));
  const rest = list("claims inbox", rows.splice(UNFOLDED_MAX));
  const more = t("inbox.more", { count: count - rows.length });
  const fold = h("details", { open: isUnfolded }, h("summary", "", more), rest);
  fold.addEventListener("toggle", () => (isUnfolded = fold.open));
  return section("today.mine", list("claims inbox", rows), rest && fold);
}
