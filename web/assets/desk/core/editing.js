// SPDX-License-Identifier: Apache-2.0
//
// A record never changes. Editing signs a new one in its place, with all fields
// that the member left alone.
import { bodyOf } from "../../verify/body.js";
import { toHex } from "../../verify/bytes.js";
import { decode } from "../../verify/cbor.js";
import { encode } from "../../verify/cbor-write.js";
import { formatId } from "../../verify/id.js";
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX, asHex, asList, asMap } from "../../verify/shapes.js";
import { releasesOf } from "./bundle.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { checkChain, recordOf } from "./evidence.js";
import { add, mark, mayRetract, waits } from "./holding.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";
import { aimAt, release } from "./publishing.js";
import { write } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Typed } from "./input.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */

/**
 * The entry of a record that the member's desk may edit.
 * @type {(member: Member, id: string, kind: string) => Promise<Json>}
 */
async function editable({ call, me }, id, kind) {
  const entry = await entryOf(call, id);
  need(entry.kind === kind, "invalid", `This is not a ${kind}.`);
  need(entry.speaker?.team === me.team, "forbidden", "It is another desk's.");
  need(!entry.is_dropped, "dropped", "This was withdrawn or replaced.");
  return entry;
}

/** @type {(entry: Json, changes: drafts.Fields) => drafts.Draft} */
function changed(entry, changes) {
  const { kind, body, about } = recordOf(entry);
  need(body, "incomplete", "The text hasn't reached this node.");
  const old = /** @type {Map<unknown, unknown>} */ (decode(body));
  const before = Object.fromEntries(old);
  const after = { ...before, ...changes };
  const [a, b] = [before, after].map((f) => toHex(encode(drafts.mapOf(f))));
  need(a !== b, "unchanged", "Nothing was changed.");
  /** @type {number[]} */
  const kept = [RELATION.on, RELATION.capture];
  return {
    kind: Number(kind),
    body: after,
    about: about
      .filter(({ relation }) => kept.includes(Number(relation)))
      .map(({ relation, id }) => [Number(relation), id]),
  };
}

/** @type {(fields: unknown, details: drafts.Details) => drafts.Fields} */
function withShowing(fields, details) {
  const { 11: moment, 12: show } = drafts.detailFields(details);
  const old = /** @type {Map<number, unknown>} */ (fields);
  return { ...Object.fromEntries(old), 11: moment, 12: show };
}

/**
 * A place of a new wording is a new one, or the old wording's with that index.
 * @typedef {drafts.Place | {kept: number, showing?: drafts.Details}} NextPlace
 * @type {(old: Json, places: NextPlace[]) => Map<number, unknown>[]}
 */
function nextPlaces(old, places) {
  const { body } = recordOf(old);
  need(body, "incomplete", "The text hasn't reached this node.");
  const before = asList(asMap(decode(body)).get(6) ?? []);
  need(places.length <= LIST_MAX, "too-long", "There are too many places.");
  return places.map((place) => {
    if (!("kept" in place)) return drafts.mapOf(drafts.placeFields(place));
    const fields = /** @type {Map<number, unknown>} */ (before[place.kept]);
    need(fields, "invalid", "The claim has no such place.");
    const { showing } = place;
    return showing ? drafts.mapOf(withShowing(fields, showing)) : fields;
  });
}

/** @type {(old: Json, said: Rewording) => drafts.Draft} */
function reworded(old, { places, ...said }) {
  const { 1: text, 3: speaker, 4: date } = drafts.claim(said).body;
  const changes = { 1: text, 3: speaker, 4: date };
  if (!places) return changed(old, changes);
  const next = nextPlaces(old, places);
  const captures = next.flatMap((place) => place.get(2) ?? []).map(asHex);
  return {
    ...changed(old, { ...changes, 6: next.length > 0 ? next : undefined }),
    about: [...new Set(captures)].map((id) => [RELATION.capture, id]),
  };
}

