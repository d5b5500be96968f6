// SPDX-License-Identifier: Apache-2.0
//
// An editor brings in the desk's spreadsheet, by the pages alone.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

import { Person, WIDE } from "./person.js";
import { create, startDesk, step } from "./world.js";
import { fits, launch, screenshot } from "../harness.js";

const SHEET = `Gossip;Stamp;Link;Date;Status;Notes
<b>The ferry</b> is free;Humbug;https://harbor.example/1;03/04/2024;Published;secret
The pier was sold;False;https://harbor.example/2;04/05/2024;Published;
The harbour master took bribes;True;https://harbor.example/3;05/06/2024;Draft;
;False;https://harbor.example/4;06/07/2024;Published;
`;

const cells = (claim, rating) =>
  `<table-cell><p>${claim}</p></table-cell><table-cell><p>${rating}</p></table-cell>`;
const WORKBOOK = `<document>
<style name="x"><text-properties text-line-through-type="single"/></style>
<spreadsheet><table><table-row>${cells("Claim", "Rating")}</table-row>
<table-row visibility="collapse">${cells("The mayor owns a yacht", "True")}</table-row>
<table-row>${cells("The bridge is closed", '<span style-name="x">True</span> False')}</table-row>
</table></spreadsheet></document>`;
const ZIP = `import sys, zipfile
with zipfile.ZipFile(sys.stdout.buffer, "w") as book: book.writestr("content.xml", sys.argv[1])`;

const [browser, desk] = await Promise.all([launch(), startDesk("Harbor Desk")]);
const ann = await Person.arrive(browser, "Ann Lee");
const { page } = ann;
const exported = () => desk.ledger.run("export", "--csv");

async function drop(name, text) {
  await ann.open("import");
  const file = { name, mimeType: "text/csv", buffer: Buffer.from(text) };
  await ann.field("import.file").setInputFiles(file);
}

async function choose(label, value) {
  const old = await page.getByLabel(label, { exact: true }).elementHandle();
  await old.focus();
  await old.selectOption(value);
  await old.waitForElementState("hidden");
  assert.equal(await page.locator(":focus").getAttribute("aria-label"), label);
}

const settled = () => page.locator(".plan:not([aria-busy])").waitFor();

async function answer(name, value) {
  await settled();
  await page.locator(`[name^="answer ${name}"][value=${value}]`).first().click();
  await settled();
}

const sign = (key, count) =>
  page.getByRole("button", { name: ann.t(key, { count }) }).click();

await step("a file that can't be read gives a sentence", async () => {
  await page.goto(`${desk.url}#code=${desk.ledger.run("desk", "code")}`);
  await create(ann, desk, "Jo Park", 0);
  await ann.sees("today.title");
  await drop("checks.pdf", "%PDF-1.7");
  await ann.reads("checks.pdf is a PDF.");
  await ann.look("import");
  const file = `${desk.ledger.folder}.assay`;
  desk.ledger.run("export", "--all", "-o", file);
  await drop("ours.assay", readFileSync(file));
  await ann.reads("ours.assay is an Assay export file");
});

await step("she corrects the columns, a word and the dates", async () => {
  await drop("checks.csv", SHEET);
  await ann.sees("import.lacks.claim");
  await choose("Gossip", "claim");
  await choose(ann.t("import.dates"), "day-first");
  await choose("Humbug", "false");
  await ann.sees("import.own.open");
  await ann.press("import.own.yes");
  await ann.sees("import.doubt.sheet", { subject: "Gossip" });
  await ann.sees("import.doubt.sheet.warning");
  await settled();
  await ann.look("import-confirm");
  await answer("sheet", "import");
  await ann.sees("import.waiting.one");
  await ann.reads("The claim is missing.");
  await settled();
  await ann.look("import-plan");
  assert.doesNotMatch(await page.locator("main").innerText(), /--\w/);
});

await step("she answers the question, and signs", async () => {
  await answer("status", "skip");
  await ann.sees("import.count.skipped");
  await ann.press("import.drafts");
  await ann.sees("import.done.waiting", { count: 2 });
  await ann.reads("<b>The ferry</b> is free");
  await ann.look("imported");
  assert.doesNotMatch(exported(), /ferry/);
});

await step("the import waits as one entry, and is published whole", async () => {
  await ann.open("today");
  assert.equal(await page.locator(".claims > li").count(), 1);
  await page.getByText(ann.t("imported", { count: 2 })).click();
  await ann.press("imported.publish.do");
  await ann.confirm("imported.publish");
  assert.match(exported(), /is free.*2024-04-03/);
  assert.doesNotMatch(exported(), /bribes|secret/);
});

await step("another site's file of a like name is not taken for the desk's own", async () => {
  const row = "Gulls vote;False;https://other.example/1;04/05/2024;Published;";
  await drop("checks (2).csv", `${SHEET.split("\n")[0]}\n${row}\n`);
  await ann.sees("import.own.open");
});

