// SPDX-License-Identifier: Apache-2.0
//
// Inviting and admitting colleagues, and their further devices.
import {
  FIRST, button, choice, copyBox, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { fill, h } from "../page/dom.js";
import { reachOf } from "../page/place.js";
import { whisper } from "../page/stage.js";
import { t, when } from "../page/words.js";
import { membersOf } from "../session.js";
import { mayPublish, signoffsFor } from "./approval-rule.js";
import { heirChoice, replaceKey } from "./lost-key.js";
import { requireRecovery } from "./recovery.js";
import { askKeeper } from "./root.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/**
 * Makes a link, copies it if the browser allows that, and gives its view.
 * @type {(session: Session, role?: string) => Promise<unknown[]>}
 */
export async function invitation({ desk }, role = "checker") {
  const { secret, until } = await desk.invite({ role });
  const { href } = new URL(`#join=${secret}`, location.href);
  const copied = await navigator.clipboard.writeText(href).then(
    () => t("invite.copied"),
    () => "",
  );
  const text = `${copied} ${t("invite.text", { until: when(until) })}`;
  const reach = reachOf(location.href);
  whisper(text);
  return [
    copyBox("invite.link", href),
    h("p", "small", text),
    reach !== "anywhere" && h("p", "notice", t(`invite.only.${reach}`)),
  ];
}

// The link stays when its part of the screen is drawn again.
const shownLink = h("div");
addEventListener("screenleave", () => fill(shownLink));

/** @type {(session: Session, more?: Json) => HTMLElement} */
export function inviteButton(session, more) {
  const show = async () => fill(shownLink, await invitation(session));
  return h("div", "invite", button("invite", show, more), shownLink);
}

/** @type {(session: Session, request: Json) => Promise<boolean>} */
export async function admit(session, request) {
  const { desk, overview: { team } } = session;
  const members = membersOf(team).filter(({ isActive }) => isActive);
  const member = members.find(({ key }) => key === request.key);
  const name = member?.name ?? request.name;
  const lost = member ? undefined : await heirChoice(session, name);
  let grant = "";
  /** @type {(root: import("./root.js").Root, values: Json) => Promise<void>} */
  async function send(root, values) {
    const role = member?.role ?? values.role;
    const signoffs = member?.signoffs ?? signoffsFor(team, role);
    const terms = { role, signoffs };
    if (mayPublish(terms)) await requireRecovery(session);
    grant ||= await desk.admit(root.signer, { key: request.key, name }, terms);
    const heir = lost?.heirs[values.heir];
    if (heir) await replaceKey(desk, root.signer, request.key, heir);
  }
  const roles = worded("admit.role", ["checker", "editor"]);
  const isNamesake = !member && members.some((one) => one.name === name);
  const values = { role: request.role ?? "checker", heir: lost?.preset };
  return askKeeper(
    session,
    member ? "admit.device" : "admit",
    { send, words: { name }, values },
    h("p", "fingerprint", request.check),
    isNamesake && h("p", "notice", t("admit.namesake", { name })),
    !member && choice("role", "admit.role", roles),
    lost?.field,
  );
}

/** @param {Session} session */
export async function admitByText(session) {
  let request = {};
  /** @param {Json} values */
  const send = async ({ text }) =>
    (request = await session.desk.readRequest(text));
  const field = textarea("text", "request.field", FIRST);
  if (await ask("request", { send }, field)) await admit(session, request);
}
