// SPDX-License-Identifier: Apache-2.0
//
// Notices by mail and by webhook, with servers on the loopback.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";

import { lostKeys } from "../../../web/assets/desk/core/index.js";
import { Wire } from "../../../web/assets/desk/core/wire.js";
import { freePort } from "../../driver/http.js";
import { Clock, check, condition, newLedger, serve, startHost, until } from "../../driver/index.js";
import { scratch, source, startProgram } from "../../driver/programs.js";
import { client, draft, foundAt, founding, hire, logIn, refuses } from "./support.js";

const NAME = "Häfen `<!channel>` @all =?utf-8?q?x?= 港の新聞港の新聞港の新聞";
const ALARM = /Trouble on the server/;
const PRIVATE = "[network]\nprivate-links = yes";

// libcurl takes this name to the loopback, but Assay demands TLS for it.
const FAR = "mail.localhost";

const file = (name) => join(scratch, name);
execFileSync("openssl", [
  ...["req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", `/CN=${FAR}`],
  ...["-addext", `subjectAltName=DNS:${FAR}`, "-keyout", file("key.pem"), "-out", file("cert.pem")],
], { stdio: "ignore" });

const mails = [];
const mailServer = startProgram("python3",
  [join(source, "tests/integration/desk/mail_server.py"), scratch], { stdio: ["ignore", "pipe", 2] });
createInterface(mailServer.stdout).on("line", (line) => mails.push(JSON.parse(line)));
const ports = await until("the mail server", () => mails.shift());
const PLAIN = `smtp://127.0.0.1:${ports.plain}`;

const posts = [];
const hanging = [];
let chatStatus = 200;
const chat = await serve(async (request, response) => {
  const { text } = await json(request);
  if (request.url === "/hang") return hanging.push(response);
  const status = request.url === "/moved" ? 307 : chatStatus;
  if (status === 200) posts.push(text);
  response.writeHead(status, { Location: "/hook" }).end("ok");
});

const clock = new Clock();
const host = { ledger: newLedger("notices") };

async function restart(server, more = PRIVATE, log = 2) {
  await host.node?.stop();
  host.node = await startHost(host.ledger, {
    port: host.node?.port,
    log,
    env: { ...clock.env, SSL_CERT_FILE: file("cert.pem") },
    config: `[mail]\nserver = ${server}\nfrom = desk@example.org\n${more}`,
  });
}

await restart(PLAIN);
const harbor = await foundAt(host, NAME, 0);
const { ann } = harbor;
const ben = await hire(harbor, "Ben", "checker");
const app = `${host.node.url}desk/`;

const said = founding(host.ledger.run("host", "invite").split("=")[1], "Cheap pills");
const { grant } = await client(host.node).found(said);
const guest = await logIn(host.node, { signer: said.founder, grant });

const nextMail = () => until("a mail", () => mails.shift());

/** Lets the node's time pass until something is so. */
const inTime = (what, look) => until(what, async () => (await look()) || clock.advance(120));

/** Sets an address, and gives the failure of its test. */
async function tried(member, channel, address, options) {
  await member.setNotices(channel, address, options);
  await until("the test", async () => !(await member.notices())[channel].is_testing);
  return (await member.notices())[channel].failure;
}

/** Gives the one mail and the one post, once the node has noted them. */
async function delivered() {
  await inTime("the notices", async () => {
    if (mails.length === 0 || posts.length === 0) return false;
    const { mail, webhook } = await ann.notices();
    return mail.due + webhook.due === 0;
  });
  assert.deepEqual([mails.map(({ to }) => to), posts.length], [["ann@example.org"], 1]);
  return [mails.shift().text.replaceAll("\r", ""), posts.shift()];
}

