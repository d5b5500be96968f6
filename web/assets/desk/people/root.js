// SPDX-License-Identifier: Apache-2.0
//
// Dialogs for what only the holders of the root key can do.
import { keyName, sealSeed, withSeed } from "../keys/file.js";
import { sealRootKey } from "../keys/root-key.js";
import { FIRST, download, input } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { eitherOf, t } from "../page/words.js";
import { notesOf } from "../session.js";
import {
  checkNames, checkPassphrase, openRoot, passphraseFields, rootFields,
} from "./keyforms.js";
import { ensureRecovery, recoveryCard, unsavedRecovery } from "./recovery.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {Awaited<ReturnType<typeof openRoot>>} Root */

/**
 * The names of those who have a recovery code.
 * @param {Json} overview
 */
export function codeHolders(overview) {
  const names = notesOf(overview, "keepers").at(-1)?.value?.names;
  return Array.isArray(names) ? names.map(String) : [];
}

/** @param {Json} overview */
export function whoAdmits(overview) {
  const names = codeHolders(overview);
  return names.length > 0
    ? t("keepers.named", { names: eitherOf(names) })
    : t("keepers.unknown");
}

/**
 * Like ask(), with the fields that open the root key. There are none while this
 * browser has the code.
 * @param {Session} session
 * @param {string} key
 * @param {{send: (root: Root, values: Json) => unknown} & Json} plan
 * @param {unknown[]} fields
 */
export async function askKeeper(session, key, plan, ...fields) {
  const { overview } = session;
  const unsaved = await unsavedRecovery(session);
  const known = unsaved && {
    recovery: new Blob([unsaved.file.slice()]),
    code: unsaved.code,
  };
  /** @param {Json} values */
  const send = async (values) =>
    plan.send(await openRoot(known ?? values, overview.team.id), values);
  const who = h("p", "small", whoAdmits(overview));
  const lock = !known && h("div", "lock", who, await rootFields());
  return ask(key, { ...plan, send }, fields, lock);
}

/**
 * Makes a further recovery file, with its own code and without the spare key.
 * @param {Session} session
 */
export async function addDeputy(session) {
  if (!(await ensureRecovery(session))) return;
  const { team } = session.overview;
  /** @type {import("../keys/root-key.js").Recovery | undefined} */
  let recovery;
  let name = "";
  /** @type {(root: Root, values: Json) => Promise<void>} */
  async function seal({ keyFile, passphrase }, values) {
    checkNames(values, "name");
    name = values.name;
    recovery = await withSeed(keyFile, passphrase, (seed) =>
      sealRootKey(seed, team.name, name),
    );
  }
  const field = input("name", "deputy.name", FIRST);
  const isSealed = await askKeeper(session, "deputy", { send: seal }, field);
  if (!isSealed || !recovery) return;
  const card = recoveryCard(`${team.name} ${name}`, recovery);
  /** @param {Json} values */
  async function send(values) {
    card.check(values);
    const names = [...new Set([...codeHolders(session.overview), name])];
    await session.desk.note("keepers", team.id, { names });
  }
  await ask("deputy.save", { send, words: { name } }, card.view);
}

/** @param {Session} session */
export async function exportRoot(session) {
  if (!(await ensureRecovery(session))) return false;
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
