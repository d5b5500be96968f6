// SPDX-License-Identifier: Apache-2.0
//
// `assay desk` on a member's own machine.
import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync } from "node:fs";
import { join } from "node:path";

import { Ledger, check, scratch, until } from "../../driver/index.js";
import { client, draft, founding, logIn, newDesk, refuses } from "./support.js";

async function open(name, options = [], port = "0") {
  const child = new Ledger(name).spawn("desk", "--no-browser", "--port", port, ...options);
  const ended = once(child, "close");
  let said = "";
  child.stderr.on("data", (text) => (said += text));
  const [line] = await Promise.race([once(child.stdout, "data"), ended]);
  assert.ok(line instanceof Buffer, said);
  const page = new URL(String(line));
  const stop = () => child.kill("SIGINT") && ended;
  return { page, url: `${page.origin}/`, stop };
}

await check("a first start founds a desk, which survives a loss", async () => {
  const first = await open("new");
  const { hash, port } = first.page;
  const said = founding(hash.replace("#token=", ""), "Solo");
  const { grant } = await client(first).found(said);
  const ann = await logIn(first, { signer: said.founder, grant });
  await assert.rejects(open("second", [], port), /in use/);
  await first.stop();
  cpSync(join(scratch, "new"), join(scratch, "backup"), { recursive: true });
  const again = await open("new", [], port);
  assert.equal(again.page.href, `${first.url}desk/`);
  await ann.claim({ text: "Lost with the disk." });
  await again.stop();
  const restored = await open("backup", [], port);
  await refuses("node-behind", ann.claim({ text: "Next." }));
  await ann.acceptLoss();
  await ann.claim({ text: "Next." });
  await restored.stop();
});

await check("a laptop joins a desk and keeps in step", async () => {
  const { ann, node, root, team } = await newDesk("Harbor");
  const { claim } = await draft(ann, "Shared.");
  const { signer } = ann;
  await assert.rejects(open("laptop", ["--peer", "nowhere"]), /nowhere|node1/);
  const laptop = await open("laptop", ["--team", team, "--peer", node.peer]);
  const door = client(laptop);
  await until("the team", async () => (await door.hello()).teams[0].name);
  const ticket = await door.askToJoin({ signer, team, name: "Ann" });
  const request = await ann.readRequest(ticket.text);
  assert.deepEqual([request.check, request.is_member], [ticket.check, true]);
  await refuses("invalid", ann.readRequest(ticket.text.slice(4)));
  await ann.admit(root, request, { role: "editor", signoffs: 1 });
  const answer = async () => (await door.answerTo(ticket)).grant;
  const grant = await until("the grant", answer);
  const away = await logIn(laptop, { signer, grant });
  assert.deepEqual((await away.overview()).requests, []);
  assert.equal((await away.record(claim)).body, null);
  await away.addNode();
  await until("the draft", async () => (await away.record(claim)).body);
  await laptop.stop();
  const again = await open("laptop", [], laptop.page.port);
  await away.note("draft", claim, "Written at 11:30.");
  await until("the note", async () => (await ann.notes(claim)).length);
  await Promise.all([again.stop(), node.stop()]);
});

process.exit();
