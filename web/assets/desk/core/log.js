// SPDX-License-Identifier: Apache-2.0
//
// Signs records at the end of a log (records.md, 3.2).
import { isRootKind } from "../../verify/kinds.js";
import { expect } from "./error.js";
import { provenRecordOf } from "./evidence.js";
import { hex } from "./input.js";
import { now, seal } from "./seal.js";

/** @import { Draft } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Sealed } from "./seal.js" */
/** @import { Call } from "./wire.js" */
/** @typedef {{id: string, seq: number}} Head */
/** @typedef {{grant: string, key: string}} Owner */

const PREV_MAX = 8;
const STRIDE = 8;

/** @param {number} n */
function reach(n) {
  let size = 1;
  while (3 * size + 1 <= n) {
    size = 3 * size + 1;
  }
  if (size === n) {
    return n - (n - 1) / 3;
  }
  for (let rest = n % size; rest > 0; rest %= size) {
    while (size > rest) {
      size = (size - 1) / 3;
    }
  }
  return size;
}

/** @param {number} seq */
function linksBack(seq) {
  const n = seq / STRIDE;
  const steps = Number.isInteger(n) && n >= 2 ? new Set([1, reach(n)]) : [];
  return [...steps].map((step) => (n - step) * STRIDE);
}

/** @type {(entry: Json, owner: Owner) => boolean} */
export function isInLog(entry, { grant }) {
  const { kind, id, auth } = provenRecordOf(entry);
  return (isRootKind(kind) ? id : auth) === hex(grant);
}

/**
 * A record follows only what its own key has signed in the same log.
 * @type {(entries: Json[], owner: Owner) => Head[]}
 */
const ownRecords = (entries, { grant, key }) =>
  entries.map((entry) => {
    const record = provenRecordOf(entry);
    expect(isInLog(entry, { grant, key }) && record.key === hex(key));
    return { id: entry.id, seq: Number(record.seq) };
  });

/**
 * The heads of a log, the largest seq first, and what its team holds back.
 * @typedef {{heads: Head[], holds: boolean, holdsUnfinished: boolean}} End
 */

/** @type {(call: Call, owner: Owner) => Promise<End>} */
export async function endOf(call, owner) {
  const end = await call("end", { id: owner.grant });
  const heads = ownRecords(end.heads, owner).sort((a, b) => b.seq - a.seq);
  const holds = end.holds !== false;

  return { heads, holds, holdsUnfinished: holds || end.holds_unfinished };
}

/** Records that are signed one after the other, and sent together. */
export class Batch {
  /**
   * @param {Member} member
   * @param {End} end
   */
  constructor(member, { heads, holds, holdsUnfinished }) {
    this.member = member;
    this.heads = heads;
    this.holds = holds;
    this.holdsUnfinished = holdsUnfinished;
    // A revocation tells the records of one write by their common time.
    this.time = now();
    /** @type {Sealed[]} */
    this.records = [];
    /** @type {Sealed[] | undefined} What has the effect, if records don't. */
    this.tried = undefined;
    /** @type {{subject?: string, claim?: string, at?: number}} For a trial. */
    this.trial = {};
    /** @type {import("./rehearsal.js").Choice[]} Of its plans. */
    this.choices = [];
  }

  /** @type {(seq: number) => Promise<Head[]>} */
  async at(seq) {
    const { call, me } = this.member;
    if (seq > (this.heads[0]?.seq ?? 0)) {
      return this.records.filter((record) => record.seq === seq);
    }
    const page = await call("log", { id: me.grant, from: seq, to: seq });
    return ownRecords(page.records, me).filter((each) => each.seq === seq);
  }

  /**
   * Returns the new record's id.
   * @param {Draft} draft
   * @param {number} [time] A set hour.
   */
  async sign(draft, time = this.time) {
    const last = this.records.at(-1);
    const prev = last ? [last] : [...this.heads];
    const seq = (prev[0]?.seq ?? 0) + 1;
    for (const back of linksBack(seq)) {
      const found = await this.at(back);
      prev.push(...(found.length === 1 ? found : []));
    }
    const record = await seal(this.member.signer, draft, {
      auth: hex(this.member.me.grant),
      seq,
      prev: prev.slice(0, PREV_MAX).map(({ id }) => hex(id)),
      time,
    });
    this.records.push(record);
    return record.id;
  }
}
