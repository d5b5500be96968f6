// SPDX-License-Identifier: Apache-2.0
//
// Today's node and app take over the desk that keep_desk.js kept.
//
//   stored_desk.js FOLDER
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { client, hire, logIn, refuses, report } from "../integration/desk/support.js";
import { Ledger, check, source } from "../driver/index.js";
import { PASSPHRASE, appOf, clock, mails, noticed, posts, startDesk, webhook } from "./desk.js";
import { unpack } from "./keeping.js";

const stored = (name) => fs.readFileSync(join(process.argv[2], "desk", name));
const made = JSON.parse(stored("made.json"));
const recovery = stored("harbor.recovery");
const app = await appOf(source);
const ledger = new Ledger("desk", { env: clock.env });
unpack(join(process.argv[2], "desk/ledger.tar.gz"), "desk");

// The node and the app's client go on from the day when the desk was kept.
const realNow = Date.now;
const ageMs = realNow() - fs.statSync(join(ledger.folder, "db/data.mdb")).mtimeMs - 3600_000;
clock.set(-Math.floor(ageMs / 1000));
Date.now = () => realNow() - Math.floor(ageMs);

// Another program may have the webhook's old port by now.
const notices = join(ledger.folder, "reports/notices", made.team);
const channels = fs.readFileSync(notices, "utf8");
assert.ok(channels.includes(made.webhook));
fs.writeFileSync(notices, channels.replace(made.webhook, webhook));

const node = await startDesk(ledger);
const signer = app.signerOf(await app.openKey(stored("ann.key"), PASSPHRASE));
const ann = await logIn(node, { signer, grant: made.grant });
const read = async (path) => (await fetch(node.url + path)).text();

await check("the room shows no hidden words, until a takedown is undone", async () => {
  for (const claim of [...made.takenDown, ...made.named, ...made.blackedOut, made.chat]) {
    for (const path of [`claim/${claim}/`, `api/v1/claims/${claim}/chain.json`, `api/v1/claims/${claim}/proof`]) {
      const answer = await fetch(node.url + path);
      assert.ok(answer.ok || (made.takenDown.includes(claim) && answer.status < 500), path);
      assert.doesNotMatch(await answer.text(), /lodger|Featherstone|Ottilie|Barnaby|quillwort/, path);
    }
  }
  for (const claim of made.named) assert.match(await read(`claim/${claim}/`), /█ took the/);
  for (const claim of made.takenDown) {
    await ann.showAgain(claim);
    assert.match(await read(`claim/${claim}/`), /lodger/);
  }
});

await check("both channels get new notices, and none twice", async () => {
  await report(node.url, made.chat, "It sank once.");
  await noticed(ann, /From a reader: 1/);
  assert.deepEqual(new Set(mails.map(({ to }) => to)), new Set(["ann@example.org"]));
  assert.ok((await ann.inbox()).items.some(({ kind }) => kind === "approval"));
  assert.doesNotMatch(JSON.stringify([mails, posts]), /To approve|This is a test/);
});

await check("the recovery file and its code alone admit a member", async () => {
  await refuses("recovery-code", app.openRootKey(recovery, made.emergencyCode));
  const root = app.signerOf((await app.openRootKey(recovery, made.code)).key);
  const dee = await hire({ node, root, ann: await client(node).login(root, made.team) }, "Dee", "editor");
  const claim = await dee.claim({ text: "The desk goes on." });
  assert.ok(ledger.json("show", claim).state.stands);
});

await check("the emergency code replaces the root key", async () => {
  const old = app.signerOf((await app.openRootKey(recovery, made.code)).key);
  const { key, nextKey } = await app.makeNextRoot(recovery, made.emergencyCode, "Harbor", "Ann");
  await ann.rotate(app.signerOf(key), { nextRootKey: nextKey });
  await ann.profile(app.signerOf(key), { contact: "Box 2" });
  await refuses("forbidden", ann.profile(old, { contact: "Box 1" }));
});

await node.stop();
ledger.run("check");
process.exit();
