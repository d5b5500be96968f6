// SPDX-License-Identifier: Apache-2.0
//
// Records before they are signed: the kind, body and about of each (records.md,
// 6). Ids in about are hexadecimal.
import { fromBase64, fromHex } from "../../verify/bytes.js";
import { decode } from "../../verify/cbor.js";
import { formatId } from "../../verify/id.js";
import {
  FORMATS, INTERVIEWS, KIND, RATINGS, RELATION, ROLES, SHOWS, STANCES,
} from "../../verify/kinds.js";
import { asMap } from "../../verify/shapes.js";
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
 *   root?: string, rule?: number}} Place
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
 *   words?: Record<string, string>, about?: Typed, method?: Typed,
 *   corrections?: Typed, hold?: boolean}} Profile
 * @typedef {{name?: Typed, colour?: Typed, logo?: Typed}} Site
 * @typedef {Typed | Typed[]} Ids
 */

const READING_RULE = 1;

/** @param {Fields} fields */
export const mapOf = (fields) =>
  new Map(Object.entries(fields).map(([key, value]) => [Number(key), value]));

/**
 * The fields of a record's body; none if that is not here.
 * @type {(record: {body?: Uint8Array | null}) => Fields}
 */
export const fieldsOf = ({ body }) => ({
  ...(body && Object.fromEntries(asMap(decode(body)))),
  0: undefined,
});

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
  const { rule = READING_RULE } = place;
  const address = input.link("url", url);
  const quote = {
    3: input.verbatim("quote", place.exact),
    4: input.verbatim("quote", place.prefix),
    5: input.verbatim("quote", place.suffix),
  };
  input.required("url", capture || address);
  return {
    1: address,
    ...(capture && { 2: fromHex(input.hex(capture)) }),
    ...(!root && quote),
    ...(root && { 8: mapOf({ 1: rule, 2: fromHex(root), ...quote }) }),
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

/** @type {(claim: Claim) => Draft} */
export const claim = ({ places = [], ...typed }) => ({
  kind: KIND.claim,
  body: {
    ...readFields(CLAIM_FIELDS, typed),
    6: unlessEmpty(places.map((place) => mapOf(placeFields(place)))),
  },
  about: naming(RELATION.capture, places.map((place) => place.capture)),
});

/** @type {(source: Source) => Draft} */
export const source = (said) => ({
  kind: KIND.source,
  body: {
    ...placeFields(said.place),
    ...readFields(BEARING_FIELDS, said),
  },
  about: [
    ...naming(RELATION.on, said.claim),
    ...naming(RELATION.capture, said.place.capture),
  ],
});

/** @typedef {[number, (typed: any) => unknown]} Field Its key and reader. */

/** @type {Record<string, Field>} */
export const CLAIM_FIELDS = {
  text: [1, (typed) => words("text", typed)],
  lang: [2, (typed) => input.language("lang", typed)],
  speaker: [3, (typed) => input.name("speaker", typed)],
  said: [4, (typed) => input.date("said", typed)],
  topics: [5, (typed) => unlessEmpty([
    ...new Set([typed ?? []].flat().map((it) => input.name("topics", it))),
  ].filter(Boolean))],
};

/** @type {Record<string, Field>} What a source is, and how it bears. */
export const BEARING_FIELDS = {
  stance: [6, (typed) => input.choice("stance", typed, STANCES)],
  note: [7, (typed) => input.text("note", typed)],
  title: [14, (typed) => input.title("title", typed)],
};

/** @type {Record<string, Field>} */
export const VERDICT_FIELDS = {
  rating: [1, (typed) => input.choice("rating", typed, RATINGS)],
  label: [2, (typed) => input.name("label", typed)],
  lang: [3, (typed) => input.language("lang", typed)],
  rationale: [4, (typed) => words("rationale", typed)],
  url: [5, (typed) => input.url("url", typed)],
  published: [6, (typed) => input.date("published", typed)],
  change: [7, (typed) => (typed ? mapOf({
    1: input.choice("cause", typed.cause, ["error", "new-facts"]),
    2: words("change", typed.what),
  }) : undefined)],
  headline: [8, (typed) => input.title("headline", typed)],
  format: [9, (typed) =>
    (typed ? input.choice("format", typed, FORMATS) : undefined)],
};

/**
 * Reads what was typed. By default every field, also those that are missing.
 * @type {(table: Record<string, Field>, typed: Record<string, unknown>,
 *   names?: string[]) => Fields}
 */
export const readFields = (table, typed, names = Object.keys(table)) =>
  Object.fromEntries(names
    .filter((name) => Object.hasOwn(table, name))
    .map((name) => [table[name][0], table[name][1](typed[name])]));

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

export const PAGE_EVENTS = ["retracted", "corrected", "gone", "moved"];

/**
 * @typedef {{url: string, event: string, reason: Typed, new_url?: Typed,
 *   basis?: string, archive?: Typed}} PageNotice
 */
/** @type {(notice: PageNotice) => Fields} */
export const pageNoticeFields = ({ url, event, reason, ...more }) => ({
  1: words("reason", reason),
  2: input.required("url", input.url("url", url)),
  3: input.choice("event", event, PAGE_EVENTS),
  4: event === "moved"
    ? input.required("new_url", input.url("new_url", more.new_url))
    : undefined,
  5: input.url("archive", more.archive),
});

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

/** @param {string} id Of the desk record that has added the node. */
export const nodeRemoval = (id) =>
  reply(KIND.retract, id, "The node has left the desk.");

/** @type {(profile: Profile) => Draft} */
export function profile(said) {
  const all = Object.entries(said.words ?? {}).map(([rating, word]) =>
    ({ number: input.choice("rating", rating, RATINGS), word }));
  const own = all.filter(({ word }) => input.name("words", word))
    .map(({ number, word }) => [number, input.name("words", word)]);
  /** @type {(typed: Typed, bit: number) => number} */
  const emptied = (typed, bit) => (typed?.trim() === "" ? 1 << bit : 0);
  const unset = all.reduce(
    (bits, { number, word }) => bits | emptied(word, 1 + number),
    emptied(said.url, 0) | emptied(said.contact, 1),
  );
  const body = {
    1: input.name("name", said.name),
    2: input.url("url", said.url),
    4: input.name("contact", said.contact),
    5: unlessEmpty(own) && mapOf(Object.fromEntries(own)),
    6: said.signoffs === undefined ? undefined : input.signoffs(said.signoffs),
    7: said.hold,
    12: unset || undefined,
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
