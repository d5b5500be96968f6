// SPDX-License-Identifier: Apache-2.0
//
// Holds a plan for the root key against what its holder has asked for. The plan
// only says which grants and nodes are meant. Each record is built anew from
// the wish and from signed records, and has to equal the planned one.
import { fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION, kindName } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import * as drafts from "./drafts.js";
import { expect, ignoring } from "./error.js";
import { provenRecordOf } from "./evidence.js";
import { hex } from "./input.js";
import { endOf, isInLog } from "./log.js";
import { entryOf, grantOf, readGrant } from "./member.js";
import { isDraft, isEqual } from "./planned.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Draft } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/**
 * Whatever it doesn't name is refused. Keys and grants are in hex.
 * @typedef {object} Wish
 * @property {{key: string, name?: string, role: string, signoffs: number}}
 *   [admits]
 * @property {Draft[]} [profiles]
 * @property {Record<string, number | undefined>} [rule] Sign-offs by role.
 * @property {{key: string, last: Record<string, string[]>, note?: string}}
 *   [revokes]
 * @property {Json[]} [settles] The desk records whose nodes stay or leave.
 * @typedef {{root: Member, records: SignedRecord[], wish: Wish,
 *   overview: Json}} Plan
 * @typedef {(plan: Plan, record: SignedRecord) => Promise<Draft>} Build
 */

const [SIGNOFFS, HOLD] = [6, 7]; // The keys in a profile.
const [NODE, ADDRESS] = [1, 2]; // The keys in a desk record.
const KEEPS_DRAFTS = drafts.profile({ hold: true });

/** @type {(root: Member, id: string) => Promise<SignedRecord>} */
const signed = async ({ call }, id) =>
  provenRecordOf(await entryOf(call, formatId("record", id)));

/** @type {(root: Member, id: string) => ReturnType<typeof readGrant>} */
async function memberGrant(root, id) {
  const { member } = (await signed(root, id)).grant;
  expect(member);
  const grant =
    await readGrant(root.call, formatId("record", id), fromHex(member.key));
  expect(grant.team === root.me.team);
  return grant;
}

/** @type {(team: Json) => string[]} */
export const idsInForce = ({ grants }) => grants
  .filter((/** @type {Json} */ it) => it.state === "in-force")
  .map((/** @type {Json} */ it) => hex(it.grant));

/** @type {Build} */
async function member({ root, wish, overview }, record) {
  const { team } = root.me;
  const [id] = named(record, RELATION.succeeds);
  const old = id ? await memberGrant(root, id) : undefined;
  const { key, name, role, signoffs } = wish.admits ?? {
    key: hex(old?.key ?? team),
    role: old?.role,
    signoffs: wish.rule?.[old?.role ?? ""],
  };
  expect(!id || idsInForce(overview.team).includes(id));
  expect(role && signoffs !== undefined && (old ? hex(old.key) === key : name));
  expect(`${Object.values(record.grant.member ?? {})}` ===
    `${[key, role, signoffs]}`);
  const earlier = name ? undefined : await signed(root, id);
  const draft = drafts.member(
    {
      key: formatId("key", key),
      name: name ?? String(drafts.fieldsOf(earlier ?? {})[1] ?? role),
    },
    { role, signoffs },
  );
  const isPublic = earlier && !isDraft(earlier);
  const isSupervised = role !== "editor" && signoffs > 0;
  draft.about = [
    ...drafts.naming(RELATION.succeeds, old?.grant),
    ...drafts.naming(RELATION.heldFor, isPublic ? [] : team),
    ...drafts.naming(RELATION.supervisedBy, isSupervised ? team : []),
  ];
  return draft;
}

/** @type {Build} */
async function revoke({ root, records, wish, overview }, record) {
  const { revoked = "", last = [] } = record.grant;
  const owner = await memberGrant(root, revoked);
  const chosen = wish.revokes?.last[revoked];
  const times = await Promise.all((chosen ?? []).map(async (id) =>
    (await signed(root, hex(id))).time));
  const good = chosen ?? (await endOf(root.call, owner)).heads;

  expect(hex(owner.key) === wish.revokes?.key ||
    (idsInForce(overview.team).includes(revoked) &&
      records.some(({ grant }) => grant.member?.key === hex(owner.key))));
  expect((good.length === 0) === (last.length === 0));
  // Only the rest of a write and of a set hour is good beside what was chosen.
  // The records of a set hour are not stored before it.
  for (const id of last) {
    const entry = await entryOf(root.call, formatId("record", id))
      .catch(ignoring("not-found"));
    expect(!entry || isInLog(entry, owner));
    expect(!entry || !chosen || entry.kind === "publish" ||
      entry.kind === "endorse" || times.includes(provenRecordOf(entry).time));
  }
  return {
    kind: KIND.revoke,
    body: { 1: wish.revokes?.note },
    about: [],
    grant: [fromHex(revoked), last.map(fromHex)],
  };
}

