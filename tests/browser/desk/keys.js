// SPDX-License-Identifier: Apache-2.0
//
// Key files between browsers and the command line.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { scratch } from "../../driver/index.js";
import { Person } from "./person.js";
import {
  choosePassphrase, compareCodes, saveKeyFile, saveRecovery, startCheck,
  startDesk, step, takeIn,
} from "./world.js";

function withPassphrase(passphrase, run) {
  const file = join(scratch, "passphrase");
  fs.writeFileSync(file, `${passphrase}\n`, { mode: 0o600 });
  process.env.ASSAY_PASSPHRASE_FILE = file;
  process.env.ASSAY_NEW_PASSPHRASE_FILE = file;
  try {
    return run();
  } finally {
    delete process.env.ASSAY_NEW_PASSPHRASE_FILE;
    delete process.env.ASSAY_PASSPHRASE_FILE;
  }
}

/** On a browser that belongs to no member. */
async function saveSpare(who, desk) {
  await who.open("recover");
  await who.press("file.spare");
  await who.field("root.file").setInputFiles(desk.recovery);
  desk.spare = await who.save("file.spare.do");
  await who.open("today");
}

const grantsOf = ({ ledger, team }, name) =>
  ledger.json("team", "show", team).grants.filter((one) => one.name === name);

export async function keeping({ harbor, ben }) {
  await step("the browser's key can't be extracted", async () => {
    const attempt = ben.page.evaluate(async () => {
      const { kept } = await import("/assets/desk/keys/store.js");
      const { key } = await kept("identity");
      return crypto.subtle.exportKey("jwk", key.privateKey).catch(({ name }) => name);
    });
    assert.equal(await attempt, "InvalidAccessError");
  });

  await step("the command line opens the browser's key file", async () => {
    await ben.open("settings");
    await saveKeyFile(ben);
    const isWrapped = await ben.page.evaluate(async () => {
      const { kept } = await import("/assets/desk/keys/store.js");
      return "wrapped" in (await kept("identity"));
    });
    assert.ok(!isWrapped);
    const { run, json } = harbor.ledger;
    run("key", "import", ben.keyFile, "--name", "ben");
    assert.equal(json("key", "show", "ben").key, grantsOf(harbor, ben.name)[0].key);
    // This seals the key anew, for the second device to open.
    withPassphrase(ben.passphrase, () => run("key", "passphrase", "ben"));
    ben.keyFile = join(scratch, "resealed.key");
    run("key", "export", "ben", "-o", ben.keyFile);
  });
}

export async function moving({ browser, harbor, inland, ann, ben, ida }) {
  const phone = await Person.arrive(browser, ben.name);
  await step("a second device gets a grant of its own", async () => {
    await phone.page.goto(harbor.usedLink);
    await phone.sees("error.bad-invitation");
    await phone.look("failed");
    await saveSpare(phone, harbor);
    await phone.look("welcome");
    await phone.press("welcome.device");
    for (const [file, passphrase, answer] of [
      [harbor.recovery, "any", "error.not-a-key"],
      [harbor.spare, "wrong", "error.passphrase"],
      [harbor.spare, harbor.codes[1], "error.no-member"],
      [ben.keyFile, ben.passphrase, "waiting"],
    ]) {
      await phone.field("file.key").setInputFiles(file);
      await phone.fill({ "device.passphrase": passphrase });
      await phone.press("form.next");
      await phone.sees(answer);
      await phone.look("device");
    }
    await compareCodes(phone, ann);
    await ann.fill({ "root.code": harbor.codes[0] });
    await ann.confirm("admit.device");
    await phone.sees("today.title");
    const [first, second] = grantsOf(harbor, ben.name);
    assert.deepEqual([second.key, second.role], [first.key, "editor"]);
    await phone.press("settings", "leave");
    await phone.confirm("leave");
    await phone.sees("welcome");
  });

  await step("a colleague joins from a node of their own", async () => {
    const laptop = await startDesk("laptop", "--peer", harbor.node.peer);
    laptop.ledger.run("desk", "open", "--no-browser", "--team", harbor.team);
    await phone.page.goto(laptop.url);
    await phone.press("welcome.join");
    await phone.fill({ "key.name": "Cyd Okafor" });
    await phone.press("join.do");
    const request = await phone.field("waiting.request").inputValue();
    await ann.press("request");
    await ann.fill({ "request.field": request });
    await ann.confirm("request");
    await ann.fill({ "root.code": harbor.codes[0] });
    await ann.confirm("admit");
    await phone.press("nodes.add-this");
    await takeIn(ann, "The library closes in May.");
    await startCheck(ann);
    await phone.reads("The library closes in May.");
    await phone.page.goto(inland.url);
    await laptop.node.stop();
  });

  await step("a lone keeper replaces her own lost key", async () => {
    const before = inland.ledger.json("verify", "--all").by_validity;
    await saveSpare(phone, inland);
    await phone.press("welcome.recover");
    await phone.field("root.file").setInputFiles(inland.recovery);
    await phone.fill({ "root.code": inland.codes[0] });
    await phone.look("recover");
    await phone.press("form.next");
    await phone.page.getByLabel(ida.name).check();
    await phone.look("recover-who");
    await phone.press("form.next");
    await phone.look("recover-key");
    await phone.press("recover.do");
    await phone.sees("recover.done");
    await phone.reads("The zoo has 12 otters.");
    await ida.sees("ended");
    await phone.open("people");
    await phone.sees("people.members");
    assert.equal(await phone.page.locator(".people > li", { hasText: ida.name }).count(), 1);
    await phone.open("today");
    // Her log has two ends since the set hour; both stay valid.
    const { by_validity } = inland.ledger.json("verify", "--all");
    assert.equal(by_validity.revoked, before.revoked);
  });

  await step("the spare key replaces the recovery file", async () => {
    const { run, json } = inland.ledger;
    const root = join(scratch, "root.key");
    run("key", "import", inland.spare);
    withPassphrase(inland.codes[1], () => run("team", "rotate"));
    run("key", "export", json("team", "show", inland.team).root_key, "-o", root);
    await phone.press("people", "deputy");
    await phone.field("root.file").setInputFiles(inland.recovery);
    await phone.fill({ "root.code": inland.codes[0] });
    await phone.press("deputy.do");
    await phone.sees("error.other-desk");
    await phone.look("keepers");
    await phone.field("root.file").setInputFiles(root);
    await phone.fill({ "root.code": inland.codes[1] });
    await phone.confirm("deputy");
    await saveRecovery(phone, inland);
    await phone.confirm("deputy.save");
    await phone.sees("keepers.named", { names: ida.name });
    await phone.press("settings", "settings.operator", "root.export");
    await choosePassphrase(phone);
    await phone.field("root.file").setInputFiles(inland.recovery);
    await phone.fill({ "root.code": inland.codes[0] });
    const file = await phone.save("root.export.do");
    harbor.ledger.run("key", "import", file, "--name", "inland");
    assert.equal(
      harbor.ledger.json("key", "show", "inland").key,
      json("team", "show", inland.team).root_key,
    );
  });
}
