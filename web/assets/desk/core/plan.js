// SPDX-License-Identifier: Apache-2.0
//
// Signs what the node has planned for an act (store/acts/acts.h).
//
// The node knows the rules for writing, and the client knows what the member
// asked for. So the node answers a request with unsigned records, and guard.js
// holds each of them against the request and against what the member has seen.
// Only their kinds, fields and references are taken over. The client chooses
// the salt, the time and the place in the log, so the records get other ids.

import { fromBase64, fromHex, toBase64 } from "../../verify/bytes.js";
import { encode } from "../../verify/cbor-write.js";
import { formatId } from "../../verify/id.js";
import { KIND } from "../../verify/kinds.js";
import { parseRecord } from "../../verify/record.js";
import { unlessRefused } from "../../verify/refusal.js";
import { fieldsOf, heldFor, mapOf, reply } from "./drafts.js";
import { expect, need } from "./error.js";
import { checkChoices } from "./evidence.js";
import { checkPlan } from "./guard.js";
import { hex } from "./input.js";
import { blankBatch } from "./rehearsal.js";
import { renamed } from "./renamed.js";
import { now } from "./seal.js";
import { write } from "./turns.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Fields } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Wish } from "./guard.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {{id: string, is_published: boolean, schedule: string | null}}
 *   Outcome
 * @typedef {Map<string, string>} Ids Of planned records and their copies.
 */

const SALT = new Uint8Array(16);
const SCHEDULED_MAX = 16;

/** @param {Fields} fields Gives them in the form of a request. */
export const encoded = (fields) =>
  toBase64(encode(mapOf({ ...fields, 0: SALT })));

/** @param {number | null | undefined} at */
export function hourOf(at) {
  need(!Number.isNaN(at), "invalid", "The hour is not a time.");
  return typeof at === "number" ? Math.ceil(at) : undefined;
}

/** @param {string[]} item */
export function parsed([envelope, body]) {
  const record =
    unlessRefused(() => parseRecord(fromBase64(envelope), fromBase64(body)));

  expect(record?.body);
  return record;
}

/**
 * @type {(batch: Batch, record: SignedRecord, ids: Ids, at?: number) =>
 *   Promise<void>}
 */
async function signCopy(batch, record, ids, at) {
  const kind = Number(record.kind);
  /** @type {[number, string][]} */
  const about = record.about.map(({ relation, id }) =>
    [Number(relation), ids.get(id) ?? id]);
  // The publish record gives the check its date.
  const time = kind === KIND.publish ? at : undefined;
  const body = renamed(fieldsOf(record), ids);
  const id = await batch.sign({ kind, body, about }, time);

  ids.set(record.id, hex(id));
}

/**
 * Moves the records from an index on into a schedule, which takes their place.
 * @type {(batch: Batch, from: number, on: string, at: number) =>
 *   Promise<string>}
 */
function schedule(batch, from, on, at) {
  const { team } = batch.member.me;

  batch.tried = [...batch.records];
  batch.trial.at = at;
  const plan = batch.records.splice(from).map(({ item }) => item);

  need(plan.length <= SCHEDULED_MAX, "too-long", "The check is too large.");
  const draft = heldFor(reply(KIND.schedule, formatId("record", on)), team);

  return batch.sign({ ...draft, body: { 2: [at, plan] } });
}

/**
 * Adds to a trial what other editors would sign. It never gets a signature.
 * @type {(batch: Batch, records: SignedRecord[], ids: Ids) => Promise<void>}
 */
async function imagine(batch, records, ids) {
  const { member } = batch;
  /** @type {Map<string, Batch>} */
  const others = new Map();

  for (const record of records) {
    const grant = formatId("record", record.auth);
    const me = { ...member.me, grant, key: formatId("key", record.key) };
    const other = others.get(grant) ??
      await blankBatch({ ...member, me }, fromHex(record.key));

    others.set(grant, other);
    await signCopy(other, record, ids);
  }
  batch.tried = [batch, ...others.values()].flatMap((each) => each.records);
}

/** @type {(plan: Json, id: string) => Outcome} */
const outcomeOf = (plan, id) =>
  ({ id, is_published: plan.is_published === true, schedule: null });

/**
 * Signs nothing if the member has said the same before.
 * @param {Batch} batch
 * @param {Json} request Of the call "plan".
 * @param {Wish} wish
 * @param {(records: SignedRecord[]) => void} [look] Gets the plan first.
 * @returns {Promise<Outcome>}
 */
export async function signPlan(batch, request, wish, look) {
  const { call, rehearsal, agreed } = batch.member;
  const answers = [...batch.member.answers ?? [], ...request.answers ?? []];
  const isTried = Boolean(rehearsal ?? agreed);
  const plan = await call("plan", {
    ...request, answers, now: now(), imagine: isTried,
  });
  /** @type {SignedRecord[]} */
  const records = plan.records.map(parsed);
  const at = request.at ?? plan.at;
  const main = records.findIndex(({ id }) => id === hex(plan.id));
  const first = batch.records.length;
  /** @type {Ids} */
  const ids = new Map();

  look?.(records);
  batch.choices.push(...checkChoices(plan));
  if (records.length === 0) return outcomeOf(plan, plan.id);
  await checkPlan(
    batch, records, { id: request.id, at: request.at, answers, ...wish }, plan);
  for (const record of records) await signCopy(batch, record, ids, at);
  if (plan.imagined?.length > 0) {
    await imagine(batch, plan.imagined.map(parsed), ids);
  }
  if (wish.showsPage) {
    batch.trial = { subject: plan.subject, claim: plan.claim };
  }
  const { id } = batch.records[first + main];
  const from = records.findIndex(({ kind }) =>
    kind === KIND.endorse || kind === KIND.publish);

  if (at === undefined) return outcomeOf(plan, id);
  const on = hex(plan.scheduled_on);
  const held = await schedule(batch, first + from, ids.get(on) ?? on, at);

  return { id, is_published: false, schedule: held };
}

/**
 * One act as one write.
 * @type {(member: Member, request: Json, wish: Wish) => Promise<Outcome>}
 */
export const act = (member, request, wish) =>
  write(member, request, (batch) => signPlan(batch, request, wish));
