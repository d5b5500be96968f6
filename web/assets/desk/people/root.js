// SPDX-License-Identifier: Apache-2.0
//
// Dialogs for what only the keepers of the root key can do.
import { keyName, sealSeed, withSeed } from "../keys/file.js";
import { sealRootKey } from "../keys/root-key.js";
import { keep } from "../keys/store.js";
import { FIRST, REQUIRED, download, input } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { eitherOf, t } from "../page/words.js";
import { notesOf } from "../session.js";
import {
  checkNames, checkPassphrase, checkSaved, openRoot, passphraseFields,
  rootKeyCard, rootFields,
} from "./keyforms.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {Awaited<ReturnType<typeof openRoot>>} Root */

/** @param {Json} overview */
export function whoAdmits(overview) {
  const names = notesOf(overview, "keepers").at(-1)?.value?.names;
  return Array.isArray(names)
    ? t("keepers.named", { names: eitherOf(names.map(String)) })
    : t("keepers.unknown");
}

/**
 * Like ask(), with the fields that open the root key.
 * @param {Session} session
 * @param {string} key
 * @param {{send: (root: Root, values: Json) => unknown} & Json} plan
 * @param {unknown[]} fields
 */
export async function askKeeper({ overview }, key, plan, ...fields) {
  /** @param {Json} values */
  const send = async (values) =>
    plan.send(await openRoot(values, overview.team.id), values);
  const who = h("p", "small", whoAdmits(overview));
  const lock = h("div", "lock", who, await rootFields());
  return ask(key, { ...plan, send }, fields, lock);
}

/** @param {Session} session */
export async function changeKeepers(session) {
  const { team } = session.overview;
  /** @type {Json} */
  let recovery = {};
  /** @type {string[]} */
  let names = [];
  /** @type {(root: Root, values: Json) => Promise<void>} */
  async function seal({ keyFile, passphrase }, values) {
    checkNames(values, "first", "second");
    names = [values.first, values.second];
    recovery = await withSeed(keyFile, passphrase, (seed) =>
      sealRootKey(seed, team.name, names),
    );
  }
  const isSealed = await askKeeper(
    session,
    "keepers.change",
    { send: seal },
    input("first", "keepers.first", FIRST),
    input("second", "keepers.second", REQUIRED),
  );
  if (!isSealed) return;
  const card = rootKeyCard(team.name, recovery);
  async function send() {
    checkSaved(card);
    await session.desk.note("keepers", team.id, { names });
    await keep("recovery", recovery.file);
  }
  await ask("keepers.save", { send }, card);
}

/** @param {Session} session */
export function exportRoot(session) {
  const name = keyName(session.overview.team.name);
  /** @type {(root: Root, values: Json) => Promise<void>} */
  async function send({ keyFile, passphrase }, values) {
    checkPassphrase(values);
    const file = await withSeed(keyFile, passphrase, (seed) =>
      sealSeed(seed, name, values.passphrase),
    );
    download(`${name}.root.key`, file);
  }
  return askKeeper(session, "root.export", { send }, passphraseFields());
}
