// SPDX-License-Identifier: Apache-2.0
//
// A verdict with its sources, and what changed since an earlier version.
import { STANCES } from "../../verify/kinds.js";
import { readReasons } from "../../verify/view/reasons.js";
import { momentWords } from "../../verify/view/words.js";
import {
  byline, h, isAddress, list, outsideLink, prose, said, tame,
} from "../page/dom.js";
import { day, t } from "../page/words.js";
import { difference } from "./difference.js";
import { badge, deskOf, excerpt } from "./finding.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} place */
export const addressOf = (place) => place.url ?? place.archived?.url ?? "";

/** @type {(place: Json, ownTitle?: string) => string} */
export function titleOf(place, ownTitle) {
  const url = addressOf(place);
  const { media_type: type = "" } = place.archived ?? {};
  const title = ownTitle ?? place.archived?.title;
  if (place.interview) {
    return t(`interview.${place.interview}`, { name: place.interview_with });
  }
  if (isAddress(url)) {
    const { hostname, pathname } = new URL(url);
    return excerpt(title ? `${hostname}: ${title}` : hostname + pathname);
  }
  const kind = /^(image|video|audio)/.exec(type)?.[1];
  return title ?? t(kind ? `saved.title.${kind}` : "saved.file");
}

/** @type {(place: Json) => string[]} */
const positionOf = ({ interview_date: date, page, moment_s: moment }) =>
  [
    date && day(date),
    page && t("place.page", { text: `${page}` }),
    typeof moment === "number" &&
      t("place.moment", { text: momentWords(moment) }),
  ].filter(Boolean);

/** @param {Json} place */
export const placeName = (place) =>
  [titleOf(place), ...positionOf(place)].join(" · ");

/** @type {(place: Json, ownTitle?: string) => unknown[]} */
export const placeLink = (place, ownTitle) => [
  outsideLink(addressOf(place), titleOf(place, ownTitle)),
  positionOf(place).map((words) => ` · ${words}`),
  place.show && [" · ", h("small", "", t(
    place.is_withheld ? "showing.is.withheld" : `showing.is.${place.show}`,
  ))],
];

/** @type {(piece: import("../../verify/view/reasons.js").Piece) => unknown} */
function pieceView(piece) {
  if (typeof piece === "string") return tame(piece);
  const { tag, href, start } = piece;
  const inner = piece.children.map(pieceView);
  if (tag === "img") {
    return h("i", "", `[${t("saved.title.image")}: `, inner, "]");
  }
  const link = { href, title: href, target: "_blank", rel: "noreferrer" };
  return h(/** @type {"p"} */ (tag), href ? link : { start }, inner);
}

/** @param {Json} verdict Of a chain, or the body of an entry. */
const reasonsView = ({ headline, rationale, rationale_format: format }) => [
  headline && h("h4", { class: "headline", dir: "auto" }, tame(headline)),
  rationale && h(
    "div",
    { class: "prose reasons", dir: "auto" },
    readReasons(rationale, format).map(pieceView),
  ),
];

/** @type {(place: Json) => string} Empty without a quote. */
export const quotedWords = (place) => place.text_quote ?? place.quote ?? "";

/** @param {Json} place */
export function placeQuote(place) {
  const text = quotedWords(place);
  const shown = tame(place.page_quote ?? "");
  return [
    text && h("blockquote", { dir: "auto" }, tame(text)),
    place.state === "absent" && h("p", "error", t("error.quote-absent")),
    place.flaw && !shown && h("p", "error", t(`error.quote-${place.flaw}`)),
    shown && h("p", "error", t("source.differs"), " ", h("bdi", "", shown)),
  ];
}

/** @param {Json} [source] One to which a trace leads. */
export const originLink = (source) =>
  (source?.stance && !source.record.state.retraction
    ? placeLink(source.place, source.title)
    : t("origin.gone"));

/** @param {Json} trace */
const traceView = ({ basis, note }) => [
  h("p", "", h("b", "", t("origin.rests")), " ", originLink(basis)),
  prose(note),
  basis?.page_notices?.map((/** @type {Json} */ it) => pageNoticeView(it)),
];

/** @type {(label: string, url?: string) => unknown} */
const addressLine = (label, url) =>
  url && h("p", "small", t(`page-notice.${label}`), " ", outsideLink(url, url));

