// SPDX-License-Identifier: Apache-2.0
//
// A released mirror follows signed decisions, and a released program reads what
// a desk's file says about omitted teams.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";

import { newDesk, newServer, publish } from "../integration/alliance/servers.js";
import { freePort } from "../driver/http.js";
import { Ledger, check, newLedger, startNode, until } from "../driver/index.js";

const released = (name) => join(process.env.RELEASED_DIR, name);
const IS_0_2_0 = process.env.RELEASED_DIR.endsWith("9f9045c");

const first = await newServer("first");
const { ledger } = first;
const mirror = await startNode(newLedger("mirror", { program: released("assay") }), {
  program: released("assayd"),
  port: await freePort(),
  config: `[network]\nmirror-of = ${first.node.id}@${first.url}`,
});
const config = `[network]\nmirrors = ${mirror.id}`;
await first.node.stop();
await first.start(config);

const team = ledger.newTeam("Harbor");
const dune = await newDesk(first, "Dune");
const sand = await publish(dune, "The sand is sold.");
const run = (...words) => ledger.run("--team", team, ...words);
run("partner", "add", dune.link, "--allow-private");

const shows = (claim, words, isShown, room = "") =>
  until(`${words}: ${isShown}`, async () => {
    // A mirror that starts over after a restore closes its connections.
    const answer = await fetch(`${mirror.url}${room}claim/${claim}/`).catch(() => null);
    return answer && (await answer.text()).includes(words) === isShown && answer.status !== 503;
  });

await check("an editor's site record is kept, and shown from 0.3.0 on", async () => {
  const room = `desks/${dune.team}/`;
  await dune.ann.setSite(dune.root, { name: "By the root" });
  await dune.ann.changeSite({ name: "By an editor" });
  const claim = await publish(dune, "The dune has moved.");
  await shows(claim, "dune has moved", true, room);
  await shows(claim, IS_0_2_0 ? "By the root" : "By an editor", true, room);
  assert.match(await (await fetch(dune.link)).text(), /By an editor/);
});

await check("a takedown covers all wordings, until it is undone", async () => {
  const claim = run("claim", "add", "--text", "The lodger steals.");
  const [later] = run("claim", "correct", claim, "--text", "The lodger stole.", "--note", "A slip.").split("\n");
  await shows(later, "lodger", true);
  run("takedown", claim, "--reason", "An order.");
  await shows(later, "lodger", false);
  await shows(claim, "lodger", false);
  run("takedown", claim, "--undo");
  await shows(later, "lodger", true);
});

await check("a takedown of a neighbour's claim leaves the neighbour's room alone", async () => {
  await shows(sand, "sand is sold", true);
  run("takedown", sand, "--reason", "An order.");
  await shows(sand, "sand is sold", false);
  await shows(sand, "sand is sold", true, `desks/${dune.team}/`);
  run("takedown", sand, "--undo");
  await shows(sand, "sand is sold", true);
});

await check("the marks of an erased check don't stop the mirror", async () => {
  const claim = run("claim", "add", "--text", "The pupil stole.");
  run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--review-url", "https://harbor.example/1");
  await shows(claim, "pupil", true);
  ledger.run("erase", claim, "--all", "--reason", "An order.");
  await shows(run("claim", "add", "--text", "The bus is late."), "bus is late", true);
  await shows(claim, "pupil", false);
});

await check("an omitted team stays out of a released program's room", async () => {
  ledger.run("room", "omit", dune.team);
  run("desk", "backup", "harbor.desk");
  const older = new Ledger("older", { program: released("assay") });
  older.run("desk", "restore", "harbor.desk");
  const node = await startNode(older, { program: released("assayd") });
  const teams = await (await fetch(`${node.url}api/v1/teams.json`)).text();
  assert.match(teams, /Harbor/);
  assert.doesNotMatch(teams, /Dune/);
});

await check("a separation ends the partnership", async () => {
  const hill = await newDesk(first, "Hill");
  const claim = await publish(hill, "The hill is flat.");
  run("partner", "add", hill.link, "--allow-private");
  await shows(claim, "hill is flat", true);
  run("partner", "remove", "Hill");
  await shows(claim, "hill is flat", false);
});

await check("a restored node recovers from the mirror or says that it can't, and serves it", async () => {
  ledger.run("backup", "--all", "kept");
  const late = IS_0_2_0 ? null : run("claim", "add", "--text", "It came after the backup.");
  if (late) await shows(late, "after the backup", true);
  await first.node.kill();
  rmSync(ledger.folder, { recursive: true });
  ledger.run("restore", "kept");
  await first.start(config);
  if (IS_0_2_0) {
    await until("the note", () => ledger.run("status").includes("runs an older Assay"));
  } else {
    await until("the lost check", () => ledger.attempt("show", late).text.includes("after the backup"));
    await until("the end of the wait", () => !ledger.json("status").is_catching_up);
    assert.doesNotMatch(ledger.run("status"), /older Assay/);
  }
  await shows(run("claim", "add", "--text", "It goes on."), "It goes on", true);
});

process.exit();
