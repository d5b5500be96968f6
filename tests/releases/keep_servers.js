// SPDX-License-Identifier: Apache-2.0
//
// Keeps what a release's server and its mirror store, for stored_servers.py.
//
//   run.sh keep_servers.js FOLDER
//
// FOLDER is tests/releases/COMMIT; the files go into its new subfolder servers.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join, resolve } from "node:path";

import { until } from "../driver/index.js";
import { chainAt, names, proofAt, witnessed } from "../integration/time/desks.js";
import { keepIn } from "./keeping.js";
import { RELEASED, Server, WITNESSES, setUpServers } from "./servers.js";

const folder = resolve(process.argv[2], "servers");

/** A draft, a hidden and an erased check, and a reader's report. */
async function addPrivateWork(north, pier) {
  north.write("The quillwort draft is not ready.");
  const hidden = north.publish("The hidden quillwort is blooming.");
  const erased = north.publish("Tim Featherstone rang the bell.");
  for (const made of [hidden, erased]) await witnessed(north, made, WITNESSES);
  north.run("hide", hidden.claim);
  north.run("erase", erased.claim, "--all", "--reason", "Order 12/34");
  north.run("room", "release", pier.capture);
  const body = new URLSearchParams({ text: "It was mended in June.", team: north.team });
  assert.ok((await fetch(`${north.url}claim/${pier.claim}/report/`, { method: "POST", body })).ok);
}

async function addMirror(first, pier) {
  const config = `mirror-of = ${first.node.id}@${first.url}`;
  const mirror = await new Server("mirror").start(RELEASED, { config });
  await first.start(RELEASED, { config: `mirrors = ${mirror.node.id}` });
  await until("the mirror", async () => (await fetch(`${mirror.url}health`)).ok);
  await witnessed(mirror, pier, WITNESSES);
  await until("the saved page", () => mirror.ledger.hasWords("pier is sinking", "captures"));
  return mirror;
}

const { pack } = keepIn(folder);
const { north, south, west, pier } = await setUpServers();
const opinion = south.run("verdict", "add", pier.claim, "--rating", "true", "--rationale", "It is.");
// North signs for two desks, and its receipt may bear either name.
await until("north's receipt", async () => (await chainAt(north, pier.claim)).verdicts.some(
  ({ record, witnesses }) => record.id === opinion && /^(Dune|Harbor) sound$/.test(names(witnesses))));
await addPrivateWork(north, pier);
const mirror = await addMirror(north, pier);
fs.writeFileSync(join(folder, "receipts.proof"), await proofAt(north, pier.claim));
for (const { node } of [mirror, north, south, west]) await node.stop();

north.run("backup", "--all", "backup");
north.run("desk", "backup", join(folder, "harbor.desk"), "--team", "Harbor");
pack("north", "server.tar.gz");
pack("mirror", "mirror.tar.gz");
pack("backup", "backup.tar.gz");
