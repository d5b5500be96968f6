// SPDX-License-Identifier: Apache-2.0
//
// Ending a key: when a laptop is lost, or a colleague leaves.
import { choice, select, worded } from "../page/controls.js";
import { has, t, when } from "../page/words.js";
import { invite } from "./admit.js";
import { askKeeper } from "./root.js";

/** @typedef {import("../page/dom.js").Json} Json */

const EXCERPT_MAX = 60;

/** @param {Json} entry */
function describe({ kind, time, body, claim }) {
  const what = t(has(`signed.${kind}`) ? `signed.${kind}` : "signed.other");
  const text = body?.text ?? claim?.body?.text ?? body?.title;
  const excerpt = [...(text ?? "")].slice(0, EXCERPT_MAX).join("");
  return [when(time), what, excerpt].filter(Boolean).join(" · ");
}

/**
 * The records that no other follows. There are several after a set hour, whose
 * approval is a branch of the log.
 * @param {Json[]} entries
 */
function endsOf(entries) {
  const followed = new Set(entries.flatMap((entry) => entry.prev_hex));
  return entries.filter((e) => !followed.has(e.id_hex)).map(({ id }) => id);
}

/**
 * One field for each device, to choose its last genuine record. The choice is
 * always a record that was shown, so what a thief signs meanwhile falls.
 * @param {import("../session.js").Desk} desk
 * @param {Json} member Of membersOf().
 */
export function lastGoodFields(desk, member) {
  /** @param {string} grant */
  async function field(grant) {
    /** @type {Json[]} */
    const entries = await desk.signedBy(grant);
    /** @type {[string, string][]} */
    const options = entries.map((entry, index) => [
      endsOf(entries.slice(index)).join(" "),
      describe(entry),
    ]);
    options.push(["", t("revoke.nothing")]);
    return entries.length > 0 && select(grant, "revoke.last", options);
  }
  return Promise.all(member.grants.map(field));
}

/** @type {(member: Json, values: Json) => Record<string, string[]>} */
export const lastGood = (member, values) =>
  Object.fromEntries(
    member.grants.map((/** @type {string} */ grant) => [
      grant,
      values[grant] ? values[grant].split(" ") : [],
    ]),
  );

/**
 * @param {import("../session.js").Session} session
 * @param {Json} member
 */
export async function revoke(session, member) {
  const { desk, overview } = session;
  let needsKey = false;
  /** @type {(root: import("./root.js").Root, values: Json) => Promise<void>} */
  async function send(root, values) {
    const last = lastGood(member, values);
    await desk.revoke(root.signer, member.key, { last });
    needsKey = values.why === "lost" && member.key !== overview.me.key;
  }
  await askKeeper(
    session,
    "revoke",
    { send, words: { name: member.name } },
    choice("why", "revoke.why", worded("revoke.why", ["lost", "left"])),
    await lastGoodFields(desk, member),
  );
  if (needsKey) await invite(session, member.role);
}
