// SPDX-License-Identifier: Apache-2.0
//
// What a node refuses, and how the client gets over faults.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";

import * as drafts from "../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../web/assets/desk/core/input.js";
import { posted, seal, statement } from "../../../web/assets/desk/core/seal.js";
import { Wire } from "../../../web/assets/desk/core/wire.js";
import { encode } from "../../../web/assets/verify/cbor-write.js";
import { check, startNode } from "../../driver/index.js";
import { drawChain } from "../../conformance/verify/chains.js";
import { split } from "../../conformance/verify/making.js";
import {
  client, draft, foundAt, founding, hire, logIn, newDesk, newKey, refuses,
  servePage,
} from "./support.js";

const harbor = await newDesk("Harbor");
const { ann, ledger, node, root, team } = harbor;
const other = await foundAt(harbor, "Other");
const ben = await hire(harbor, "Ben", "editor");
const work = await draft(ben, "A secret claim.");
const api = new URL("desk/api/", node.url);
const wire = new Wire(api, fetch);
const call = wire.as(ben.signer, ben.grant);
const post = (name, headers, body = "{}") =>
  fetch(new URL(name, api), { method: "POST", headers, body });
const isWrite = (url) => url.pathname.endsWith("/write");
const count = async () => (await ben.signedBy(ben.grant))[0].seq;

/** Signs a draft after the record that is so many steps before Ben's last. */
async function signed(made, back = 0, signer = ben.signer) {
  const { id, seq } = (await ben.signedBy(ben.grant))[back];
  const at = { auth: hex(ben.grant), seq: seq + 1, prev: [hex(id)] };
  return seal(signer, made, at);
}

/** A way to the node on which something else happens before the first write. */
function overtaken(first) {
  let done;
  return async (url, init) => {
    await (isWrite(url) && (done ??= first()));
    return fetch(url, init);
  };
}

await check("codes and invitations work once", async () => {
  const door = client(node);
  assert.equal((await door.hello()).may_found, false);
  await refuses("bad-code", door.found(founding("", "Third")));
  const said = founding(ledger.run("desk", "code"), "Third");
  assert.deepEqual(await door.found(said), await door.found(said));
  await refuses("bad-code", door.found(founding(said.code, "Fourth")));
  const { secret } = await ann.invite({ role: "checker" });
  const who = { name: "Cy", secret };
  const ask = (to) => door.askToJoin({ ...who, signer: newKey(), team: to });
  await refuses("invalid", ask(other.team));
  const ticket = await ask(team);
  await refuses("bad-invitation", ask(team));
  assert.deepEqual((await other.ann.overview()).requests, []);
  await other.ann.decline(ticket);
  assert.equal((await door.answerTo(ticket)).state, "waiting");
  await ann.decline(ticket);
  assert.equal((await door.answerTo(ticket)).state, "declined");
});

await check("a login works once, here, and for its own key", async () => {
  const { challenge } = await wire.call("hello");
  const fields = { origin: api.origin, grant: ben.grant, challenge };
  const login = async (changes, purpose = "assay-login/1") => {
    const all = { ...fields, ...changes };
    return wire.call("login", await statement(ben.signer, purpose, all));
  };
  await refuses("bad-login", login({ origin: "https://other.example" }));
  await refuses("bad-login", login({ grant: ann.grant }));
  await refuses("bad-login", login({ challenge: `f${challenge}` }));
  await refuses("bad-login", login({}, "assay/1"));
  const { session } = await login({});
  await refuses("bad-login", login({}));
  await refuses("bad-login", login({ challenge: session }));
  const stolen = session.replace(hex(ben.grant), hex(ann.grant));
  for (const wrong of [stolen, challenge, "none"]) {
    await refuses("no-session", wire.call("overview", {}, wrong));
  }
});

await check("another site can do nothing", async () => {
  const Origin = "https://other.example";
  const own = { "Assay-Session": await wire.logIn(ben.signer, ben.grant) };
  assert.equal((await post("hello", {})).status, 403);
  assert.equal((await post("version", { ...own, Origin })).status, 403);
  const preflight = { method: "OPTIONS", headers: { Origin } };
  for (const { headers } of [
    await post("version", own),
    await fetch(new URL("write", api), preflight),
  ]) {
    assert.equal(headers.get("Access-Control-Allow-Origin"), null);
    assert.equal(headers.get("Cache-Control"), "no-store");
  }
});

