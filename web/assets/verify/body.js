// SPDX-License-Identifier: Apache-2.0
//
// What the body of each kind says (records.md, 5 and 6).
import { decode } from "./cbor.js";
import {
  added, date, language, listOf, longText, mapOf, mediaType, name, title, url,
} from "./fields.js";
import {
  DERIVED, FORMATS, INTERVIEWS, RATINGS, RELATION, SHOWS, STANCES, isLink,
  kindName,
} from "./kinds.js";
import { named } from "./payload.js";
import { insist, unlessRefused } from "./refusal.js";
import { asBytes, asHex, asMap, asNumber, asUint, asWord } from "./shapes.js";

/** @import { Read, Table } from "./fields.js" */
/** @import { SignedRecord } from "./record.js" */
/** @typedef {Record<string, any>} Body Has the names of the tables below. */

export const POSITION_MAX = 1_000_000;

/** @param {unknown} value */
const rating = (value) => asWord(value, RATINGS);

/** @type {Read} */
const ownWords = (value) =>
  Object.fromEntries([...asMap(value)].map(([n, w]) => [rating(n), name(w)]));

// An empty text removes the earlier one.
const teamText = added((value) => (value === "" ? value : longText(value)));

/** @type {Table} */
const PROFILE = {
  1: ["name", name],
  2: ["url", url],
  3: ["languages", listOf(language)],
  4: ["contact", name],
  5: ["words", ownWords],
  6: ["signoffs", (value) => asNumber(value, 0, 16)],
  9: ["about", teamText],
  10: ["method", teamText],
  11: ["corrections", teamText],
  12: ["unset", added((value) => asNumber(value, 0, 2 ** 32 - 1))],
};

/** @type {Read} */
function flag(value) {
  insist(value === true, "a flag is true, or is left out");
  return value;
}

/** @type {Table} */
const CAPTURE = {
  1: ["url", url],
  2: ["mediaType!", mediaType],
  3: ["size!", asNumber],
  4: ["sha256!", asHex],
  5: ["capturedAt", asNumber],
  6: ["tool", name],
  7: ["title", name],
  8: ["author", name],
  9: ["published", date],
  10: ["wholeTitle", added(title)],
  11: ["derived", added((value) => asWord(value, DERIVED))],
  12: ["origin", added(mapOf({
    1: ["servedBy", name],
    2: ["firstSeen", date],
    3: ["editedAt", date],
    4: ["edited", flag],
    5: ["translated", flag],
    6: ["forwarded", flag],
    7: ["attachments", (value) => asNumber(value, 1)],
  }))],
};

/** @type {Table} */
const PLACE = {
  1: ["url", url],
  2: ["capture", asHex],
  3: ["exact", longText],
  4: ["prefix", longText],
  5: ["suffix", longText],
  8: ["textQuote", added(mapOf({
    1: ["rule!", (value) => asUint(value, 1)],
    2: ["root!", asHex],
    3: ["exact!", longText],
    4: ["prefix", longText],
    5: ["suffix", longText],
  }))],
  10: ["page", added((value) => asNumber(value, 1, POSITION_MAX))],
  11: ["moment", added((value) => asNumber(value, 0, POSITION_MAX))],
  12: ["show", added((value) => asWord(value, SHOWS))],
  13: ["interview", added(mapOf({
    1: ["how!", (value) => asWord(value, INTERVIEWS)],
    2: ["who!", name],
    3: ["date", date],
  }))],
};

/** @type {Table} */
const CLAIM = {
  1: ["text!", longText],
  2: ["language", language],
  3: ["speaker", name],
  4: ["said", date],
  5: ["topics", listOf(name)],
  6: ["places", listOf(mapOf(PLACE))],
};

/** @type {Table} */
const SOURCE = {
  ...PLACE,
  6: ["stance!", (value) => asWord(value, STANCES)],
  7: ["note", longText],
  9: ["check", added(mapOf({
    1: ["desk!", name],
    2: ["word!", name],
    3: ["date", date],
    4: ["rating", rating],
  }))],
  14: ["title", added(title)],
};

/** @type {Table} */
const VERDICT = {
  1: ["rating!", rating],
  2: ["label", name],
  3: ["language", language],
  4: ["rationale!", longText],
  5: ["url", url],
  6: ["published", added(date)],
  7: ["change", added(mapOf({
    1: ["cause!", (value) => asWord(value, ["error", "new-facts"])],
    2: ["what!", longText],
  }))],
  8: ["headline", added(title)],
  9: ["format", added((value) => asWord(value, FORMATS))],
};

