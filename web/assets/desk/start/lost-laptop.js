// SPDX-License-Identifier: Apache-2.0
//
// A keeper without a working key ends the lost one and makes a new one. The
// root key is in memory for these screens only.
import { toHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { keep } from "../keys/store.js";
import {
  FIRST, choice, input, link, quietButton, submit,
} from "../page/controls.js";
import { acts, h, list, said } from "../page/dom.js";
import { form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { prefer, preferred } from "../page/local.js";
import { go, showStep } from "../page/stage.js";
import { section, t } from "../page/words.js";
import { signoffsFor } from "../people/approval-rule.js";
import { makeIdentity, openRoot, rootFields } from "../people/keyforms.js";
import { endingFields, lastGood } from "../people/last-good.js";
import { heirsOf, replaceKey } from "../people/lost-key.js";
import { exportSpare } from "../people/rotate.js";
import { membersOf, node } from "../session.js";
import { answersOf } from "../show/choices.js";

/** @typedef {import("../page/dom.js").Json} Json */
/**
 * @typedef {object} Keeper
 * @property {import("../keys/key.js").Signer} root
 * @property {import("../session.js").Desk} desk
 */

/**
 * A desk from a file lacks the work since, which partners may still have.
 * Ending a key now would void that for good.
 */
export const IS_RESTORED = "is-restored";

/** @type {(keeper: Keeper, member: Json) => Promise<HTMLElement>} */
async function keyScreen({ root, desk }, member) {
  const keepsOld = member.isActive && preferred(IS_RESTORED);
  let endsOld = member.isActive && !keepsOld;
  /** @type {import("../keys/store.js").Identity | undefined} */
  let identity;
  let grant = "";
  const heirs = member.key ? await heirsOf(desk, member) : [];
  const ending = endsOld ? await endingFields(desk, member) : undefined;
  /** @param {Json} values */
  async function send(values) {
    identity ??= await makeIdentity(values);
    const { name } = identity;
    const key = formatId("key", toHex(identity.key.publicKey));
    await keep("identity", identity);
    if (endsOld) {
      const end = () => desk.answering(answersOf(values))
        .revoke(root, member.key, { last: lastGood(member, values) });
      await desk.revokeLost(root, member.key, end)
        .catch(ending?.choices.refuse);
      endsOld = false;
    }
    const { role, signoffs } = member;
    grant ||= await desk.admit(root, { key, name }, { role, signoffs });
    await keep("identity", { ...identity, grant });
    const heir = heirs[values.heir ?? 0];
    if (heir) await replaceKey(desk, root, key, heir);
    prefer(IS_RESTORED, false);
    go("today", t(keepsOld ? "recover.keep.text" : "recover.done"));
  }
  /** @type {[string, string][]} */
  const ways = heirs.map((heir, i) =>
    [`${i}`, t(heir.address ? "recover.mail.keep" : "recover.mail.end", heir)]);
  const body = form(
    { send, values: { name: member.name, heir: "0" } },
    input("name", "key.name", FIRST),
    ways.length > 1 && choice("heir", "recover.mail", ways),
    ending?.box,
    acts(submit("recover.do")),
  );
  return sheet(keepsOld ? "recover.keep" : "recover.key", {}, body);
}

/** @param {Keeper} keeper */
async function whoScreen(keeper) {
  const { team } = await keeper.desk.overview();
  const members = membersOf(team).filter(({ isActive }) => isActive);
  const newcomer = { role: "editor", signoffs: signoffsFor(team, "editor") };
  /** @param {Json} values */
  const send = async ({ who }) =>
    showStep(await keyScreen(keeper, members[who] ?? newcomer));
  /** @type {[string, unknown][]} */
  const options = members.map((m, i) => [`${i}`, said(m.name ?? t("member"))]);
  options.push(["new", t("recover.nobody")]);
  const who = choice("who", "recover.whose", options);
  const body = form({ send }, who, acts(submit("form.next")));
  return sheet("recover.who", { desk: team.name }, body);
}

export async function lostLaptopScreen() {
  const { teams } = await node.hello();
  const spare = quietButton("file.spare", exportSpare);
  if (teams.length === 0) {
    const restore = link("welcome.restore", "#restore");
    return sheet("recover.empty", {}, acts(restore, spare));
  }

  /** @param {Json} values */
  async function send(values) {
    const { signer, grant } = await openRoot(values);
    const desk = await node.login(signer, grant);
    showStep(await whoScreen({ root: signer, desk }));
  }
  const steps = [1, 2, 3].map((step) => h("p", "", t(`recover.step.${step}`)));
  const body = form({ send }, await rootFields(), acts(submit("form.next")));
  return sheet(
    "recover",
    {},
    section("recover.ask", list("way", steps)),
    section("recover.self", body),
    acts(spare),
  );
}