/**
 * Those of some entries by which the team has named a node.
 * @param {Member} root
 * @param {Json[]} entries
 * @param {unknown} node
 */
async function namings({ call, me }, entries, node) {
  const found = [];

  for (const it of entries.map(provenRecordOf)) {
    const body = drafts.fieldsOf(it);

    if (it.kind !== KIND.desk || body[NODE] !== node) continue;
    const { team, is_root: isRoots } = await grantOf(call, it);

    expect(team === me.team);
    found.push({ id: it.id, auth: it.auth, address: body[ADDRESS], isRoots });
  }
  return found;
}

/**
 * Those that the act is about. The root may have named a leaver's node in their
 * place.
 * @param {Plan} plan
 * @param {unknown} node
 */
async function endingNamings({ root, records, wish, overview }, node) {
  const ended = records.map(({ grant }) => grant.revoked);

  return (await namings(root, wish.settles ?? overview.nodes, node))
    .filter(({ auth, isRoots }) =>
      ended.includes(auth) || (wish.revokes ? isRoots : wish.settles));
}

/**
 * Whether the member keeps a node. Without an answer, only this one is kept.
 * @type {(plan: Plan, node: unknown) => boolean | undefined}
 */
function keeps({ root: { answers = [] }, overview }, node) {
  const isOwn = node === overview.node;
  const sort = isOwn ? "own-node" : "node";
  const given = answers.filter((it) => it.sort === sort);
  const answer =
    given.find(({ id }) => id === node) ?? given.find(({ id }) => !id);

  return answer?.is_kept ?? (isOwn || undefined);
}

/** @type {Build} */
async function desk(plan, record) {
  const { root, wish } = plan;
  const { [NODE]: node, [ADDRESS]: address } = drafts.fieldsOf(record);
  const all = await endingNamings(plan, node);

  expect(all.some((it) => !address || it.address === address));
  expect(!wish.settles || keeps(plan, node));
  return drafts.node(root.me.team, `${node}`, address ? `${address}` : null);
}

/**
 * Whether the desk still has a node after the plan.
 * @type {(plan: Plan, node: unknown) => Promise<boolean>}
 */
async function remains({ root, records, overview }, node) {
  const ended = records.flatMap((it) =>
    [it.grant.revoked, ...named(it, RELATION.on)]);

  return (await namings(root, overview.nodes, node))
    .some(({ id, auth }) => !ended.includes(id) && !ended.includes(auth)) ||
    records.some((it) =>
      it.kind === KIND.desk && drafts.fieldsOf(it)[NODE] === node);
}

/** @type {Build} */
async function retract(plan, record) {
  const { root, wish } = plan;
  const old = await signed(root, named(record, RELATION.on)[0]);
  const { [NODE]: node, [ADDRESS]: address } = drafts.fieldsOf(old);
  // No server leaves unasked.
  const stays = keeps(plan, node) ?? Boolean(address);

  expect(wish.settles && old.kind === KIND.desk);
  expect((await endingNamings(plan, node)).length > 0);
  expect(!stays || await remains(plan, node));
  return drafts.nodeRemoval(formatId("record", old.id));
}

/** @type {Build} */
async function profile({ records, wish }, record) {
  const index = records.filter((it) => it.kind === record.kind).indexOf(record);
  const draft = wish.profiles?.[index] ?? KEEPS_DRAFTS;
  // A desk goes on keeping drafts when it asks for no more sign-offs.
  const holds = draft.body[SIGNOFFS] === 0 && drafts.fieldsOf(record)[HOLD];
  const hold = draft.body[HOLD] ?? (holds ? true : undefined);

  return { ...draft, body: { ...draft.body, [HOLD]: hold } };
}

/** @type {Record<string, Build | undefined>} */
const BUILDS = { member, revoke, desk, retract, profile };

/** @type {(draft: Draft, record: SignedRecord) => boolean} */
const isSame = ({ body, about }, record) =>
  isEqual(body, drafts.fieldsOf(record)) && `${about.toSorted()}` ===
    `${record.about.map(({ relation, id }) => [relation, id]).toSorted()}`;

/**
 * Gives the records to sign, or throws "node-lies".
 * @type {(plan: Plan) => Promise<Draft[]>}
 */
export async function checkTeamPlan(plan) {
  const { records, wish } = plan;
  /** @param {number} kind */
  const count = (kind) => records.filter((it) => it.kind === kind).length;
  const all = [];

  expect(!wish.admits || count(KIND.member) > 0);
  expect(!wish.revokes || count(KIND.revoke) > 0);
  expect(!wish.profiles || count(KIND.profile) === wish.profiles.length);
  for (const record of records) {
    const build = BUILDS[kindName(record.kind)];
    const draft = await build?.(plan, record);

    expect(draft && isSame(draft, record));
    all.push(draft);
  }
  return all;
}
