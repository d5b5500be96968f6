// SPDX-License-Identifier: Apache-2.0
//
// Takedowns between running nodes, and whose unsigned decisions count.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

import { formatId } from "../../../web/assets/verify/id.js";
import { check, newLedger, startNode, until } from "../../driver/index.js";
import { foundAt, hire, logIn, newDesk, newKey, refuses } from "./support.js";

const main = await newDesk("Dune Desk", { signoffs: 0 });
const { ledger, node, team, root, ann } = main;
const ben = await hire(main, "Ben", "checker", 0);
const site = `${ledger.folder}-site`;

const get = (path, at = node) => fetch(`${at.url}${path}`);
const text = async (path, at) => (await get(path, at)).text();
const changes = async (place) =>
  (await get(`api/v1/changes?after=0&takedowns=${place}`)).json();

async function judge(member, claim, rationale, more) {
  const { id } = await member.verdict({ claim, rating: "false", rationale, ...more });
  await member.publish(id).catch((error) => assert.equal(error.code, "already"));
  return id;
}

async function published(words, more) {
  const claim = await ann.claim({ text: words });
  return { claim, verdict: await judge(ann, claim, "No.", more) };
}

function siteHas(word) {
  ledger.run("site", site, "--url", "https://dune.example/");
  return spawnSync("grep", ["-rqa", word, site]).status === 0;
}

/** Asking also fills the node's cache, which the next call must not get. */
async function expectPublic(claim, word, isPublic) {
  for (const path of ["", "feed.atom", `claim/${claim}/`, "search?q=bus",
    "api/v1/claims?q=bus", `api/v1/claims/${claim}/chain.json`]) {
    await until(`/${path}: ${isPublic}`, async () =>
      (await text(path)).includes(word) === isPublic);
  }
  assert.equal(siteHas(word), isPublic);
}

const zora = await published("Zora stole the bus.");

await check("every answer follows a takedown and its undoing", async () => {
  const { claim } = zora;
  await expectPublic(claim, "Zora", true);
  const before = await changes(0);
  await refuses("forbidden", ben.takeDown(claim));
  await refuses("invalid", ann.takeDown(team));
  await refuses("invalid", ann.takeDown(await ann.note("remark", claim, {})));
  const trial = await ann.effect((acts) => acts.takeDown(claim));
  assert.equal(trial.effect.records[0].change, "taken-down");
  await ann.agreeing(trial).takeDown(claim, "She is twelve.");
  await expectPublic(claim, "Zora", false);
  const down = await changes(before.takedowns_next);
  assert.deepEqual(down.takedowns.map(({ id, change }) => [id, change]),
    [[claim, "hidden"]]);
  await published("The quay is new.");
  const { claims } = await ben.work({ state: "taken-down" });
  assert.deepEqual(claims.map(({ id }) => id), [claim]);
  const seen = await ben.chain(claim);
  assert.deepEqual([seen.is_taken_down, seen.is_hidden], [true, false]);
  assert.equal(seen.takedowns[0].reason, "She is twelve.");
  assert.deepEqual(seen.takedowns[0].body, { note: null });
  const members = Object.keys(ledger.json("room", "list").taken_down[0]);
  assert.deepEqual(members.filter((name) => !name.endsWith("_hex")),
    ["id", "since", "reason", "by", "team", "team_name"]);
  await refuses("forbidden", ben.showAgain(claim));
  await ann.showAgain(claim);
  await refuses("already", ann.showAgain(claim));
  await expectPublic(claim, "Zora", true);
  const back = await changes(down.takedowns_next);
  assert.equal(back.takedowns[0].change, "restored");
  assert.doesNotMatch(JSON.stringify(back), /twelve/);
});

await check("every answer follows the fall of a takedown", async () => {
  const eve = await hire(main, "Eve", "editor", 0);
  await eve.takeDown(zora.claim);
  await expectPublic(zora.claim, "Zora", false);
  const down = await changes(0);
  await ann.revoke(root, eve.key, { last: { [eve.grant]: null } });
  await expectPublic(zora.claim, "Zora", true);
  const back = await changes(down.takedowns_next);
  assert.equal(back.takedowns[0].change, "restored");
});

await check("a verdict that is hidden, under review or erased can't be kept", async () => {
  const { claim, verdict } = await published("The fery is free.");
  const mended = await ann.reword(claim, { text: "The ferry is free.", note: "A slip." });
  const keepable = async () => (await ann.chain(mended)).keepable.map(({ id }) => id);
  await ann.chain(mended);
  await ann.publish(mended);
  const [hit] = ledger.json("search", "ferry").hits;
  assert.deepEqual([hit.claim.check_state, hit.claim.joint_standing.ratings], ["reworded", {}]);
  const mark = await ann.review(verdict, "A reader doubts it.");
  assert.deepEqual(await keepable(), []);
  await ann.withdraw(mark, "It stands.");
  ledger.run("hide", verdict);
  assert.deepEqual(await keepable(), []);
  ledger.run("hide", verdict, "--undo");
  assert.deepEqual(await keepable(), [verdict]);
  ledger.run("erase", verdict, "--reason", "An order.");
  assert.deepEqual(await keepable(), []);
});

