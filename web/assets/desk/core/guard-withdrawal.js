// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned withdrawal (guard.js). The node proposes what goes with the
// record that the member has named, and signed references must lead to each.

import { bodyOf } from "../../verify/body.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { expect, ignoring } from "./error.js";
import { provenRecordOf } from "./evidence.js";
import { isOfRow } from "./guard-again.js";
import { isOfEdit } from "./guard-drafts.js";
import { isOwnNotice } from "./guard-notice.js";
import { isPart } from "./guard-takedown.js";
import { hex } from "./input.js";
import { hasOnly, isEqual } from "./planned.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Plan } from "./planned.js" */

const { on, erases, stillReplaces, removes, removesRating, saw } = RELATION;
const { capture, cites, supersedes, belongsTo, editedFrom, postOf } = RELATION;
const { erasesReason, signsAgain } = RELATION;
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
  const { verdicts, sources } = await plan.chain(claim);

  return [
    ...await plan.neighbours(claim),
    ...plan.own([...verdicts, ...sources.filter(
      (/** @type {Json} */ { record }) => record.signed)])
      .filter((it) => named(it, on).includes(claim)).map(({ id }) => id),
  ];
}

/**
 * What an erasure also takes with a record: the fallen one in whose place it
 * was signed, and those of some others that are saved from the same address.
 * @type {(plan: Plan, record: SignedRecord, others: string[]) =>
 *   Promise<string[]>}
 */
async function twinsOf(plan, record, others) {
  const id = formatId("record", record.id);
  /** @type {{notes: Json[]}} */
  const { notes } = await plan.member.call("notes", { id });
  /** @param {SignedRecord} it */
  const urlOf = (it) => it.kind === KIND.capture && bodyOf(it)?.url;
  const twins = (await plan.find(others))
    .filter((it) => urlOf(it) && urlOf(it) === urlOf(record))
    .map((it) => it.id);

  for (const note of notes.map(provenRecordOf)) {
    const fallen = named(note, signsAgain);

    if (fallen.length > 0 && named(note, on).includes(record.id) &&
      await plan.teamOf(note) === plan.member.me.team) twins.push(...fallen);
  }
  return twins;
}

/**
 * Each of the ids is a part of a subject, or a reply to one, or a copy.
 * @param {Plan} plan
 * @param {string[]} subjects
 * @param {string[]} ids
 * @param {number[]} replies The relations by which a record is a reply.
 */
