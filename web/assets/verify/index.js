// SPDX-License-Identifier: Apache-2.0
//
// @assay/verify: checks the proof of a claim, in a browser or in Node. The
// rules are those of docs/engineers/records.md; each file names its section.
import { entriesOf } from "./entries.js";
import { headlineOf } from "./headline.js";
import { idOf, parseId } from "./id.js";
import {
  problemOfRefusal, problemsOfQuotes, problemsOfReceipts, problemsOfRecords,
} from "./problems.js";
import { readProof } from "./proof.js";
import { checkQuotes } from "./quotes.js";
import { checkRecord } from "./record.js";
import { Rules } from "./rules/counting.js";
import { jointOf, standingOf } from "./rules/standing.js";
import { historiesOf, witnessesOf } from "./rules/witnesses.js";

export { roomsOf, secondOpinion } from "./opinion.js";

/** @import { Problem } from "./problems.js" */
/** @import { Proof } from "./proof.js" */
/** @import { LoadCapture } from "./quotes.js" */
/** @import { SignedRecord } from "./record.js" */
/**
 * @typedef {object} Options
 * @property {string} [claim] The whole id that the proof must be about.
 * @property {LoadCapture} [loadCapture] Gives a saved page, if you have it.
 * @property {(done: number, total: number) => unknown} [onProgress] Awaited
 *   before each signature.
 *
 * @typedef {Awaited<ReturnType<typeof judge>>["chain"]} Chain
 *
 * @typedef {object} Report
 * @property {boolean} ok No problem is a failure.
 * @property {Problem[]} problems
 * @property {Chain} [chain] Absent if the proof is refused as a whole.
 */

/**
 * The check as it reads now, whichever of its wordings the proof is for.
 * @param {Rules} rules
 * @param {ReturnType<typeof jointOf>} joint
 */
function checkOf(rules, joint) {
  const shown = joint.wordings.leadsTo(joint.claims[0]);
  const today = shown === joint.claims[0] ? joint : jointOf(rules, shown);

  return { claim: idOf(shown), headline: headlineOf(rules, today) };
}

/**
 * @param {Proof} proof
 * @param {Options} options
 */
async function judge(proof, { loadCapture, onProgress }) {
  for (const [done, record] of [...proof.records.values()].entries()) {
    await onProgress?.(done, proof.records.size);
    checkRecord(record);
  }
  const rules = new Rules(proof);
  const claim = /** @type {SignedRecord} */ (proof.records.get(proof.claim));
  const joint = jointOf(rules, claim);
  const { standing, ratings, claims, verdicts } = joint;
  const joined = claims.map(({ id }) => id);
  const { witnessed, forgedCount } = witnessesOf(rules);
  const chain = {
    claim: idOf(claim),
    standing: standingOf(rules, claim),
    joint: {
      standing, ratings, claims: claims.map(idOf), verdicts: verdicts.map(idOf),
    },
    headline: headlineOf(rules, joint),
    check: checkOf(rules, joint),
    records: entriesOf(rules),
    witnessed,
    histories: historiesOf(rules),
    ...(await checkQuotes(rules, joined, loadCapture)),
  };
  const problems = [
    ...problemsOfRecords(rules, joined),
    ...problemsOfQuotes(chain),
    ...problemsOfReceipts(witnessed, forgedCount),
  ];
  return { ok: !problems.some(({ isFailure }) => isFailure), problems, chain };
}

/** @type {(problem: Omit<Problem, "isFailure">) => Report} */
const refused = (problem) => ({
  ok: false,
  problems: [{ ...problem, isFailure: true }],
});

/**
 * Checks a proof. Whatever the bytes are, the result is a report.
 * @param {Uint8Array | ArrayBuffer} bytes
 * @param {Options} [options]
 * @returns {Promise<Report>}
 */
export async function verify(bytes, options = {}) {
  if (!(bytes instanceof Uint8Array || bytes instanceof ArrayBuffer)) {
    throw new TypeError("The proof must be a Uint8Array or an ArrayBuffer.");
  }
  const wanted = options.claim === undefined ? null : parseId(options.claim);
  try {
    const proof = readProof(new Uint8Array(bytes));
    return wanted && wanted.hex !== proof.claim
      ? refused({ code: "other-claim" })
      : await judge(proof, options);
  } catch (error) {
    return refused(problemOfRefusal(error));
  }
}
