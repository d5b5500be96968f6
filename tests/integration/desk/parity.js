// SPDX-License-Identifier: Apache-2.0
//
// Random acts give the same records or the same refusal in a script, on a terminal
// that accepts each proposal, in the desk client and in the library. Where no
// answer is safe, the terminal asks and the others are refused. And the client
// signs no plan that a node has changed.
//
//   parity.js COUNT SEED
//
// COUNT acts go to all four writers, and a few more to the two that have them.
// They form short histories. A history has its own seed, SEED for the first and
// then the next numbers, so that a failed one can be run alone.
import assert from "node:assert/strict";

import { check } from "../../driver/index.js";
import { REFUSALS, linesOf, relationName, saysRefusal } from "./parity/compare.js";
import { CORNERS } from "./parity/corners.js";
import { CORRECTIONS } from "./parity/corrections.js";
import { History, seeded } from "./parity/history.js";
import { OMISSIONS, tellLies } from "./parity/planted.js";
import { Writers, firstLedger, hasCommand } from "./parity/writers.js";

const [count, firstSeed] = process.argv.slice(2).map(Number);
const HISTORY_LENGTH = 100;
// How often each lie is told, for each sort of act.
const LIE_REPEATS = Math.ceil(count / 2500);

const tally = Object.fromEntries(
  ["written", "refused", "known", "caught", "omitted"].map((name) => [name, new Map()]));
const tried = new Map();
const differences = new Set();
const believed = new Set();
const add = (counts, name) => counts.set(name, (counts.get(name) ?? 0) + 1);

/** The name of a difference that the writers are meant to have. */
function knownDifference(act, results, history) {
  const { library, client, script, terminal } = results;
  const isSameAtCommandLine = library && !differenceOf({ ...results, client: library }, history);

  if (act.member.role !== "editor" && !library?.code &&
    client.sentence === "Only an editor can take down what is published.") {
    return "the node lets only an editor retract what is published";
  }
  if (act.flawed && library.records.length === 0 && client.code &&
    script?.status !== 0 && terminal?.status !== 0) {
    return "all refuse a wrong id or hour, but a writer finds that or another fault first";
  }
  if (act.isBlind && client.code && isSameAtCommandLine) {
    return "the act names another desk's draft, which the client can't even read";
  }
  return undefined;
}

/** What a writer has done otherwise than the library. That can't erase; the client can. */
function differenceOf({ client, library = client, script, terminal }, history) {
  const isRepeat = !library.code && library.records.length === 0;
  const shown = ({ records }) => linesOf(records, history).lines.join("\n");
  const idIn = ({ id, records }) => linesOf(records, history).nameOf(id);
  const isScheduled = shown(library).includes("\nschedule ");
  const ofCommand = (command) => {
    if (shown(command) !== shown(library)) return "records";
    if (command.wasAsked) return library.code === "undecided" ? undefined : "question";
    if (isRepeat) return command.status === 1 ? undefined : "exit code";
    if (library.code) return command.status > 0 && saysRefusal(command, library) ? undefined : "refusal";
    return command.id && (isScheduled || idIn(command) === idIn(library)) ? undefined : "id";
  };

  if (shown(client) !== shown(library)) return "the client's records";
  if (client.code !== library.code && !(isRepeat && client.code === "already")) return "the client's refusal";
  if (client.id && idIn(client) !== idIn(library)) return "the client's id";
  if (!script) return undefined;
  if (ofCommand(script)) return `the script's ${ofCommand(script)}`;
  if (library.code === "undecided" && !terminal.wasAsked) return "the terminal's silence";
  return ofCommand(terminal) && `the terminal's ${ofCommand(terminal)}`;
}

/** Where the client has refused. */
const placeOf = ({ stack }) => stack?.match(/[\w-]+\.js:\d+/g).slice(1, 4).join(" ") ?? "";

