// SPDX-License-Identifier: Apache-2.0
//
// The desk app and the command line use each other's invitations.
import assert from "node:assert/strict";

import { latestGrant } from "../../../web/assets/desk/core/successors.js";
import { check, newLedger, startNode } from "../../driver/index.js";
import { client, foundAt, logIn, newKey } from "./support.js";

await check("the command line joins by the app's invitation", async () => {
  const ledger = newLedger("harbor");
  const node = await startNode(ledger);
  const { ann, root } = await foundAt({ ledger, node }, "Harbor");
  const { secret } = await ann.invite({ role: "checker" });
  const ben = newLedger("ben");
  const join = ["team", "join", `${node.url}desk/#join=${secret}`, "--allow-private", "--name=Ben"];
  const shown = ben.attempt(...join).stdout.trim();
  const [request] = (await ann.overview()).requests;
  assert.deepEqual([request.name, request.check], ["Ben", shown]);
  await ann.admit(root, request, { role: "checker", signoffs: 1 });
  ben.run(...join);
  assert.equal((await ann.overview()).nodes.length, 2);
  await node.stop();
});

await check("a browser joins by the command line's, and follows new terms", async () => {
  const ledger = newLedger("inland");
  ledger.run("init", "--name", "Inland");
  const node = await startNode(ledger);
  const [, secret] = ledger.run("team", "invite").split("#join=");
  const signer = newKey();
  const ticket = await client(node).askToJoin({ signer, name: "Cyd", secret });
  const grant = ledger.run("team", "invite", "--confirm", ticket.check);
  assert.deepEqual(await client(node).answerTo(ticket), { state: "admitted", grant });
  const next = ledger.run("team", "member", ticket.key, "--name=Cyd", "--role=checker", "--signoffs=1");
  const cyd = await logIn(node, { signer, grant: next });
  assert.equal(latestGrant(await cyd.overview(), grant), next);
  await node.stop();
});
