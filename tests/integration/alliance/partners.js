// SPDX-License-Identifier: Apache-2.0
//
// Two desks become partners by one link, and their neighbours don't.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";

import { draft, hire, logIn, refuses } from "../desk/support.js";
import { check, getJson, newLedger, startNode, until } from "../../driver/index.js";
import {
  counted, counts, judge, newDesk, newServer, publish, standing, stands,
} from "./servers.js";

const north = await newServer("north");
const south = await newServer("south");
const harbor = await newDesk(north, "Harbor");
const dune = await newDesk(north, "Dune");
const inland = await newDesk(south, "Inland");
const pier = await publish(harbor, "The pier is sinking.");
const sand = await publish(dune, "The sand is sold.");

const partnerOf = async ({ ann }, name) =>
  (await ann.network()).partners.find((one) => one.name === name);
const isIn = (desk, name, state) =>
  until(`${name} is ${state}`, async () => (await partnerOf(desk, name)).state === state);

await check("the first desk has the root, and neighbours don't count", async () => {
  assert.deepEqual([harbor.link, dune.link], [north.url, `${north.url}desks/${dune.team}/`]);
  assert.deepEqual([await counted(harbor), await counted(dune)], ["Harbor", "Dune"]);
  await judge(dune, pier, "true");
  assert.equal(await standing(harbor, pier), "single");
  assert.equal((await harbor.ann.chain(pier)).standing.name, "single");
  assert.deepEqual(await harbor.ann.news(), []);
  const page = await (await fetch(`${dune.link}claim/${sand}/`)).text();
  assert.ok(page.includes(`${dune.link}card/${sand}/`), "the card is the desk's own");
  assert.equal((await fetch(`${north.url}claim/${sand}/`)).status, 404);
  assert.equal((await fetch(`${dune.link}desk/`)).status, 404);
  assert.equal((await fetch(dune.link.slice(0, -1))).url, dune.link);
});

await check("one side asks, and is kept out until the other accepts", async () => {
  const seen = await inland.ann.followLink(dune.link);
  assert.deepEqual([seen.id, seen.name, seen.address], [dune.team, "Dune", north.url]);
  assert.equal((await inland.ann.askPartner(dune.link, seen.id)).is_granted, false);
  await isIn(inland, "Dune", "refused");
  assert.equal(await counted(inland), "Inland");
  const { requests } = await dune.ann.network();
  assert.deepEqual(
    requests.map((one) => [one.for, one.id, one.name, one.address]),
    [["partner", inland.team, "Inland", south.url]],
  );
  assert.equal((await dune.ann.overview()).desk_request_count, 1);
  assert.deepEqual((await harbor.ann.network()).requests, []);
  await refuses("not-found", harbor.ann.acceptPartner(inland.team));
});

await check("only an editor chooses", async () => {
  const cat = await hire(dune, "Cat", "checker");
  assert.equal((await cat.network()).requests.length, 1);
  await refuses("forbidden", cat.acceptPartner(inland.team));
  await refuses("forbidden", cat.endPartner(inland.team));
  await refuses("forbidden", cat.followLink(inland.link));
});

await check("after accepting, both count each other, and nobody else", async () => {
  await dune.ann.acceptPartner(inland.team);
  await counts(dune, "Dune,Inland");
  await counts(inland, "Dune,Inland");
  await isIn(dune, "Inland", "connected");
  assert.deepEqual((await dune.ann.network()).requests, []);
  await judge(inland, sand, "true");
  await judge(inland, pier, "true");
  await stands(dune, sand, "contested");
  await stands(dune, pier, "agreed");
  assert.equal(await counted(harbor), "Harbor");
  assert.equal(await standing(harbor, pier), "single");
  const at = (team) => north.ledger.json("chain", pier, "--team", team).standing.name;
  assert.deepEqual([at("Harbor"), at("Dune")], ["single", "agreed"]);
});

