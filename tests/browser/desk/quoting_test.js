// SPDX-License-Identifier: Apache-2.0
//
// A source gets its quote when it is added, or later, and stays one source.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  PAGES, addPage, create, rate, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch, screenshot } from "../harness.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const viewport = { width: 390, height: 800 };
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
let claim;

async function look(name) {
  await ann.look(name);
  await screenshot(ann.page, `quoting-${name}`);
}

const row = (title) => ann.page.locator(".sources > li:visible", { hasText: title });

async function change(title, words) {
  await ann.control("edit-source.open", row(title)).click();
  await ann.sees("edit-source.text");
  if (words) await ann.fill({ "picker.find": words });
}

/** Of the sources that readers have. */
const quotes = () =>
  harbor.ledger.json("chain", claim).sources
    .filter(({ record: { state } }) => !state.is_waiting && !state.retraction)
    .map(({ place }) => place.text_quote).sort();

await step("a new source is offered for quoting, and needs no quote", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await takeIn(ann, "The crossing takes 20 minutes.");
  claim = await startCheck(ann);
  await ann.fill({ "source.url": `${site}ferry` });
  await ann.press("source.supports", "passage.do");
  await ann.sees("error.no-quote");
  await ann.fill({ "picker.find": "has cut the crossing" });
  await look("passage");
  await ann.press("dialog.cancel");
  assert.equal(await row("ferry").count(), 0);
  await addPage(ann, `${site}timetable`, "refutes");
  assert.equal(await row("Winter").locator("blockquote").count(), 0);
});

await step("a draft's source gets a quote, and is not added twice by mistake", async () => {
  await ann.fill({ "source.url": `${site}timetable` });
  await ann.press("source.refutes");
  await ann.sees("error.source-again");
  await change("Winter", "every hour");
  await look("change");
  await ann.confirm("edit-source");
  await row("Ferries leave every hour.").waitFor();
  assert.equal(await row("Winter").count(), 1);
});

await step("a page that can't be saved is a link, and is quoted once it is back", async () => {
  await ann.fill({ "source.url": `${site}minutes` });
  await ann.press("source.context");
  await ann.sees("error.capture-failed");
  await ann.press("source.unsaved", "source.context");
  await ann.sees("saved.none");
  PAGES["/minutes"] = "<title>Council</title><p>The council met. It wants a faster ferry.";
  await change("/minutes");
  await ann.press("edit-source.fetch");
  await ann.page.getByLabel(ann.t("picker.find")).fill("faster");
  await ann.page.getByText(ann.t("passage.do")).click();
  await ann.page.locator("dialog").first().waitFor({ state: "detached" });
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It takes longer." });
  await look("form");
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.deepEqual(quotes(), ["Ferries leave every hour.", "It wants a faster ferry."]);
});

