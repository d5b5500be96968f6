// SPDX-License-Identifier: Apache-2.0
//
// Applies a stale draft or an overtaken edit to the check as it is now.

import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { changedVerdict, entryOfKind } from "./editing.js";
import { expect } from "./error.js";
import { recordOf } from "./evidence.js";
import { waits } from "./holding.js";
import * as input from "./input.js";
import { entryOf } from "./member.js";
import { hourOf, signPlan } from "./plan.js";
import { write } from "./turns.js";
import { chain } from "./views.js";
import { endsOf, ownParts } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Change, Wish } from "./guard.js" */
/** @import { Typed } from "./input.js" */
/** @import { Member } from "./member.js" */

/**
 * Whether an edit has come of a version, or of one that is now blacked out.
 * @type {(edit: SignedRecord, from: SignedRecord) => boolean}
 */
const descends = (edit, from) => named(edit, RELATION.supersedes)
  .some((id) => [from.id, ...named(from, RELATION.editedFrom)].includes(id));

/**
 * The wording that a verdict is on, or its blacked-out copy.
 * @type {(member: Member, verdict: SignedRecord) => Promise<SignedRecord>}
 */
async function wordingUnder(member, verdict) {
  const id = formatId("claim", named(verdict, RELATION.on)[0]);
  const claim = recordOf(await entryOfKind(member, id, "claim"));

  if (claim.body) return claim;
  return ownParts(await chain(member, id))
    .map((part) => recordOf(part.claim.record))
    .find((it) => named(it, RELATION.editedFrom).includes(claim.id)) ?? claim;
}

/**
 * What the author of an overtaken edit has changed in sources that a colleague
 * has edited, too. The last version comes first.
 * @type {(member: Member, edit: SignedRecord, claim: string) =>
 *   Promise<Change[]>}
 */
async function overtakenSources(member, edit, claim) {
  const entries = ownParts(await chain(member, claim))
    .flatMap((part) => part.sources).map((it) => it.record)
    .filter((it) => it.state.retraction && recordOf(it).auth === edit.auth)
    .sort((a, b) => Number(recordOf(b).seq) - Number(recordOf(a).seq));
  const changes = await Promise.all(entries.map(async (entry) => {
    const made = recordOf(entry);
    const by = await entryOf(member.call, entry.state.retraction.by);
    const [id] = named(recordOf(by), RELATION.on);

    if (!made.body || id === made.id) return [];
    const from = recordOf(await entryOf(member.call, formatId("source", id)));

    return [{ from, fields: fieldsOf(made) }];
  }));

  return changes.flat();
}

/**
 * The versions of published sources that drafts have brought.
 * @type {(member: Member, claim: string) => Promise<Change[]>}
 */
async function draftedSources(member, claim) {
  const all = ownParts(await chain(member, claim))
    .flatMap((part) => part.sources).map((it) => it.record);
  const published = all.filter((it) => !waits(it)).map(recordOf)
    .filter(({ body }) => body);

  return all.filter((it) => waits(it) && !it.state.retraction).map(recordOf)
    .flatMap((made) => published
      .filter((it) => [it.id, ...named(it, RELATION.editedFrom)]
        .some((id) => named(made, RELATION.editOf).includes(id)))
      .map((from) => ({ from, fields: fieldsOf(made) })));
}

/**
 * The wording that a draft without an earlier verdict began from: the published
 * one that its own replaces, or else the check's newest.
 * @type {(member: Member, own: SignedRecord) => Promise<SignedRecord>}
 */
async function wordingBefore(member, own) {
  const found = await chain(member, formatId("claim", own.id));
  const parts = ownParts(found).map((part) => part.claim.record);
  const ids = found.rewordings.map(recordOf).map(endsOf)
    .flatMap((/** @type {string[]} */ [next, old]) =>
      (next === own.id ? old : []));
  const isWaiting =
    parts.some((it) => input.hex(it.id) === own.id && waits(it));
  const before = isWaiting && parts.filter((it) => !waits(it)).map(recordOf)
    .find((it) => it.body && [it.id, ...named(it, RELATION.editedFrom)]
      .some((id) => ids.includes(id)));

  return before ||
    recordOf(await entryOfKind(member, found.current, "claim"));
}

/**
 * What a stale or overtaken verdict asks for.
 * @type {(member: Member, made: SignedRecord, typed: {from?: string,
 *   cause?: string}, isDraft: boolean) => Promise<Wish & {id: string}>}
 */
async function wishOfVerdict(member, made, typed, isDraft) {
  const from = typed.from
    ? recordOf(await entryOfKind(member, typed.from, "verdict"))
    : undefined;
  const next = await wordingUnder(member, made);
  const old =
    await (from ? wordingUnder(member, from) : wordingBefore(member, next));
  const id = formatId("claim", old.id);
  const own = await changedVerdict(member,
    { claim: "", from: formatId("verdict", made.id), cause: typed.cause });
  const sources = await (isDraft
    ? draftedSources(member, id)
    : overtakenSources(member, made, id));

  expect(!from || descends(made, from));
  return {
    ...{ id, sources },
    claim: { from: old, fields: fieldsOf(next.body ? next : old) },
    // Where a black-out has erased that version, no field may change.
    verdict: { ...own, from, ...(from && !from.body && { fields: {} }) },
  };
}

/** @type {(member: Member, made: SignedRecord) => Promise<Wish & Json>} */
async function wishOfWording(member, made) {
  const from = await wordingBefore(member, made);

  return {
    id: formatId("claim", from.id),
    claim: { from, fields: fieldsOf(made) },
  };
}

/**
 * Lays what a stale draft or an overtaken edit has changed since a version over
 * the current one, and retracts it. A first verdict or a wording has no "from".
 * @param {Member} member
 * @param {{edit: string, from?: string, cause?: string, what?: Typed,
 *   publish?: boolean, at?: number}} typed
 * @returns {Promise<Json>}
 */
export const editAgain = (member, typed) =>
  write(member, ["editAgain", typed], async (batch) => {
    const { edit: applies, cause, publish } = typed;
    const entry = await entryOf(member.call, applies);
    const made = recordOf(entry);
    const at = hourOf(typed.at);
    const text = input.text("what", typed.what);
    const { id, ...wish } = made.kind === KIND.claim
      ? await wishOfWording(member, made)
      : await wishOfVerdict(member, made, typed, waits(entry));

    return signPlan(
      batch,
      { act: "edit-again", id, edit: applies, cause, text, publish, at },
      {
        verdict: { fields: {}, isEdit: true, cause },
        ...{ ...wish, applies, text },
        publishes: publish || at !== undefined,
        finishes: true,
      },
    );
  });
