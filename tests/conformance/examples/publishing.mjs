// SPDX-License-Identifier: Apache-2.0
//
// The command line and the desk app's client publish the same records, and
// refuse the same steps.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { DeskError } from "../../../web/assets/desk/core/index.js";
import { hire, newDesk } from "../../integration/desk/support.js";
import { check } from "../../driver/index.js";

const PEOPLE = [
  ["eve", "editor", 0],
  ["fay", "editor", 0],
  ["ben", "checker", 1],
  ["cyd", "checker", 2],
];
const url = "https://stats.example/";
const at = Math.floor(Date.now() / 1000) + 86400;
const desk = await newDesk("Harbor");
let wordingCount = 0;
const newWording = () => `Boats${++wordingCount}.`;

async function inBrowser(...person) {
  const member = await hire(desk, ...person);
  return {
    read: member.chain,
    isRefusal: (error) => error instanceof DeskError && error.code !== "changed",
    claim: () => member.claim({ text: "Boats fly." }),
    source: (claim) => member.source({ claim, stance: "refutes", place: { url } }),
    verdict: async (claim) =>
      (await member.verdict({ claim, rating: "false", rationale: "No." })).id,
    reword: (claim) => member.reword(claim, { text: newWording() }),
    approve: member.approve,
    publish: member.publish,
    schedule: async (id) => (await member.publish(id, { at })).schedule,
    withdraw: (id) => member.retract(id, "Wrong."),
  };
}

async function atCommandLine(name, role, signoffs) {
  const key = desk.ledger.run("key", "new", "--name", name, "--no-passphrase");
  await desk.ann.admit(desk.root, { key, name }, { role, signoffs });
  const run = (line) => desk.ledger.run("--as", name, ...line.split(" "));
  return {
    isRefusal: (error) => [1, 3].includes(error.status),
    claim: () => run("claim add --text Boats."),
    source: (id) => run(`source add ${id} --stance refutes --url ${url}`),
    verdict: (id) => run(`verdict add ${id} --rating false --rationale No.`),
    reword: (id) => run(`claim correct ${id} --text ${newWording()}`),
    approve: (id) => run(`endorse ${id}`),
    publish: (id) => run(`publish ${id}`),
    schedule: (id) => run(`publish ${id} --at ${at}`),
    withdraw: (id) => run(`retract ${id} --reason Wrong.`),
  };
}

async function publicOf(ids) {
  const names = [];
  for (const [name, id] of Object.entries(ids)) {
    if (!(await desk.ann.record(id)).state.is_waiting) names.push(name);
  }
  return names;
}

async function play(people, steps) {
  const ids = {};
  for (const step of steps.trim().split("\n")) {
    const [doing, expected = ""] = step.split(" : ");
    const [who, action, record, on = record] = doing.split(" ");
    const before = await publicOf(ids);
    const results = [];
    if (ids.C) await people[who].read?.(ids.C);
    try {
      const id = await people[who][action](ids[on]);
      ids[record] ??= id;
    } catch (error) {
      if (!people[who].isRefusal(error)) throw error;
      results.push("refused");
    }
    results.push(...(await publicOf(ids)).filter((x) => !before.includes(x)));
    assert.equal(results.join(" "), expected, `"${step}" in\n${steps}`);
  }
}

const file = new URL("../../vectors/publishing.txt", import.meta.url);
const [, ...examples] = readFileSync(file, "utf8").split("\n\n");
for (const admit of [inBrowser, atCommandLine]) {
  await check(`${examples.length} examples ${admit.name}`, async () => {
    const people = {};
    for (const person of PEOPLE) people[person[0]] = await admit(...person);
    for (const steps of examples) await play(people, steps);
  });
}
await desk.node.stop();