await check("news lists contradictions first, then by arrival", async () => {
  const early = await publish(dune, "The tide is late.");
  const late = await publish(dune, "The gulls have left.");
  await until("the claim", async () => (await inland.ann.record(early).catch(() => null))?.body);
  const held = await inland.ann.verdict({ claim: early, rating: "misleading", rationale: "So." });
  await judge(inland, late, "false");
  await stands(dune, late, "agreed");
  const news = async () => (await dune.ann.news()).map((one) => [one.claim.id, one.contradicts]);
  assert.deepEqual(await news(), [[sand, true], [late, false], [pier, false]]);
  await inland.ann.chain(early);
  await inland.ann.publish(held.id);
  await stands(dune, early, "close");
  assert.deepEqual(await news(), [[sand, true], [early, false], [late, false], [pier, false]]);
});

await check("news has a partner's verdict on a claim that it has joined to ours", async () => {
  const ours = await publish(dune, "The lighthouse is for sale.");
  const theirs = await publish(inland, "They sell the lighthouse.");
  await until("the claim", async () => (await inland.ann.record(ours).catch(() => null))?.body);
  await inland.ann.link(theirs, "same-as", ours);
  await until("the news", async () => (await dune.ann.news()).some(({ claim }) => claim.id === ours));
});

await check("news keeps a contradiction when the claim's words are erased", async () => {
  const ours = await publish(dune, "The ferry is haunted.");
  const isNews = async () => (await dune.ann.news()).some(({ claim }) => claim.id === ours);
  await until("the claim", async () => (await inland.ann.record(ours).catch(() => null))?.body);
  await judge(inland, ours, "true");
  await until("the news", isNews);
  north.ledger.run("erase", ours, "--reason", "Court order");
  north.ledger.run("search", "sand");
  assert.ok(await isNews());
});

await check("a partner gets no draft", async () => {
  const { claim } = await draft(dune.ann, "A secret of the dunes.");
  const after = await publish(dune, "Said afterwards.");
  await stands(inland, after, "single");
  assert.equal(south.ledger.json("show", claim).body, null);
});

await check("the list says when a partner was last heard, and why no more", async () => {
  await south.node.stop();
  await isIn(dune, "Inland", "unreachable");
  assert.ok((await partnerOf(dune, "Inland")).heard);
  assert.match(north.ledger.run("partner", "list"), /Inland.*not connected[^]*last\s+heard/);
  await south.start();
  await isIn(dune, "Inland", "connected");
});

await check("neighbours can be partners without leaving the server", async () => {
  await harbor.ann.askPartner(dune.link, dune.team);
  assert.equal((await dune.ann.askPartner(harbor.link, harbor.team)).is_granted, true);
  assert.deepEqual((await dune.ann.network()).requests, []);
  assert.equal((await partnerOf(dune, "Harbor")).state, "here");
  assert.equal(await counted(harbor), "Dune,Harbor");
  assert.equal(await standing(harbor, pier), "contested");
});

await check("ending a partnership ends counting and the connection", async () => {
  await dune.ann.endPartner(inland.team);
  assert.equal(await counted(dune), "Dune,Harbor");
  await isIn(inland, "Dune", "refused");
});

await check("a desk on the command line needs no id and no address of its own", async () => {
  const ledger = newLedger("laptop");
  ledger.run("key", "new", "--name", "eve", "--no-passphrase");
  ledger.run("team", "found", "--name", "Laptop", "--no-passphrase");
  const node = await startNode(ledger);
  ledger.run("partner", "add", `${south.url}de/claim/${sand}/`, "--allow-private");
  south.ledger.run("partner", "accept", "laptop");
  await counts(inland, "Dune,Inland,Laptop");
  await counts({ name: "Laptop", link: node.url }, "Inland,Laptop");
  assert.equal((await partnerOf(inland, "Laptop")).address, null);
  assert.equal(south.ledger.attempt("partner", "accept", "laptop").status, 1);
  south.ledger.run("partner", "remove", "Laptop");
  assert.equal(await counted(inland), "Dune,Inland");
  await node.stop();
});

async function post(desk, contact) {
  const body = JSON.stringify({ format: "assay-request/1", for: "partner", to: desk.team, contact });
  const headers = { "Content-Type": "application/json" };
  return (await fetch(`${desk.url}requests`, { method: "POST", headers, body })).status;
}

