// SPDX-License-Identifier: Apache-2.0
//
// Which edit of a published check a new source belongs to (records.md, 12.12).
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { hex } from "../core/input.js";
import { callsItselfMinor } from "./form-values.js";

/** @import { Json } from "../page/dom.js" */

/** @param {Json} item */
const waits = ({ record }) => record.state.is_waiting;

/** @type {(item: Json, relation: number, all: Json[]) => boolean} */
const namesPublished = ({ record }, relation, all) => all.some((it) =>
  !waits(it) && named(recordOf(record), relation).includes(hex(it.record.id)));

/**
 * Whether a source waits, and is no version of a published one.
 * @type {(source: Json, all: Json[]) => boolean}
 */
export const isNewSource = (source, all) =>
  waits(source) && !namesPublished(source, RELATION.editOf, all);

/**
 * The unpublished edits that cite a source, and its author's next update or
 * correction.
 * @type {(source: Json, ours: Json[]) => Json[]}
 */
function editsWith({ record }, ours) {
  const edits = ours
    .filter((it) => waits(it) && namesPublished(it, RELATION.supersedes, ours))
    .sort((a, b) => a.record.lsn - b.record.lsn);
  const next = edits.find((it) => it.record.lsn > record.lsn &&
    it.record.key === record.key && !callsItselfMinor(it));

  return edits.filter((it) => it === next || it.cites.includes(record.id));
}

/**
 * Whether all edits with a source are discarded, or would be with one more.
 * @type {(source: Json, ours: Json[], last?: string) => boolean}
 */
export function isDiscarded(source, ours, last) {
  const edits = editsWith(source, ours);

  return edits.length > 0 &&
    edits.every(({ record }) => record.state.retraction || record.id === last);
}