/**
 * The desk's links to a draft's parts and whole, and to another desk's claim
 * that it replaces, for its next wording. The old ones never go out.
 * @type {(member: Member, chain: Json, id: string) => drafts.Draft[]}
 */
function movedLinks({ me }, chain, id) {
  /** @param {Json} link */
  const moves = ({ relation, is_outward, other }) =>
    relation === "part-of" ||
    (relation === "replaces" && is_outward && other.speaker?.team !== me.team);
  /** @type {Json[]} */
  const links = chain.links;
  return links
    .filter(moves)
    .filter(({ record: { speaker, state } }) =>
      speaker?.team === me.team && !state.retraction)
    .map(({ relation, is_outward, other, note }) => (is_outward
      ? drafts.link(id, relation, other.id, note)
      : drafts.link(other.id, relation, id, note)));
}

/**
 * @typedef {{text: string, speaker?: Typed, said?: Typed, note?: Typed,
 *   places?: NextPlace[]}} Rewording
 */
/**
 * Gives the id of the new wording.
 * @param {Member} member
 * @param {string} claim
 * @param {Rewording} said
 */
export const reword = (member, claim, said) =>
  write(member, ["reword", claim, said], async (batch) => {
    const old = await editable(member, claim, "claim");
    const chain = await member.call("chain", { id: claim });
    need(chain.current === old.id, "dropped", "This wording was replaced.");
    const marked = await mark(batch, reworded(old, said), waits(old));
    const id = await batch.sign(marked.draft);
    // A note on the link to a draft could tell what was taken out of it.
    const links = waits(old) ? [drafts.link(id, "replaces", claim)] : [];
    if (waits(old)) links.push(...movedLinks(member, chain, id));
    if (chain.last_published) {
      links.push(drafts.link(id, "replaces", chain.last_published, said.note));
    }
    for (const link of links) {
      const { team } = member.me;
      await batch.sign(marked.isHeld ? drafts.heldFor(link, team) : link);
    }
    return id;
  });

/**
 * Signs a claim in the place of another desk's, and gives its id. The claim and
 * its link wait in any desk, so that readers get them only with the verdict.
 * @param {Member} member
 * @param {string} theirs
 * @param {drafts.Claim} said
 */
export const carryOn = (member, theirs, said) =>
  write(member, ["carryOn", theirs, said], async (batch) => {
    const { call, me } = member;
    const { kind, speaker } = await entryOf(call, theirs);
    need(kind === "claim", "invalid", "This is not a claim.");
    need(speaker?.team !== me.team, "invalid", "This is your desk's claim.");
    const { draft } = await mark(batch, drafts.claim(said), true);
    const id = await batch.sign(draft);
    const link = drafts.link(id, "replaces", theirs);
    // The node doesn't know the new claim yet.
    const [on, ...about] = link.about;
    const held = (await mark(batch, { ...link, about }, true)).draft;
    await batch.sign({ ...held, about: [on, ...held.about] });
    return id;
  });

/**
 * @typedef {drafts.Bearing & {place?: drafts.Place,
 *   showing?: drafts.Details, interview?: drafts.Details["interview"],
 *   reason: string}} SourceEdit
 * @type {(old: Json, claim: string, said: SourceEdit) => drafts.Draft}
 */
function editedSource(old, claim, said) {
  const { stance, note, place, showing, interview } = said;
  // A caller that knows of no titles must not remove one.
  const title = said.title ?? bodyOf(recordOf(old))?.title;
  if (place) {
    const [had] = named(recordOf(old), RELATION.capture);
    const isSameFile = had && place.capture && input.hex(place.capture) === had;
    const next = isSameFile ? { ...place, ...showing } : place;
    return drafts.source({ claim, stance, title, note, place: next });
  }
  return changed(old, {
    ...drafts.bearing({ stance, title, note }),
    ...(showing && withShowing(new Map(), showing)),
    ...(interview && { 13: drafts.detailFields({ interview })[13] }),
  });
}

