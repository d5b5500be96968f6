// SPDX-License-Identifier: Apache-2.0
//
// Inviting and admitting colleagues, and their further devices.
import {
  FIRST, REQUIRED, checkbox, choice, copyBox, textarea, worded,
} from "../page/controls.js";
import { ask, tell } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { reachOf } from "../page/place.js";
import { t, when } from "../page/words.js";
import { membersOf } from "../session.js";
import { askKeeper, whoAdmits } from "./root.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/** @param {Json} team A desk first needs editors who approve each other. */
function nextRole(team) {
  const all = membersOf(team).filter((m) => m.isActive && m.role === "editor");
  return all.length > team.signoffs ? "checker" : "editor";
}

/** @type {(session: Session, role?: string) => Promise<void>} */
export async function invite({ desk, overview }, role) {
  role ??= nextRole(overview.team);
  const { secret, until } = await desk.invite({ role });
  const reach = reachOf(location.href);
  tell(
    "invite",
    { until: when(until), keepers: whoAdmits(overview) },
    reach !== "anywhere" && h("p", "notice", t(`invite.only.${reach}`)),
    copyBox("invite.link", new URL(`#join=${secret}`, location.href).href),
  );
}

/** @type {(session: Session, request: Json) => Promise<boolean>} */
export function admit(session, request) {
  const { team } = session.overview;
  const member = membersOf(team).find(
    ({ key, isActive }) => isActive && key === request.key,
  );
  const name = member?.name ?? request.name;
  /** @type {(root: import("./root.js").Root, values: Json) => unknown} */
  const send = (root, { role }) =>
    session.desk.admit(
      root.signer,
      { key: request.key, name },
      { role: member?.role ?? role, signoffs: (member ?? team).signoffs ?? 0 },
    );
  const roles = worded("admit.role", ["checker", "editor"]);
  return askKeeper(
    session,
    member ? "admit.device" : "admit",
    { send, words: { name }, values: { role: request.role ?? "checker" } },
    h("p", "fingerprint", request.check),
    checkbox("compared", "admit.compared", REQUIRED),
    !member && choice("role", "admit.role", roles),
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
