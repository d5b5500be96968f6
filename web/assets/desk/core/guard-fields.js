// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned claim, source or verdict (guard.js). A field is what the
// member typed. One that they left alone may be a colleague's, from a later
// version that they have seen.

import { toHex } from "../../verify/bytes.js";
import { RATINGS, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkSeen } from "./bundle.js";
import { fieldsOf } from "./drafts.js";
import { expect, need } from "./error.js";
import { recordOf } from "./evidence.js";
import { hex } from "./input.js";
import { hasOnly, isEqual } from "./planned.js";
import { endsOf, ownParts } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Fields } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Change, Check } from "./guard.js" */
/** @import { Plan } from "./planned.js" */

const { on, capture, cites, supersedes, restsOn, editOf, minorEditOf } =
  RELATION;
const [RATING, LABEL, PUBLISHED, CHANGE] = [1, 2, 6, 7];
const CAUSES = ["error", "new-facts"];

/** @type {(a: unknown, b: unknown) => boolean} */
const isSame = (a, b) => isEqual({ 1: a }, { 1: b });

/**
 * @param {Plan} plan
 * @param {Fields} planned
 * @param {Change} change
 * @param {SignedRecord[]} later The versions that came after the member's.
 */
function checkFields({ member }, planned, { fields, from }, later) {
  const before = from && fieldsOf(from);

  for (const key of Object.keys({ ...fields, ...planned }).map(Number)) {
    if (isSame(planned[key], fields[key])) continue;
    const giver = later.find((it) => isSame(fieldsOf(it)[key], planned[key]));

    expect(giver && before && isSame(before[key], fields[key]));
    checkSeen(member, giver);
  }
}

/** @type {(record: SignedRecord, places: Map<unknown, any>[]) => void} */
function checkCaptures(record, places) {
  const quoted = places.flatMap((place) => place.get(2) ?? []).map(toHex);

  expect(named(record, capture).every((id) => quoted.includes(id)));
}

/** @type {(plan: Plan, from: string) => Promise<SignedRecord[]>} */
async function laterWordings(plan, from) {
  /** @type {Json[]} */
  const links = (await plan.chain()).rewordings;
  const found = new Set([from]);

  // The set grows while it is read.
  for (const id of found) {
    for (const [next, old] of links.map(recordOf).map(endsOf)) {
      if (old === id) found.add(next);
    }
  }
  return plan.find([...found].slice(1));
}

/** @type {(plan: Plan, wording: SignedRecord) => Promise<void>} */
async function checkMinorMark(plan, wording) {
  const { cause, isEdit, from } = plan.wish.verdict ?? {};

  if (named(wording, minorEditOf).length === 0) return;
  expect(isEdit && (cause ?? "minor") === "minor");
  // Without a cause, an edit of a waiting edit keeps what that one says.
  expect(cause ?? (from && named(from, minorEditOf).length > 0));
}

/** @type {Check} */
export async function checkClaim(plan, claim) {
  const { parts, claim: change } = plan.wish;
  const planned = fieldsOf(claim);

  expect(hasOnly(claim, capture, minorEditOf));
  checkCaptures(claim, /** @type {any} */ (planned[6] ?? []));
  await checkMinorMark(plan, claim);
  if (parts) {
    const [whole] = await plan.find([plan.id]);

    expect(parts.some((text) =>
      isEqual(planned, { ...fieldsOf(whole), 1: text, 6: undefined })));
    return;
  }
  expect(change);
  const later = change.from ? await laterWordings(plan, change.from.id) : [];

  checkFields(plan, planned, change, later);
}

/** @type {(plan: Plan, source: SignedRecord) => Promise<SignedRecord[]>} */
async function earlierSources(plan, source) {
  const all = [source];

  // The list grows while it is read.
  for (const version of all) {
    const before = await plan.named(version, editOf);

    all.push(...before.filter((it) => !all.some(({ id }) => id === it.id)));
  }
  return all.slice(1);
}

/** @type {Check} */
export async function checkSource(plan, source) {
  const planned = fieldsOf(source);
  const earlier = await earlierSources(plan, source);
  const change = plan.wish.sources?.find(({ from }) =>
    earlier.some(({ id }) => id === from?.id));

  expect(change?.from && hasOnly(source, on, capture, editOf));
  const { from } = change;
  const [newest] = await plan.named(source, editOf).then((all) =>
    all.filter((it) => !all.some((b) => named(b, editOf).includes(it.id))));

  expect(`${named(source, on)}` === `${named(from, on)}`);
  expect(named(source, editOf).every((id) =>
    id === newest.id || named(newest, editOf).includes(id)));
  checkCaptures(source, [new Map([[2, planned[2]]])]);
  checkFields(plan, planned, change, [newest]);
}

/**
 * Each verdict that it replaces was named or seen, or is an earlier version of
 * such a one.
 * @type {(plan: Plan, old: SignedRecord[]) => void}
 */
function checkReplaced({ member, wish }, old) {
  const given = wish.verdict?.supersedes?.map(hex);
  const behind = old.flatMap((record) => named(record, supersedes));

  expect((given ?? []).every((id) => old.some((it) => it.id === id)));
  for (const record of old.filter(({ id }) => !behind.includes(id))) {
    if (given) expect(given.includes(record.id));
    else if (record.body) checkSeen(member, record);
  }
}