/** The act, its results, and the references among its check's earlier records. */
function describe(place, { member, ...act }, results, history) {
  const { nameOf } = linesOf([], history);
  const typed = JSON.stringify(act).replace(/[\da-f]{64}/g, nameOf);
  const before = history.all()
    .filter(({ check }) => check === history.records.get(act.id)?.check)
    .map(({ id, name, about }) =>
      [nameOf(id), name, ...about.map((it) => `${relationName(it.relation)}:${nameOf(it.id)}`)].join(" "));
  const parts = Object.entries(results).flatMap(([name, it]) => [
    `${name}: ${it.message ?? it.sentence ?? ""}`,
    ...linesOf(it.records, history).lines.map((line) => `  ${line}`),
  ]);
  return [`${place}: ${member.name} ${typed}`, ...parts, `before: ${before.join("; ")}`].join("\n    ");
}

async function lie(writers, act, written, note) {
  const { team, role, signoffs } = act.member;
  // Whether a record has to be a draft depends on its author.
  const keyOf = (name) =>
    `${act.act}, ${name}${name.endsWith("drops heldFor") ? [team, role, signoffs] : ""}`;
  await tellLies(writers, act, written, {
    isWanted: (name) => (tried.get(keyOf(name)) ?? 0) < LIE_REPEATS,
    report(name, isRefused) {
      const omission = OMISSIONS.find((it) => name.endsWith(it));
      add(tried, keyOf(name));
      if (isRefused) add(tally.caught, act.act);
      else if (isRefused === false && omission) add(tally.omitted, omission);
      else if (isRefused === false) note(`${act.act}, ${name}`);
    },
  });
}

/** Gives an act to the writers, and goes on with what the client has written. */
async function step(writers, act, place) {
  const { history } = writers;
  await writers.copy();
  const results = act.erase ? {} : { library: await writers.library(act) };
  const ways = hasCommand(act) ? ["script", "terminal"] : [];
  const running = Promise.all(ways.map(async (way) => [way, await writers.command(way, act)]));
  const noting = (found) => (name) => {
    if (!found.has(name)) console.log(`${name}\n  ${describe(place, act, results, history)}`);
    found.add(name);
  };
  const planned = results.library?.records ?? [];

  if (planned.length > 0) await lie(writers, act, planned, noting(believed));
  results.client = await writers.client(act);
  Object.assign(results, Object.fromEntries(await running));
  const { code, refusal, records } = results.library ?? results.client;
  const difference = differenceOf(results, history);
  const known = difference && knownDifference(act, results, history);

  if (history.unread) noting(differences)(`the client can't open a check: ${placeOf(history.unread)}`);
  else if (known) add(tally.known, known);
  else if (difference) {
    noting(differences)(`${act.act}: ${difference} ${REFUSALS[refusal] ?? ""} ${placeOf(results.client)}`);
  }
  if (records.length > 0) add(tally.written, act.act);
  else add(tally.refused, REFUSALS[refusal] ?? code ?? "repeat");
  history.add(act, results.client.records);
  return { id: results.client.id, refusal: REFUSALS[refusal] ?? code };
}

const { ledger, members } = firstLedger();
const writers = new Writers();

await writers.start(ledger, new History(undefined, members), false);
for (const [name, rows] of Object.entries({ ...CORNERS, ...CORRECTIONS })) {
  await check(name, async () => {
    const ids = [];
    for (const row of rows) {
      const { id, refusal } = await step(writers, await writers.history.scripted(row, ids), name);
      assert.equal(refusal, row[3]);
      ids.push(id);
    }
  });
}
await writers.stop();

for (let done = 0, seed = firstSeed; done < count; seed++) {
  await writers.start(ledger, new History(seeded(seed), members), seed % 2 === 0);
  for (const end = Math.min(count, done + HISTORY_LENGTH); done < end;) {
    const act = await writers.history.next();
    await step(writers, act, `seed ${seed}, act ${done % HISTORY_LENGTH}`);
    done += Number(hasCommand(act));
  }
  await writers.stop();
  console.log(`${done} acts`);
}

const sum = (counts) => [...counts.values()].reduce((a, b) => a + b, 0);
for (const [name, counts] of Object.entries(tally)) {
  console.log(`${name}: ${sum(counts)}`, JSON.stringify(Object.fromEntries(counts)));
}

await check(`${count} acts have one result in a script, on a terminal, in the client and the library`, () =>
  assert.deepEqual([...differences], []));
await check("the client signs no plan that the node has changed", () => {
  assert.deepEqual([...believed], []);
  assert.deepEqual([...tally.caught.keys()].sort(), [...tally.written.keys()].sort());
});