await check("a desk on the same node sees no drafts and no names", async () => {
  const [file] = await ben.captureFile(new Blob(["A secret file."]));
  await ben.note("remark", work.claim, "A secret remark.");
  await other.ann.claim({ text: "A secret claim!" });
  assert.deepEqual(await other.ann.matches(), []);
  assert.equal((await other.ann.similar("A secret claim.")).length, 1);
  const all = JSON.stringify([
    await other.ann.chain(work.claim),
    await other.ann.signedBy(ben.grant),
    await other.ann.signedBy(team),
  ]);
  assert.doesNotMatch(all, /secret|"Ben"|stats\.example/);
  assert.equal((await other.ann.record(work.claim)).signed[1], null);
  await refuses("not-found", other.ann.captureBytes(file));
  await refuses("not-found", other.ann.captureText(file));
});

await check("a picture is found again, but only by its own desk", async () => {
  const script = `import random, sys; from PIL import Image
noise = Image.frombytes("L", (24, 18), random.Random(1).randbytes(432))
noise.resize((480, 360)).save(sys.stdout.buffer, sys.argv[1])`;
  const save = async (member, format) => {
    const bytes = execFileSync("python3", ["-c", script, format]);
    return (await member.captureFile(new Blob([bytes])))[0];
  };
  const places = [{ capture: await save(ben, "PNG") }];
  const claim = await ben.claim({ text: "Clouds.", places });
  const found = await ann.similar(await save(ann, "JPEG"));
  assert.deepEqual(found.map(({ id }) => id), [claim]);
  const theirs = await other.ann.pictured(await save(other.ann, "JPEG"));
  assert.deepEqual([theirs.claims, theirs.by_text], [[], []]);
  assert.deepEqual(await ann.similar(await save(ann, "BMP")), []);
});

await check("wrong records are refused, with all of their call", async () => {
  const before = await count();
  const made = drafts.claim({ text: "Fine." });
  const good = await signed(made);
  const write = (...records) => call("write", { records: posted(records) });
  const [envelope, body] = good.item;
  const flip = (bytes) => bytes.map((b, i) => b ^ (i === bytes.length - 2));
  await refuses("invalid", write(good, { item: [flip(envelope), body] }));
  await refuses("invalid", write({ item: [envelope, flip(body)] }));
  await refuses("invalid", write(await signed(made, 0, newKey())));
  await refuses("forbidden", write(await signed(drafts.profile({}))));
  await refuses("too-long", write(...Array(257).fill(good)));
  const stranger = wire.as(other.ann.signer, other.ann.grant);
  await refuses("forbidden", stranger("write", { records: posted([good]) }));
  assert.equal(await count(), before);
  await write(good);
  await write(good);
  const answer = await post(
    "write",
    { "Assay-Session": await wire.logIn(ben.signer, ben.grant) },
    JSON.stringify({ records: posted([await signed(made, 1)]) }),
  );
  assert.equal(answer.status, 409);
  assert.equal((await answer.json()).heads[0].id_hex, hex(good.id));
  assert.equal(await count(), before + 1);
});

await check("no call fails on wrong input", async () => {
  const own = { "Assay-Session": await wire.logIn(ben.signer, ben.grant) };
  const names = `bundle bytes chain close-report decline end fetch found grants
    invitation invite join log login markup notes records save similar text
    write inbox notices notices-carry notices-confirm notices-set notices-test`.split(/\s+/);
  const keys = "id ids key team url text secret code role records from to size lost";
  const bodies = [null, -1, "", "../x", team, [[1, 2]]].map((value) =>
    JSON.stringify(Object.fromEntries(keys.split(" ").map((k) => [k, value]))));
  for (const name of names) {
    for (const body of ["", "[".repeat(9000), ...bodies]) {
      const answer = await post(name, own, body);
      assert.ok(answer.status < 500, `${name} ${body} ${await answer.text()}`);
    }
  }
  await refuses("capture-failed", call("upload?offset=7", new Blob(["x"])));
  await refuses("too-long", call("upload?offset=-1", new Blob(["x"])));
  await refuses("too-long", ben.claim({ text: "ä".repeat(8193) }));
  const undated = ben.claim({ text: "A", said: "2023-02-29" });
  await assert.rejects(undated, { code: "invalid", field: "said" });
});

