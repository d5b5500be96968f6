// SPDX-License-Identifier: Apache-2.0
//
// Conditions that other machines cause, and who hears of them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { join } from "node:path";
import { createServer } from "node:tls";

import { client, foundAt, founding, hire, logIn } from "../desk/support.js";
import { freePort } from "../../driver/http.js";
import {
  Clock, Ledger, allowFetching, check, condition, expectDocumented, newLedger, scratch,
  serve, startHost, startNode, until,
} from "../../driver/index.js";

const HOUR = 3600;
const OPEN = ["--allow", "open"];

let isSiteUp = false;
const site = await serve((_, response) =>
  response.writeHead(isSiteUp ? 200 : 404, { "Content-Type": "text/html" }).end(
    `<script type="application/ld+json">${JSON.stringify({
      "@context": "https://schema.org",
      "@type": "ClaimReview",
      claimReviewed: "The tide has stopped.",
      reviewRating: { alternateName: "False" },
    })}</script>`));
allowFetching(site);

async function newServer(name, config = "", more = {}) {
  const clock = new Clock();
  const ledger = newLedger(name, { env: clock.env });
  const server = { clock, ledger };
  server.start = async () => {
    server.node = await startHost(ledger, {
      port: server.node?.port,
      args: OPEN,
      config: `[network]\nprivate-links = yes\n[alarms]\nignore = backup-old disk-low sandbox\n${config}`,
      env: { ...clock.env, ...more },
    });
  };
  await server.start();
  return server;
}

const causes = async (member) =>
  (await member.inbox()).items.filter(({ kind }) => kind === "condition").map(({ cause }) => cause).join();

await check("a failed backup reaches the page and the host's editors, but no guest", async () => {
  const host = await newServer("backup");
  const { ledger, node } = host;
  const harbor = await foundAt(host, "Harbor", 0);
  const ben = await hire(harbor, "Ben", "checker");
  const said = founding(ledger.run("host", "invite").split("=").at(-1), "Guest", 0);
  const { grant } = await client(node).found(said);
  const guest = await logIn(node, { signer: said.founder, grant });
  const page = async () => (await fetch(ledger.run("open", "--operator", "--no-browser"))).text();
  ledger.run("backup", "--failed", "The <b>tape</b> has torn.");
  await condition(ledger, "backup-failed");
  expectDocumented(ledger.run("status", "--json"));
  assert.match(await page(), /The last backup failed.*&lt;b&gt;tape/);
  assert.deepEqual(await Promise.all([harbor.ann, ben, guest].map(causes)), ["backup-failed", "", ""]);
  ledger.run("backup", "--all", join(scratch, "copy"));
  await condition(ledger, "backup-failed", false);
  assert.doesNotMatch(await page(), /backup failed/);
  assert.equal(await causes(harbor.ann), "");
  await node.stop();
});

await check("the heartbeat stops while a condition lasts, and its failure is one", async () => {
  let [beats, status] = [0, 500];
  const monitor = await serve((_, response) => response.writeHead(status).end(`${beats++}`));
  const { ledger, node, clock } = await newServer("heartbeat", `heartbeat = ${monitor}secret`);
  assert.doesNotMatch(JSON.stringify(await condition(ledger, "heartbeat")), /secret/);
  status = 200;
  ledger.run("backup", "--failed", "No tape.");
  await condition(ledger, "backup-failed");
  clock.advance(HOUR);
  await condition(ledger, "heartbeat");
  ledger.run("backup", "--all", join(scratch, "beating"));
  await condition(ledger, "heartbeat", false);
  assert.equal(beats, 2);
  await node.stop();
});

