// SPDX-License-Identifier: Apache-2.0
//
// What waits for whom, and how each item leaves the inbox.
import assert from "node:assert/strict";

import {
  Clock, allowFetching, check, newHost, startNode, until,
} from "../../driver/index.js";
import { client, draft, foundAt, hire, newKey, refuses, report, servePage } from "./support.js";

const site = await servePage(`<script type="application/ld+json">${JSON.stringify({
  "@context": "https://schema.org",
  "@type": "ClaimReview",
  claimReviewed: "The tide has stopped.",
  reviewRating: { alternateName: "False" },
})}</script>`);
allowFetching(new URL("/", site.url).href);

const host = await newHost("inbox", "[network]\nprivate-links = yes");
const harbor = await foundAt(host, "Harbor", 0);
const { ann } = harbor;
const ben = await hire(harbor, "Ben", "checker");
const { ann: ida } = await foundAt(host, "Inland", 0);

/** Waits until an inbox has just these kinds, and gives the first item. */
async function has(member, ...kinds) {
  const { items, count } = await until(`an inbox of [${kinds}]`, async () => {
    const inbox = await member.inbox();
    return inbox.items.map(({ kind }) => kind).join() === kinds.join() && inbox;
  });
  assert.equal(count, kinds.length);
  if (items.length > 0) {
    const { desks } = host.ledger.json("inbox", "--since=0m");
    const rows = desks.flatMap(({ waiting }) => waiting);
    const wordsOf = ({ action, title, detail, author, rating, note }) =>
      [action, title, detail, author, rating, note];
    for (const item of items) {
      const row = rows.find((each) => each.row === item.key);
      assert.ok(row?.title && row.steps.length > 0, `assay inbox has no command for ${item.kind}`);
      assert.deepEqual(wordsOf(item), wordsOf(row));
    }
  }
  return items[0];
}

async function published(text) {
  const made = await draft(ann, text);
  await has(ann, "publish");
  await ann.publish(made.verdict);
  await has(ann);
  return made;
}

await check("a draft goes to the editor, back to its author, and out", async () => {
  await ben.claim({ text: "A claim alone waits for nobody." });
  const { claim, verdict } = await draft(ben, "The pier is sinking.");
  const item = await has(ann, "approval");
  assert.deepEqual([item.route, item.subject.id], [`claim=${claim}`, verdict]);
  assert.deepEqual(await ann.inbox({ countOnly: true }), { count: 1, items: [], row_count: 1, checks: [] });
  await has(ben);
  await has(ida);
  await ann.note("remark", claim, { text: "Only a comment." });
  assert.equal((await has(ann, "approval")).key, item.key);

  await ann.note("remark", claim, { text: "Which pier?", verdict });
  await has(ann);
  await has(ben, "sent-back");
  assert.equal((await ben.chain(claim)).waiting[0].sent_back.value.text, "Which pier?");
  await ben.note("remark", claim, { text: "There is only one.", verdict });
  await has(ann, "approval");
  assert.equal((await ann.chain(claim)).waiting[0].sent_back, null);
  await ann.approve(verdict, { at: Math.floor(Date.now() / 1000) + 86400 });
  await has(ann);
  await has(ben);

  const wording = await ben.reword(claim, { text: "The old pier is sinking." });
  const stopped = await has(ann, "stopped");
  assert.equal(stopped.claim.id, wording);
  await ann.retract(stopped.subject.id, "Cancelled.");
  await has(ben, "reworded");
  await ann.withdraw(wording, "Dropped.", { all: true });
  await has(ann);
});