await step("an edit changes one published quote, and removes another", async () => {
  await ann.press("check.correct");
  await change("Winter", "35 minutes");
  await ann.confirm("edit-source");
  await change("Council");
  await ann.press("edit-source.unquoted");
  await ann.confirm("edit-source");
  await ann.press("judge.cause.new-facts");
  await ann.fill({ "judge.what": "We now quote the duration." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.deepEqual(quotes(), ["The crossing takes 35 minutes.", null]);
  const page = await (await fetch(`${harbor.node.url}claim/${claim}/`)).text();
  assert.match(page, /The crossing takes 35 minutes/);
  assert.doesNotMatch(page, /withdrawn/i);
});

await step("a first quote for a published source is a minor edit", async () => {
  await ann.press("check.correct");
  await change("Council", "council met");
  await ann.confirm("edit-source");
  await ann.press("judge.cause.minor", "judge.cause.minor.do");
  await ann.sees("share");
  assert.deepEqual(quotes(), ["The council met.", "The crossing takes 35 minutes."]);
});

await step("a source's copy is removed where it is shown", async () => {
  await ann.press("check.sources");
  await ann.control("saved.copy", row("Council")).click();
  await ann.sees("saved.fetch");
  await look("copy");
  await ann.press("saved.remove");
  await ann.fill({ "withdraw.reason": "It is the wrong page." });
  await ann.confirm("withdraw");
});

const positions = () =>
  harbor.ledger.json("chain", claim).sources
    .filter(({ record }) => !record.state.retraction)
    .map(({ place }) => place.page ?? place.moment_s);

async function startAnother(text) {
  await ann.open("today");
  await takeIn(ann, text);
  claim = await startCheck(ann);
  await ann.press("source.more");
}

await step("a new quote of a PDF has its own page", async () => {
  const sheet = await browser.newPage();
  await sheet.setContent(["The boat is quick.", "It is blue.", "The fare is low."]
    .map((text) => `<p style="break-after: page">${text}</p>`).join(""));
  const file = { name: "report.pdf", mimeType: "application/pdf", buffer: await sheet.pdf() };
  await sheet.close();
  await startAnother("The boat is slow.");
  await ann.field("source.file").setInputFiles(file);
  await ann.press("source.refutes");
  await ann.press("edited.share.file");
  await ann.fill({ "picker.find": "fare is low" });
  await ann.confirm("edited.source");
  await row("The fare is low.").waitFor();
  assert.deepEqual(positions(), [3]);
  await change("The fare is low.", "boat is quick");
  await ann.confirm("edit-source");
  assert.deepEqual(positions(), [1]);
});

await step("a moment outlasts a note and its quote, but not a new quote", async () => {
  PAGES["/talk"] = "<title>Talk</title><p>The boat is quick.<p>The fare is low.";
  await startAnother("The fare is high.");
  await ann.fill({ "source.position": "1:23" });
  await addPage(ann, `${site}talk`, "refutes", "boat is quick");
  await change("Talk");
  await ann.fill({ "source.note": "The mayor speaks." });
  await ann.confirm("edit-source");
  await row("The mayor speaks.").waitFor();
  await change("Talk");
  await ann.press("edit-source.unquoted");
  await ann.confirm("edit-source");
  await row("Talk").locator("blockquote").waitFor({ state: "detached" });
  assert.deepEqual(positions(), [83]);
  await change("Talk", "boat is quick");
  await ann.confirm("edit-source");
  await row("Talk").locator("blockquote").waitFor();
  assert.deepEqual(positions(), [83], "a first quote has taken the moment away");
  await change("Talk", "fare is low");
  await ann.confirm("edit-source");
  assert.deepEqual(positions(), [null]);
});

await step("a link keeps its page when it is fetched", async () => {
  await startAnother("No express runs.");
  await ann.press("source.unsaved");
  await ann.fill({ "source.url": `${site}express`, "source.position": "12" });
  await ann.press("source.refutes");
  await ann.sees("saved.none");
  await change("/express");
  await ann.press("edit-source.fetch");
  await ann.page.getByText(ann.t("passage.none")).click();
  await ann.page.locator("dialog").first().waitFor({ state: "detached" });
  await ann.control("saved.copy", row("express")).waitFor();
  assert.deepEqual(positions(), [12]);
});

await step("a footnote's mark stays with its own sentence", async () => {
  PAGES["/study"] = "<meta charset=utf-8><p>No child died in 2020.<sup>3</sup> Measles killed twelve.";
  await ann.fill({ "source.url": `${site}study` });
  await ann.press("source.refutes", "passage.do");
  const saved = ann.page.locator("dialog .saved-page");
  await saved.press("ArrowDown");
  await saved.press("ArrowDown");
  await ann.page.getByText(ann.t("passage.do")).click();
  await row("Measles").locator("blockquote").waitFor();
  assert.equal((await row("Measles").locator("blockquote").innerText()).includes("³"), false);
});

await browser.close();
await harbor.node.stop();
