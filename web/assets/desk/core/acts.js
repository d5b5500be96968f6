// SPDX-License-Identifier: Apache-2.0
//
// What a member does with checks. Each function turns what was typed into a
// request for the node's planner, and into the wish that guards its plan.

import { KIND, RELATION } from "../../verify/kinds.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { recordOf } from "./evidence.js";
import { text as typedText } from "./input.js";
import { act, encoded, hourOf, signPlan } from "./plan.js";
import { write } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Wish } from "./guard.js" */
/** @import { Typed } from "./input.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */
/** @import { Answer } from "./rehearsal.js" */
/** @typedef {{at?: number | null}} Hour */

const { naming, reply, words } = drafts;

/** @type {(member: Member, request: Json, wish: Wish) => Promise<string>} */
const idOf = async (member, request, wish) =>
  (await act(member, request, wish)).id;

/**
 * An act that is one record with one text.
 * @type {(member: Member, request: Json, record: drafts.Draft) =>
 *   Promise<string>}
 */
const say = (member, request, record) =>
  idOf(member, { ...request, text: record.body[1] }, { record });

/** @param {drafts.Ids} ids */
const listOf = (ids) => [ids].flat().flatMap((id) => id || []);

/** @type {(member: Member, typed: drafts.Claim) => Promise<string>} */
export async function claim(member, typed) {
  const record = drafts.claim(typed);
  const request = { act: "claim", claim: encoded(record.body) };

  return idOf(member, request, { record });
}

/**
 * @param {Member} member
 * @param {drafts.Source & {waits?: boolean}} typed
 */
export async function source(member, typed) {
  const record = drafts.source(typed);
  const { claim: id, waits } = typed;
  const request = { id, source: encoded(record.body), waits };

  return idOf(member, { act: "source", ...request }, { record, waits });
}

/**
 * @param {Member} member
 * @param {drafts.Verdict & Hour & {publish?: boolean}} typed
 */
export async function verdict(member, typed) {
  const fields = drafts.readFields(drafts.VERDICT_FIELDS, typed);
  const [basis] = listOf(typed.restsOn);
  const cites = listOf(typed.cites);
  const supersedes = typed.supersedes ? listOf(typed.supersedes) : undefined;
  const at = hourOf(typed.at);
  const { publish } = typed;
  /** @type {("lang" | "url" | "published")[]} */
  const optional = ["lang", "url", "published"];
  const emptied = optional.filter((name) => typeof typed[name] === "string");
  const isUpdate = typed.change?.cause === "new-facts";
  const inherits = ["label", ...optional.filter((it) => !emptied.includes(it))]
    .filter((name) => name !== "published" || !isUpdate)
    .map((name) => drafts.VERDICT_FIELDS[name][0])
    .filter((key) => fields[key] === undefined);
  const cleared = emptied
    .filter((name) => !typed[name]?.trim())
    .map((name) => [`no_${name}`, true]);

  return act(member, {
    ...{ act: "verdict", id: typed.claim, verdict: encoded(fields) },
    ...{ cites, basis, supersedes, publish, at },
    ...Object.fromEntries(cleared),
  }, {
    verdict: { fields, cites, basis, supersedes, inherits },
    publishes: publish || at !== undefined,
    finishes: true,
    showsPage: true,
  });
}

/**
 * @param {Member} member
 * @param {string} id A verdict, or a claim that was split.
 * @param {Hour & {note?: string}} options
 */
export async function approve(member, id, { note, at } = {}) {
  const text = typedText("note", note);
  const request = { act: "approve", id, text, at: hourOf(at) };
  const wish = { text, approves: true, publishes: true, showsPage: true };

  return write(member, request, async (batch) => {
    const outcome = await signPlan(batch, request, wish);

    need(batch.records.length > 0, "already", "You have approved this.");
    return outcome;
  });
}

/**
 * @param {Member} member
 * @param {string} id
 * @param {Hour} options
 */
export const publish = async (member, id, { at } = {}) => ({
  ...await act(
    member,
    { act: "publish", id, at: hourOf(at) },
    // To move a schedule, the sign-off in its plan is given anew.
    { publishes: true, approves: at !== undefined, showsPage: true },
  ),
  id,
});

/** @type {(member: Member, ids: string[]) => Promise<string>} */
export const letOut = (member, ids) =>
  idOf(member, { act: "let-out", ids }, { admits: ids });

/**
 * @type {(member: Member, id: string, relation: string, other: string,
 *   note?: Typed) => Promise<string>}
 */
export const link = async (member, id, relation, other, note) => say(
  member,
  { act: "link", id, relation, other },
  drafts.link(id, relation, other, note),
);

/**
 * @type {(member: Member, id: string, basis: string, note?: Typed) =>
 *   Promise<string>}
 */
export const trace = async (member, id, other, note) => say(
  member,
  { act: "link", id, relation: "rests-on", other },
  drafts.trace(id, other, note),
);

