// SPDX-License-Identifier: Apache-2.0
//
// What becomes of the sources that readers never had (records.md, 12.12).
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { hex } from "../core/input.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */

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
 * Whether all edits that cite a source are discarded, also with one more.
 * @type {(source: Json, ours: Json[], last?: string) => boolean}
 */
export function isDiscarded(source, ours, last) {
  const edits = ours.filter((it) => it.cites.includes(source.record.id) &&
    waits(it) && namesPublished(it, RELATION.supersedes, ours));

  return edits.length > 0 &&
    edits.every(({ record }) => record.state.retraction || record.id === last);
}

/**
 * The desk's sources that readers have once a verdict or a claim is published.
 * @type {(check: Check, subject: Json) => Json[]}
 */
export function sourcesWith(check, { record, cites }) {
  const isFirst = cites
    ? cites.length === 0 && check.ours.every(waits)
    : !check.chain.last_published;
  const ids = new Set(cites);
  const { sources, allSources } = check;

  for (const it of sources) {
    const earlier = named(recordOf(it.record), RELATION.editOf);
    const isCited = cites?.some((/** @type {string} */ id) =>
      earlier.includes(hex(id)));

    if (isCited || (isFirst && it.record.key === record.key)) {
      ids.add(it.record.id);
    }
  }
  // The set grows while it is read.
  for (const id of cites ? ids : []) {
    const { traces = [] } = allSources.find((it) => it.record.id === id) ?? {};

    traces.forEach((/** @type {Json} */ trace) => ids.add(trace.source));
  }
  return sources.filter((it) =>
    ids.has(it.record.id) || !isNewSource(it, allSources));
}
