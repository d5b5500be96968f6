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
  /** @type {(root: Signer, lost: string, more: Json) => Promise<string>} */
  async function tell(root, lost, more) {
    const keeper = await asRoot(member, root);
    const call = wire.as(root, keeper.me.grant);
    // The new key is told if it has no address.
    await call("notices-carry", { channel: "mail", lost, ...more })
      .catch(() => {});
    return say(keeper, note(NOTE, member.me.team, { [lost]: more.to ?? null }));
  }
  return {
    /** @type {(root: Signer, lost: string) => Promise<string>} */
    markLost: (root, lost) => tell(root, lost, {}),
    /**
     * @param {Signer} root
     * @param {string} lost
     * @param {{key: string, address?: string, appUrl?: string}} heir
     */
    replaceKey: (root, lost, { key, address, appUrl }) =>
      tell(root, lost, { to: key, address, app_url: appUrl }),
    /** @type {(lost: string) => Promise<string | null>} */
    lostAddress: async (lost) =>
      (await member.call("notices", { lost })).lost_address ?? null,
  };
}
