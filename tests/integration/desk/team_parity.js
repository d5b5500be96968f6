// SPDX-License-Identifier: Apache-2.0
//
// Each act on a team gives the same records by a script, a terminal that takes
// every proposal, and the desk's client. Where the script is refused, so is the
// client, and the terminal is asked. The client signs no plan that was changed.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import fs from "node:fs";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { lostKeys } from "../../../web/assets/desk/core/index.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { keyOf, posted, seal } from "../../../web/assets/desk/core/seal.js";
import { fromHex } from "../../../web/assets/verify/bytes.js";
import { formatId } from "../../../web/assets/verify/id.js";
import { verify } from "../../../web/assets/verify/index.js";
import { KIND, RELATION } from "../../../web/assets/verify/kinds.js";
import { Ledger, assay, check, newLedger, startNode } from "../../driver/index.js";
import { signerOf } from "./parity/writers.js";
import { logIn, newKey, planned, refuses } from "./support.js";

const ON_TERMINAL = "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";
const LAPTOP = formatId("node", Buffer.from(newKey().publicKey).toString("hex"));

const first = newLedger("first");
const team = first.newTeam("Harbor");
const byRoot = (ledger, ...words) => ledger.run(...words, "--as", "root");
byRoot(first, "team", "profile", "--signoffs", "1", "--contact", "Box 1", "--word", "false=Hoax");
first.run("host", "open", team);
const keys = Object.fromEntries(["ann", "eve", "ben", "new"].map((name) =>
  [name, first.run("key", "new", "--name", name)]));
const grants = Object.fromEntries([["ann", "editor", 0], ["eve", "editor", 0], ["ben", "checker", 1]]
  .map(([name, role, signoffs]) => [name, byRoot(first, "team", "member", name,
    "--name", name, "--role", role, "--signoffs", `${signoffs}`)]));
byRoot(first, "desk", "add");
const claims = ["One.", "Two."].map((text) => first.run("claim", "add", "--text", text, "--as", "ben"));
const spareName = /root\.next\S*/.exec(first.run("key", "list"))[0];
const [root, spare] = ["root", spareName].map((name) => signerOf(first, name));

function copyOf(from, name) {
  const ledger = new Ledger(name);
  fs.rmSync(ledger.folder, { recursive: true, force: true });
  fs.cpSync(from.folder, ledger.folder, { recursive: true });
  return ledger;
}

function withLaptopOf(key) {
  const ledger = copyOf(first, `laptop-${key}`);
  ledger.run("desk", "add", LAPTOP, "--as", key);
  return ledger;
}

const idsOf = (ledger) => ledger.json("log", "--limit", "100").records.map(({ id }) => id);

/** What a ledger has beside the records of another, without new ids and keys. */
function addedTo(ledger, before) {
  const old = idsOf(before);
  const records = idsOf(ledger).filter((id) => !old.includes(id)).map((id) => ledger.json("show", id));
  return records.map(({ kind, key, body, about, grant }) =>
    JSON.stringify({ kind, key, body, about, grant }, (name, value) =>
      (/salt|next_key_hash/.test(name) ? undefined : value))).sort();
}

async function withClient(ledger, work, send) {
  const node = await startNode(ledger);
  try {
    return await work(await logIn(node, { signer: signerOf(ledger, "ann"), grant: grants.ann }, send));
  } finally {
    await node.stop();
  }
}

const skip = { sort: "unreached", is_kept: false };
const checker = { role: "checker", signoffs: 1 };
const member = (name, role) => ["team", "member", name, "--name", name, "--role", role];
const rotate = (desk, answers) => desk.rotate(spare, { nextRootKey: newKey().publicKey, answers });

