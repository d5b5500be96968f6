// SPDX-License-Identifier: Apache-2.0
//
// Moving the desk to another server (protocol.md, 7.2).
import { KIND, RELATION } from "../../verify/kinds.js";
import { retract, signWithdrawal } from "./acts.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { Batch, endOf } from "./log.js";
import { posted } from "./seal.js";
import { overview } from "./views.js";
import { say } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @typedef {Json} Server Has its node and its address. */

/** @type {(nodes: Json[], node: string) => Json[]} */
const naming = (nodes, node) => nodes.filter(({ body }) => body.node === node);

/**
 * Adds the new server, and signs the move and the removal of this one. This
 * server keeps both until the new one lacks nothing.
 * @type {(member: Member, to: Server, reason: string) => Promise<void>}
 */
export async function moveTo(member, { node, address }, reason) {
  const { call, me } = member;
  need(me.role === "editor", "forbidden", "Only an editor can move the desk.");
  const here = await overview(member);
  const server = await say(member, drafts.node(me.team, node, address));
  const plan = new Batch(member, await endOf(call, me));
  /** @type {Json[]} */
  const earlier = here.earlier_moves ?? [];
  await plan.sign(
    drafts.reply(KIND.move, me.team, undefined, [
      ...drafts.naming(RELATION.movesTo, server),
      ...earlier.flatMap(({ id }) => drafts.naming(RELATION.supersedes, id)),
    ]),
  );
  for (const { id } of naming(here.nodes, here.node)) {
    await signWithdrawal(plan, id, reason, { reach: "alone" });
  }
  await call("move", { node, records: posted(plan.records) });
}

/**
 * Declines a server's request, or stops the move to it and removes it again.
 * @type {(member: Member, to: Server, reason: string) => Promise<void>}
 */
export async function stopMove(member, { node }, reason) {
  const { nodes, move } = await overview(member);
  for (const { id } of move?.node === node ? naming(nodes, node) : []) {
    await retract(member, id, reason);
  }
  await member.call("stop-move", { node });
}