await check("an erasing retraction names the article", async () => {
  const url = "https://dune.example/pier";
  const { verdict } = await published("The pier sinks.", { url });
  const { signed } = await ann.record(await ann.withdraw(verdict, "No.", { erase: true }));
  const [key, head] = Buffer.from(signed[1], "base64").subarray(-14);
  assert.deepEqual([key, head], [2, 0x40 + 12]);
});

await check("only a node that an editor added erases for the desk", async () => {
  const { claim } = await published("The dam leaks.");
  const laptop = newLedger("laptop");
  const has = (at) => at.run("list", "claims").includes("dam leaks");
  laptop.run("trust", "add", team);
  const its = await startNode(laptop, { args: ["--peer", node.peer] });
  await ben.addNode(its.peer);
  ledger.run("hide", zora.verdict);
  await until("the server's decision", () =>
    laptop.attempt("list", "claims").stdout.includes("dam leaks") &&
    laptop.json("room", "list").hidden.length === 1);
  laptop.run("erase", claim, "--reason", "Tidying.");
  await its.stop();
  laptop.run("sync", node.peer);
  assert.ok(has(ledger));
  const again = await startNode(laptop, { args: ["--peer", node.peer] });
  await ann.addNode(its.peer);
  await until("the erasure", () => !has(ledger));
  const { erasures } = ledger.json("erasures", "list");
  assert.ok(its.peer.startsWith(erasures.find(({ id }) => id === claim).sent_by));
  ledger.run("erase", claim, "--undo", "--reason", "A mistake.");
  assert.ok(has(ledger));
  await again.stop();
});

await check("a neighbour's verdict keeps its page, without our words", async () => {
  const hill = await foundAt(main, "Hill Desk", 0);
  const { claim } = await published("Quill sank the bus.");
  await judge(hill.ann, claim, "Hill has looked.");
  await ann.takeDown(claim, "He is nine.");
  await expectPublic(claim, "Quill", false);
  const room = `desks/${hill.team}/`;
  const page = await text(`${room}claim/${claim}/`);
  assert.match(page, /Hill has looked/);
  assert.doesNotMatch(page, /Quill/);
  assert.ok(!(await text(`${room}api/v1/claims?q=Quill`)).includes(claim));
  assert.doesNotMatch(JSON.stringify(await hill.ann.chain(claim)), /is nine/);
});

await check("a partner's static site keeps its verdict, too", () => {
  const [ours, theirs] = ["ours", "theirs"].map((name) => newLedger(name));
  const folder = `${theirs.folder}-site`;
  theirs.newTeam("Theirs");
  theirs.run("trust", "add", ours.newTeam("Ours"));
  const claim = ours.run("claim", "add", "--text", "Quill took the tram.");
  const has = (word) => spawnSync("grep", ["-rqa", word, folder]).status === 0;
  const write = () => theirs.run("site", folder, "--url", "https://theirs.example/");
  function send(name) {
    ours.run("export", "--all", "-o", `${ours.folder}.${name}`);
    theirs.run("import", `${ours.folder}.${name}`);
  }
  send("claim");
  const verdict = theirs.run("verdict", "add", claim, "--rating", "true", "--rationale", "Wombat.");
  write();
  ours.run("takedown", claim);
  send("takedown");
  write();
  assert.deepEqual([has("Wombat"), has("Quill")], [true, false]);
  theirs.run("hide", verdict);
  write();
  assert.ok(!has("Wombat"));
});

