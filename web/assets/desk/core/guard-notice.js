// SPDX-License-Identifier: Apache-2.0
//
// Checks a planned notice about a page (guard.js). The browser can't tell which
// addresses are one page, so the notice corrects only those that the member saw
// beside the source.

import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkSeen } from "./bundle.js";
import { fieldsOf } from "./drafts.js";
import { expect, need } from "./error.js";
import { hex } from "./input.js";
import { hasOnly, isDraft, isEqual } from "./planned.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Fields } from "./drafts.js" */
/** @import { Check } from "./guard.js" */
/** @import { Plan } from "./planned.js" */

const [ADDRESS, EVENT] = [2, 3];
const GONE = 3;

/** @param {Fields} fields To be gone and to have moved are one matter. */
const matterOf = (fields) => Math.min(Number(fields[EVENT]), GONE);

/**
 * It may go with the last source of its page, which only the node can tell.
 * @type {(plan: Plan, record: SignedRecord) => boolean}
 */
export const isOwnNotice = (plan, { kind, id }) =>
  kind === KIND["page-notice"] && plan.isOwn(id);

/** @type {(plan: Plan, old: SignedRecord) => boolean} */
const isOnSameMatter = (plan, old) =>
  isOwnNotice(plan, old) &&
  matterOf(fieldsOf(old)) === matterOf(plan.wish.notice?.fields ?? {});

/** @type {Check} */
export async function checkPageNotice(plan, record) {
  const { notice } = plan.wish;

  expect(notice && isEqual(fieldsOf(record), notice.fields));
  const replaced = await plan.find([
    ...named(record, RELATION.editOf),
    ...plan.records.flatMap((it) => named(it, RELATION.on)),
  ]);
  const originals = notice.basis
    ? [hex(notice.basis)]
    : replaced.flatMap((old) => named(old, RELATION.restsOn));

  expect(hasOnly(record, RELATION.editOf, RELATION.restsOn));
  expect(named(record, RELATION.restsOn).every((id) => originals.includes(id)));
  expect(plan.member.me.may_publish || isDraft(record));
  expect(plan.records.filter((it) => it.kind === record.kind).length === 1);
  for (const old of await plan.named(record, RELATION.editOf)) {
    expect(isOnSameMatter(plan, old));
    need(notice.earlier.map(hex).includes(old.id), "changed",
      "The page has got a notice. Read it again.");
    checkSeen(plan.member, old);
  }
}

/**
 * The new notice takes the place of a draft about that very address.
 * @type {Check}
 */
export async function checkDiscardedNotice(plan, retraction) {
  const [old] = await plan.named(retraction, RELATION.on);

  expect(hasOnly(retraction, RELATION.on));
  expect(isEqual(fieldsOf(retraction), { 1: "Edited." }));
  expect(isOnSameMatter(plan, old) && plan.waits(old.id));
  need(fieldsOf(old)[ADDRESS] === plan.wish.notice?.fields[ADDRESS],
    "notice-waits", "Another notice about this page waits for approval.");
}
