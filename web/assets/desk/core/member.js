// SPDX-License-Identifier: Apache-2.0
//
// A member who has logged in: what the reading and writing modules share.
import { fromHex, toHex } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { formatId } from "../../verify/id.js";
import { KIND, isRootKind } from "../../verify/kinds.js";
import { expect } from "./error.js";
import { checkEntry, provenRecordOf } from "./evidence.js";
import { hex } from "./input.js";
import { keyOf } from "./seal.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Answer, Rehearsal, Trial } from "./rehearsal.js" */
/** @import { Signer } from "./seal.js" */
/** @import { Call } from "./wire.js" */
/** @typedef {Pick<Storage, "getItem" | "setItem" | "removeItem">} Memory */
/** @typedef {Awaited<ReturnType<typeof readGrant>>} Grant */
/**
 * @typedef {object} Member
 * @property {Call} call
 * @property {Memory} memory
 * @property {Signer} signer
 * @property {Grant} me
 * @property {Set<string>} seen The ids and the words for ratings that a chain
 *   has shown, and the ids that this client wrote.
 * @property {import("./hours.js").Hours} hours
 * @property {boolean} [holds] What the last overview said that the desk holds
 * @property {boolean} [holdsUnfinished] back (holding.js).
 * @property {Answer[]} [answers] To the choices of its acts.
 * @property {Rehearsal} [rehearsal] Then a write is only tried.
 * @property {Trial} [agreed] Then a write has this effect, or fails.
 */

/** @type {(call: Call, ids: string[]) => Promise<Json[]>} */
export async function entriesOf(call, ids) {
  const wanted = ids.map(hex);
  const { records } = await call("records", { ids });
  return wanted.map((id, i) => {
    expect(hex(checkEntry(records[i]).id) === id);
    return records[i];
  });
}

/** @type {(call: Call, id: string) => Promise<Json>} */
export const entryOf = async (call, id) => (await entriesOf(call, [id]))[0];

/**
 * Reads a key's role and team from the signed records.
 * @param {Call} call
 * @param {string} grant
 * @param {Uint8Array} publicKey
 */
export async function readGrant(call, grant, publicKey) {
  const own = provenRecordOf(await entryOf(call, grant));
  const isRoot = isRootKind(own.kind);
  const terms = isRoot
    ? { key: own.key, role: "editor", signoffs: 0 }
    : own.grant.member;
  expect(terms?.key === toHex(publicKey));
  let above = own;
  while (above.kind !== KIND.found) {
    const { kind, key, auth } = above;
    above = provenRecordOf(await entryOf(call, formatId("record", auth)));
    expect(isRootKind(above.kind) && (kind === KIND.rotate
      ? toHex(sha256(fromHex(key))) === above.grant.nextKeyHash
      : key === above.key));
  }
  return {
    ...terms,
    grant,
    key: keyOf(publicKey),
    team: formatId("team", above.id),
    is_root: isRoot,
    may_publish: terms.role === "editor" || terms.signoffs === 0,
  };
}

/**
 * The grant under which a record is signed. It must be that of its key.
 * @type {(call: Call, record: SignedRecord) => Promise<Grant>}
 */
export const grantOf = (call, { auth, key }) =>
  readGrant(call, formatId("record", auth), fromHex(key));
