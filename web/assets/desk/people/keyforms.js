// SPDX-License-Identifier: Apache-2.0
//
// The fields and file lists with which people handle keys.
import { keyName, makeKey } from "../keys/file.js";
import { signerOf } from "../keys/key.js";
import { openRootKey } from "../keys/root-key.js";
import { keep, kept } from "../keys/store.js";
import { button, download, folded, input, password } from "../page/controls.js";
import { h, list, said } from "../page/dom.js";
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

/** @param {Json} values A name, and those of passphraseFields(). */
export function checkPassphrase({ passphrase, again }) {
  if (passphrase.length < PASSPHRASE_MIN) throw problem("short", "passphrase");
  if (passphrase !== again) throw problem("unequal", "again");
}

/** @param {Json} values A name, and those of passphraseFields(). */
export async function makeIdentity(values) {
  const { name, passphrase } = values;
  checkNames(values, "name");
  checkPassphrase(values);
  return { name, ...(await makeKey(keyName(name), passphrase)) };
}

/**
 * A file to save, with what it is for. Has the class "saved" afterwards.
 * @param {string} key
 * @param {string} name
 * @param {Uint8Array} bytes
 * @param {{name: string, code: string}[]} codes
 */
export function fileCard(key, name, bytes, codes = []) {
  const rows = codes.map((each) => [said(each.name), h("code", "", each.code)]);
  const card = h(
    "div",
    "file-card",
    h("h3", "", t(key)),
    h("p", "", t(`${key}.text`)),
    list("rows codes", rows),
    button(`${key}.do`, () => {
      download(name, bytes);
      card.classList.add("saved");
      card.closest("form")?.querySelector(".error")?.remove();
    }),
  );
  return card;
}

/** @param {HTMLElement[]} cards */
export function checkSaved(...cards) {
  if (!cards.every((card) => card.matches(".saved"))) throw problem("unsaved");
}

/** @type {(name: string, file: Uint8Array) => HTMLElement} */
export const keyCard = (name, file) =>
  fileCard("file.key", `${keyName(name)}.key`, file);

/** @type {(desk: string, recovery: Json) => HTMLElement} */
export const rootKeyCard = (desk, { file, codes }) =>
  fileCard("file.recovery", `${keyName(desk)}.recovery`, file, codes);

/** Asks for a keeper's code, and for the file unless the browser has it. */
export async function rootFields() {
  const required = !(await kept("recovery"));
  const file = input("recovery", "root.file", { type: "file", required });
  const code = password("code", "root.code");
  return required ? [file, code] : [code, folded("root.other", file)];
}

/**
 * Opens the root key, for one action. Only a recovery file is remembered,
 * since a key file from the command line may have no passphrase.
 * @param {Json} values Those of rootFields().
 * @param {string} [team] Whose root key it must be.
 */
export async function openRoot({ recovery, code }, team) {
  const file = recovery ? await readSmall(recovery) : await kept("recovery");
  if (!file) throw problem("empty", "recovery");
  const root = await openRootKey(file, code);
  /** @type {Json[]} */
  const grants = await node.grantsOf(root.key.publicKey);
  const found = grants.find((g) => g.is_root && (!team || g.team === team));
  if (!found) throw problem("other-desk", "recovery");
  if (root.keyFile !== file) await keep("recovery", file);
  return { ...root, signer: signerOf(root.key), grant: found.grant };
}
