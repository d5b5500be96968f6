// SPDX-License-Identifier: Apache-2.0
//
// Messages, pictures and files stay in the desk. The test reads what a partner
// has on its disk, and what readers get.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";

import { BAR } from "../../../web/assets/desk/core/blackout.js";
import { until } from "../../driver/index.js";
import { film } from "../../integration/media/films.js";
import { Person } from "./person.js";
import {
  create, rate, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { launch } from "../harness.js";

const PHONE = "+44 7700 900123";
const LINK = "https://health.example/water";
const RUMOUR = "Mia Quill says that banks will close.";
const CHAT = `[08:14] Zebulon ${PHONE}: Forwarded many times.
${RUMOUR}
[08:15] Zebulon ${PHONE}: Ask MIA QUILL, or zeb@mail.example.
${"Tell everybody before this is deleted. ".repeat(5)}
${LINK}`;
// Of a chat, no more than one message goes out.
const NO_CHAT = CHAT.replace(/\[08:(\d+)\](.*?):/g, "At 8.$1$2,");
const PHOTOGRAPHER = "Pia Shutterby";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const inland = await startDesk("Inland Desk", "--peer", harbor.node.peer);
const ann = await Person.arrive(browser, "Ann Lee", { hasTouch: true });
const { page } = ann;

const bytesPath = ({ ledger }, hash) =>
  join(ledger.folder, "captures", hash.slice(0, 2), hash.slice(2));
/** Erased files lie aside for a while, so this looks only at saved ones. */
const keeps = (words) => harbor.ledger.hasWords(words, "captures");
const hashOf = (bytes) => createHash("sha256").update(bytes).digest("hex");
const claimText = () => ann.field("quote.claim").inputValue();
const pressWith = (key, words) =>
  ann.front.getByRole("button", { name: ann.t(key, { words }) }).click();
const pick = (text) =>
  page.locator(".saved-page").getByText(text).click({ position: { x: 9, y: 9 } });

async function hide(words) {
  await ann.fill({ "edited.words": words });
  await ann.press("edited.hide");
}

async function drop(name, buffer) {
  await ann.open("today");
  const file = { name, buffer, mimeType: "application/octet-stream" };
  await ann.field("intake.file").setInputFiles(file);
}

/** Gives the places of a check, with their bytes, as the partner has them. */
async function publish(claim) {
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "The records say otherwise." });
  await ann.press("publish.open");
  await ann.sees("publish.files.copy");
  await ann.confirm("publish");
  const places = await until("the check at the partner", () => {
    inland.ledger.run("sync", harbor.node.peer);
    const chain = inland.ledger.json("chain", claim);
    const all = [...(chain.claim.places ?? []), ...chain.sources.map((s) => s.place)];
    const isHere = ({ archived }) =>
      archived?.sha256 && fs.existsSync(bytesPath(inland, archived.sha256));
    return chain.verdicts[0]?.is_current && all.every(isHere) && all;
  });
  return places.map((place) => {
    const { about, body } = inland.ledger.json("show", place.capture);
    const original = about.find((one) => one.relation === "edited-from").id;
    assert.equal(inland.ledger.json("show", original).body, null);
    assert.ok(harbor.ledger.json("show", original).body.sha256);
    assert.deepEqual([body.author, body.tool], [null, null]);
    const bytes = fs.readFileSync(bytesPath(inland, body.sha256));
    return { ...place, body, bytes };
  });
}

async function staysInside(claim, ...secrets) {
  const paths = [`claim/${claim}/`, `api/v1/claims/${claim}/proof`];
  for (const secret of secrets) {
    assert.ok(harbor.ledger.hasWords(secret) && !inland.ledger.hasWords(secret), secret);
    for (const path of paths) {
      const answer = await fetch(harbor.node.url + path);
      assert.ok(answer.ok && !(await answer.text()).includes(secret), path);
    }
  }
}

