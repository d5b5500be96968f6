// SPDX-License-Identifier: Apache-2.0
//
// Ending a key: when a laptop is lost, or a colleague leaves.
import { fromHex } from "../../verify/bytes.js";
import { parseId } from "../../verify/id.js";
import { blankSigner } from "../core/index.js";
import { choice, select, worded } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { report } from "../page/stage.js";
import { explain, language, t, when } from "../page/words.js";
import { notesOf } from "../session.js";
import {
  effectView, kindWord, schedulesView, wordsOf,
} from "../show/effect.js";
import { invite } from "./admit.js";
import { askKeeper } from "./root.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {Json} entry */
const describe = (entry) =>
  [when(entry.time), kindWord(entry.kind), wordsOf(entry)]
    .filter(Boolean)
    .join(" · ");

/**
 * The records that no other follows. There are several after a set hour, whose
 * approval is a branch of the log.
 * @param {Json[]} entries
 */
function endsOf(entries) {
  const followed = new Set(entries.flatMap((entry) => entry.prev_hex));
  return entries.filter((e) => !followed.has(e.id_hex)).map(({ id }) => id);
}

/**
 * One field for each device, to choose its last genuine record. The choice is
 * always a record that was shown, so what a thief signs meanwhile falls.
 * @param {import("../session.js").Desk} desk
 * @param {Json} member Of membersOf().
 */
function lastGoodFields(desk, member) {
  /** @param {string} grant */
  async function field(grant) {
    /** @type {Json[]} */
    const entries = await desk.signedBy(grant);
    /** @type {[string, string][]} */
    const options = entries.map((entry, index) => [
      endsOf(entries.slice(index)).join(" "),
      describe(entry),
    ]);
    options.push(["", t("revoke.nothing")]);
    return entries.length > 0 && select(grant, "revoke.last", options);
  }
  return Promise.all(member.grants.map(field));
}

/** @type {(member: Json, values: Json) => Record<string, string[]>} */
export const lastGood = (member, values) =>
  Object.fromEntries(
    member.grants.map((/** @type {string} */ grant) => [
      grant,
      values[grant] ? values[grant].split(" ") : [],
    ]),
  );

/**
 * The fields, with the effect of what is chosen in them. The revocation is not
 * held to that effect: a thief could put it off by signing all the time.
 * @param {import("../session.js").Desk} desk
 * @param {Json} member
 */
export async function endingFields(desk, member) {
  const { team } = await desk.overview();
  const root = blankSigner(fromHex(parseId(team.root_key).hex));
  const shown = h("div", { "aria-live": "polite" });
  const fields = await lastGoodFields(desk, member);
  /** @type {{box: HTMLElement, effect?: Json}} */
  const ending = { box: h("div", { change: tryOut }, fields, shown) };
  let turn = 0;
  async function tryOut() {
    const mine = ++turn;
    const chosen = [...ending.box.querySelectorAll("select")];
    const values = Object.fromEntries(chosen.map((s) => [s.name, s.value]));
    const last = lastGood(member, values);
    fill(shown, h("p", "small", t("form.busy")));
    try {
      const { effect } = await desk.effect(
        (acts) => acts.revoke(root, member.key, { last }),
        { lang: language },
      );
      if (mine !== turn) return;
      ending.effect = effect;
      fill(shown, effectView(effect));
    } catch (error) {
      if (mine === turn) fill(shown, h("p", "notice", explain(error)));
    }
  }
  if (member.grants.length > 0) await tryOut();
  return ending;
}

/**
 * @param {import("../session.js").Session} session
 * @param {Json} member
 */
export async function revoke(session, member) {
  const { desk, overview } = session;
  const words = { name: member.name };
  const keepers = notesOf(overview, "keepers").at(-1)?.value?.names;
  const isKeeper = Array.isArray(keepers) && keepers.includes(member.name);
  const warning = () => isKeeper && h("p", "notice", t("revoke.keeper", words));
  const ending = await endingFields(desk, member);
  let needsKey = false;
  /** @type {(root: import("./root.js").Root, values: Json) => Promise<void>} */
  async function send(root, values) {
    const last = lastGood(member, values);
    await desk.revoke(root.signer, member.key, { last });
    needsKey = values.why === "lost" && member.key !== overview.me.key;
  }
  const isSent = await askKeeper(
    session,
    "revoke",
    { send, words },
    choice("why", "revoke.why", worded("revoke.why", ["lost", "left"])),
    h("div", "if-left", warning()),
    ending.box,
  );
  if (!isSent) return;
  report(
    h("p", "", t("revoke.done", words), " ", t("revoke.stays")),
    ending.effect && schedulesView(ending.effect),
    !needsKey && warning(),
  );
  if (needsKey) await invite(session, member.role);
}
