// SPDX-License-Identifier: Apache-2.0
//
// The app gives only a verdict that applies as a claim's rating, and a borrower
// takes over only what it had copied, in the app and at the command line.
import assert from "node:assert/strict";
import { join } from "node:path";

import { newLedger, scratch, until } from "../../driver/index.js";
import { Person } from "./person.js";
import { create, current, rate, reasonsOf, startCheck, startDesk, step, takeIn } from "./world.js";
import { launch } from "../harness.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const { page } = ann;
const [valley, coast] = ["valley", "coast"].map((name) => newLedger(name));
const teams = [valley.newTeam("Valley"), coast.newTeam("Coast")];
const OURS = "Our own reporting: children ride free.";
const [THREE, FOUR] = ["three", "four"].map((n) => `Tickets cost ${n} euros on all days.`);
let count = 0;

function pass(from, ...others) {
  const file = join(scratch, `${++count}.assay`);
  from.run("export", "--all", "-o", file);
  for (const to of others) to.run("import", file);
}

const claimOf = (desk, text, speaker = "Ada Roe") =>
  desk.run("claim", "add", "--text", text, "--speaker", speaker);
const judge = (desk, claim, rating, reasons, ...more) =>
  desk.run("verdict", "add", claim, "--rating", rating, "--rationale", reasons, ...more);
const correct = (claim, ...more) =>
  valley.run("edit", claim, "--rationale", FOUR, "--correction=Four, not three.", ...more);
const borrowedIn = (ledger, claim) =>
  current({ ledger }, claim).find(({ rests_on: basis }) => basis);

async function publish() {
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.sees("check.published");
}

await step("three desks count each other", async () => {
  await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  teams.forEach((team) => harbor.ledger.run("trust", "add", team));
  coast.run("trust", "add", teams[0]);
});

await step("a partner's link lends no rating, in either direction", async () => {
  const [RATED, OTHER] = ["The town has no debts.", "The county owes nothing at all."];
  const rated = claimOf(valley, RATED);
  const other = claimOf(valley, OTHER, "Bob Finch");
  pass(valley, harbor.ledger, coast);
  await ann.open(`judge=${rated}`);
  await rate(ann, "true");
  await ann.fill({ "judge.reasons": "The books are clean." });
  await publish();
  judge(valley, other, "false", "It owes a lot.");
  pass(valley, harbor.ledger, coast);
  coast.run("link", other, "same-as", rated);
  pass(coast, harbor.ledger);

  await ann.open("today");
  await ann.sees("inbox.contradiction");
  assert.match(await page.innerText(".inbox"), /Valley False\s+The county owes[^]*Bob Finch/);
  assert.deepEqual(await page.locator(".claims:not(.inbox) > li", { hasText: RATED })
    .locator(".finding").allInnerTexts(), ["True"]);
  await ann.open("partners");
  await ann.sees("others.contradicts");
  assert.match(await page.innerText(".claims"),
    /False\s+The county owes[^]*Bob Finch[^]*True\s+The town has[^]*Ada Roe/);

  await ann.open(`claim=${other}`);
  await ann.sees("check.related");
  assert.equal(await page.innerText("h1 .finding"), "False");
  assert.match(await page.innerText("article:has-text('The books are clean')"),
    /The town has no debts[^]*Ada Roe[^]*True[^]*Harbor Desk/);

  await ann.open(`judge=${other}`);
  await ann.fill({ "judge.reasons": "We have begun." });
  await ann.open("today");
  const row = page.locator("section", { hasText: ann.t("today.open") })
    .locator(".claims:not(.inbox) > li", { hasText: OTHER });
  assert.equal(await row.locator(".finding").innerText(), "False");

  await ann.field("intake.file").setInputFiles(
    { name: "talk.txt", buffer: Buffer.from(`${RATED}\n\nGood night.`), mimeType: "text/plain" });
  const mark = page.locator(".margin a", { hasText: RATED }).locator(".finding");
  assert.equal(await mark.first().innerText(), "True");
});

await step("the app keeps an own rating, also if the original is set apart", async () => {
  const theirs = claimOf(valley, "The ferry is free.");
  const claim = claimOf(valley, "Nobody pays on the boat.");
  const link = valley.run("link", claim, "same-as", theirs);
  judge(valley, theirs, "false", THREE);
  pass(valley, harbor.ledger);
  await ann.open(`claim=${claim}`);
  await ann.press("check.use");
  await until("their reasons", async () => (await reasonsOf(ann)) === THREE);
  await rate(ann, "misleading");
  await publish();
  valley.run("retract", link, "--reason=Another boat.");
  const corrected = correct(theirs);
  pass(valley, harbor.ledger);
  await ann.open("today");
  await ann.press("check.take-over");
  await until("their new reasons", async () => (await reasonsOf(ann)) === FOUR);
  await publish();
  const taken = borrowedIn(harbor.ledger, claim);
  assert.deepEqual([taken.rating, taken.rationale, taken.rests_on.id], ["misleading", FOUR, corrected]);
});

