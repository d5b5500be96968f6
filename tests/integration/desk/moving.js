// SPDX-License-Identifier: Apache-2.0
//
// A desk moves to another server.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";

import { check, newHost, newLedger, startNode, until } from "../../driver/index.js";
import { adopt, hosting } from "./servers.js";
import {
  client, draft, foundAt, founding, hire, logIn, refuses,
} from "./support.js";

const SLOWLY = "[captures]\nrate=1K";

const ask = (url, more) => fetch(url, { redirect: "manual", ...more });
const statusOf = async (url) => (await fetch(url)).status;
const idOf = ({ node }) => node.id;

function hasFile({ ledger }, bytes) {
  const hash = createHash("sha256").update(bytes).digest("hex");
  return fs.existsSync(
    join(ledger.folder, "captures", hash.slice(0, 2), hash.slice(2)));
}

function textOf(ledger, claim) {
  try {
    return ledger.run("show", claim);
  } catch {
    return "";
  }
}

async function inviteDesk({ ledger, node }, name) {
  const code = ledger.run("host", "invite").split("=")[1];
  const said = founding(code, name, 0);
  const { team, grant } = await client(node).found(said);
  const ann = await logIn(node, { signer: said.founder, grant });
  return { ledger, node, team, root: said.root, ann };
}

async function published(member, text) {
  const { claim, verdict } = await draft(member, text);
  await member.publish(verdict).catch((error) => assert.equal(error.code, "already"));
  return claim;
}

async function confirm(member) {
  const [request] = (await member.overview()).move_requests;
  await member.moveTo(request, "Moved.");
}

const report = (room, claim, team, text) =>
  ask(`${room}claim/${claim}/report/`, {
    method: "POST",
    body: new URLSearchParams({ team, text }),
  });

await check("a guest moves with all that it has, through kills", async () => {
  const [old, fresh] = [await newHost("old", SLOWLY), await newHost("new")];
  const home = await inviteDesk(old, "Harbor Desk");
  const dune = await inviteDesk(old, "Dune Desk");
  const { ann, team } = dune;
  const room = hosting(old, team).link;
  const ben = await hire(dune, "Ben", "checker");
  await home.ann.claim({ text: "The neighbour's quillwort" });
  await home.ann.captureFile(new Blob(["The neighbour's file"]));
  const stays = await published(home.ann, "The harbour is closed.");
  const shown = await published(ann, "The dune is moving.");
  const hidden = await published(ann, "This names a minor.");
  const erased = await ann.claim({ text: "Words that a court forbade" });
  const secret = await ann.claim({ text: "A draft of Dune" });
  const big = randomBytes(2 << 20);
  await ann.captureFile(new Blob([big]));
  old.ledger.run("hide", hidden);
  old.ledger.run("erase", erased, "--reason", "Court order");
  assert.ok((await report(room, shown, team, "A typo")).status < 400);

  const first = await adopt(fresh, room);
  const mark = idOf(fresh).slice(5, 21).replace(/.{4}\B/g, "$& ");
  assert.ok(first.said.includes(mark), first.said);
  first.child.kill("SIGINT");
  await first.ended;
  assert.equal(hosting(fresh, team).state, "arriving");
  const [request] = (await ben.overview()).move_requests;
  await refuses("forbidden", ben.moveTo(request, "Moved."));
  assert.ok(!fresh.ledger.hasWords("A draft of Dune"));
  await confirm(ann);

  await until("all but the large file", async () => {
    const { move } = await ann.overview();
    return move.records > 0 && !move.records_lacking && move.files_lacking;
  });
  await refuses("arriving", logIn(fresh.node, ann));
  await fresh.node.kill();
  const meanwhile = await ann.claim({ text: "Written while it is copied" });
  await old.node.kill();
  await old.start("");
  // With both nodes up, the move could end while the command reads the link.
  const second = await adopt(fresh, room, "node is not running");
  await fresh.start();

  const written = [];
  const refusal = await until("the end of the move", () =>
    ben.claim({ text: `Written last, ${written.length}` }).then(
      (id) => void written.push(id),
      (error) => error,
    ));
  assert.deepEqual([refusal.code, refusal.room], ["moved", fresh.node.url]);
  assert.deepEqual(await second.ended, [0, null], second.said);
  assert.equal(hosting(old, team).state, "moved");

  const there = await logIn(fresh.node, ann);
  for (const id of [secret, meanwhile, ...written]) {
    assert.ok((await there.record(id)).body.text);
  }
  assert.ok(hasFile(fresh, big));
  const { nodes, reports, move } = await there.overview();
  assert.deepEqual(reports.map(({ text }) => text), ["A typo"]);
  assert.equal(move, null);
  await until("the old node's end", async () =>
    (await there.overview()).nodes.length === 1);
  assert.equal(nodes.at(-1).body.node, idOf(fresh));
  await there.claim({ text: "A draft after the move" });
  await (await logIn(fresh.node, ben)).claim({ text: "Ben goes on" });
  assert.equal(await statusOf(`${fresh.node.url}claim/${hidden}/`), 404);
  for (const words of ["quillwort", "neighbour's file", "a court forbade"]) {
    assert.ok(!fresh.ledger.hasWords(words), words);
  }

  for (const path of [
    "", `claim/${shown}/?as_of=4000000000`, `card/${shown}/`, "feed.atom",
    `api/v1/claims/${shown}/chain.json`, "assets/pages/embed-1.js",
  ]) {
    const answer = await ask(room + path);
    assert.equal(decodeURI(answer.headers.get("location")), fresh.node.url + path);
    assert.equal(answer.headers.get("access-control-allow-origin"), "*");
    assert.equal(await statusOf(room + path), 200, path);
  }
  assert.equal((await report(room, shown, team, "Too late")).status, 410);
  assert.equal((await ask(`${old.node.url}claim/${stays}/`)).status, 200);
  assert.equal((await ask(old.node.url)).status, 200);
  assert.ok(!old.ledger.hasWords("A draft after the move"));
  assert.deepEqual(await (await adopt(fresh, room)).ended, [0, null]);
  for (const { node, ledger } of [old, fresh]) {
    await node.stop();
    ledger.run("check");
  }
});

