// SPDX-License-Identifier: Apache-2.0
//
//     node agreement.js MAKE_PROOFS JUDGE_PROOFS [COUNT]
//
// C and JavaScript must refuse the same proofs, and say the same of all others.
// COUNT is the number of chains of each sort; SEED in the environment draws
// others.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";

import { isMalformed } from "../../../web/assets/verify/body.js";
import { verify } from "../../../web/assets/verify/index.js";
import { readProof } from "../../../web/assets/verify/proof.js";
import { subjectOf } from "../../../web/assets/verify/rules/counting.js";
import { pick } from "../reading/js/random.js";
import { drawChain } from "./chains.js";
import { oddRecord, proofWith, tamper } from "./tampering.js";

const [maker, judge, countText = "80"] = process.argv.slice(2);
const count = Number(countText);
const many = (length, make) => Array.from({ length }, (_, i) => make(i));

function run(program, words, proofs = []) {
  const input = proofs.map((proof) => `${proof.toString("hex")}\n`).join("");
  const output = execFileSync(program, words, { input, maxBuffer: Infinity });
  return String(output).trim().split("\n").map((line) => JSON.parse(line));
}

// Says what judge_proofs.c says.
function say({ records, standing, joint }, proof) {
  const subjects = [...proof.records.values()].map(subjectOf);
  const counted = records.filter(({ id }) => joint.verdicts.includes(id));
  return {
    records: records.map((each) => ({
      id: each.id,
      kind: each.kind,
      state: each.state,
      team: each.team?.name,
      member: each.author?.name,
      isMalformed: each.isMalformed,
      isRetracted: each.isRetracted,
    })),
    verdicts: records
      .filter(({ verdict }, i) => verdict && subjects[i] === proof.claim)
      .map(({ id, body, team, verdict }) => ({
        id,
        word: body?.label ?? team?.words[body?.rating],
        ...verdict,
        signoffsNeeded: undefined,
        origin: undefined,
      })),
    standing,
    joint: {
      standing: joint.standing,
      claims: joint.claims.length,
      checks: joint.ratings.length,
      teams: new Set(counted.map(({ team }) => team.id)).size,
    },
  };
}

async function compare(title, proofs) {
  const answers = run(judge, [], proofs);
  for (const [i, proof] of proofs.entries()) {
    const { chain } = await verify(proof);
    const ours = chain ? say(chain, readProof(proof)) : null;
    try {
      assert.deepEqual(JSON.parse(JSON.stringify(ours)), answers[i]);
    } catch (error) {
      console.log(`${title}, number ${i} (+ JavaScript, - C): ${error.message}`);
      process.exit(1);
    }
  }
  const read = answers.filter(Boolean);
  const refused = proofs.length - read.length;
  console.log(`${title}: ${proofs.length} agree, ${refused} of them refused`);
  return read;
}

function compareBodies(proofs) {
  const theirs = run(judge, [], proofs).flatMap(({ records }) => records);
  const ours = proofs.flatMap((proof) => [...readProof(proof).records.values()]);
  ours.forEach((record, i) => {
    const what = `${theirs[i].kind} ${record.body.toString("hex")}`;
    assert.equal(isMalformed(record), theirs[i].isMalformed, what);
  });
  const wrong = theirs.filter((record) => record.isMalformed).length;
  console.log(`odd bodies: ${ours.length} agree, ${wrong} of them malformed`);
}

// These come first, so that new vectors don't change what is drawn.
const drawn = await compare("drawn chains", many(count, drawChain));
const states = drawn.flatMap(({ records }) => records.map(({ state }) => state));
assert.equal(new Set(states).size, 7, "every state of a record was drawn");
assert.equal(new Set(drawn.map(({ joint }) => joint.standing)).size, 5);

const real = run(maker, ["make", String(Math.min(1000, Math.ceil(count / 5)))])
  .flatMap(({ proof, early }) => proof ?? early ?? [])
  .map((hex) => Buffer.from(hex, "hex"));
assert.equal((await compare("proofs of a ledger", real)).length, real.length);
await compare("tampered proofs", many(count, () => tamper(pick(real))));
await compare("odd payloads",
  many(count * 3, (i) => proofWith([oddRecord("payload", i)])));
compareBodies(many(count, () => proofWith(many(15, (i) => oddRecord("body", i)))));
