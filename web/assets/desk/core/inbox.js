// SPDX-License-Identifier: Apache-2.0
//
// What waits for a member, and where notices of it go.
import { note } from "./acts.js";
import { expect } from "./error.js";
import { checkEntry } from "./evidence.js";
import { hex } from "./input.js";

/** @import { Json } from "./evidence.js" */
/** @typedef {"mail" | "webhook"} Channel */

/**
 * A member answers or acts on these words, so they must be the signed ones.
 * @param {Json} item
 */
function checkNote({ note: words, subject }) {
  if (words && subject?.kind === "challenge") {
    expect(words === subject.body?.reason);
  } else if (words && subject?.kind === "note") {
    expect(words === JSON.parse(subject.body.text).value.text);
  }
}

/** @param {import("./member.js").Member} member */
export const inboxCalls = (member) => ({
  /** @returns {Promise<Json>} */
  async inbox({ countOnly = false, lang = "en" } = {}) {
    const inbox = await member.call("inbox", { count_only: countOnly, lang });
    const all = [...inbox.items, ...inbox.checks, ...(inbox.news ?? [])];
    for (const { claim, subject, other, late = [] } of all) {
      [claim, subject, other, ...late].filter(Boolean).forEach(checkEntry);
    }
    inbox.items.forEach(checkNote);
    // A notice about a page has no check, so its row shows all its words.
    for (const { subject, other } of inbox.items) {
      [subject, other].filter((it) => it?.kind === "page-notice")
        .forEach(({ id }) => member.seen.add(hex(id)));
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
