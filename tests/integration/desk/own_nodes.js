// SPDX-License-Identifier: Apache-2.0
//
// Hiding and erasing reach a desk's own nodes, and no others.
import assert from "node:assert/strict";

import { check, newLedger, startNode, until } from "../../driver/index.js";
import { draft, hire, newDesk, report } from "./support.js";

const { ledger, node, team, root, ann } = await newDesk("Dune Desk", { signoffs: 0 });
const main = { ledger, node };

async function follower(name, { isNamed = true, isHost = false } = {}) {
  const own = newLedger(name);
  own.run("trust", "add", team);
  const start = () => startNode(own, { args: ["--peer", node.peer] });
  const it = { ledger: own, node: await start(), start };
  if (isNamed) await ann.addNode(it.node.peer);
  await until("the team", async () =>
    (await fetch(`${it.node.url}team/${team}/`)).ok);
  if (isHost) own.run("host", "open", team);
  return it;
}

const second = await follower("second", { isHost: true });
const mirror = await follower("mirror");
const partner = await follower("partner", { isNamed: false });

const shows = async (at, claim) =>
  (await fetch(`${at.node.url}claim/${claim}/`)).ok;
const has = (at, claim, words) => at.ledger.run("show", claim).includes(words);

async function shown(claim, isShown, ...all) {
  for (const at of all) {
    await until(`${at.ledger.folder}: ${isShown}`, async () =>
      (await shows(at, claim)) === isShown);
  }
}

async function published(text) {
  const { claim, verdict } = await draft(ann, text);
  await ann.publish(verdict).catch((error) => assert.equal(error.code, "already"));
  await shown(claim, true, main, second, mirror, partner);
  return claim;
}

await check("a partner keeps a leaver's checks, though their last record is a draft", async () => {
  const ben = await hire({ node, root, ann }, "Ben", "checker");
  const { claim, verdict } = await draft(ben, "The dunes are moving.");
  await ann.chain(claim);
  await ann.approve(verdict);
  await shown(claim, true, partner);
  // Nodes that meet with equal ledgers compare again only after five minutes.
  await partner.node.stop();
  partner.node = await partner.start();
  await published("The link is up again.");
  await draft(ben, "This never goes out.");
  const revocation = await ann.revoke(root, ben.key);
  await until("the revocation", () => partner.ledger.attempt("show", revocation).status === 0);
  await until("the verdict", () => partner.ledger.json("chain", claim).verdicts[0]?.is_current);
});

await check("hiding and its end reach the desk's nodes", async () => {
  const claim = await published("This names a minor.");
  second.ledger.run("hide", claim);
  await shown(claim, false, main, mirror);
  assert.ok(await shows(partner, claim));
  ledger.run("hide", claim, "--undo");
  await shown(claim, true, second, mirror);
});

await check("erasing reaches a node that was away", async () => {
  const claim = await published("A court forbade this.");
  await second.node.kill();
  ledger.run("erase", claim, "--reason", "Court order");
  second.node = await second.start();
  await until("the erasure", () =>
    [second, mirror].every((at) => !has(at, claim, "forbade")));
  assert.ok(has(partner, claim, "forbade"));
});

await check("a sync without a running node brings decisions", async () => {
  const claim = await published("Hidden while the laptop sleeps.");
  await second.node.stop();
  ledger.run("hide", claim);
  second.ledger.run("sync", node.peer);
  second.node = await startNode(second.ledger);
  assert.ok(!(await shows(second, claim)));
  second.ledger.run("peer", "add", node.peer);
});

async function staysHidden(host, name) {
  const [claim, later] = [await published(`${name} 1.`), await published(`${name} 2.`)];
  host.ledger.run("hide", claim, "--reason", "Our lawyer says so.");
  await shown(claim, false, main);
  const told = ledger.run("room", "list");
  ledger.run("hide", claim, "--undo");
  ledger.run("hide", later);
  await shown(later, false, host);
  assert.ok(!(await shows(host, claim)));
  return told;
}

await check("a node that only trusts a desk keeps its order and reason", async () =>
  assert.doesNotMatch(await staysHidden(mirror, "Trusted"), /lawyer/));

await check("a closed desk is told its host's reason, and can't undo it", async () => {
  second.ledger.run("host", "close", team);
  assert.match(await staysHidden(second, "Closed"), /lawyer/);
  second.ledger.run("host", "open", team);
});

await check("a checker's node brings a reader's report, but closes none", async () => {
  const claim = await published("A reader doubts this.");
  const laptop = await follower("laptop", { isNamed: false, isHost: true });
  await (await hire({ node, root, ann }, "Cem", "checker")).addNode(laptop.node.peer);
  const open = (at) => JSON.parse(at.ledger.attempt("--json", "room", "reports").stdout).reports;
  await report(node.url, claim, "First.");
  const { id } = await until("the report", () => open(laptop)[0]);
  laptop.ledger.run("room", "reports", "--done", id);
  laptop.ledger.run("room", "show", team, "--ours");
  await shown(claim, true, laptop);
  await report(laptop.node.url, claim, "Second.");
  await until("the second", () => open(main).some(({ text }) => text === "Second."));
  assert.equal(open(main).length, 2);
  await laptop.node.stop();
});

await check("a node that was removed hears nothing more", async () => {
  const claim = await published("Hidden after the removal.");
  const id = mirror.node.id;
  const { nodes } = await ann.overview();
  await ann.retract(nodes.find(({ body }) => body.node === id).id, "Gone.");
  ledger.run("hide", claim);
  await shown(claim, false, second);
  mirror.ledger.run("sync");
  assert.ok(await shows(mirror, claim));
});

await Promise.all([main, second, mirror, partner].map((at) => at.node.stop()));