await check("a test arrives, and the desk's name stays text", async () => {
  assert.equal(await tried(ann, "mail", "ann@example.org"), null);
  assert.equal((await nextMail()).subject, `${NAME}: This is a test`);
  await tried(ben, "mail", "ben@example.org", { lang: "de" });
  assert.match((await nextMail()).subject, /Dies ist ein Test$/);
  assert.equal(await tried(ann, "webhook", `${chat}secret`), null);
  assert.match(posts.shift(), /^`Häfen [^`<>@]+`: This is a test\n/);
});

await check("wrong addresses and roles are refused", async () => {
  for (const address of ["ann", "a@example.org\r\nBcc: b@example.org", "a@x.example,b@x.example"]) {
    await refuses("invalid", ann.setNotices("mail", address));
  }
  await refuses("invalid", ann.setNotices("webhook", chat.replace("//", "//ann:word@")));
  await refuses("forbidden", ben.setNotices("webhook", chat));
  assert.equal((await ben.notices()).webhook, null);
  assert.equal((await ann.notices()).webhook.address, new URL(chat).host);
});

await check("waiting work is bundled, without its words", async () => {
  await draft(ben, "The pier is sinking.");
  await draft(ben, "The pier is rising.");
  await draft(ann, "Her own pier is no news.");
  for (const text of await delivered()) {
    assert.ok(text.includes(`To approve: 2\n${app}#today\n`), text);
    assert.doesNotMatch(text, /pier|publish/);
  }
});

await check("a refused notice is shown, and arrives after a restart", async () => {
  const failures = async () => (await ann.inbox()).items.filter((i) => i.cause === "refused");
  fs.writeFileSync(file("refuse"), "");
  chatStatus = 503;
  const { claim } = await draft(ben, "The ferry is late.");
  await inTime("the failures", async () => (await failures()).length === 2);
  const { mail, webhook } = await ann.notices();
  assert.deepEqual([mail.status, webhook.status], [450, 503]);
  await restart(PLAIN);
  fs.rmSync(file("refuse"));
  chatStatus = 200;
  for (const text of await delivered()) {
    assert.ok(text.includes(`To approve: 1\n${app}#claim=${claim}\n`), text);
  }
  assert.deepEqual(await failures(), []);
});

await check("a webhook that hangs holds up no write, desk or stop", async () => {
  await guest.setNotices("webhook", `${chat}hang`);
  await until("the request", () => hanging.length === 1);
  await guest.claim({ text: "Writing goes on." });
  await ann.testNotices("webhook");
  await until("the other desk's test", () => posts.shift());
  await until("its result", async () => !(await ann.notices()).webhook.is_testing);
  const isCutOff = (await guest.notices()).webhook.is_testing;
  await restart(PLAIN);
  if (isCutOff) await until("the repeated request", () => hanging.length === 2);
  hanging.forEach((response) => response.end());
  await guest.setNotices("webhook", "");
});

await check("a guest's address gets only a number until it is confirmed", async () => {
  await draft(guest, "This waits.");
  await tried(guest, "mail", "gus@example.org");
  const { subject, text } = await nextMail();
  assert.doesNotMatch(subject + text, /pills/);
  const { mail } = await guest.confirmMail("wrong");
  assert.deepEqual([mail.needs_code, mail.due], [true, 0]);
  await guest.confirmMail(text.slice(0, 8));
  assert.match((await inTime("the notice", () => mails.shift())).subject, /^Cheap pills: Work/);
  await refuses("too-many-tests", (async () => {
    for (let i = 0; i < 62; i++) await guest.confirmMail("wrong");
  })());
});

await check("a leaver's address is deleted", async () => {
  const state = join(host.ledger.folder, "reports/notices", harbor.team);
  const isKept = () => fs.readFileSync(state, "utf8").includes("ben@example.org");
  assert.ok(isKept());
  await ann.revoke(harbor.root, ben.key);
  await inTime("the deletion", () => !isKept());
});

