// SPDX-License-Identifier: Apache-2.0
//
// Keys, members and desks for the tests of the desk's client.
import assert from "node:assert/strict";
import { generateKeyPairSync, sign, webcrypto } from "node:crypto";

import { connect } from "../../../web/assets/desk/core/index.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { posted, seal } from "../../../web/assets/desk/core/seal.js";
import { newLedger, serve, startNode } from "../../driver/index.js";

globalThis.crypto ??= webcrypto;

export const refuses = (code, promise) => assert.rejects(promise, { code });

/** A signer that counts its signatures. */
export function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const der = publicKey.export({ type: "spki", format: "der" });
  return {
    publicKey: new Uint8Array(der.subarray(-32)),
    count: 0,
    async sign(bytes) {
      this.count++;
      return new Uint8Array(sign(null, bytes, privateKey));
    },
  };
}

/** A client with a memory of its own, as in another browser. */
export function client(node, send, connectTo = connect) {
  const items = new Map();
  const memory = {
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, value) => items.set(name, value),
    removeItem: (name) => items.delete(name),
  };
  return connectTo(`${node.url}desk/api/`, { memory, send });
}

export async function logIn(node, { signer, grant }, send) {
  return { signer, grant, ...(await client(node, send).login(signer, grant)) };
}

export const founding = (code, name, signoffs = 1) => ({
  code,
  name,
  signoffs,
  root: newKey(),
  nextRootKey: newKey().publicKey,
  founder: newKey(),
  founderName: "Ann",
  keepers: ["Ann", "Ben"],
});

/** Founds a team with the editor Ann, on a node that runs. */
export async function foundAt({ ledger, node }, name, signoffs = 1) {
  const said = founding(ledger.run("desk", "code"), name, signoffs);
  const { team, grant } = await client(node).found(said);
  const ann = await logIn(node, { signer: said.founder, grant });
  return { ledger, node, team, root: said.root, ann };
}

export async function newDesk(name, { signoffs, args = [] } = {}) {
  const ledger = newLedger(name);
  const node = await startNode(ledger, { args: ["--allow", "open", ...args] });
  return foundAt({ ledger, node }, name, signoffs);
}

export async function hire({ node, root, ann }, name, role, signoffs = 1) {
  const signer = newKey();
  const { secret } = await ann.invite({ role });
  const ticket = await client(node).askToJoin({ signer, name, secret });
  const [request] = (await ann.overview()).requests;
  assert.deepEqual([request.check, request.role], [ticket.check, role]);
  await ann.admit(root, request, { role, signoffs });
  const { grant } = await client(node).answerTo(ticket);
  return { key: ticket.key, ...(await logIn(node, { signer, grant })) };
}

/** A claim with a source and a verdict. */
export async function draft(member, text) {
  const claim = await member.claim({ text });
  const place = { url: "https://stats.example/" };
  const cited = await member.source({ claim, stance: "refutes", place });
  const said = { claim, rating: "false", rationale: "No.", cites: [cited] };
  return { claim, cited, verdict: (await member.verdict(said)).id };
}

/** A web site on the loopback, with one page. */
export async function servePage(html) {
  const site = { visits: 0 };
  const url = await serve((_, response) => {
    site.visits++;
    response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" });
    response.end(html);
  });
  site.url = `${url}page`;
  return site;
}

/** Reports a mistake in a published check, as a reader. */
export async function report(room, claim, text) {
  const url = `${room}claim/${claim}/report/`;
  const [, team] = (await (await fetch(url)).text()).match(/value="(team1\w+)"/) ?? [];
  const body = new URLSearchParams({ text, ...(team && { team }) });
  assert.ok((await fetch(url, { method: "POST", body })).ok);
}

/** A record as a node's plan for a member would have it. */
export async function planned({ grant }, made) {
  const auth = hex(grant);
  const record = await seal(newKey(), made, { auth, seq: 1, prev: [] });
  return { id: record.id, item: posted([record])[0] };
}
