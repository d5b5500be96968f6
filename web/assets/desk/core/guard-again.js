// SPDX-License-Identifier: Apache-2.0
//
// Checks what is special in a plan that applies an overtaken edit again
// (guard.js). Its wording and verdict are checked like any edit's.

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { fieldsOf } from "./drafts.js";
import { expect } from "./error.js";
import { isBarred, isOfEdit } from "./guard-drafts.js";
import { CHANGE } from "./guard-fields.js";
import { hex } from "./input.js";
import { hasOnly, isEqual } from "./planned.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Change } from "./guard.js" */
/** @import { Plan } from "./planned.js" */

const { on, saw, stillReplaces, supersedes } = RELATION;
export const APPLIED = "It was applied again to the newer version.";

/**
 * Whether a version is one of the overtaken edits that led to another.
 * @type {(plan: Plan, edit: SignedRecord, id: string) => boolean}
 */
export const isOfRow = (plan, edit, id) =>
  named(edit, supersedes).includes(id) &&
  plan.entries.get(id)?.version?.state === "overtaken";

/** @type {(plan: Plan, retraction: SignedRecord) => Promise<void>} */
export async function checkApplied(plan, retraction) {
  const [edit] = await plan.find([hex(plan.wish.applies ?? "")]);
  const [old] = await plan.named(retraction, on);

  expect(old.id === edit.id || await isOfEdit(plan, edit.id, old.id) ||
    (isOfRow(plan, edit, old.id) && old.id !== plan.wish.verdict?.from?.id));
  expect(isEqual(fieldsOf(retraction), { 1: APPLIED }));
  expect(hasOnly(retraction, on, saw, stillReplaces));
  expect(named(retraction, stillReplaces).every((id) => id === old.id));
  for (const version of await plan.named(retraction, saw)) {
    expect([version.id, ...named(version, supersedes)].includes(old.id));
  }
}

/** @type {(record: SignedRecord, change?: Change) => boolean} */
function hasChange(record, { fields, from } = { fields: {} }) {
  const [now, before] = [fieldsOf(record), from ? fieldsOf(from) : {}];

  return Object.keys({ ...before, ...fields }).map(Number)
    .filter((key) => record.kind !== KIND.verdict || key !== CHANGE)
    .every((key) => [before, now]
      .some((it) => isEqual({ 1: it[key] }, { 1: fields[key] }) ||
        isBarred(it[key], fields[key])));
}

/**
 * A plan that only discards the edit needs a check that has its changes.
 * @param {Plan} plan
 */
export async function checkNothingLost(plan) {
  const [edit] = await plan.find([hex(plan.wish.applies ?? "")]);

  if (plan.records.some(({ kind }) => kind === edit.kind)) return;
  const [wording] = await plan.find([hex((await plan.chain()).current)]);
  const verdicts = plan.own(await plan.openVerdicts());

  expect(plan.records.every(({ kind }) => kind === KIND.retract));
  expect(hasChange(wording, plan.wish.claim));
  expect(Object.keys(plan.wish.verdict?.fields ?? {}).length === 0 ||
    verdicts.some((it) => hasChange(it, plan.wish.verdict)));
}
