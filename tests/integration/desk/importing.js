// SPDX-License-Identifier: Apache-2.0
//
// Imports that the node prepares and the client signs.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { check, scratch, startNode } from "../../driver/index.js";
import { draft, foundAt, hire, logIn, newDesk, refuses } from "./support.js";

const desk = await newDesk("harbor", { signoffs: 0 });
const { ann, ledger } = desk;
const ben = await hire(desk, "Ben", "checker", 1);

const CONFIRMED = "answer sheet f01e18cd = import";
let made = 0;
function sheet(count) {
  const rows = Array.from({ length: count }, () => made++).map(
    (n) => `Ferry ${n} is free.,False,https://harbor.example/${n}\n`,
  );
  const blob = new Blob(["Claim,Rating,URL\n", ...rows]);
  return { files: [{ name: "checks.csv", blob }], map: ["own = yes", CONFIRMED] };
}

const sign = async (who, what, watch) =>
  who.signImport(what, await who.planImport(what), watch);
const records = () => ledger.json("stats").records;
const published = () =>
  ledger.run("--team", desk.team, "export", "--csv").split("\n").length - 1;

/** Logs in with a connection on which change(name, response) has a say. */
const behind = (member, change) =>
  logIn(desk.node, member, async (url, options) =>
    change(url.pathname.split("/").at(-1), await fetch(url, options)));

await check("the browser and the command line have the same plan", async () => {
  const what = sheet(3);
  const file = join(scratch, "checks.csv");
  fs.writeFileSync(file, await what.files[0].blob.text());
  const words = ["--team", desk.team, "import", file, "--own", "--dry-run"];
  assert.equal((await ann.planImport({ ...what, map: ["own = yes"] })).waiting, 3);
  assert.deepEqual(await ann.planImport(what),
    ledger.json(...words, "--answer=sheet f01e18cd=import"));
  await sign(ann, { ...what, publish: true });
  assert.equal(published(), 3);
  assert.equal((await ann.planImport(what)).unchanged, 3);
});

await check("an editor approves a whole import, and takes it back", async () => {
  const what = sheet(3);
  await refuses("import-failed", ben.planImport({ ...what, publish: true }));
  const { import: id } = await sign(ben, what);
  const { waiting } = await ann.overview({ wholeImports: true });
  assert.deepEqual(waiting.map((it) => [it.id, it.may_approve]), [[id, true]]);
  assert.equal((await ann.imports({ id })).length, 3);
  await refuses("import-failed", ben.approveImport(id));
  await ann.approveImport(id);
  assert.equal(published(), 6);
  await refuses("forbidden", ben.retractImport(id, "Mine."));
  await ann.retractImport(id, "Too soon.", { erase: true });
  assert.equal(published(), 3);
  assert.equal((await ben.planImport(what)).kept_out, 3);
});

await check("a neighbour desk can't see or touch an import", async () => {
  const { ann: other } = await foundAt(desk, "hill", 0);
  const { import: id } = await sign(ann, sheet(1));
  assert.deepEqual(await other.imports(), []);
  await refuses("not-found", other.imports({ id }));
  await refuses("import-failed", other.publishImport(id));
  await ann.publishImport(id);
});

await check("colleagues work meanwhile, and Cancel leaves nothing", async () => {
  const what = sheet(520);
  const control = new AbortController();
  const onProgress = (step, share) => share > 0 && step === "sign" && control.abort();
  const before = records();
  await refuses("cancelled", sign(ann, what, { signal: control.signal, onProgress }));
  assert.equal(records(), before);
  let work;
  const patient = await behind(ann, async (name, response) => {
    if (name === "sign") await (work ??= draft(ben, "Rents fell."));
    return response;
  });
  await sign(patient, sheet(2));
  assert.equal(records(), before + 3 + 5);
});

await check("what a colleague has imported meanwhile is not signed twice", async () => {
  const what = sheet(2);
  let work;
  const slow = await behind(ann, async (name, response) => {
    if (name === "sign") await (work ??= sign(ben, what));
    return response;
  });
  const before = records();
  await refuses("plan-changed", sign(slow, what));
  assert.equal(records(), before + 5);
});

await check("a lost answer signs nothing twice", async () => {
  const unlucky = await behind(ann, (name, response) =>
    (name === "commit" ? Promise.reject(new Error("lost")) : response));
  assert.equal((await sign(unlucky, sheet(1))).new, 1);
});

await check("a node gets no public or further verdict signed", async () => {
  const what = sheet(2);
  const plan = await ann.planImport(what);
  const before = records();
  await refuses("node-lies", ann.signImport(what, { ...plan, verdicts: 1 }));
  const eager = await logIn(desk.node, ann, (url, options) => {
    const body = url.pathname.endsWith("prepare")
      ? JSON.stringify({ ...JSON.parse(options.body), publish: true })
      : options.body;
    return fetch(url, { ...options, body });
  });
  await refuses("node-lies", eager.signImport(what, plan));
  assert.equal(records(), before);
});

await check("a key that is revoked meanwhile stores nothing", async () => {
  let work;
  const leaving = await behind(ben, async (name, response) => {
    if (name === "sign") await (work ??= ann.revoke(desk.root, ben.key));
    return response;
  });
  const before = records();
  await refuses("revoked", sign(leaving, sheet(1)));
  assert.equal(records(), before + 1, "only the revocation");
});

await check("a node that is killed keeps nothing, and the import is repeated", async () => {
  const what = sheet(2);
  let killing;
  const doomed = await behind(ann, async (name, response) => {
    if (name === "sign" && (await response.clone().json()).records.length === 0) {
      await (killing ??= desk.node.kill());
    }
    return response;
  });
  const before = records();
  await refuses("offline", sign(doomed, what));
  desk.node = await startNode(ledger, { port: desk.node.port });
  assert.equal(records(), before);
  assert.deepEqual(fs.readdirSync(join(ledger.folder, "uploads")), []);
  assert.equal((await sign(doomed, what)).new, 2);
  assert.deepEqual(ledger.json("check").problems, []);
});

await desk.node.stop();
