// SPDX-License-Identifier: Apache-2.0
//
// Changes a member's role or sign-offs. Both are fixed in a grant, so the root
// signs a successor for each device's grant. Each device thus keeps a log of
// its own.
//
// An old grant ends only if it allows more than the new one, since that voids
// what the member has signed on a node that is not in step. It ends after its
// last record, so drafts, approvals and scheduled checks stay.
import { RELATION } from "../../verify/kinds.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { addNodeAgain } from "./nodes.js";
import { signEnd } from "./team.js";
import { write } from "./turns.js";
import { overview } from "./views.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @typedef {{role: string, signoffs: number}} Terms */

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

/** @type {(old: Json, terms: Terms) => boolean} */
const allowsMore = (old, { role, signoffs }) =>
  old.signoffs < signoffs || (old.role === "editor" && role !== "editor");

/**
 * Gives the new grants, by those that they replace.
 * @type {(root: Member, key: string, terms: Terms) =>
 *   Promise<Record<string, string>>}
 */
export const regrant = (root, key, terms) =>
  write(root, ["regrant", key, terms], async (batch) => {
    const { team } = root.me;
    const now = await overview(root);
    const devices = devicesOf(now, key);
    need(devices.length > 0, "already", "This key is not a member.");
    /** @type {Record<string, string>} */
    const pairs = {};
    for (const { grant, name } of devices) {
      const member = drafts.member({ key, name: name ?? terms.role }, terms);
      const draft = drafts.heldFor(drafts.supervised(member, team), team);
      draft.about.push(...drafts.naming(RELATION.succeeds, grant));
      pairs[grant] = await batch.sign(draft);
    }
    for (const old of grantsInForce(now, key)) {
      if (!allowsMore(old, terms)) continue;
      // A node leaves the desk with the grant that added it (records.md, 12.2).
      for (const entry of now.nodes) {
        if (entry.speaker.grant === old.grant) await addNodeAgain(batch, entry);
      }
      await signEnd(batch, { key, grant: old.grant });
    }
    return pairs;
  });
