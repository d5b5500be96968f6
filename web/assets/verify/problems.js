// SPDX-License-Identifier: Apache-2.0
//
// Lists what is wrong with a proof that could be read, and what it leaves open.
import { idOf } from "./id.js";
import { RELATION } from "./kinds.js";
import { Refusal } from "./refusal.js";
import { subjectOf } from "./rules/counting.js";

/** @import { Capture, Quote } from "./quotes.js" */
/** @import { RefusalCode } from "./refusal.js" */
/** @import { Rules } from "./rules/counting.js" */
/**
 * @typedef {object} Problem
 * @property {RefusalCode | "other-claim" | "no-authority" | "root-fork" |
 *   "names-missing" | "capture-changed" | "passage-changed" | "quote-absent" |
 *   "quote-unseen" | "quote-unchecked" | "quote-cut" | "receipt" |
 *   "stamp" | "other-desk"} code
 * @property {boolean} isFailure If not, something is only left open.
 * @property {string} [record]
 * @property {string} [rule] The rule of the format that was broken.
 */

/** @type {(number | bigint)[]} */
const BUILDS_ON = [
  RELATION.on, RELATION.capture, RELATION.cites, RELATION.restsOn,
];

/**
 * Throws any other error again, since it is a bug.
 * @type {(error: unknown) => Problem}
 */
export function problemOfRefusal(error) {
  if (!(error instanceof Refusal)) {
    throw error;
  }
  const { code, message: rule, record } = error;
  return { code, rule, record: record && idOf(record), isFailure: true };
}

/**
 * @param {Rules} rules
 * @param {string[]} claims Those whose evidence belongs in the proof.
 * @returns {Generator<Problem>}
 */
export function* problemsOfRecords(rules, claims) {
  const { records } = rules.proof;
  for (const each of records.values()) {
    const record = idOf(each);
    const author = rules.authorOf(each);
    if (!author) {
      yield { code: "no-authority", isFailure: true, record };
    } else if (author.team.id === each.id && author.team.hasFork) {
      yield { code: "root-fork", isFailure: false, record };
    }
    // An honest room lacks records, too: hidden ones, and those on their way.
    const isEvidence = claims.includes(subjectOf(each) ?? each.id);
    const lacks = each.about.some(
      ({ relation, id }) => BUILDS_ON.includes(relation) && !records.has(id),
    );
    if (isEvidence && lacks) {
      yield { code: "names-missing", isFailure: false, record };
    }
  }
}

/**
 * @param {{captures: Capture[], quotes: Quote[]}} checked
 * @returns {Generator<Problem>}
 */
export function* problemsOfQuotes({ captures, quotes }) {
  for (const { id } of captures.filter(({ state }) => state === "changed")) {
    yield { code: "capture-changed", isFailure: true, record: id };
  }
  for (const { state, record, counts, isCut } of quotes) {
    if (state === "changed") {
      yield { code: "passage-changed", isFailure: true, record };
    } else if (counts && state === "absent") {
      yield { code: "quote-absent", isFailure: true, record };
    } else if (counts && state === "only-in-source") {
      yield { code: "quote-unseen", isFailure: false, record };
    } else if (counts && state === "unchecked") {
      yield { code: "quote-unchecked", isFailure: false, record };
    } else if (counts && isCut) {
      yield { code: "quote-cut", isFailure: false, record };
    }
  }
}

/**
 * @param {import("./rules/witnesses.js").Witnessed[]} witnessed
 * @param {number} forgedCount
 * @returns {Generator<Problem>}
 */
export function* problemsOfReceipts(witnessed, forgedCount) {
  if (forgedCount > 0) {
    const rule = "a receipt is signed by its node";
    yield { code: "receipt", isFailure: true, rule };
  }
  for (const { id } of witnessed.filter(({ needsStamp }) => needsStamp)) {
    yield { code: "stamp", isFailure: false, record: id };
  }
}
