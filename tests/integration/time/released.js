// SPDX-License-Identifier: Apache-2.0
//
// Released programs accept proofs with receipts, and sync with a witness.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { launch, newPage } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { check, newHost, newLedger, scratch, until } from "../../driver/index.js";
import { bePartners, itemsOf, newDesk, proofAt, publish, receiptsOf, witnessed } from "./desks.js";

const harbor = await newDesk("Harbor");
const inland = await newDesk("Inland");
bePartners(harbor, inland);
const made = publish(harbor.ledger, "The pier is sinking.");
await witnessed(harbor, made, "Inland sound");
const proof = await proofAt(harbor, made.claim);
const old = newLedger("old", { program: join(process.env.RELEASED_DIR, "assay") });

await check("the released verifiers accept the proof", async () => {
  const module = join(process.env.RELEASED_DIR, "source/web/assets/verify/index.js");
  if (process.env.RELEASED_DIR.endsWith("d3d3196")) return; // It has no proofs.
  assert.ok(receiptsOf(itemsOf(proof)).length > 0);
  fs.writeFileSync(join(scratch, "new.proof"), proof);
  assert.equal(old.json("verify", "new.proof").claims[0].standing.name, "single");
  const { ok, problems } = await (await import(module)).verify(proof);
  assert.deepEqual([ok, problems], [true, []]);
});

await check("they accept the proof of a hidden verdict", async () => {
  if (process.env.RELEASED_DIR.endsWith("d3d3196")) return;
  const { verify } = await import(join(process.env.RELEASED_DIR, "source/web/assets/verify/index.js"));
  harbor.run("team", "profile", "--hold", "yes");
  const { claim, verdict } = publish(harbor.ledger, "The quay is long.");
  harbor.run("hide", verdict);
  const withheld = await proofAt(harbor, claim);
  assert.ok(itemsOf(withheld).some(([word]) => word === "withheld"));
  fs.writeFileSync(join(scratch, "new.proof"), withheld);
  assert.equal(old.json("verify", "new.proof").claims[0].standing.name, "none");
  assert.deepEqual((await verify(withheld)).problems, []);
});

await check("they accept the proof of an article that a released desk has moved", async () => {
  if (/(d3d3196|48cc4dc)$/.test(process.env.RELEASED_DIR)) return;
  const desk = newLedger("moving", { program: join(process.env.RELEASED_DIR, "assay") });
  const team = desk.newTeam("Hill");
  const claim = desk.run("claim", "add", "--text", "The mill has closed.");
  for (const url of ["https://hill.example/a", "https://hill.example/b"]) {
    desk.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--review-url", url);
  }
  desk.run("export", "--all", "-o", "hill.assay");
  const today = await newHost("today");
  today.ledger.run("trust", "add", team);
  today.ledger.run("import", "hill.assay");
  fs.writeFileSync(join(scratch, "new.proof"), await proofAt(today, claim));
  assert.equal(old.json("verify", "new.proof").claims[0].standing.name, "single");

  const browser = await launch();
  assert.equal(await checkAt(await newPage(browser), `${today.url}claim/${claim}/`), "passed");
  await browser.close();
  await today.node.stop();
});

await check("a released node gets the records, and nothing else", async () => {
  await harbor.node.stop();
  await harbor.start("allow = open");
  for (const { team } of [harbor, inland]) old.run("trust", "add", team);
  await until("the records", () => {
    old.run("sync", harbor.node.peer);
    return old.json("stats").records === harbor.ledger.json("stats").records;
  });
});

await Promise.all([harbor, inland].map(({ node }) => node.stop()));
