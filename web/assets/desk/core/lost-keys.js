// SPDX-License-Identifier: Apache-2.0
//
// What the root key says of a lost key: that it is lost, and then which new key
// is the same member's. Notes on the team tell the desk, and the node hands the
// member's mail address over.
import { note } from "./drafts.js";
import { rootNotes } from "./successors.js";
import { asRoot } from "./team.js";
import { say } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Signer } from "./seal.js" */

const NOTE = "lost-key";

/**
 * Maps each lost key to the member's new one, or to null until there is one.
 * @type {(overview: Json) => Record<string, string | null>}
 */
export const lostKeys = (overview) =>
  Object.assign({}, ...rootNotes(overview, NOTE));

/**
 * @param {Member} member
 * @param {import("./wire.js").Wire} wire
 */
export function lostKeyCalls(member, wire) {
  /**
   * Tells the node, and gives a function that signs the note. That runs in the
   * root's session, since the member's may have ended.
   * @type {(root: Signer, lost: string, more: Json) =>
   *   Promise<() => Promise<string>>}
   */
  async function carry(root, lost, more) {
    const keeper = await asRoot(member, root);
    const call = wire.as(root, keeper.me.grant);
    const draft = note(NOTE, member.me.team, { [lost]: more.to ?? null });
    // The new key is told if it has no address.
    await call("notices-carry", { channel: "mail", lost, ...more })
      .catch(() => {});
    return () => say({ ...keeper, call }, draft);
  }
  return {
    /** @type {(root: Signer, lost: string) => Promise<string>} */
    markLost: async (root, lost) => (await carry(root, lost, {}))(),
    /**
     * The node deletes a revoked key's address, so it is told first. No failure
     * of that or of the note may hold up the revocation.
     * @param {Signer} root
     * @param {string} lost
     * @param {() => Promise<unknown>} revoke
     */
    async revokeLost(root, lost, revoke) {
      const sign = await carry(root, lost, {}).catch(() => {});
      await revoke();
      await sign?.().catch(() => {});
    },
    /**
     * @param {Signer} root
     * @param {string} lost
     * @param {{key: string, address?: string, appUrl?: string}} heir
     */
    replaceKey: async (root, lost, { key, address, appUrl }) =>
      (await carry(root, lost, { to: key, address, app_url: appUrl }))(),
    /** @type {(lost: string) => Promise<string | null>} */
    lostAddress: async (lost) =>
      (await member.call("notices", { lost })).lost_address ?? null,
  };
}
