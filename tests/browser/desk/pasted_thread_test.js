// SPDX-License-Identifier: Apache-2.0
//
// A pasted or dropped thread is one thread: its checks share a page, start
// beside the selection, and take nothing from another post.
import assert from "node:assert/strict";
import * as fs from "node:fs";

import { decode } from "../../../web/assets/verify/cbor.js";
import { Person, WIDE } from "./person.js";
import {
  PAGES, create, rate, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { axe, launch, screenshot } from "../harness.js";

const PHONE = { width: 390, height: 664 };
const [LIBRARY, POOL] = ["The library closes in March.", "The pool is unsafe."];
const CHAT = `[28/12/2025, 09:14] Annika Sample: ${LIBRARY} So does the gym.
[28/12/2025, 10:20] Carl Sample: My secret is safe here.
[29/12/2025, 09:15] Bob Sample: ${POOL}`;
const [TRAM, ZOO] = ["The tram runs on coal.", "The zoo has closed for good."];
const TEXT = `${TRAM}\n\n${"I saw it myself.\n\n".repeat(20)}${ZOO}`;
const BRIDGE = "The bridge cost nine million euros.";
const ROLLING = `WEBVTT

00:00:01.000 --> 00:00:02.000
Good evening. The bridge cost

00:00:02.000 --> 00:00:03.000
Good evening. The bridge cost
nine million euros. That is

00:00:03.000 --> 00:00:04.000
nine million euros. That is
far too much.
`;
const SUBRIP = `1
00:00:01,000 --> 00:00:02,000
Good evening. The bridge cost

2
00:00:02,000 --> 00:00:03,000
nine million euros. That is too much.
`;
const DEBATE = `ALDER: Taxes have doubled.\nBIRCH: Wages have tripled.
ALDER: That is wrong.\nBIRCH: It is right.`;

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee", { viewport: PHONE });
const { page } = ann;
const panel = page.locator(".start-here");

const pick = (hasText) => page.locator(".saved-page > p", { hasText })
  .click({ position: { x: 9, y: 9 } });
const bodyOf = (claim) => harbor.ledger.json("chain", claim).claim;
const textOf = ({ capture }) => harbor.ledger.run("capture", "--text", capture);
const read = async (path) => (await fetch(harbor.node.url + path)).text();
const threadOf = async (claim) =>
  /thread\/capture1\w+\//.exec(await read(`claim/${claim}/`))?.[0];
const attribution = () => Promise.all(["quote.speaker", "quote.said", "edited.from"]
  .map((key) => ann.field(key).inputValue()));
const corpus = (name) =>
  fs.readFileSync(new URL(`../../fuzz/corpus/thread/${name}`, import.meta.url));

async function drop(name, content) {
  const file = { name, buffer: Buffer.from(content), mimeType: "text/plain" };
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(file);
}

async function publish() {
  const claim = await startCheck(ann);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "The records say otherwise." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  return claim;
}

/** The panel is on the screen, just below the selection. */
async function isBeside() {
  await panel.locator(".primary:not([aria-disabled])").waitFor();
  const { gap, below } = await panel.evaluate((element) => {
    const [quote] = CSS.highlights.get("quote");
    const { top, bottom } = element.getBoundingClientRect();
    const frame = element.parentElement.getBoundingClientRect();
    return {
      gap: top - quote.getBoundingClientRect().bottom,
      below: Math.min(innerHeight, frame.bottom) - bottom,
    };
  });
  assert.ok(gap >= 0 && gap < 120 && below >= 0, `${gap}, ${below}`);
}

await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
await create(ann, harbor, "Dee Park", 0);
await ann.sees("today.title");

let library, pool;
await step("only the same message has an earlier check's speaker", async () => {
  await takeIn(ann, CHAT);
  await pick(LIBRARY);
  const typed = ["Annika", "2025-12-28", "https://chat.example/1"];
  await ann.fill({ "quote.speaker": typed[0], "edited.from": typed[2] });
  await ann.press("quote.do.form");
  await ann.sees("judge.preview");
  await ann.press("place.another");
  await ann.sees("quote.another");
  assert.deepEqual(await attribution(), ["", "", ""]);
  await pick(LIBRARY);
  assert.deepEqual(await attribution(), typed);
  await pick(POOL);
  assert.deepEqual(await attribution(), ["", "2025-12-29", ""]);
  pool = await publish();
  assert.equal(await threadOf(pool), undefined);
});

await step("a colleague's claim is named before the button", async () => {
  await takeIn(ann, CHAT);
  await pick(LIBRARY);
  await isBeside();
  assert.match(await panel.innerText(), /Ann Lee.* is on it.*Start the check/s);
  await axe(page);
  await screenshot(page, "start-here-390");
  await page.setViewportSize(WIDE);
  await screenshot(page, "start-here-1280");
  await page.setViewportSize(PHONE);
});

await step("a chat's page has only what was published", async () => {
  library = await publish();
  const path = await threadOf(pool);
  assert.equal(await threadOf(library), path);
  const shown = await read(path);
  assert.deepEqual(
    [...shown.matchAll(/<mark[^>]*>([^<]*)/g)].map((match) => match[1]),
    [LIBRARY, POOL],
  );
  assert.doesNotMatch(shown, /Annika|Sample|secret|gym|chat\.example/);
});

await step("the view says how far each check is, and links to the page", async () => {
  await takeIn(ann, CHAT);
  await pick("So does the gym");
  const steps = await page.locator(".margin li b").allInnerTexts();
  assert.deepEqual(steps.map((words) => words.split(" by ")[0]).sort(),
    ["writing", "published", "published"].map((key) => ann.t(`progress.${key}`)));
  await ann.sees("progress.next.writing");
  const link = page.getByRole("link", { name: ann.t("progress.page") });
  assert.ok((await link.getAttribute("href")).endsWith(await threadOf(pool)));
  await axe(page);
  await page.setViewportSize(WIDE);
  await screenshot(page, "thread-work-1280");
  await page.setViewportSize(PHONE);
});

await step("a check can be kept apart from its chat", async () => {
  await ann.open(`quote=${pool}`);
  await pick("My secret");
  await ann.press("edited.linked");
  assert.equal(await threadOf(await publish()), undefined);
  assert.doesNotMatch(await read(await threadOf(pool)), /secret/);
});

await step("the keyboard finds the button beside the selection", async () => {
  await takeIn(ann, TEXT);
  await page.locator(".saved-page").focus();
  for (let i = 0; i < 22; i++) await page.keyboard.press("ArrowDown");
  assert.equal(await ann.field("quote.claim").inputValue(), ZOO);
  await isBeside();
  await screenshot(page, "start-here-keyboard-390");
  await page.keyboard.press("Tab");
  assert.equal(await page.locator(":focus").innerText(), ann.t("quote.do"));
});

await step("checks that send the whole text share one copy", async () => {
  await ann.press("edited.share.text");
  const zoo = await publish();
  await ann.press("place.another");
  await pick(TRAM);
  await ann.press("edited.share.text");
  const tram = await publish();
  const [copy, other] = [zoo, tram].map((id) => bodyOf(id).places[0].capture);
  assert.equal(other, copy);
  const path = await threadOf(zoo);
  assert.match(await read(path), /in their order.*runs on coal.*has closed/s);
  assert.doesNotMatch(await read(path), /myself/);
  harbor.ledger.run("room", "release", copy);
  assert.match(await read(path), /myself/);
});

await step("a sentence of captions is quoted across its cues", async () => {
  for (const [name, text] of [["a.srt", SUBRIP], ["a.vtt", ROLLING]]) {
    await drop(name, text);
    await ann.fill({ "picker.find": "nine million" });
    const { text: claimed, places: [place] } = bodyOf(await startCheck(ann));
    assert.deepEqual([claimed, place.state], [BRIDGE, "found"]);
  }
});

await step("a turn offers its speaker, and a fetched one names its page", async () => {
  PAGES["/debate"] = DEBATE.replace(/^/gm, "<p>");
  await takeIn(ann, `${site}debate`);
  await pick("Taxes");
  await pick("Wages");
  const { speaker, places: [place] } = bodyOf(await startCheck(ann));
  assert.deepEqual([speaker, place.url], ["BIRCH", `${site}debate`]);
  assert.match(textOf(place), /Taxes/);
  await ann.press("place.another");
  await pick("Taxes");
  assert.equal(await ann.field("quote.speaker").inputValue(), "ALDER");
});

await step("a copied forum hands no speaker on, though its posts aren't known", async () => {
  await takeIn(ann, "ann_b 3 hours ago\n\nOwls sleep.\n\nbob_r 2 hours ago\n\nBats sing.");
  await pick("Owls");
  await ann.fill({ "quote.speaker": "ann_b" });
  await startCheck(ann);
  await ann.press("place.another");
  await pick("Bats");
  assert.equal(bodyOf(await startCheck(ann)).speaker, null);
});

await step("the member sees that a post was edited, and signs it", async () => {
  await drop("status.json", JSON.stringify({
    id: "1", uri: "https://social.example/1", url: "https://social.example/1",
    created_at: "2026-03-14T09:00:00Z", edited_at: "2026-03-15T09:00:00Z",
    account: { acct: "ada" }, content: "<p>Moles see well.</p>",
    visibility: "public", in_reply_to_id: null,
  }));
  await pick("Moles");
  await panel.getByText(ann.t("thread.post.edited")).waitFor();
  const sent = page.waitForRequest("**/desk/api/write");
  await startCheck(ann);
  const [[, body]] = (await sent).postDataJSON().records;
  assert.equal(decode(Buffer.from(body, "base64")).get(12).get(4), true);
});

await step("a file that can't be read sends only a note", async () => {
  await drop("chat.zip", corpus("whatsapp.zip").subarray(0, -30));
  await ann.sees("edited.outcome.nothing", { note: ann.t("edited.note.file") });
});

await step("a chat has no box for the whole file", async () => {
  await drop("chat.zip", corpus("whatsapp.zip"));
  await ann.sees("picker.chat");
  assert.ok(await page.getByLabel(ann.t("edited.share.file")).isHidden());
});

await step("one box publishes the whole file", async () => {
  const bytes = "<!doctype html><!-- by ann --><p>Logged in as ann<p>Owls swim.";
  await drop("page.html", bytes);
  await pick("Owls swim");
  await ann.press("edited.share.file");
  await ann.sees("edited.account");
  const [place] = bodyOf(await publish()).places;
  assert.deepEqual([place.state, place.text_quote, place.archived.size], ["found", "Owls swim.", bytes.length]);
});

await step("the box goes once words are blacked out", async () => {
  await drop("notes.txt", "Olaf told me. Bats sing.");
  await pick("Bats sing");
  await ann.press("edited.share.file", "edited.share.file");
  await ann.fill({ "edited.words": "Olaf" });
  await ann.press("edited.hide");
  assert.ok(await page.getByLabel(ann.t("edited.share.file")).isHidden());
});

await step("a saved page warns before all of it goes out", async () => {
  await drop("page.html", "<!doctype html><p>Logged in as ann<p>Cats fly.");
  await pick("Cats fly");
  await ann.press("edited.share.text");
  await ann.sees("edited.account");
});

await step("an archive sends only the selection, and the address that is shown", async () => {
  await drop("thread.warc", corpus("bluesky.warc"));
  await pick("never sank");
  await panel.getByText(ann.t("edited.brief.quote")).waitFor();
  const address = await ann.field("edited.from").inputValue();
  assert.match(address, /\/post\//);
  await panel.getByText(ann.t("edited.brief.from", { from: address })).waitFor();
  const [place] = bodyOf(await publish()).places;
  const { about } = harbor.ledger.json("show", place.capture);
  const whole = about.find(({ relation }) => relation === "edited-from").id;
  assert.deepEqual([textOf(place), place.url], [place.text_quote, address]);
  assert.ok(harbor.ledger.json("show", whole).state.is_waiting);
});

await step("the address of an archive's page goes out only after a click", async () => {
  const url = "https://a.example/members?token=7";
  const answer = "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<p>Moles fly.<p>Ants sleep.";
  const archive = `WARC/1.1\r\nWARC-Type: response\r\nWARC-Date: 2026-03-28T10:00:00Z\r\nWARC-Target-URI: ${url}\r\n` +
    `Content-Type: application/http;msgtype=response\r\nContent-Length: ${answer.length}\r\n\r\n${answer}\r\n\r\n`;
  for (const [words, signed] of [["Moles fly", null], ["Ants sleep", url]]) {
    await drop("page.warc", archive);
    await pick(words);
    if (signed) await ann.press("edited.from.take");
    await ann.look("archived-page");
    assert.equal(bodyOf(await publish()).places[0].url, signed);
  }
});

await step("a short file is no claim until something is selected", async () => {
  await drop("notes.txt", "Off the record, Olga told me. Crabs climb.");
  await ann.sees("edited.outcome.nothing", { note: ann.t("edited.note.text") });
  assert.equal(await ann.field("quote.claim").inputValue(), "");
});

await browser.close();
await harbor.node.stop();
