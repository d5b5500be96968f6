// SPDX-License-Identifier: Apache-2.0
//
// Asks the node what a write would change, before anything is signed. An id
// doesn't depend on the signature, so records with zeros in its place do.
import { expect, need } from "./error.js";
import { checkEntry } from "./evidence.js";
import { Batch, endOf } from "./log.js";
import { posted } from "./seal.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/**
 * @typedef {{sort: string, id?: string, is_kept: boolean}} Answer
 * @typedef {{sort: string, id: string, is_kept: boolean | null, entry: Json,
 *   words: string | null}} Choice
 * @typedef {object} Trial
 * @property {Choice[]} choices What the planner leaves to the member.
 * @property {Answer[]} [answers] Those with which it was tried.
 * @property {Json} effect An assay-effect/1.
 * @property {string | null} page
 * @property {{subject?: string, at?: number, lang?: string}} request
 * @typedef {{lang?: string, page?: boolean, trial?: Trial}} Rehearsal
 */

const SIGNATURE_SIZE = 64;

/** @param {Uint8Array} publicKey */
export const blankSigner = (publicKey) => ({
  publicKey,
  sign: async () => new Uint8Array(SIGNATURE_SIZE),
});

/**
 * A batch at the end of a member's log that needs no key.
 * @type {(member: Member, publicKey: Uint8Array) => Promise<Batch>}
 */
export const blankBatch = async (member, publicKey) =>
  new Batch(
    { ...member, signer: blankSigner(publicKey) },
    await endOf(member.call, member.me),
  );

/** @param {Batch} batch */
const triedOf = (batch) => posted(batch.tried ?? batch.records);

/**
 * @type {<T>(member: Member, rehearsal: Rehearsal,
 *   build: (batch: Batch) => Promise<T>) => Promise<T>}
 */
export async function rehearse(member, rehearsal, build) {
  const batch = await blankBatch(member, member.signer.publicKey);
  const result = await build(batch);

  need(batch.records.length > 0, "already", "This was done before.");
  const { subject, at, claim } = batch.trial;
  const request = { subject, at, lang: rehearsal.lang };
  const { effect, page } = await member.call("effect", {
    ...request,
    records: triedOf(batch),
    page: rehearsal.page ? claim : undefined,
  });
  expect(typeof effect?.digest === "string");
  [...effect.records, ...effect.stays].forEach(checkEntry);
  rehearsal.trial =
    { effect, page, request, choices: batch.choices, answers: member.answers };
  return result;
}

/**
 * What holds a write to the effect that its member has agreed to.
 * @param {Batch} batch
 */
export function agreement(batch) {
  const { agreed } = batch.member;
  const digest = agreed?.effect.digest;
  return agreed && { ...agreed.request, records: triedOf(batch), digest };
}