await check("a request that is sent again changes nothing, and hides no partner", async () => {
  const twin = await newDesk(south, "Harbor");
  const contact = await getJson(`${twin.link}contact.json`);
  assert.equal(await post(dune, { ...contact, address: "https://wrong.example/" }), 200);
  const { requests } = await dune.ann.network();
  assert.deepEqual(requests.map(({ address }) => address), [south.url]);
  assert.equal(await post(dune, contact), 200);
  assert.deepEqual((await dune.ann.network()).requests, requests);
  const remove = (name) => north.ledger.attempt("--team", dune.team, "partner", "remove", name).status;
  assert.deepEqual([remove("Harbor"), remove(twin.team)], [2, 0]);
  assert.equal(await counted(dune), "Dune,Harbor");
});

await check("a revoked key speaks for no desk", async () => {
  const [own, thief] = [newLedger("marsh"), newLedger("thief")];
  const records = `${own.folder}.assay`;
  const carry = (from, to) => {
    rmSync(records, { force: true });
    from.run("export", "--all", "-o", records);
    to.run("import", records);
  };
  own.run("key", "new", "--name", "mia", "--no-passphrase");
  const team = own.run("team", "found", "--name", "Marsh", "--no-passphrase");
  const key = thief.run("key", "new", "--name", "tom", "--no-passphrase");
  own.run("team", "member", key, "--name", "Tom", "--role", "editor");
  carry(own, thief);
  own.run("team", "revoke", key, "--nothing-good");
  carry(own, south.ledger);
  const node = await startNode(thief);
  const asks = () => thief.run("--team", team, "partner", "add", south.url, "--allow-private");
  thief.run("--team", team, "desk", "add");
  assert.throws(asks, /did not take the request/);
  assert.deepEqual((await inland.ann.network()).requests, []);
  assert.match(south.ledger.attempt("partner", "show", node.url, "--allow-private").stderr, /revoked/);
  await node.stop();
});

await check("a desk that is restored elsewhere asks again, and gets its later work", async () => {
  const [lost, fresh] = [await newServer("lost"), await newServer("fresh")];
  const vale = await newDesk(lost, "Vale");
  await vale.ann.askPartner(inland.link, inland.team);
  await inland.ann.acceptPartner(vale.team);
  const file = `${lost.ledger.folder}.desk`;
  const bo = await hire(vale, "Bo", "editor", 0);
  lost.ledger.run("desk", "backup", file);
  const later = await publish(vale, "Written after the download.");
  await stands(inland, later, "single");
  await lost.node.stop();
  fresh.ledger.run("desk", "restore", file);
  const again = await logIn(fresh.node, bo);
  await again.addNode(fresh.node.peer, fresh.url);
  assert.equal((await again.askPartner(inland.link, inland.team)).is_granted, true);
  await stands({ name: "Vale", link: fresh.url }, later, "single");
  await fresh.node.stop();
});

await check("a neighbour's wrong address for a partner's node cuts nobody off", async () => {
  const west = await newServer("west", "");
  const cliff = await newDesk(west, "Cliff");
  const { node } = await harbor.ann.followLink(cliff.link);
  await harbor.ann.askPartner(cliff.link, cliff.team);
  await west.node.stop();
  west.ledger.run("partner", "accept", "Harbor");
  const other = await harbor.ann.followLink(inland.link);
  for (const desk of [harbor, dune]) {
    await desk.ann.nameAlliance(desk.root, "Wrong");
    await desk.ann.admitDesks(desk.root, [{ ...other, node, address: "http://127.0.0.1:1/" }]);
  }
  await west.start(); // It may call no private address, so it has to be called.
  await isIn(harbor, "Cliff", "connected");
  for (const desk of [harbor, dune]) await desk.ann.endAlliance(desk.root);
  await west.node.stop();
});

await check("a node that its desk has removed is kept out", async () => {
  await dune.ann.askPartner(inland.link, inland.team);
  await isIn(inland, "Dune", "connected");
  const [{ id }] = (await inland.ann.overview()).nodes;
  await inland.ann.retract(id, "Stolen.");
  await isIn(inland, "Dune", "refused");
});

await north.node.stop();
await south.node.stop();
