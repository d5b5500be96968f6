// SPDX-License-Identifier: Apache-2.0
//
// Signs a long write that the node has prepared, piece by piece. The node
// stores it at the end, whole or not at all.
import { bodyOf } from "../../verify/body.js";
import { concat, fromBase64, toBase64, toHex } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { idOf } from "../../verify/id.js";
import { kindName } from "../../verify/kinds.js";
import { parseRecord } from "../../verify/record.js";
import { unlessRefused } from "../../verify/refusal.js";
import { expect, hasCode, need } from "./error.js";
import { hex } from "./input.js";
import { entryOf } from "./member.js";
import { atEnd } from "./turns.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {object} Watch
 * @property {(step: string, share: number) => void} [onProgress] The steps are
 *   upload, plan, sign and store; a share is from 0 to 1.
 * @property {AbortSignal} [signal] Cancels, until the last step.
 */
/**
 * @typedef {object} Prepared
 * @property {number} [size] Of its records; none if there is nothing to sign.
 * @property {(kind: string, record: SignedRecord) => unknown} allows Whether
 *   the member has asked for a record; or a promise of that.
 */

const ATTEMPTS_MAX = 3;

/** @type {(watch: Watch, step: string, share?: number) => void} */
export function tell({ onProgress, signal }, step, share = 0) {
  need(!signal?.aborted, "cancelled", "Cancelled. Nothing was saved.");
  onProgress?.(step, share);
}

/**
 * Gives a function that reads the next record. Each must be the member's own,
 * and follow the one before.
 * @param {Batch} end
 */
function reader({ member: { me }, heads }) {
  const [key, grant] = [hex(me.key), hex(me.grant)];
  let before = heads
    .slice(0, 1)
    .map(({ id, seq }) => ({ id: hex(id), seq }))[0];
  return (/** @type {string[]} */ [envelope, text]) => {
    const bytes = fromBase64(text);
    const record = unlessRefused(() =>
      parseRecord(fromBase64(envelope), bytes),
    );
    expect(record && record.key === key && record.auth === grant);
    const seq = Number(record.seq);
    const follows = !before || record.prev.includes(before.id);
    need(follows && seq === (before?.seq ?? 0) + 1, "stale", "The log grew.");
    expect(bodyOf(record) && toHex(sha256(bytes)) === record.bodyHash);
    before = { id: record.id, seq };
    return record;
  };
}

/** @type {(end: Batch, it: Prepared, watch: Watch) => Promise<SignedRecord>} */
async function signAll(end, { size = 1, allows }, watch) {
  const { call, signer } = end.member;
  const read = reader(end);
  let piece = await call("sign", { offset: 0 });
  /** @type {SignedRecord[]} */
  let records = [];
  while (piece.records.length > 0) {
    const { offset } = piece;
    tell(watch, "sign", offset / size);
    records = piece.records.map(read);
    for (const it of records) expect(await allows(kindName(it.kind), it));
    const all = await Promise.all(records.map((it) => signer.sign(it.signed)));
    piece = await call("sign", {
      offset,
      signatures: toBase64(concat(...all)),
    });
  }
  expect(records.length > 0);
  return records[records.length - 1];
}

/** @type {(member: Member, id: string) => Promise<void>} */
async function commit({ call }, id) {
  try {
    await call("commit");
  } catch (error) {
    // Only the answer may have been lost.
    const held = hasCode(error, "offline") && entryOf(call, id).catch(() => {});
    if (!(await held)) throw error;
  }
}

/**
 * Prepares anew if a colleague has changed what the write builds on.
 * @template {Prepared} T
 * @param {Member} member
 * @param {(end: Batch) => Promise<T>} prepare
 * @param {Watch} watch
 */
export const signPrepared = (member, prepare, watch) =>
  atEnd(member, async (end, keep) => {
    for (let count = 1; ; count++) {
      try {
        tell(watch, "plan");
        const prepared = await prepare(end);
        if (!prepared.size) return prepared;
        const last = await signAll(end, prepared, watch);
        tell(watch, "store", 1);
        await commit(member, idOf(last));
        keep({ id: idOf(last), seq: Number(last.seq) });
        return prepared;
      } catch (error) {
        await member.call("discard").catch(() => {});
        if (!hasCode(error, "stale")) throw error;
        need(count < ATTEMPTS_MAX, "busy", "The desk keeps changing.");
      }
    }
  });
