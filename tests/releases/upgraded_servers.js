// SPDX-License-Identifier: Apache-2.0
//
// A release sets servers up. Today's programs take them over one by one.
import assert from "node:assert/strict";

import { counts } from "../integration/alliance/servers.js";
import { Clock, allowFetching, check, serve, until } from "../driver/index.js";
import { chainAt, names, proofAt, verified, witnessed } from "../integration/time/desks.js";
import { RELEASED, Server, TODAY, WITNESSES, hostDesk, setUpServers } from "./servers.js";

const { north, south, west, dune, pier } = await setUpServers();
const before = await witnessed(north, pier, WITNESSES);

/** Each server publishes, and gets receipts from the servers that count it. */
async function exchangeReceipts(round) {
  const [harbor, inland, cliff] = [north, south, west].map((server) =>
    server.publish(`The ${server.name} road is closed for the ${round} time.`));
  await witnessed(north, harbor, WITNESSES);
  await witnessed(south, inland, "Harbor sound");
  await until("a receipt for Cliff", async () => {
    const { verdicts } = await chainAt(west, cliff.claim);
    return /^(Dune|Harbor) sound$/.test(names(verdicts[0].witnesses)); // Both are at north.
  });
  const { status, of } = await verified(await proofAt(north, harbor.claim));
  assert.deepEqual([status, names(of(harbor.verdict).witnesses)], [0, WITNESSES]);
}

await check("an upgraded server goes on with a released partner and ally", async () => {
  await north.start(TODAY);
  await exchangeReceipts("first");
  for (const { ledger, team } of [north, south]) {
    const [{ partners }] = ledger.json("partner", "list", "--team", team).desks;
    assert.deepEqual(partners.map(({ state }) => state), ["connected"]);
  }
});

await check("an upgraded witness continues its receipts, and the old ones hold", async () => {
  await south.start(TODAY);
  await exchangeReceipts("second");
  assert.deepEqual((await witnessed(north, pier, WITNESSES)).witnesses, before.witnesses);
});

await check("the keeper changes its alliance, and a released member follows", async () => {
  await counts({ ...west, link: west.url }, "Cliff,Dune,Harbor");
  await (await dune.logIn()).expelDesk(dune.root, north.team);
  await counts({ ...west, link: west.url }, "Cliff,Dune");
});

for (const { node, ledger } of [north, south, west]) {
  await node.stop();
  assert.deepEqual(ledger.json("check").unlisted, []);
}

await check("an upgraded node keeps visiting what its desk follows", async () => {
  let visits = 0;
  const site = await serve(({ url }, response) => {
    if (url === "/robots.txt") return response.writeHead(404).end();
    visits++;
    return response.end("Claim,Rating\nFerries are free.,False\n");
  });
  const [east, clock] = [new Server("east"), new Clock()];
  function start(programs) {
    allowFetching(site, programs.assay);
    return east.start(programs, { env: { ...clock.env, ASSAY_PROGRAM: process.env.ASSAY_PROGRAM } });
  }

  await start(RELEASED);
  const marsh = await hostDesk(east, "Marsh");
  await (await marsh.logIn()).note("follow", marsh.team, { url: `${site}sheet` });
  await until("the release's visit", () => east.ledger.hasWords("Ferries are free."));
  await east.node.stop();
  visits = 0;
  await start(TODAY);
  clock.advance(2 * 60 * 60);
  await until("today's visit", () => visits > 0);
  await east.node.stop();
});

process.exit();
