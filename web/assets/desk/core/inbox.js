// SPDX-License-Identifier: Apache-2.0
//
// What waits for a member, and where notices of it go.
import { note } from "./acts.js";
import { checkEntry } from "./evidence.js";

/** @import { Json } from "./evidence.js" */
/** @typedef {"mail" | "webhook"} Channel */

/** @param {import("./member.js").Member} member */
export const inboxCalls = (member) => ({
  /** @returns {Promise<Json>} */
  async inbox({ countOnly = false } = {}) {
    const inbox = await member.call("inbox", { count_only: countOnly });
    const all = [...inbox.items, ...inbox.checks];
    for (const { claim, subject, other, late = [] } of all) {
      [claim, subject, other, ...late].filter(Boolean).forEach(checkEntry);
    }
    return inbox;
  },
  /** @param {Json} item */
  markDone: async ({ done_on: on, key }) =>
    note(member, "done", on, { key }),
  notices: () => member.call("notices"),
  /**
   * @param {Channel} channel
   * @param {string} address
   * @param {{lang?: string, appUrl?: string}} options
   */
  setNotices: (channel, address, { lang, appUrl } = {}) =>
    member.call("notices-set", { channel, address, lang, app_url: appUrl }),
  /** @param {Channel} channel */
  testNotices: (channel) => member.call("notices-test", { channel }),
  /** @param {string} code */
  confirmMail: (code) =>
    member.call("notices-confirm", { channel: "mail", code }),
});