/** A JPEG whose EXIF data name its author, and turn it by a right angle. */
async function photo() {
  const plain = Buffer.from(await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(3000, 2000);
    const pen = canvas.getContext("2d");
    pen.fillStyle = "#ccc";
    pen.fillRect(0, 0, 3000, 2000);
    for (let i = 0; i < 200; i++) {
      pen.fillStyle = `hsl(${i * 47} 40% ${30 + ((i * 29) % 70)}%)`;
      pen.fillRect((i * i * 53) % 2900, (i * 397) % 1900, 450, 340);
    }
    pen.fillStyle = "#f00";
    pen.fillRect(0, 0, 300, 300);
    const file = await canvas.convertToBlob({ type: "image/jpeg" });
    return [...new Uint8Array(await file.arrayBuffer())];
  }));
  const tags = "4d4d002a00000008" + "0002" + "011200030000000100060000" +
    "013b00020000000e00000026" + "00000000";
  const exif = Buffer.concat([
    Buffer.from("Exif\0\0"), Buffer.from(tags, "hex"),
    Buffer.from(`${PHOTOGRAPHER}\0`),
  ]);
  const head = Buffer.from([0xff, 0xd8, 0xff, 0xe1, 0, exif.length + 2]);
  return Buffer.concat([head, exif, plain.subarray(2)]);
}

/** The size of a picture, and its colours at points from 0 to 1. */
const inspect = (bytes, points) =>
  page.evaluate(async ([data, all]) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(data)]));
    const { width, height } = image;
    const pen = new OffscreenCanvas(width, height).getContext("2d");
    pen.drawImage(image, 0, 0);
    const colours = all.map(([x, y]) => {
      const [r, g, b] = pen.getImageData(x * width, y * height, 1, 1).data;
      return r + g + b < 12 ? "black" : r > 240 && g + b < 30 ? "red" : "other";
    });
    return { width, height, colours };
  }, [[...bytes], points]);

async function pointAt(x, y) {
  await page.locator("canvas").scrollIntoViewIfNeeded();
  const box = await page.locator("canvas").boundingBox();
  return { x: box.x + x * box.width, y: box.y + y * box.height };
}

async function dragMouse(from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y);
  await page.mouse.up();
}

