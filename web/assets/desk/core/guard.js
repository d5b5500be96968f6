// SPDX-License-Identifier: Apache-2.0
//
// Holds a node's plan against what the member has asked for and has seen, so
// that a node gains no power over a key. It knows no rule for writing. It only
// asks of each field and each reference where it comes from.

import { fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION, kindName } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkReleases, checkSeen } from "./bundle.js";
import { fieldsOf } from "./drafts.js";
import { expect } from "./error.js";
import { checkClaim, checkSource, checkVerdict } from "./guard-fields.js";
import { holds } from "./holding.js";
import { hex } from "./input.js";
import { readGrant } from "./member.js";
import { Plan, hasOnly, isDraft, isEqual } from "./planned.js";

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
 * @property {string[]} [parts] The texts of a claim's parts.
 * @property {string} [text] A note or a reason.
 * @property {boolean} [approves]
 * @property {boolean} [publishes]
 * @property {boolean} [waits] Every record is a draft.
 * @property {string[]} [admits]
 * @property {{reach: string, erase: boolean, along: string[]}} [withdraws]
 * @property {"down" | "again"} [takes]
 * @property {boolean} [showsPage] A trial of it shows the check's page.
 */
/**
 * Without a version to begin from, the fields are all that the record has.
 * @typedef {{fields: Fields, from?: SignedRecord}} Change
 * @typedef {{cites?: string[], basis?: string, supersedes?: string[],
 *   inherits?: number[], cause?: string, isEdit?: boolean}} Judgement
 * @typedef {(plan: Plan, record: SignedRecord) => Promise<void>} Check
 */

const { on, replaces, partOf, restsOn, editOf, erases } = RELATION;
const PARTS = [KIND.claim, KIND.source, KIND.verdict];
const REPLACED = "A later verdict has replaced it.";
const EDITED = "The source was edited.";
const SHOWN_AGAIN = "Shown again.";

/** @type {(record: SignedRecord, ...texts: unknown[]) => boolean} */
const says = (record, ...texts) =>
  texts.some((text) => isEqual(fieldsOf(record), { 1: text }));

/**
 * Whether a link or trace repeats one of the desk's for a new version.
 * @type {(plan: Plan, record: SignedRecord, all: SignedRecord[]) => boolean}
 */
const isCopy = (plan, record, all) =>
  all.some((old) =>
    isEqual(fieldsOf(old), fieldsOf(record)) &&
    hasOnly(record, ...old.about.map(({ relation }) => Number(relation))) &&
    [on, restsOn, partOf, replaces].every((relation) => {
      const [now, then] = [record, old].map((it) => named(it, relation)[0]);

      return now === then || (Boolean(then) && plan.has(now));
    }));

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
  } else if (!older || !(await plan.wordings()).has(older)) {
    expect(isCopy(plan, link, await plan.links()));
  } else {
    expect(hasOnly(link, on, replaces) && plan.has(from));
    expect(says(link, wish.text, undefined));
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
  const { publishes, admits = [] } = plan.wish;

  expect(says(record, undefined));
  expect(hasOnly(record, publishes ? RELATION.releases : RELATION.admits));
  expect(named(record, RELATION.admits).every((id) =>
    admits.map(hex).includes(id)));
}

/**
 * The node proposes the parts, and the member sees them in the act's effect.
 * @type {(plan: Plan, retraction: SignedRecord, old: SignedRecord) =>
 *   Promise<void>}
 */
async function checkWithdrawal({ wish, id, member }, retraction, old) {
  const { reach, erase, along = [] } = wish.withdraws ?? {};
  const { 1: reason, 2: article, ...rest } = fieldsOf(retraction);
  const isRevived = reason === REPLACED && old.kind === KIND.verdict;
  const removals = reach === "parts"
    ? [RELATION.removes, RELATION.removesRating, RELATION.saw]
    : [];
  const { team } = await readGrant(
    member.call, formatId("record", old.auth), fromHex(old.key));

  expect(team === member.me.team && isEqual(rest, {}));
  expect(reach !== "alone" || [id, ...along.map(hex)].includes(old.id));
  expect(reason === wish.text || isRevived);
  expect(hasOnly(retraction, on, erases, RELATION.stillReplaces, ...removals));
  expect(`${named(retraction, erases)}` === (erase ? old.id : "") ||
    (isRevived && named(retraction, erases).length === 0));
  expect(erase || !article);
}

/** @type {Check} */
async function checkRetraction(plan, retraction) {
  const [old] = await plan.named(retraction, on);

  if (plan.wish.withdraws) return checkWithdrawal(plan, retraction, old);
  expect(hasOnly(retraction, on));
  if (plan.wish.takes === "again") {
    expect(says(retraction, SHOWN_AGAIN) && old.kind === KIND.takedown);
    expect([old.id, ...named(old, on)].includes(plan.id) ||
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

/** @type {Check} */
async function checkTakedown(plan, takedown) {
  const [id] = named(takedown, on);

  expect(plan.wish.takes === "down" && hasOnly(takedown, on));
  expect(says(takedown, undefined));
  expect(id === plan.id || (await plan.wordings()).has(id));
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
};

/** @type {(plan: Plan, wanted: Draft) => void} */
function checkExact({ records }, { kind, body, about }) {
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
 * Throws "node-lies", or "changed" if a plan has words that the member hasn't
 * seen. It may be empty if the member has said the same before.
 * @param {Batch} batch
 * @param {SignedRecord[]} records
 * @param {Wish} wish
 * @param {string} id Of the record that the member asked for.
 */
export async function checkPlan(batch, records, wish, id) {
  const plan = new Plan(batch.member, records, wish);
  /** @param {number} kind */
  const count = (kind) => records.filter((it) => it.kind === kind).length;

  expect(records.length === 0 || plan.has(hex(id)));
  expect(count(KIND.claim) <= (wish.parts?.length ?? 1));
  expect(count(KIND.verdict) <= 1);
  for (const record of records) {
    const isPart = PARTS.includes(Number(record.kind));
    const check = CHECKS[kindName(record.kind)];

    expect(named(record, on).length <= 1);
    expect(isDraft(record) || !(wish.waits || (isPart && holds(batch))));
    if (wish.record) checkExact(plan, wish.record);
    else if (check) await check(plan, record);
    else expect(false);
  }
  await checkReleases(plan);
}
