// SPDX-License-Identifier: Apache-2.0
//
// The manual's steps for a court order, and who still finds a check that is
// taken down.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

import { check, until } from "../../driver/index.js";
import { foundAt, newDesk } from "../desk/support.js";

const main = await newDesk("Dune Desk", { signoffs: 0 });
const { ledger, ann } = main;

const filesWith = (words) =>
  spawnSync("grep", ["-rla", words, ledger.folder], { encoding: "utf8" }).stdout;

/** A published check that names a person in every kind of note. */
async function takenDown(name, meanwhile = (claim) => claim) {
  const original = await ann.keepOriginal(new Blob([`${name} lit it.`]), { type: "text/plain" });
  const copy = await ann.signCopy(original, new Blob(["Somebody lit it."], { type: "text/plain" }));
  let claim = await ann.claim({ text: `${name} started the fire.`, places: [await ann.place(copy)] });
  await ann.note("draft", claim, { rationale: `${name} was at home.` });
  const { id } = await ann.verdict({ claim, rating: "false", rationale: "No." });
  await ann.publish(id).catch((error) => assert.equal(error.code, "already"));
  await ann.note("blacked-out", original, [name]);
  await ann.note("remark", claim, { text: `I rang the mother of ${name}.` });
  await ann.note("remark", id, { text: `Is ${name} safe?` });
  claim = await meanwhile(claim);
  await ann.takeDown(claim, `${name} is a minor.`);
  return claim;
}

const withdraw = (claim) => ann.withdraw(claim, "An order.", { erase: true, all: true });

async function expectErased(claim, name) {
  await withdraw(claim);
  assert.match(filesWith(`${name} is a minor`), /aside/);
  ledger.run("erase", claim, "--all", "--reason", "Court order 12/34");
  await until(`no ${name} on the disk`, () => filesWith(name) === "");
}

await check("the remarks and reasons of that check leave aside/, and no others", async () => {
  await withdraw(await takenDown("Otto Reed"));
  const kept = filesWith("Otto Reed").match(/\S*aside\S*/g).sort();
  await expectErased(await takenDown("Tia Sample"), "Tia Sample");
  assert.deepEqual(filesWith("Otto Reed").match(/\S*aside\S*/g).sort(), kept);
  ledger.run("check");
});

await check("so do those that a black-out has erased before", async () => {
  const claim = await takenDown("Una Moss", (first) => {
    const what = { claim: first, words: ["Una"] };
    return ann.planBlackout(what).then((plan) => ann.blackOut(what, plan));
  });
  await expectErased(claim, "Moss");
});

await check("an unrelated desk doesn't find a check that is taken down", async () => {
  const { ann: guest } = await foundAt(main, "Cliff Desk", 0);
  const claim = await takenDown("Zora Quill");
  const finds = async (who) =>
    (await who.similar("Zora Quill started the fire.")).some(({ id }) => id === claim);
  await until("its own desk finds it", () => finds(ann));
  assert.equal(await finds(guest), false);
  await ann.showAgain(claim);
  await until("the other desk finds it", () => finds(guest));
});

await main.node.stop();
