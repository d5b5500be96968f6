// SPDX-License-Identifier: Apache-2.0
//
// The client approves many checks in one write, and only as they were tried.
import assert from "node:assert/strict";

import { check } from "../../driver/index.js";
import { draft, hire, newDesk, refuses } from "./support.js";

const desk = await newDesk("Harbor Desk");
const { ledger, node, ann } = desk;
const ben = await hire(desk, "Ben", "checker");
const at = Math.ceil(Date.now() / 1000) + 3600;
const place = { url: "https://unread.example/" };

const isOut = (id) => !ledger.json("show", id).state.is_waiting;

async function drafts(...texts) {
  const claims = [];
  for (const text of texts) claims.push((await draft(ben, text)).claim);
  return claims;
}

await check("checks that can't go are named, and the others go", async () => {
  const claims = [
    ...await drafts("Owls vote.", "Cats bark.", "Eels sing."),
    await ben.claim({ text: "Moles see." }),
  ];
  const back = await draft(ben, "Rats read.");
  await ann.note("remark", back.claim, { text: "Look again.", verdict: back.verdict });
  claims.push(back.claim);
  const { going, staying } = await ann.planFinish(claims);
  assert.deepEqual(staying.map(({ claim, error }) => [claim, error.code]),
    [[claims[3], "already"], [back.claim, "sent-back"]]);
  assert.deepEqual(going[0].entries.map(({ kind }) => kind).sort(),
    ["claim", "source", "verdict"]);
  assert.equal((await ben.planFinish(claims)).going.length, 0);
  await ann.finish([going[0], going[2]]);
  assert.deepEqual(claims.map(isOut), [true, false, true, false, false]);
});

await check("a colleague's write stops all", async () => {
  const [first] = await drafts("Bats knit.");
  const claim = await ben.claim({ text: "Crabs climb." });
  await ben.verdict({ claim, rating: "false", rationale: "No." });
  const { going } = await ann.planFinish([first, claim]);
  await ben.source({ claim, stance: "refutes", place });
  // Even what another screen has loaded was not in the dialog.
  await ann.chain(claim);
  await refuses("changed", ann.finish(going));
  assert.deepEqual([first, claim].map(isOut), [false, false]);
});

await check("a split claim goes with its parts, once", async () => {
  const whole = await ben.claim({ text: "Ants sleep and dream." });
  const parts = await ben.split(whole, ["Ants sleep.", "Ants dream."]);
  for (const claim of parts) await ben.verdict({ claim, rating: "true", rationale: "Yes." });
  const { going } = await ann.planFinish([parts[0], whole]);
  assert.deepEqual(going.map(({ claim }) => claim), [whole]);
  await ann.finish(going);
  assert.deepEqual([whole, ...parts].map(isOut), [true, true, true]);
});

await check("a part that was sent back holds its claim back", async () => {
  const capture = await ben.keepOriginal(new Blob(["Yaks hum and skate."], { type: "text/plain" }));
  const whole = await ben.claim({ text: "Yaks hum and skate.", places: [{ capture }] });
  const parts = await ben.split(whole, ["Yaks hum.", "Yaks skate."]);
  const verdicts = [];
  for (const claim of parts) verdicts.push(await ben.verdict({ claim, rating: "true", rationale: "Yes." }));
  await ann.note("remark", parts[1], { text: "Look again.", verdict: verdicts[1].id });
  assert.deepEqual((await ann.planFinish([whole])).staying.map(({ error }) => error.code), ["sent-back"]);
  const { work } = await ann.thread(capture);
  assert.deepEqual(work.claims.map(({ step }) => step), ["writing"]);
});

await check("each check has its own schedule", async () => {
  const claims = await drafts("Hens fly.", "Dogs purr.", "Bees swim.");
  const schedule = async (hour) =>
    ann.finish((await ann.planFinish(claims, { at })).going, { at: hour });
  const hours = () => Promise.all(claims.map(async (claim) => {
    const { waiting } = await ann.chain(claim);
    return Date.parse(waiting.find(({ kind }) => kind === "verdict").publish_at) / 1000 || 0;
  }));
  const outcomes = await schedule(at);
  assert.equal(new Set(outcomes.map((it) => it.schedule)).size, 3);
  assert.deepEqual(await hours(), [at, at, at]);
  await ann.retract(outcomes[1].schedule, "Not this one.");
  await schedule(at + 60);
  assert.deepEqual(await hours(), [at + 60, 0, at + 60]);
  assert.equal((await ann.planFinish(claims)).going.length, 0);
});

await check("stored schedules count towards the limit", async () => {
  const [claim] = await drafts("Toads skate.");
  // Two are left from above.
  const { going, staying } = await ann.planFinish(Array(55).fill(claim), { at });
  assert.deepEqual([going.length, staying.map(({ error }) => error.code)], [54, ["too-long"]]);
});

await node.stop();
