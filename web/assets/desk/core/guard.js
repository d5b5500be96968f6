// SPDX-License-Identifier: Apache-2.0
//
// Holds a node's plan against what the member has asked for and has seen, so
// that a node gains no power over a key. It knows no rule for writing. It only
// asks of each field and each reference where it comes from.

import { KIND, RELATION, kindName } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkReleases, checkSeen } from "./bundle.js";
import { fieldsOf } from "./drafts.js";
import { expect } from "./error.js";
import { APPLIED, checkApplied, checkNothingLost } from "./guard-again.js";
import { checkKeptHour, isCancellation } from "./guard-drafts.js";
import { checkFallen } from "./guard-fallen.js";
import {
  CAUSES, CHANGE, checkClaim, checkSource, checkVerdict,
} from "./guard-fields.js";
import { checkMarks } from "./guard-marks.js";
import {
  checkDiscardedNotice, checkPageNotice, isOwnNotice,
} from "./guard-notice.js";
import { splitByCheck } from "./guard-speaker.js";
import { checkKept, checkTakedown } from "./guard-takedown.js";
import { checkReach, checkWithdrawn } from "./guard-withdrawal.js";
import { holds } from "./holding.js";
import { hex } from "./input.js";
import { Plan, hasOnly, isEqual } from "./planned.js";
import { endsOf } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Draft, Fields } from "./drafts.js" */
/** @import { Batch } from "./log.js" */
/**
 * What the member has asked for. Whatever it doesn't name is refused.
 * @typedef {object} Wish
 * @property {string} [id] The record that the act is on.
 * @property {Draft} [record] One record, exactly like this.
 * @property {Change} [claim]
 * @property {Change & Judgement} [verdict]
 * @property {Change[]} [sources]
 * @property {{fields: Fields, earlier: string[], basis?: string}} [notice]
 * @property {string[]} [parts] The texts of a claim's parts.
 * @property {string} [text] A note or a reason.
 * @property {boolean} [approves]
 * @property {boolean} [publishes]
 * @property {boolean} [finishes] It publishes, unless the desk holds verdicts.
 * @property {number} [at] The hour of the publication.
 * @property {boolean} [waits] Every record is a draft.
 * @property {string[]} [admits]
 * @property {{reach: string, erase: boolean, along: string[]}} [withdraws]
 * @property {string} [applies] The stale or overtaken edit that it replaces.
 * @property {{fallen: SignedRecord[], claim?: string}} [again] The fallen work
 *   that it signs again.
 * @property {"down" | "again"} [takes]
 * @property {import("./rehearsal.js").Answer[]} [answers]
 * @property {boolean} [showsPage] A trial of it shows the check's page.
 */
/**
 * Without a version to begin from, the fields are all that the record has.
 * @typedef {{fields: Fields, from?: SignedRecord}} Change
 * @typedef {{cites?: string[], basis?: string, supersedes?: string[],
 *   inherits?: number[], cause?: string, isEdit?: boolean}} Judgement
 * @typedef {(plan: Plan, record: SignedRecord) => Promise<void>} Check
 */

const { on, replaces, partOf, restsOn, editOf, releases, admits } = RELATION;
const EDITED = "The source was edited.";
const SHOWN_AGAIN = "Shown again.";

/** @type {(record: SignedRecord, ...texts: unknown[]) => boolean} */
const says = (record, ...texts) =>
  texts.some((text) => isEqual(fieldsOf(record), { 1: text }));

/** @type {(a: SignedRecord, b: SignedRecord) => boolean} */
const isTwin = (a, b) => a.kind === b.kind &&
  isEqual(fieldsOf(a), fieldsOf(b)) &&
  [on, restsOn, partOf, replaces, editOf, releases, admits]
    .every((relation) => `${named(a, relation)}` === `${named(b, relation)}`);

/** @type {(plan: Plan, record: SignedRecord) => number} Itself included. */
const countTwins = ({ records }, record) =>
  records.filter((it) => isTwin(it, record)).length;

/**
 * Whether a record is planned, and may be the next version of another.
 * @type {(plan: Plan, id: string, oldId: string) => boolean}
 */
const mayFollow = ({ all }, id, oldId) => all.some((it) =>
  it.id === id &&
  (it.kind !== KIND.source || named(it, editOf).includes(oldId)));

/**
 * Whether a link or trace repeats one of the desk's for a new version.
 * @type {(plan: Plan, record: SignedRecord, all: SignedRecord[]) => boolean}
 */
