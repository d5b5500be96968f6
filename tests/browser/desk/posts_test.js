// SPDX-License-Identifier: Apache-2.0
//
// Threads, chats and speeches at the desk: their marks, and a check that starts
// from a sentence of a post.
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";

import { Person } from "./person.js";
import {
  PAGES, create, rate, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch, newPage, screenshot } from "../harness.js";
import { checkAt } from "../verify/story.js";

const AGE = 'The "new" ferry is 40 years old.';
const BOB = "It never sank, says the café <b>.";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const { page } = ann;
const saved = page.locator(".saved-page");

const pick = (hasText) =>
  saved.locator("> p", { hasText }).click({ position: { x: 9, y: 9 } });
const bodyOf = (claim) => harbor.ledger.json("chain", claim).claim;
const textOf = ({ capture }) => harbor.ledger.run("capture", "--text", capture);

async function drop(name) {
  const url = new URL(`../../fuzz/corpus/thread/${name}`, import.meta.url);
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(fileURLToPath(url));
}

await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
await create(ann, harbor, "Dee Park", 0);
await ann.sees("today.title");

await step("a sentence starts a check with its post", async () => {
  await drop("bluesky.warc");
  await ann.press("edited.share.file");
  await pick(BOB);
  await pick(AGE);
  const claim = await startCheck(ann);
  const { text, speaker, said, places: [place] } = bodyOf(claim);
  assert.deepEqual(
    [text, speaker, said, place.url, place.state, place.archived.author],
    [AGE, "ann", "2026-03-14", "https://sky.example/profile/ann/post/1", "found", "ann"],
  );
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "The records say otherwise." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await page.waitForURL(/#claim=/);
  await ann.open(`quote=${claim}`);
  assert.equal(await saved.locator("mark.here").innerText(), AGE);
  await saved.locator(".margin .here .finding.false").waitFor();
  await pick(BOB);
  assert.equal(await ann.field("quote.speaker").inputValue(), "bob");
  const proof = await fetch(`${harbor.node.url}api/v1/claims/${claim}/proof`);
  assert.ok(proof.ok && !(await proof.text()).includes("never sank"));
  const reader = await newPage(browser);
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${claim}/`), "passed");
  await reader.close();
});

await step("a speech has a rating only on the same words", async () => {
  await takeIn(ann, `Good evening. ${AGE} Who knew?\nThe new ferry is not 40 years old.`);
  await saved.locator(".margin .same .finding.false").waitFor();
  await saved.locator("mark.related").waitFor();
  assert.equal(await saved.locator(".finding").count(), 1);
  await saved.locator("mark.same").click();
  assert.equal(await ann.field("quote.claim").inputValue(), AGE);
});

await step("a selection in a dropped thread ends with its post", async () => {
  await drop("reddit.json");
  await pick("sank twice");
  await page.keyboard.press("Shift+ArrowDown");
  const { speaker, places: [place] } = bodyOf(await startCheck(ann));
  assert.deepEqual(
    [speaker, textOf(place), place.url],
    ["ann", "It sank twice & more.", "https://www.reddit.com/r/port/comments/a1/ferry/"],
  );
});

await step("of a chat, one message goes out, without its sender", async () => {
  await drop("whatsapp.zip");
  await pick(BOB);
  await page.locator("input[value=text]").check();
  const { speaker, said, places: [place] } = bodyOf(await startCheck(ann));
  assert.deepEqual([speaker, said, textOf(place)], [null, "2026-03-14", BOB]);
});

await step("of a post for signed-in readers, only the quote goes out", async () => {
  const [first, rest] = ["The quay is closed.", "I see it from my house."];
  const thread = JSON.stringify({
    uri: "at://did:web:cy.example/app.bsky.feed.post/1",
    author: { handle: "cy.example", labels: [{ val: "!no-unauthenticated" }] },
    record: { text: `${first} ${rest}`, createdAt: "2026-03-14T09:10:00Z" },
  });
  const isTold = () => saved.getByText("only to people who are signed in").waitFor();
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(
    { name: "a.json", mimeType: "application/json", buffer: Buffer.from(thread) });
  await isTold();
  await pick(first);
  await page.locator("input[value=text]").check();
  assert.equal(textOf(bodyOf(await startCheck(ann)).places[0]), first);

  const query = "uri=at://cy.example/app.bsky.feed.post/1&depth=1000&parentHeight=1000";
  PAGES["/profile/cy.example/post/1"] = "<div id=app></div>";
  PAGES[`/xrpc/app.bsky.feed.getPostThread?${query}`] = thread;
  await takeIn(ann, `${site}profile/cy.example/post/1`);
  await isTold();
  await pick(first);
  await screenshot(page, "signed-in");
  const claim = await startCheck(ann);
  const { speaker, places: [place] } = bodyOf(claim);
  assert.deepEqual([speaker, place.state, textOf(place)], ["cy.example", "found", first]);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "The quay is open." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await page.waitForURL(/#claim=/);
  const reader = await newPage(browser);
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${claim}/`), "passed");
  assert.ok(!(await reader.content()).includes(rest));
  await reader.close();
});

await browser.close();
await harbor.node.stop();
