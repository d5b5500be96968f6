// SPDX-License-Identifier: Apache-2.0
//
// A desk has a new address. A browser keeps keys for one address only, so each
// member takes the key file from the old address to the new one.
import { isSealed, openKey } from "../keys/file.js";
import { signerOf } from "../keys/key.js";
import { keep, kept } from "../keys/store.js";
import { FIRST, input, link, password, submit } from "../page/controls.js";
import { acts, h, isAddress, list, said } from "../page/dom.js";
import { form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { go } from "../page/stage.js";
import { problem, section, t } from "../page/words.js";
import { keyCard, readSmall, recoveryFileCard } from "../people/keyforms.js";
import { node } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

// An invitation has its secret here, until the app takes it out.
const FIRST_HASH = location.hash;

/** @type {(room: string, grant?: string) => string} */
const deskAt = (room, grant) =>
  `${room.replace(/desks\/team1\w+\/$/, "")}desk/#moved` +
  (grant ? `=${grant}` : "");

/**
 * At the old address, for a member. A browser without keys is sent on.
 * @param {string} room
 */
export async function goneScreen(room) {
  const identity = await kept("identity");
  const recovery = await kept("recovery");
  const href = isAddress(room) ? deskAt(room, identity?.grant) : "";
  if (href && !identity && !recovery) {
    location.replace(new URL(FIRST_HASH, href));
  }
  const files = [keyCard(identity), recovery && recoveryFileCard(recovery)];
  return sheet(
    "gone",
    { address: room },
    files.some(Boolean) && section("gone.files", files),
    acts(link("gone.do", href, { class: "primary" })),
  );
}

/**
 * At the old address, for a browser without a key.
 * @param {Json[]} teams
 */
export function goneList(teams = []) {
  /** @param {Json} team */
  const row = ({ name, room }) => [
    said(name ?? t("join.some")),
    h("a", { href: deskAt(room) }, said(room)),
  ];
  const rows = teams.filter(({ room }) => isAddress(room)).map(row);
  return rows.length > 0 && section("gone.list", list("rows", rows));
}

/**
 * At the new address. The browser goes on in the log that it had at the old
 * one, so nobody has to admit it. If two devices share a log, the node makes
 * them take turns.
 */
export function movedScreen() {
  /** @param {Json} values */
  async function send(values) {
    const bytes = await readSmall(values.file);
    const key = await openKey(bytes, values.passphrase);
    /** @type {Json[]} */
    const grants = await node.grantsOf(key.publicKey);
    const own = grants.filter((grant) => !grant.is_root);
    const before = location.hash.split("=")[1];
    const grant =
      (own.find((one) => one.grant === before) ?? own.at(-1))?.grant;
    if (!grant) throw problem(grants[0] ? "root-key" : "no-member", "file");
    const desk = await node.login(signerOf(key), grant);
    const name = (await desk.overview()).me.name ?? t("member");
    const file = isSealed(bytes) ? bytes : undefined;
    await keep("identity", { key, name, file, grant });
    go("today", t("moved.done", { name }));
  }
  const body = form(
    { send },
    input("file", "file.key", { type: "file", ...FIRST }),
    password("passphrase", "device.passphrase"),
    acts(submit("moved.do")),
  );
  return sheet("moved", {}, body);
}
