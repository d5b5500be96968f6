// SPDX-License-Identifier: Apache-2.0
//
// Desks whose servers sign receipts every second, with clocks that can be set.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { encode } from "../../../web/assets/verify/cbor-write.js";
import { Reader } from "../../../web/assets/verify/cbor.js";
import { verify } from "../../../web/assets/verify/index.js";
import {
  Clock, Ledger, attempt, expectDocumented, getJson, newLedger, scratch, startHost,
  until,
} from "../../driver/index.js";

export const DAY = 86400;

/** The clock of all desks. The browser and `assay verify` have the real time. */
export const clock = new Clock();

/** For ten minutes after its first receipt, a desk's records count as older work. */
export const endBacklog = () => clock.advance(601);

/** With `env`, the node has another clock than the commands. */
export async function newDesk(name, { receipts = "", env } = {}) {
  const ledger = newLedger(name, { env: clock.env });
  const logFile = `${ledger.folder}.log`;
  const desk = {
    name, ledger, team: ledger.newTeam(name), run: ledger.run,
    log: () => fs.readFileSync(logFile, "utf8"),
    async start(more = "") {
      const config = `[network]\nprivate-links = yes\n${more}\n[receipts]\nseconds = 1\n${receipts}`;
      desk.node = await startHost(ledger, { port: desk.node?.port, config, env, log: fs.openSync(logFile, "a") });
      desk.url = desk.node.url;
    },
  };
  await desk.start();
  ledger.run("desk", "add");
  return desk;
}

export function bePartners(a, b) {
  a.run("partner", "add", b.url, "--allow-private");
  b.run("partner", "add", a.url, "--allow-private");
}

/** Saves a page, and publishes a claim from it with a verdict, so many seconds ahead. */
export function publish(ledger, text, ahead = 0, ...more) {
  const { run } = new Ledger(ledger.name, { env: new Clock(clock.ahead + ahead).env });
  const at = (...words) => run(...words, ...more);
  fs.writeFileSync(join(scratch, "post.html"), `<title>A post</title><p>${text}</p>`);
  const capture = at("capture", "post.html", "--url", "https://forum.example/1");
  const claim = at("claim", "add", "--text", text, "--capture", capture, "--quote", text);
  const verdict = at("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish");
  return { capture, claim, verdict };
}

export const chainAt = ({ url }, claim) => getJson(`${url}api/v1/claims/${claim}/chain.json`);
export const names = (witnesses = []) => witnesses.map(({ name, state }) => `${name} ${state}`).sort().join();

/** Waits until a room names these witnesses of a verdict, and returns the verdict. */
export const witnessed = (desk, { claim, verdict }, expected) =>
  until(`${expected} at ${desk.name}`, async () =>
    (await chainAt(desk, claim)).verdicts?.find(({ record, witnesses }) =>
      record.id === verdict && names(witnesses) === expected));

export const proofAt = async ({ url }, claim) =>
  new Uint8Array(await (await fetch(`${url}api/v1/claims/${claim}/proof`)).arrayBuffer());

export function itemsOf(proof) {
  const items = [];
  for (const reader = new Reader(proof); !reader.isAtEnd;) items.push(reader.item());
  return items;
}

/** The proof with other items, as a lying room would send it. */
export function edited(proof, change) {
  const items = change(itemsOf(Uint8Array.from(proof)).slice(0, -1));
  const count = items.filter(([first]) => first instanceof Uint8Array).length;
  return Buffer.concat([...items, ["end", count]].map(encode));
}

export const receiptsOf = (items) => items.filter(([word]) => word === "receipt").map(([, value]) => value);

/** What `assay verify` says of a proof. The browser's verifier must agree about all but tokens. */
export async function verified(proof, ...options) {
  fs.writeFileSync(join(scratch, "some.proof"), proof);
  const { status, text } = attempt(["verify", "some.proof", ...options]);
  const { stdout } = attempt(["verify", "some.proof", "--json", ...options]);
  const report = JSON.parse(stdout);
  expectDocumented(stdout);
  const { chain, problems } = await verify(new Uint8Array(proof));
  const ofNodes = (all) => all.map(({ id, witnesses, dating }) => [
    id, witnesses.filter(({ team, name }) => team || !name)
      .map(({ node, state, team }) => `${node} ${state} ${team ?? ""}`).sort(),
    witnesses.some(({ team, name }) => name && !team) || (dating ?? null),
  ]).sort();
  assert.deepEqual(ofNodes(chain.witnessed), ofNodes(report.witnessed));
  assert.equal(problems.some(({ code }) => code === "receipt"), report.forged_receipts > 0);
  const of = (id) => report.witnessed.find((each) => each.id === id);
  return { status, text, report, problems, of, standing: report.claims[0].standing.name };
}