/**
 * Signs the desk's traces from and to a source again, for its successor. Gives
 * those that were public, and now wait with the successor.
 * @type {(batch: Batch, old: Json, next: {id: string, claim: string,
 *   isHeld: boolean}) => Promise<string[]>}
 */
async function moveTraces(batch, old, next) {
  const { call, me } = batch.member;
  const chain = await call("chain", { id: next.claim });
  const all = [chain, ...chain.joined];
  all.forEach(checkChain);
  const traces = new Map(all
    .flatMap(({ sources }) => sources)
    .flatMap(({ traces: own = [] }) => own)
    .map((trace) => [trace.record.id, trace]));
  const ids = [];
  for (const { record, source, note } of traces.values()) {
    const [on] = named(recordOf(record), RELATION.on);
    const ends = [formatId("source", on), source];
    if (record.speaker.team !== me.team || !ends.includes(old.id)) continue;
    const [from, to] = ends.map((id) => (id === old.id ? next.id : id));
    const trace = drafts.trace(from, to, note);
    const isDraft = record.state.is_waiting;
    const isHeld = next.isHeld || isDraft;
    if (!isDraft && mayRetract(me, record)) {
      await add(batch, drafts.retraction(record.id, "The source was edited."));
    }
    const draft = isHeld ? drafts.heldFor(trace, me.team) : trace;
    const id = await batch.sign(draft);
    if (isHeld && !isDraft) ids.push(id);
  }
  return ids;
}

/**
 * Withdraws a source for a new one, whose id it gives. A published source is
 * replaced in one step, so that the check is never without it.
 * @param {Member} member
 * @param {string} source
 * @param {SourceEdit} said
 */
export const editSource = (member, source, said) =>
  write(member, ["edit", source, said], async (batch) => {
    const old = await editable(member, source, "source");
    const [on] = named(recordOf(old), RELATION.on);
    const claim = formatId("claim", on);
    const draft = editedSource(old, claim, said);
    const marked = await mark(batch, draft, waits(old));
    await add(batch, drafts.retraction(source, said.reason));
    const id = await batch.sign(marked.draft);
    aimAt(batch, marked.named(RELATION.on)[0], source);
    const { isHeld } = marked;
    const traces = await moveTraces(batch, old, { id, claim, isHeld });
    if (isHeld && !waits(old)) {
      const ids = [id, ...traces];
      for (const capture of marked.named(RELATION.capture).filter(waits)) {
        const bundle = await member.call("bundle", { id: capture.id });
        ids.push(...releasesOf(member, capture, bundle));
      }
      await release(batch, ids, { id, check: claim });
    }
    return id;
  });

/**
 * Signs a claim for each text, as a part of the given one, with its language,
 * speaker, date and topics. Gives their ids.
 * @type {(member: Member, claim: string, texts: string[]) => Promise<string[]>}
 */
export const split = (member, claim, texts) =>
  write(member, ["split", claim, texts], async (batch) => {
    const whole = await entryOf(member.call, claim);
    need(whole.kind === "claim", "invalid", "This is not a claim.");
    need(!whole.is_dropped, "dropped", "This was withdrawn or replaced.");
    need(texts.length <= LIST_MAX, "too-long", "There are too many parts.");
    input.required("text", texts[0]);
    const { lang, speaker, said, topics } = whole.body ?? {};
    const ids = [];
    for (const text of new Set(texts)) {
      const part = drafts.claim({ text, lang, speaker, said, topics });
      const { draft, isHeld } = await mark(batch, part, waits(whole));
      const id = await batch.sign(draft);
      const link = drafts.link(id, "part-of", claim);
      await batch.sign(isHeld ? drafts.heldFor(link, member.me.team) : link);
      ids.push(id);
    }
    return ids;
  });