const isCopy = (plan, record, all) =>
  countTwins(plan, record) <= all.filter((old) =>
    isEqual(fieldsOf(old), fieldsOf(record)) && !isTwin(old, record) &&
    hasOnly(record, ...old.about.map(({ relation }) => Number(relation))) &&
    [on, restsOn, partOf, replaces].every((relation) => {
      const [now, then] = [record, old].map((it) => named(it, relation));

      return `${now}` === `${then}` ||
        (then.length === 1 && now.length === 1 &&
          mayFollow(plan, now[0], then[0]));
    })).length;

/**
 * The note is for the readers of a published wording, unless a verdict has it.
 * @type {Check}
 */
async function checkRewording(plan, link) {
  const { text, verdict } = plan.wish;
  const [next, old] = await plan.find(endsOf(link));
  const isTold = plan.records.some((it) =>
    it.kind === KIND.verdict && fieldsOf(it)[CHANGE]);
  const hasNote = !plan.waits(old.id) && !isTold &&
    (!verdict?.isEdit || CAUSES.includes(verdict.cause ?? ""));
  const isUndone = verdict?.isEdit && isEqual(fieldsOf(next), fieldsOf(old));

  expect(hasOnly(link, on, replaces) && plan.has(next.id));
  expect(named(link, replaces).length === 1 && countTwins(plan, link) === 1);
  expect(says(link, hasNote ? text : undefined) ||
    (isUndone && says(link, undefined)));
}

/** @type {Check} */
async function checkLink(plan, link) {
  const { wish } = plan;
  const [from] = named(link, on);
  const [older] = named(link, replaces);
  const isNew = link.about.some(({ id }) => plan.has(id));

  expect(isNew && (wish.claim ?? wish.parts));
  if (wish.parts) {
    expect(hasOnly(link, on, partOf) && plan.has(from));
    expect(`${named(link, partOf)}` === plan.id && says(link, undefined));
    expect(countTwins(plan, link) === 1);
  } else if (!older || !(await plan.wordings()).has(older)) {
    expect(isCopy(plan, link, await plan.links()));
  } else {
    await checkRewording(plan, link);
  }
}

/** @type {Check} */
async function checkTrace(plan, trace) {
  expect(plan.wish.sources && trace.about.some(({ id }) => plan.has(id)));
  const earlier = plan.records.slice(0, plan.records.indexOf(trace));

  expect(isCopy(plan, trace, [...await plan.traces(), ...earlier]));
}

/** @type {Check} */
async function checkApproval(plan, approval) {
  const [verdict] = await plan.named(approval, on);
  const [claim] = named(verdict, on);

  expect(plan.wish.approves && hasOnly(approval, on));
  expect(says(approval, plan.wish.text));
  expect(verdict.id === plan.id || (await plan.withParts()).has(claim));
  checkSeen(plan.member, verdict);
}

/** @type {Check} */
async function checkPublish(plan, record) {
  const { publishes, admits: late = [] } = plan.wish;

  expect(says(record, undefined));
  expect(hasOnly(record, publishes ? releases : admits));
  expect(named(record, publishes ? releases : admits).length > 0);
  expect(named(record, admits).every((id) => late.map(hex).includes(id)));
}

/** @type {Check} */
async function checkRetraction(plan, retraction) {
  if (plan.wish.withdraws) return checkWithdrawn(plan, retraction);
  if (plan.wish.notice) return checkDiscardedNotice(plan, retraction);
  const [old] = await plan.named(retraction, on);

  if (plan.wish.applies && says(retraction, APPLIED)) {
    return checkApplied(plan, retraction);
  }
  expect(hasOnly(retraction, on));
  if (plan.wish.takes === "again") {
    const undone = plan.records.flatMap((record) => named(record, on));

    expect(says(retraction, SHOWN_AGAIN) && old.kind === KIND.takedown);
    if (named(old, RELATION.belongsTo).length > 0 &&
      isOwnNotice(plan, (await plan.named(old, on))[0])) return;
    expect([old.id, ...named(old, on)].includes(plan.id) ||
      named(old, RELATION.belongsTo).some((id) => undone.includes(id)) ||
      (await plan.chain()).takedowns.some(
        (/** @type {{id: string}} */ { id }) => hex(id) === old.id));
    return;
  }
  // An earlier version of a source, or one of its traces.
  const versions = [...plan.records, ...await plan.released()];
  const edited = versions.flatMap((version) => named(version, editOf));
  const ends = old.kind === KIND.carry ? old.about : [old];

  expect(says(retraction, EDITED, plan.wish.text ?? EDITED));
  expect(ends.some(({ id }) => edited.includes(id)));
}

