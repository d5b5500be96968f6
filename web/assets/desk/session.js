// SPDX-License-Identifier: Apache-2.0
//
// The node behind this page, and the member who works here.
import { ignoring } from "./core/error.js";
import { connect, earlierByline, latestGrant } from "./core/index.js";
import { keyOf } from "./core/seal.js";
import { signerOf } from "./keys/key.js";
import { describeRecovery } from "./keys/root-key.js";
import { forget, keep, kept } from "./keys/store.js";
import { showConnected } from "./page/stage.js";

/** @typedef {import("./page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof node.login>>} Desk */
/**
 * @typedef {object} Session
 * @property {Desk} desk
 * @property {Json} overview As it was when the screen was opened.
 */

/** @type {typeof fetch} */
async function send(...request) {
  const response = await fetch(...request);
  if (response.ok) showConnected();
  return response;
}

export const node = connect(new URL("api/", location.href), { send });

/** @type {{grant: string, desk: Desk} | undefined} */
let current;

/** What the node can do, as of the last overview. */
export const abilities = { canBrowse: false };

/**
 * Gives nothing if the grant has ended.
 * @type {(key: import("./keys/key.js").Key, grant: string) =>
 *   Promise<Session | undefined>}
 */
async function logIn(key, grant) {
  try {
    if (current?.grant !== grant) {
      current = { grant, desk: await node.login(signerOf(key), grant) };
    }
    const { desk } = current;
    const overview = await desk.overview();
    const byline = earlierByline(overview);
    abilities.canBrowse = overview.can_browse;
    // A closed desk takes no byline, and can still be read.
    const isSigned = byline && await desk.byline(byline).catch(() => false);
    return { desk, overview: isSigned ? await desk.overview() : overview };
  } catch (error) {
    return ignoring("revoked")(error);
  }
}

/** @param {import("./keys/key.js").Key} key */
async function logInWithNewest(key) {
  const newest = (await node.grantsOf(key.publicKey)).at(-1);
  return newest && logIn(key, newest.grant);
}

/** @param {Json} team Its codes may have been replaced in another browser. */
async function forgetReplacedRecovery({ grants, root_key: rootKey }) {
  const file = await kept("recovery");
  const key = file && keyOf(describeRecovery(file).publicKey);
  const wasRoot = grants.some((/** @type {Json} */ one) => one.key === key);
  if (wasRoot && key !== rootKey) await forget("recovery");
}

/**
 * Logs in with this browser's key, and takes up the successor of its grant if
 * the role or the approval rule has changed. Gives nothing for a non-member.
 */
export async function openSession() {
  const identity = await kept("identity");
  if (identity && !identity.grant && !identity.ticket) {
    // The node may have stored the grant, though its answer was lost.
    identity.grant = (await node.grantsOf(identity.key.publicKey))[0]?.grant;
    if (identity.grant) await keep("identity", identity);
  }
  if (!identity?.grant) return undefined;
  const { key, grant } = identity;
  const session = (await logIn(key, grant)) ?? (await logInWithNewest(key));
  const latest = session && latestGrant(session.overview, grant);
  if (!latest) return undefined;
  await forgetReplacedRecovery(session.overview.team);
  if (latest === grant) return session;
  await keep("identity", { ...identity, grant: latest });
  return logIn(key, latest);
}

/** @type {(holder: Json, type: string) => Json[]} */
export const notesOf = (holder, type) =>
  (holder.notes ?? []).filter((/** @type {Json} */ n) => n.type === type);

/**
 * One grant for each key: the newest in force, if the key has any.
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
    } else if (!before?.isActive) {
      byKey.set(grant.key, { ...grant, grants: [], isActive: false });
    }
  }
  /** @type {(key: string) => string[]} */
  const endedOf = (key) =>
    team.grants
      .filter((/** @type {Json} */ one) => one.key === key && !one.is_root)
      .filter((/** @type {Json} */ one) => one.state === "ended")
      .map((/** @type {Json} */ one) => one.grant);
  return [...byKey.values()].map((it) => ({ ...it, ended: endedOf(it.key) }));
}