await check("after a restart, the heartbeat waits a while for a condition that was lasting", async () => {
  let beats = 0;
  const monitor = await serve((_, response) => response.end(`${beats++}`));
  const mail = `[mail]\nserver = smtp://127.0.0.1:${await freePort()}\nfrom = desk@example.org`;
  const host = await newServer("restart", `heartbeat = ${monitor}\n${mail}`);
  const { ledger, clock } = host;
  const { ann } = await foundAt(host, "Harbor", 0);
  await ann.setNotices("mail", "ann@example.org");
  const memo = join(ledger.folder, "cache/memos/conditions");
  await until("the memo", () => beats > 0 && fs.existsSync(memo) && fs.readFileSync(memo).includes("mail"));
  await ann.setNotices("mail", "");
  await host.node.stop();
  clock.advance(HOUR);
  beats = 0;
  await host.start();
  // The job that writes the memo runs no more often than the heartbeat's.
  for (let turn = 0; turn < 3; turn++) {
    fs.rmSync(memo);
    await until("the memo", () => fs.existsSync(memo));
  }
  assert.equal(beats, 0);
  clock.advance(600);
  await until("the heartbeat", () => beats > 0);
  await host.node.stop();
});

await check("a certificate is missing, ends soon, and is renewed", async () => {
  const issue = (days) => {
    const words = `req -x509 -newkey ed25519 -nodes -subj /CN=desk -keyout - -days ${days}`;
    const pem = execFileSync("openssl", words.split(" "), { stdio: "pipe" });
    return { key: pem, cert: pem };
  };
  const port = await freePort();
  const { ledger, node, clock } = await newServer("certificate", `certificate = 127.0.0.1:${port}`);
  assert.match((await condition(ledger, "certificate")).detail, /Is the web server running/);
  const web = createServer(issue(90), (socket) => socket.on("error", () => {}).resume());
  await once(web.listen(port, "127.0.0.1"), "listening");
  clock.advance(75 * 24 * HOUR);
  await condition(ledger, "certificate", false);
  clock.advance(2 * 24 * HOUR);
  assert.match((await condition(ledger, "certificate")).detail, /^It ends at/);
  web.setSecureContext(issue(180));
  clock.advance(HOUR);
  await condition(ledger, "certificate", false);
  await node.stop();
  web.close();
});

await check("a configured peer and a partner go away, and return", async () => {
  const listen = `127.0.0.1:${await freePort()}`;
  const far = { ledger: newLedger("far") };
  const startFar = async () => (far.node = await startHost(far.ledger, {
    port: far.node?.port,
    args: [...OPEN, "--listen", listen],
    config: "[network]\nprivate-links = yes",
  }));
  await startFar();
  const reader = newLedger("reader");
  const reading = await startNode(reader, { args: ["--peer", `${far.node.id}@${listen}`] });
  const near = await newServer("near");
  const [harbor, inland] = [await foundAt(near, "Harbor", 0), await foundAt(far, "Inland", 0)];
  const { ann: neighbour } = await foundAt(near, "Neighbour", 0);
  await harbor.ann.askPartner(far.node.url, inland.team);
  await inland.ann.acceptPartner(harbor.team);
  await until("the link", () => near.ledger.json("status").connections > 0);
  await far.node.stop();
  assert.equal((await condition(reader, "peer-away")).subject, far.node.id);
  const away = await condition(near.ledger, "partner-away");
  assert.deepEqual([away.desk, away.subject, away.is_lasting], [harbor.team, inland.team, false]);
  expectDocumented(near.ledger.run("status", "--json"));
  assert.equal(await causes(harbor.ann), "");
  near.clock.advance(7 * HOUR);
  assert.deepEqual([await causes(harbor.ann), await causes(neighbour)], ["partner-away", ""]);
  await startFar();
  await condition(reader, "peer-away", false);
  await condition(near.ledger, "partner-away", false);
  for (const node of [reading, near.node, far.node]) await node.stop();
});

await check("an alliance can't be reached, and then ends", async () => {
  const [far, near] = [await newServer("keeper"), await newServer("member")];
  const [inland, harbor] = [await foundAt(far, "Inland", 0), await foundAt(near, "Harbor", 0)];
  await inland.ann.nameAlliance(inland.root, "Coast");
  await harbor.ann.joinAlliance(far.node.url, inland.team);
  await inland.ann.admitDesks(inland.root, (await inland.ann.network()).requests);
  await until("the list", async () => (await harbor.ann.network()).alliances[0]?.is_member);
  await far.node.stop();
  const away = await condition(near.ledger, "alliance-away");
  assert.deepEqual([away.desk, away.subject, away.is_lasting], [harbor.team, inland.team, false]);
  await far.start();
  await condition(near.ledger, "alliance-away", false);
  await inland.ann.endAlliance(inland.root);
  await condition(near.ledger, "alliance-ended");
  assert.equal(await causes(harbor.ann), "alliance-ended");
  await harbor.ann.leaveAlliance(inland.team);
  await condition(near.ledger, "alliance-ended", false);
  for (const { node } of [near, far]) await node.stop();
});