await check("the node fetches no private address and no file", async () => {
  const site = await servePage("Private.");
  await refuses("capture-failed", ben.captureUrl(site.url));
  const file = `${ledger.folder}.conf`;
  for (const url of [file, `file://${file}`, "--help"]) {
    await refuses("invalid", call("fetch", { url }));
  }
  assert.equal(site.visits, 0);
});

await check("windows take turns, and a 409 is retried", async () => {
  const before = await count();
  await Promise.all([..."abcdef"].map((text) => ben.claim({ text })));
  const records = posted([await signed(drafts.claim({ text: "First." }))]);
  const send = overtaken(() => call("write", { records }));
  const id = await (await logIn(node, ben, send)).claim({ text: "Second." });
  assert.equal(await count(), before + 8);
  assert.equal((await ben.record(id)).state.is_log_forked, false);
});

await check("of two approvals at once, the later one publishes", async () => {
  const junior = await hire(harbor, "Dee", "checker", 2);
  const { claim, verdict } = await draft(junior, "Two editors.");
  const slow = await logIn(node, ben, overtaken(() => ann.approve(verdict)));
  await Promise.all([ann.chain(claim), slow.chain(claim)]);
  assert.ok((await slow.approve(verdict)).is_published);
  assert.deepEqual((await ann.chain(claim)).waiting, []);
});

await check("a lost request or answer writes once", async () => {
  const before = await count();
  const losses = ["request", "answer"];
  const flaky = await logIn(node, ben, async (url, init) => {
    const loss = isWrite(url) && losses.shift();
    const answer = loss !== "request" && (await fetch(url, init));
    return loss ? Promise.reject(new TypeError("lost")) : answer;
  });
  await refuses("offline", flaky.claim({ text: "Once." }));
  await refuses("offline", flaky.claim({ text: "Once." }));
  await flaky.claim({ text: "Between." });
  const id = await flaky.claim({ text: "Once." });
  assert.equal((await ben.record(id)).seq, before + 1);
  assert.equal(await count(), before + 2);
});

await check("strangers' odd records leave a chain readable", async () => {
  const length = Number(process.argv[2] ?? 25);
  const items = Array.from({ length }, () => split(drawChain()).items).flat();
  const file = `${ledger.folder}.assay`;
  const all = [["assay-records", 1], ...items, ["end", items.length]];
  writeFileSync(file, Buffer.concat(all.map(encode)));
  assert.throws(() => ledger.run("import", file), /no authority/);
  const { records } = ledger.json("list", "claims", "--limit", "400");
  assert.ok(records.length > 25);
  for (const { id, log } of records) {
    await ann.chain(id);
    await ann.signedBy(log);
  }
});

await check("each key has its own limit", async () => {
  const records = Array(256).fill(["", ""]);
  const codes = [];
  while (codes.length < 12) {
    codes.push(await call("write", { records }).catch(({ code }) => code));
  }
  assert.deepEqual([...new Set(codes)], ["invalid", "busy"]);
  await ann.claim({ text: "Not held up." });
});

await check("the root key logs in; the operator closes a desk", async () => {
  const keeper = await logIn(node, { signer: root, grant: team });
  assert.deepEqual((await keeper.overview()).notes[0].value, ["Ann", "Ben"]);
  ledger.run("trust", "remove", team);
  await refuses("off", ann.version());
});

await node.stop();

await check("[http] write serves a team, and sessions renew", async () => {
  const { port } = node;
  await refuses("offline", ann.version());
  const on = await startNode(ledger, { port, config: `write = ${team}` });
  await ann.claim({ text: "After a restart." });
  await on.stop();
  const off = await startNode(ledger, { port });
  await refuses("off", ann.version());
  await off.stop();
});

process.exit();
