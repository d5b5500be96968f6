// SPDX-License-Identifier: Apache-2.0
//
// An alliance is one signed list: joining, admitting, expelling and leaving.
import assert from "node:assert/strict";
import { join } from "node:path";

import { newKey, refuses } from "../desk/support.js";
import { check, expectDocumented, scratch, until } from "../../driver/index.js";
import {
  counted, counts, judge, newDesk, newServer, publish, stands,
} from "./servers.js";

const [north, south, west] = await Promise.all(
  ["north", "south", "west"].map((name) => newServer(name)),
);
const harbor = await newDesk(north, "Harbor");
const dune = await newDesk(north, "Dune");
const inland = await newDesk(south, "Inland");
const pier = await publish(inland, "The pier is sinking.");
const desks = [harbor, dune, inland];

const joins = (server) => server.ledger.attempt("alliance", "join", harbor.link, "--allow-private");
const allCount = (some) =>
  Promise.all(some.map((desk) => counts(desk, some.map(({ name }) => name).sort().join())));
async function admitAll() {
  const { requests } = await harbor.ann.network();
  await harbor.ann.admitDesks(harbor.root, requests);
  return requests.map(({ name }) => name).sort().join();
}

await check("a desk without an alliance can't be joined", async () => {
  const { status, stderr } = joins(south);
  assert.deepEqual([status, /is not an alliance's keeper/.test(stderr)], [3, true]);
  await refuses("forbidden", harbor.ann.nameAlliance(newKey(), "Coast"));
  await refuses("no-alliance", harbor.ann.admitDesks(harbor.root, []));
});

await check("each server joins once, and the keeper admits all at once", async () => {
  await harbor.ann.nameAlliance(harbor.root, "Coast");
  assert.deepEqual([north, south, west].map((one) => joins(one).status), [0, 0, 0]);
  assert.equal(await counted(inland), "Inland");
  assert.equal(await admitAll(), "Dune,Inland");
  await allCount(desks);
  assert.deepEqual((await harbor.ann.network()).requests, []);
});

await check("a desk that comes later asks by itself", async () => {
  const cliff = await newDesk(west, "Cliff");
  const [{ name, keeper, is_member }] = (await cliff.ann.network()).alliances;
  assert.deepEqual([name, is_member], ["Coast", false]);
  await cliff.ann.joinAlliance(keeper.address, keeper.id);
  assert.equal(await admitAll(), "Cliff");
  desks.push(cliff);
  await allCount(desks);
});

const isAsDocumented = (words, expression) =>
  expectDocumented(north.ledger.run("--json", ...words), expression);

await check("the commands print JSON as documented", async () => {
  await inland.ann.askPartner(harbor.link, harbor.team);
  const { roster } = (await harbor.ann.network()).alliances[0];
  const has = "any(x['requests'] and x['alliances'][0]['members'] for x in d['desks'])";
  isAsDocumented(["partner", "list"], has);
  isAsDocumented(["partner", "show", harbor.link, "--allow-private"], "d['desk']");
  isAsDocumented(["host", "list"], "len(d['desks']) == 2");
  isAsDocumented(["show", roster], "'roster' in str(d)");
  await inland.ann.endPartner(harbor.team);
});

await check("a neighbour that is not on the list counts nobody, and nobody it", async () => {
  const marsh = await newDesk(south, "Marsh");
  await judge(marsh, pier, "true");
  assert.equal(await counted(marsh), "Marsh");
  await stands(inland, pier, "single");
});

await check("members reach each other while the keeper's server is away", async () => {
  await north.node.stop();
  await judge(desks[3], pier, "false");
  await stands(inland, pier, "agreed");
  await north.start();
});

const older = join(scratch, "older.assay");

await check("expelling holds everywhere, and ends no hosting", async () => {
  await judge(dune, pier, "true");
  await stands(inland, pier, "contested");
  north.ledger.run("export", "--all", "-o", older);
  await harbor.ann.expelDesk(harbor.root, dune.team);
  await allCount([harbor, inland, desks[3]]);
  await stands(inland, pier, "agreed");
  await counts(dune, "Dune");
  await stands(dune, await publish(dune, "We go on."), "single");
  await refuses("already", harbor.ann.expelDesk(harbor.root, dune.team));
});

await check("an older list, and another desk's list, change nothing", async () => {
  south.ledger.run("import", older);
  await dune.ann.nameAlliance(dune.root, "Coast");
  await dune.ann.admitDesks(dune.root, [await dune.ann.followLink(inland.link)]);
  north.ledger.run("export", "--all", "-o", `${older}.2`);
  south.ledger.run("import", `${older}.2`);
  assert.equal(await counted(inland), "Cliff,Harbor,Inland");
});

await check("a server whose last desk is expelled learns it, and is then kept out", async () => {
  const cliff = desks[3];
  await harbor.ann.expelDesk(harbor.root, cliff.team);
  await counts(cliff, "Cliff");
  await until("the refusal", async () =>
    (await cliff.ann.network()).alliances[0].keeper.state === "refused");
});

await check("a desk leaves although its server has joined", async () => {
  await inland.ann.leaveAlliance(harbor.team);
  assert.equal(await counted(inland), "Inland");
  assert.equal((await inland.ann.joinAlliance(harbor.link, harbor.team)).is_granted, true);
  await allCount([harbor, inland]);
  south.ledger.run("alliance", "leave", "coast");
  assert.equal(await counted(inland), "Inland");
  assert.equal(south.ledger.attempt("alliance", "leave", "coast").status, 1);
});

await check("an alliance can be renamed and ended", async () => {
  await harbor.ann.nameAlliance(harbor.root, "Shore");
  const { roster } = await harbor.ann.network();
  assert.deepEqual([roster.name, roster.members.map(({ id }) => id)], ["Shore", [harbor.team, inland.team]]);
  await harbor.ann.endAlliance(harbor.root);
  assert.equal(await counted(harbor), "Harbor");
  assert.equal(joins(south).status, 3);
});

await Promise.all([north, south, west].map(({ node }) => node.stop()));