/**
 * @type {(plan: Plan, verdict: SignedRecord, later: SignedRecord[]) =>
 *   Promise<void>}
 */
async function checkEvidence(plan, verdict, later) {
  const wanted = plan.wish.verdict ?? { fields: {} };
  const { from, isEdit } = wanted;
  const asked = wanted.cites?.map(hex) ?? (from ? named(from, cites) : []);
  const cited = await plan.named(verdict, cites);
  const kept = [...asked, ...[from ?? [], later].flat()
    .flatMap((version) => named(version, cites))];
  const covered = cited.map(({ id }) => id);

  for (const source of cited) {
    const earlier = isEdit ? await earlierSources(plan, source) : [];

    covered.push(...earlier.map(({ id }) => id));
    expect([source, ...earlier].some(({ id }) => kept.includes(id)));
    if (!asked.includes(source.id) && !plan.has(source.id) && source.body) {
      checkSeen(plan.member, source);
    }
  }
  for (const { id } of await plan.find(asked)) {
    const isGone = plan.entries.get(id).is_dropped ||
      later.some((version) => !named(version, cites).includes(id));

    expect(covered.includes(id) || (isEdit && isGone));
  }
  const bases = [wanted.basis ? hex(wanted.basis) : "",
    ...later.map((version) => `${named(version, restsOn)}`)];

  expect(bases.includes(`${named(verdict, restsOn)}`));
}

/**
 * Whether the desk calls a rating so, or did when it gave an earlier verdict.
 * @type {(plan: Plan, planned: Fields) => Promise<boolean>}
 */
async function isOwnWord(plan, planned) {
  const chain = await plan.chain();
  const rating = RATINGS[Number(planned[RATING]) - 1];
  const word = planned[LABEL];

  return chain.words[rating] === word || ownParts(chain)
    .flatMap(({ verdicts }) => verdicts)
    .some((old) => old.rating === rating && old.word === word);
}

/**
 * The fields that a planner has added to those of the member.
 * @type {(plan: Plan, planned: Fields, old: SignedRecord[]) => Promise<Fields>}
 */
async function addedFields(plan, planned, old) {
  const { fields, inherits = [], isEdit, cause } = plan.wish.verdict ?? {};
  const alike =
    old.map(fieldsOf).filter((it) => it[RATING] === planned[RATING]);
  const keys = inherits.filter((key) =>
    alike.some((it) => isSame(it[key], planned[key])));
  const rating = RATINGS[Number(planned[RATING]) - 1];
  const wasShown = plan.member.seen.has(`${rating}: ${planned[LABEL]}`);

  if (!fields?.[LABEL] && planned[LABEL] && !keys.includes(LABEL) &&
    await isOwnWord(plan, planned)) {
    need(wasShown || !isEdit, "changed", "The desk's words have changed.");
    keys.push(LABEL);
  }
  // A verdict that is only carried over states the day of its publication.
  if (isEdit && !cause && old.length > 0 && !fields?.[PUBLISHED]) {
    keys.push(PUBLISHED);
  }
  return Object.fromEntries(keys.map((key) => [key, planned[key]]));
}

/**
 * An edit tells readers why, unless they never had the verdict.
 * @type {(plan: Plan, planned: Fields, versions: SignedRecord[]) => void}
 */
function checkCause({ wish, entries }, planned, versions) {
  const number = CAUSES.indexOf(wish.verdict?.cause ?? "") + 1;
  const stated = new Map(/** @type {[number, unknown][]} */ (
    [[1, number], [2, wish.text]]));
  const isPublic = versions.some(({ id }) =>
    entries.get(id)?.state.is_waiting === false);

  if (!planned[CHANGE]) expect(!number || !isPublic);
  else if (wish.verdict?.cause) expect(isSame(planned[CHANGE], stated));
  else {
    expect(versions.some((it) =>
      isSame(fieldsOf(it)[CHANGE], planned[CHANGE])));
  }
}

/** @type {Check} */
export async function checkVerdict(plan, verdict) {
  const { verdict: change } = plan.wish;
  const [claim] = named(verdict, on);
  const old = await plan.named(verdict, supersedes);
  const planned = fieldsOf(verdict);

  expect(change);
  const { from, isEdit } = change;
  const later =
    old.filter((it) => from && named(it, supersedes).includes(from.id));
  const fields = { ...change.fields, ...await addedFields(plan, planned, old) };

  expect(hasOnly(verdict, on, cites, supersedes, restsOn, minorEditOf));
  if (claim !== plan.id && !plan.has(claim)) {
    const wording = (await laterWordings(plan, plan.id))
      .find(({ id }) => id === claim);

    expect(isEdit && wording);
    checkSeen(plan.member, wording);
  }
  checkReplaced(plan, old);
  await checkMinorMark(plan, verdict);
  await checkEvidence(plan, verdict, later);
  if (isEdit) {
    checkCause(plan, planned, [from ?? [], later].flat());
    fields[CHANGE] = planned[CHANGE];
  }
  checkFields(plan, planned, { fields, from }, later);
}
