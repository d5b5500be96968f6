// SPDX-License-Identifier: Apache-2.0
//
// One box publishes any file whole. Without it, the page of a web archive stays,
// also as a source or as the newer copy of one.
import assert from "node:assert/strict";
import fs from "node:fs";

import { until } from "../../driver/index.js";
import { film } from "../../integration/media/films.js";
import { Person } from "./person.js";
import { addPage, create, rate, site, startCheck, startDesk, step } from "./world.js";
import { launch } from "../harness.js";

const GIF = Buffer.from("R0lGODlhAQABAIAAAP8AAAAAACwAAAAAAQABAAACAkQBADs=", "base64");

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const chain = (claim) => harbor.ledger.json("chain", claim);
const fileOf = (name, content) => ({ name, buffer: Buffer.from(content), mimeType: "text/plain" });
let claim;

function archive(url, text) {
  const answer = `HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<p>Logged in as heron<p>${text}`;
  const date = new Date(Date.now() + 60_000).toISOString().replace(/\.\d+/, "");
  return fileOf("a.warc", [
    "WARC/1.1", "WARC-Type: response", `WARC-Target-URI: ${url}`, `WARC-Date: ${date}`,
    "Content-Type: application/http; msgtype=response",
    `Content-Length: ${answer.length}\r\n\r\n${answer}\r\n\r\n`,
  ].join("\r\n"));
}

async function drop(file) {
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(file);
}

await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
await create(ann, harbor, "Ben Ito", 0);
await ann.sees("today.title");

await step("a picture, a video and any other file go out unchanged", async () => {
  const files = [["a.gif", GIF, "picture"], ["a.mp4", film("By Pia"), null], ["a.bin", "\0\x01\x02", null]];
  for (const [name, content, show] of files) {
    await drop(fileOf(name, content));
    await ann.press("edited.share.file");
    await ann.sees("edited.outcome.file");
    await ann.fill({ "quote.claim": `The file ${name} is new.` });
    const [place] = chain(await startCheck(ann)).claim.places;
    assert.deepEqual([place.archived.size, place.archived.derived, place.show], [content.length, null, show]);
  }
});

await step("a thread that goes out whole is quoted by its post", async () => {
  await drop(fileOf("a.json", fs.readFileSync(new URL("../../fuzz/corpus/thread/bluesky.json", import.meta.url))));
  await ann.page.locator(".saved-page > p", { hasText: "never sank" }).click({ position: { x: 9, y: 9 } });
  await ann.press("edited.share.file");
  claim = await startCheck(ann);
  const [place] = chain(claim).claim.places;
  assert.deepEqual([place.state, place.archived.author], ["found", "bob"]);
});

await step("a source from an archive has its quote, and the address that is left", async () => {
  await ann.field("source.file").evaluate((field) => field.closest("details")?.toggleAttribute("open", true));
  await ann.field("source.file").setInputFiles(archive("https://a.example/heron", "It floats."));
  await ann.press("source.refutes");
  await ann.fill({ "picker.find": "It floats", "edited.from": "https://a.example/" });
  await ann.confirm("edited.source");
  await until("the source", () => chain(claim).sources.length === 1);
  const { place } = chain(claim).sources[0];
  assert.deepEqual([place.url, place.archived.size], ["https://a.example/", "It floats.".length]);
});

await step("a member's own file is not published as a newer copy", async () => {
  await ann.open(`judge=${claim}`);
  await addPage(ann, `${site}ferry`, "refutes", "Tickets cost the same");
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "The records say otherwise." });
  await ann.press("publish.open");
  await ann.confirm("publish");
  await drop(archive(`${site}ferry`, "Tickets are free."));
  await ann.sees("edited.archive");
  await ann.open(`claim=${claim}`);
  await ann.press("source.newer.publish");
  await ann.sees("error.newer-original");
  const file = `${harbor.ledger.folder}.assay`;
  harbor.ledger.run("export", "--all", "--captures", "-o", file);
  assert.deepEqual(["It floats.", "heron"].map((words) => fs.readFileSync(file).includes(words)), [true, false]);
});

await browser.close();
await harbor.node.stop();
