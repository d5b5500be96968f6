// SPDX-License-Identifier: Apache-2.0
//
// A restored server learns what was taken back after its backup.
import assert from "node:assert/strict";
import { once } from "node:events";
import { rmSync } from "node:fs";

import { draft, hire, logIn, refuses } from "../desk/support.js";
import { check, expectDocumented, newLedger, startNode, until } from "../../driver/index.js";
import { counted, counts, newDesk, newServer, publish } from "./servers.js";

const backUp = ({ ledger }) => ledger.run("backup", "--all", `${ledger.folder}.backup`);

async function restore(server, config) {
  await server.node.kill();
  rmSync(server.ledger.folder, { recursive: true });
  server.ledger.run("restore", `${server.ledger.folder}.backup`);
  await server.start(config);
}

/** The first answer that is not "try again". */
const pageOf = (url, claim) =>
  until("the room", async () => {
    const answer = await fetch(`${url}claim/${claim}/`, { redirect: "manual" });
    const text = await answer.text();
    return answer.status !== 503 && { status: answer.status, text };
  });

const answers = (url, claim, status) =>
  until(`status ${status}`, async () => (await pageOf(url, claim)).status === status);

const hasResumed = ({ ledger }) => until("the end of the wait", () => !ledger.json("status").is_catching_up);
const hasAskedAll = ({ ledger }) => until("all are asked", () => ledger.json("status").not_asked.length === 0);

function expectShown({ ledger }, id) {
  expectDocumented(ledger.run("show", id, "--json"));
}

async function ally(one, other) {
  await one.ann.askPartner(other.link, other.team);
  await other.ann.acceptPartner(one.team);
}

const north = await newServer("north");
const south = await newServer("south");
const harbor = await newDesk(north, "Harbor");
const inland = await newDesk(south, "Inland");
const dune = await newDesk(south, "Dune");
const pier = await publish(harbor, "The pier is sinking.");

await check("a separation comes back from a partner, and an editor can undo it", async () => {
  await ally(harbor, inland);
  await ally(harbor, dune);
  await counts(harbor, "Dune,Harbor,Inland");
  backUp(north);
  await harbor.ann.endPartner(dune.team);
  await answers(inland.link, await publish(harbor, "The tide is late."), 200);
  await restore(north);
  await hasResumed(north);
  await hasAskedAll(north);
  assert.equal(await counted(harbor), "Harbor,Inland");

  harbor.ann = await logIn(north.node, harbor.ann);
  expectShown(north, (await harbor.ann.network()).separations[0].id);
  const again = north.ledger.attempt("partner", "add", dune.link, "--allow-private");
  assert.match(again.stderr, /an editor has signed/);
  await harbor.ann.askPartner(dune.link, dune.team);
  await counts(harbor, "Dune,Harbor,Inland");
});

await check("a separation falls with its key", async () => {
  const thief = await hire({ ...harbor, node: north.node }, "Eve", "editor", 0);
  await thief.endPartner(dune.team);
  await counts(harbor, "Harbor,Inland");
  await harbor.ann.revoke(harbor.root, thief.key, { last: { [thief.grant]: null } });
  await counts(harbor, "Dune,Harbor,Inland");
});

await check("nothing is served before a peer was waited for, and that one is listed", async () => {
  await south.node.stop();
  await restore(north);
  north.ledger.run("site", "north.site");
  assert.ok(!north.ledger.json("status").is_catching_up);
  assert.equal((await pageOf(north.url, pier)).status, 200);
  const status = north.ledger.run("status", "--json");
  expectDocumented(status);
  assert.deepEqual(JSON.parse(status).not_asked.map(({ node }) => node), [south.node.id]);
  assert.match(north.ledger.run("status"), /has not answered/);
  await south.start();
  await hasAskedAll(north);
});

