// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned claim, source or verdict (guard.js). A field is what the
// member typed. One that they left alone is the newest version's, which they
// have seen.

import { toHex } from "../../verify/bytes.js";
import { KIND, RATINGS, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkSeen } from "./bundle.js";
import { VERDICT_FIELDS, fieldsOf } from "./drafts.js";
import { expect, need } from "./error.js";
import { recordOf } from "./evidence.js";
import { waits } from "./holding.js";
import {
  isApplied, isBarred, isKeptFrom, missedBlackout,
} from "./guard-drafts.js";
import { hex } from "./input.js";
import { hasOnly, isEqual } from "./planned.js";
import { endsOf, isLive, ownParts, sameBranch } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Fields } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Change, Check } from "./guard.js" */
/** @import { Plan } from "./planned.js" */

const { on, capture, cites, supersedes, restsOn, editOf, minorEditOf, saw } =
  RELATION;
const [RATING, LABEL, PUBLISHED] = [1, 2, 6];
const [HEADLINE] = VERDICT_FIELDS.headline;
const [TOPICS, PLACES] = [5, 6];
// A verdict has no room to name many more that wait.
const OPEN_MAX = 16;
export const CHANGE = 7;
export const CAUSES = ["error", "new-facts"];

/** @type {(a: unknown, b: unknown) => boolean} */
const isSame = (a, b) => isEqual({ 1: a }, { 1: b });

/**
 * @param {Plan} plan
 * @param {Fields} planned
 * @param {Change} change
 * @param {SignedRecord[]} newest The version to which the change is applied, or
 *   those that it may be. Without one, that is the member's.
 * @param {number[]} settled Keys that were checked otherwise.
 */
function checkFields(plan, planned, { fields, from }, newest, settled = []) {
  const before = from && fieldsOf(from);
  const all = Object.assign({}, fields, planned, ...newest.map(fieldsOf));
  /**
   * A draft that is applied again gets the bars of a black-out.
   * @type {(value: unknown, asked: unknown) => boolean}
   */
  const isAsAsked = (value, asked) => isSame(value, asked) ||
    (missedBlackout(plan) && isBarred(value, asked));

  for (const key of Object.keys(all).map(Number)) {
    const givers = [fields, before, ...newest.map(fieldsOf)];

    if (settled.includes(key)) continue;
    if (from && missedBlackout(plan) &&
      isKeptFrom(from, key, planned[key], givers.map((it) => it?.[key]))) {
      continue;
    }
    if (newest.length === 0 || !isAsAsked(before?.[key], fields[key])) {
      expect(isAsAsked(planned[key], fields[key]));
      continue;
    }
    const giver = newest.find((it) => isSame(fieldsOf(it)[key], planned[key]));

    expect(giver);
    if (!isAsAsked(planned[key], fields[key])) checkSeen(plan.member, giver);
  }
}

/** @type {(record: SignedRecord, places: Map<unknown, any>[]) => void} */
function checkCaptures(record, places) {
  const quoted = places.flatMap((place) => place.get(2) ?? []).map(toHex);

  expect(named(record, capture).every((id) => quoted.includes(id)));
}

/**
 * The wording that has taken the place of the act's, if one has. If the edit
 * may leave that alone, the published one follows.
 * @type {(plan: Plan) => Promise<SignedRecord[]>}
 */
async function newestWording(plan) {
  const chain = await plan.chain();
  /** @type {string[][]} */
  const links = chain.rewordings.map(recordOf).map(endsOf);
  const current = hex(chain.current);

  if (!plan.isOwn(plan.id)) return [];
  const [wording] = await plan.find([current]);
  const published = chain.last_published && plan.mayLeave(current)
    ? await plan.find([hex(chain.last_published)])
    : [];

  if (current === plan.id && published.length === 0) return [];
  expect(current === plan.id || links.some(([next]) => next === current));
  return [wording, ...published];
}

/** @type {(plan: Plan) => Promise<Json[]>} The verdicts that it can replace. */
async function openOnBranch(plan) {
  const chain = await plan.chain();
  // Another desk's draft is no wording of a check.
  const drafts = [...chain.joined].map(({ claim }) => claim.record)
    .filter((it) => waits(it) && it.speaker?.team !== plan.member.me.team)
    .map(({ id }) => hex(id));
  const branch = sameBranch(chain).filter((id) => !drafts.includes(id));

  return (await plan.openVerdicts())
    .filter(({ record }) => branch.includes(named(recordOf(record), on)[0]));
}

