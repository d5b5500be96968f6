// SPDX-License-Identifier: Apache-2.0
//
// Objections to a claim, a verdict or a source, with the desk's answers.
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { subjectOf } from "../../rules/counting.js";
import { joinedClaims, successorsOf } from "../../rules/joining.js";
import {
  isSameButForBlackouts, movedFrom, movedTo,
} from "../../rules/publication.js";
import { citations } from "./citations.js";
import { successorOf } from "./origins.js";
import { signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, List, Page } from "./page.js" */

/** @type {(page: Page, objection: SignedRecord, to: SignedRecord) => List} */
function answer(page, objection, to) {
  const { rules, say } = page;
  const last = rules.repliesTo(objection.id, KIND.carry)
    .filter((each) => rules.isUpheld(each) && rules.isSameTeam(each, to))
    .filter((each) => rules.bodyOf(each)?.note)
    .sort((a, b) => a.time - b.time)
    .slice(-1);
  const parts = last.map((each) => ({
    id: idOf(each),
    items: [
      `${say("objection.answer")} ${page.day(each.time)}`,
      signed(rules.bodyOf(each)?.note),
    ],
  }));
  return { parts };
}

/** @type {(page: Page, objection: SignedRecord) => string} */
function title(page, objection) {
  const isResponse = page.joint.claims.some((claim) =>
    signed(page.rules.bodyOf(claim)?.speaker) === page.deskName(objection));
  const words = page.say(isResponse ? "objection.response" : "objection.by");
  return `${words} ${page.deskLink(objection)} ${page.day(objection.time)}`;
}

/**
 * A claim in all its wordings, a source in all its versions, or a verdict with
 * its blacked-out originals and its versions at earlier addresses.
 * @type {(page: Page, record: SignedRecord) => SignedRecord[]}
 */
function versionsOf(page, record) {
  const { rules, joint } = page;
  if (record.kind === KIND.claim) {
    const joined = joinedClaims(rules, record);
    /** @param {SignedRecord} claim */
    const currentOf = (claim) => successorsOf(joined, claim).at(-1) ?? claim;
    return joint.claims.filter((each) => currentOf(each) === currentOf(record));
  }
  if (record.kind === KIND.source) {
    return rules.repliesTo(subjectOf(record) ?? "", KIND.source).filter((it) =>
      it === record || successorOf(page, it) === record);
  }
  const earlier = movedFrom(rules, record);
  if (earlier && rules.isPublished(earlier) &&
    movedTo(rules, earlier) === record) {
    return [record, ...versionsOf(page, earlier)];
  }
  if (named(record, RELATION.editedFrom).length === 0) {
    return [record];
  }
  const originals = joint.claims
    .flatMap(({ id }) => rules.repliesTo(id, KIND.verdict))
    .filter((each) => rules.isBlackedOut(each))
    .filter((each) => isSameButForBlackouts(rules, each, record));
  return [...originals, record];
}

/** @type {(page: Page, to: SignedRecord, heading?: string) => Item[]} */
export function objections(page, to, heading) {
  const parts = versionsOf(page, to)
    .flatMap(({ id }) => page.rules.repliesTo(id, KIND.challenge))
    .filter((each) => named(each, RELATION.reviews).length === 0)
    .filter((each) => page.speaks(each))
    .map((each) => ({
      id: idOf(each),
      items: [
        title(page, each),
        signed(page.rules.bodyOf(each)?.reason),
        citations(page, each),
        answer(page, each, to),
      ],
    }));
  return [{ heading, parts }, ...page.more()];
}