await step("the next download of the sheet needs no answers", async () => {
  await drop("checks (1).csv", SHEET.replace(";False;", ";True;"));
  await ann.sees("import.earlier");
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.match(exported(), /The pier was sold,True/);
});

await step("she takes that import back", async () => {
  await ann.press("imported.retract.do");
  await ann.fill({ "withdraw.reason": "A slip." });
  await ann.press("imported.erase");
  const sent = ann.page.waitForRequest((it) => it.postData()?.includes('"action":"retract"'));
  await ann.confirm("imported.retract");
  const { erase, all } = (await sent).postDataJSON();
  assert.deepEqual([erase, all], [true, false]);
  await ann.sees("imported.taken-back");
  assert.match(exported(), /The pier was sold,False/);
});

await step("she leaves out a hidden row and a struck-out rating", async () => {
  await drop("book.ods", execFileSync("python3", ["-c", ZIP, WORKBOOK]));
  await ann.sees("import.doubt.hidden");
  await ann.front.getByRole("radio", { name: ann.t("import.skip") }).first().click();
  await ann.sees("import.count.skipped");
  await ann.front.getByRole("radio", { name: ann.t("import.doubt.struck.drop") }).click();
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.match(exported(), /The bridge is closed,False/);
  assert.doesNotMatch(exported(), /yacht/);
});

const DOUBTFUL = `Claim,Rating
Life jackets do not work,False
The mayor did not resign,False
Buses never run at night,False
Old video shared as the flood of today,Misleading
The lighthouse burned down.,Verified: fake
Rents fell.,False
Boats fly.,False
Gulls pay taxes.,False
The pier is made of gold.,False
`;
const box = (name) => page.getByRole("checkbox", { name });
const radio = (name) => page.getByRole("radio", { name, exact: true }).first();

await step("she ticks off the rumours among the headlines", async () => {
  await drop("doubtful.csv", DOUBTFUL);
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await ann.sees("import.full-rating", { word: "Verified: fake" });
  await box("Life jackets").click();
  await box("Buses never").click();
  await ann.sees("import.for-rest", { count: 2 });
  await answer("headlines", "skip");
  await ann.sees("import.count.skipped");
  await settled();
  await ann.look("import-ticks");
  await radio(ann.t("import.doubt.ratings.import")).click();
  await sign("import.publish", 7);
  await ann.sees("import.done", { count: 7 });
  assert.match(exported(), /Life jackets[^]*Buses never[^]*fake,.*,false,verdict/);
  assert.doesNotMatch(exported(), /resign|Old video/);
});

await step("a later headline is asked about, until she says always", async () => {
  await drop("doubtful.csv", `${DOUBTFUL}The dam did not burst,False\n`);
  await ann.sees("import.for-rest.one");
  await page.getByText(ann.t("import.always")).click();
  await radio(ann.t("import.always.answer", { text: ann.t("import.skip") })).click();
  await ann.sees("import.nothing");
  await settled();
  await ann.look("import-always");
  await radio(ann.t("import.always.ask")).click();
  await ann.sees("import.for-rest.one");
});

await step("always doesn't outlast the skips that the app forgets", async () => {
  const rows = Array.from({ length: 801 }, (_, n) => `Hoax: ${n} boats,False\n`);
  const sheet = `Claim,Rating\nFerries swim.,True\n${rows.join("")}`;
  await drop("many.csv", sheet);
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await answer("headlines", "skip");
  await ann.sees("import.count.skipped");
  await page.getByText(ann.t("import.always")).click();
  await answer("headlines always", "import");
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  await drop("many.csv", `${sheet}Hoax: cars fly,False\n`);
  await ann.sees("import.for-rest", { count: 2 });
});

await step("she ticks the rumours of a mixed sheet", async () => {
  await drop("mixed.csv", "Claim,Rating,Speaker\nCats vote.,False,Bo\nIt is from 2015.,False,Al\n");
  await ann.press("import.own.yes");
  await ann.sees("import.doubt.sheet.speakers", { subject: "Claim", speakers: "Speaker" });
  await answer("sheet", "mixed");
  await box("Cats vote").click();
  await answer("claims", "skip");
  await settled();
  await ann.look("import-mixed");
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.match(exported(), /Cats vote/);
  assert.doesNotMatch(exported(), /from 2015/);
});

const kept = (speaker, status) => "Claim,Rating,Speaker,URL,Status\n" +
  `Owls deliver the post.,False,${speaker},https://harbor.example/owls,Published\n` +
  `Seals steer the ferry.,False,Al,https://harbor.example/seals,${status}\n`;

async function lookAt(name) {
  await settled();
  await ann.look(name);
  for (const size of [{ width: 390, height: 800 }, WIDE]) {
    await page.setViewportSize(size);
    await fits(page);
    await screenshot(page, `${name}-${size.width}`);
  }
}

async function proposed(name, key) {
  await lookAt(name);
  await ann.press(key);
  await settled();
}