await check("a lost key's address goes to the new key, on the root key's word", async () => {
  const state = join(host.ledger.folder, "reports/notices", harbor.team);
  const isKept = (address) => fs.readFileSync(state, "utf8").includes(address);
  async function lose(name) {
    const member = await hire(harbor, name, "checker");
    await tried(member, "mail", `${name}@example.org`);
    await nextMail();
    assert.equal(await ann.lostAddress(member.key), null);
    const revoke = () => ann.revoke(harbor.root, member.key);
    await (name === "fay"
      ? ann.revokeLost(harbor.root, member.key, revoke)
      : ann.markLost(harbor.root, member.key).then(revoke));
    return member.key;
  }
  const [fay, gil, hal] = [await lose("fay"), await lose("gil"), await lose("hal")];
  const heir = await hire(harbor, "Fay", "checker");
  const to = (address) => ({ key: heir.key, address });
  clock.advance(600);
  assert.deepEqual([await ann.lostAddress(fay), await heir.lostAddress(fay)], ["fay@example.org", null]);
  for (const { signer, grant } of [heir, ann]) {
    const call = new Wire(new URL(`${app}api/`), fetch).as(signer, grant);
    const said = { channel: "mail", lost: fay, to: heir.key, address: "fay@example.org" };
    await refuses("forbidden", call("notices-carry", said));
  }
  await ann.replaceKey(harbor.root, gil, to("seen-before@example.org"));
  assert.deepEqual([(await heir.notices()).mail, isKept("gil@")], [null, false]);
  await ann.replaceKey(harbor.root, fay, to("fay@example.org"));
  assert.equal((await heir.notices()).mail.address, "fay@example.org");
  assert.deepEqual(lostKeys(await ann.overview()), { [fay]: heir.key, [gil]: heir.key, [hal]: null });

  const { claim, verdict } = await draft(heir, "The laptop is new.");
  await ann.note("remark", claim, { text: "Whose?", verdict });
  await inTime("her notice", () => mails.some(({ to }) => to === "fay@example.org"));
  await ann.withdraw(claim, "Dropped.", { all: true });
  await heir.setNotices("mail", "");

  // A week passes.
  assert.ok(isKept("hal@"));
  await host.node.stop();
  fs.writeFileSync(state, fs.readFileSync(state, "utf8").replace(/"kept_until":\d+/g, '"kept_until":1'));
  await restart(PLAIN);
  await inTime("the deletion", () => !isKept("hal@"));
  mails.length = posts.length = 0;
});

await check("a damaged file of addresses is reported until an editor has seen it", async () => {
  const dan = await hire(harbor, "Dan", "checker");
  const isReported = async () => (await ann.inbox()).items.some((i) => i.cause === "damaged");
  await host.node.stop();
  fs.truncateSync(join(host.ledger.folder, "reports/notices", harbor.team), 40);
  await restart(PLAIN);
  assert.ok(await isReported());
  await tried(dan, "mail", "dan@example.org");
  await nextMail();
  assert.ok((await isReported()) && (await ann.notices()).was_damaged);
  await ann.setNotices("webhook", "");
  assert.ok(!(await isReported()));
  await dan.setNotices("mail", "");
});

await check("a webhook follows no redirect, and is public by default", async () => {
  assert.equal(await tried(ann, "webhook", `${chat}moved`), "redirected");
  await restart(PLAIN, "");
  assert.equal(await tried(ann, "webhook", `${chat}hook`), "private-address");
  assert.deepEqual(posts, []);
});

await check("mail needs a server, TLS and the right password", async () => {
  const failure = () => tried(ann, "mail", "ann@example.org");
  for (const [server, expected] of [
    [`smtp://127.0.0.1:${await freePort()}`, "unreachable"],
    [`smtp://${FAR}:${ports.plain}`, "no-tls"],
    [`smtps://127.0.0.1:${ports.tls}`, "no-tls"],
    [`smtps://${FAR}:${ports.tls}`, null],
  ]) {
    await restart(server);
    assert.equal(await failure(), expected, server);
  }
  await restart(`smtp://${FAR}:${ports.starttls}`, "user = desk");
  // The node has confined itself before it hears of this file.
  fs.appendFileSync(`${host.ledger.folder}.conf`, `password-file = ${file("word")}\n`);
  process.kill(host.node.pid, "SIGHUP");
  host.ledger.run("status");
  assert.equal(await failure(), "bad-settings");
  for (const [password, expected] of [["barley\n", "bad-login"], ["sesame\n", null]]) {
    fs.writeFileSync(file("word"), password);
    assert.equal(await failure(), expected);
    await condition(host.ledger, "mail", expected !== null);
  }
});

