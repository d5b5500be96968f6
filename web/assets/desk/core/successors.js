// SPDX-License-Identifier: Apache-2.0
//
// Which grants have taken the place of others when a member's terms changed.
import { KIND } from "../../verify/kinds.js";
import { fieldsOf } from "./drafts.js";
import { provenRecordOf } from "./evidence.js";
import { hex } from "./input.js";

/** @import { Json } from "./evidence.js" */

/**
 * The values of the notes on the team that a root key has signed.
 * @type {(overview: Json, type: string) => Json[]}
 */
export function rootNotes(overview, type) {
  /** @type {Record<string, Json[]>} */
  const { notes, grants } = { ...overview.team, notes: overview.notes };
  const roots = grants.filter((one) => one.is_root).map(({ key }) => key);
  const own = notes.filter((n) => n.type === type && roots.includes(n.key));
  return own.map(({ value }) => value);
}

/**
 * Maps replaced grants to their successors (records.md, 8.4).
 * @type {(overview: Json) => Record<string, string>}
 */
function successors(overview) {
  const next = Object.assign({}, ...rootNotes(overview, "successors"));
  for (const { grant, succeeds, state } of overview.team.grants) {
    const isValid = state === "in-force" || state === "ended";
    if (succeeds && isValid) next[succeeds] = grant;
  }
  return next;
}

/** @type {(overview: Json, key: string) => Json[]} */
const grantsInForce = ({ team }, key) =>
  team.grants.filter(
    (/** @type {Json} */ one) =>
      one.key === key && !one.is_root && one.state === "in-force",
  );

/**
 * The grants with which a member's devices work now.
 * @type {(overview: Json, key: string) => Json[]}
 */
export function devicesOf(overview, key) {
  const replaced = successors(overview);
  return grantsInForce(overview, key).filter(({ grant }) => !replaced[grant]);
}

/**
 * The newest grant in force of the own device that once had this grant.
 * @type {(overview: Json, grant: string) => string | undefined}
 */
export function latestGrant(overview, grant) {
  const next = successors(overview);
  // The set grows while it is read.
  const line = new Set([grant]);
  for (const each of line) line.add(next[each] ?? each);
  const own = grantsInForce(overview, overview.me.key).map((one) => one.grant);
  return [...line].reverse().find((each) => own.includes(each));
}

/**
 * The name that readers got under this device's earlier terms, unless the
 * present grant has had a byline.
 * @type {(overview: Json) => string | undefined}
 */
export function earlierByline(overview) {
  const { grant, key } = overview.me;
  const last = overview.bylines.findLast((/** @type {Json} */ { speaker }) =>
    latestGrant(overview, speaker.grant) === grant);
  if (!last?.state.stands || last.state.retraction || last.is_covered) {
    return undefined;
  }
  const record = provenRecordOf(last);
  const isEarlier = record.kind === KIND.byline && record.key === hex(key) &&
    record.auth !== hex(grant);
  return isEarlier ? /** @type {string} */ (fieldsOf(record)[1]) : undefined;
}
