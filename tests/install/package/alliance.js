// SPDX-License-Identifier: Apache-2.0
//
// Ten desks on three servers become an alliance, with three commands a server.
// Then one joins, one is expelled, one moves, and a server is lost and restored.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { join } from "node:path";

import { Desk } from "./desks.js";
import { CERTIFIED, OFFICE, Server, step, tell, until } from "./servers.js";

const { RELEASED_ASSAY, RELEASED_ASSAYD, SERVERS_WORK: work } = process.env;
const DESK_COUNTS = { north: 4, south: 3, walled: 3 };
const FAR = "/mnt/far";
const EXPELLED_MS = 10_000;

/** The keeper's desk is the first. */
const desks = [];
const servers = {};
let members;
let common;

const each = (all, act) => Promise.all(all.map(act));
const teamsOf = (some) => some.map(({ team }) => team).sort();
const everyServer = () => Object.values(servers);

const oldLedger = join(work, "released");
const old = (...words) =>
  execFileSync(RELEASED_ASSAY, ["--ledger", oldLedger, ...words], {
    encoding: "utf8",
    stdio: "pipe",
  });

/** A node of an earlier release, which has to be connected by hand. */
async function startOldNode() {
  const { north } = servers;
  const [node] = (await north.sh("assay status")).split(/\s/);
  old("init");
  const words = ["--ledger", oldLedger, "--listen", `${OFFICE}:7118`];
  spawn(RELEASED_ASSAYD, [...words, "--peer", `${node}@north.example:7117`], {
    stdio: "ignore",
  });
  const [own] = (await until("the old node", () => old("status"))).split(/\s/);
  north.write("/etc/assay/conf.d/old.conf", `[network]\nallow = ${own}\n`);
  await north.sh("systemctl reload assayd");
  for (const { team } of desks) old("trust", "add", team);
}

/** Each member publishes, and that reaches every room and the old node. */
async function allStayInStep(news) {
  const claim = await desks[0].app.claim({ text: news });
  await desks[0].judge(claim);
  await each(members.slice(1), async (desk) => {
    await until(`${desk.name} to get the claim`, async () =>
      (await desk.app.record(claim)).body);
    await desk.judge(claim);
  });
  await allCount(claim, members);
  await until("the old node to get all verdicts", () =>
    JSON.parse(old("--json", "chain", claim)).verdicts
      .filter((one) => one.rationale).length === members.length);
  return claim;
}

const allCount = (claim, some, limitMs) =>
  each(some, (desk) =>
    until(`${desk.name} to count ${some.length} desks`, async () => {
      assert.deepEqual(await desk.counted(claim), teamsOf(some));
      return true;
    }, limitMs));

async function admitAll(count) {
  const [keeper] = desks;
  const { requests } = await keeper.app.network();
  assert.equal(requests.length, count);
  await keeper.app.admitDesks(keeper.root, requests);
}

async function setUp(name) {
  const server = (servers[name] = await Server.boot(name));
  await server.install();
  const far = name === "south" ? ` --backup ${FAR}` : "";
  const links = await server.type(
    `assay host setup ${server.domain} --desks ${DESK_COUNTS[name]} ${CERTIFIED}${far}`,
  );
  return links.split("\n");
}

async function formAlliance() {
  const names = Object.keys(DESK_COUNTS);
  const links = await each(names, setUp);
  for (const [index, name] of names.entries()) {
    for (const link of links[index]) {
      desks.push(await Desk.create(servers[name], link, `Desk ${desks.length}`));
    }
  }
  members = [...desks];
  await each(desks, (desk) => desk.work());
  await desks[0].app.nameAlliance(desks[0].root, "Coast Alliance");
  for (const server of everyServer()) {
    await server.type(`assay alliance join ${desks[0].link}`);
    assert.equal(server.typed.length, 3);
  }
  await admitAll(9);
}

async function theWallHolds() {
  const { north, walled } = servers;
  const connects = async (from, url) =>
    (await from.attempt(`curl -sk --connect-timeout 2 -m 3 -o /dev/null \\
      -w '%{num_connects}' ${url}`)).out === "1";
  assert.ok(await connects(walled, north.url));
  assert.ok(await connects(servers.south, "http://north.example:7117/"));
  assert.ok(!(await connects(walled, "http://north.example:7117/")));
  assert.ok(!(await connects(north, walled.url)));
}

