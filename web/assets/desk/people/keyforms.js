// SPDX-License-Identifier: Apache-2.0
//
// The fields and file lists with which people handle keys.
import { keyName } from "../keys/file.js";
import { signerOf } from "../keys/key.js";
import { describeRecovery, openRootKey } from "../keys/root-key.js";
import { keep, kept } from "../keys/store.js";
import { makeWrappedKey, sealWrapped } from "../keys/wrapped.js";
import { button, download, folded, input, password } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { node } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

const PASSPHRASE_MIN = 12;
const NAME_MAX = 256;

// Far more than a key file or a recovery file has.
const FILE_MAX = 8192;

/** @param {Blob} file */
export const readSmall = async (file) =>
  new Uint8Array(await file.slice(0, FILE_MAX).arrayBuffer());

/** @type {(values: Json, ...fields: string[]) => void} */
export function checkNames(values, ...fields) {
  const long = fields.find((name) => new Blob([values[name]]).size > NAME_MAX);
  if (long) throw problem("too-long", long);
}

export function passphraseFields() {
  const fresh = { required: true, autocomplete: "new-password" };
  return [
    password("passphrase", "key.passphrase", fresh),
    password("again", "key.again", fresh),
  ];
}

/** @param {Json} values Those of passphraseFields(). */
export function checkPassphrase({ passphrase, again }) {
  if (passphrase.length < PASSPHRASE_MIN) throw problem("short", "passphrase");
  if (passphrase !== again) throw problem("unequal", "again");
}

/** @param {Json} values Has a name. */
export async function makeIdentity(values) {
  checkNames(values, "name");
  return { name: String(values.name), ...(await makeWrappedKey()) };
}

/**
 * A file to save, with what it is for.
 * @type {(key: string, save: () => unknown, words?: Json) => HTMLElement}
 */
export const fileCard = (key, save, words) =>
  h(
    "div",
    "file-card",
    h("h3", "", t(key, words)),
    h("p", "", t(`${key}.text`, words)),
    button(`${key}.do`, save),
  );

/** @param {Uint8Array} file A deputy's must not pass for the desk's own. */
export function recoveryFileCard(file) {
  const { desk, deputy } = describeRecovery(file);
  const name = `${keyName(`${desk} ${deputy ?? ""}`)}.recovery`;
  const key = deputy ? "file.deputy" : "file.recovery";
  return fileCard(key, () => download(name, file), { name: deputy });
}

/** The first time, the sealed file takes the place of the wrapped seed. */
async function saveKeyFile() {
  const identity = await kept("identity");
  if (!identity) return;
  const { wrapped, ...rest } = identity;
  const name = keyName(identity.name);
  if (identity.file) return download(`${name}.key`, identity.file);
  if (!wrapped) return;
  /** @param {Json} values */
  const send = async (values) => {
    checkPassphrase(values);
    const file = await sealWrapped(wrapped, name, values.passphrase);
    await keep("identity", { ...rest, file });
    download(`${name}.key`, file);
  };
  await ask("key.save", { send }, passphraseFields());
}

/** @param {import("../keys/store.js").Identity} [identity] */
export const keyCard = (identity) =>
  (identity?.file || identity?.wrapped) && fileCard("file.key", saveKeyFile);

/** Asks for a code, and for the recovery file unless the browser has it. */
export async function rootFields(label = "root.code") {
  const required = !(await kept("recovery"));
  const file = input("recovery", "root.file", { type: "file", required });
  const code = password("code", label);
  return required ? [file, code] : [code, folded("root.other", file)];
}

/** @param {Json} values Those of rootFields(). */
export async function chosenFile({ recovery }) {
  const file = recovery ? await readSmall(recovery) : await kept("recovery");
  if (!file) throw problem("empty", "recovery");
  return file;
}

/**
 * Opens the root key, for one action. Only a recovery file is remembered,
 * since a key file from the command line may have no passphrase.
 * @param {Json} values Those of rootFields().
 * @param {string} [team] Whose root key it must be.
 */
export async function openRoot(values, team) {
  const file = await chosenFile(values);
  const root = await openRootKey(file, values.code);
  /** @type {Json[]} */
  const grants = await node.grantsOf(root.key.publicKey);
  const found = grants.find((g) => g.is_root && (!team || g.team === team));
  if (!found) throw problem("other-desk", "recovery");
  if (root.keyFile !== file) await keep("recovery", file);
  return { ...root, signer: signerOf(root.key), grant: found.grant };
}
