// SPDX-License-Identifier: Apache-2.0
//
// A member leaves: their server stays, partners find it, and their work comes back.
import assert from "node:assert/strict";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { KIND } from "../../../web/assets/verify/kinds.js";
import { check, newHost, until } from "../../driver/index.js";
import { adopt } from "./servers.js";
import { draft, foundAt, hire, logIn, newDesk, planned, refuses } from "./support.js";

const pageOf = async ({ node }, claim) => {
  const answer = await fetch(`${node.url}claim/${claim}/`);
  return answer.ok ? answer.text() : "";
};

async function published(member, text) {
  const made = await draft(member, text);
  await member.publish(made.verdict);
  return made;
}

const fallenOf = async (member) =>
  (await member.inbox()).items.filter(({ kind }) => kind === "fallen");

/** Ben has published, corrected and taken down, and all of it has fallen. */
async function afterTheft(name) {
  const desk = await newDesk(name, { signoffs: 0 });
  const [wrong, named] =
    [await published(desk.ann, "The tram is late."), await published(desk.ann, "Tia set the fire.")];
  const ben = await hire(desk, "Ben", "editor", 0);
  const [page] = await ben.captureFile(new Blob(["A ticket costs four euros."], { type: "text/plain" }));
  const claim = await ben.claim({ text: "The ferry is free." });
  const place = await ben.place(page, { exact: "four euros" });
  const cited = await ben.source({ claim, stance: "refutes", place });
  await ben.verdict({ claim, rating: "false", rationale: "It costs.", cites: [cited], publish: true });
  await ben.chain(wrong.claim);
  await ben.edit({ claim: wrong.claim, from: wrong.verdict, verdict: { rating: "true" },
    cause: "error", what: "We misread it.", publish: true });
  await ben.takeDown(named.claim, "It names a minor.");
  await desk.ann.revoke(desk.root, ben.key, { last: { [ben.grant]: null } });
  return { ...desk, wrong, named };
}

await check("an editor signs a leaver's fallen work again", async () => {
  const desk = await afterTheft("Harbor");
  const items = await fallenOf(desk.ann);
  assert.deepEqual(items.map(({ cause }) => cause), ["removal", "correction", "check"]);
  const outcomes = [];
  for (const item of items) outcomes.push(await desk.ann.signAgain(item, { publish: true }));
  assert.deepEqual(await fallenOf(desk.ann), []);
  assert.equal(await pageOf(desk, desk.named.claim), "");
  assert.match(await pageOf(desk, desk.wrong.claim), /<title>True[^]*We misread it/);
  assert.match(desk.ledger.run("chain", outcomes[2].id), /quote found/);
  await desk.node.stop();
});

await check("a node can't slip anything else into that plan", async () => {
  const desk = await afterTheft("Dune");
  const other = await published(desk.ann, "The mill is for sale.");
  let extra;
  const ann = await logIn(desk.node, desk.ann, async (url, init) => {
    if (!url.pathname.endsWith("/plan")) return fetch(url, init);
    const answer = await (await fetch(url, init)).json();
    answer.records.push((await planned(ann, extra)).item);
    return new Response(JSON.stringify(answer));
  });
  const source = (claim, url) =>
    drafts.heldFor(drafts.source({ claim, stance: "refutes", place: { url } }), desk.team);
  const [removal, correction] = await fallenOf(ann);
  for (const [item, made] of [
    [correction, source(desk.wrong.claim, "https://forged.example/")],
    [correction, source(other.claim, "https://stats.example/")],
    [correction, drafts.reply(KIND.retract, other.verdict, "The source was edited.")],
    [correction, drafts.reply(KIND.takedown, other.claim)],
    [removal, source(desk.named.claim, "https://stats.example/")],
  ]) {
    extra = made;
    const before = ann.signer.count;
    await refuses("node-lies", ann.signAgain(item, { publish: true }));
    assert.equal(ann.signer.count, before);
  }
  await desk.node.stop();
});

/** Harbor has a partner, and moves to a server that only Ann's record names. */
async function moving(name, beforeMove = async () => {}) {
  const [old, fresh, far] = await Promise.all(["old", "new", "far"]
    .map((each) => newHost(`${name}-${each}`, "[network]\nprivate-links=yes")));
  const [harbor, inland] = [await foundAt(old, "Harbor", 0), await foundAt(far, "Inland", 0)];
  await inland.ann.askPartner(old.node.url, harbor.team);
  await harbor.ann.acceptPartner(inland.team);
  const ben = await hire(harbor, "Ben", "editor", 0);
  const { claim } = await published(harbor.ann, "The first ferry is free.");
  await until("the first check", () => pageOf(inland, claim));
  await beforeMove(far);
  const command = await adopt(fresh, old.node.url);
  await harbor.ann.moveTo((await harbor.ann.overview()).move_requests[0], "We move.");
  await command.ended;
  const { key } = (await (await logIn(fresh.node, harbor.ann)).overview()).me;
  return { harbor, old, fresh, far, key, ben: await logIn(fresh.node, ben) };
}

async function reaches({ ben, far }, text) {
  const { claim } = await published(ben, text);
  await until(`the check "${text}"`, () => pageOf(far, claim));
}

await check("the server that a leaver has added stays", async () => {
  const world = await moving("ticked");
  const { harbor, ben, fresh } = world;
  await reaches(world, "The second ferry is free.");
  await world.old.node.stop();
  await ben.revoke(harbor.root, world.key);
  const { nodes, has_new_address } = await ben.overview();
  assert.deepEqual([nodes.map(({ body }) => body.node), has_new_address], [[fresh.node.id], false]);
  await reaches(world, "The third ferry is free.");
  await Promise.all([fresh.node.stop(), world.far.node.stop()]);
});

await check("or comes back with its contact, when another editor adds it", async () => {
  const world = await moving("unticked");
  const { harbor, ben, fresh, far } = world;
  await reaches(world, "The second ferry is free.");
  await world.old.node.stop();
  await ben.revoke(harbor.root, world.key, { nodes: { [fresh.node.id]: false } });
  await until("the end of the connection", () => far.ledger.json("status").connections === 0);
  await ben.addNode();
  await reaches(world, "The third ferry is free.");
  await Promise.all([fresh.node.stop(), far.node.stop()]);
});

await check("a partner that has missed a move finds the desk", async () => {
  const world = await moving("missed", (far) => far.node.stop());
  await world.old.node.stop();
  await world.far.start();
  await reaches(world, "The second ferry is free.");
  await Promise.all([world.fresh.node.stop(), world.far.node.stop()]);
});
