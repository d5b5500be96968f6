// SPDX-License-Identifier: Apache-2.0
//
// The screen of what comes from outside: objections, readers' messages, other
// desks' verdicts, and claims that may be the same.
import { button, hotkey, link } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, columns, h, list, prose, said } from "../page/dom.js";
import { announce, refresh, watch } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import {
  claimRow, deskOf, excerpt, finding, publishedOn, stateBadge,
} from "../show/finding.js";
import { withoutMarks } from "./markdown.js";
import { objectionView, orProposal } from "./objections.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {(session: Session, item: Json) => unknown} Row */

/** @type {Row} */
const objectionRow = (session, record) => [
  record.claim && claimRow(record.claim, "", when(record.time)),
  objectionView(session, { record, reason: record.body?.reason }, true),
];

/** @type {Row} */
const newsRow = (_, { claim, theirs, ours, contradicts, arrived }) => [
  claimRow(
    claim,
    finding([theirs]),
    contradicts && h("mark", "", t("others.contradicts")),
    said(deskOf(theirs)),
    when(arrived),
    ours && [t("others.ours"), " ", finding([ours])],
  ),
  prose(excerpt(theirs.body?.headline ?? withoutMarks(theirs.body ?? {}))),
];

/** @type {Row} */
function reportRow({ desk }, { id, claim, text, contact, time }) {
  const close = () => ask("reader.close", { send: () => desk.closeReport(id) });
  const open = claim && link("reader.claim", `#claim=${claim.id}`);
  return [
    prose(text),
    byline(contact && said(contact), when(time)),
    acts(open, button("reader.close.do", close)),
  ];
}

/** @type {Row} */
function matchRow(session, { ours, theirs }) {
  /** @param {string} relation */
  async function decide(relation) {
    await session.desk.link(ours.id, relation, theirs.id);
    announce(t(`${orProposal(session, `match.${relation}`)}.done`));
    await refresh();
  }
  const both = [ours, theirs].map((claim) =>
    h("div", "",
      claimRow(claim, stateBadge(claim, publishedOn(claim)), deskOf(claim))),
  );
  return [
    h("div", "pair", both),
    acts(
      button("match.same-as", () => decide("same-as"), hotkey("y")),
      button("match.apart", () => decide("apart"), hotkey("x")),
    ),
  ];
}

/** @param {Session} session */
export async function othersScreen(session) {
  const { desk } = session;
  /** @type {{version: number, matches: Json[], others: Json[]} | undefined} */
  let found;
  const live = await watch(async () => {
    // These two are costly, and only a write can change them.
    const version = await desk.version();
    if (found?.version !== version) {
      const matches = await desk.matches();
      found = { version, matches, others: await desk.news() };
    }
    const { objections, reports } = await desk.overview();
    const { matches, others } = found;
    return { objections, reports, matches, others };
  });
  /** @type {(name: keyof typeof live.data, row: Row, as: string) => unknown} */
  const part = (name, row, className) =>
    live.part((data) => {
      /** @type {Json[]} */
      const items = data[name];
      const rows = list(className, items.map((item) => row(session, item)));
      return section(`others.${name}`, rows || say(`others.${name}.none`));
    });
  return [
    h("h1", "", t("others")),
    columns(
      [
        part("objections", objectionRow, "claims"),
        part("others", newsRow, "claims"),
        part("matches", matchRow, "claims"),
      ],
      part("reports", reportRow, "rows"),
    ),
  ];
}
