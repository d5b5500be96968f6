// SPDX-License-Identifier: Apache-2.0
//
// A desk that has signed its leaving stops counting, and people are told.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { hire } from "../desk/support.js";
import {
  check, condition, expectDocumented, newLedger, scratch, startNode, until,
} from "../../driver/index.js";
import {
  absentDesks, counted, counts, judge, newDesk, newServer, publish, standing, stands,
} from "./servers.js";

const [north, south, west] = await Promise.all(
  ["north", "south", "west"].map((name) => newServer(name)),
);
const harbor = await newDesk(north, "Harbor");
const inland = await newDesk(south, "Inland");
const cliff = await newDesk(west, "Cliff");
const ALL = "Cliff,Harbor,Inland";

const admitAll = async () => harbor.ann.admitDesks(harbor.root, (await harbor.ann.network()).requests);
const leavers = async ({ ann }) =>
  (await ann.network()).alliances[0].members.filter(({ has_left }) => has_left).map(({ name }) => name).join();
const rows = async (member) => (await member.inbox()).items.filter(({ kind }) => kind === "left");
const listOf = ({ ledger }) => ledger.run("partner", "list").replace(/[\s│|]+/g, " ");

await harbor.ann.nameAlliance(harbor.root, "Coast");
for (const { ann } of [inland, cliff]) await ann.joinAlliance(harbor.link, harbor.team);
await admitAll();
await Promise.all([harbor, inland, cliff].map((desk) => counts(desk, ALL)));
const pier = await publish(inland, "The pier is sinking.");
const gulls = await publish(cliff, "The gulls have left.");
await judge(cliff, pier, "true");
await stands(inland, pier, "contested");

const PATHS = ["", "feed.atom", "api/v1/claims", "api/v1/claims?q=gulls", "api/v1/changes?after=0"];
const site = join(scratch, "site");

/** Where Inland's readers find Cliff's check. */
async function placesOfGulls() {
  const texts = await Promise.all(PATHS.map(async (path) => (await fetch(inland.link + path)).text()));
  south.ledger.run("site", site, "--url", "https://inland.example/");
  return [
    ...PATHS.filter((_, index) => texts[index].includes(gulls)),
    ...((await fetch(`${inland.link}claim/${gulls}/`)).ok ? ["page"] : []),
    ...(fs.existsSync(join(site, "claim", gulls, "index.html")) ? ["site"] : []),
  ];
}
const isEverywhere = () =>
  until("the check everywhere", async () => (await placesOfGulls()).length === PATHS.length + 2);

/** Lets a second pass in which nothing is received. */
async function nextSecond() {
  const second = Math.floor(Date.now() / 1000) + 1;
  await until("the next second", () => Date.now() / 1000 >= second + 1);
  return second;
}

/** @param {number} time */
const wasContested = async (time) =>
  (await (await fetch(`${inland.link}api/v1/claims/${pier}/chain.json?as_of=${time}`)).text())
    .includes('"contested"');

await check("members stop showing a desk that has left", async () => {
  await isEverywhere();
  const then = await nextSecond();
  await cliff.ann.leaveAlliance(harbor.team);
  await Promise.all([harbor, inland].map((desk) => counts(desk, "Harbor,Inland")));
  assert.deepEqual(await placesOfGulls(), []);
  assert.equal(await standing(inland, pier), "single");
  assert.deepEqual(await inland.ann.news(), []);
  assert.deepEqual([await wasContested(then), await wasContested(await nextSecond())], [true, false]);
});

await check("the lists say so, and tell the keeper what to do", async () => {
  assert.deepEqual([await leavers(harbor), await leavers(inland)], ["Cliff", "Cliff"]);
  expectDocumented(north.ledger.run("partner", "list", "--json"));
  assert.match(listOf(north), /Cliff \S+ \S has left the alliance To take it off the list.*Expel/);
  assert.match(listOf(south), /Cliff \S+ \S has left the alliance/);
  assert.doesNotMatch(listOf(south), /Expel|accepted/);
});

