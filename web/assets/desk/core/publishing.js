// SPDX-License-Identifier: Apache-2.0
//
// Judging, approving and publishing, now or at a set hour (records.md, 12).
import { fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkSeen, releasesOf } from "./bundle.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { recordOf } from "./evidence.js";
import { mark, waits } from "./holding.js";
import { hex, text } from "./input.js";
import { entryOf } from "./member.js";
import { blankBatch } from "./rehearsal.js";
import { now } from "./seal.js";
import { succeeding, withAncestors } from "./succession.js";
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
 * Sets the record whose parts a trial lists: the claim if it is ours, else our
 * own part of the check.
 * @type {(batch: Batch, claim: Json | null, part?: string) => void}
 */
export function aimAt(batch, claim, part) {
  const isOurs = claim?.speaker?.team === batch.member.me.team;
  batch.aim = { subject: isOurs ? claim.id : part, claim: claim?.id };
}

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
export async function release(batch, ids, { id, check, at }) {
  const { me } = batch.member;
  const left = [...new Set(ids)];
  need(me.may_publish, "forbidden", "You can't publish. Ask an editor.");
  need(!Number.isNaN(at), "invalid", "The hour is not a time.");
  const hour = typeof at === "number" ? Math.ceil(at) : undefined;
  const isAhead = hour === undefined || hour > now();
  need(isAhead, "past", "This hour is over. Choose a later one.");
  while (left.length > 0) {
    const part = left.splice(0, RELEASES_MAX);
    const about = drafts.naming(RELATION.releases, part);
    // The publish record gives the check its date.
    await batch.sign({ kind: KIND.publish, body: {}, about }, hour);
  }
  if (hour === undefined) {
    return outcome(id, true);
  }
  batch.tried = batch.records.splice(0);
  batch.aim.at = hour;
  const plan = batch.tried.map(({ item }) => item);
  need(plan.length <= PLAN_MAX, "too-long", "The check is too large for this.");
  const draft = drafts.heldFor(drafts.reply(KIND.schedule, check), me.team);
  const body = { 2: [hour, plan] };
  const schedule = await batch.sign({ ...draft, body });
  return { id, is_published: false, schedule };
}

/** @param {Member} member */
const isTried = ({ rehearsal, agreed }) => Boolean(rehearsal ?? agreed);

/**
 * Adds to a trial the approvals that are still lacking, and the publication:
 * whoever comes earlier sees the page, too. That takes enough editors.
 * @type {(batch: Batch, ids: string[],
 *   of: {verdict: string, lacking: number, keys: string[]}) => Promise<void>}
 */
async function imagineApproved(batch, ids, { verdict, lacking, keys }) {
  const { member } = batch;
  /** @type {Json[]} */
  const grants = (await member.call("overview")).team.grants;
  const able = grants
    .filter(({ state, role }) => state === "in-force" && role === "editor")
    .filter(({ key }) => key !== member.me.key && !keys.includes(key))
    .sort((a, b) => a.is_root - b.is_root);
  const editors = [...new Map(able.map((one) => [one.key, one])).values()];
  if (editors.length < lacking) return;
  const approval = drafts.reply(KIND.endorse, verdict);
  const released = [...ids];
  batch.tried = [...batch.records];
  for (const [index, { grant, key }] of editors.slice(0, lacking).entries()) {
    const me = { ...member.me, grant, key, may_publish: true };
    const other = await blankBatch({ ...member, me }, fromHex(hex(key)));
    released.push(await other.sign(drafts.heldFor(approval, me.team)));
    if (index === lacking - 1) {
      await release(other, released, { id: verdict, check: verdict });
    }
    batch.tried.push(...other.records);
  }
}

/**
 * The ids that go out with a verdict that is not stored yet.
 * @type {(member: Member, id: string, claim: Json, cited: Json[]) =>
 *   Promise<string[]>}
 */
async function goingWith(member, id, claim, cited) {
  if (waits(claim)) {
    checkKept(claim);
  }
  const ids = [id];
  for (const part of [claim, ...cited.filter(waits)]) {
    if (!ids.includes(part.id)) {
      const bundle = await member.call("bundle", { id: part.id });
      ids.push(...releasesOf(member, part, bundle));
    }
  }
  return ids;
}

/**
 * @param {Member} member
 * @param {drafts.Verdict & Hour & {publish?: boolean}} said
 */
export const judge = (member, said) =>
  write(member, ["judge", said], async (batch) => {
    const { call, me } = member;
    const hasHour = typeof said.at === "number";
    const chain = await call("chain", { id: said.claim });
    const draft = drafts.verdict(succeeding(member, chain, said));
    const marked = await mark(batch, draft, hasHour);
    const [claim] = marked.named(RELATION.on);
    const old = marked.named(RELATION.supersedes);
    const areOurs = old.every((entry) => entry.speaker?.team === me.team);
    need(claim?.kind === "claim", "invalid", "A verdict needs a claim.");
    need(areOurs, "forbidden", "You can't replace another desk's verdict.");
    const id = await batch.sign(withAncestors(member, chain, marked.draft));
    const parts = () =>
      goingWith(member, id, claim, marked.named(RELATION.cites));
    aimAt(batch, claim);
    if (!marked.isHeld) {
      return outcome(id, me.signoffs === 0);
    }
    if (!said.publish && !hasHour) {
      const canWait = me.signoffs > 0 || old.every(waits);
      need(canWait, "needs-publish", "Publish the correction, or set an hour.");
      if (isTried(member) && me.signoffs > 0) {
        const of = { verdict: id, lacking: me.signoffs, keys: [] };
        await imagineApproved(batch, await parts(), of);
      }
      return outcome(id, false);
    }
    checkApproved(me.signoffs === 0);
    return release(batch, await parts(), { id, check: claim.id, at: said.at });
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
    aimAt(batch, entry.claim, verdict);
    const isLast = marked.isHeld && lacking === 1;
    checkApproved(isLast || typeof at !== "number");
    if (!marked.isHeld || (!isLast && !isTried(member))) {
      return outcome(await batch.sign(marked.draft), lacking === 1);
    }
    const check = await checkOf(member, entry);
    const ids = releasesOf(member, entry, bundle);
    const id = await batch.sign(marked.draft);
    if (isLast) {
      return release(batch, [...ids, id], { id, check, at });
    }
    const keys = [entry, ...bundle.records]
      .filter((one) => one === entry || one.kind === "endorse")
      .map(({ key }) => key);
    const of = { verdict, lacking: lacking - 1, keys };
    await imagineApproved(batch, [...ids, id], of);
    return outcome(id, false);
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
    aimAt(batch, entry.claim, id);
    return release(batch, ids, { id, check: await checkOf(member, entry), at });
  });
