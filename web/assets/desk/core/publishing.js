// SPDX-License-Identifier: Apache-2.0
//
// Judging, approving and publishing, now or at a set hour (records.md, 12).
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkSeen, releasesOf } from "./bundle.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { recordOf } from "./evidence.js";
import { mark, waits } from "./holding.js";
import { text } from "./input.js";
import { entryOf } from "./member.js";
import { now } from "./seal.js";
import { write } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {{id: string, is_published: boolean, schedule: string | null}}
 *   Outcome
 * @typedef {{at?: number | null}} Hour
 */

// A neighbour may get each released record twice, and 64 repeats in a row
// count against the sender.
const RELEASES_MAX = 60;
const PLAN_MAX = 16;
const NEVER_PUBLISHED = ["note", "draft", "schedule", "member"];

/** @type {(id: string, isPublished: boolean) => Outcome} */
const outcome = (id, isPublished) =>
  ({ id, is_published: isPublished, schedule: null });

/** @param {Json} entry */
const checkKept = (entry) =>
  need(!entry.is_dropped, "dropped", "This was withdrawn or replaced.");

/** @param {boolean} isApproved */
const checkApproved = (isApproved) =>
  need(isApproved, "needs-signoff", "The verdict needs another approval.");

/**
 * What a record is on, which names its check. A verdict takes its claim along;
 * other records wait for what they are on.
 * @type {(member: Member, entry: Json) => Promise<string>}
 */
async function checkOf({ call }, entry) {
  const [id] = named(recordOf(entry), RELATION.on);
  const on = id ? await entryOf(call, formatId("record", id)) : entry;
  if (id && waits(on)) {
    need(entry.kind === "verdict", "invalid", "Publish the claim first.");
    checkKept(on);
  }
  return on.id;
}

/**
 * Signs the publish records. With an hour, all of the batch moves into a
 * schedule, which follows the same heads.
 * @type {(batch: Batch, ids: string[],
 *   of: Hour & {id: string, check: string}) => Promise<Outcome>}
 */
async function release(batch, ids, { id, check, at }) {
  const { me } = batch.member;
  const left = [...new Set(ids)];
  need(me.may_publish, "forbidden", "You can't publish. Ask an editor.");
  need(!Number.isNaN(at), "invalid", "The hour is not a time.");
  while (left.length > 0) {
    const part = left.splice(0, RELEASES_MAX);
    const about = drafts.naming(RELATION.releases, part);
    await batch.sign({ kind: KIND.publish, body: {}, about });
  }
  if (typeof at !== "number") {
    return outcome(id, true);
  }
  need(at > now(), "past", "This hour is over. Choose a later one.");
  const plan = batch.records.splice(0).map(({ item }) => item);
  need(plan.length <= PLAN_MAX, "too-long", "The check is too large for this.");
  const draft = drafts.heldFor(drafts.reply(KIND.schedule, check), me.team);
  const body = { 2: [Math.ceil(at), plan] };
  const schedule = await batch.sign({ ...draft, body });
  return { id, is_published: false, schedule };
}

/**
 * A team's second verdict on a claim replaces its first.
 * @type {(member: Member, claim: string) => Promise<string[]>}
 */
async function earlierOn(member, claim) {
  /** @type {{verdicts: Json[]}} */
  const { verdicts } = await member.call("chain", { id: claim });
  const ours = verdicts
    .flatMap((verdict) => (verdict.is_superseded ? [] : verdict.record))
    .filter(({ state }) => state.stands && !state.retraction && !state.erasure)
    .filter(({ speaker }) => speaker.team === member.me.team);
  ours.forEach((record) => checkSeen(member, recordOf(record)));
  return ours.map(({ id }) => id);
}

/**
 * @param {Member} member
 * @param {drafts.Verdict & Hour & {publish?: boolean}} said
 */
export const judge = (member, said) =>
  write(member, ["judge", said], async (batch) => {
    const { call, me } = member;
    const hasHour = typeof said.at === "number";
    const supersedes = said.supersedes ?? (await earlierOn(member, said.claim));
    const draft = drafts.verdict({ ...said, supersedes });
    const marked = await mark(batch, draft, hasHour);
    const [claim] = marked.named(RELATION.on);
    const old = marked.named(RELATION.supersedes);
    const areOurs = old.every((entry) => entry.speaker?.team === me.team);
    need(claim?.kind === "claim", "invalid", "A verdict needs a claim.");
    need(areOurs, "forbidden", "You can't replace another desk's verdict.");
    const id = await batch.sign(marked.draft);
    if (!marked.isHeld) {
      return outcome(id, me.signoffs === 0);
    }
    if (!said.publish && !hasHour) {
      const canWait = me.signoffs > 0 || old.every(waits);
      need(canWait, "needs-publish", "Publish the correction, or set an hour.");
      return outcome(id, false);
    }
    checkApproved(me.signoffs === 0);
    if (waits(claim)) {
      checkKept(claim);
    }
    const ids = [id];
    for (const part of [claim, ...marked.named(RELATION.cites).filter(waits)]) {
      if (!ids.includes(part.id)) {
        const bundle = await call("bundle", { id: part.id });
        ids.push(...releasesOf(member, part, bundle));
      }
    }
    return release(batch, ids, { id, check: claim.id, at: said.at });
  });

/**
 * @param {Member} member
 * @param {string} verdict
 * @param {Hour & {note?: string}} options
 */
export const approve = (member, verdict, { note, at } = {}) =>
  write(member, ["approve", verdict, note, at], async (batch) => {
    const { call, me } = member;
    const draft = drafts.reply(KIND.endorse, verdict, text("note", note));
    const marked = await mark(batch, draft);
    const [entry] = marked.named(RELATION.on);
    const may =
      entry.kind === "verdict" && entry.speaker?.team === me.team &&
      me.role === "editor" && entry.key !== me.key;
    need(may, "forbidden", "Only another editor of its desk can approve it.");
    checkKept(entry);
    checkSeen(member, recordOf(entry));
    const bundle = await call("bundle", { id: verdict });
    const lacking = bundle.signoffs_lacking;
    need(lacking > 0 && !bundle.has_approved, "already", "It was approved.");
    if (!marked.isHeld || lacking > 1) {
      checkApproved(typeof at !== "number");
      return outcome(await batch.sign(marked.draft), lacking === 1);
    }
    const check = await checkOf(member, entry);
    const ids = releasesOf(member, entry, bundle);
    const id = await batch.sign(marked.draft);
    return release(batch, [...ids, id], { id, check, at });
  });

/**
 * @param {Member} member
 * @param {string} id
 * @param {Hour} options
 */
export const publish = (member, id, { at } = {}) =>
  write(member, ["publish", id, at], async (batch) => {
    const entry = await entryOf(member.call, id);
    const staysInside = NEVER_PUBLISHED.includes(entry.kind);
    need(!staysInside, "forbidden", "This record stays in the desk.");
    checkKept(entry);
    const bundle = await member.call("bundle", { id });
    need(bundle.records.length > 0, "already", "This is public already.");
    const ids = releasesOf(member, entry, bundle);
    checkApproved(bundle.signoffs_lacking === 0);
    return release(batch, ids, { id, check: await checkOf(member, entry), at });
  });