// `typed` is what the terminal's user enters. With `options`, the act has no
// safe default, and they give the same answers as `typed` and `answers`.
const ACTS = {
  admitting: { words: member("new", "checker"), typed: "",
    call: (desk) => desk.admit(root, { key: keys.new, name: "new" }, checker) },
  "a promotion": { words: member("ben", "editor"), typed: "",
    call: (desk) => desk.regrant(root, keys.ben, { role: "editor", signoffs: 1 }) },
  "a demotion": { words: member("eve", "checker"), typed: "y\n",
    call: (desk) => desk.regrant(root, keys.eve, checker) },
  "a stricter rule": { words: ["team", "profile", "--signoffs", "2"], typed: "y\n",
    call: (desk) => desk.profile(root, { signoffs: 2 }) },
  "no rule": { words: ["team", "profile", "--signoffs", "0"], typed: "",
    call: (desk) => desk.profile(root, { signoffs: 0 }) },
  "emptied details": { typed: "",
    words: ["team", "profile", "--unset", "contact", "--word", "false=", "--about", "Us."],
    call: (desk) => desk.profile(root, { contact: "", words: { false: "" }, about: "Us." }) },
  "a stolen key with a laptop": { from: withLaptopOf("ben"), typed: "\ny\n",
    words: ["team", "revoke", "ben", "--last", claims[0]],
    call: (desk) => desk.revoke(root, keys.ben, { last: { [grants.ben]: claims[0] } }) },
  "a leaver": { words: ["team", "revoke", "ben"], typed: "y\ny\n", asks: "genuine",
    options: ["--last", claims[1]], isStatedByCall: true, call: (desk) => desk.revoke(root, keys.ben) },
  "a rule for a checker who is away": { from: withLaptopOf("ben"), typed: "y\ny\n", status: 5,
    words: ["team", "profile", "--signoffs", "2"], asks: "all the same", options: ["--skip-unreached"],
    answers: [skip], call: (desk, answers) => desk.answering(answers).profile(root, { signoffs: 2 }) },
  "a rotation": { words: ["team", "rotate", "--no-passphrase"], typed: "y\n", call: rotate },
  "a rotation with another node": { from: withLaptopOf("root"), typed: "y\ny\ny\ny\n",
    words: ["team", "rotate", "--no-passphrase"], asks: "Remove from the desk",
    options: ["--remove-nodes", "--skip-unreached"],
    answers: [skip, { sort: "node", id: LAPTOP, is_kept: false }], call: rotate },
};

for (const [name, act] of Object.entries(ACTS)) {
  await check(`${name} has one result`, async () => {
    const { from = first, options = [], status = 0, call } = act;
    const words = [...act.words, "--as", "root"];
    const [script, terminal, app] = ["script", "terminal", "app"].map((it) => copyOf(from, it));
    const seen = spawnSync("python3", ["-c", ON_TERMINAL, assay, "--ledger", terminal.folder, ...words],
      { input: act.typed, encoding: "utf8", timeout: 60_000 });

    assert.equal(seen.status, status, seen.stdout);
    if (act.asks) {
      const { status: code, stderr } = script.attempt(...words);
      assert.ok([2, 3].includes(code) && stderr.includes(options[0]), stderr);
      assert.ok(seen.stdout.includes(act.asks), seen.stdout);
      assert.deepEqual(idsOf(script), idsOf(from));
    }
    assert.equal(script.attempt(...words, ...options).status, status);
    await withClient(app, async (desk) => {
      if (act.asks && !act.isStatedByCall) await refuses("undecided", call(desk, []));
      await call(desk, act.answers);
    });
    const wanted = addedTo(script, from);
    assert.notDeepEqual(wanted, []);
    assert.deepEqual([addedTo(terminal, from), addedTo(app, from)], [wanted, wanted]);
  });
}

await check("a proof has no word that was removed", async () => {
  const ledger = copyOf(first, "words");
  const proof = `${ledger.folder}.proof`;
  byRoot(ledger, "team", "profile", "--name", "Harbor Desk", "--word", "false=Lie", "--word", "true=Right");
  byRoot(ledger, "team", "profile", "--word", "false=");
  byRoot(ledger, "verdict", "add", claims[0], "--rating", "false", "--rationale", "No.", "--publish");
  ledger.run("prove", claims[0], "-o", proof);
  const { chain: { records } } = await verify(new Uint8Array(fs.readFileSync(proof)));
  const { team: { words }, body } = records.find(({ kind }) => kind === "verdict");
  assert.deepEqual([words, body.label], [{ true: "Right" }, undefined]);
});

