// SPDX-License-Identifier: Apache-2.0
//
// A partner follows a server to the address that its desk has announced.
import assert from "node:assert/strict";

import { logIn } from "../desk/support.js";
import { freePort } from "../../driver/http.js";
import { check, startNode } from "../../driver/index.js";
import { newDesk, newServer, publish, stands } from "./servers.js";

const north = await newServer("north");
// It may call no private address, so it has to be called.
const west = await newServer("west", "");
const harbor = await newDesk(north, "Harbor");
const cliff = await newDesk(west, "Cliff");
const newPort = await freePort();

async function restartAt(port) {
  await west.node.stop();
  west.node = await startNode(west.ledger, { port, config: `url = http://127.0.0.1:${newPort}/` });
  cliff.ann = await logIn(west.node, cliff.ann);
}

await harbor.ann.askPartner(cliff.link, cliff.team);
await cliff.ann.acceptPartner(harbor.team);

await check("the announcement travels by the old address", async () => {
  await restartAt(west.node.port);
  assert.ok((await cliff.ann.overview()).has_new_address);
  await cliff.ann.addNode();
  await stands(harbor, await publish(cliff, "The cliff is falling."), "single");
});

await check("the partner calls the new address when the old one has gone", async () => {
  await restartAt(newPort);
  await stands(harbor, await publish(cliff, "The path is closed."), "single");
});

await north.node.stop();
await west.node.stop();
