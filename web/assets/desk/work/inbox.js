// SPDX-License-Identifier: Apache-2.0
//
// What waits for this member: a row for each check, and one for each matter of
// the desk itself. The node says what that is (web/desk/inbox.h).
import { importRow } from "../import/whole.js";
import { button, link, quietButton } from "../page/controls.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { refresh } from "../page/stage.js";
import { has, section, t, when } from "../page/words.js";
import { admit } from "../people/admit.js";
import { membersOf } from "../session.js";
import {
  authorOf, deskOf, excerpt, finding, quoted, ratedWords,
} from "../show/finding.js";
import { loadCheck } from "./check.js";
import { allView, lackingView } from "./delivery.js";
import { fallenView } from "./fallen.js";
import { objectionView } from "./objections.js";
import { staleWords } from "./origins.js";
import { matchRow } from "./others.js";
import { reportRow } from "./reports.js";
import { letOut, takeDown } from "./takedown.js";
import { concurrentView, overtakenView, setAsideView } from "./unsettled.js";
import { takeOver } from "./verdicts.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {(session: Session, item: Json) => unknown} Row */

// Further checks are folded, so that the form for a new check stays near.
const UNFOLDED_CHECKS_MAX = 5;

// The same for items of one kind in a row, such as readers' reports.
const UNFOLDED_ITEMS_MAX = 2;

/** The names of the folds that are open. They stay so between visits. */
const unfolded = new Set();

/** @type {(name: string, count: number, content: unknown) => HTMLElement} */
function fold(name, count, content) {
  const summary = h("summary", "", t("inbox.more", { count }));
  const toggle = () => (box.open ? unfolded.add(name) : unfolded.delete(name));
  const box =
    h("details", { open: unfolded.has(name), toggle }, summary, content);
  return box;
}

/** @param {Json} item */
const markOf = ({ kind }) => h("mark", "", t(`inbox.${kind}`));

/** @type {(claim: Json, more?: Json) => HTMLElement} */
const claimLink = ({ id, body }, more) =>
  h("a", { href: `#claim=${id}`, ...more }, quoted(body, excerpt(body?.text)));

/**
 * Says what waits. It names its claim if that is a part of the row's, or
 * another wording.
 * @type {(item: Json, ...facts: unknown[]) => unknown}
 */
function headOf(item, ...facts) {
  const { claim, check } = item;
  const part = claim && claim.id !== check && claimLink(claim);
  return byline(markOf(item), part, ...facts);
}

/** @param {Json} item Its subject may be on another claim or wording. */
const ratingIn = ({ subject, claim }) =>
  [finding([subject]), ratedWords(subject, claim)];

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
    acts(quietButton("takedown.do", open)),
  ];
}

