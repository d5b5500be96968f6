// SPDX-License-Identifier: Apache-2.0
//
// Requests for the next version of a claim, a source or a whole check. Each has
// the fields of the version that the member began from, with their changes.

import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX, asList } from "../../verify/shapes.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { recordOf } from "./evidence.js";
import { waits } from "./holding.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";
import { act, encoded, hourOf, signPlan } from "./plan.js";
import { write } from "./turns.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Change } from "./guard.js" */
/** @import { Typed } from "./input.js" */
/** @import { Member } from "./member.js" */
/**
 * A place of a new wording is a new one, or the old wording's with that index.
 * @typedef {drafts.Place | {kept: number, showing?: drafts.Details}} NextPlace
 * @typedef {Partial<Omit<drafts.Claim, "places">> & {places?: NextPlace[]}}
 *   Wording
 * @typedef {Partial<drafts.Bearing> & {place?: drafts.Place,
 *   showing?: drafts.Details, interview?: drafts.Details["interview"]}}
 *   SourceEdit
 * @typedef {object} Edit Only the members that are there are changed.
 * @property {string} claim The wording that the member began from.
 * @property {string} [from] The verdict that they began from.
 * @property {Wording} [wording]
 * @property {Partial<drafts.Verdict>} [verdict]
 * @property {(SourceEdit & {id: string})[]} [sources]
 * @property {string} [cause]
 * @property {Typed} [what]
 * @property {boolean} [resends] Signs a waiting verdict again, even unchanged.
 * @property {boolean} [publish]
 * @property {number | null} [at]
 */

const { CLAIM_FIELDS, VERDICT_FIELDS, fieldsOf, readFields } = drafts;
const PLACE_KEYS = [1, 2, 3, 4, 5, 8, 10, 11, 12, 13];

/** @param {object} typed */
const givenIn = (typed) =>
  Object.entries(typed).flatMap(([name, it]) => (it === undefined ? [] : name));

/** @type {(member: Member, id: string, kind: string) => Promise<Json>} */
export async function entryOfKind({ call }, id, kind) {
  const entry = await entryOf(call, id);

  need(entry.kind === kind, "invalid", `This is not a ${kind}.`);
  return entry;
}

/** @param {drafts.Details} details */
function showingFields(details) {
  const { 11: moment, 12: show } = drafts.detailFields(details);

  return { 11: moment, 12: show };
}

/** @type {(before: unknown, places: NextPlace[]) => unknown[] | undefined} */
function nextPlaces(before, places) {
  need(places.length <= LIST_MAX, "too-long", "There are too many places.");
  const next = places.map((place) => {
    if (!("kept" in place)) return drafts.mapOf(drafts.placeFields(place));
    const old = /** @type {Map<number, unknown> | undefined} */ (
      asList(before ?? [])[place.kept]);

    need(old, "invalid", "The claim has no such place.");
    return drafts.mapOf({
      ...Object.fromEntries(old),
      ...(place.showing && showingFields(place.showing)),
    });
  });

  return next.length > 0 ? next : undefined;
}

/** @type {(from: SignedRecord, typed: Wording, names: string[]) => Change} */
function changedClaim(from, typed, names) {
  const before = fieldsOf(from);
  const places = typed.places && { 6: nextPlaces(before[6], typed.places) };

  return {
    from,
    fields: { ...before, ...readFields(CLAIM_FIELDS, typed, names), ...places },
  };
}

/** @type {(from: SignedRecord, typed: SourceEdit) => drafts.Fields} */
function changedPlace(from, { place, showing, interview }) {
  const [had] = named(from, RELATION.capture);
  const isSameFile = place?.capture && input.hex(place.capture) === had;

  if (!place) {
    return {
      ...(showing && showingFields(showing)),
      ...(interview && { 13: drafts.detailFields({ interview })[13] }),
    };
  }
  return {
    ...Object.fromEntries(PLACE_KEYS.map((key) => [key, undefined])),
    ...drafts.placeFields(isSameFile ? { ...place, ...showing } : place),
  };
}

/** @type {(entry: Json, typed: SourceEdit, names: string[]) => Change} */
function changedSource(entry, typed, names) {
  const from = recordOf(entry);

  need(from.body, "dropped", "This was withdrawn or replaced.");
  return {
    from,
    fields: {
      ...fieldsOf(from),
      ...readFields(drafts.BEARING_FIELDS, typed, names),
      ...changedPlace(from, typed),
    },
  };
}

