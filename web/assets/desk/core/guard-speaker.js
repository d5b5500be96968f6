// SPDX-License-Identifier: Apache-2.0
//
// A plan that gives a claim another speaker may begin with the same correction
// for its parts. Each is checked as an edit of its own (guard.js), in which the
// member has typed only the speaker and the note.

import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { CLAIM_FIELDS, fieldsOf } from "./drafts.js";
import { expect } from "./error.js";
import { isPart } from "./guard-takedown.js";
import { hex } from "./input.js";
import { Plan } from "./planned.js";
import { chain } from "./views.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Wish } from "./guard.js" */

const { replaces, supersedes } = RELATION;
const [SPEAKER] = CLAIM_FIELDS.speaker;

/** @param {SignedRecord} record */
const isClaim = ({ kind }) => kind === KIND.claim;

/**
 * Takes out the first wording, and the records that follow from it.
 * @param {SignedRecord[]} records
 */
function takeFirstEdit(records) {
  const edit = records.splice(0, 1);

  while (records[0]?.about.some(({ id }) => edit.some((it) => it.id === id))) {
    edit.push(...records.splice(0, 1));
  }
  return edit;
}

/**
 * Whether a claim is a part with the old speaker that the member doesn't keep.
 * @type {(whole: Plan, part: SignedRecord) => Promise<boolean>}
 */
async function isDue(whole, part) {
  const { current, last_published: published } = await whole.chain();
  const old = await whole.find([current, published ?? current].map(hex));
  const wordings = await whole.wordings(part.id);

  return !whole.keeps("speaker", ...wordings) && await isPart(whole, part.id) &&
    old.some((it) => fieldsOf(it)[SPEAKER] === fieldsOf(part)[SPEAKER]);
}

/** @type {(whole: Plan, edit: SignedRecord[]) => Promise<Wish["verdict"]>} */
async function sameVerdict(whole, edit) {
  const old = await whole.find(edit.flatMap((it) => named(it, supersedes)));
  const from =
    old.find(({ id }) => !old.some((it) => named(it, supersedes).includes(id)));
  const [basis] = from ? named(from, RELATION.restsOn) : [];

  return {
    ...{ from, isEdit: true, fields: from ? fieldsOf(from) : {} },
    basis: basis && formatId("record", basis),
  };
}

/** @type {(whole: Plan, edit: SignedRecord[]) => Promise<Plan>} */
async function partPlan(whole, edit) {
  const { claim, verdict, text, publishes, at } = whole.wish;
  const [from] = await whole.find(edit.flatMap((it) => named(it, replaces)));

  expect(claim && isClaim(edit[0]) && from && await isDue(whole, from));
  const id = formatId("claim", from.id);
  const { last_published: isRead } = await whole.chain(from.id);
  const fields = { ...fieldsOf(from), [SPEAKER]: claim.fields[SPEAKER] };
  // The member has not read the part, so nothing that waits there may go out.
  const member = { ...whole.member, seen: new Set(), hours: new Map() };
  const goesOut = publishes && at === undefined;

  await chain(member, id);
  const plan = new Plan(member, edit, {
    ...{ id, claim: { from, fields }, publishes: goesOut },
    ...isRead && { text },
    ...(verdict || !isRead) && {
      verdict: {
        fields: {},
        ...await sameVerdict(whole, edit),
        ...isRead && { cause: verdict?.cause },
      },
    },
  }, whole.all);
  const old = edit.flatMap((it) =>
    [replaces, supersedes].flatMap((relation) => named(it, relation)));
  const released = await plan.released();

  expect(released.every((it) => plan.has(it.id)));
  expect(released.length === 0 || old.every((it) => !whole.waits(it)));
  return plan;
}

/**
 * Gives a plan for each part, and last one for the act's own claim.
 * @type {(whole: Plan) => Promise<Plan[]>}
 */
export async function splitByCheck(whole) {
  const { member, wish, all } = whole;
  const rest = [...whole.records];
  const plans = [];

  while (wish.claim && !wish.applies && rest.filter(isClaim).length > 1) {
    plans.push(await partPlan(whole, takeFirstEdit(rest)));
  }
  return [...plans, new Plan(member, rest, wish, all)];
}
