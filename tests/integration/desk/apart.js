// SPDX-License-Identifier: Apache-2.0
//
// A desk whose members also work on laptops that are apart.
import fs from "node:fs";

import { startNode, until } from "../../driver/index.js";
import { draft, hire, logIn, newDesk } from "./support.js";

export const harbor = await newDesk("Harbor", { signoffs: 0 });
const { ann, ledger, node } = harbor;
let count = 0;

export async function published(text) {
  const made = await draft(ann, text);
  await ann.chain(made.claim);
  await ann.publish(made.verdict);
  await ann.chain(made.claim);
  return { claim: made.claim, from: made.verdict };
}

/** A new member works on a copy of the server, and then hands the work in. */
export async function onLaptop(role, work, meanwhile) {
  const member = await hire(harbor, `Bo ${++count}`, role, role === "editor" ? 0 : 1);
  const laptop = ledger.copy(`laptop-${count}`);
  fs.rmSync(`${laptop.folder}/node.key`);
  const away = await startNode(laptop);
  const made = await work(await logIn(away, member));
  await away.stop();
  await meanwhile();
  laptop.run("export", "--all", "--unpublished", "-o", `${laptop.folder}.assay`);
  ledger.run("import", `${laptop.folder}.assay`);
  return { member: await logIn(node, member), made };
}

export const edits = (base, change) => async (member) => {
  await member.chain(base.claim);
  return member.edit({ ...base, ...change });
};

export async function has(member, ...kinds) {
  const { items } = await until(`an inbox of [${kinds}]`, async () => {
    const inbox = await member.inbox();
    return inbox.items.map(({ kind }) => kind).join() === kinds.join() && inbox;
  });
  if (items[0]) await member.chain(items[0].claim.id);
  return items[0];
}

export async function readersGet(claim) {
  const chain = await ann.chain((await ann.chain(claim)).current);
  const current = [chain, ...chain.joined].flatMap(({ verdicts }) => verdicts)
    .filter(({ version }) => version?.state === "current");
  return [chain.claim.text, ...current.flatMap((it) => [it.rating, it.rationale])];
}
