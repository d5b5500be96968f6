// SPDX-License-Identifier: Apache-2.0
//
// A node visits what its desk follows, and signs nothing.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";

import { logIn, newDesk } from "../desk/support.js";
import { Clock, allowFetching, check, serve, until } from "../../driver/index.js";

allowFetching("http://127.0.0.1:");

const clock = new Clock();
Object.assign(process.env, clock.env);

const asked = [];
const site = await serve(({ url }, response) => {
  asked.push(url);
  response.statusCode = url === "/robots.txt" ? 404 : 200;
  response.end("Claim,Rating\nFerries are free.,False\n");
});
const sheet = (name) => new URL(name, site).href;
const count = (name) => asked.filter((path) => path === `/${name}`).length;
const { ann, ledger, node, team } = await newDesk("Harbor");

async function call(name, body) {
  let headers;
  await logIn(node, ann, (url, request) => {
    headers = request.headers;
    return fetch(url, request);
  }).then((member) => member.version());
  const request = { method: "POST", headers, body: JSON.stringify(body) };
  return (await fetch(`${node.url}desk/api/${name}`, request)).json();
}

const follow = (name) => ann.note("follow", team, { url: sheet(name) });

await check("a member's call visits at once", async () => {
  const { output } = await call("visit", { url: sheet("now") });
  assert.equal(JSON.parse(output).website.pending, 1);
  assert.equal((await call("visit", { url: "--help" })).code, "invalid");
});

await check("the node visits what is followed, in its time", async () => {
  const note = await follow("a");
  await follow("b");
  await until("the visits", () => count("a") === 1 && count("b") === 1);
  await ann.retract(note.id ?? note, "No longer.");
  await follow("c");
  await until("the new note", () => count("c") === 1);
  assert.equal(count("b"), 1);
  const { records } = ledger.json("stats");
  clock.set(32 * 60);
  await until("the next round", () => count("b") === 2);
  assert.deepEqual([count("a"), count("now")], [1, 1]);
  assert.equal(ledger.json("stats").records, records);
});

await check("what nobody follows goes after 90 days", async () => {
  const folders = () => readdirSync(join(ledger.folder, "websites")).length;
  assert.equal(folders(), 4);
  clock.set(91 * 24 * 60 * 60);
  await until("the pruning", () => folders() === 2);
  await node.stop();
});

process.exit();