/**
 * @type {(member: Member, id: string, reason: string, cites?: string[]) =>
 *   Promise<string>}
 */
export async function challenge(member, id, reason, cites) {
  const text = words("reason", reason);
  const record = reply(KIND.challenge, id, text, naming(RELATION.cites, cites));
  const request = { act: "challenge", id, text, cites: listOf(cites) };

  return idOf(member, request, { record, finishes: true });
}

/**
 * @param {Member} member
 * @param {drafts.PageNotice} typed
 * @param {string[]} earlier The notices that the member saw beside the source.
 */
export async function pageNotice(member, typed, earlier = []) {
  const fields = drafts.pageNoticeFields(typed);
  const { basis } = typed;
  const request = { act: "page-notice", notice: encoded(fields), basis };

  return idOf(member, request, { notice: { fields, earlier, basis } });
}

/** @type {(member: Member, id: string, reason: string) => Promise<string>} */
export const review = async (member, id, reason) => say(
  member,
  { act: "review", id },
  reply(
    KIND.challenge, id, words("reason", reason), naming(RELATION.reviews, id),
  ),
);

/** @type {(member: Member, id: string, text: string) => Promise<string>} */
export const answer = async (member, id, text) => say(
  member,
  { act: "carry", id },
  reply(KIND.carry, id, words("reason", text)),
);

/**
 * @type {(member: Member, type: string, id: string, value: unknown) =>
 *   Promise<string>}
 */
export async function note(member, type, id, value) {
  const record = drafts.note(type, id, value);
  const request = { id, text: record.body[1], is_draft: type === "draft" };

  return idOf(member, { act: "note", ...request }, { record, waits: true });
}

/** @type {(ids: string[], isKept: boolean) => Answer[]} */
const onParts = (ids, isKept) =>
  ids.map((id) => ({ sort: "part", id, is_kept: isKept }));

/**
 * Gives the id of the first retraction.
 * @param {Batch} batch
 * @param {string} id
 * @param {string} reason
 * @param {{reach: string, erase?: boolean, along?: string[], keep?: string[],
 *   parts?: string[]}} how
 */
export async function signWithdrawal(batch, id, reason, how) {
  const { reach, erase = false, along = [], keep = [], parts } = how;
  const text = words("reason", reason);
  const rest = parts ? [{ sort: "part", is_kept: true }] : [];
  const answers =
    [...onParts(keep, true), ...onParts(parts ?? [], false), ...rest];
  const outcome = await signPlan(
    batch,
    { act: "withdraw", id, text, reach, erase, ids: along, answers },
    { text, withdraws: { reach, erase, along } },
  );

  if (reach !== "alone") batch.trial = { subject: id };
  return outcome.id;
}

/**
 * @param {Member} member
 * @param {string} id
 * @param {string} reason
 * @param {{erase?: boolean, all?: boolean, versions?: boolean,
 *   along?: string[], parts?: string[], keep?: string[]}} options
 */
export const withdraw = (member, id, reason, options = {}) =>
  write(member, ["withdraw", id, reason, options], (batch) => {
    const { all, versions, ...how } = options;
    const reach = all ? "parts" : versions ? "versions" : "copies";

    return signWithdrawal(batch, id, reason, { ...how, reach });
  });

/**
 * @param {Member} member
 * @param {string} id
 * @param {string} reason
 */
export const retract = (member, id, reason, { erase = false } = {}) =>
  write(member, ["retract", id, reason, erase], (batch) =>
    signWithdrawal(batch, id, reason, { reach: "alone", erase }));

/**
 * @param {Member} member
 * @param {string} id
 * @param {string} [reason]
 * @param {{keep?: string[]}} options The parts of a claim that stay.
 */
export const takeDown = (member, id, reason, { keep = [] } = {}) =>
  write(member, ["takeDown", id, reason, keep], async (batch) => {
    const text = typedText("reason", reason);
    const request = { act: "take-down", id, answers: onParts(keep, true) };
    const { id: takedown } = await signPlan(batch, request, { takes: "down" });

    batch.trial = { subject: id };
    if (text) {
      const draft = drafts.note("reason", takedown, { text });

      await batch.sign(drafts.heldFor(draft, member.me.team));
    }
    return takedown;
  });

/** @type {(member: Member, id: string) => Promise<string>} */
export const showAgain = (member, id) =>
  idOf(member, { act: "show-again", id }, { takes: "again" });

/**
 * Signs a piece of fallen work again.
 * @param {Member} member
 * @param {Json} item Of the inbox. The member has seen its `fallen` records.
 * @param {{publish?: boolean}} how
 */
export function signAgain(member, item, { publish = false } = {}) {
  const request = { act: "sign-again", id: item.subject.id, publish };
  const again = { fallen: item.fallen.map(recordOf), claim: item.claim?.id };

  return act(member, request, { again, publishes: publish });
}