await check("the root key signs nothing that a node has slipped into a plan", async () => {
  const ledger = withLaptopOf("ben");
  const ending = (grant, ...last) => ({
    kind: KIND.revoke, body: {}, about: [], grant: [fromHex(hex(grant)), last.map(hex).map(fromHex)],
  });
  const grant = (name, terms) => drafts.heldFor(drafts.member({ key: keys[name], name }, terms), team);
  const counting = { ...root, count: 0, sign: (bytes) => (counting.count++, root.sign(bytes)) };
  let extra;
  async function send(url, init) {
    if (!url.pathname.endsWith("/plan")) return fetch(url, init);
    const answer = await (await fetch(url, init)).json();
    answer.records.push((await planned({ grant: team }, extra)).item);
    return new Response(JSON.stringify(answer));
  }
  await withClient(ledger, async (desk) => {
    const [own] = (await desk.overview()).nodes;
    const acts = desk.answering([skip]);
    for (extra of [
      grant("new", { role: "editor", signoffs: 0 }), grant("ben", { role: "editor", signoffs: 0 }),
      ending(grants.ann), ending(grants.ben), drafts.profile({ name: "Ours" }),
      drafts.profile({ hold: false }), drafts.node(team, formatId("node", hex(keys.new))),
      drafts.node(team, LAPTOP, "https://forged.example/"), drafts.nodeRemoval(own.id),
      drafts.reply(KIND.retract, claims[0], "The node has left the desk."),
      drafts.reply(KIND.vouch, team),
    ]) {
      await refuses("node-lies", acts.admit(counting, { key: keys.new, name: "new" }, checker));
      await refuses("node-lies", acts.profile(counting, { signoffs: 2 }));
      await refuses("node-lies", acts.revoke(counting, keys.ben));
    }
    assert.equal(counting.count, 0);
  }, send);
});

/** Gives work a client, and a test that an act signs nothing after a lie. */
function withLiar(ledger, work) {
  const counting = { ...root, count: 0, sign: (bytes) => (counting.count++, root.sign(bytes)) };
  let lie = {};
  async function send(url, init) {
    const name = url.pathname.split("/").pop();
    const forged = lie.forged && name === "records" && JSON.parse(init.body).ids[0] === lie.forged.id;
    if (forged) return Response.json({ records: [lie.forged] });
    const response = await fetch(url, init);
    if (!response.ok || !(name === "plan" || lie[name])) return response;
    const answer = await response.json();
    lie[name]?.(answer);
    for (const extra of name === "plan" ? lie.extra ?? [] : []) {
      answer.records.push((await planned({ grant: team }, extra)).item);
    }
    return Response.json(answer);
  }
  async function resists(told, act, code = "node-lies") {
    lie = told;
    await refuses(code, act(counting)).finally(() => (lie = {}));
    assert.equal(counting.count, 0);
  }
  return withClient(ledger, (desk) => work(desk, resists), send);
}

/** The entry of a record that a stranger has signed under a grant of the team. */
async function forge(made, grant, kind, body) {
  const key = newKey();
  const record = await seal(key, made, { auth: hex(grant), seq: 1, prev: [] });
  const entry = { id: record.id, key: keyOf(key.publicKey), signed: posted([record])[0] };
  return { ...entry, kind, body, speaker: { is_root: true } };
}