/** @param {Json} verdict Of a chain. */
const isOut = (verdict) => verdict.is_published && !waits(verdict.record);

/** @param {Json} verdict Whether it is a draft, or readers get it. */
const isLatest = (verdict) =>
  !isOut(verdict) || verdict.joint_part || !verdict.rating;

/** @param {Json} verdict Whether readers have it as the desk's rating. */
const isRating = (verdict) =>
  isOut(verdict) && isLatest(verdict) && verdict.rating;

/** @param {Plan} plan */
const isRated = async (plan) => (await openOnBranch(plan)).some(isRating);

/**
 * Whether a wording or verdict says what the one that it mends says, but for
 * the claim's topics and places.
 * @type {(plan: Plan, record: SignedRecord) => Promise<boolean>}
 */
async function addsOnlyDetails(plan, record) {
  const [old] = await plan.named(record, minorEditOf);
  /** @type {(a: SignedRecord, b: SignedRecord, free: Fields) => boolean} */
  const areEqualBut = (a, b, free) =>
    isEqual({ ...fieldsOf(a), ...free }, { ...fieldsOf(b), ...free });
  const details = { [TOPICS]: undefined, [PLACES]: undefined };

  if (record.kind === KIND.claim) return areEqualBut(record, old, details);
  const [[now], [then]] =
    await Promise.all([record, old].map((it) => plan.named(it, on)));

  return areEqualBut(record, old, { [CHANGE]: undefined }) &&
    areEqualBut(now, then, details);
}

/**
 * The draft whose author gets the credit is one that the edit replaces.
 * @type {(plan: Plan, verdict: SignedRecord) => void}
 */
function checkDrafter(plan, verdict) {
  const drafts = named(verdict, editOf);

  expect(drafts.length <= (plan.wish.verdict?.isEdit ? 1 : 0));
  expect(drafts.every((id) =>
    named(verdict, supersedes).includes(id) && plan.waits(id)));
}

/**
 * A minor edit names the version that readers have.
 * @type {(plan: Plan, record: SignedRecord, old: SignedRecord[]) =>
 *   Promise<void>}
 */
async function checkMinorMark(plan, record, old) {
  const { cause, isEdit } = plan.wish.verdict ?? {};
  const mended = named(record, minorEditOf);
  const published = old.filter(({ id }) => plan.isOwn(id) && !plan.waits(id));

  if (mended.length === 0 && cause !== "minor") return;
  if (mended.length === 0) {
    expect(record.kind === KIND.verdict
      ? !await isRated(plan)
      : published.every((it) => isEqual(fieldsOf(it), fieldsOf(record))));
    return;
  }
  // Without a cause, an edit of a waiting edit keeps what that one says.
  const waiting = (await plan.openVerdicts()).filter((it) => !isOut(it));
  const wasMinor =
    plan.own(waiting).some((it) => named(it, minorEditOf).length > 0);

  expect(isEdit || record.kind === KIND.claim);
  expect(published.some(({ id }) => id === `${mended}`));
  expect(cause
    ? cause === "minor"
    : (isEdit && wasMinor) || await addsOnlyDetails(plan, record));
}