/**
 * Gives the id of the new wording.
 * @param {Member} member
 * @param {string} id
 * @param {Wording & {note?: Typed, waits?: boolean}} typed
 */
export async function reword(member, id, typed) {
  const from = recordOf(await entryOfKind(member, id, "claim"));
  const { fields } = changedClaim(from, typed, ["text", "speaker", "said"]);
  const text = input.text("note", typed.note);
  const how = { text, waits: typed.waits };
  const request = { act: "reword", id, claim: encoded(fields), ...how };
  const wish = { claim: { fields }, finishes: !typed.waits, ...how };

  return (await act(member, request, wish)).id;
}

/** @type {(m: Member, theirs: string, c: drafts.Claim) => Promise<string>} */
export async function carryOn(member, id, typed) {
  const fields = drafts.claim(typed).body;
  const request = { act: "carry-on", id, claim: encoded(fields) };

  return (await act(member, request, { claim: { fields }, waits: true })).id;
}

/** @type {(member: Member, id: string, all: string[]) => Promise<string[]>} */
export const split = (member, id, all) =>
  write(member, ["split", id, all], async (batch) => {
    const texts = [...new Set(all.map((it) => drafts.words("text", it)))];

    input.required("text", texts[0]);
    await signPlan(batch, { act: "split", id, texts }, { parts: texts });
    return batch.records
      .filter(({ kind }) => kind === KIND.claim)
      .map((record) => record.id);
  });

/**
 * Gives the id of the new version. That of a published source goes out at
 * once, unless it is to wait for the rest of an edit.
 * @param {Member} member
 * @param {string} id
 * @param {SourceEdit & {reason?: Typed, waits?: boolean}} typed
 */
export async function editSource(member, id, typed) {
  const entry = await entryOfKind(member, id, "source");
  // A caller that knows of no titles must not remove one.
  const title = typeof typed.title === "string" ? ["title"] : [];
  const change = changedSource(entry, typed, ["stance", "note", ...title]);
  const publish = !waits(entry) && !typed.waits;
  const text = input.text("reason", typed.reason);
  const source = encoded(change.fields);
  const outcome = await act(
    member,
    { act: "edit-source", id, source, text, publish },
    { sources: [change], text, publishes: publish, showsPage: true },
  );

  return outcome.id;
}

/** @type {(member: Member, edit: Edit) => Promise<Json>} */
export async function changedVerdict(
  member, { from: id, verdict = {}, cause },
) {
  const from =
    id ? recordOf(await entryOfKind(member, id, "verdict")) : undefined;
  const before = from ? fieldsOf(from) : {};
  const typed = readFields(VERDICT_FIELDS, verdict, givenIn(verdict));
  /** @param {number} relation */
  const kept = (relation) => (from ? named(from, relation) : [])
    .map((it) => formatId("record", it));

  return {
    ...{ from, cause, isEdit: true },
    fields: { ...before, ...typed, 7: undefined },
    cites: verdict.cites ?? kept(RELATION.cites),
    basis: (verdict.restsOn ?? kept(RELATION.restsOn)[0]) || undefined,
  };
}

/** @type {(member: Member, typed: Edit) => Promise<Json>} */
export const edit = (member, typed) =>
  write(member, ["edit", typed], async (batch) => {
    const { claim: id, from, cause, wording = {}, publish } = typed;
    const old = recordOf(await entryOfKind(member, id, "claim"));
    const claim = changedClaim(old, wording, givenIn(wording));
    const verdict = await changedVerdict(member, typed);
    const sources = await Promise.all((typed.sources ?? []).map(async (it) =>
      changedSource(await entryOfKind(member, it.id, "source"), it,
        givenIn(it))));
    const text = input.text("what", typed.what);
    const at = hourOf(typed.at);
    const hasVerdict = Boolean(from ?? typed.verdict);

    return signPlan(batch, {
      ...{ act: "edit", id, from, cause, text, publish, at },
      resends: typed.resends,
      claim: givenIn(wording).length > 0 ? encoded(claim.fields) : undefined,
      verdict: hasVerdict ? encoded(verdict.fields) : undefined,
      ...(hasVerdict && { cites: verdict.cites, basis: verdict.basis }),
      sources: sources.map((it, i) =>
        ({ id: typed.sources?.[i].id, source: encoded(it.fields) })),
    }, {
      ...{ claim, verdict, sources, text, showsPage: true },
      publishes: publish || at !== undefined,
      finishes: true,
    });
  });