/** @type {(notice: Json, shownUrl?: string) => HTMLElement} */
export const pageNoticeView = ({ record, event, ...notice }, shownUrl) => h(
  "div",
  "notice",
  h("b", "", t(`page-notice.${event}`,
    { name: deskOf(record), date: day(record.time) })),
  prose(notice.reason),
  notice.url !== shownUrl && addressLine("about", notice.url),
  addressLine("new-url", notice.new_url),
  addressLine("archive", notice.archive),
);

/** @type {(sources: Json[], tools?: (source: Json) => unknown) => unknown} */
export function sourceList(sources, tools) {
  const rows = STANCES.flatMap((stance) =>
    sources
      .filter((source) => source.stance === stance)
      .map((source) => [
        h("span", "", t(`source.${stance}`)),
        " ",
        placeLink(source.place, source.title),
        placeQuote(source.place),
        prose(source.note),
        source.doubt && source.doubt.cause !== "page-retracted" &&
          h("p", "notice", t(`source.${source.doubt.cause}`)),
        source.page_notices?.map((/** @type {Json} */ notice) =>
          pageNoticeView(notice, addressOf(source.place))),
        source.traces?.map(traceView),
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
    reasonsView(verdict),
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
export const swap = (old, now) =>
  (old || "") !== (now || "") &&
  h("p", "", old && edit("del", said(old)), now && edit("ins", said(now)));

/** @type {(old: string | null, now: string | null) => unknown} */
export function textChanges(old, now) {
  if ((old ?? "") === (now ?? "")) return undefined;
  const text = difference(old ?? "", now ?? "").map(([kind, words]) =>
    kind === "same" ? tame(words) : edit(kind, tame(words)),
  );
  return h("p", { class: "prose", dir: "auto" }, text);
}

/** @type {(before: Json[], after: Json[]) => unknown} */
function placeChanges(before, after) {
  /** @param {Json} place */
  const key = ({ url, capture, page, moment_s, show }) =>
    JSON.stringify([url, capture, page, moment_s, show]);
  /** @type {(tag: "del" | "ins", some: Json[], others: Json[]) => unknown} */
  const only = (tag, some, others) =>
    some
      .filter((place) => !others.map(key).includes(key(place)))
      .map((place) => h("p", "", edit(tag, placeLink(place))));
  return [only("del", before, after), only("ins", after, before)];
}

/** @param {unknown[]} changes */
const hasAny = (changes) => changes.flat(Infinity).some(Boolean);

/**
 * Nothing, if nothing has changed.
 * @type {(key: string, ...changes: unknown[]) => unknown}
 */
const changesBox = (key, ...changes) =>
  hasAny(changes) && h("div", "changes", h("b", "", t(key)), changes);

/** @type {(before: Json, after: Json) => unknown} Of two claims. */
export const wordingChanges = (before, after) =>
  changesBox(
    "changes.wording",
    textChanges(before.text, after.text),
    swap(before.speaker, after.speaker),
    swap(before.said, after.said),
    placeChanges(before.places ?? [], after.places ?? []),
  );

/** @type {(before: Json, after: Json) => unknown} */
export function sourceChanges(before, after) {
  const changes = [
    swap(t(`source.${before.stance}`), t(`source.${after.stance}`)),
    swap(before.title, after.title),
    textChanges(quotedWords(before.place), quotedWords(after.place)),
    textChanges(before.note, after.note),
    placeChanges([before.place], [after.place]),
  ];
  const name = h("p", "small", said(titleOf(after.place, after.title)));
  return changesBox("changes.source", hasAny(changes) && name, changes);
}

/** @type {(before: Json, after: Json, sources: Json[]) => unknown} */
export function changesView(before, after, sources) {
  /** @param {Json} verdict */
  const word = (verdict) => verdict.word ?? t(`rating.${verdict.rating}`);
  const cited = sources.map(({ record, place }) => {
    const [was, is] = [before, after].map((v) => v.cites.includes(record.id));
    return was !== is && h("p", "", edit(is ? "ins" : "del", placeLink(place)));
  });
  return changesBox(
    "changes",
    swap(word(before), word(after)),
    swap(before.headline, after.headline),
    textChanges(before.rationale, after.rationale),
    swap(before.review_url, after.review_url),
    swap(before.lang, after.lang),
    before.rests_on?.id !== after.rests_on?.id &&
      h("p", "", t("changes.basis")),
    cited,
  );
}
