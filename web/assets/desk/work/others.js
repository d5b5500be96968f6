// SPDX-License-Identifier: Apache-2.0
//
// Other desks' ratings of our claims, and claims that may be the same.
import { button, hotkey } from "../page/controls.js";
import { acts, h, list, prose, said } from "../page/dom.js";
import { announce, refresh, watch } from "../page/stage.js";
import { section, t, when } from "../page/words.js";
import { requireRecovery } from "../people/recovery.js";
import {
  claimRow, deskOf, excerpt, finding, ratedWords, ratersOf, spoken, stateBadge,
} from "../show/finding.js";
import { withoutMarks } from "./markdown.js";
import { orProposal } from "./objections.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {(session: Session, item: Json) => unknown} Row */

/** @type {Row} */
const newsRow = (_, { claim, theirs, ours, contradicts, arrived }) => [
  claimRow(
    theirs.claim ?? { id: claim.id },
    finding([theirs]),
    theirs.claim?.id !== claim.id && spoken(theirs.claim ?? {}),
    contradicts && h("mark", "", t("others.contradicts")),
    said(deskOf(theirs)),
    when(arrived),
    ours &&
      [t("others.ours"), " ", finding([ours]), ratedWords(ours, theirs.claim)],
  ),
  prose(excerpt(theirs.body?.headline ?? withoutMarks(theirs.body ?? {}))),
];

/** @type {Row} */
export function matchRow(session, { ours, theirs }) {
  /** @param {string} relation */
  async function decide(relation) {
    await requireRecovery(session);
    await session.desk.link(ours.id, relation, theirs.id);
    announce(t(`${orProposal(session, `match.${relation}`)}.done`));
    await refresh();
  }
  const both = [ours, theirs].map((claim) =>
    h("div", "",
      // The inbox's claims come without their findings.
      claim.finding
        ? claimRow(claim, stateBadge(claim),
          deskOf(ratersOf(claim)[0] ?? claim))
        : claimRow(claim, "", deskOf(claim)),
      h("div", "", spoken(claim))),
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
export async function othersSections(session) {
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
    return { matches: found.matches, others: found.others };
  });
  /** @type {(items: Json[], row: Row) => unknown} */
  const rows = (items, row) =>
    list("claims", items.map((item) => row(session, item)));
  return live.part(({ matches, others }) => [
    section("others.matches", rows(matches, matchRow)),
    section("others.others", rows(others, newsRow)),
  ]);
}
