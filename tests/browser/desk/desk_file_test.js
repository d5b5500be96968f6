// SPDX-License-Identifier: Apache-2.0
//
// A desk on one laptop downloads everything. It comes back on a new laptop, and
// on a server that hosts other desks.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { newLedger, scratch, startHost } from "../../driver/index.js";
import { Person } from "./person.js";
import {
  create, saveKeyFile, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch, screenshot } from "../harness.js";

const CLAIM = "The library closes in May.";
const NAME = "Ann Lee";
const browser = await launch();
const solo = await startDesk("Solo Desk");
const ann = await Person.arrive(browser, NAME);
let file;

const firstLink = ({ ledger }) => ledger.run("desk", "open", "--no-browser");

async function look(who, name) {
  await who.look(name);
  await screenshot(who.page, `desk-file-${name}`);
}

async function restore(who, path) {
  await who.field("restore.file").setInputFiles(path);
  await who.press("restore.do");
}

async function openRecovery(who) {
  await who.field("root.file").setInputFiles(solo.recovery);
  await who.fill({ "root.code": solo.codes[0] });
}

await step("an editor downloads everything", async () => {
  await ann.page.goto(firstLink(solo));
  await create(ann, solo, "Kim Roy", 0);
  await ann.sees("today.title");
  await takeIn(ann, `${site}ferry`);
  await ann.reads("A brass band");
  await takeIn(ann, CLAIM);
  await startCheck(ann);
  await ann.open("settings");
  await saveKeyFile(ann);
  file = await ann.save("download.do");
  assert.match(file, /solo-desk-[\d-]{10}\.desk$/);
  await ann.sees("download.done", { name: file.split("/").pop() });

  fs.rmSync(join(solo.ledger.folder, "captures"), { recursive: true });
  await ann.save("download.do");
  await ann.reads("not in the file");
  await look(ann, "settings");
  await ann.page.close();
  await solo.node.stop();
});

await step("a new laptop restores it, and the keeper gets in", async () => {
  const laptop = await startDesk("laptop");
  const again = await Person.arrive(browser, NAME);
  const cut = join(scratch, "cut.desk");
  fs.writeFileSync(cut, fs.readFileSync(file).subarray(0, -100));

  await again.page.goto(firstLink(laptop));
  await again.sees("create");
  await look(again, "first");
  await again.open("recover");
  await again.sees("recover.empty");
  await again.press("welcome.restore");
  await restore(again, solo.recovery);
  await again.sees("error.not-a-desk");
  await restore(again, cut);
  await again.sees("error.damaged-file");
  await look(again, "refused");
  await restore(again, file);
  await again.sees("restore.done", { desk: solo.name });

  await again.press("welcome.recover");
  await openRecovery(again);
  await again.press("form.next");
  await again.page.getByLabel(NAME).check();
  await again.press("form.next");
  await again.sees("recover.keep.text");
  await again.press("recover.do");
  await again.reads(CLAIM);
  assert.ok(!laptop.ledger.json("log").records.some(({ kind }) => kind === "revoke"));
  assert.equal(laptop.ledger.json("check").missing_own_captures, 0);
  await again.page.close();
  await laptop.node.stop();
});

await step("an invitation restores it on a server, for the same key", async () => {
  const server = newLedger("server");
  const node = await startHost(server);
  server.run("key", "new", "--name", "host", "--no-passphrase");
  server.run("team", "found", "--name", "Host", "--no-passphrase");
  const viewport = { width: 390, height: 800 };
  const phone = await Person.arrive(browser, NAME, { lang: "de", viewport });

  await phone.page.goto(server.run("host", "invite"));
  await phone.press("welcome.restore");
  await restore(phone, file);
  await phone.sees("restore.done", { desk: solo.name });
  await look(phone, "done");
  await phone.press("welcome.device");
  await phone.field("file.key").setInputFiles(ann.keyFile);
  await phone.fill({ "device.passphrase": ann.passphrase });
  await phone.press("form.next", "recover.self");
  await openRecovery(phone);
  await look(phone, "admit");
  await phone.press("waiting.admit");
  await phone.reads(CLAIM);
  await phone.page.close();
  await node.stop();
});

await browser.close();