await check("publishing onto a covered check says so", () => {
  const solo = newLedger("solo");
  solo.newTeam("Solo");
  const claim = solo.run("claim", "add", "--text", "It rains.");
  solo.run("takedown", claim);
  const { stderr } = solo.attempt(
    "verdict", "add", claim, "--rating", "false", "--rationale", "No.");
  assert.match(stderr, /readers won't see it/);
});

await check("the app has a reason that was given at the command line", async () => {
  const office = newLedger("office");
  const id = office.newTeam("Office");
  const signer = newKey();
  const key = formatId("key", Buffer.from(signer.publicKey).toString("hex"));
  const grant = office.run("team", "member", key, "--name", "Eve", "--role", "editor");
  const claim = office.run("claim", "add", "--text", "It snows.");
  office.run("takedown", claim, "--reason", "An order.");
  const its = await startNode(office);
  try {
    office.run("desk", "open", "--no-browser", "--team", id);
    const eve = await logIn(its, { signer, grant });
    assert.equal((await eve.chain(claim)).takedowns[0].reason, "An order.");
  } finally {
    await its.stop();
  }
});

await check("a late edit waits in the inbox, and one on purpose doesn't", async () => {
  const office = await newDesk("Reef Desk", { signoffs: 0 });
  const { ann: editor, ledger: server } = office;
  const cy = await hire(office, "Cy", "editor", 0);
  const claim = await editor.claim({ text: "Yara sank the ferry." });
  const verdict = await judge(editor, claim, "No.");
  const laptop = newLedger("reef-laptop");
  laptop.run("trust", "add", office.team);
  const key = laptop.run("key", "new", "--name", "bo");
  await editor.admit(office.root, { key, name: "Bo" }, { role: "editor", signoffs: 0 });
  const carry = (from, to) => {
    const file = `${from.folder}.assay`;
    from.run("export", "--all", "-o", file);
    to.run("import", file);
  };
  carry(server, laptop);
  laptop.run("--as", "bo", "verdict", "add", claim, "--rating", "true",
    "--rationale", "zzoffline", "--supersedes", verdict, "--publish");
  await editor.withdraw(verdict, "Private.", { all: true, erase: true });
  carry(laptop, server);
  const page = () => text(`claim/${claim}/`, office.node);
  const rows = async () =>
    (await cy.inbox()).items.filter(({ kind }) => kind === "late");
  const [row, ...more] = await until("the row", async () =>
    (await rows()).length > 0 && rows());
  assert.deepEqual([row.cause, row.claim.id, more], ["editor", claim, []]);
  assert.ok(!(await page()).includes("zzoffline"));
  const ids = row.late.map(({ id }) => id);
  await cy.agreeing(await cy.effect((acts) => acts.letOut(ids))).letOut(ids);
  await until("the edit", async () => (await page()).includes("zzoffline"));
  await editor.withdraw(ids[0], "Wrong.", { all: true, erase: true });
  await judge(cy, claim, "zzpurpose");
  await until("the verdict", async () => (await page()).includes("zzpurpose"));
  await until("an empty inbox", async () => (await rows()).length === 0);
  await office.node.stop();
});

await check("a source goes with its earlier version", async () => {
  for (const call of ["takeDown", "retract", "withdraw"]) {
    const claim = await ann.claim({ text: `The ${call} ferry is free.` });
    const first = await ann.source(
      { claim, stance: "refutes", note: "zzversion", place: { url: "https://v.example/" } });
    const { id: from } = await ann.verdict(
      { claim, rating: "false", rationale: "No.", cites: [first], publish: true });
    await ann.chain(claim);
    await ann.edit(
      { claim, from, sources: [{ id: first, note: "zzversion!" }], cause: "minor", publish: true });
    const { id } = (await ann.chain(claim)).sources.at(-1).record;
    const isPublic = async () =>
      (await text(`api/v1/claims/${claim}/chain.json`)).includes("zzversion");
    await until("the source", isPublic);
    await ann[call](id, "A name.", { erase: true });
    await until(`the ${call}`, async () => !await isPublic());
  }
});

await check("a verdict goes with its later minor edit, and comes back with it", async () => {
  const claim = await ann.claim({ text: "The mended ferry is free." });
  const { id: from } = await ann.verdict(
    { claim, rating: "false", rationale: "zzmended", publish: true });
  await ann.chain(claim);
  await ann.edit(
    { claim, from, verdict: { rationale: "zzmended!" }, cause: "minor", publish: true });
  const { id } = (await ann.chain(claim)).verdicts.find(({ record }) => record.id !== from).record;
  const isPublic = async () =>
    (await text(`api/v1/claims/${claim}/chain.json`)).includes("zzmended!");
  await until("the edit", isPublic);
  await ann.takeDown(from, "A name.");
  await until("the takedown", async () => !await isPublic());
  await ann.showAgain(id);
  await until("the edit again", isPublic);
});

await check("a black-out keeps a file down with its twin, until that is shown again", async () => {
  const type = "text/plain; charset=utf-8";
  const memo = new Blob(["zzpatient is ill. It sank. Signed Tilda Sample."], { type });
  const checks = [];
  for (const url of ["https://a.example/memo", "https://b.example/memo"]) {
    const [file] = await ann.captureFile(memo, { type, url });
    const places = [await ann.place(file, { exact: "It sank." })];
    const claim = await ann.claim({ text: `It sank, says ${url}.`, places });
    await judge(ann, claim, "No.");
    checks.push({ file, claim });
  }
  assert.ok(siteHas("zzpatient"));
  await ann.takeDown(checks[0].file);
  const what = { claim: checks[1].claim, words: ["Tilda Sample"] };
  await ann.blackOut(what, await ann.planBlackout(what));
  assert.ok(!siteHas("zzpatient"));
  await ann.showAgain(checks[0].file);
  assert.match(await text(`claim/${checks[1].claim}/`), /zzpatient/);
});

await check("an article's markup has no reason of a verdict that is taken down", async () => {
  const claim = await ann.claim({ text: "The marked ferry is free." });
  const rate = async (rating) =>
    (await ann.verdict({ claim, rating, rationale: "So.", publish: true })).id;
  const first = await rate("false");
  const second = await rate("true");
  const markup = async () => JSON.stringify(await ann.claimReview(first));
  await ann.answering([{ sort: "version", is_kept: true }]).retract(second, "zzreason");
  assert.match(await markup(), /zzreason/);
  await ann.takeDown(second, "A name.");
  assert.doesNotMatch(await markup(), /zzreason/);
});

await node.stop();
