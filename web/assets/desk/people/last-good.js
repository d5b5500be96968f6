// SPDX-License-Identifier: Apache-2.0
//
// Choosing the last genuine work of a key that somebody else may have used.
import { fromHex } from "../../verify/bytes.js";
import { parseId } from "../../verify/id.js";
import { blankSigner } from "../core/index.js";
import { select } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { explain, language, t, when } from "../page/words.js";
import { effectView, kindWord, wordsOf } from "../show/effect.js";

/** @typedef {import("../page/dom.js").Json} Json */

const ALL = "all"; // The work under a grant that has ended stays as it is.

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
 * A log's last records, the newest first, as the options of a field.
 * @type {(desk: import("../session.js").Desk, grant: string) =>
 *   Promise<[string, string][]>}
 */
export async function lastGoodOptions(desk, grant) {
  /** @type {Json[]} */
  const entries = await desk.signedBy(grant);
  return entries.map((entry, index) => [
    endsOf(entries.slice(index)).join(" "),
    describe(entry),
  ]);
}

/**
 * One field for each device, to choose its last genuine record. The choice is
 * always a record that was shown, so what a thief signs meanwhile falls. Work
 * under earlier terms has fields of its own.
 * @param {import("../session.js").Desk} desk
 * @param {Json} member Of membersOf().
 */
function lastGoodFields(desk, member) {
  /** @param {string} grant */
  async function field(grant) {
    const options = await lastGoodOptions(desk, grant);
    options.push(["", t("revoke.nothing")]);
    return options.length > 1 && select(grant, "revoke.last", options);
  }
  /** @param {string} grant */
  async function earlierField(grant) {
    const options = await lastGoodOptions(desk, grant);
    if (options.length === 0) return false;
    options[0][0] = ALL;
    options.push(["", t("revoke.nothing")]);
    return select(grant, "revoke.earlier", options);
  }
  const earlier = member.ended.map(earlierField);
  return Promise.all([...member.grants.map(field), ...earlier]);
}

/** @type {(member: Json, values: Json) => Record<string, string[]>} */
export function lastGood(member, values) {
  /** @param {string} grant */
  const isCut = (grant) => (values[grant] ?? ALL) !== ALL;
  return Object.fromEntries(
    [...member.grants, ...member.ended.filter(isCut)].map((grant) => [
      grant,
      values[grant] ? values[grant].split(" ") : [],
    ]),
  );
}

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