await check("the root key adds no node that the team has not named under an ending grant", () =>
  withLiar(withLaptopOf("ben"), async (desk, resists) => {
    const node = formatId("node", hex(keys.new));
    const acts = desk.answering([skip, { sort: "node", is_kept: true }]);
    for (const grant of [team, grants.ben]) {
      const entry = await forge(drafts.node(team, node), grant, "desk", { node });
      const lie = { overview: ({ nodes }) => nodes.push(entry), extra: [drafts.node(team, node)] };
      await resists(lie, (key) => acts.profile(key, { contact: "Box 2" }));
      await resists(lie, (key) => acts.profile(key, { signoffs: 2 }));
      await resists(lie, () => rotate(desk, [skip, { sort: "node", is_kept: true }]));
      entry.carried_for = keys.ben;
      await resists(lie, (key) => acts.revoke(key, keys.ben));
    }
    await resists({ extra: [drafts.node(team, LAPTOP)] }, (key) => acts.profile(key, { contact: "Box 2" }));
    assert.ok(await desk.isSpare(spare.publicKey));
  }));

await check("a rule gives terms only to the members who were shown", () =>
  withLiar(copyOf(first, "rule"), async (desk, resists) => {
    const terms = { role: "editor", signoffs: 0 };
    const grant = (name, ...old) => {
      const made = drafts.member({ key: keys[name], name }, terms);
      return drafts.heldFor({ ...made, about: drafts.naming(RELATION.succeeds, old) }, team);
    };
    const inForce = (id) => ({ team: { grants: all } }) => all.push({ grant: id, state: "in-force" });
    const rule = (shown) => (key) => desk.profile(key, { signoffs: 1, editorSignoffs: 0, shown });
    await desk.revoke(root, keys.eve, { last: { [grants.eve]: null } });
    const extra = [grant("eve", grants.eve)];
    await resists({ extra }, rule());
    await resists({ extra, overview: inForce(grants.eve) }, rule((await desk.overview()).team), "new-members");
    const forged = await forge(grant("new"), team, "member", { name: "new" });
    await resists({ forged, extra: [grant("new", forged.id)], overview: inForce(forged.id) }, rule());
  }));

await check("a leaver's node stays or leaves as the member has said", async () => {
  const ledger = withLaptopOf("ben");
  ledger.run("desk", "add", LAPTOP, "--as", "eve");
  await withLiar(ledger, async (desk, resists) => {
    const last = { [grants.ben]: claims[1] };
    const { nodes } = await desk.overview();
    const { id } = nodes.find(({ key }) => key === keys.eve);
    const keep = { last, nodes: { [LAPTOP]: true } };
    await resists({ extra: [drafts.nodeRemoval(id)] }, (key) => desk.revoke(key, keys.ben, keep));
    await desk.retract(id, "Not mine.");
    await resists({ extra: [drafts.node(team, LAPTOP)] }, (key) => desk.revoke(key, keys.ben, { last }));
  });
});

await check("a laptop that new terms have carried along can be kept, or leaves", async () => {
  const carried = withLaptopOf("ben");
  carried.attempt("team", "profile", "--signoffs", "2", "--skip-unreached", "--as", "root");
  for (const stays of [true, false]) {
    await withClient(copyOf(carried, "carried"), async (desk) => {
      const laptops = async () => (await desk.overview()).nodes.filter(({ body }) => body.node === LAPTOP);
      assert.deepEqual((await laptops()).map((it) => it.carried_for), [keys.ben]);
      await desk.answering([skip]).revoke(root, keys.ben, { nodes: stays ? { [LAPTOP]: true } : {} });
      assert.equal((await laptops()).length, Number(stays));
    });
  }
});

await check("a lost key is marked only once it is revoked", async () => {
  const ledger = withLaptopOf("ben");
  const before = idsOf(ledger);
  await withClient(ledger, async (desk) => {
    const lose = (key, answers) => desk.revokeLost(root, key, () => desk.answering(answers).revoke(root, key));
    await refuses("undecided", lose(keys.ben, []));
    assert.deepEqual(idsOf(ledger), before);
    await lose(keys.ben, [skip]);
    assert.deepEqual(lostKeys(await desk.overview()), { [keys.ben]: null });
    await lose(keys.ann, [skip]);
  });
  assert.equal(ledger.json("stats").kinds.note, 2);
});
