// SPDX-License-Identifier: Apache-2.0
//
// Hosting a desk is separate from counting it.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";

import { client, foundAt, founding, refuses } from "../desk/support.js";
import { check, newLedger, scratch } from "../../driver/index.js";
import { codeOf, counted, newDesk, newServer, publish, standing } from "./servers.js";

const north = await newServer("north");
const { run, json } = north.ledger;
const harbor = await newDesk(north, "Harbor");
const dune = await newDesk(north, "Dune");
const sand = await publish(dune, "The sand is sold.");
const hosted = () =>
  json("host", "list").desks.map(({ name, state }) => `${name} ${state}`).sort().join();

await check("each link creates one desk", async () => {
  const links = run("host", "invite", "--desks", "2").split("\n");
  assert.equal(new Set(links).size, 2);
  await client(north.node).found(founding(codeOf(links[0]), "Cliff"));
  await refuses("bad-code", client(north.node).found(founding(codeOf(links[0]), "Marsh")));
  assert.equal(hosted(), "Cliff open,Dune open,Harbor open");
  assert.throws(() => newLedger("bare").run("host", "invite"), /assay host setup/);
});

await check("trusting a hosted desk, and ending that, leaves its hosting alone", async () => {
  run("trust", "add", "Dune");
  assert.equal(await counted(harbor), "Dune,Harbor");
  run("trust", "remove", "Dune");
  assert.equal(await counted(harbor), "Harbor");
  assert.equal(await standing(dune, await publish(dune, "We are still here.")), "single");
});

await check("a closed desk reads and writes nothing, and keeps its room", async () => {
  assert.equal(north.ledger.attempt("host", "remove", "Dune").status, 3);
  run("host", "close", "Dune");
  assert.equal((await dune.ann.overview()).is_closed, true);
  assert.equal((await dune.ann.chain(sand)).standing.name, "single");
  await refuses("closed", dune.ann.claim({ text: "More." }));
  await refuses("closed", dune.ann.captureUrl("https://news.example/"));
  await refuses("closed", dune.ann.followLink(harbor.link));
  assert.equal(await standing(dune, sand), "single");
  run("host", "open", "Dune");
  await dune.ann.claim({ text: "More." });
  assert.equal(await counted(harbor), "Harbor");
});

await check("static files are one desk's room", () => {
  const has = (name, ...more) => {
    run("site", join(scratch, name), ...more);
    return existsSync(join(scratch, name, "claim", sand));
  };
  assert.deepEqual([has("root"), has("dune", "--team", "Dune")], [false, true]);
});

await check("a removed desk can't log in, and has no room", async () => {
  run("host", "close", "Dune");
  run("host", "remove", "Dune");
  await refuses("off", dune.ann.overview());
  assert.equal((await fetch(dune.link)).status, 404);
  assert.equal(north.ledger.attempt("host", "close", "Dune").status, 1);
});

await check("a desk from a setup code is told apart by opening it", async () => {
  const marsh = await foundAt(north, "Marsh");
  assert.equal(await counted(harbor), "Harbor,Marsh");
  assert.match(north.ledger.attempt("trust", "remove", "Marsh").stderr, /assay host open/);
  await refuses("off", marsh.ann.overview());
  run("host", "open", "Marsh");
  assert.equal((await marsh.ann.overview()).room_folder, `desks/${marsh.team}/`);
  assert.equal(await counted(harbor), "Harbor");
});

await check("desks that share the root choose no partner for each other", async () => {
  const cove = await foundAt(north, "Cove");
  const cliff = json("host", "list").desks.find(({ name }) => name === "Cliff");
  await cove.ann.askPartner(cliff.link, cliff.id);
  const link = north.url + (await cove.ann.overview()).room_folder;
  assert.equal(await counted({ link }), "Cliff,Cove");
  assert.equal(await counted(harbor), "Cove,Harbor");
});

await check("a further desk from a setup code ends no partnership at the root", async () => {
  const cliff = json("host", "list").desks.find(({ name }) => name === "Cliff");
  await harbor.ann.askPartner(cliff.link, cliff.id);
  const reef = await foundAt(north, "Reef");
  assert.equal(await counted(harbor), "Cliff,Cove,Harbor,Reef");
  assert.equal((await reef.ann.overview()).room_folder, `desks/${reef.team}/`);
});

await north.node.stop();