await step("a check is headed with what is true of it, in lists and on its page", async () => {
  const rowOf = (text) => page.locator(".claims:not(.inbox) > li", { hasText: text });
  async function write(text) {
    await takeIn(ann, text);
    const claim = await startCheck(ann);
    await rate(ann, "false");
    await ann.fill({ "judge.reasons": "We looked." });
    return claim;
  }
  async function schedule(claim) {
    await ann.press("publish.open", "publish.time.later");
    await ann.fill({ "publish.hour": "2099-01-01T12:00" });
    await ann.confirm("publish");
    await ann.sees("unschedule");
    await ann.open(`claim=${claim}`);
  }
  await schedule(await write("The pool is heated."));
  await ann.sees("check.inside");
  assert.equal(await page.innerText("h1 .finding"), "False");

  const theirs = claimOf(valley, "The rink is open.");
  judge(valley, theirs, "true", "We skated.");
  pass(valley, harbor.ledger);
  await ann.open(`judge=${theirs}`);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It has melted." });
  await schedule(theirs);
  await ann.sees("check.draft-rating");
  assert.equal(await page.innerText("h1 .finding"), "False");

  await write("The zoo has otters.");
  await publish();
  await ann.press("verdict.remove");
  await ann.fill({ "withdraw.reason": "Another zoo." });
  await ann.confirm("withdraw");
  await ann.sees("finding.retracted");
  await until("the index", async () => {
    await ann.open("today");
    await ann.open("all");
    return await rowOf("The zoo has otters.").count() === 1;
  });
  assert.match(await rowOf("The pool is heated.").innerText(), /^False[^]*Scheduled/);
  assert.match(await rowOf("The zoo has otters.").innerText(), /^Verdict retracted[^]*Taken back/);

  const dune = newLedger("dune");
  dune.newTeam("Dune");
  const distant = claimOf(dune, "Camels graze on the dyke.");
  judge(dune, distant, "true", "We saw them.");
  pass(dune, harbor.ledger);
  await ann.open(`claim=${distant}`);
  await ann.reads("We saw them.");
  assert.equal(await page.innerText("h1 .finding"), ann.t("finding.uncounted"));
  await ann.open("today");
  await ann.fill({ intake: "Camels graze on the dyke." });
  assert.equal(await rowOf("Camels graze").locator(".finding").innerText(), ann.t("finding.uncounted"));
});

await step("a verdict that has given way to one on a later wording is not shown as today's", async () => {
  const claim = claimOf(valley, "The toll rose.");
  judge(valley, claim, "true", "The old reasons.");
  valley.run("edit", claim, "--text=The toll rose in May.", "--rating=false",
    "--rationale=The new reasons.", "--correction=We erred.");
  pass(valley, harbor.ledger);
  await ann.open(`claim=${claim}`);
  await ann.reads("The new reasons.");
  assert.equal(await page.innerText("h1 .finding"), "False");
  assert.doesNotMatch(await page.innerText("main"), /The old reasons/);
});

/** Coast borrows Valley's False, which Valley then corrects with `more`. */
function borrow(rating, reasons, { isApart = false, more = [] } = {}) {
  const theirs = claimOf(valley, `Bus ${++count} is free.`);
  const basis = judge(valley, theirs, "false", THREE, "--headline=It costs money");
  pass(valley, coast);
  const claim = isApart ? claimOf(coast, `Tram ${count} costs nothing.`) : theirs;
  const link = isApart && coast.run("link", claim, "same-as", theirs);
  judge(coast, claim, rating, reasons, "--headline=Only for children", "--rests-on", basis);
  if (link) coast.run("retract", link, "--reason=Another line.");
  const corrected = correct(theirs, ...more);
  pass(valley, coast);
  const isOffered = () => JSON.stringify(coast.json("inbox")).includes("--take-over");
  function takeOver(...options) {
    coast.run("edit", claim, "--take-over", ...options);
    const taken = borrowedIn(coast, claim);
    assert.deepEqual([taken.rests_on.id, taken.headline], [corrected, "Only for children"]);
    return [taken.rating, taken.rationale, taken.change];
  }
  return { isOffered, takeOver, theirs };
}

await step("the command takes nothing over if nothing was copied", () => {
  for (const rating of ["misleading", "false"]) {
    const { isOffered, takeOver } = borrow(rating, OURS);
    assert.equal(isOffered(), false);
    assert.throws(() => takeOver(), /nothing to take over/);
    assert.deepEqual(takeOver("--update=New fares."), [rating, OURS, "New fares."]);
  }
});

await step("the command takes only what was copied, joined or not", () => {
  for (const isApart of [false, true]) {
    const words = borrow("misleading", THREE, { isApart });
    assert.ok(words.isOffered());
    assert.deepEqual(words.takeOver(), ["misleading", FOUR, "Four, not three."]);
    const rating = borrow("false", OURS, { isApart, more: ["--rating=mostly-false"] });
    assert.deepEqual(rating.takeOver(), ["mostly-false", OURS, "Four, not three."]);
  }
});

await step("the inbox offers no change of a check that is taken down", () => {
  const { isOffered, theirs } = borrow("misleading", THREE);
  assert.ok(isOffered());
  valley.run("takedown", theirs, "--reason=A lawyer wrote.");
  pass(valley, coast);
  assert.equal(isOffered(), false);
});

await browser.close();
await harbor.node.stop();
