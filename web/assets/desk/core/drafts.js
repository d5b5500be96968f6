// SPDX-License-Identifier: Apache-2.0
//
// Records before they are signed: the kind, body and about of each (records.md,
// 6). Ids in about are hexadecimal.
import { fromBase64, fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import {
  FORMATS, INTERVIEWS, KIND, RATINGS, RELATION, ROLES, SHOWS, STANCES,
} from "../../verify/kinds.js";
import * as input from "./input.js";

/** @import { Typed } from "./input.js" */
/** @typedef {Record<number, unknown>} Fields */
/**
 * @typedef {object} Draft
 * @property {number} kind
 * @property {Fields} body Without the salt.
 * @property {[number, string][]} about
 * @property {unknown[]} [grant]
 */
/**
 * @typedef {{exact: string, prefix?: string, suffix?: string, page?: number}}
 *   Quote
 * @typedef {{page?: number, moment_s?: number, show?: Typed,
 *   interview?: {how: string, who: string, date?: Typed}}} Details
 */
/**
 * With a root, the quote is of the page's text; else of its bytes.
 * @typedef {Partial<Quote> & Details & {url?: Typed, capture?: string,
 *   root?: string, is_in_bytes?: boolean}} Place
 */
/**
 * @typedef {{text: string, lang?: Typed, speaker?: Typed, said?: Typed,
 *   topics?: string[], places?: Place[]}} Claim
 * @typedef {{stance: string, title?: Typed, note?: Typed}} Bearing
 * @typedef {Bearing & {claim: string, place: Place}} Source
 * @typedef {{claim: string, rating: string, rationale: string, label?: Typed,
 *   lang?: Typed, url?: Typed, published?: Typed, cites?: Ids,
 *   supersedes?: Ids, restsOn?: Ids, headline?: Typed, format?: Typed,
 *   change?: {cause: string, what: string} | null}} Verdict
 * @typedef {{name?: Typed, url?: Typed, contact?: Typed, signoffs?: number,
 *   words?: Record<string, string>}} Profile
 * @typedef {{name?: Typed, colour?: Typed, logo?: Typed}} Site
 * @typedef {Typed | Typed[]} Ids
 */

const READING_RULE = 1;

/** @param {Fields} fields */
export const mapOf = (fields) =>
  new Map(Object.entries(fields).map(([key, value]) => [Number(key), value]));

/** @type {(relation: number, ids: Ids) => [number, string][]} */
export const naming = (relation, ids) =>
  [ids].flat().flatMap((id) => (id ? [[relation, input.hex(id)]] : []));

/** @type {(field: string, typed: Typed) => string} */
export const words = (field, typed) =>
  input.required(field, input.text(field, typed));

/** @param {unknown[]} list */
const unlessEmpty = (list) => (list.length > 0 ? list : undefined);

/** @type {(details: Details) => Fields} */
export const detailFields = ({ page, moment_s: moment, show, interview }) => ({
  10: input.position("page", page, 1),
  11: input.position("moment", moment, 0),
  12: show ? input.choice("show", show, SHOWS) : undefined,
  13: interview && mapOf({
    1: input.choice("how", interview.how, INTERVIEWS),
    2: input.required("who", input.name("who", interview.who)),
    3: input.date("date", interview.date),
  }),
});

/** @type {(place: Place) => Fields} */
export function placeFields({ url, capture, root, ...place }) {
  const address = input.url("url", url);
  const quote = {
    3: input.verbatim("quote", place.exact),
    4: input.verbatim("quote", place.prefix),
    5: input.verbatim("quote", place.suffix),
  };
  input.required("url", capture || address);
  return {
    1: address,
    ...(capture && { 2: fromHex(input.hex(capture)) }),
    ...((!root || place.is_in_bytes) && quote),
    ...(root && { 8: mapOf({ 1: READING_RULE, 2: fromHex(root), ...quote }) }),
    ...detailFields(place),
  };
}

/**
 * A record with one text, on another record.
 * @type {(kind: number, on: string, text?: string,
 *   more?: [number, string][]) => Draft}
 */
export const reply = (kind, on, text, more = []) => ({
  kind,
  body: { 1: text },
  about: [[RELATION.on, input.hex(on)], ...more],
});

/** @type {(grant: string, name: Typed) => Draft} */
export const byline = (grant, name) =>
  reply(KIND.byline, grant, input.required("name", input.name("name", name)));

/** @type {(id: string, reason: Typed, erase?: boolean) => Draft} */
export function retraction(id, reason, erase = false) {
  const erases = erase ? naming(RELATION.erases, id) : [];
  return reply(KIND.retract, id, words("reason", reason), erases);
}

/** @type {(claim: Claim) => Draft} */
export function claim({ topics = [], places = [], ...said }) {
  const names = new Set(topics.map((topic) => input.name("topics", topic)));
  return {
    kind: KIND.claim,
    body: {
      1: words("text", said.text),
      2: input.language("lang", said.lang),
      3: input.name("speaker", said.speaker),
      4: input.date("said", said.said),
      5: unlessEmpty([...names].filter(Boolean)),
      6: unlessEmpty(places.map((place) => mapOf(placeFields(place)))),
    },
    about: naming(RELATION.capture, places.map((place) => place.capture)),
  };
}

/**
 * The fields of a source that say what it is, and how it bears on the claim.
 * @type {(said: Bearing) => Fields}
 */
export const bearing = ({ stance, title, note }) => ({
  6: input.choice("stance", stance, STANCES),
  7: input.text("note", note),
  14: input.title("title", title),
});

/** @type {(source: Source) => Draft} */
export const source = (said) => ({
  kind: KIND.source,
  body: {
    ...placeFields(said.place),
    ...bearing(said),
  },
  about: [
    ...naming(RELATION.on, said.claim),
    ...naming(RELATION.capture, said.place.capture),
  ],
});

/** @type {(verdict: Verdict) => Draft} */
export const verdict = ({ change, ...said }) => ({
  kind: KIND.verdict,
  body: {
    1: input.choice("rating", said.rating, RATINGS),
    2: input.name("label", said.label),
    3: input.language("lang", said.lang),
    4: words("rationale", said.rationale),
    5: input.url("url", said.url),
    6: input.date("published", said.published),
    ...(change && {
      7: mapOf({
        1: input.choice("cause", change.cause, ["error", "new-facts"]),
        2: words("change", change.what),
      }),
    }),
    8: input.title("headline", said.headline),
    9: said.format ? input.choice("format", said.format, FORMATS) : undefined,
  },
  about: [
    ...naming(RELATION.on, said.claim),
    ...naming(RELATION.cites, said.cites),
    ...naming(RELATION.supersedes, said.supersedes),
    ...naming(RELATION.restsOn, said.restsOn),
  ],
});

/**
 * @type {(on: string, relation: string, other: string, note?: Typed) => Draft}
 */
export function link(on, relation, other, note) {
  const number = input.choice("relation", relation, [
    "same-as", "contradicts", "part-of", "translation-of", "repeats",
    "replaces", "apart",
  ]);
  input.required("other", on === other ? undefined : other);
  const more = naming(RELATION.sameAs - 1 + number, other);
  return reply(KIND.link, on, input.text("note", note), more);
}

/** @type {(source: string, basis: string, note?: Typed) => Draft} */
export function trace(source, basis, note) {
  input.required("other", source === basis ? undefined : basis);
  const more = naming(RELATION.restsOn, basis);
  return reply(KIND.carry, source, input.text("note", note), more);
}

/** @type {(type: string, on: string, value: unknown) => Draft} */
export function note(type, on, value) {
  const kind = type === "draft" ? KIND.draft : KIND.note;
  return reply(kind, on, words(type, JSON.stringify({ type, value })));
}

/**
 * @param {string} team
 * @param {string} text Begins with the node's id.
 * @param {string | null} [room] The address at which the node answers.
 * @returns {Draft}
 */
export function node(team, text, room) {
  const id = input.required("node", /^node1\w+/.exec(text.trim())?.[0]);
  const draft = reply(KIND.desk, team, formatId("node", input.hex(id)));
  return room ? { ...draft, body: { ...draft.body, 2: room } } : draft;
}

/** @type {(profile: Profile) => Draft} */
export function profile(said) {
  const own = Object.entries(said.words ?? {}).map(([rating, word]) => [
    input.choice("rating", rating, RATINGS),
    input.name("words", word),
  ]);
  const body = {
    1: input.name("name", said.name),
    2: input.url("url", said.url),
    4: input.name("contact", said.contact),
    5: unlessEmpty(own) && mapOf(Object.fromEntries(own)),
    6: said.signoffs === undefined ? undefined : input.signoffs(said.signoffs),
  };
  return { kind: KIND.profile, body, about: [] };
}

/**
 * A profile of its own, so that no proof needs the logo.
 * @type {(site: Site) => Draft}
 */
export function site({ name, colour, logo }) {
  const digits = /^#([\da-f]{6})$/i.exec(colour ?? "")?.[1];
  const fields = {
    1: input.name("name", name),
    2: colour ? parseInt(input.required("colour", digits), 16) : undefined,
    3: logo ? fromBase64(logo) : undefined,
  };
  return { kind: KIND.profile, body: { 8: mapOf(fields) }, about: [] };
}

/**
 * @type {(who: {key: string, name: string},
 *   terms: {role: string, signoffs: number}) => Draft}
 */
export const member = ({ key, name }, { role, signoffs }) => ({
  kind: KIND.member,
  body: { 1: input.required("name", input.name("name", name)) },
  about: [],
  grant: [
    fromHex(input.hex(key)),
    input.choice("role", role, ROLES),
    input.signoffs(signoffs),
  ],
});

/** @type {(draft: Draft, team: string) => Draft} */
export const heldFor = (draft, team) => ({
  ...draft,
  about: [...draft.about, ...naming(RELATION.heldFor, team)],
});

/**
 * Has no effect on a member who may publish (records.md, 12.7).
 * @type {(grant: Draft, team: string) => Draft}
 */
export const supervised = (grant, team) => ({
  ...grant,
  about: [...grant.about, ...naming(RELATION.supervisedBy, team)],
});
