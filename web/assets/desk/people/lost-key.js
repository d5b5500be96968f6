// SPDX-License-Identifier: Apache-2.0
//
// A member's new key takes the place of a lost one, with its mail address. A
// thief may have changed that address, so a root key holder reads it first.
import { lostKeys } from "../core/index.js";
import { choice, quietButton } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { prefer, preferred } from "../page/local.js";
import { watch } from "../page/stage.js";
import { t } from "../page/words.js";
import { membersOf } from "../session.js";
import { appUrl, setUpButton } from "./notices.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Signer } from "../keys/key.js" */
/** @import { Desk, Session } from "../session.js" */
/** @typedef {{lost: string, name: string, address?: string}} Heir */

/**
 * @type {(desk: Desk, root: Signer, key: string, heir: Heir) =>
 *   Promise<string>}
 */
export const replaceKey = (desk, root, key, { lost, address }) =>
  desk.replaceKey(root, lost, { key, address, appUrl: appUrl() });

/**
 * The ways to replace a member's key: with its address first, if it has one.
 * @type {(desk: Desk, member: Json) => Promise<Heir[]>}
 */
export async function heirsOf(desk, { key, name }) {
  const heir = { lost: key, name: name ?? t("member") };
  const address = await desk.lostAddress(key).catch(() => null);
  return address ? [{ ...heir, address }, heir] : [heir];
}

/**
 * Asks whose lost key a newcomer's replaces, if any is not replaced yet.
 * @param {Session} session
 * @param {string} name As the newcomer has typed it.
 */
export async function heirChoice({ desk }, name) {
  const overview = await desk.overview();
  const lost = lostKeys(overview);
  const members = membersOf(overview.team)
    .filter(({ key, isActive }) => !isActive && lost[key] === null);
  const ways = await Promise.all(members.map((one) => heirsOf(desk, one)));
  const heirs = ways.flat();
  /** @type {[string, string][]} */
  const options = heirs.map((heir, i) =>
    [`${i}`, t(heir.address ? "admit.heir.mail" : "admit.heir.key", heir)]);
  options.push(["-1", t("admit.heir.nobody")]);
  return {
    heirs,
    field: heirs.length > 0 && choice("heir", "admit.heir", options),
    preset: `${heirs.findIndex((heir) => heir.name === name)}`,
  };
}

/**
 * Tells a member whose key is new that no mail goes to it, until that changes.
 * @param {Session} session
 */
export async function mailNotice({ desk, overview }) {
  const { key } = overview.me;
  const told = `knows-of-mail/${key}`;
  if (!Object.values(lostKeys(overview)).includes(key) || preferred(told)) {
    return undefined;
  }
  const live = await watch(() => desk.notices().catch(() => ({})));
  const part = live.part(({ has_mail: hasMail, mail }) => {
    if (mail) prefer(told, true);
    const tools = acts(
      setUpButton(desk, "mail"),
      quietButton("inbox.done", dismiss),
    );
    return hasMail && !mail && h("div", "notice", t("notices.new-key"), tools);
  });
  function dismiss() {
    prefer(told, true);
    part.remove();
  }
  return part;
}
