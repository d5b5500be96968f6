// SPDX-License-Identifier: Apache-2.0
//
// A verdict with its sources, and what changed since an earlier version.
import { STANCES } from "../../verify/kinds.js";
import {
  byline, h, isAddress, list, outsideLink, prose, said, tame,
} from "../page/dom.js";
import { t } from "../page/words.js";
import { difference } from "./difference.js";
import { badge, excerpt } from "./finding.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} place */
export function placeLink(place) {
  const url = place.url ?? place.archived?.url ?? "";
  const title = place.archived?.title;
  if (!isAddress(url)) return said(title ?? t("saved.file"));
  const { hostname, pathname } = new URL(url);
  const name = title ? `${hostname}: ${title}` : hostname + pathname;
  return outsideLink(url, excerpt(name));
}

/** @param {Json} place */
export function placeQuote(place) {
  const text = place.text_quote ?? place.quote;
  return [
    text && h("blockquote", { dir: "auto" }, tame(text)),
    place.state === "absent" && h("p", "error", t("error.quote-absent")),
  ];
}

/** @type {(sources: Json[], tools?: (source: Json) => unknown) => unknown} */
export function sourceList(sources, tools) {
  const rows = STANCES.flatMap((stance) =>
    sources
      .filter((source) => source.stance === stance)
      .map((source) => [
        h("span", "", t(`source.${stance}`)),
        " ",
        placeLink(source.place),
        placeQuote(source.place),
        prose(source.note),
        tools?.(source),
      ]),
  );
  return list("sources", rows);
}

/** @type {(title: string, text: string, ...more: unknown[]) => HTMLElement} */
export const aside = (title, text, ...more) =>
  h("div", "objection", h("b", "", title), prose(text), more);

/**
 * @param {Json} verdict With the members of a verdict in a chain.
 * @param {unknown[]} facts
 * @param {unknown[]} more
 */
export function verdictView(verdict, facts, ...more) {
  const { change, change_cause, review_url } = verdict;
  return h(
    "article",
    "",
    h("h3", "", badge(verdict.rating, verdict.word)),
    byline(verdict.word && t(`rating.${verdict.rating}`), ...facts),
    change && change_cause && aside(t(`changed.${change_cause}`), change),
    prose(verdict.rationale),
    review_url && h("p", "small", outsideLink(review_url, review_url)),
    more,
  );
}

/**
 * Screen readers don't announce del and ins, so each has a hidden word.
 * @type {(tag: "del" | "ins", content: unknown) => HTMLElement}
 */
const edit = (tag, content) =>
  h(tag, "", h("span", "unseen", `${t(`changes.${tag}`)} `), content);

/** @type {(old: string | null, now: string | null) => unknown} */
const swap = (old, now) =>
  old !== now &&
  h("p", "", old && edit("del", said(old)), now && edit("ins", said(now)));

/** @type {(old: string, now: string) => HTMLElement} */
function textChanges(old, now) {
  const text = difference(old, now).map(([kind, words]) =>
    kind === "same" ? tame(words) : edit(kind, tame(words)),
  );
  return h("p", { class: "prose", dir: "auto" }, text);
}

/** @type {(before: Json, after: Json) => HTMLElement} Of two claims. */
export const wordingChanges = (before, after) =>
  h(
    "div",
    "changes",
    h("b", "", t("changes.wording")),
    textChanges(before.text ?? "", after.text ?? ""),
    swap(before.speaker, after.speaker),
    swap(before.said, after.said),
  );

/** @type {(before: Json, after: Json, sources: Json[]) => HTMLElement} */
export function changesView(before, after, sources) {
  /** @param {Json} verdict */
  const word = (verdict) => verdict.word ?? t(`rating.${verdict.rating}`);
  const cited = sources.map(({ record, place }) => {
    const [was, is] = [before, after].map((v) => v.cites.includes(record.id));
    return was !== is && h("p", "", edit(is ? "ins" : "del", placeLink(place)));
  });
  return h(
    "div",
    "changes",
    h("b", "", t("changes")),
    swap(word(before), word(after)),
    textChanges(before.rationale, after.rationale),
    swap(before.review_url, after.review_url),
    cited,
  );
}