await check("a cancelled check that a laptop publishes has one row", async () => {
  const desk = await foundAt(host, "Hours", 0);
  const [editor, checker] = [desk.ann, await hire(desk, "Cem", "checker")];
  const plans = [];
  for (const text of ["The quay is closed.", "The ferry is late."]) {
    const made = await draft(checker, text);
    await editor.chain(made.claim);
    const at = Math.floor(Date.now() / 1000) + 3600;
    plans.push({ ...made, ...(await editor.approve(made.verdict, { at })) });
  }
  // A copy of the server asks nobody, like a laptop with an older version.
  const laptop = host.ledger.copy("laptop", { env: new Clock(7200).env });
  await editor.retract(plans[0].schedule, "The source has recanted.");
  await checker.withdraw(plans[1].verdict, "Stopped.");
  await has(editor, "stopped", "approval");
  const node = await startNode(laptop);
  await until("the laptop", () => laptop.json("stats").kinds.publish >= 2);
  await node.stop();
  laptop.run("export", "--all", "-o", `${laptop.folder}.assay`);
  host.ledger.run("import", `${laptop.folder}.assay`);

  await has(editor, "withdrawn", "cancelled", "cancelled");
  await has(checker, "withdrawn");
  const { items } = await editor.inbox();
  assert.deepEqual(items.map(({ claim, cause }) => [claim.id, cause]),
    [[plans[1].claim, "retract"], [plans[1].claim, "public"], [plans[0].claim, "withheld"]]);
  const page = async ({ claim }) => (await fetch(`${host.url}claim/${claim}/`)).status;
  assert.deepEqual([await page(plans[0]), await page(plans[1])], [404, 200]);
  for (const item of items) await editor.markDone(item);
  await has(editor);
});

await check("what would wait for nobody falls to the editors", async () => {
  const { ann: alone } = await foundAt(host, "Alone", 1);
  await draft(alone, "Nobody can approve this.");
  await has(alone, "no-approver");

  const cem = await hire(harbor, "Cem", "checker");
  const { claim } = await draft(cem, "The bridge is closed.");
  await ann.chain(claim);
  const wording = await ann.reword(claim, { text: "The old bridge is closed." });
  assert.equal((await has(cem, "reworded")).claim.id, wording);
  await has(ann);
  await ann.revoke(harbor.root, cem.key);
  await has(ann, "reworded");
  await ann.withdraw(wording, "Dropped.", { all: true });
  await has(ann);
});

await check("requests to join and to be partners are for editors", async () => {
  const { secret } = await ann.invite({ role: "checker" });
  const ticket = await client(host.node).askToJoin({ signer: newKey(), name: "Dan", secret });
  await ida.askPartner(`${host.url}desks/${harbor.team}/`, harbor.team);
  assert.equal((await has(ann, "join", "partner")).member, ticket.key);
  await has(ben);
  await ann.decline(ticket);
  await ann.acceptPartner((await ida.overview()).team.id);
  await has(ann);
});

await check("a reader's report names its check, and the check shows it", async () => {
  const other = await published("The ferry is late.");
  const { claim } = await published("The ferry is free.");
  await report(host.url, claim, "Only on Sundays.");
  const item = await has(ben, "report");
  assert.deepEqual([item.claim.id, item.report.text], [claim, "Only on Sundays."]);
  assert.equal((await ann.chain(claim)).reports[0].id, item.report.id);
  assert.deepEqual((await ann.chain(other.claim)).reports, []);
  assert.deepEqual((await ida.chain(claim)).reports, []);
  await refuses("forbidden", ben.closeReport(item.report.id));
  await has(ann, "report");
  for (let i = 0; i < 2; i++) await ann.closeReport(item.report.id);
  await has(ann);
  const [trace, ...more] = (await ben.chain(claim)).closed_reports;
  assert.deepEqual([trace.id, trace.closed_by_name, more], [item.report.id, "Ann", []]);
  assert.doesNotMatch(JSON.stringify(trace), /Sundays|contact/);
  assert.deepEqual((await ann.chain(other.claim)).closed_reports, []);
  assert.deepEqual((await ida.chain(claim)).closed_reports, []);
});

