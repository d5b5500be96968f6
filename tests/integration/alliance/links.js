// SPDX-License-Identifier: Apache-2.0
//
// Wrong and forged links and requests give a sentence, and change nothing.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";

import { foundAt, refuses } from "../desk/support.js";
import { assay, check, getJson, serve } from "../../driver/index.js";
import { newDesk, newServer } from "./servers.js";

const north = await newServer("north");
const south = await newServer("south", "");
const harbor = await newDesk(north, "Harbor");
const dune = await newDesk(north, "Dune");
const inland = await newDesk(south, "Inland");
const contact = await getJson(`${harbor.link}contact.json`);

/** The test's own servers must be able to answer meanwhile. */
const run = (...words) =>
  new Promise((resolve) =>
    execFile(assay, ["--ledger", south.ledger.folder, "--json", ...words], (error, out, said) =>
      resolve({ status: error?.code ?? 0, ...JSON.parse(out), said })));

async function fails(problem, link, ...more) {
  const answer = await run("partner", "add", link, ...more);
  assert.equal(answer.problem, problem, answer.said);
  assert.ok(answer.status >= 2 && answer.said.length > 40, answer.said);
  assert.deepEqual((await inland.ann.network()).partners, []);
}

const serving = (document, status = 200) =>
  serve((_, response) => response.writeHead(status).end(JSON.stringify(document)));
const request = async (body) =>
  (await fetch(`${north.url}requests`, { method: "POST", body: JSON.stringify(body) })).status;

await check("every page of a room is its desk's link", async () => {
  const links = [
    [harbor, ` <${north.url.slice(0, -1)}> `],
    [harbor, `${north.url}de/search/?q=pier#top`],
    [dune, `${dune.link}list/`],
    [dune, `${north.url}team/${dune.team}/`],
    [harbor, `${dune.link}team/${harbor.team}/feed.atom`],
  ];
  for (const [desk, link] of links) {
    const answer = await run("partner", "show", link, "--allow-private");
    assert.equal(answer.desk?.id, desk.team, `${link}: ${answer.said}`);
  }
});

await check("links obey the address rules", async () => {
  await fails("private", harbor.link);
  await refuses("link-private", inland.ann.followLink(harbor.link));
  await refuses("link-not-a-link", inland.ann.followLink("--allow-private"));
  await fails("not-a-link", "file:///etc/passwd");
});

await check("wrong links are named", async () => {
  const wrong = {
    "desk-app": `${north.url}desk/`,
    "no-desk": dune.link.slice(0, -5),
    "own-desk": inland.link,
    "busy": await serving({}, 502),
    "unreachable": "http://127.0.0.1:1/",
  };
  for (const [problem, link] of Object.entries(wrong)) {
    await fails(problem, link, "--allow-private");
  }
  await fails("no-desk", await serving("<html>"), "--allow-private");
  await fails("other-team", harbor.link, "--allow-private", "--expect", dune.team);
  await fails("refused", await serving(contact), "--allow-private");
});

await check("a contact with any changed byte proves nothing", async () => {
  let proof = "";
  const link = await serve((_, response) => response.end(JSON.stringify({ ...contact, proof })));
  const bytes = Buffer.from(contact.proof, "base64");
  for (let at = 0; at < bytes.length; at += 37) {
    const changed = Buffer.from(bytes);
    changed[at] ^= 1;
    proof = changed.toString("base64");
    assert.equal((await run("partner", "show", link, "--allow-private")).problem, "forged", at);
  }
});

await check("only the signed part of a contact is believed", async () => {
  const link = await serving({ ...contact, name: "Famous", team: dune.team, node: "node1" });
  const { desk } = await run("partner", "show", link, "--allow-private");
  assert.deepEqual([desk.name, desk.id, desk.node], ["Harbor", harbor.team, contact.node]);
  await fails("forged", `${link}team/${dune.team}/`, "--allow-private");
});

await check("a desk's site confirms it, or doesn't", async () => {
  let line = harbor.team;
  const url = await serve((_, response) => response.end(`${line}\n`));
  await dune.ann.profile(dune.root, { name: "Dune News", url });
  const look = async () => (await run("partner", "show", dune.link, "--allow-private")).desk;
  assert.deepEqual([(await look()).name, (await look()).is_confirmed], ["Dune News", false]);
  line = dune.team;
  assert.equal((await look()).is_confirmed, true);
});

await check("wrong requests are refused, and a repeated one is kept once", async () => {
  const good = {
    format: "assay-request/1", for: "partner", to: dune.team,
    contact: await getJson(`${inland.link}contact.json`),
  };
  const cut = { ...good.contact, proof: good.contact.proof.slice(0, 400) };
  const wrong = [null, {}, { ...good, for: "all" }, { ...good, contact: cut },
    { ...good, contact: { ...good.contact, address: "javascript:1/" } }];
  for (const body of wrong) assert.equal(await request(body), 400);
  assert.equal(await request({ ...good, to: inland.team, contact }), 404);
  assert.equal(await request({ ...good, for: "member" }), 404);
  assert.deepEqual([await request(good), await request(good)], [200, 200]);
  const [one, ...more] = (await dune.ann.network()).requests;
  assert.deepEqual([one.name, more], ["Inland", []]);
  await dune.ann.declineDesk(one);
  await refuses("not-found", dune.ann.acceptPartner(inland.team));
});

await check("a shared room, a removed node and a hidden desk give no contact", async () => {
  await foundAt(north, "Cliff");
  await fails("several", north.url, "--allow-private");
  await dune.ann.retract((await dune.ann.overview()).nodes[0].id, "Gone.");
  await fails("no-node", dune.link, "--allow-private");
  north.ledger.run("hide", harbor.team, "--reason", "Court order");
  await fails("no-desk", `${north.url}team/${harbor.team}/`, "--allow-private");
});

await north.node.stop();
await south.node.stop();