async function checkTied(plan, subjects, ids, replies) {
  const hasParts = replies.length > 0;
  const uses = [...VERSION_OF, ...COPY_OF, ...hasParts ? [cites, capture] : []];
  const tied = new Set(subjects);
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
    if (record && plan.wish.withdraws?.erase) {
      (await twinsOf(plan, record, [...open.keys()]))
        .forEach((it) => tied.add(it));
    }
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

/**
 * Whether the act takes all that belongs to its record.
 * @param {Plan} plan
 */
async function takesAll(plan) {
  const { reach, erase } = plan.wish.withdraws ?? {};
  const [subject] = await plan.find([plan.id]);

  return reach === "parts" ||
    (erase && subject.kind === KIND.claim &&
      !keepsAny(plan, "version") && !keepsAny(plan, "check"));
}

/** @type {(plan: Plan, sort: string) => boolean} */
const keepsAny = ({ wish: { answers = [] } }, sort) =>
  answers.some((it) => it.sort === sort && it.is_kept);

/**
 * The parts that go with the act's claim. The member has said so of each that
 * is published.
 * @param {Plan} plan
 */
async function takenParts(plan) {
  const taken = [];

  for (const { sort, id, is_kept: isKept } of plan.choices) {
    const part = hex(id);

    if (sort !== "part" || isKept) continue;
    const keeps = plan.keeps("part", ...await plan.wordings(part));

    expect(await isPart(plan, part) && !(keeps ?? !plan.waits(part)));
    taken.push(part);
  }
  return taken;
}

/** @type {(plan: Plan, retraction: SignedRecord) => Promise<void>} */
async function checkRemoval(plan, retraction) {
  const claims = namedBy(retraction, [removes, removesRating]);
  const seen = named(retraction, saw);
  const grant = hex(plan.member.me.grant);

  if (claims.length === 0) return checkSeenVersions(plan, retraction);
  const [subject] = await plan.find([plan.id]);
  const [own = subject.id] = named(subject, on);
  const [claim] = claims;
  const removals = plan.records
    .filter((it) => namedBy(it, [removes, removesRating]).includes(claim));

  expect(claims.length === 1 && removals.length === 1 && seen.includes(grant));
  expect(claim === own || (await takenParts(plan)).includes(claim) ||
    (subject.kind === KIND.verdict && await plan.hadWording(claim)));
  await plan.find(claims);
  expect(named(retraction, removesRating).length ===
    Number(subject.kind === KIND.verdict && plan.isOwn(claim)));
  // A link is of the checks at both its ends.
  await checkTied(
    plan, claims, seen.filter((id) => id !== grant), [on, ...LINKS]);
}

/** @type {(plan: Plan, retraction: SignedRecord) => Promise<void>} */
export async function checkWithdrawn(plan, retraction) {
  const { wish, member } = plan;
  const { erase } = wish.withdraws ?? {};
  const [old] = await plan.named(retraction, on);
  const { 1: reason, 2: article, ...rest } = fieldsOf(retraction);
  const isRevived = reason === REPLACED && old.kind === KIND.verdict;
  const more = [
    ...await takesAll(plan) ? [removes, removesRating] : [],
    ...erase ? [erasesReason] : [],
  ];

  expect(await plan.teamOf(old) === member.me.team && isEqual(rest, {}));
  expect(reason === wish.text || isRevived);
  expect(hasOnly(retraction, on, erases, stillReplaces, saw, ...more));
  expect(!wish.answers?.some(({ id, is_kept: isKept }) =>
    isKept && id && hex(id) === old.id));
  expect(isRevived || old.kind !== KIND.verdict || !keepsAny(plan, "version") ||
    (await plan.mended()).has(old.id) || await isVersion(plan, old));
  for (const earlier of await plan.named(retraction, erasesReason)) {
    expect(earlier.kind === KIND.retract && named(earlier, on)[0] === old.id);
  }
  expect(named(retraction, stillReplaces).every((id) => id === old.id));
  expect(`${named(retraction, erases)}` === (erase ? old.id : "") ||
    (isRevived && named(retraction, erases).length === 0));
  expect(erase || !article);
  await checkRemoval(plan, retraction);
}

/**
 * Whether a record is a version of the act's verdict that may go with it. If
 * the member goes back, only its minor edits do, or the verdicts on a wording.
 * @type {(plan: Plan, record: SignedRecord) => Promise<boolean>}
 */
async function isVersion(plan, record) {
  const [subject] = await plan.find([plan.id]);

  if (record.kind !== KIND.verdict || plan.waits(subject.id)) return false;
  if (subject.kind !== KIND.verdict) {
    return keepsAny(plan, "version") && named(record, on)[0] === subject.id;
  }
  return keepsAny(plan, "version")
    ? (await plan.mended(record.id)).has(subject.id)
    : plan.hadWording(named(record, on)[0]);
}

/**
 * New terms have a member's byline signed again.
 * @type {(a: SignedRecord, b: SignedRecord) => boolean}
 */
const isSameByline = (a, b) =>
  a.kind === KIND.byline && b.kind === a.kind && a.key === b.key &&
  isEqual(fieldsOf(a), fieldsOf(b));

/** @param {Plan} plan */
export async function checkReach(plan) {
  const { reach, erase, along = [] } = plan.wish.withdraws ?? {};
  const asked = [plan.id, ...along.map(hex)];
  const ids = plan.records.flatMap((it) => named(it, on));
  const [subject] = await plan.find([plan.id]);
  const all = await plan.find(ids);
  const takesNotices = erase && all.some(({ kind }) => kind === KIND.source);
  const more = [];

  for (const it of all) {
    if (takesNotices && isOwnNotice(plan, it)) continue;
    if (!asked.includes(it.id) && !isSameByline(subject, it) &&
      !await isVersion(plan, it) &&
      !await isOfEdit(plan, plan.id, it.id)) more.push(it.id);
  }
  if (await takesAll(plan)) {
    return checkTied(plan, [plan.id, ...await takenParts(plan)], more, [on]);
  }
  if (reach === "alone" && more.length > 0) {
    const versions = await plan.mended();

    expect(more.every((id) => versions.has(id) || isOfRow(plan, subject, id)));
  }
  await checkTied(plan, [plan.id], more, []);
}