await check("partners, alliance and peers follow a desk", async () => {
  const far = newLedger("far");
  far.run("key", "new", "--name", "k", "--no-passphrase");
  const farTeam = far.run("team", "found", "--hold=no", "--name", "Far", "--no-passphrase");
  // More records than one piece of the inventory holds.
  const claims = Array.from({ length: 1600 }, (_, i) =>
    ({ text: `Far claim ${i}`, team: "Far" }));
  const manifest = `${far.folder}.json`;
  fs.writeFileSync(manifest, JSON.stringify({ format: "assay-manifest/1", claims }));
  far.run("load", manifest);
  const farLast = far.run("claim", "add", "--text", "Last", "--url", "https://a.example/");
  const open = "[network]\nallow=open\nopen-at-room=yes";
  const old = await newHost("first", open);
  const [fresh, third] = [await newHost("second"), await newHost("third")];
  const { ann, team } = await foundAt(old, "Dune Desk", 0);
  const keeper = await inviteDesk(third, "Keeper Desk");
  await inviteDesk(fresh, "Home Desk");
  await keeper.ann.nameAlliance(keeper.root, "Coast");
  old.ledger.run("alliance", "join", third.node.url, "--allow-private");
  const { requests } = await keeper.ann.network();
  await keeper.ann.admitDesks(keeper.root, requests);
  third.ledger.run("partner", "add", old.node.url, "--allow-private");
  far.run("trust", "add", team);
  old.ledger.run("trust", "add", farTeam);
  const farNode = await startNode(far, { args: ["--peer", old.node.peer] });
  const before = await published(ann, "Before the move.");
  const kept = await published(keeper.ann, "The keeper's check.");
  await until("the keeper's check", async () =>
    (await statusOf(`${old.node.url}claim/${kept}/`)) === 200);

  await until("the peer's records", () => textOf(old.ledger, farLast));
  const command = await adopt(fresh, old.node.url);
  await confirm(ann);
  assert.deepEqual(await command.ended, [0, null], command.said);
  assert.ok(textOf(fresh.ledger, farLast));
  const room = hosting(fresh, team).link;
  assert.equal(room, `${fresh.node.url}desks/${team}/`);
  for (const path of ["", `claim/${before}/`, `claim/${kept}/`, "feed.atom"]) {
    const answer = await fetch(old.node.url + path);
    assert.deepEqual([answer.url, answer.status], [room + path, 200]);
  }
  const [gone] = (await client(old.node).hello()).moved;
  assert.deepEqual([gone.name, gone.room], ["Dune Desk", room]);

  const there = await logIn(fresh.node, ann);
  const after = await published(there, "After the move.");
  await until("the peer", () => textOf(far, after).includes("After the move"));
  const claim = far.run("claim", "add", "--text", "From far", "--url", room);
  await until("the peer's claim", () => textOf(fresh.ledger, claim));
  await farNode.stop();
  await old.node.stop();
  const last = await published(there, "Without the old server.");
  await until("the alliance", async () =>
    (await statusOf(`${third.node.url}claim/${last}/`)) === 200);
});

await check("of two desks at home, only the leaving one's links change", async () => {
  const [old, fresh] = [await newHost("shared"), await newHost("own")];
  const harbor = await foundAt(old, "Harbor Desk", 0);
  const { ann, team } = await foundAt(old, "Dune Desk", 0);
  const stays = await published(harbor.ann, "The harbour's check.");
  const goes = await published(ann, "The dune's check.");
  const command = await adopt(fresh, `${old.node.url}team/${team}/`);
  await confirm(ann);
  assert.deepEqual(await command.ended, [0, null], command.said);
  for (const [path, at] of [
    [`claim/${goes}/`, fresh], [`team/${team}/feed.atom`, fresh],
    [`api/v1/teams/${team}/feed.json`, fresh], [`claim/${stays}/`, old],
    ["", old], ["feed.atom", old],
  ]) {
    const { url, status } = await fetch(old.node.url + path);
    assert.deepEqual([url, status], [at.node.url + path, 200]);
  }
  await harbor.ann.claim({ text: "Still at work" });
});

await check("a request can be declined, and a move stopped", async () => {
  const [old, fresh] = [await newHost("kept", SLOWLY), await newHost("not")];
  const { ann, team } = await inviteDesk(old, "Dune Desk");
  await ann.captureFile(new Blob([randomBytes(2 << 20)]));
  (await adopt(fresh, old.node.url)).child.kill();
  await ann.stopMove((await ann.overview()).move_requests[0], "No.");
  assert.deepEqual((await ann.overview()).move_requests, []);

  const command = await adopt(fresh, old.node.url);
  await confirm(ann);
  await until("the copy", () => command.said.includes("is confirmed"));
  await ann.stopMove((await ann.overview()).move, "No.");
  const { move, nodes } = await ann.overview();
  assert.deepEqual([move, nodes.map(({ body }) => body.node)], [null, [idOf(old)]]);
  fresh.ledger.run("host", "remove", team);
  assert.deepEqual(await command.ended, [1, null]);
  assert.equal(hosting(old, team).state, "open");
  await refuses("off", logIn(fresh.node, ann));

  const nowhere = await adopt({ ledger: newLedger("nowhere") }, old.node.url);
  assert.match(nowhere.said, /no public address/);
});

process.exit();