await check("a partner with a damaged ledger is not just away", async () => {
  const [far, near] = [await newServer("damaged"), await newServer("sound")];
  const [inland, harbor] = [await foundAt(far, "Inland", 0), await foundAt(near, "Harbor", 0)];
  const claim = await inland.ann.claim({ text: "The bridge cost 50 million.", places: [{ url: "https://a.example/" }] });
  await inland.ann.verdict({ claim, rating: "false", rationale: "We looked it up.", publish: true });
  await far.node.stop();
  const database = join(far.ledger.folder, "db/data.mdb");
  fs.writeFileSync(database, fs.readFileSync(database, "latin1").replaceAll("cost 50", "cost 70"), "latin1");
  await far.start();
  await harbor.ann.askPartner(far.node.url, inland.team);
  await inland.ann.acceptPartner(harbor.team);
  assert.match((await condition(near.ledger, "partner-invalid")).advice, /assay check/);
  for (const { node } of [near, far]) await node.stop();
});

await check("a mirror and its first node miss each other", async () => {
  const [first, copy] = [newLedger("origin"), newLedger("mirror")];
  const clock = new Clock();
  const listen = ["--listen", `127.0.0.1:${await freePort()}`];
  let origin = await startNode(first, { args: listen });
  const config = `[network]\nmirror-of = ${origin.id}@${listen[1]}`;
  const mirror = await startNode(copy, { config, env: clock.env });
  await origin.stop();
  clock.skip(60);
  await condition(copy, "mirror-behind");
  origin = await startNode(first, { args: listen, config: `[network]\nmirrors = ${mirror.id}` });
  await condition(copy, "mirror-behind", false);
  await condition(first, "mirror-away", false);
  await mirror.stop();
  assert.equal((await condition(first, "mirror-away")).subject, mirror.id);
  await origin.stop();
});

await check("a copy of a node is noticed", async () => {
  const peer = await startNode(newLedger("witness"), { args: OPEN });
  const clock = new Clock();
  const first = newLedger("first", { env: clock.env });
  const args = ["--peer", peer.peer];
  await (await startNode(first)).stop();
  const copy = new Ledger("second", { env: clock.env });
  fs.cpSync(first.folder, copy.folder, { recursive: true });
  const nodes = [await startNode(first, { args }), await startNode(copy, { args })];
  const isCloned = (ledger) => ledger.json("status").conditions.some(({ name }) => name === "node-cloned");
  const noticing = await until("the alarm", () => [first, copy].find(isCloned));
  await nodes[noticing === first ? 1 : 0].stop();
  await until("the link", () => noticing.json("status").neighbours > 0);
  clock.advance(HOUR);
  await condition(noticing, "node-cloned", false);
  for (const node of [nodes[noticing === first ? 0 : 1], peer]) await node.stop();
});

await check("a website can't be visited, and then has gone", async () => {
  const program = join(scratch, "assay-later");
  const host = await newServer("website", "", { ASSAY_PROGRAM: program });
  const { ann, team } = await foundAt(host, "Harbor", 0);
  await ann.note("follow", team, { url: `${site}page` });
  await condition(host.ledger, "visits");
  fs.symlinkSync(process.env.ASSAY_PROGRAM, program);
  host.clock.advance(HOUR);
  await condition(host.ledger, "visits", false);
  assert.equal((await condition(host.ledger, "website")).desk, team);
  isSiteUp = true;
  host.clock.advance(48 * HOUR);
  await condition(host.ledger, "website", false);
  await host.node.stop();
});

// A check that has failed has left its nodes running.
process.exit();
