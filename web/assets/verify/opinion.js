// SPDX-License-Identifier: Apache-2.0
//
// A second opinion: what a proof has left out, by other proofs of its claim
// (records.md, 14.5).
import { headlineOf } from "./headline.js";
import { formatId, idOf } from "./id.js";
import { KIND } from "./kinds.js";
import { compareHistories } from "./omissions.js";
import { extrasOf, readProof } from "./proof.js";
import { checkRecord } from "./record.js";
import { unlessRefused } from "./refusal.js";
import { Rules } from "./rules/counting.js";
import { jointOf } from "./rules/standing.js";
import { datingOf, historiesOf, witnessesOf } from "./rules/witnesses.js";

/** @import { Proof } from "./proof.js" */
/** @import { SignedRecord } from "./record.js" */

const ROOMS_MAX = 8;

/**
 * The addresses of the rooms that a proof names. Nobody has signed them.
 * @param {Uint8Array} bytes
 */
export const roomsOf = (bytes) =>
  extrasOf(readProof(bytes), "room")
    .flatMap((url) => (typeof url === "string" ? url : []))
    .filter((url) => /^https?:\/\/[\w.:[\]-]+\/\S*$/i.test(url))
    .slice(0, ROOMS_MAX);

/** @type {(bytes: Uint8Array, claim: string) => Proof | undefined} */
const open = (bytes, claim) => unlessRefused(() => {
  const proof = readProof(bytes);
  proof.records.forEach((record) => checkRecord(record));
  return proof.claim === claim ? proof : undefined;
});

/**
 * Whom the first room doesn't count is not counted; nor are strangers to it.
 * @type {(first: Proof, others: Proof[]) => Rules}
 */
function merge(first, others) {
  const [records, steps] = [new Map(first.records), new Map(first.steps)];
  const extras = [...first.extras];
  for (const other of others) {
    other.steps.forEach((step, id) => steps.set(id, step));
    other.records.forEach((record, id) => {
      if (!records.get(id)?.body) {
        records.set(id, record);
      }
    });
  }
  const rules = new Rules({ claim: first.claim, records, steps, extras });
  [...records.values()]
    .filter(({ id, kind }) => kind === KIND.found && !first.records.has(id))
    .forEach(({ id }) => rules.uncounted.add(id));
  return rules;
}

/**
 * The witnesses that another room doesn't count, and the records that are late
 * only once its witnesses are heard.
 * @param {Rules} first
 * @param {Rules} other
 */
function hear(first, other) {
  const { claim, records } = other.proof;
  const counted = [...records.values()]
    .filter(({ id, kind }) => kind === KIND.found && !other.uncounted.has(id))
    .map(({ id }) => formatId("team", id));
  const own = witnessesOf(first).witnessed;
  const teams = new Map(own.flatMap(({ witnesses }) => witnesses)
    .flatMap(({ team, name }) => (team ? [[team, { team, name }]] : [])));
  const more = witnessesOf(other).witnessed;
  /** @param {SignedRecord} record */
  const isLateOnlyThere = (record) => {
    // Stamps are not checked here, so they must not excuse a date.
    const [here, there] = [own, more].map((all) =>
      (all.find(({ id }) => id === idOf(record))?.witnesses ?? [])
        .filter(({ state }) => state !== "stamp"));
    return datingOf(first, record, here) !== "late" &&
      datingOf(first, record, [...here, ...there]) === "late";
  };
  return {
    // An answer without the claim's words says nothing of witnesses.
    unconfirmed: [...teams.values()].filter(({ team }) =>
      records.get(claim)?.body && !counted.includes(team)),
    late: [...first.proof.records.values()].filter(isLateOnlyThere).map(idOf),
  };
}

/**
 * Judges a proof that verify() has accepted together with others' answers.
 * @param {Uint8Array} bytes
 * @param {Uint8Array[]} answers
 */
export function secondOpinion(bytes, answers) {
  const first = new Rules(readProof(bytes));
  const others = answers.map((answer) => open(answer, first.proof.claim));
  const all = merge(first.proof, others.flatMap((other) => other ?? []));
  const claim = /** @type {SignedRecord} */ (
    all.proof.records.get(all.proof.claim));
  return {
    /** For each answer, unless it is no valid proof of the claim. */
    answers: others.map((other) => other && hear(first, new Rules(other))),
    ...compareHistories(first, all),
    histories: historiesOf(all),
    headline: headlineOf(all, jointOf(all, claim)),
  };
}