/** @type {Table} */
const PAGE_NOTICE = {
  1: ["reason!", longText],
  2: ["url!", url],
  3: ["event!", (value) =>
    asWord(value, ["retracted", "corrected", "gone", "moved"])],
  4: ["newUrl", url],
  5: ["archive", url],
  6: ["capture", asHex],
};

/** @type {(label: string) => Table} */
const oneText = (label) => ({ 1: [label, longText] });
const NOTE = oneText("note");
const { on, capture, cites, supersedes, erases, sameAs: link } = RELATION;

/**
 * For each kind: its fields, the relations that it has exactly once, and those
 * that it may have.
 * @type {Record<string, [Table, number[]?, number[]?] | undefined>}
 */
const FORMS = {
  found: [{ ...PROFILE, 1: ["name!", name] }],
  profile: [PROFILE],
  member: [{ 1: ["name!", name] }],
  revoke: [NOTE],
  rotate: [NOTE],
  vouch: [NOTE, [on]],
  roster: [oneText("name!"), [on]],
  capture: [CAPTURE],
  claim: [CLAIM, [], [capture]],
  source: [SOURCE, [on], [capture]],
  verdict: [VERDICT, [on], [cites, supersedes]],
  endorse: [NOTE, [on]],
  link: [NOTE, [on, link]],
  challenge: [oneText("reason!"), [on], [cites]],
  carry: [NOTE, [on]],
  retract: [oneText("reason!"), [on], [erases]],
  publish: [NOTE],
  schedule: [NOTE, [on]],
  import: [NOTE, [on]],
  desk: [oneText("node!"), [on]],
  byline: [oneText("name!"), [on]],
  note: [oneText("text!"), [on]],
  draft: [oneText("text!"), [on]],
  takedown: [NOTE, [on]],
  separation: [NOTE, [on]],
  move: [NOTE, [on], [supersedes]],
  site: [NOTE, [on], [supersedes]],
  "page-notice": [PAGE_NOTICE],
};

/**
 * The places of a claim, or the one of a source.
 * @type {(body: Body | undefined) => Body[]}
 */
export const placesOf = (body) => (body?.stance ? [body] : body?.places ?? []);

/** @param {Body} place */
function finishPlace(place) {
  insist(place.url || place.capture, "a place has a url or a capture");
  insist(place.exact || !(place.prefix || place.suffix), "exact is missing");
  const parts = ["exact", "prefix", "suffix"];
  if (place.exact && parts.some((p) => place[p] !== place.textQuote?.[p])) {
    delete place.textQuote;
  }
}

/** @type {(table: Table, bytes: Uint8Array) => Body} */
function readFields(table, bytes) {
  const map = asMap(decode(bytes));
  asBytes(map.get(0), 16); // The salt.
  const { wholeTitle, ...body } = mapOf(table)(map);
  if (body.title && wholeTitle?.startsWith(body.title)) {
    body.title = wholeTitle;
  }
  const { topics = [] } = body;
  insist(new Set(topics).size === topics.length, "topics are unique");
  insist((body.event === "moved") === !!body.newUrl, "a move has a new url");
  placesOf(body).forEach(finishPlace);
  return body;
}

/**
 * Undefined if the body is not there, is wrong, or is of an unknown kind.
 * @param {Pick<SignedRecord, "kind" | "body">} record
 */
export function fieldsOf({ kind, body }) {
  const [table] = FORMS[kindName(kind)] ?? [];
  return table && body
    ? unlessRefused(() => readFields(table, body))
    : undefined;
}

/** @type {(record: SignedRecord, body: Body) => boolean} */
function fitsAbout(record, body) {
  const [, once = [], any = []] = FORMS[kindName(record.kind)] ?? [];
  const has = record.about
    .map(({ relation }) => (isLink(relation) ? link : Number(relation)))
    .filter((relation) => relation <= erases || relation === link);
  const captures = named(record, capture);
  return (
    has.filter((relation) => !any.includes(relation)).join() === once.join() &&
    named(record, erases).every((id) => id === named(record, on)[0]) &&
    placesOf(body).every((p) => !p.capture || captures.includes(p.capture))
  );
}

/**
 * The words that count: none if the record is malformed (5.2).
 * @param {SignedRecord} record
 */
export function bodyOf(record) {
  const body = fieldsOf(record);
  return body && fitsAbout(record, body) ? body : undefined;
}

/** @param {SignedRecord} record */
export const isMalformed = (record) =>
  record.body !== null && kindName(record.kind) in FORMS && !bodyOf(record);
