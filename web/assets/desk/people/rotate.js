// SPDX-License-Identifier: Apache-2.0
//
// What the emergency code is for: it opens the spare key, which then replaces
// the root key. The new file is saved before anything is signed.
import { signerOf } from "../keys/key.js";
import { makeNextRoot, spareFileIn } from "../keys/root-key.js";
import { keep } from "../keys/store.js";
import {
  FIRST, download, folded, input, select,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { problem, t } from "../page/words.js";
import { node } from "../session.js";
import { answersOf } from "../show/choices.js";
import { chosenFile, rootFields } from "./keyforms.js";
import { lastGoodOptions } from "./last-good.js";
import { nodeChoices } from "./nodes.js";
import { ensureRecovery, recoveryCard } from "./recovery.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {Awaited<ReturnType<typeof makeNextRoot>>} NextRoot */

/**
 * @param {Session} session
 * @param {NextRoot} next
 * @param {import("../core/team.js").Rotation} how
 */
function saveAndRotate({ desk, overview: { team, me } }, next, how) {
  const today = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
  const card = recoveryCard(`${team.name} ${today}`, next.recovery);
  const spare = signerOf(next.key);
  /** @param {Json} values */
  async function send(values) {
    card.check(values);
    const grant =
      await desk.rotate(spare, { nextRootKey: next.nextKey, ...how });
    await keep("recovery", next.recovery.file);
    // The member's own grant may have fallen with what a thief signed.
    const root = await node.login(spare, grant);
    await root.note("keepers", team.id, {
      names: [me.name ?? t("member")], keys: [me.key],
    });
  }
  return ask("rotate.save", { send }, card.view);
}

/** @param {Session} session */
export async function replaceCodes(session) {
  if (!(await ensureRecovery(session))) return;
  const { desk } = session;
  const overview = await desk.overview();
  const { team, me } = overview;
  const choices = nodeChoices(overview);
  const options = await lastGoodOptions(desk, team.grants.find(
    (/** @type {Json} */ one) => one.is_root && one.key === team.root_key,
  ).grant);
  /** @type {NextRoot | undefined} */
  let next;
  let how = {};
  /** @param {Json} values */
  async function send(values) {
    const [last, answers] = [values.last.split(" "), answersOf(values)];
    const isMisused = values.last !== options[0][0];
    await desk.checkRotation({ last: isMisused ? last : undefined, answers })
      .catch(choices.refuse);
    how = { last, answers };
    const file = await chosenFile(values);
    next = await makeNextRoot(file, values.code, team.name, me.name);
    if (!(await desk.isSpare(next.key.publicKey))) {
      throw problem("other-desk", "recovery");
    }
  }
  await desk.checkRotation({}).catch(choices.show);
  const isOpen = await ask(
    "rotate",
    { send },
    await rootFields("recovery.emergency"),
    folded("rotate.misused", select("last", "rotate.last", options)),
    choices.view,
  );
  if (isOpen && next) await saveAndRotate(session, next, how);
}

/** Needs no member, since a thief of the root key may have removed them all. */
export function exportSpare() {
  /** @param {Json} values */
  const send = async (values) =>
    download("desk.spare.key", spareFileIn(await chosenFile(values)));
  const file = input("recovery", "root.file", { type: "file", ...FIRST });
  return ask("file.spare", { send }, file);
}
