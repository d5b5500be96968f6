// SPDX-License-Identifier: Apache-2.0
//
// What the root key signs without a planner: founding a team, and rotating.
import { fromHex, toHex } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { KIND } from "../../verify/kinds.js";
import * as drafts from "./drafts.js";
import { expect, ignoring, need } from "./error.js";
import { provenRecordOf } from "./evidence.js";
import * as input from "./input.js";
import { grantsOf } from "./joining.js";
import { endOf, isInLog } from "./log.js";
import { entryOf, grantOf, readGrant } from "./member.js";
import { keyOf, posted, seal } from "./seal.js";
import { settleNodes, ticking } from "./team-acts.js";
import { overview } from "./views.js";

/** @import { Json } from "./evidence.js" */
/** @import { Grant, Member } from "./member.js" */
/** @import { Sealed, Signer } from "./seal.js" */
/** @import { Last, Ticks } from "./team-acts.js" */
/** @import { Call, Wire } from "./wire.js" */
/**
 * @typedef {drafts.Profile & {code: string, signoffs: number, root: Signer,
 *   nextRootKey: Uint8Array, founder: Pick<Signer, "publicKey">,
 *   founderName: string, founderSignoffs?: number, keepers?: unknown}}
 *   Founding
 * @typedef {{last?: Last, nodes?: Ticks,
 *   answers?: import("./rehearsal.js").Answer[]}} Rotation
 */

const { hex } = input;
const NO_AUTH = "0".repeat(64);
const HOLD = 7; // The key in a profile.

/**
 * @param {Founding} said
 * @param {{node: string, address?: string}} hello
 * @returns {Promise<Sealed[]>}
 */
async function signFounding(said, { node, address }) {
  const { body } = drafts.profile(said);
  input.required("name", body[1]);
  const first = await seal(
    said.root,
    {
      kind: KIND.found,
      body: { ...body, [HOLD]: true },
      about: [],
      grant: [sha256(said.nextRootKey)],
    },
    { auth: NO_AUTH, seq: 1, prev: [] },
  );
  const team = first.id;
  const founder = drafts.member(
    { key: keyOf(said.founder.publicKey), name: said.founderName },
    { role: "editor", signoffs: said.founderSignoffs ?? said.signoffs },
  );
  const keepers = drafts.note("keepers", team, said.keepers);
  const records = [first];
  for (const draft of [
    drafts.heldFor(founder, team),
    drafts.node(team, node, address),
    ...(said.keepers ? [drafts.heldFor(keepers, team)] : []),
  ]) {
    const { id, seq } = records[records.length - 1];
    const position = { auth: hex(team), seq: seq + 1, prev: [hex(id)] };
    records.push(await seal(said.root, draft, position));
  }
  return records;
}

/**
 * @type {(wire: Wire, said: Founding) =>
 *   Promise<{team: string, grant: string}>}
 */
export async function found(wire, said) {
  // After a lost answer, the team is there already.
  const roots = await grantsOf(wire, keyOf(said.root.publicKey));
  const own = await grantsOf(wire, keyOf(said.founder.publicKey));
  const made = own.find(({ team }) => roots.some((one) => one.grant === team));
  if (made) {
    return { team: made.team, grant: made.grant };
  }
  const records = await signFounding(said, await wire.call("hello"));
  const code = said.code.trim();
  await wire.call("found", { code, records: posted(records) });
  return { team: records[0].id, grant: records[1].id };
}

/**
 * The root key as a writer, within a member's session.
 * @type {(member: Member, root: Signer) => Promise<Member>}
 */
export async function asRoot(member, root) {
  const { team } = member.me;
  const grants = await grantsOf(member, keyOf(root.publicKey));
  const inForce = grants.find((one) => one.is_root && one.team === team);
  need(inForce, "forbidden", "This is not the root key of your desk.");
  const me = await readGrant(member.call, inForce.grant, root.publicKey);
  expect(me.is_root && me.team === team);
  return { ...member, signer: root, me };
}

/**
 * @type {(call: Call, owner: Grant, last: Last | undefined) =>
 *   Promise<string[]>}
 */