async function eleventhJoins() {
  const { walled } = servers;
  const link = await walled.sh("assay host invite");
  const desk = await Desk.create(walled, link, "Desk 10");
  desks.push(desk);
  await desk.work();
  await desk.app.joinAlliance(desks[0].link, desks[0].team);
  await admitAll(1);
  members.push(desk);
  old("trust", "add", desk.team);
}

async function expel(desk) {
  members = members.filter((member) => member !== desk);
  const begin = Date.now();
  await desks[0].app.expelDesk(desks[0].root, desk.team);
  await allCount(common, members, EXPELLED_MS);
  console.log(`   It held everywhere after ${Date.now() - begin} ms.`);
  await desk.belongings();
}

/** All that readers and members have, at the links of now. */
async function remember() {
  const links = desks.map(({ link }) => link);
  const take = () =>
    each(desks, async (desk, index) => ({
      room: await desk.publicAnswers(links[index]),
      own: await desk.belongings(),
    }));
  const before = await take();
  return () =>
    until("everything to be as before", async () => {
      assert.deepEqual(await take(), before);
      return true;
    });
}

async function move(desk, server) {
  const adopting = server.sh(`assay host adopt ${desk.link}`);
  const request = await until("the request to move", async () =>
    (await desk.app.overview()).move_requests[0]);
  await desk.app.moveTo(request, "Moved.");
  await adopting;
  desk.formerHost = desk.server.name;
  await desk.logIn(server);
}

async function destroyAndRestore() {
  const lost = servers.south;
  const node = async () => (await servers.south.sh("assay status")).split(/\s/)[0];
  const id = await node();
  await lost.sh("systemctl is-active assay-backup.timer; systemctl start assay-backup");
  const password = lost.read("/etc/assay/backup.password");
  execFileSync("cp", ["-a", lost.root + FAR, join(work, "far")]);
  await lost.destroy();

  const south = (servers.south = await Server.boot("south"));
  execFileSync("cp", ["-a", join(work, "far"), south.root + FAR]);
  south.write("/root/password", password);
  // The user assay gets another number.
  await south.sh("rm site.crt site.key; useradd --system --uid 100 other");
  await south.install();
  const restore = `assay host setup south.example --restore ${FAR}`;
  const wrong = await south.attempt(`RESTIC_PASSWORD=wrong ${restore}`);
  assert.match(wrong.errors, /nothing was restored/);
  assert.equal(await south.type(`RESTIC_PASSWORD_FILE=password ${restore}`), "");
  assert.equal(await node(), id);
  await south.sh(`RESTIC_PASSWORD_FILE=password ${restore}; assay check`);
  await each(desks.filter(({ server }) => server === lost), (desk) => desk.logIn(south));
}

async function draftsStayedAtHome() {
  for (const desk of desks) {
    const others = desks.filter((other) => other !== desk);
    for (const other of others) await other.askFor(desk);
    const has = ({ received }) => received.some((b) => b.includes(desk.secret));
    assert.deepEqual(desks.filter(has).map(({ name }) => name), [desk.name]);

    const folders = everyServer().map((it) => [it.name, `${it.root}/var/lib/assay`]);
    const holders = [...folders, ["old", oldLedger]].filter(([, folder]) =>
      spawnSync("grep", ["-rqsF", desk.secret, folder]).status === 0);
    assert.deepEqual(
      holders.map(([name]) => name).filter((name) => name !== desk.formerHost),
      [desk.server.name],
    );
  }
}

await tell(async () => {
  await step("ten desks form an alliance", formAlliance);
  await step("one server gets out only at port 443", theWallHolds);
  await step("all count each other, beside an old node", async () => {
    await startOldNode();
    await allStayInStep("The tide has stopped.");
  });
  await step("an eleventh desk joins", async () => {
    await eleventhJoins();
    common = await allStayInStep("The moon is a lamp.");
  });
  await step("one is expelled", () => expel(desks[5]));
  const isAsBefore = await remember();
  await step("one moves", async () => {
    await move(desks[2], servers.south);
    await isAsBefore();
    await allStayInStep("Fish can fly.");
  });
  await step("a server is destroyed and restored", async () => {
    await destroyAndRestore();
    await isAsBefore();
    await allStayInStep("Salt is sweet.");
  });
  await step("no desk got a byte of another's drafts", draftsStayedAtHome);
});
