// SPDX-License-Identifier: Apache-2.0
//
// Servers that keep many other peers still dial their desks' partners.
import assert from "node:assert/strict";

import { check, newLedger, startHost, until } from "../../driver/index.js";
import { newKey } from "../desk/support.js";
import { formatId } from "../../../web/assets/verify/id.js";
import { freePort } from "../../driver/http.js";

const away = await freePort();
const peer = () => `${formatId("node", Buffer.from(newKey().publicKey).toString("hex"))}@127.0.0.1:${away}`;

async function crowdedDesk(name) {
  const ledger = newLedger(name);
  const peers = Array.from({ length: 39 }, peer).join("\n ");
  ledger.newTeam(name);
  const node = await startHost(ledger, { config: `[network]\nprivate-links = yes\npeers = ${peers}` });
  ledger.run("desk", "add");
  return { ledger, node };
}

const desks = [await crowdedDesk("Harbor"), await crowdedDesk("Inland")];

await check("a partner is dialled beside 39 other peers", async () => {
  const [harbor, inland] = desks;
  harbor.ledger.run("partner", "add", inland.node.url, "--allow-private");
  inland.ledger.run("partner", "add", harbor.node.url, "--allow-private");
  const claim = inland.ledger.run("claim", "add", "--text", "The pier has sunk.");
  await until("the claim", () => harbor.ledger.attempt("show", claim).status === 0);
});

await check("the list of peers names the partner's desk", async () => {
  const lists = () => desks.map(({ ledger }) => ledger.run("peers")).join("\n");
  await until("the names", () => /desk: Inland.*desk: Harbor/s.test(lists()));
  assert.doesNotMatch(lists(), /:0$/m);
});

await Promise.all(desks.map(({ node }) => node.stop()));