await check("a check has one row, with all its wordings and parts", async () => {
  const desk = await foundAt(host, "Parts", 0);
  const [ann, ben] = [desk.ann, await hire(desk, "Ben", "checker")];
  const { claim, verdict } = await draft(ann, "The quay is old and unsafe.");
  await ann.publish(verdict);
  await report(host.url, claim, "Which quay?");
  await ann.chain(claim);
  const whole = await ann.reword(claim, { text: "The east quay is old and unsafe.", note: "Which." });
  const [old, unsafe] = await ben.split(whole, ["It is old.", "It is unsafe."]);
  const [inner] = await ben.split(unsafe, ["It has no rail."]);
  for (const part of [old, inner]) await ben.verdict({ claim: part, rating: "false", rationale: "No." });
  // Another desk's link moves nothing.
  await ida.link(claim, "part-of", await ida.claim({ text: "All is bad." }));
  const { items, checks, count, row_count: rows } = await ann.inbox();
  assert.deepEqual([rows, checks.map(({ id }) => id)], [1, [whole]]);
  assert.deepEqual([checks[0].counts.approval, checks[0].counts.report], [2, 1]);
  assert.deepEqual(items.map((item) => item.check), Array(count).fill(whole));

  const { claims, waiting } = await ann.overview();
  const { parts } = claims.find(({ id }) => id === whole);
  for (const [first] of [parts, (await ann.chain(whole)).parts]) {
    assert.ok(first.waiting.some(({ kind }) => kind === "verdict"));
  }
  assert.equal(claims.find(({ id }) => id === inner).part_of, whole);
  assert.equal(waiting.find((entry) => entry.claim?.id === inner).part_of, whole);

  await ann.withdraw(whole, "Dropped.", { all: true });
  const alone = (await ann.inbox()).items.find((item) => item.claim.id === old);
  assert.equal(alone.check, old);
});

await check("only a published contradiction counts, until an editor closes it", async () => {
  const { claim, verdict } = await published("The harbour is dry.");
  const said = { claim, rating: "true", rationale: "It is.", url: "https://inland.example/a" };
  const theirs = await ida.verdict(said);
  assert.equal((await ann.inbox()).count, 0);
  await ida.publish(theirs.id);
  const item = await has(ann, "contradiction");
  await ben.markDone(item);
  await ida.markDone(item);
  await has(ann, "contradiction");
  await ann.markDone(item);
  await has(ann);

  // A new address of their article does not bring it back.
  await ida.verdict({ ...said, url: "https://inland.example/b", publish: true });
  assert.ok((await ann.chain(claim)).verdicts.some((each) => each.moved_from === theirs.id));
  await has(ann);

  const objection = await ida.challenge(verdict, "Look again.");
  assert.deepEqual((await has(ann, "objection")).steps.map(({ control }) => control),
    ["reply.open", "inbox.done"]);
  const german = await ann.inbox({ lang: "de" });
  assert.deepEqual([german.items[0].title, german.actions],
    ["Einwand", [{ action: "answer", title: "Antworten", count: 1 }]]);
  assert.equal((await ann.inbox({ lang: "../xx" })).items[0].title, "Objection");
  await ann.answer(objection, "We did.");
  await has(ann);
  const { news } = await ida.inbox();
  assert.deepEqual(news.map((each) => [each.event, each.claim.id, each.note]),
    [["answered", claim, "We did."]]);
  assert.deepEqual((await ann.inbox()).news, []);
});

await check("each withdrawn source asks for another look", async () => {
  const claim = await ann.claim({ text: "The lighthouse is dark." });
  const cites = [];
  for (const url of ["https://a.example/", "https://b.example/"]) {
    cites.push(await ann.source({ claim, stance: "refutes", place: { url } }));
  }
  await ann.verdict({ claim, rating: "false", rationale: "It shines.", cites, publish: true });
  for (const source of cites) {
    await ann.retract(source, "Forged.");
    const item = await has(ann, "stale");
    assert.equal(item.cause, "withdrawn");
    await ann.markDone(item);
    await has(ann);
  }
});

await check("a request to take down ends with a decision, not a comment or a correction", async () => {
  const { claim, verdict } = await published("The mayor has a boat.");
  const change = { cause: "error", what: "It is a yacht." };
  await ann.verdict({ claim, rating: "true", rationale: "He has.", supersedes: [verdict], change, publish: true });
  for (const decide of [(item) => ann.markDone(item), () => ann.takeDown(claim)]) {
    await ben.note("remark", claim, { text: "Private.", take_down: verdict });
    await ann.note("remark", claim, { text: "Who has the photo?" });
    await decide(await has(ann, "take-down"));
    await has(ann);
  }
  const newsOf = async (member) => (await member.inbox()).news
    .filter(({ event }) => event === "taken-down").map((each) => [each.claim.id, each.author]);
  assert.deepEqual([await newsOf(ben), await newsOf(ida)], [[[claim, "Ann"]], []]);
  await ann.showAgain(claim);
  await has(ann);
  assert.deepEqual(await newsOf(ben), []);
});

