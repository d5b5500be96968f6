// SPDX-License-Identifier: Apache-2.0
//
// Writes so that a log never forks and nothing is written twice. Windows take
// turns, and share a memory of each log: its last record, and the writes whose
// answer was lost. That memory has ids and hashes, but no words.
import { toHex, toUtf8 } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { hasCode, ignoring, need } from "./error.js";
import { hex } from "./input.js";
import { Batch, endOf } from "./log.js";
import { entryOf } from "./member.js";
import { now, posted } from "./seal.js";

/** @import { Head } from "./log.js" */
/** @import { Member } from "./member.js" */
/** @typedef {{wish: string, id: string, time: number, result: any}} Unsure */
/** @typedef {{last?: Head, unsure: Unsure[]}} Known */

const ATTEMPTS_MAX = 8;
const UNSURE_MAX = 32;
const UNSURE_S = 7 * 24 * 3600;

/** @type {Map<string, Promise<unknown>>} */
const queues = new Map();

/** @type {<T>(name: string, work: () => Promise<T>) => Promise<T>} */
export async function inTurn(name, work) {
  const locks = globalThis.navigator?.locks;
  if (locks) {
    return locks.request(name, work);
  }
  const turn = (queues.get(name) ?? Promise.resolve()).then(work, work);
  queues.set(name, turn);
  return turn;
}

/** @param {Member} member */
const nameOf = ({ me }) => `assay-log-${hex(me.grant)}`;

/** @type {(member: Member) => Known} */
function recall(member) {
  try {
    /** @type {Known} */
    const known = JSON.parse(member.memory.getItem(nameOf(member)) ?? "");
    const unsure = known.unsure.filter(({ time }) => time > now() - UNSURE_S);
    return { ...known, unsure: unsure.slice(-UNSURE_MAX) };
  } catch {
    return { unsure: [] };
  }
}

/** @type {(member: Member, known: Known) => void} */
const remember = (member, known) =>
  member.memory.setItem(nameOf(member), JSON.stringify(known));

/** @type {(batch: Batch, last: Head | undefined) => Promise<void>} */
async function checkEnd(batch, last) {
  /** @param {Head} head */
  const isLast = (head) => head.id === last?.id;
  need(
    !last ||
      batch.heads.some(isLast) ||
      (await batch.at(last.seq)).some(isLast),
    "node-behind",
    "The node lacks records that this browser wrote. Tell its operator.",
  );
}

/**
 * @type {<T>(member: Member, wish: string,
 *   build: (batch: Batch) => Promise<T>) => Promise<T>}
 */
async function attempt(member, wish, build) {
  const { call, me, seen } = member;
  const { last, unsure } = recall(member);
  const others = unsure.filter((each) => each.wish !== wish);
  // The end is read first: a lost write that arrives later then causes a 409.
  const batch = new Batch(member, await endOf(call, me));
  for (const lost of unsure.filter((each) => each.wish === wish)) {
    if (await entryOf(call, lost.id).catch(ignoring("not-found"))) {
      remember(member, { last, unsure: others });
      seen.add(hex(lost.id));
      return lost.result;
    }
  }
  await checkEnd(batch, last);
  const result = await build(batch);
  const { id, seq } = batch.records[batch.records.length - 1];
  unsure.push({ wish, id, time: now(), result });
  remember(member, { last, unsure });
  await call("write", { records: posted(batch.records) });
  remember(member, { last: { id, seq }, unsure: others });
  batch.records.forEach((record) => seen.add(hex(record.id)));
  return result;
}

/**
 * @template T
 * @param {Member} member
 * @param {unknown} wish Is equal as JSON if the member repeats the action.
 * @param {(batch: Batch) => Promise<T>} build Signs at least one record.
 */
export function write(member, wish, build) {
  const hash = toHex(sha256(toUtf8(JSON.stringify(wish, (_, value) =>
    (value instanceof Map ? [...value] : value)))));
  return inTurn(nameOf(member), async () => {
    for (let count = 1; ; count++) {
      try {
        return await attempt(member, hash, build);
      } catch (error) {
        if (!hasCode(error, "stale")) {
          throw error;
        }
        need(count < ATTEMPTS_MAX, "busy", "The key is in use elsewhere.");
      }
    }
  });
}

/**
 * Goes on from the node's end of the log, after the node has lost records.
 * @param {Member} member
 */
export const acceptLoss = (member) =>
  inTurn(nameOf(member), async () => remember(member, { unsure: [] }));