async function lastGood(call, owner, last) {
  if (last === undefined) {
    return (await endOf(call, owner)).heads.map(({ id }) => id);
  }
  const ids = [last ?? []].flat();
  for (const id of ids) {
    const entry = await entryOf(call, id);
    need(isInLog(entry, owner), "invalid", "This member didn't sign that.");
  }
  return ids;
}

/**
 * Keeps whole the writes and set hours that the chosen records belong to.
 * @type {(call: Call, owner: Grant, chosen: string[]) => Promise<string[]>}
 */
async function completed(call, owner, chosen) {
  /** @type {{last: string[]}} */
  const { last } = await call("last-good", { last: chosen });
  expect(last.length >= chosen.length && (chosen.length > 0 || !last[0]));
  for (const id of last) {
    // The records of a set hour are not stored before it.
    const entry = await entryOf(call, id).catch(ignoring("not-found"));
    expect(!entry || isInLog(entry, owner));
  }
  return [...new Set(last)];
}

/**
 * Whether a key is the one that can replace the team's root key.
 * @type {(member: Member, publicKey: Uint8Array) => Promise<boolean>}
 */
export async function isSpare(member, publicKey) {
  const { grant } = await entryOf(member.call, (await rootOf(member)).grant);
  return grant.next_key_hash === toHex(sha256(publicKey));
}

/** @type {(member: Member) => Promise<Grant>} */
async function rootOf(member) {
  const key = (await overview(member)).team.root_key;
  const found = (await grantsOf(member, key)).find(
    (one) => one.is_root && one.team === member.me.team,
  );
  expect(found);
  return readGrant(member.call, found.grant, fromHex(hex(key)));
}

/**
 * Fails while a choice about the nodes is open. Gives the desk records of the
 * root keys.
 * @type {(member: Member, how: Rotation) => Promise<Json[]>}
 */
export async function checkRotation(member, { last, nodes = {}, answers }) {
  /** @type {Json[]} */
  const entries = (await overview(member)).nodes.filter(
    (/** @type {Json} */ it) => it.speaker.is_root && !it.carried_for,
  );
  for (const entry of entries) {
    const by = await grantOf(member.call, provenRecordOf(entry));
    expect(by.is_root && by.team === member.me.team);
  }
  await member.call("plan", {
    act: "settle-nodes",
    ids: entries.map(({ id }) => id),
    answers: ticking({ ...member, answers }, nodes).answers,
    keeps_all_work: last === undefined,
  });
  return entries;
}

/**
 * Makes the spare key the root key, and gives its grant.
 * @param {Member} member
 * @param {Wire} wire
 * @param {Signer} spare
 * @param {Rotation & {nextRootKey: Uint8Array}} how
 */
export async function rotate(member, wire, spare, how) {
  const entries = await checkRotation(member, how);
  const grant = await signRotation(member, spare, how);
  // The member's own grant may have fallen with what a thief signed.
  const call = wire.as(spare, grant);
  const root = await asRoot({ ...member, call, answers: how.answers }, spare);

  await settleNodes(ticking(root, how.nodes ?? {}), entries);
  return grant;
}

/**
 * @param {Member} member
 * @param {Signer} spare
 * @param {{nextRootKey: Uint8Array, last?: Last}} how
 */
async function signRotation(member, spare, { nextRootKey, last }) {
  const { call } = member;
  const old = await rootOf(member);
  const next = sha256(nextRootKey);
  // After a lost answer, the rotation is there already.
  if (old.key === keyOf(spare.publicKey)) {
    need(await isSpare(member, nextRootKey), "already", "It is the root key.");
    return old.grant;
  }
  const isRight = await isSpare(member, spare.publicKey);
  need(isRight, "forbidden", "This is not the spare key of your desk.");
  const good = await completed(call, old, await lastGood(call, old, last));
  const grant = [next, good.map(hex).sort().map(fromHex)];
  const record = await seal(
    spare,
    { kind: KIND.rotate, body: {}, about: [], grant },
    { auth: hex(old.grant), seq: 1, prev: [] },
  );
  await call("write", { records: posted([record]) });
  return record.id;
}
