// SPDX-License-Identifier: Apache-2.0
//
// Draws what waits for this member: a row for each check, and one for each
// matter of the desk itself. The node words the rows and chooses their steps
// (present/inbox/rows.h).
import { importRow } from "../import/whole.js";
import { button, link, quietButton } from "../page/controls.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { refresh } from "../page/stage.js";
import { section, t, when } from "../page/words.js";
import { admit } from "../people/admit.js";
import { membersOf } from "../session.js";
import { recordLine } from "../show/effect.js";
import {
  claimRow, excerpt, finding, quoted, ratedWords,
} from "../show/finding.js";
import { loadCheck } from "./check.js";
import { noticeInInbox } from "./cited.js";
import { allView, lackingView } from "./delivery.js";
import { signAgain } from "./fallen.js";
import { replyButton } from "./objections.js";
import { matchRow } from "./others.js";
import { reportRow } from "./reports.js";
import { letOut, takeDown } from "./takedown.js";
import { applyAgain, discard, versionView, wordingView } from "./unsettled.js";
import { takeOver } from "./verdicts.js";
import { withdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @typedef {(session: Session, item: Json) => unknown} Row */
/** @typedef {(session: Session, item: Json, step: Json) => unknown} Act */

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

/** @type {(claim: Json, more?: Json) => HTMLElement} */
const claimLink = ({ id, body }, more) =>
  h("a", { href: `#claim=${id}`, ...more }, quoted(body, excerpt(body?.text)));

/** @type {(session: Session, item: Json) => any} */
const requestOf = ({ overview }, { member }) =>
  overview.requests.find((/** @type {Json} */ { key }) => key === member);

/** @type {Record<string, Act>} What the buttons do, by their labels. */
const ACTS = {
  "again.discard.open": (session, { subject }) => discard(session, subject),
  "again.open": applyAgain,
  "check.take-over": async (session, { claim, subject }) =>
    takeOver(session, await loadCheck(session, claim.id), subject.id),
  "fallen.open": signAgain,
  "inbox.done": ({ desk }, item) => desk.markDone(item).then(refresh),
  "inbox.objection.do": (session, { subject }) => withdraw(session, subject),
  "inbox.reported.do": (session, { to_remove: id }) =>
    withdraw(session, { id }),
  "inbox.withdrawn.do": (session, { subject }) => withdraw(session, subject),
  "let-out.do": ({ desk }, { late }) => letOut(desk, late),
  "people.admit": (session, item) => admit(session, requestOf(session, item)),
  "people.decline": (session, item) =>
    session.desk.decline(requestOf(session, item)).then(refresh),
  "takedown.do": ({ desk }, { claim, note }) =>
    takeDown(desk, claim.id, note ?? ""),
};

const QUIET = ["again.discard.open", "inbox.done", "people.decline"];

/** @type {Act} */
function controlOf(session, item, step) {
  const { control, route } = step;
  if (route) return link(control, `#${route}`);
  // A colleague may have answered the request since the inbox was read.
  if (item.kind === "join" && !requestOf(session, item)) return null;
  if (control === "reply.open") {
    return replyButton("reply", item.subject, session.desk.answer);
  }
  // A source is changed again in its check's form.
  if (control === "again.open" && item.subject.kind === "source") {
    return link("check.correct", `#judge=${item.claim.id}`);
  }
  const make = QUIET.includes(control) ? quietButton : button;
  return make(control, () => ACTS[control](session, item, step));
}

/** @type {Row} */
function overdueView(_, { delivery }) {
  const checks = delivery?.checks.slice(0, UNFOLDED_CHECKS_MAX) ?? [];
  const count = (delivery?.check_count ?? 0) - checks.length;
  return delivery && [
    byline(
      ...checks.map((/** @type {Json} */ claim) => claimLink(claim)),
      count > 0 && t("inbox.more", { count }),
    ),
    lackingView(delivery),
    allView(delivery),
  ];
}

/** @type {Row} */
function channelView({ overview }, { member: key, cause }) {
  const name = membersOf(overview.team).find((m) => m.key === key)?.name;
  return !["damaged", "unreadable"].includes(cause) && byline(key
    ? t("notices.mail-to", { name: name ?? t("member") })
    : t("notices.webhook"));
}

/** @type {Record<string, Row>} The records that a decision needs in view. */
const EXHIBITS = {
  concurrent: (_, { subject, other }) =>
    [subject, other].filter((it) => it?.body).map(versionView),
  condition: (_, { route, cause }) =>
    route === "today" && byline(t("condition.advice", { name: cause })),
  fallen: (_, { claim, subject }) => !claim && h("p", "", recordLine(subject)),
  "import-waits": (_, { source }) =>
    source?.name.length > 1 && byline(said(source.name)),
  lent: (session, { cause, claim, subject }) =>
    cause === "ours" && matchRow(session, { ours: claim, theirs: subject }),
  "not-arrived": overdueView,
  objection: (_, { subject }) => prose(subject?.body?.reason),
  overtaken: (_, { subject: { kind, body } }) =>
    kind === "source" && [prose(body?.title), prose(body?.note)],
  report: (session, { report }) => report && reportRow(session, report),
  revisited: (_, { note, was, now }) => [
    prose(note),
    was && prose(t("inbox.page.was", { text: was })),
    now && prose(t("inbox.page.now", { text: now })),
  ],
  "set-aside": (_, { subject }) => wordingView(subject),
  undelivered: channelView,
  withdrawn: (_, { other }) => prose(other?.body?.reason),
};

/**
 * Says what waits. It names its claim if that is a part of the row's, or
 * another wording.
 * @param {Json} item
 */
function headOf(item) {
  const { title, route, claim, check, author, rating } = item;
  const record = item[item.speaks];
  const change = record?.body?.change_cause;
  const found =
    rating && record && [finding([record]), ratedWords(record, claim)];
  const isLink = !claim && route !== "today";
  const facts = byline(
    !isLink && h("mark", "", title),
    claim && claim.id !== check && claimLink(claim),
    change && record.state.is_waiting && t(`changed.${change}`),
    claim && record && when(record.time),
    (author || found) && [author && said(author), " ", found],
  );
  return [isLink && h("a", { href: `#${route}` }, title), facts];
}

/** @type {Row} */
function itemView(session, item) {
  const { kind, subject, detail, note, rating } = item;
  const waiting = subject?.kind === "import" && session.overview.waiting
    .find((/** @type {Json} */ { id }) => id === subject.id);
  const controls = item.steps
    .map((/** @type {Json} */ step) => controlOf(session, item, step));
  return h(
    "div",
    "item",
    waiting ? importRow(waiting) : headOf(item),
    detail && h("p", "small", detail),
    // A rating has the words that it was given for beside it.
    subject?.kind === "page-notice" && subject.body
      ? noticeInInbox(session, item)
      : EXHIBITS[kind]?.(session, item) || (!rating && prose(note)),
    controls.length > 0 && acts(controls),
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
  if (views.length === 0) {
    return h("div", "item", byline(h("mark", "", t(`inbox.${kind}`))));
  }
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
 * Matters of the desk are never folded.
 * @type {(session: Session, inbox: Json) => unknown}
 */
export function inboxSection(session, { items, checks, actions, row_count }) {
  /** @param {Json} row An item without a check, or a check. */
  const draw = (row) =>
    row.counts ? checkRow(session, row, items) : itemView(session, row);
  /** @param {Json[]} rows */
  const grouped = (rows) => actions.flatMap((/** @type {Json} */ heading) => {
    const group = rows.filter(({ action }) => action === heading.action);
    return group.length === 0 ? [] : [
      h("h3", "action", heading.title),
      list("claims inbox", group.map(draw)),
    ];
  });
  const shown = items
    .filter((/** @type {Json} */ item) => !item.check)
    .concat(checks.slice(0, UNFOLDED_CHECKS_MAX));
  const rest = grouped(checks.slice(UNFOLDED_CHECKS_MAX));
  return section(
    "today.mine",
    grouped(shown),
    rest.length > 0 && fold("checks", row_count - shown.length, rest),
  );
}

/** @param {Json} change */
const newsRow = ({ claim, title, author, team_name: desk, received, note }) => [
  claimRow(claim, "", h("mark", "", title), said(author ?? desk ?? ""),
    when(received)),
  prose(note),
];

/** @param {Json} inbox */
export const newsSection = ({ news }) =>
  section("inbox.news", list("claims news", news.map(newsRow)));