await check("a request to take down outlasts a new wording", async () => {
  const { claim, verdict } = await published("The captain has a villa.");
  await ben.note("remark", claim, { text: "Private.", take_down: verdict });
  await ann.chain(claim);
  const wording = await ann.reword(claim, { text: "The captain has a house.", note: "Too grand." });
  await ann.publish(wording);
  await ann.markDone(await has(ann, "take-down", "changed"));
  const unrated = await has(ann, "changed");
  assert.deepEqual([unrated.cause, unrated.claim.id], ["unrated", wording]);
  await ann.markDone(unrated);
  await has(ann);
});

await check("a scheduled edit of a draft is ready to publish once that is cancelled", async () => {
  const { claim, cited, verdict } = await draft(ben, "The zoo is closing.");
  await has(ann, "approval");
  await ann.chain(claim);
  const edit = { claim, rating: "false", rationale: "It stays open.", supersedes: [verdict] };
  const at = Math.floor(Date.now() / 1000) + 86400;
  const { id, schedule } = await ann.verdict({ ...edit, at });
  await has(ann);
  await ann.retract(schedule, "Too late.");
  await has(ann, "publish");
  await ann.chain(claim);
  await ann.publish(id);
  // Her verdict doesn't cite Ben's source.
  assert.equal((await has(ann, "publish")).subject.id, cited);
  await ann.publish(cited);
});

await check("a member who has left is no longer on a check, but their comment stays", async () => {
  const dan = await hire(harbor, "Dan", "checker");
  const claim = await dan.claim({ text: "The beach is closed." });
  await dan.note("on-it", claim, { until: Math.floor(Date.now() / 1000) + 86400 });
  await dan.note("remark", claim, { text: "I have called." });
  const types = async () => (await ann.chain(claim)).notes.map(({ type }) => type);
  assert.deepEqual(await types(), ["on-it", "remark"]);
  await ann.revoke(harbor.root, dan.key);
  assert.deepEqual(await types(), ["remark"]);
});

const OWN_SHEET = ["own = yes", "answer sheet d6024241 = import"];

await check("an import is one item, and so is a website", async () => {
  const blob = new Blob(["claim,rating,rationale\nOne.,false,No.\nTwo.,false,No.\n"]);
  const what = { files: [{ name: "checks.csv", blob }], map: OWN_SHEET };
  const done = await ben.signImport(what, await ben.planImport(what));
  assert.equal((await has(ann, "approval")).route, `imported=${done.import}`);
  await ann.retractImport(done.import, "A test.");
  await has(ann);

  const note = await ann.note("follow", harbor.team, { url: site.url });
  const item = await has(ann, "website");
  assert.equal(item.route, `website=${note}`);
  await ann.markDone(item);
  await has(ann);
});

await check("an import leaves a check in progress among the recent ones", async () => {
  const { ann: eve } = await foundAt(host, "Archive", 0);
  const claim = await eve.claim({ text: "Somebody is still checking this." });
  const rows = Array.from({ length: 600 }, (_, n) => `Ferry ${n} has sunk.,false\n`);
  const blob = new Blob(["claim,rating\n", ...rows]);
  const what = { files: [{ name: "old.csv", blob }], map: OWN_SHEET, publish: true };
  await eve.signImport(what, await eve.planImport(what));
  const { claims } = await eve.overview();
  assert.deepEqual([claims[0].body.text, claims.at(-1).id], ["Ferry 599 has sunk.", claim]);
});

await check("a desk on the same server is a partner only while it agrees", async () => {
  const [north, south] = [await foundAt(host, "North", 0), await foundAt(host, "South", 0)];
  const agreement = async () => (await north.ann.network()).partners[0].agreement;
  const ask = () => north.ann.askPartner(`${host.url}desks/${south.team}/`, south.team);
  await ask();
  assert.equal(await agreement(), "asked");
  await south.ann.declineDesk((await south.ann.network()).requests[0]);
  assert.equal(await agreement(), "declined");
  await ask();
  await south.ann.acceptPartner(north.team);
  assert.equal(await agreement(), "agreed");
  await south.ann.endPartner(north.team);
  assert.equal(await agreement(), "ended");
});

await host.node.stop();