await step("what she takes out of a sheet goes only when she says so", async () => {
  await drop("kept.csv", kept("Wren Lee", "Published"));
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await sign("import.publish", 2);
  await ann.sees("import.done", { count: 2 });
  await drop("kept.csv", kept("", "Published"));
  await proposed("import-removed", "website.ask.removed.import");
  assert.match(exported(), /Wren Lee/);
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.doesNotMatch(exported(), /Wren Lee/);
  await drop("kept.csv", kept("", "Retracted"));
  await ann.sees("website.ask.gone.row");
  await proposed("import-gone", "website.ask.gone.withdraw");
  assert.match(exported(), /Seals/);
  await sign("import.withdraw.one");
  await ann.sees("import.done.withdrawn.one");
  assert.doesNotMatch(exported(), /Seals/);
});

await step("a new file that goes back to an old rating is asked about", async () => {
  const rated = (word) => kept("", "Retracted").replace("False", word);
  await drop("kept.csv", rated("True"));
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  await drop("week2.csv", rated("False"));
  await ann.press("import.own.yes");
  await ann.sees("import.obstacle.conflict");
  await proposed("import-conflict", "import.doubt.conflict.import");
  await answer("sheet", "import");
  assert.match(exported(), /the post\.,True/);
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.match(exported(), /the post\.,False/);
});

const czech = (claim) => Buffer.from(
  `Claim,Rating,Thinking\n${claim},False,Ask the lawyer before we print this.\n`, "latin1");

await step("she names a sheet's encoding once, and sees a row in it", async () => {
  await drop("czech.csv", czech("Vl\xe1da zv\xfd\x9aila dan\xec."));
  await ann.sees("import.encoding.text");
  await lookAt("import-encoding-open");
  await choose(ann.t("import.encoding"), "shift_jis");
  await ann.sees("import.encoding.wrong");
  await choose(ann.t("import.encoding"), "windows-1250");
  await ann.reads("Vláda zvýšila daně.,False");
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await ann.sees("import.doubt.unread", { subject: "Thinking" });
  await lookAt("import-encoding");
  await answer("unread", "import");
  for (const next of [czech("Ob\xe8an\xe9 spali."), "Claim,Rating\nŘeka je čistá.,True\n"]) {
    await sign("import.publish.one");
    await ann.sees("import.done.one");
    await drop("czech.csv", next);
    await ann.press("import.own.yes");
  }
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.match(exported(), /daně\.[^]*Občané spali[^]*Řeka je čistá/);
  assert.doesNotMatch(exported(), /lawyer/);
});

const BOATS = ["Kayaks", "Barges", "Tugs", "Yachts", "Dinghies", "Trawlers"];
const boats = (...changes) => [
  "Claim,Rating,URL,Speaker,Date,Reasons,Sources",
  ...BOATS.map((boat, n) => Object.values({
    claim: `${boat} pay half the fee.`, rating: "False", url: `https://harbor.example/${boat}`,
    speaker: "Al Roe", date: "2024-03-01", reasons: "The fee is four euros a day.",
    sources: "https://port.example/fees", ...changes[n],
  }).join()),
].join("\n");
const CHANGES = [
  { speaker: "Bo Lund" }, { date: "2024-03-02" }, { reasons: "The fee is five euros a day." },
  { sources: "https://port.example/fees https://port.example/list" }, { rating: "True" },
  { claim: "Trawlers pay half the fees." },
];

await step("the plan shows every change with its old and new value", async () => {
  await drop("boats.csv", boats());
  await ann.press("import.own.yes");
  await answer("sheet", "import");
  await sign("import.publish", 6);
  await ann.sees("import.done", { count: 6 });
  await drop("boats.csv", boats(...CHANGES));
  await ann.sees("import.earlier");
  await lookAt("import-changes");
  const [old, now] = await Promise.all(["del", "ins"].map(async (tag) =>
    (await page.locator(`.plan ${tag}`).allInnerTexts()).join()));
  assert.match(old, /Al Roe[^]*2024[^]*four[^]*fee/);
  assert.match(now, /Bo Lund[^]*2024[^]*five[^]*port.example\/list[^]*fees/);
  assert.doesNotMatch(now, /example\/fees/);
});

await step("a change that waits in the plan reaches the inbox, until it is signed", async () => {
  const waits = () => desk.ledger.run("inbox").includes("boats.csv");
  await drop("boats.csv", boats({ speaker: "" }));
  await ann.sees("website.ask.removed");
  await ann.open("today");
  await ann.sees("inbox.import-waits.removed");
  assert.ok(waits());
  await drop("boats.csv", boats({ speaker: "" }));
  await ann.press("website.ask.removed.import");
  await settled();
  assert.ok(waits());
  await sign("import.publish.one");
  await ann.sees("import.done.one");
  assert.ok(!waits());
});

await browser.close();
await desk.node.stop();
