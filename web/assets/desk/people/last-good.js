// SPDX-License-Identifier: Apache-2.0
//
// Choosing the last genuine work of a key that somebody else may have used.
import { fromHex } from "../../verify/bytes.js";
import { parseId } from "../../verify/id.js";
import { blankSigner } from "../core/index.js";
import { select } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { valuesOf } from "../page/form.js";
import { explain, language, t, when } from "../page/words.js";
import { answersOf } from "../show/choices.js";
import { effectView, kindWord, wordsOf } from "../show/effect.js";
import { nodeChoices } from "./nodes.js";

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

/**
 * Nothing for a member who is only leaving.
 * @type {(member: Json, values: Json) => Record<string, string[]>}
 */
export function lastGood(member, values) {
  if (values.why === "left") return {};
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
 * The fields, with the choices about nodes and the effect of what is chosen.
 * The revocation is not held to that effect: a thief could put it off by
 * signing all the time.
 * @param {import("../session.js").Desk} desk
 * @param {Json} member
 * @param {unknown} [why] A control that hides the fields unless it is "lost".
 */
export async function endingFields(desk, member, why) {
  const overview = await desk.overview();
  const root = blankSigner(fromHex(parseId(overview.team.root_key).hex));
  const shown = h("div", { "aria-live": "polite" });
  const fields =
    h("div", why ? "if-lost" : "", await lastGoodFields(desk, member));
  const choices = nodeChoices(overview);
  const box = h("div", { change: tryOut }, why, fields, choices.view, shown);
  /** @type {{box: HTMLElement, choices: typeof choices, effect?: Json}} */
  const ending = { box, choices };
  let turn = 0;
  async function tryOut() {
    const mine = ++turn;
    const values = valuesOf(box);
    const last = lastGood(member, values);
    fill(shown, h("p", "small", t("form.busy")));
    /** @type {Json} */
    const found = await desk.effect(
      (acts) => acts.revoke(root, member.key, { last }),
      { lang: language, answers: answersOf(values) },
    ).catch((error) => error);
    if (mine !== turn) return;
    ending.effect = found.effect;
    choices.show(found);
    fill(shown, found.effect
      ? effectView(found.effect)
      : h("p", "notice", explain(found)));
  }
  await tryOut();
  return ending;
}
