// SPDX-License-Identifier: Apache-2.0
//
// What is published together (publishing.md). The node proposes the records;
// the client releases only those that belong to the check and were shown.
import { bodyOf } from "../../verify/body.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { expect, need } from "./error.js";
import { waits } from "./holding.js";
import { endsOf } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Member } from "./member.js" */
/** @import { Plan } from "./planned.js" */

const { on, capture, cites, belongsTo, postOf, restsOn, editOf } = RELATION;

/** @type {(member: Member, record: SignedRecord) => void} */
export function checkSeen({ seen }, record) {
  need(record.body, "incomplete", "A text hasn't reached this node.");
  need(seen.has(record.id), "changed", "The check has changed. Read it again.");
}

/**
 * @param {SignedRecord} part
 * @param {SignedRecord} whole A record that is published.
 * @param {Set<string>} wordings Those of the check's claim.
 */
function goesWith(part, whole, wordings) {
  const isVerdict = whole.kind === KIND.verdict;
  const claim = isVerdict ? named(whole, on)[0] : whole.id;
  const isCheck = isVerdict || whole.kind === KIND.claim;
  /** @param {string} id */
  const isWording = (id) =>
    id === claim || (wordings.has(claim) && wordings.has(id));
  switch (part.kind) {
    case KIND.claim:
      return part.id === claim;
    case KIND.source:
      return (
        (isCheck && named(part, on).some(isWording) &&
          (named(whole, cites).length === 0 ||
            named(part, editOf).length > 0)) ||
        [cites, restsOn].some((by) => named(whole, by).includes(part.id))
      );
    case KIND.link:
      return (
        isCheck &&
        (part.about.some(({ id }) => id === claim) ||
          endsOf(part).filter(isWording).length === 2)
      );
    case KIND.carry:
      return named(part, restsOn).length > 0 && part.about.some(({ id }) =>
        (whole.kind === KIND.source ? [whole.id] : named(whole, cites))
          .includes(id));
    case KIND.endorse:
      return named(part, on).includes(whole.id);
    case KIND.capture:
      return (
        named(whole, capture).includes(part.id) ||
        named(whole, postOf).includes(part.id) ||
        named(part, belongsTo).includes(whole.id)
      );
    default:
      return false;
  }
}

/**
 * The records from which a publication begins.
 * @type {(plan: Plan, parts: SignedRecord[]) => Promise<SignedRecord[]>}
 */
async function subjectsOf(plan, parts) {
  const [subject] = await plan.find([plan.id]);
  const isWhole = plan.wish.approves && subject.kind === KIND.claim;
  const claims = isWhole ? await plan.withParts() : new Set([plan.id]);
  const verdicts = parts.filter((part) =>
    part.kind === KIND.verdict && claims.has(named(part, on)[0]));

  if (plan.wish.record) return [...plan.records];
  return [subject, ...plan.records, ...(plan.wish.verdict ? [] : verdicts)];
}

/**
 * No new wording goes out without its rating, and no verdict without its words.
 * @type {(plan: Plan, parts: SignedRecord[]) => Promise<void>}
 */
async function checkWhole(plan, parts) {
  const { verdict, sources, approves } = plan.wish;
  const [subject] = await plan.find([plan.id]);
  /** @param {string} id */
  const goesOut = (id) => parts.some((part) => part.id === id);
  const needed = [
    ...plan.records.filter(({ kind }) =>
      kind === KIND.claim || kind === KIND.verdict).map(({ id }) => id),
    ...parts.flatMap((it) => (it.kind === KIND.verdict ? named(it, on) : [])),
  ];
  const isClaim = subject.kind === KIND.claim;

  // A split claim waits until its last part is approved.
  if (!verdict && !sources && !(isClaim && approves)) needed.push(subject.id);
  if (!verdict && isClaim && goesOut(subject.id)) {
    const open = (await plan.openVerdicts()).filter((it) => waits(it.record));
    const drafts = plan.own(open);
    const replaced = drafts.flatMap((it) => named(it, RELATION.supersedes));
    const ratings = drafts.filter(({ id }) => !replaced.includes(id))
      .filter((it) => named(it, on).includes(subject.id));

    expect(ratings.length === 0 || ratings.some(({ id }) => goesOut(id)));
  }
  await plan.find(needed);
  expect(needed.filter((id) => plan.isOwn(id) && plan.waits(id))
    .every(goesOut));
}

/** @param {Plan} plan */
export async function checkReleases(plan) {
  const parts = await plan.released();

  if (parts.length === 0) return;
  expect(parts.every(({ id }) => !plan.has(id) || plan.waits(id)));
  await checkWhole(plan, parts);
  const reached = await subjectsOf(plan, parts);
  const isOfCheck = parts.some(({ kind }) =>
    kind === KIND.source || kind === KIND.link);
  const wordings = new Set([
    ...isOfCheck ? await plan.wordings() : [],
    ...plan.records.filter((it) => it.kind === KIND.claim).map((it) => it.id),
  ]);
  const rated = parts.filter(({ kind }) => kind === KIND.verdict)
    .flatMap((verdict) => named(verdict, on));

  // The list grows while it is read. A rated claim brings no sources itself.
  for (const whole of reached) {
    reached.push(...parts.filter((part) =>
      !reached.some(({ id }) => id === part.id) &&
      !(part.kind === KIND.source && rated.includes(whole.id)) &&
      goesWith(part, whole, wordings)));
  }
  for (const part of parts.filter(({ id }) => !plan.has(id))) {
    const isBare =
      part.kind === KIND.endorse && part.body && !bodyOf(part)?.note;

    expect(reached.some(({ id }) => id === part.id));
    if (part.kind !== KIND.capture && !isBare) checkSeen(plan.member, part);
  }
}
