// SPDX-License-Identifier: Apache-2.0
//
// New terms for a member, a new root key, and a site that editors sign.
import assert from "node:assert/strict";

import { devicesOf, latestGrant } from "../../../web/assets/desk/core/index.js";
import { check, newLedger, startNode } from "../../driver/index.js";
import {
  client, draft, foundAt, founding, hire, logIn, newKey, refuses,
} from "./support.js";

const ledger = newLedger("harbor");
const node = await startNode(ledger);
const spare = newKey();
const said = founding(ledger.run("desk", "code"), "Harbor");
const { root } = said;
const { team, grant } = await client(node).found({
  ...said, founderSignoffs: 0, nextRootKey: spare.publicKey,
});
const ann = await logIn(node, { signer: said.founder, grant });
const harbor = { node, root, ann };
const ben = await hire(harbor, "Ben", "checker");

const stands = async (id) => (await ann.record(id)).state.stands;

async function isNamed(name) {
  assert.equal((await ann.site()).name, name);
  assert.match(await (await fetch(node.url)).text(), new RegExp(name));
  assert.match(ledger.run("team", "show", team), new RegExp(name));
}

await check("the later site wins, be it the root's or an editor's", async () => {
  await ann.changeSite({ name: "Site One" });
  await isNamed("Site One");
  await ann.setSite(root, { name: "Site Two" });
  await isNamed("Site Two");
  await ann.changeSite({ name: "Site Three" });
  const clock = Date.now;
  Date.now = () => clock() - 600_000;
  const id = await ann.changeSite({ name: "Site Four" }).finally(() => (Date.now = clock));
  await isNamed("Site Four");
  await ann.retract(id, "A mistake.");
  await isNamed("Site Three");
});

await check("only an editor sets the public address", async () => {
  const url = "https://harbor.example/";
  await refuses("forbidden", ben.note("room", team, { url }));
  await refuses("forbidden", ben.note("room", team, { url, filler: "\0" }));
  await ann.note("room", team, { url });
  const overview = await ann.overview();
  const { notes } = overview;
  assert.deepEqual(notes.filter(({ type }) => type === "room").map(({ key }) => key), [overview.me.key]);
});

await check("a site is an editor's, and falls with the key", async () => {
  await refuses("forbidden", ben.changeSite({ name: "Ben's" }));
  const eve = await hire(harbor, "Eve", "editor");
  await eve.changeSite({ name: "Stolen" });
  await isNamed("Stolen");
  await ann.revoke(root, eve.key, { last: { [eve.grant]: [] } });
  await isNamed("Site Three");
});

await check("wider terms end no grant, and each device has its successor", async () => {
  const phone = await ann.admit(root, { key: ben.key, name: "Ben" }, { role: "checker", signoffs: 1 });
  const { claim, verdict } = await draft(ben, "The pier is new.");
  const pairs = await ann.regrant(root, ben.key, { role: "editor", signoffs: 1 });
  await ann.note("successors", team, { [ben.grant]: phone });
  const overview = await ben.overview();
  const latest = [ben.grant, phone].map((old) => latestGrant(overview, old));
  assert.deepEqual(latest, [pairs[ben.grant], pairs[phone]]);
  assert.deepEqual(devicesOf(overview, ben.key).map((it) => it.grant), latest);
  const promoted = await logIn(node, { signer: ben.signer, grant: latest[0] });
  await promoted.chain(claim);
  await refuses("forbidden", promoted.approve(verdict));
});

await check("narrower terms end the grant, but keep drafts, schedules, and nodes until she leaves", async () => {
  const cyd = await hire(harbor, "Cyd", "editor", 0);
  const { verdict } = await draft(cyd, "The pier is old.");
  const at = Math.floor(Date.now() / 1000) + 9000;
  const { schedule } = await cyd.publish(verdict, { at });
  await cyd.addNode((await ann.overview()).node, "https://harbor.example/");
  const before = await ann.overview();
  await ann.regrant(root, cyd.key, { role: "checker", signoffs: 1 });
  await refuses("revoked", cyd.claim({ text: "Under the old terms." }));
  assert.ok((await stands(verdict)) && (await stands(schedule)));
  await refuses("scheduled", ann.publish(verdict));
  assert.equal((await ann.overview()).nodes.length, before.nodes.length);
  await ann.revoke(root, cyd.key);
  assert.equal((await ann.overview()).nodes.length, before.nodes.length - 1);
});

await check("a lost key's work under earlier terms can be voided", async () => {
  const dee = await hire(harbor, "Dee", "editor", 0);
  const [good, bad] = [await draft(dee, "The quay is old."), await draft(dee, "The quay is new.")];
  await ann.regrant(root, dee.key, { role: "checker", signoffs: 1 });
  assert.ok((await ann.signedBy(dee.grant)).some(({ id }) => id === good.verdict));
  await ann.revoke(root, dee.key, { last: { [dee.grant]: good.verdict } });
  assert.deepEqual([await stands(good.verdict), await stands(bad.verdict)], [true, false]);
});

await check("the spare key replaces the root key, and voids a thief's member", async () => {
  const [{ id: last }] = await ann.signedBy(team);
  const thief = await hire(harbor, "Thief", "editor");
  const how = { nextRootKey: newKey().publicKey, last };
  await refuses("forbidden", ann.rotate(newKey(), how));
  await refuses("already", ann.rotate(root, how));
  const id = await ann.rotate(spare, how);
  assert.equal(await ann.rotate(spare, how), id);
  await refuses("revoked", thief.overview());
  await refuses("forbidden", ann.profile(root, { contact: "Box 1" }));
  await ann.profile(spare, { contact: "Box 2" });
  await isNamed("Site Three");
});

await check("a neighbour's site is its own", async () => {
  const inland = await foundAt({ ledger, node }, "Inland");
  await inland.ann.changeSite({ name: "Inland Site" });
  assert.equal((await ann.site()).name, "Site Three");
});

await node.stop();
