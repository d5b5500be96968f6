// SPDX-License-Identifier: Apache-2.0
//
// What the root key signs by the node's plan (store/acts/team.h): admitting,
// new terms, the profile, revocations, and the nodes after a rotation.
import { formatId } from "../../verify/id.js";
import { RELATION, ROLES, TEAM_TEXTS } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { checkChoices } from "./evidence.js";
import { checkTeamPlan, idsInForce } from "./guard-team.js";
import * as input from "./input.js";
import { encoded, parsed } from "./plan.js";
import { write } from "./turns.js";
import { overview } from "./views.js";

/** @import { Json } from "./evidence.js" */
/** @import { Wish } from "./guard-team.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {{role: string, signoffs: number}} Terms
 * @typedef {string | string[] | null} Last
 * @typedef {Record<string, boolean>} Ticks Whether each node is to stay.
 * @typedef {{last?: Record<string, Last>, note?: string, nodes?: Ticks}} Ending
 */

const { hex } = input;
const FIRST_TEXT = 9; // The key in a profile.

/**
 * A node that the root has added in a member's place is still that member's.
 * @type {(entry: Json, key: string) => boolean}
 */
export const isNodeOf = (entry, key) =>
  hex(entry.carried_for ?? entry.key) === hex(key);

/** @type {(member: Member, ticks: Ticks) => Member} */
export const ticking = (member, ticks) => ({
  ...member,
  answers: [
    ...member.answers ?? [],
    ...Object.entries(ticks).flatMap(([id, isKept]) =>
      ["node", "own-node"].map((sort) => ({ sort, id, is_kept: isKept }))),
  ],
});

/**
 * Gives the id of the record that was asked for, and maps the grants that it
 * has replaced to their successors.
 * @type {(root: Member, request: Json, wishOf: (overview: Json) => Wish) =>
 *   Promise<{id: string, pairs: Record<string, string>}>}
 */
const act = (root, request, wishOf) =>
  write(root, request, async (batch) => {
    const now = await overview(root);
    const wish = wishOf(now);
    const plan = await root.call("plan", { ...request, answers: root.answers });
    const records = plan.records.map(parsed);
    const checked = await checkTeamPlan({ root, records, wish, overview: now });
    const result = { id: "", pairs: {} };

    batch.choices.push(...checkChoices(plan));
    for (const [i, draft] of checked.entries()) {
      const id = await batch.sign(draft);

      result.id ||= id;
      for (const old of named(records[i], RELATION.succeeds)) {
        Object.assign(result.pairs, { [formatId("record", old)]: id });
      }
    }
    return result;
  });

/**
 * @param {Member} root
 * @param {{key: string, name?: string}} who Without a name, it is a member.
 * @param {Terms} terms
 */
export function giveTerms(root, { key, name }, { role, signoffs }) {
  input.choice("role", role, ROLES);
  const terms = { role, signoffs: input.signoffs(signoffs) };
  const admits = { key: hex(key), name, ...terms };
  const request = { act: "admit", key, text: name, ...terms };
  return act(root, request, () => ({ admits }));
}

/**
 * @type {(root: Member,
 *   said: drafts.Profile & {editorSignoffs?: number, shown?: Json}) =>
 *   Promise<string>}
 */
export async function changeProfile(root, said) {
  const details = drafts.profile(said);
  const hasDetails = Object.values(details.body).some((v) => v !== undefined);
  const profiles = hasDetails ? [details] : [];
  const rule = { checker: said.signoffs, editor: said.editorSignoffs };
  const request = {
    act: "profile",
    profile: encoded(details.body),
    editor_signoffs: rule.editor,
  };

  for (const [i, name] of TEAM_TEXTS.entries()) {
    const typed = /** @type {Json} */ (said)[name];
    if (typeof typed !== "string") continue;
    const text = input.text(name, typed) ?? "";
    Object.assign(request, { [name]: text });
    profiles.push({ ...details, body: { [FIRST_TEXT + i]: text } });
  }
  const { id } = await act(root, request, ({ team }) => {
    const shown = idsInForce(said.shown ?? team);

    need(idsInForce(team).every((it) => shown.includes(it)),
      "new-members", "The desk's members have changed.");
    return { profiles, rule };
  });
  return id;
}

/** @type {(root: Member, key: string, ending?: Ending) => Promise<string>} */
export async function revoke(root, key, { last = {}, note, nodes = {} } = {}) {
  const text = input.text("note", note);
  const chosen = Object.entries(last).filter(([, ids]) => ids !== undefined)
    .map(([grant, ids]) => ({ grant, ids: [ids ?? []].flat() }));
  const revokes = {
    key: hex(key),
    last: Object.fromEntries(chosen.map(({ grant, ids }) => [hex(grant), ids])),
    note: text,
  };
  const ids = chosen.flatMap((it) => (it.ids.length > 0 ? it.ids : it.grant));
  const request = { act: "revoke", key, ids, text };
  const { id } = await act(ticking(root, nodes), request, (now) => ({
    revokes,
    settles: now.nodes.filter((/** @type {Json} */ it) => isNodeOf(it, key)),
  }));
  return id;
}

/**
 * Keeps and removes the nodes of desk records, as the root that has taken over.
 * @type {(root: Member, nodes: Json[]) => Promise<void>}
 */
export async function settleNodes(root, nodes) {
  const request = { act: "settle-nodes", ids: nodes.map(({ id }) => id) };
  await act(root, request, () => ({ settles: nodes }));
}