/** @type {Row} */
function lateRow(session, item) {
  const open = () => letOut(session.desk, item.late);
  return [
    colleagueRow(session, item),
    h("p", "small", t(`late.${item.cause}`)),
    item.late.length > 0 && acts(quietButton("let-out.do", open)),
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

/** @type {Row} */
function notArrivedRow(_, { kind, route, delivery }) {
  const checks = delivery?.checks.slice(0, UNFOLDED_CHECKS_MAX) ?? [];
  const count = (delivery?.check_count ?? 0) - checks.length;
  return [
    link(`inbox.${kind}`, `#${route}`),
    byline(
      ...checks.map((/** @type {Json} */ claim) => claimLink(claim)),
      count > 0 && t("inbox.more", { count }),
    ),
    delivery && [lackingView(delivery), allView(delivery)],
  ];
}

/** @type {Row} */
const importWaitsRow = (_, item) => [
  item.claim || item.route === "today" ? headOf(item) : linkRow(item),
  h("p", "small", t(`inbox.import-waits.${item.cause}`)),
  item.source?.name.length > 1 && byline(said(item.source.name)),
];

/** @type {Row} */
function reportedRow(session, item) {
  const { claim, other, cause } = item;
  const theirs = other && [said(deskOf(other)), " ",
    cause === "corrected" && ratingIn({ subject: other, claim })];
  const remove = () => withdraw(session, { id: item.to_remove });
  return [
    claim ? headOf(item, theirs) : linkRow(item),
    h("p", "small", t(`inbox.reported.${cause}`)),
    acts(quietButton("inbox.reported.do", remove)),
  ];
}

/** @type {Record<string, string | undefined>} Those that an editor can see. */
const CONDITION_SCREENS = {
  "alliance-away": "#partners",
  "alliance-ended": "#partners",
  "partner-away": "#partners",
  website: "#import",
};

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
  fallen: (session, item) => [
    headOf(item, said(authorOf(item.subject)), when(item.subject.time)),
    fallenView(session, item),
  ],
  "take-down": takeDownRow,
  withdrawn: (session, item) => [
    colleagueRow(session, item),
    h("p", "small", t("inbox.why.withdrawn")),
    prose(item.other?.body?.reason),
    session.overview.me.may_publish && mayWithdraw(session, item.subject) &&
      acts(button("inbox.withdrawn.do", () => withdraw(session, item.subject))),
  ],
  stopped: (session, item) =>
    [colleagueRow(session, item), h("p", "small", t("inbox.why.stopped"))],
  cancelled: (_, item) =>
    [headOf(item), prose(t(`inbox.cancelled.${item.cause}`))],
  late: lateRow,
  concurrent: (_, item) => [headOf(item), concurrentView(item)],
  overtaken: (session, item) =>
    [colleagueRow(session, item), overtakenView(session, item)],
  "set-aside": (session, item) =>
    [colleagueRow(session, item), setAsideView(item)],
  sender: (_, item) =>
    [headOf(item, said(item.words)), h("p", "small", t("inbox.why.sender"))],
  "quote-differs": (_, item) =>
    [headOf(item), h("p", "small", t("inbox.why.quote-differs"))],
  lent: (session, item) => [
    headOf(item),
    h("p", "small", t(`inbox.lent.${item.cause}`)),
    item.cause === "ours" &&
      matchRow(session, { ours: item.claim, theirs: item.subject }),
    acts(link("check.judge", `#judge=${item.claim.id}`)),
  ],
  join: joinRow,
  "import-waits": importWaitsRow,
  report: (session, item) =>
    [headOf(item), item.report && reportRow(session, item.report)],
  objection(session, item) {
    const record = item.subject;
    return [
      headOf(item, when(record.time)),
      objectionView(session, { record, reason: record.body?.reason }, true),
    ];
  },
  reported: reportedRow,
  contradiction(_, item) {
    const theirs = item.subject;
    return headOf(item, [said(deskOf(theirs)), " ", ratingIn(item)]);
  },
  changed: (_, item) =>
    headOf(item, ratingIn(item), t(`check-change.${item.cause}`)),
  stale(_, item) {
    const doubt = item.cause && { cause: item.cause };
    const words = staleWords({ stale_source: doubt });
    return headOf(item, ratingIn(item), words);
  },
  "not-arrived": notArrivedRow,
  partner: (_, item) => linkRow(item),
  left: (_, item) => linkRow(item, item.subject && said(deskOf(item.subject))),
  website: (_, item) => linkRow(item),
  undelivered: undeliveredRow,
  condition: conditionRow,
};

/** @type {Row} */
function itemView(session, item) {
  const done = () => session.desk.markDone(item).then(refresh);
  const take = async () =>
    takeOver(session, await loadCheck(session, item.claim.id), item.subject.id);
  return h(
    "div",
    "item",
    (ROWS[item.kind] ?? colleagueRow)(session, item),
    item.done_on && acts(
      item.can_take_over && button("check.take-over", take),
      quietButton("inbox.done", done),
    ),
  );
}

/**
 * The node lists only the newest items of a kind, but counts all.
 * @type {(session: Session, check: Json, kind: string, all: Json[]) => unknown}
 */
function kindView(session, { id, counts }, kind, all) {
  const views = all
    .filter((item) => item.check === id && item.kind === kind)
    .map((item) => itemView(session, item));
  if (views.length === 0) return h("div", "item", headOf({ kind }));
  const rest = views.splice(UNFOLDED_ITEMS_MAX);
  const count = counts[kind] - views.length;
  return [views, rest.length > 0 && fold(`${id}/${kind}`, count, rest)];
}

/** @type {(session: Session, check: Json, items: Json[]) => unknown} */
function checkRow(session, check, items) {
  const title = claimLink(check.claim ?? check, { id: `row-${check.id}` });
  const more = { class: "primary", "aria-describedby": title.id };
  const review = link("inbox.review", `#claim=${check.id}`, more);
  return [
    h("div", "head", title, acts(review)),
    Object.keys(check.counts)
      .map((kind) => kindView(session, check, kind, items)),
  ];
}

/**
 * Matters of the desk come first, and are never folded.
 * @type {(session: Session, inbox: Json) => unknown}
 */
export function inboxSection(session, { items, checks, row_count: count }) {
  const ofChecks = checks.map(
    (/** @type {Json} */ check) => checkRow(session, check, items),
  );
  const rest = list("claims inbox", ofChecks.splice(UNFOLDED_CHECKS_MAX));
  const rows = items
    .filter((/** @type {Json} */ item) => !item.check)
    .map((/** @type {Json} */ item) => itemView(session, item))
    .concat(ofChecks);
  return section(
    "today.mine",
    list("claims inbox", rows),
    rest && fold("checks", count - rows.length, rest),
  );
}
