// SPDX-License-Identifier: Apache-2.0
//
// The list of all work, and changes to a claim's places.
import assert from "node:assert/strict";

import { withoutOptions } from "../../../web/assets/desk/core/index.js";
import { check, until } from "../../driver/index.js";
import { draft, foundAt, hire, newDesk, refuses } from "./support.js";

const OLD_COUNT = 70;

const desk = await newDesk("Harbor");
const { ann } = desk;
const ben = await hire(desk, "Ben", "checker");
const neighbour = (await foundAt(desk, "Inland")).ann;

async function textsOf(filter) {
  const texts = [];
  for (let after; after !== null; ) {
    const page = await until("the index", async () => {
      const found = await ann.work({ ...filter, after });
      return !found.is_behind && found;
    });
    texts.push(...page.claims.map(({ body }) => body.text));
    after = page.next;
  }
  return texts;
}

async function approve({ claim, verdict }, how) {
  await ann.chain(claim);
  await ann.approve(verdict, how);
}

await check("all work is listed once, by state, person, topic and date", async () => {
  for (let i = 0; i < OLD_COUNT; i++) await ann.claim({ text: `Old ${i}.` });
  await draft(neighbour, "Theirs.");
  const first = await ben.claim({ text: "Opn.", topics: ["Health"] });
  await ben.reword(first, { text: "Open." });
  await draft(ben, "Waiting.");
  await approve(await draft(ben, "Scheduled."), { at: Math.floor(Date.now() / 1000) + 9999 });
  const [published, corrected, withdrawn] =
    [await draft(ben, "Published."), await draft(ben, "Corrected."), await draft(ben, "Withdrawn.")];
  for (const each of [published, corrected, withdrawn]) await approve(each);
  await ann.withdraw(withdrawn.verdict, "Wrong.");
  await ben.chain(corrected.claim);
  const { id } = await ben.verdict({
    ...{ claim: corrected.claim, rating: "true", rationale: "Yes." },
    ...{ published: "2019-03-04", change: { cause: "error", what: "Oops." } },
  });
  await approve({ ...corrected, verdict: id });
  await ann.withdraw(await ann.claim({ text: "Dropped." }), "No.");

  const all = await textsOf({});
  assert.equal(new Set(all).size, OLD_COUNT + 7);
  assert.equal(all.length, OLD_COUNT + 7);
  const day = Date.parse("2019-03-04") / 1000;
  for (const [filter, wanted] of [
    [{ state: "open", keys: [ben.key] }, ["Open."]],
    [{ state: "waiting" }, ["Waiting."]],
    [{ state: "scheduled" }, ["Scheduled."]],
    [{ state: "published" }, ["Corrected.", "Published."]],
    [{ state: "corrected" }, ["Corrected."]],
    [{ state: "withdrawn" }, ["Dropped.", "Withdrawn."]],
    [{ topic: "health" }, ["Open."]],
    [{ since: day, until: day + 86400 }, ["Corrected."]],
  ]) {
    assert.deepEqual((await textsOf(filter)).sort(), wanted, JSON.stringify(filter));
  }
  await refuses("invalid", ann.work({ after: "nonsense" }));
});

await check("a claim gains and loses places", async () => {
  const [capture] = await ann.captureFile(new Blob(["It is so."]));
  const places = [{ url: "https://a.example/", moment_s: 5 }];
  let claim = await ann.claim({ text: "So.", places });
  const change = async (...next) => {
    claim = await ann.reword(claim, { text: "So.", places: next });
    return (await ann.chain(claim)).claim.places
      .map((place) => [place.url ?? place.capture, place.moment_s]);
  };
  assert.deepEqual(
    await change({ kept: 0, showing: { moment_s: 7 } }, await ann.place(capture)),
    [["https://a.example/", 7], [capture, null]],
  );
  assert.deepEqual(await change({ kept: 1 }), [[capture, null]]);
  await refuses("unchanged", change({ kept: 0 }));
  await refuses("invalid", change({ kept: 3 }));
});

await check("a message on a page names no option", () => {
  assert.equal(withoutOptions("It is private. To save it, add --allow-private."), "It is private.");
  assert.equal(withoutOptions("--browser failed."), "“browser” failed.");
});

await desk.node.stop();
