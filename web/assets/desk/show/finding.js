// SPDX-License-Identifier: Apache-2.0
//
// Ratings and lists of claims, as the reading room shows them: what desks
// found stands before the claim, in the same line.
import { SIDES } from "../../verify/kinds.js";
import { byline, h, said } from "../page/dom.js";
import { day, t, when } from "../page/words.js";
import { notesOf } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

const EXCERPT_MAX = 240;
const LONG_HEADLINE = 90;

/** @type {(team: Json, rating: string) => string | undefined} */
export const ownWord = (team, rating) =>
  team.words?.find((/** @type {Json} */ own) => own.rating === rating)?.word;

/** @type {(rating?: string, word?: string) => HTMLElement} */
export const badge = (rating, word) =>
  h(
    "span",
    `finding ${rating?.replace("mostly-", "") ?? ""}`,
    word ? said(word) : t(rating ? `rating.${rating}` : "finding.none"),
  );

/** @param {Json[]} verdicts Entries, or those of a chain. */
export function finding(verdicts) {
  const ratings = new Set(verdicts.map((each) => (each.body ?? each).rating));
  if (ratings.size < 2) return badge([...ratings][0], verdicts[0]?.word);
  const range = SIDES.map((side) => side.filter((r) => ratings.has(r))).find(
    (found) => found.length === ratings.size,
  );
  if (!range) {
    const desks = new Set(verdicts.map((v) => (v.record ?? v).speaker?.team));
    const key = desks.size > 1 ? "finding.contested" : "finding.unsettled";
    return h("span", "finding differ", t(key));
  }
  const keys = [`rating.${range[0]}`, "finding.to", `rated.${range.at(-1)}`];
  return badge(range[0], keys.map((key) => t(key)).join(" "));
}

/**
 * The verdicts with whose rating the node heads a check.
 * @type {(check: Json, verdicts?: Json[]) => Json[]}
 */
export const ratersOf = (check, verdicts = check.verdicts) =>
  verdicts.filter((it) =>
    check.finding.verdicts.includes((it.record ?? it).id));

/**
 * The finding of a check, or the node's reason why it has none.
 * @type {(check: Json, verdicts?: Json[]) => HTMLElement}
 */
export const stateBadge = (check, verdicts) =>
  check.finding.state === "rated"
    ? finding(ratersOf(check, verdicts))
    : h("span", "finding", t(`finding.${check.finding.state}`));

/** @param {string | null | undefined} text */
export function excerpt(text, max = EXCERPT_MAX) {
  const letters = [...(text ?? t("text.gone"))];
  const end = letters.length > max ? "…" : "";
  return letters.slice(0, max).join("") + end;
}

/** @type {(claim: Json | null, text?: string) => HTMLElement} */
export const quoted = (claim, text = claim?.text ?? t("text.gone")) =>
  h("span", { class: "claim", lang: claim?.lang }, said(text));

/** @type {(title: string, mark: unknown, claim: Json) => HTMLElement} */
export function headline(title, mark, claim) {
  const size = claim.text?.length > LONG_HEADLINE && "long";
  const attributes = { class: size, "data-title": title };
  return h("h1", attributes, mark, " ", quoted(claim));
}

/** @param {Json} record Only a whole one has `credit`. */
export const authorOf = ({ speaker, credit }) =>
  (credit?.record.speaker ?? speaker)?.member_name ?? t("member");

/** @param {Json} record */
export const deskOf = ({ speaker }) => speaker?.team_name ?? t("another-desk");

/** @param {Json} note */
export const onIt = ({ name, value }) =>
  t("on-it", { name: name ?? t("member"), until: when(value.until) });

/** @type {(claim: Json, mark: unknown, ...facts: unknown[]) => unknown[]} */
export function claimRow({ id, body }, mark, ...facts) {
  const text = quoted(body, excerpt(body?.text));
  return [h("a", { href: `#claim=${id}` }, mark, " ", text), byline(...facts)];
}

/**
 * The same words are another claim if somebody else said them, or at another
 * time. So whoever compares two claims sees both, and also that one is missing.
 * @param {Json} claim
 */
export const spoken = ({ body }) => byline(
  body?.speaker
    ? t("check.speaker", { name: body.speaker })
    : t("match.no-speaker"),
  body?.said ? day(body.said) : t("match.no-date"),
);

/** @param {Json} claim An entry. */
export const statement = (claim) =>
  [" ", quoted(claim.body, excerpt(claim.body?.text)), " ", spoken(claim)];

/**
 * What a verdict has rated, for a place where it stands beside another claim.
 * @type {(verdict: Json, beside: Json) => unknown}
 */
export const ratedWords = ({ claim }, beside) =>
  claim?.id !== beside?.id && statement(claim ?? {});

/** @param {Json} verdict Only those of chains and hits have `applies`. */
export const applies = (verdict) => verdict.applies !== false;

/** @param {Json} claim An entry with verdicts. @returns {Json[]} */
const publishedOn = ({ verdicts = [] }) =>
  verdicts.filter(applies)
    .filter((/** @type {Json} */ each) => !each.state.is_waiting);

/**
 * Whether a desk has published a check: with its verdict, or in parts.
 * @type {(claim: Json, team: string) => boolean}
 */
export const isPublishedBy = (claim, team) =>
  (claim.check_state === "in-parts" && !claim.state.is_waiting) ||
  publishedOn(claim).some(({ speaker }) => speaker.team === team);

/** @param {Json} claim Nobody is on a check that their desk has published. */
export const whoIsOn = (claim) =>
  notesOf(claim, "on-it")
    .filter(({ team }) => !isPublishedBy(claim, team))
    .map(onIt);

/**
 * A claim with its finding, other desks' ratings, and who is on it.
 * @type {(claim: Json, ...facts: unknown[]) => unknown[]}
 */
export function checkedRow(claim, ...facts) {
  const verdicts = publishedOn(claim);
  const raters = ratersOf(claim);
  const first = raters[0] ?? verdicts[0] ?? claim;
  const date = first.body?.published;
  const other = verdicts.length === 0 && claim.elsewhere?.body;
  return claimRow(
    claim,
    stateBadge(claim),
    ...facts,
    raters[0]?.state.is_waiting && t("check.draft-rating"),
    claim.is_taken_down && h("mark", "", t("takedown.mark")),
    claim.is_hidden && h("mark", "", t("check.hidden")),
    claim.is_late && h("mark", "", t("check.late")),
    other && t("source.check", { name: other.desk, text: other.desk_word }),
    verdicts.some(({ rests_on }) => rests_on?.is_stale) &&
      h("mark", "", t("check.stale")),
    ...whoIsOn(claim).map((words) => h("mark", "", words)),
    ...[...new Set(raters.map(deskOf))].map(said),
    date ? day(date) : when(first.public_since ?? claim.time),
    ...verdicts.filter((it) => !raters.includes(it) && !it.rests_on?.is_stale)
      .map((it) => [said(deskOf(it)), " ", finding([it])]),
  );
}