async function dragFinger(from, to) {
  const tools = await page.context().newCDPSession(page);
  const steps = { touchStart: [from], touchMove: [to], touchEnd: [] };
  for (const [type, touchPoints] of Object.entries(steps)) {
    await tools.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
}

await step("a desk has a partner", async () => {
  await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  inland.ledger.run("sync", harbor.node.peer);
  inland.ledger.run("trust", "add", harbor.ledger.json("team", "show", harbor.name).id);
});

await step("only the quoted words of a message go out", async () => {
  await takeIn(ann, CHAT);
  await pick(RUMOUR);
  assert.equal(await claimText(), RUMOUR);
  await hide("Quil");
  await ann.sees("edited.words.absent");
  await ann.press("quote.do");
  await ann.sees("error.words-left");
  await hide("mia quill");
  await page.reload();
  const quote = `${BAR} says that banks will close.`;
  assert.equal(await claimText(), quote);
  const claim = await startCheck(ann);
  const [place] = await publish(claim);
  assert.deepEqual(
    [`${place.bytes}`, place.state, place.url, place.body.url, place.body.title],
    [quote, "found", null, null, null],
  );
  await staysInside(claim, "900123", "Zebulon", "Mia Quill", LINK);
  assert.match(await (await fetch(`${harbor.node.url}claim/${claim}/`)).text(), /an edited copy/);
  await ann.press("saved.copy", "saved.original.open");
  await page.locator("dialog").last().getByText(LINK).waitFor();
});

await step("other forms of a blacked-out name are pointed out", async () => {
  await takeIn(ann, "Frau Großkopf lügt, sagt GROSSKOPF zu #FindGrosskopf.");
  await pick("Frau");
  await hide("Großkopf");
  await ann.sees("edited.forms");
  await ann.fill({ "edited.from": "https://social.example/gro%C3%9Fkopf77" });
  await ann.look("private-forms");
  await pressWith("edited.hide.words", "FindGrosskopf");
  await pressWith("edited.hide.words", "gro%C3%9Fkopf77");
  assert.equal(await claimText(), `Frau ${BAR} lügt, sagt ${BAR} zu #${BAR}.`);
  const [place] = await publish(await startCheck(ann));
  assert.deepEqual([place.body.url, place.body.title], [null, `https://social.example/${BAR}`]);
});

await step("a whole text goes out without what is blacked out", async () => {
  await takeIn(ann, NO_CHAT);
  await pick("Forwarded many times");
  await ann.sees("edited.contacts.one");
  await ann.fill({ "quote.claim": `Zebulon ${PHONE} forwards a lot.` });
  await ann.press("edited.share.text");
  await ann.sees("edited.contacts", { count: 2 });
  await hide("Forwarded");
  await ann.look("private-text");
  await pressWith("edited.unhide", "Forwarded");
  await ann.press("edited.hide.all");
  await hide("Mia Quill");
  await page.locator(".outgoing").dblclick({ position: { x: 100, y: 24 } });
  await until("the selection", () => ann.field("edited.words").inputValue());
  await ann.press("edited.hide");
  await ann.fill({
    "edited.from": "The chat of Zebulon", "quote.speaker": "Zebulon’s mother",
  });
  assert.equal(await claimText(), `${BAR} ${BAR} forwards a lot.`);
  const shown = await page.locator(".outgoing").textContent();
  const claim = await startCheck(ann);
  const [place] = await publish(claim);
  assert.deepEqual(
    [`${place.bytes}`, place.state, place.url, place.body.title],
    [shown, "found", null, `The chat of ${BAR}`],
  );
  assert.ok(shown.includes("Forwarded many") && shown.endsWith(LINK));
  await staysInside(claim, "900123", "Zebulon", "MIA QUILL", "zeb@");
});

await step("a reworded short message, and a source's file, stay", async () => {
  await takeIn(ann, "Tilly Vane saw a wolf. Call 07700 900456.");
  await pressWith("edited.hide.words", "07700 900456");
  assert.equal(await claimText(), `Tilly Vane saw a wolf. Call ${BAR}.`);
  await ann.fill({ "quote.claim": "A child saw a wolf." });
  const claim = await startCheck(ann);
  async function offer(text) {
    const buffer = Buffer.from(`From: Odo Ranger\r\nSubject: Wolf\r\n\r\n${text}`);
    const file = { name: "ranger.eml", mimeType: "message/rfc822", buffer };
    await ann.field("source.file").setInputFiles(file);
    await ann.press("source.refutes");
    await pick(text);
  }
  await ann.press("source.more");
  await offer("The wrong mail.");
  await ann.press("dialog.cancel");
  await until("the erasure", () => !keeps("The wrong mail."));
  await page.locator(".busy:not(:empty)").waitFor({ state: "detached" });
  await offer("It was a dog.");
  await ann.fill({ "edited.from": "https://park.example/wolf" });
  await ann.look("private-source");
  await ann.confirm("edited.source");
  await ann.reads("park.example/wolf");
  const [said, source] = await publish(claim);
  assert.equal(`${said.bytes}`, ann.t("edited.note.text"));
  assert.deepEqual(
    [`${source.bytes}`, source.url],
    ["It was a dog.", "https://park.example/wolf"],
  );
  await staysInside(claim, "Tilly", "900456", "Odo Ranger");
});

await step("a picture goes out upright, blacked out and bare", async () => {
  const original = await photo();
  await drop("pia.jpg", original);
  await dragMouse(await pointAt(0.3, 0.3), await pointAt(0.1, 0.1));
  await dragFinger(await pointAt(0.1, 0.75), await pointAt(0.4, 0.85));
  // A swipe scrolls, and leaves the middle as it is.
  await dragFinger(await pointAt(0.48, 0.7), await pointAt(0.42, 0.3));
  await ann.control("edited.area.add").press("Enter");
  await page.keyboard.press("Delete");
  await ann.control("edited.area.add").press("Enter");
  for (let i = 0; i < 10; i++) await page.keyboard.press("ArrowRight");
  for (let i = 0; i < 10; i++) await page.keyboard.press("Shift+ArrowDown");
  await ann.fill({ "quote.claim": "The town hall is on fire." });
  await ann.look("private-picture");
  const claim = await startCheck(ann);
  const [{ bytes, body }] = await publish(claim);
  const points = [[0.2, 0.2], [0.2, 0.8], [0.67, 0.62], [0.45, 0.5], [0.97, 0.02]];
  assert.deepEqual(await inspect(bytes, points), {
    width: 1632,
    height: 2449,
    colours: ["black", "black", "black", "other", "red"],
  });
  assert.deepEqual([body.media_type, body.title, body.derived], ["image/jpeg", null, null]);
  assert.ok(!bytes.includes("Exif"));
  assert.ok(!fs.existsSync(bytesPath(inland, hashOf(original))));
  await staysInside(claim, PHOTOGRAPHER);
});

await step("a picture that stayed in the desk is known again", async () => {
  await drop("pia.jpg", await photo());
  await ann.press("edited.share.nothing");
  await ann.fill({ "quote.claim": "The school is on fire." });
  await startCheck(ann);
  await drop("again.jpg", await photo());
  await ann.sees("similar.seen");
  await ann.reads("The town hall is on fire.");
  await ann.reads("The school is on fire.");
});

await step("a video goes out only if its author says so", async () => {
  await drop("a.mp4", film("Filmed by Kept"));
  await ann.sees("edited.recording");
  await ann.fill({ "quote.claim": "The dam broke." });
  await ann.look("private-file");
  const claim = await startCheck(ann);
  await publish(claim);
  await staysInside(claim, "Filmed by Kept");

  await drop("b.mp4", film("Filmed by Shared"));
  await ann.press("edited.share.recording");
  await ann.fill({ "quote.claim": "The dam held." });
  const held = await startCheck(ann);
  const [{ body }] = await publish(held);
  assert.deepEqual([body.media_type, body.derived], ["video/mp4", "converted"]);
  await staysInside(held, "Filmed by Shared");
});

await step("a second attempt erases the copy of the first", async () => {
  await takeIn(ann, "Uma Reed is ill. Nobody knows.");
  await pick("Uma Reed");
  await ann.fill({ "quote.claim": "x".repeat(20_000) });
  await ann.press("quote.do");
  await ann.sees("error.too-long");
  const first = bytesPath(harbor, hashOf("Uma Reed is ill."));
  assert.ok(fs.existsSync(first));
  await hide("Uma Reed");
  await ann.fill({ "quote.claim": "A pupil is ill." });
  await startCheck(ann);
  await until("the erasure", () => !fs.existsSync(first));
});

await step("discarding erases the original", async () => {
  await takeIn(ann, "Pasted by mistake.");
  await ann.sees("edited.stays");
  assert.ok(keeps("Pasted by mistake."));
  await ann.press("edited.share.nothing");
  assert.equal(await claimText(), "");
  await ann.press("quote.discard");
  await until("the erasure", () => !keeps("Pasted by mistake."));
});

await step("a click in a PDF takes the sentence, and its page", async () => {
  const first = "Nine in ten households in the district drink water";
  const sentence = `${first} that contains unsafe levels of lead.`;
  const printer = await browser.newPage();
  await printer.setContent(`<h1>Water</h1><p style="break-before: page">${first}
    <p style="break-before: page">${sentence.slice(first.length)} We tested.`);
  await drop("report.pdf", await printer.pdf());
  await printer.close();
  await page.locator(".saved-page p").last().click({ position: { x: 30, y: 45 } });
  assert.equal(await claimText(), sentence);
  const marks = page.locator(".saved-page [data-page]");
  const mark = await marks.last().getAttribute("data-page");
  assert.equal(mark, ann.t("picker.page", { number: 3 }));
  const { claim } = harbor.ledger.json("chain", await startCheck(ann));
  assert.deepEqual([claim.places[0].page, claim.places[0].state], [2, "found"]);
});

await browser.close();
await harbor.node.stop();
await inland.node.stop();