await check("a peer gets no words that another peer knows to be erased", async () => {
  const source = await newServer("source");
  const team = source.ledger.newTeam("Source");
  const erased = source.ledger.run("claim", "add", "--text", "The pupil stole.");
  source.ledger.run("claim", "add", "--text", "The bus is late.");
  backUp(source);
  const [knowing, fresh] = ["knowing", "fresh"].map((name) => newLedger(name));
  [knowing, fresh].forEach((ledger) => ledger.run("trust", "add", team));
  source.ledger.run("retract", erased, "--erase", "--reason", "An order.");
  source.ledger.run("export", "--all", "-o", "source.assay");
  knowing.run("import", "source.assay");
  const open = { args: ["--allow", "open"] };
  const [slow, quick] = [await startNode(knowing, open), await startNode(fresh, open)];

  process.kill(slow.pid, "SIGSTOP");
  await restore(source, `[network]\npeers = ${slow.peer}\n ${quick.peer}`);
  await until("the envelopes", () => fresh.json("stats").records === source.ledger.json("stats").records);
  const hasLeaked = fresh.hasWords("The pupil stole.");
  // On a very slow machine, the node has given up on the stopped peer by now.
  assert.ok(!hasLeaked || source.ledger.json("status").not_asked.length > 0);
  process.kill(slow.pid, "SIGCONT");
  await until("the other words", () => fresh.hasWords("The bus is late."));
});

await check("a mirror gives back checks, files, hidings and erasures", async () => {
  const first = await newServer("first");
  const { ledger } = first;
  const config = `[network]\nmirror-of = ${first.node.id}@${first.url}`;
  const mirror = await startNode(newLedger("mirror"), { config });
  const mirrors = `[network]\nmirrors = ${mirror.id}`;
  await first.node.stop();
  await first.start(mirrors);
  const coast = await newDesk(first, "Coast");
  const hidden = await publish(coast, "The keeper sleeps.");
  const erased = await publish(coast, "The lodger steals.");
  const gone = await newDesk(first, "Gone");
  const removed = await publish(gone, "The desk is gone.");
  ledger.run("trust", "add", gone.team);
  backUp(first);
  ledger.run("trust", "remove", gone.team);
  ledger.run("host", "close", gone.team);
  ledger.run("host", "remove", gone.team);
  await newDesk(first, "Young");
  ledger.run("hide", hidden);
  ledger.run("erase", erased, "--all", "--reason", "An order.");
  const [page] = await coast.ann.captureFile(new Blob(["It is new. Share it!"], { type: "text/plain" }));
  const places = [await coast.ann.place(page, { exact: "It is new." })];
  const newer = await coast.ann.claim({ text: "It is new.", places });
  await coast.ann.verdict({ claim: newer, rating: "false", rationale: "No.", publish: true });
  await until("the file", async () => (await pageOf(mirror.url, newer)).text.includes("Share it!"));

  await restore(first, mirrors);
  await hasResumed(first);
  await hasAskedAll(first);
  assert.doesNotMatch((await pageOf(first.url, hidden)).text, /keeper sleeps/);
  assert.doesNotMatch((await pageOf(first.url, erased)).text, /lodger/);
  assert.match((await pageOf(first.url, newer)).text, /Share it!/);
  assert.equal((await pageOf(gone.link, removed)).status, 404);
  const status = ledger.run("status");
  assert.match(status, /not hosted there, and no longer.*not trusted there, and no longer/s);
  assert.match(status, /hosted only there/);
  coast.ann = await logIn(first.node, coast.ann);
  await answers(mirror.url, await publish(coast, "It goes on."), 200);
});

