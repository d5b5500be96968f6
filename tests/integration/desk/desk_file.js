// SPDX-License-Identifier: Apache-2.0
//
// A hosted desk downloads everything, and comes back on another server.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";

import { check, newLedger, scratch, startHost, startNode } from "../../driver/index.js";
import {
  client, draft, foundAt, founding, hire, logIn, refuses,
} from "./support.js";

const invite = (ledger) => ledger.run("host", "invite").match(/code=(\w+)/)[1];
const bytesOf = async (blob) => Buffer.from(await blob.arrayBuffer());
const status = async ({ url }, path) => (await fetch(`${url}${path}`)).status;

/** Makes the last item of a file fit again after a change. */
function resealed(bytes) {
  const before = bytes.subarray(0, -36);
  const hash = createHash("sha256").update(before).digest();
  return new Blob([bytes.subarray(0, -32), hash]);
}

/** A desk at home on a server that can invite others. */
async function newDesk(name) {
  const ledger = newLedger(name);
  const node = await startHost(ledger);
  return foundAt({ ledger, node }, name, 0);
}

async function guestAt({ ledger, node }, name) {
  const said = founding(invite(ledger), name, 0);
  const { team, grant } = await client(node).found(said);
  const ann = await logIn(node, { signer: said.founder, grant });
  return { ledger, node, team, root: said.root, ann };
}

async function published(member, text) {
  const { claim, verdict } = await draft(member, text);
  await member.publish(verdict);
  return claim;
}

const harbor = await newDesk("Harbor");
const dune = await guestAt(harbor, "Dune");
const video = randomBytes(5 << 20);
const [capture] = await dune.ann.captureFile(new Blob([video]));
const [lost] = await dune.ann.captureFile(new Blob(["A page that gets lost."]));
const { claim: waiting } = await draft(dune.ann, "A draft of Dune.");
const shown = await published(dune.ann, "Sand moves.");
const hidden = await published(dune.ann, "Tim Quillfeather rang the bell.");
const theirs = await published(harbor.ann, "The pier was rebuilt.");
await dune.ann.verdict({ claim: theirs, rating: "true", rationale: "It was." });
await published(harbor.ann, "No business of Dune.");
await harbor.ann.captureFile(new Blob(["A secret file of Harbor."]));
await harbor.ann.verdict({
  claim: shown, rating: "true", rationale: "A secret verdict of Harbor.",
});
const objection = await harbor.ann.challenge(shown, "It names a minor.");
harbor.ledger.run("hide", hidden, "--reason", "a minor");
harbor.ledger.run("hide", objection, "--reason", "a secret of the host");
const { sha256 } = (await dune.ann.record(lost)).body;
fs.rmSync(join(harbor.ledger.folder, "captures", sha256.slice(0, 2), sha256.slice(2)));
let file;

await check("an editor of a closed desk gets all of it, and no more", async () => {
  const ben = await hire(dune, "Ben", "checker");
  await refuses("forbidden", ben.downloadAll());
  harbor.ledger.run("host", "close", dune.team);

  let losses = 0;
  async function losingOne(url, options) {
    const answer = await fetch(url, options);
    const isPiece = url.pathname.endsWith("download-part");
    if (isPiece && JSON.parse(options.body).offset > 1 << 20 && !losses++) {
      throw new Error("The line failed.");
    }
    return answer;
  }
  const ann = await logIn(dune.node, dune.ann, losingOne);
  const shares = [];
  const got = await ann.downloadAll((share) => shares.push(share));
  assert.deepEqual([got.missing, shares.length > 2, shares.at(-1)], [1, true, 1]);

  file = await bytesOf(got.file);
  for (const text of ["A draft of Dune.", "The pier was rebuilt.", video]) {
    assert.ok(file.includes(text));
  }
  assert.ok(!file.includes("secret"));
  harbor.ledger.run("desk", "backup", "cli.desk", "--team", dune.team);
  assert.ok(file.equals(fs.readFileSync(join(scratch, "cli.desk"))));
});

const inland = await newDesk("Inland");
const door = client(inland.node);
const code = invite(inland.ledger);

await check("a cut, changed or foreign file changes nothing", async () => {
  const before = inland.ledger.json("stats").records;
  const changed = Buffer.from(file);
  changed[changed.length >> 1] ^= 1;
  await refuses("bad-code", door.restore("wrong", new Blob([file])));
  await refuses("not-a-desk", door.restore(code, new Blob(["claim,rating"])));
  for (const parts of [[file.subarray(0, -1)], [changed], [file, "more"]]) {
    await refuses("damaged-file", door.restore(code, new Blob(parts)));
  }
  assert.equal(inland.ledger.json("stats").records, before);
  assert.equal((await door.hello()).teams.length, 1);
});

await check("a file can't take over a desk, or pose as one", async () => {
  const own = (await inland.ann.downloadAll()).file;
  await refuses("desk-is-here", door.restore(code, own));

  const outsider = newLedger("outsider");
  harbor.ledger.run("export", "--all", "-o", "public.assay");
  outsider.run("import", "public.assay");
  outsider.run("erase", shown, "--reason", "spite");
  outsider.run("desk", "backup", "forged.desk", "--team", dune.team);
  const forged = fs.readFileSync(join(scratch, "forged.desk"));
  await refuses("not-from-inside", door.restore(code, new Blob([forged])));

  const renamed = Buffer.from(file);
  forged.copy(renamed, 0, 0, 47);
  renamed[46] ^= 1;
  await refuses("damaged-file", door.restore(code, resealed(renamed)));
});

await check("the desk comes back with its drafts and decisions", async () => {
  const restored = await door.restore(code, new Blob([file]));
  assert.deepEqual(restored, { team: dune.team, name: "Dune", missing: 1 });
  await refuses("bad-code", door.restore(code, new Blob([file])));

  const ann = await logIn(inland.node, dune.ann);
  assert.equal((await ann.record(waiting)).body.text, "A draft of Dune.");
  assert.ok(video.equals(await ann.captureBytes(capture)));
  assert.equal((await inland.ann.record(waiting)).body, null);
  await ann.claim({ text: "Work goes on." });

  const room = `desks/${dune.team}/`;
  assert.equal(await status(inland.node, `${room}claim/${shown}/`), 200);
  assert.equal(await status(inland.node, `${room}claim/${hidden}/`), 404);
  assert.equal(await status(inland.node, `claim/${shown}/`), 404);
});

await check("what the old host hid is hidden in that desk's room alone", async () => {
  inland.ledger.run("trust", "add", harbor.team);
  inland.ledger.run("trust", "add", dune.team);
  const has = async (room) =>
    (await (await fetch(`${inland.node.url}${room}claim/${shown}/`)).text())
      .includes("It names a minor.");
  assert.deepEqual([await has(""), await has(`desks/${dune.team}/`)], [true, false]);
});

await check("an empty ledger takes the file of a desk at home", async () => {
  const ledger = newLedger("laptop");
  const node = await startNode(ledger);
  const { file: own } = await inland.ann.downloadAll();
  await client(node).restore(ledger.run("desk", "code"), own);
  const partners = ledger.run("partner", "list", "--json");
  assert.ok(partners.includes(harbor.team), "A trusted team is no partner.");
  await node.stop();
});

await Promise.all([harbor.node.stop(), inland.node.stop()]);
process.exit();
