// SPDX-License-Identifier: Apache-2.0
//
// Checks a desk's proof: that of its name and its texts (records.md, 10.6).
import { entriesOf } from "./entries.js";
import { parseId } from "./id.js";
import { KIND, TEAM_TEXTS } from "./kinds.js";
import { problemOfRefusal, problemsOfRecords } from "./problems.js";
import { readProof } from "./proof.js";
import { checkRecord } from "./record.js";
import { Rules } from "./rules/counting.js";
import { profileOf, profilesOf } from "./rules/names.js";

/** @import { Problem } from "./problems.js" */
/** @import { SignedRecord } from "./record.js" */
/** @import { Author } from "./rules/authority.js" */
/** @typedef {ReturnType<typeof describe>} Desk */

/** @param {Rules} rules */
function describe(rules) {
  const { records, claim } = rules.proof;
  const found = /** @type {SignedRecord} */ (records.get(claim));
  const { team } = /** @type {Author} */ (rules.authorOf(found));
  const said = Object.assign({}, ...profilesOf(rules, team));
  return {
    name: profileOf(rules, team).name,
    texts: TEAM_TEXTS.filter((name) => said[name])
      .map((name) => ({ name, text: String(said[name]) })),
    records: entriesOf(rules),
  };
}

/**
 * The desk is absent if the proof is refused as a whole.
 * @param {Uint8Array} bytes
 * @param {string} team The whole id that the proof must be about.
 * @returns {{problems: Problem[], desk?: Desk}}
 */
export function verifyDesk(bytes, team) {
  try {
    const proof = readProof(bytes, KIND.found);
    if (proof.claim !== parseId(team).hex) {
      return { problems: [{ code: "other-desk", isFailure: true }] };
    }
    proof.records.forEach((record) => checkRecord(record));
    const rules = new Rules(proof);
    const problems = [...problemsOfRecords(rules, [])];
    return { problems, desk: describe(rules) };
  } catch (error) {
    return { problems: [problemOfRefusal(error)] };
  }
}