/** @type {Check} */
export async function checkClaim(plan, claim) {
  const { parts, claim: change } = plan.wish;
  const planned = fieldsOf(claim);
  const replaced = plan.records.flatMap((it) => named(it, RELATION.replaces));

  expect(hasOnly(claim, capture, minorEditOf));
  checkCaptures(claim, /** @type {any} */ (planned[6] ?? []));
  await checkMinorMark(plan, claim, await plan.find(replaced));
  if (parts) {
    const [whole] = await plan.find([plan.id]);

    expect(parts.some((text) =>
      isEqual(planned, { ...fieldsOf(whole), 1: text, 6: undefined })));
    return;
  }
  expect(change);
  checkFields(
    plan, planned, change, change.from ? await newestWording(plan) : []);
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
 * It replaces the verdicts that were named, or else those of the check, which
 * were seen. Any other is an earlier version of such a one.
 * @type {(plan: Plan, old: SignedRecord[]) => Promise<void>}
 */
async function checkReplaced(plan, old) {
  const given = plan.wish.verdict?.supersedes?.map(hex);
  const behind = old.flatMap((record) => named(record, supersedes));
  const chain = await plan.chain();
  const claims = [chain, ...chain.joined].map((it) => hex(it.claim.record.id));
  const open = plan.own(await openOnBranch(plan)).map(({ id }) => id);
  const wanted = given ?? (open.length > OPEN_MAX ? [] : open);

  expect(wanted.every((id) => old.some((it) => it.id === id)));
  for (const record of old.filter(({ id }) => !behind.includes(id))) {
    if (given) expect(given.includes(record.id));
    else expect(claims.includes(named(record, on)[0]));
    if (!given && record.body) checkSeen(plan.member, record);
  }
}

/**
 * The sources that a colleague has cited since the member's version, as far as
 * they can be read and have no newer version. An edit keeps them.
 * @type {(plan: Plan, from: SignedRecord, later: SignedRecord) =>
 *   Promise<string[]>}
 */
async function citedSince(plan, from, later) {
  const sources = ownParts(await plan.chain()).flatMap((part) => part.sources)
    .filter((it) => it.stance && isLive(it)).map((it) => recordOf(it.record));
  const old =
    [...named(from, cites), ...sources.flatMap((it) => named(it, editOf))];

  return named(later, cites)
    .filter((id) => !old.includes(id) && sources.some((it) => it.id === id));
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
  const added =
    from && later.length === 1 ? await citedSince(plan, from, later[0]) : [];

  for (const source of await plan.find([...asked, ...added])) {
    if (covered.includes(source.id)) continue;
    const versions = [source, ...await earlierSources(plan, source)];
    /** @param {SignedRecord} it */
    const hasIt = (it) =>
      versions.some(({ id }) => named(it, cites).includes(id));
    const isAsked = versions.some(({ id }) => asked.includes(id));
    const isTakenOut = from && hasIt(from) && !(isAsked && later.every(hasIt));

    // The version that a stale draft had is signed anew.
    const isRenewed = plan.wish.applies && plan.mayLeave(source.id) &&
      named(source, editOf).length > 0;

    expect(isEdit &&
      (plan.entries.get(source.id).is_dropped || isTakenOut || isRenewed));
  }
  const basis = wanted.basis ? hex(wanted.basis) : "";
  const isKept = from && `${named(from, restsOn)}` === basis;
  const bases = isKept ? later.map((it) => `${named(it, restsOn)}`) : [basis];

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
 * Whether the label is none that the member typed, but fits the rating.
 * @type {(plan: Plan, planned: Fields, newest: SignedRecord[]) =>
 *   Promise<boolean>}
 */
async function isLabelFilled(plan, planned, newest) {
  const { fields = {}, from, isEdit } = plan.wish.verdict ?? {};
  const isKept = from && isSame(fieldsOf(from)[LABEL], fields[LABEL]);
  const rating = RATINGS[Number(planned[RATING]) - 1];
  // The old rating's word goes with it.
  const isFree = isKept
    ? newest.map(fieldsOf)
      .some((it) => !it[LABEL] || it[RATING] !== planned[RATING])
    : !fields[LABEL];

  if (!isFree) return false;
  if (!planned[LABEL]) return true;
  if (!await isOwnWord(plan, planned)) return false;
  need(!isEdit || plan.member.seen.has(`${rating}: ${planned[LABEL]}`),
    "changed", "The desk's words have changed.");
  return true;
}

/**
 * The keys of the fields that a planner has filled in.
 * @type {(plan: Plan, planned: Fields, old: SignedRecord[]) =>
 *   Promise<number[]>}
 */
async function filledKeys(plan, planned, old) {
  const { fields, inherits = [], isEdit, cause } = plan.wish.verdict ?? {};
  const alike =
    old.map(fieldsOf).filter((it) => it[RATING] === planned[RATING]);
  const keys = inherits.filter((key) =>
    alike.some((it) => isSame(it[key], planned[key])));
  // A verdict that is only carried over states the day of its publication.
  const isDated = isEdit && !cause && !fields?.[PUBLISHED] &&
    planned[PUBLISHED] && (await plan.ownVerdicts())
    .some((it) => it.public_since?.slice(0, 10) === planned[PUBLISHED]);
  const isDropped = !planned[HEADLINE] &&
    plan.keeps("headline", ...old.map(({ id }) => id)) === false;

  return [...keys, ...isEdit ? [CHANGE] : [], ...isDated ? [PUBLISHED] : [],
    ...isDropped ? [HEADLINE] : []];
}

/**
 * While the rating stays, a verdict loses no field that was left out.
 * @type {(plan: Plan, planned: Fields, old: SignedRecord[]) => Promise<void>}
 */
async function checkKept(plan, planned, old) {
  const newestFirst = (await plan.openVerdicts()).filter(isLatest).filter(isOut)
    .sort((a, b) => b.record.lsn - a.record.lsn);
  const before = plan.own(newestFirst)
    .filter(({ id }) => old.some((it) => it.id === id)).map(fieldsOf)
    .find((it) => it[RATING] === planned[RATING]);

  expect((plan.wish.verdict?.inherits ?? [])
    .every((key) => planned[key] || !before?.[key]));
}

/**
 * What has come of the member's version; or else the verdicts that are left.
 * @type {(plan: Plan, from: SignedRecord) => Promise<SignedRecord[]>}
 */
async function newestVerdicts(plan, from) {
  const open = await openOnBranch(plan);
  const behind = plan.own(open).flatMap((it) => named(it, supersedes));
  const heads =
    plan.own(open.filter(isLatest)).filter(({ id }) => !behind.includes(id));
  const later = heads.filter((it) =>
    it.id === from.id || named(it, supersedes).includes(from.id));

  const taken = plan.records.flatMap((it) => named(it, supersedes));
  const retracted = plan.own(plan.wish.applies ? await plan.ownVerdicts() : [])
    .filter((it) => taken.includes(it.id) && it.body &&
      named(it, supersedes).includes(from.id));

  // A verdict that is carried on is not on one of the check's own wordings.
  return [later, heads, retracted].find((some) => some.length > 0) ?? [from];
}

/**
 * An edit tells readers why, unless they never had the verdict. Without a cause
 * of its own, it keeps that of the newest version, if that waits.
 * @type {(plan: Plan, planned: Fields, versions: SignedRecord[],
 *   old: SignedRecord[]) => Promise<void>}
 */
async function checkCause(plan, planned, versions, old) {
  const { wish } = plan;
  const number = CAUSES.indexOf(wish.verdict?.cause ?? "") + 1;
  const stated = new Map(/** @type {[number, unknown][]} */ (
    [[1, number], [2, wish.text]]));
  const open = await plan.openVerdicts();
  const waiting = plan.own(open.filter((it) => !isOut(it)));
  const isKept = !wish.verdict?.cause && versions.length > 0 &&
    versions.every(({ id }) =>
      waiting.some((it) => it.id === id && fieldsOf(it)[CHANGE]));
  const replaced = [...versions, ...old]
    .flatMap((it) => [it.id, ...named(it, supersedes)]);
  const wasRead = plan.own(open.filter(isRating))
    .some(({ id }) => replaced.includes(id));

  if (!planned[CHANGE]) expect(!(number || isKept) || !wasRead);
  else if (wish.verdict?.cause) {
    const note = /** @type {any} */ (planned[CHANGE]).get?.(2);

    if (missedBlackout(plan) && isBarred(note, wish.text)) stated.set(2, note);
    expect(isSame(planned[CHANGE], stated));
  } else {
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

  const open = plan.own((await plan.openVerdicts()).filter(isLatest));

  // A correction also names the last version that was taken back.
  need(!isEdit || from || old.every(({ id }) => isApplied(plan, id)) ||
    (open.length === 0 && planned[CHANGE]),
  "changed", "The check has got a verdict. Read it again.");
  const newest = from ? await newestVerdicts(plan, from) : [];
  const settled = await filledKeys(plan, planned, old);

  expect(hasOnly(
    verdict, on, cites, supersedes, restsOn, minorEditOf, saw, editOf));
  expect(named(verdict, saw).every((id) => old.some((it) => it.id === id)));
  checkDrafter(plan, verdict);
  if (!plan.has(claim)) {
    const wordings = isEdit ? await newestWording(plan) : [];
    const wording = wordings.find(({ id }) => id === claim);

    expect(wording ?? (wordings.length === 0 && claim === plan.id));
    if (wording) checkSeen(plan.member, wording);
  }
  await checkReplaced(plan, old);
  await checkKept(plan, planned, old);
  await checkMinorMark(plan, verdict, old);
  await checkEvidence(plan, verdict, newest);
  if (isEdit) await checkCause(plan, planned, newest, old);
  if (await isLabelFilled(plan, planned, newest)) settled.push(LABEL);
  else if (from && isSame(fieldsOf(from)[LABEL], change.fields[LABEL])) {
    expect(newest.some((it) => fieldsOf(it)[RATING] === planned[RATING]));
  }
  checkFields(plan, planned, change, newest, settled);
}
