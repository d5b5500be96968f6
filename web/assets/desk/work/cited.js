// SPDX-License-Identifier: Apache-2.0
//
// A source's page across checks.
import { h, list, said } from "../page/dom.js";
import { t } from "../page/words.js";
import { badge, claimRow } from "../show/finding.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json} resting */
const restingRow = ({ claim, verdict, ...how }) => claimRow(
  { id: claim, body: { text: verdict.text } },
  badge(verdict.rating, verdict.word),
  said(verdict.team_name ?? t("another-desk")),
  how.is_traced && t("cited.traced"),
  how.is_only_origin && h("b", "", t("cited.only")),
);

/** @type {(check: Check, source: Json) => unknown} */
export function alsoCited({ chain, verdicts }, source) {
  const page = chain.cited?.[source.page_key];
  /** @type {Json[]} */
  const others = (page?.verdicts ?? []).filter((/** @type {Json} */ it) =>
    !verdicts.some(({ record }) => record.id === it.verdict.id));
  const count = new Set(others.map(({ claim }) => claim)).size;
  return count > 0 && h(
    "details",
    { "data-fold": `cited/${source.record.id}` },
    h("summary", "", t(page.next ? "also-cited.more" : "also-cited", { count })),
    list("rows", others.map(restingRow)),
    page.next && h("p", "small", t("also-cited.all")),
  );
}