await check("either server of a move can be restored", async () => {
  const old = await newServer("old");
  const next = await newServer("next");
  const hill = await newDesk(old, "Hill");
  const mover = await hire(hill, "Max", "editor", 0);
  const claim = await publish(hill, "The hill is flat.");
  await draft(hill.ann, "A secret draft.");
  const omitted = await newDesk(old, "Omitted");
  await ally(hill, omitted);
  old.ledger.run("room", "omit", omitted.team);
  const adopt = () => once(next.ledger.spawn("host", "adopt", hill.link, "--allow-private"), "exit");
  [old, next].forEach(backUp);
  const adopting = adopt();
  await mover.moveTo(await until("a request", async () => (await mover.overview()).move_requests[0]), "Moved.");
  assert.deepEqual(await adopting, [0, null]);
  assert.equal(await counted({ link: next.url }), "Hill");

  await restore(next);
  assert.deepEqual(await adopt(), [0, null]);
  assert.ok(next.ledger.hasWords("A secret draft."));
  const ann = await logIn(next.node, hill.ann);
  assert.equal((await ann.network()).partners[0].name, "Omitted");
  assert.equal(await counted({ link: next.url }), "Hill");
  expectShown(next, (await ann.overview()).earlier_moves[0].id);

  await restore(old);
  await answers(old.url, claim, 301);
  assert.match(await (await fetch(`${old.url}claim/${claim}/`)).text(), /hill is flat/);
  await refuses("moved", logIn(old.node, hill.ann));

  await ann.revoke(hill.root, mover.key, { last: { [mover.grant]: null } });
  await answers(old.url, claim, 404);
  old.ledger.run("host", "open", hill.team);
  await answers(old.url, claim, 200);
});

const adoptAt = (server, link) => server.ledger.spawn("host", "adopt", link, "--allow-private");
const requestTo = (editor) => until("a request", async () => (await editor.overview()).move_requests[0]);

await check("a move from a backup waits for an editor", async () => {
  const [from, to] = [await newServer("from"), await newServer("to")];
  const vale = await newDesk(from, "Vale");
  const adopting = adoptAt(to, vale.link);
  const request = await requestTo(vale.ann);
  adopting.kill();
  await to.node.stop();
  await vale.ann.moveTo(request, "Moved.");
  await draft(vale.ann, "A secret draft.");
  backUp(from);
  await restore(from);
  await to.start();
  await hasResumed(from);
  vale.ann = await logIn(from.node, vale.ann);
  await publish(vale, "The vale is dry.");
  await until("the public words", () => to.ledger.hasWords("The vale is dry."));
  assert.ok(!to.ledger.hasWords("A secret draft."));
  assert.ok((await vale.ann.overview()).move.is_restored);

  await vale.ann.stopMove(request, "Stopped.");
  const again = once(adoptAt(to, vale.link), "exit");
  await vale.ann.moveTo(await requestTo(vale.ann), "Moved.");
  assert.deepEqual(await again, [0, null]);
  assert.ok(to.ledger.hasWords("A secret draft."));
});

await check("the first of three hosts hears where the desk is", async () => {
  const [first, second, third] = [await newServer("one"), await newServer("two"), await newServer("three")];
  const moor = await newDesk(first, "Moor");
  const claim = await publish(moor, "The moor is wet.");
  backUp(first);
  for (const server of [second, third]) {
    const adopting = once(adoptAt(server, moor.link), "exit");
    await moor.ann.moveTo(await requestTo(moor.ann), "Moved.");
    assert.deepEqual(await adopting, [0, null]);
    moor.ann = await logIn(server.node, moor.ann);
    moor.link = server.url;
  }
  await third.node.stop();
  await restore(first);
  await hasResumed(first);
  await third.start();
  await answers(first.url, claim, 301);
});

await check("a partner that the backup doesn't know is listed", async () => {
  const late = await newServer("late");
  const cape = await newDesk(late, "Cape");
  const claim = await publish(cape, "The cape is gone.");
  backUp(late);
  await ally(inland, cape);
  await answers(inland.link, claim, 200);
  await restore(late);
  await hasResumed(late);
  await until("the caller", () => late.ledger.json("status").not_asked[0]?.node === south.node.id);
  assert.match(late.ledger.run("status"), /caught up with no peer.*a partner after the backup/s);
});

process.exit();
