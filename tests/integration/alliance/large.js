// SPDX-License-Identifier: Apache-2.0
//
// In a large alliance, a missing connection says nothing about a member.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";

import { logIn } from "../desk/support.js";
import { check, expectDocumented, until } from "../../driver/index.js";
import { absentDesks, counts, newDesk, newServer } from "./servers.js";

const [north, south] = await Promise.all(["north", "south"].map((name) => newServer(name)));
const harbor = await newDesk(north, "Harbor");
const inland = await newDesk(south, "Inland");
const absent = await absentDesks(198);

const membersOf = ({ ledger }) => ledger.json("partner", "list").desks[0].alliances[0].members;
const indirectOf = (server) => membersOf(server).filter(({ is_indirect }) => is_indirect);
const isConnected = (server) => membersOf(server).some(({ state }) => state === "connected");
const notAsked = ({ ledger }) => ledger.json("status").not_asked.length;

async function restore(server) {
  await server.node.kill();
  rmSync(server.ledger.folder, { recursive: true });
  server.ledger.run("restore", `${server.ledger.folder}.backup`);
  await server.start();
  await until("the end of the wait", () => !server.ledger.json("status").is_catching_up);
}

await harbor.ann.nameAlliance(harbor.root, "Coast");
await inland.ann.joinAlliance(harbor.link, harbor.team);
await harbor.ann.admitDesks(harbor.root, (await harbor.ann.network()).requests);
await counts(inland, "Harbor,Inland");

await check("with eight other nodes, each failure is shown", async () => {
  await harbor.ann.admitDesks(harbor.root, absent.slice(0, 7));
  await until("a failure", () => isConnected(north) && membersOf(north).some(({ state }) => state === "unreachable"));
  assert.deepEqual(indirectOf(north), []);
  assert.match(north.ledger.run("partner", "list"), /not connected:/);
});

await check("with nine, checks come through other members", async () => {
  await harbor.ann.admitDesks(harbor.root, absent.slice(7, 8));
  await until("eight desks", () => indirectOf(north).length === 8 && indirectOf(south).length === 8);
  expectDocumented(north.ledger.run("partner", "list", "--json"));
});

await check("a restored node lists no ally once one has answered", async () => {
  north.ledger.run("backup", "--all", `${north.ledger.folder}.backup`);
  await restore(north);
  assert.equal(notAsked(north), 0);
});

await check("without any connection, the reasons and the nodes are listed", async () => {
  await south.node.stop();
  await restore(north);
  assert.equal(notAsked(north), 9);
  assert.deepEqual(indirectOf(north), []);
  assert.match(north.ledger.run("partner", "list"), /not connected:/);
});

await check("an ally's late answer stands for all", async () => {
  await south.start();
  await until("all are asked", () => notAsked(north) === 0);
});

await check("200 members take a line each", async () => {
  harbor.ann = await logIn(north.node, harbor.ann);
  await harbor.ann.admitDesks(harbor.root, absent.slice(8));
  await until("all desks", () => indirectOf(south).length === 198);
  const list = south.ledger.run("partner", "list");
  const lines = list.split("\n");
  assert.match(list, /Member Harbor.*connected\n.*The checks of 198 desks come through other members/);
  assert.doesNotMatch(list, /not connected|closed/);
  assert.ok(lines.length < 210 && lines.every((line) => line.length <= 80));
});

process.exit();
