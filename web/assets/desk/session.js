// SPDX-License-Identifier: Apache-2.0
//
// The node behind this page, and the member who works here.
import { connect } from "./core/index.js";
import { signerOf } from "./keys/key.js";
import { keep, kept } from "./keys/store.js";

/** @typedef {import("./page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof node.login>>} Desk */
/**
 * @typedef {object} Session
 * @property {Desk} desk
 * @property {Json} overview As it was when the screen was opened.
 */

export const node = connect(new URL("api/", location.href));

/** @type {{grant: string, desk: Desk} | undefined} */
let current;

/** Logs in with this browser's key. Gives nothing if it is no member's yet. */
export async function openDesk() {
  const identity = await kept("identity");
  if (identity && !identity.grant && !identity.ticket) {
    // The node may have stored the grant, though its answer was lost.
    identity.grant = (await node.grantsOf(identity.key.publicKey))[0]?.grant;
    if (identity.grant) await keep("identity", identity);
  }
  if (!identity?.grant) return undefined;
  const { key, grant } = identity;
  if (current?.grant !== grant) {
    current = { grant, desk: await node.login(signerOf(key), grant) };
  }
  return current.desk;
}

/** @type {(holder: Json, type: string) => Json[]} */
export const notesOf = (holder, type) =>
  (holder.notes ?? []).filter((/** @type {Json} */ n) => n.type === type);

/**
 * One grant for each key: one in force, if the key has any.
 * @param {Json} team
 * @returns {Json[]}
 */
export function membersOf(team) {
  const byKey = new Map();
  for (const grant of team.grants) {
    if (grant.is_root) continue;
    const before = byKey.get(grant.key);
    if (grant.state === "in-force") {
      const grants = [...(before?.grants ?? []), grant.grant];
      byKey.set(grant.key, { ...grant, grants, isActive: true });
    } else if (!before) {
      byKey.set(grant.key, { ...grant, grants: [], isActive: false });
    }
  }
  return [...byKey.values()];
}
