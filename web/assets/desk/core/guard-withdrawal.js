// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned withdrawal (guard.js). The node proposes what goes with the
// record that the member has named, and signed references must lead to each.

import { fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { expect, ignoring } from "./error.js";
import { recordOf } from "./evidence.js";
import { isOfRow } from "./guard-again.js";
import { isOfEdit } from "./guard-drafts.js";
import { hex } from "./input.js";
import { readGrant } from "./member.js";
import { hasOnly, isEqual } from "./planned.js";
import { endsOf } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Plan } from "./planned.js" */

const { on, erases, stillReplaces, removes, removesRating, saw } = RELATION;
const { capture, cites, supersedes, belongsTo, editedFrom, postOf } = RELATION;
const COPY_OF = [belongsTo, editedFrom, postOf];
const VERSION_OF = [supersedes, RELATION.editOf];
const LINKS = Object.values(RELATION)
  .filter((relation) => relation >= RELATION.sameAs && relation < removes);
const REPLACED = "A later verdict has replaced it.";

/** @type {(record: SignedRecord, relations: number[]) => string[]} */
const namedBy = (record, relations) =>
  relations.flatMap((relation) => named(record, relation));

/** @type {(plan: Plan, id: string) => Promise<SignedRecord | undefined>} */
const held = async (plan, id) =>
  (await plan.find([id]).catch(ignoring("not-found")))?.[0];

/**
 * A record's id, and those to which these relations lead from it.
 * @type {(plan: Plan, id: string, relations: number[]) => Promise<Set<string>>}
 */
async function above(plan, id, relations) {
  const found = new Set([id]);

  // The set grows while it is read.
  for (const each of found) {
    const record = await held(plan, each);

    if (record) namedBy(record, relations).forEach((it) => found.add(it));
  }
  return found;
}

/**
 * Also across links that are retracted.
 * @type {(plan: Plan, claim: string) => Promise<string[]>}
 */
async function partsOf(plan, claim) {
  const { links, verdicts, sources } = await plan.chain(claim);
  /** @type {(items: Json[]) => SignedRecord[]} */
  const recordsOf = (items) => items.map(({ record }) => recordOf(record));

  return [
    ...await plan.wordings(claim),
    ...recordsOf(links).map(endsOf)
      .filter((ends) => ends.length === 2 && ends.includes(claim)).flat(),
    ...plan.own([...verdicts, ...sources.filter(
      (/** @type {Json} */ { record }) => record.signed)])
      .filter((it) => named(it, on).includes(claim)).map(({ id }) => id),
  ];
}

/**
 * Each of the ids is a part of a subject, or a reply to one, or a copy.
 * @param {Plan} plan
 * @param {string} subject
 * @param {string[]} ids
 * @param {number[]} replies The relations by which a record is a reply.
 */
async function checkTied(plan, subject, ids, replies) {
  const hasParts = replies.length > 0;
  const uses = [...VERSION_OF, ...COPY_OF, ...hasParts ? [cites, capture] : []];
  const tied = new Set([subject]);
  /** @type {Map<string, Set<string>>} */
  const open = new Map();

  for (const id of ids) {
    open.set(id, await above(plan, id, [...COPY_OF, ...replies]));
  }
  // The set grows while it is read.
  for (const id of tied) {
    for (const [part, line] of open) {
      if (line.has(id) && open.delete(part)) tied.add(part);
    }
    if (open.size === 0) return;
    const record = await held(plan, id);
    const isCheck = hasParts && record?.kind === KIND.claim;

    if (record) namedBy(record, uses).forEach((it) => tied.add(it));
    if (isCheck) (await partsOf(plan, id)).forEach((it) => tied.add(it));
  }
  expect(false);
}

/**
 * A retraction says which versions of its verdict or source the signer had.
 * @type {(plan: Plan, retraction: SignedRecord) => Promise<void>}
 */
async function checkSeenVersions(plan, retraction) {
  const [id] = named(retraction, on);

  for (const version of await plan.named(retraction, saw)) {
    expect((version.kind === KIND.verdict || version.kind === KIND.source) &&
      [version.id, ...namedBy(version, VERSION_OF)].includes(id));
  }
}

/** @type {(plan: Plan, retraction: SignedRecord) => Promise<void>} */
async function checkRemoval(plan, retraction) {
  const claims = namedBy(retraction, [removes, removesRating]);
  const seen = named(retraction, saw);
  const grant = hex(plan.member.me.grant);

  if (claims.length === 0) return checkSeenVersions(plan, retraction);
  const [subject] = await plan.find([plan.id]);
  const [claim = subject.id] = named(subject, on);

  expect(retraction === plan.records[0] && seen.includes(grant));
  expect(`${claims}` === claim);
  await plan.find(claims);
  expect(named(retraction, removesRating).length ===
    Number(subject.kind === KIND.verdict && plan.isOwn(claim)));
  // A link is of the checks at both its ends.
  await checkTied(
    plan, claim, seen.filter((id) => id !== grant), [on, ...LINKS]);
}

/** @type {(plan: Plan, retraction: SignedRecord) => Promise<void>} */
export async function checkWithdrawn(plan, retraction) {
  const { wish, member } = plan;
  const { reach, erase } = wish.withdraws ?? {};
  const [old] = await plan.named(retraction, on);
  const { 1: reason, 2: article, ...rest } = fieldsOf(retraction);
  const isRevived = reason === REPLACED && old.kind === KIND.verdict;
  const removals = reach === "parts" ? [removes, removesRating] : [];
  const { team } = await readGrant(
    member.call, formatId("record", old.auth), fromHex(old.key));

  expect(team === member.me.team && isEqual(rest, {}));
  expect(reason === wish.text || isRevived);
  expect(hasOnly(retraction, on, erases, stillReplaces, saw, ...removals));
  expect(named(retraction, stillReplaces).every((id) => id === old.id));
  expect(`${named(retraction, erases)}` === (erase ? old.id : "") ||
    (isRevived && named(retraction, erases).length === 0));
  expect(erase || !article);
  await checkRemoval(plan, retraction);
}

/** @param {Plan} plan */
export async function checkReach(plan) {
  const { reach, along = [] } = plan.wish.withdraws ?? {};
  const asked = [plan.id, ...along.map(hex)];
  const more = [];

  for (const id of plan.records.flatMap((it) => named(it, on))) {
    if (!asked.includes(id) && !await isOfEdit(plan, plan.id, id)) {
      more.push(id);
    }
  }
  if (reach === "versions") {
    for (const it of await plan.find(more)) {
      const isVersion =
        it.kind === KIND.verdict && await plan.hadWording(named(it, on)[0]);

      if (!isVersion) await checkTied(plan, plan.id, [it.id], []);
    }
    return;
  }
  if (reach === "alone" && more.length > 0) {
    const versions = await plan.mended();
    const [subject] = await plan.find([plan.id]);

    expect(more.every((id) => versions.has(id) || isOfRow(plan, subject, id)));
  }
  await checkTied(plan, plan.id, more, reach === "parts" ? [on] : []);
}
