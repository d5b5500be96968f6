// SPDX-License-Identifier: Apache-2.0
//
// The screen "All work". Its filter and its page are in the address, so that
// Back and bookmarks keep them.
import { input, link, select, submit, worded } from "../page/controls.js";
import { acts, h, list, said } from "../page/dom.js";
import { form } from "../page/form.js";
import { go } from "../page/stage.js";
import { day, say, t } from "../page/words.js";
import {
  authorOf, claimRow, ratersOf, stateBadge, whoIsOn,
} from "../show/finding.js";

/** @typedef {import("../page/dom.js").Json} Json */

const STATES = [
  "open", "waiting", "scheduled", "published", "corrected", "withdrawn",
  "taken-down",
];
const DAY_S = 86400;

/** @param {Json} values */
function routeOf(values) {
  const given = Object.entries(values).filter(([, value]) => value);
  return `all=${encodeURIComponent(`${new URLSearchParams(given)}`)}`;
}

/**
 * A person has a key for each device, and keys that have ended.
 * @type {(team: Json) => Map<string, string[]>}
 */
function peopleOf({ grants }) {
  const people = new Map();
  for (const { name, key, is_root: isRoot } of grants) {
    const who = name ?? t(isRoot ? "all.root" : "member");
    people.set(who, [...new Set([...(people.get(who) ?? []), key])]);
  }
  return people;
}

/** @type {(people: Map<string, string[]>, values: Json) => Json} */
const filterOf = (people, { person, since, until, ...others }) => ({
  ...others,
  keys: [...people.values()].find((keys) => keys.includes(person)),
  since: Date.parse(since) / 1000 || undefined,
  until: Date.parse(until) / 1000 + DAY_S || undefined,
});

/** @param {Json} claim A rating by other desks alone is not the desk's work. */
function row(claim) {
  const ours = claim.lead ? ratersOf(claim) : [];
  const isDone = claim.states.includes("published");
  const authors = new Set((ours.length > 0 ? ours : [claim]).map(authorOf));
  return claimRow(
    claim,
    (claim.lead || isDone || claim.states.includes("withdrawn")) &&
      stateBadge(claim),
    ...claim.states.map((/** @type {string} */ state) =>
      h("b", "", t(`all.state.${state}`))),
    claim.is_taken_down && h("mark", "", t("takedown.mark")),
    claim.is_hidden && h("mark", "", t("check.hidden")),
    claim.is_late && h("mark", "", t("check.late")),
    ...(isDone ? [] : whoIsOn(claim)),
    ...[...authors, ...(claim.body?.topics ?? [])].map(said),
    day(claim.dated.slice(0, "YYYY-MM-DD".length)),
  );
}

/**
 * @type {(people: Map<string, string[]>, values: Json, claims: Json[]) =>
 *   HTMLElement}
 */
function filterForm(people, values, claims) {
  /** @type {[string, string][]} */
  const any = [["", t("all.any")]];
  /** @type {[string, string][]} */
  const names = [...people].map(([name, [key]]) => [key, name]);
  const topics = new Set(claims.flatMap(({ body }) => body?.topics ?? []));
  const options = [...topics].map((value) => h("option", { value }));
  const box = form(
    { send: async (chosen) => go(routeOf(chosen)), values },
    select("state", "all.state", [...any, ...worded("all.state", STATES)]),
    select("person", "all.person", [...any, ...names]),
    input("topic", "all.topic", { list: "topics" }),
    h("datalist", { id: "topics" }, options),
    input("since", "all.since", { type: "date" }),
    input("until", "all.until", { type: "date" }),
    acts(submit("all.do")),
  );
  box.className = "work-filter";
  return box;
}

/**
 * @param {import("../session.js").Session} session
 * @param {string} id The filter.
 */
export async function allScreen({ desk, overview: { team } }, id) {
  const query = new URLSearchParams(decodeURIComponent(id));
  const values = Object.fromEntries(query);
  const people = peopleOf(team);
  const { claims, next, is_behind: isBehind, damaged_count: damagedCount } =
    await desk.work(filterOf(people, values));
  return [
    h("h1", "", t("all")),
    filterForm(people, values, claims),
    isBehind && h("p", "notice", t("all.behind")),
    damagedCount > 0 && h("p", "notice", t("all.damaged")),
    list("claims minor", claims.map(row)) || say("all.none"),
    next && acts(link("all.older", `#${routeOf({ ...values, after: next })}`)),
  ];
}