/** @type {Record<string, Check | undefined>} */
const CHECKS = {
  claim: checkClaim,
  source: checkSource,
  verdict: checkVerdict,
  link: checkLink,
  carry: checkTrace,
  endorse: checkApproval,
  publish: checkPublish,
  retract: checkRetraction,
  takedown: checkTakedown,
  note: checkKept,
  "page-notice": checkPageNotice,
};

/** @type {(plan: Plan, wanted: Draft) => void} */
function checkExact(plan, { kind, body, about }) {
  const records = plan.records.filter((it) => it.kind !== KIND.publish);
  const [record] = records;
  const relations = [...new Set(about.map(([relation]) => relation))];

  expect(records.length === 1 && record.kind === kind);
  expect(isEqual(fieldsOf(record), body) && hasOnly(record, ...relations));
  for (const relation of relations) {
    const ids = about.flatMap(([r, id]) => (r === relation ? id : []));

    expect(`${named(record, relation)}` === `${[...new Set(ids)].sort()}`);
  }
}

/**
 * A schedule is on the check that it publishes.
 * @type {(plan: Plan, id: string | undefined) => Promise<void>}
 */
async function checkSchedule(plan, id) {
  const checks = [...await plan.find([plan.id]), ...await plan.released()]
    .flatMap((record) => [record.id, ...named(record, on)]);

  expect(id && checks.includes(hex(id)));
}

/**
 * Gives the other records of a plan.
 * @type {(batch: Batch, whole: Plan) => Promise<SignedRecord[]>}
 */
async function checkCancellations(batch, whole) {
  const rest = [];

  for (const record of whole.records) {
    if (await isCancellation(whole, record)) {
      expect(countTwins(whole, record) === 1);
      await checkMarks(batch, whole, record);
    } else {
      rest.push(record);
    }
  }
  return rest;
}

/**
 * An edit may have an hour that the member has not named.
 * @type {(whole: Plan, at?: number) => Promise<Wish>}
 */
async function withKeptHour(whole, at) {
  const { wish } = whole;

  if (at === undefined || wish.at !== undefined) return wish;
  expect(wish.claim ?? wish.verdict);
  await checkKeptHour(whole, at);
  return { ...wish, at, publishes: true };
}

/** @type {(batch: Batch, plan: Plan) => Promise<void>} */
async function checkRecords(batch, plan) {
  const { records, wish } = plan;
  /** @param {number} kind */
  const count = (kind) => records.filter((it) => it.kind === kind).length;

  plan.choices = batch.choices;
  expect(count(KIND.claim) <= (wish.parts?.length ?? 1));
  expect(count(KIND.verdict) <= 1);
  if (wish.again) return checkFallen(plan, wish.again);
  for (const record of records) {
    const check = CHECKS[kindName(record.kind)];
    const mayBeCopy = record.kind === KIND.link || record.kind === KIND.carry;

    expect(named(record, on).length <= 1);
    expect(mayBeCopy || countTwins(plan, record) === 1);
    if (wish.record && check !== checkPublish) checkExact(plan, wish.record);
    else if (check) await check(plan, record);
    else expect(false);
    await checkMarks(batch, plan, record);
  }
  if (wish.withdraws) await checkReach(plan);
  if (wish.applies) await checkNothingLost(plan);
  await checkReleases(plan);
}

/**
 * Throws "node-lies", or "changed" if a plan has words that the member hasn't
 * seen.
 * @param {Batch} batch
 * @param {SignedRecord[]} all
 * @param {Wish} asked
 * @param {{id: string, scheduled_on?: string, at?: number}} outcome
 */
export async function checkPlan(batch, all, asked, outcome) {
  const publishes = asked.publishes || (asked.finishes && !holds(batch));
  const whole = new Plan(batch.member, all, { ...asked, publishes });
  const records = await checkCancellations(batch, whole);
  const wish = await withKeptHour(whole, outcome.at);
  const plans = await splitByCheck(new Plan(batch.member, records, wish));
  const own = plans[plans.length - 1];

  expect(own.has(hex(outcome.id)));
  for (const plan of plans) await checkRecords(batch, plan);
  if (wish.at !== undefined) await checkSchedule(own, outcome.scheduled_on);
}
