// SPDX-License-Identifier: Apache-2.0
//
// The schedules that a member knows to be set. An edit keeps no other hour.

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { hex } from "./input.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @typedef {Map<string, {on: string, at: number}>} Hours By schedule. */

/** @param {SignedRecord} schedule */
export const hourIn = (schedule) => Number([fieldsOf(schedule)[2]].flat()[0]);

/** @type {(hours: Hours, wordings: Set<string>, waiting: Json[]) => void} */
export function noteShown(hours, wordings, waiting) {
  for (const [id, { on }] of hours) {
    if (wordings.has(on)) hours.delete(id);
  }
  for (const entry of waiting.filter((it) => it.waits_for === "hour")) {
    const at = Date.parse(entry.publish_at) / 1000;

    hours.set(hex(entry.schedule), { on: hex(entry.claim.id), at });
  }
}

/** @type {(hours: Hours, record: SignedRecord) => void} */
export function noteWritten(hours, record) {
  const [on] = named(record, RELATION.on);

  if (record.kind === KIND.retract) hours.delete(on);
  if (record.kind === KIND.schedule) {
    hours.set(record.id, { on, at: hourIn(record) });
  }
}