await check("mail goes through office servers, and the operator reads why not", async () => {
  for (const port of [ports.cram, ports.office]) {
    await restart(`smtp://${FAR}:${port}`, `user = desk\npassword-file = ${file("word")}`,
      fs.openSync(file("log"), "a"));
    assert.equal(await tried(ann, "mail", "ann@example.org"), null);
  }
  fs.writeFileSync(file("word"), "barley\n");
  assert.equal(await tried(ann, "mail", "ann@example.org"), "bad-login");
  const words = "535 5.7.139 Passwords are turned off. Ask your ?admin.";
  await until("the log", () => fs.readFileSync(file("log"), "utf8").includes(`detail="${words}"`));
  await until("the status", () => JSON.stringify(host.ledger.json("status")).includes(words));
  assert.ok(!JSON.stringify(await ann.notices()).includes("turned off"));
  fs.writeFileSync(file("word"), "sesame\n");
});

const cleo = await hire(harbor, "Cleo", "checker");
const listed = () => host.ledger.json("status").conditions.find(({ name }) => name === "mail");

await check("a relay that refuses notices is a condition", async () => {
  await tried(ann, "mail", "ann@example.org");
  fs.writeFileSync(file("refuse"), "");
  await restart(PLAIN);
  await draft(cleo, "The relay is shut.");
  assert.equal((await inTime("the refusal", listed)).detail, "refused: 450 Not now");
  fs.rmSync(file("refuse"));
  await inTime("the retry", () => !listed());
});

await check("refusing the sender or two mailboxes raises a condition; one does not", async () => {
  const eve = await hire(harbor, "Eve", "editor");
  await tried(eve, "mail", "gone@example.org");
  await ann.setNotices("mail", "");
  await tried(cleo, "mail", "cleo@example.org");
  await restart(PLAIN);
  await draft(cleo, "The mailbox has gone.");
  const dues = new Set([0]);
  await inTime("the retries", async () => dues.add((await eve.notices()).mail.due).size > 3);
  assert.equal(listed(), undefined);

  fs.writeFileSync(file("refuse"), "");
  await tried(ann, "mail", "ann@example.org");
  await draft(cleo, "The relay is shut again.");
  await inTime("the second recipient", listed);
  fs.rmSync(file("refuse"));
  await eve.setNotices("mail", "");
  await inTime("the retry", () => !listed());

  fs.writeFileSync(file("refuse-sender"), "");
  await tried(cleo, "mail", "cleo@example.org");
  await condition(host.ledger, "mail");
  fs.rmSync(file("refuse-sender"));
  await tried(cleo, "mail", "cleo@example.org");
  await condition(host.ledger, "mail", false);
});

await check("a restart repeats no notice of a condition", async () => {
  let delay = Promise.resolve();
  const monitor = await serve((_, response) => delay.then(() => response.writeHead(500).end()));
  const settings = `${PRIVATE}\n[alarms]\nignore = backup-old disk-low sandbox\nheartbeat = ${monitor}`;
  const isIdle = async () => (await ann.notices()).webhook.due === 0;
  await restart(PLAIN, settings);
  await tried(ann, "webhook", `${chat}hook`);
  await condition(host.ledger, "heartbeat");
  clock.advance(3600);
  await inTime("the alarm", async () => posts.some((text) => ALARM.test(text)) && isIdle());

  // The node looks for news before it has found the condition again.
  let answer;
  delay = new Promise((resolve) => (answer = resolve));
  await restart(PLAIN, settings);
  posts.length = 0;
  await draft(cleo, "The monitor is down.");
  clock.advance(10);
  await until("the news", async () => !(await isIdle()));
  answer();
  assert.ok((await condition(host.ledger, "heartbeat")).is_lasting);
  assert.doesNotMatch(await inTime("the next notice", () => posts[0]), ALARM);
});

await host.node.stop();
mailServer.kill();
