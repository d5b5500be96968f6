// SPDX-License-Identifier: Apache-2.0
//
// Dialogs for what only the holders of the root key can do.
import { lostKeys } from "../core/index.js";
import { keyName, sealSeed, withSeed } from "../keys/file.js";
import { sealRootKey } from "../keys/root-key.js";
import { download, select } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { eitherOf, t } from "../page/words.js";
import { membersOf, notesOf } from "../session.js";
import { answersOf } from "../show/choices.js";
import {
  checkPassphrase, openRoot, passphraseFields, rootFields,
} from "./keyforms.js";
import { nodeChoices } from "./nodes.js";
import { ensureRecovery, recoveryCard, unsavedRecovery } from "./recovery.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/**
 * @typedef {Awaited<ReturnType<typeof openRoot>>} Root
 * @typedef {(root: Root, values: Json,
 *   acts: import("../core/index.js").Acts) => unknown} Send
 */

/**
 * The names of those who have a recovery code, and their keys where the note
 * has them.
 * @type {(overview: Json) => {names: string[], keys: (string | null)[]}}
 */
function codeHolders(overview) {
  const note = notesOf(overview, "keepers").at(-1)?.value;
  /** @type {string[]} */
  const names = Array.isArray(note?.names) ? note.names.map(String) : [];
  return { names, keys: names.map((_, i) => note.keys?.[i] ?? null) };
}

/**
 * A name without a key that is no member's may be anybody's.
 * @type {(overview: Json, member: Json) => boolean}
 */
export function mayHaveCode(overview, { key, name }) {
  const { names, keys } = codeHolders(overview);
  const members = membersOf(overview.team);
  const lost = lostKeys(overview);
  // The set grows while it is read.
  const holders = new Set(keys);
  for (const each of holders) holders.add(lost[each ?? ""] ?? each);
  return holders.has(key) || names.some((typed, i) => typed === name ||
    (!keys[i] && !members.some((one) => one.name === typed)));
}

/** @param {Json} overview */
export function whoAdmits(overview) {
  const { names } = codeHolders(overview);
  return names.length > 0
    ? t("keepers.named", { names: eitherOf([...new Set(names)]) })
    : t("keepers.unknown");
}

/**
 * Like ask(), with the fields that open the root key. There are none while this
 * browser has the code. A planner's choices appear once it has refused.
 * @param {Session} session
 * @param {string} key
 * @param {{send: Send} & Json} plan
 * @param {unknown[]} fields
 */
export async function askKeeper(session, key, plan, ...fields) {
  const { desk, overview } = session;
  const choices = plan.choices ?? nodeChoices(overview);
  const unsaved = await unsavedRecovery(session);
  const known = unsaved && {
    recovery: new Blob([unsaved.file.slice()]),
    code: unsaved.code,
  };
  /** @param {Json} values */
  async function send(values) {
    const root = await openRoot(known ?? values, overview.team.id);
    const acts = desk.answering(answersOf(values));
    await Promise.resolve(plan.send(root, values, acts)).catch(choices.refuse);
  }
  const who = h("p", "small", whoAdmits(overview));
  const lock = !known && h("div", "lock", who, await rootFields());
  const open = !plan.choices && choices.view;
  return ask(key, { ...plan, send }, fields, open, lock);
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
  const members = membersOf(team).filter(({ isActive }) => isActive);
  let [name, key] = ["", ""];
  /** @type {(root: Root, values: Json) => Promise<void>} */
  async function seal({ keyFile, passphrase }, values) {
    key = values.key;
    name = members.find((one) => one.key === key)?.name ?? t("member");
    recovery = await withSeed(keyFile, passphrase, (seed) =>
      sealRootKey(seed, team.name, name),
    );
  }
  const field = select("key", "deputy.name",
    members.map((one) => [one.key, one.name ?? t("member")]));
  const isSealed = await askKeeper(session, "deputy", { send: seal }, field);
  if (!isSealed || !recovery) return;
  const card = recoveryCard(`${team.name} ${name}`, recovery);
  /** @param {Json} values */
  async function send(values) {
    card.check(values);
    const { names, keys } = codeHolders(session.overview);
    if (keys.includes(key)) return;
    await session.desk.note("keepers", team.id, {
      names: [...names, name], keys: [...keys, key],
    });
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
