// SPDX-License-Identifier: Apache-2.0
//
// Writes so that a log never forks and nothing is written twice. Windows take
// turns, and share a memory of each log: its last record, and the writes whose
// answer was lost. That memory has ids and hashes, but no words.
import { toHex, toUtf8 } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { parseRecord } from "../../verify/record.js";
import { hasCode, ignoring, need } from "./error.js";
import { noteWritten } from "./hours.js";
import { hex } from "./input.js";
import { Batch, endOf } from "./log.js";
import { entryOf } from "./member.js";
import { agreement, rehearse } from "./rehearsal.js";
import { now, posted } from "./seal.js";

/** @import { Head } from "./log.js" */
/** @import { Member } from "./member.js" */
/** @typedef {{id: string, time: number, result: any}} Unsure */

const ATTEMPTS_MAX = 8;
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

/** @type {(member: Member, name: string) => any} */
function recall({ memory }, name) {
  try {
    return JSON.parse(memory.getItem(name) ?? "");
  } catch {
    return undefined;
  }
}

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
  const { call, me, memory, seen } = member;
  // Each wish has its own item. A window may see another's changes late, and
  // would write back what that one has removed from a common list.
  const item = `${nameOf(member)}-${wish}`;
  // The end is read first: a lost write that arrives later then causes a 409.
  const batch = new Batch(member, await endOf(call, me));
  /** @type {Unsure[]} */
  const unsure = recall(member, item) ?? [];
  for (const lost of unsure.filter(({ time }) => time > now() - UNSURE_S)) {
    if (await entryOf(call, lost.id).catch(ignoring("not-found"))) {
      memory.removeItem(item);
      seen.add(hex(lost.id));
      return lost.result;
    }
  }
  await checkEnd(batch, recall(member, nameOf(member)));
  const result = await build(batch);

  if (batch.records.length === 0) return result;
  const { id, seq } = batch.records[batch.records.length - 1];
  unsure.push({ id, time: now(), result });
  memory.setItem(item, JSON.stringify(unsure.slice(-ATTEMPTS_MAX)));
  const records = posted(batch.records);
  await call("write", { records, agreed: agreement(batch) });
  memory.removeItem(item);
  memory.setItem(nameOf(member), JSON.stringify({ id, seq }));
  for (const { id: written, item: [envelope, body] } of batch.records) {
    seen.add(hex(written));
    noteWritten(member.hours, parseRecord(envelope, body));
  }
  return result;
}

/**
 * @template T
 * @param {Member} member
 * @param {unknown} wish Is equal as JSON if the member repeats the action.
 * @param {(batch: Batch) => Promise<T>} build Signs the records, if any.
 */
export function write(member, wish, build) {
  const hash = toHex(sha256(toUtf8(JSON.stringify(wish, (_, value) =>
    (value instanceof Map ? [...value] : value)))));
  return inTurn(nameOf(member), async () => {
    for (let count = 1; ; count++) {
      try {
        return await (member.rehearsal
          ? rehearse(member, member.rehearsal, build)
          : attempt(member, hash, build));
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
 * Writes a record that needs no planner, and returns its id.
 * @type {(member: Member, draft: import("./drafts.js").Draft) =>
 *   Promise<string>}
 */
export const say = (member, draft) =>
  write(member, draft, (batch) => batch.sign(draft));

/**
 * Gives work the end of the log, for a write that it sends itself.
 * @template T
 * @param {Member} member
 * @param {(end: Batch, keep: (last: Head) => void) => Promise<T>} work Calls
 *   keep with its last record, once the node has stored that.
 */
export const atEnd = (member, work) =>
  inTurn(nameOf(member), async () => {
    const end = new Batch(member, await endOf(member.call, member.me));
    await checkEnd(end, recall(member, nameOf(member)));
    return work(end, (last) =>
      member.memory.setItem(nameOf(member), JSON.stringify(last)));
  });

/**
 * Goes on from the node's end of the log, after the node has lost records.
 * @param {Member} member
 */
export const acceptLoss = (member) =>
  inTurn(nameOf(member), async () => member.memory.removeItem(nameOf(member)));
