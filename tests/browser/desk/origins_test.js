// SPDX-License-Identifier: Apache-2.0
//
// A desk splits a claim, traces an article to its study, and loses the study.
// A reader checks each page.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  PAGES, addPage, create, rate, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { newLedger } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { checkAt, resultOf } from "../verify/story.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const reader = await newPage(browser, { viewport: { width: 390, height: 800 } });
const chain = (claim) => harbor.ledger.json("chain", claim);
let whole;
let part;

async function read(claim, name) {
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${claim}/`), "passed");
  await axe(reader);
  await fits(reader);
  await screenshot(reader, `origins-${name}`);
  await reader.$$eval(".tree details", (all) => all.forEach((fold) => (fold.open = true)));
  return reader.innerText("main");
}

/** Presses a button of the source with that title. */
function pressAt(title, key) {
  const has = ann.page.locator("> a", { hasText: title });
  return ann.control(key, ann.page.locator(".sources > li", { has })).click();
}

async function editStudy(note) {
  await pressAt("timetable", "edit-source.open");
  await ann.sees("edit-source.text");
  await ann.fill({ "source.note": note });
}

await step("a draft is split, and keeps its parts in a new wording", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  await takeIn(ann, "The ferry is fast and fre.");
  const first = await startCheck(ann);
  await ann.open(`claim=${first}`);
  await ann.press("split");
  await ann.fill({ "split.parts": "1. The ferry is fast.\n\n2. The ferry is free." });
  await ann.confirm("split");
  await ann.sees("claim.parts");
  await ann.press("judge.claim");
  await ann.fill({ "quote.claim": "The ferry is fast and free." });
  await ann.press("judge.claim.save");
  await ann.page.locator("h1", { hasText: "fast and free" }).waitFor();
  whole = chain(first).joined[0].claim.record.id;
  assert.equal(chain(whole).parts.length, 2);
  part = chain(whole).parts[0].claim.record.id;
});

await step("a trace outlives edits of both its sources, and goes out with the verdict", async () => {
  await ann.open(`judge=${part}`);
  for (const name of ["express", "timetable"]) {
    await addPage(ann, site + name, "refutes");
    await ann.page.locator(".sources > li", { hasText: name }).first().waitFor();
  }
  await pressAt("express", "trace.open");
  await ann.front.getByRole("radio").check();
  await ann.look("trace");
  await ann.confirm("trace");
  await editStudy("Page 2.");
  await ann.confirm("edit-source");
  await pressAt("express", "edit-source.open");
  await ann.sees("edit-source.text");
  await ann.fill({ "source.note": "It repeats the study." });
  await ann.confirm("edit-source");
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It takes 35 minutes." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.match(await read(part, "traced"), /Rests on: Winter timetable/);
});

await step("the whole is checked in parts, without the draft part", async () => {
  await ann.open(`claim=${whole}`);
  await ann.look("parts");
  await screenshot(ann.page, "origins-desk");
  await ann.press("publish.open");
  await ann.confirm("publish");
  const text = await read(whole, "parts");
  assert.match(text, /Checked in parts.*False\s+The ferry is fast\./s);
  assert.doesNotMatch(text, /Not checked yet|ferry is free/);
  await reader.reload();
  await reader.locator(".claims .finding").evaluate((it) => it.replaceChildren("True"));
  await reader.press("#check a", "Enter");
  assert.match(await resultOf(reader), /^failed/);
});

await step("an edited study is no cause for doubt, a withdrawn one is", async () => {
  await ann.open(`judge=${part}`);
  await editStudy("Page 3.");
  await ann.confirm("edit-source");
  await ann.press("judge.cause.new-facts");
  await ann.fill({ "judge.what": "It is on another page." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await ann.press("check.sources");
  // The fold stays open when something new redraws the screen.
  await ann.press("remark");
  await ann.fill({ "remark.field": "Is this the current one?" });
  await ann.confirm("remark");
  await ann.reads("Is this the current one?");
  assert.ok(await ann.control("source.remove").first().isVisible());
  const text = await read(part, "edited");
  assert.match(text, /Rests on: Winter timetable/);
  assert.doesNotMatch(text, /This verdict rests/);
  await pressAt("timetable", "source.remove");
  await ann.page.getByRole("dialog").getByRole("textbox").fill("It was last year's.");
  await ann.confirm("withdraw");
  await ann.open("today");
  await ann.sees("stale.withdrawn");
  await screenshot(ann.page, "origins-today");
  assert.match(await read(part, "stale"), /rests on a source that was withdrawn/);
});

async function signNotice(event, fields) {
  await pressAt("express", "on-page.open");
  await ann.front.locator(`[value=${event}]`).check();
  await ann.fill(fields);
  await ann.look("on-page");
  await ann.confirm("on-page");
}

const ownNotices = () => chain(part).sources.find((it) => !it.record.state.retraction)
  .page_notices.filter(({ record }) => record.speaker.team_name === "Harbor Desk")
  .map(({ event, reason }) => `${event}: ${reason}`).sort();

await step("the app says where else a page is cited, and adopts a notice", async () => {
  const inland = newLedger("inland");
  inland.run("key", "new", "--name", "ida");
  const team = inland.run("team", "found", "--name", "Inland Desk", "--hold", "no");
  const other = inland.run("claim", "add", "--text", "The bridge is free.", "--url", site);
  inland.run("verdict", "add", other, "--rating", "false", "--rationale", "No.", "--cite",
    inland.run("source", "add", other, "--stance", "refutes", "--url", `${site}express/`));
  inland.run("cited", `${site}express?utm_source=a`, "--retracted", "--reason", "It is made up.");
  inland.run("export", "--all", "-o", `${inland.folder}.assay`);
  harbor.ledger.run("trust", "add", team);
  harbor.ledger.run("import", `${inland.folder}.assay`);
  await ann.open("today");
  await ann.reads("It is made up.");
  await ann.look("notice-in-inbox");
  await ann.press("adopt-notice.open");
  await ann.confirm("adopt-notice");
  assert.deepEqual(ownNotices(), ["retracted: It is made up."]);
  inland.run("cited", `${site}express?utm_source=a`, "--retracted", "--reason", "It is a fake.");
  inland.run("export", "--all", "-o", `${inland.folder}.2.assay`);
  harbor.ledger.run("import", `${inland.folder}.2.assay`);
  await ann.open(`claim=${part}`);
  await ann.open("today");
  await ann.reads("the other desk has since corrected it");
  await ann.press("adopt-notice.open");
  await ann.confirm("adopt-notice");
  assert.deepEqual(ownNotices(), ["retracted: It is a fake."]);
  await ann.open(`claim=${part}`);
  await ann.page.getByText("Also cited in one other check").click();
  await ann.reads("The bridge is free.");
  await ann.sees("thread.stale");
  await ann.look("cited");
});

await step("a notice about a page stands beside its source, and is verified", async () => {
  await signNotice("retracted", { "on-page.reason": "It was invented." });
  await signNotice("moved", { "on-page.reason": "Sold.", "on-page.new-url": "https://new.example/a",
    "on-page.archive": "https://old.example/a" });
  assert.deepEqual(ownNotices(), ["moved: Sold.", "retracted: It was invented."]);
  assert.match(await read(part, "page-notice"), /publisher has retracted this page\.\s+It was invented/);
  await reader.getByText("Checks that rest on this source").first().click();
  await reader.getByText("The bridge is free.").waitFor();
  await axe(reader);
  await fits(reader);
  await screenshot(reader, "origins-cited");
  await pressAt("express", "on-page.undo.retracted");
  await ann.page.getByRole("dialog").getByRole("textbox").fill("It was another study.");
  await ann.confirm("withdraw");
  assert.deepEqual(ownNotices(), ["moved: Sold."]);
});

await step("an update drops the citation that leads to the study, for good", async () => {
  const cited = () => ann.page.getByRole("checkbox", { name: /express/i });
  await ann.open(`judge=${part}`);
  await cited().uncheck();
  await ann.press("judge.cause.minor");
  await ann.press("judge.cause.minor.do");
  await ann.sees("error.not-minor");
  await ann.press("judge.cause.new-facts");
  await ann.fill({ "judge.what": "The timetable was last year's." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.doesNotMatch(await read(part, "mended"), /rests on a source that was withdrawn/);
  await ann.open(`judge=${part}`);
  await ann.press("judge.cites");
  assert.equal(await cited().isChecked(), false);
});

await step("a page that is saved again has lost the quote", async () => {
  await ann.open(`judge=${whole}`);
  await addPage(ann, `${site}ferry`, "refutes", "Tickets cost the same");
  await ann.control("edit-source.open").waitFor();
  PAGES["/ferry"] = PAGES["/ferry"].replace("the same", "nothing");
  await ann.open(`claim=${whole}`);
  await ann.press("check.sources");
  await ann.control("saved.copy", ann.page.locator("details .sources")).click();
  await ann.press("source.again");
  await ann.sees("source.quote-gone");
  const doubt = () => chain(whole).sources[0].doubt;
  const isDraft = () => harbor.ledger.json("show", doubt().by).state.is_waiting;
  assert.equal(isDraft(), true);
  await ann.press("source.newer.publish");
  await ann.sees("publish.files");
  await screenshot(ann.page, "origins-newer-copy");
  await ann.confirm("publish");
  assert.equal(isDraft(), false);
  await ann.press("source.newer.remove");
  await ann.page.getByRole("dialog").getByRole("textbox").fill("It is another page.");
  await ann.confirm("withdraw");
  assert.equal(doubt(), null);
});

await browser.close();
await harbor.node.stop();