await check("only the keeper's editors get a row in the inbox", async () => {
  const [row, ...more] = await rows(harbor.ann);
  assert.deepEqual([row.subject.id, row.route, row.done_on, more], [cliff.team, "partners", null, []]);
  assert.deepEqual(await rows(inland.ann), []);
  assert.deepEqual(await rows(await hire(harbor, "Cat", "checker")), []);
});

await check("a new list keeps the desk, which counts again when it comes back", async () => {
  await harbor.ann.nameAlliance(harbor.root, "Shore");
  assert.equal(await leavers(harbor), "Cliff");
  assert.equal((await cliff.ann.joinAlliance(harbor.link, harbor.team)).is_granted, true);
  await Promise.all([harbor, inland, cliff].map((desk) => counts(desk, ALL)));
  assert.deepEqual([await leavers(harbor), await rows(harbor.ann)], ["", []]);
  await isEverywhere();
});

await check("expelling ends the row, and the desk can be admitted again", async () => {
  const then = await nextSecond();
  await cliff.ann.leaveAlliance(harbor.team);
  await until("the row", async () => (await rows(harbor.ann)).length === 1);
  await harbor.ann.expelDesk(harbor.root, cliff.team);
  assert.ok(await wasContested(then));
  assert.deepEqual([await leavers(harbor), await rows(harbor.ann)], ["", []]);
  assert.equal((await cliff.ann.joinAlliance(harbor.link, harbor.team)).is_granted, false);
  await admitAll();
  await Promise.all([harbor, inland, cliff].map((desk) => counts(desk, ALL)));
});

await check("the command says that members go on counting without a signature", async () => {
  const { stderr } = west.ledger.attempt("alliance", "leave", "Shore");
  assert.match(stderr, /not\s+signed.*to\s+expel/s);
  assert.doesNotMatch(stderr, /30\s+days/);
  assert.deepEqual([await counted(cliff), await counted(harbor)], ["Cliff", ALL]);
  await harbor.ann.expelDesk(harbor.root, cliff.team);
});

await check("the command signs for a desk that is a member through its ledger", async () => {
  const ledger = newLedger("marsh");
  ledger.run("alliance", "join", harbor.link, "--allow-private");
  ledger.run("key", "new", "--name", "eve", "--no-passphrase");
  ledger.run("team", "found", "--hold=no", "--name", "Marsh", "--no-passphrase");
  const node = await startNode(ledger);
  ledger.run("desk", "add");
  await harbor.ann.admitDesks(harbor.root, [{ ...(await harbor.ann.followLink(node.url)), address: null }]);
  await counts({ name: "Marsh", link: node.url }, "Harbor,Inland,Marsh");
  await counts(harbor, "Harbor,Inland,Marsh");
  assert.match(ledger.attempt("alliance", "leave", "Shore").stderr, /is signed.*30\s+days/s);
  await counts(harbor, "Harbor,Inland");
  await node.stop();
});

await check("the keeper can't leave", async () => {
  north.ledger.run("alliance", "join", harbor.link, "--allow-private");
  const { status, stderr } = north.ledger.attempt("--team", harbor.team, "alliance", "leave", "Shore");
  assert.deepEqual([status, /keeper can't leave/.test(stderr)], [3, true]);
});

await check("a desk that has left raises no alarm", async () => {
  await inland.ann.leaveAlliance(harbor.team);
  await counts(harbor, "Harbor");
  await south.node.stop();
  await harbor.ann.admitDesks(harbor.root, await absentDesks(1));
  await condition(north.ledger, "alliance-away");
  await harbor.ann.expelDesk(harbor.root, (await harbor.ann.network()).roster.members.at(-1).id);
  await condition(north.ledger, "alliance-away", false);
});

process.exit();
