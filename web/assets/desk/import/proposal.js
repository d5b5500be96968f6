// SPDX-License-Identifier: Apache-2.0
//
// A check of a plan, as readers will see it.
import { byline, h, outsideLink, said } from "../page/dom.js";
import { day, t } from "../page/words.js";
import { badge, excerpt, quoted } from "../show/finding.js";
import { swap, textChanges } from "../show/verdict.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} finding */
const findingOf = ({ rating, word, claim }) => [
  badge(rating ?? undefined, word && excerpt(word, 40)),
  " ",
  quoted(null, excerpt(claim)),
];

/** @param {string | null} url */
export const siteLink = (url) =>
  url && URL.canParse(url) && outsideLink(url, new URL(url).host);

/** @type {(key: string, content: unknown) => HTMLElement} */
const line = (key, content) => h("div", "earlier", t(key), " ", content);

/** @param {Json} change Of one field. */
function fieldChange({ field, old, new: now }) {
  const isDate = ["published", "said"].includes(field);
  const isText = ["claim", "rationale", "topics"].includes(field);
  const show = isText ? textChanges : swap;
  return h(
    "div",
    "earlier change",
    h("b", "", t(`import.field.${field}`)),
    isDate ? swap(old && day(old), now && day(now)) : show(old, now),
  );
}

/** @param {Json} check What differs from the signed one. */
function differences(check) {
  const { difference, earlier, earlier_url: oldUrl, url, removed = [] } = check;
  const isOtherRating = earlier &&
    ["rating", "word"].some((key) => earlier[key] !== check[key]);
  return [
    isOtherRating && line("import.earlier", findingOf(earlier)),
    check.changes
      .filter((/** @type {Json} */ { field }) => field !== "url" || !oldUrl)
      .map(fieldChange),
    oldUrl && line("website.address.old", said(oldUrl)),
    oldUrl && line("website.address.new", said(url)),
    difference === "withdrawn" && check.page &&
      line("website.address.old", said(url)),
    check.named_url && line("website.address.page", said(check.page)),
    check.named_url && line("website.address.named", said(check.named_url)),
    removed.map((/** @type {Json} */ { part, text }) =>
      line(`website.removed.${part}`, said(text))),
  ];
}

/** @param {Json} check */
export const hasNewReasons = ({ changes }) =>
  changes.some((/** @type {Json} */ { field }) => field === "rationale");

/** @param {Json} check */
export function proposal(check) {
  const { earlier, url, speaker, rationale } = check;
  const kind = check.difference ?? (earlier && "corrected");
  return [
    kind && check.claim && h("mark", kind, t(`import.difference.${kind}`)),
    check.claim && h("div", "proposal", findingOf(check)),
    !check.claim && check.obstacle && h("b", { lang: "en" }, said(check.place)),
    check.obstacle &&
      h("div", "earlier", t(`import.obstacle.${check.obstacle}`)),
    differences(check),
    rationale && !hasNewReasons(check) &&
      h("p", { dir: "auto" }, said(rationale)),
    byline(
      speaker && t("import.said-by", { name: speaker }),
      check.said && t("import.claimed", { date: day(check.said) }),
      check.published && t("import.checked", { date: day(check.published) }),
      !check.is_verdict && t("import.as-evidence"),
      siteLink(url),
    ),
  ];
}
