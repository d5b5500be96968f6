// SPDX-License-Identifier: Apache-2.0
//
// Phone numbers and mail addresses in pictures: the author and the editor are
// warned, and either can black them out.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  acceptInvitation, compareCodes, create, rate, startCheck, startDesk, step,
} from "./world.js";
import { launch, screenshot } from "../harness.js";

const PHONE = "07700 900123";
const MAIL = "tilda@post.example";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const viewport = { width: 390, height: 800 };
const ben = await Person.arrive(browser, "Ben Ito", { lang: "de", viewport });
let claim;

async function look(who, name) {
  await who.look(name);
  await screenshot(who.page, `picture-contacts-${name}`);
}

async function pictureWith(...texts) {
  const bytes = await ann.page.evaluate(async (lines) => {
    const canvas = new OffscreenCanvas(800, 300);
    const pen = canvas.getContext("2d");
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, 800, 300);
    Object.assign(pen, { fillStyle: "#000", font: "32px sans-serif" });
    lines.forEach((line, i) => pen.fillText(line, 40, 80 + 60 * i));
    const file = await canvas.convertToBlob();
    return [...new Uint8Array(await file.arrayBuffer())];
  }, texts);
  return { name: "a.png", mimeType: "image/png", buffer: Buffer.from(bytes) };
}

async function drop(who, text, ...more) {
  await who.open("today");
  await who.field("intake.file").setInputFiles(await pictureWith(text, ...more));
  await who.sees("read.tick");
  await who.fill({ "quote.claim": text });
}

async function judge(who) {
  await rate(who, "false");
  await who.fill({ "judge.reasons": "The council says otherwise." });
}

async function cover(who) {
  await who.press("cover.do");
  await who.sees("blackout.confirm");
  await who.confirm("blackout.confirm");
}

const warning = (who, words = "") => who.front.locator(".contacts", { hasText: words });

/** The text of each picture that is public, as the command line reads it. */
const publicTexts = () =>
  harbor.ledger.json("list", "captures").records
    .filter(({ state, body }) => !state.is_waiting && body?.media_type === "image/png")
    .map(({ id }) => harbor.ledger.json("similar", id).picture.text);

await step("a desk has an editor and a checker", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, ben.name);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.press("admit.role.checker");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("admit");
  await ben.sees("today.title");
});

await step("the author is warned while the picture would leave the desk", async () => {
  await drop(ben, "Parking will cost money.", `Ring Tilda on ${PHONE}`, `or write to ${MAIL} today`);
  await ben.sees("edited.contacts", { count: 2 });
  await look(ben, "author");
  await ben.press("showing.none");
  await ben.sees("edited.contacts", { count: 2 });
  await ben.press("showing.picture", "edited.share.nothing");
  assert.equal(await warning(ben).count(), 0);
  await ben.press("edited.share.picture");
  await ben.front.getByText(ben.t("edited.hide.words", { words: MAIL })).click();
  await ben.sees("edited.contacts.one");
  claim = await startCheck(ben);
  await warning(ben, PHONE).waitFor();
  assert.equal(await warning(ben, MAIL).count(), 0);
  await look(ben, "form");
});

await step("so is the author of a source", async () => {
  await ben.press("source.more");
  await ben.field("source.file").setInputFiles(await pictureWith("Parking stays free.", `Questions to ${MAIL} please`));
  await ben.press("source.refutes");
  await ben.sees("edited.contacts.one");
  await ben.confirm("edited.source");
  await warning(ben, MAIL).waitFor();
  await judge(ben);
  await ben.press("judge.send");
  await ben.sees("check.waiting");
});

await step("the editor sees both pictures, and is warned once of each", async () => {
  await ann.open(`claim=${claim}`);
  await warning(ann, MAIL).waitFor();
  await ann.page.waitForFunction(() =>
    [...document.querySelectorAll("article img")].filter((it) => it.naturalWidth).length === 2);
  await look(ann, "review");
  await ann.press("approve.last");
  await ann.sees("publish.files");
  assert.equal(await warning(ann).count(), 2);
  assert.equal(await ann.front.getByText(PHONE).count(), 1);
  await look(ann, "publish");
});

await step("the editor blacks both out, and neither goes out", async () => {
  await ann.control("cover.open", warning(ann, PHONE)).click();
  await ann.sees("cover.text");
  await look(ann, "cover");
  await ann.press("edited.area.undo", "cover.do");
  await ann.sees("error.no-area");
  await ann.front.getByText(ann.t("edited.hide.words", { words: PHONE })).click();
  await cover(ann);
  await warning(ann, PHONE).waitFor({ state: "detached" });
  await ann.control("cover.open", warning(ann, MAIL)).click();
  await ann.sees("cover.text");
  await cover(ann);
  await warning(ann).waitFor({ state: "detached" });
  await ann.page.locator(".step-bar .primary").click();
  await ann.sees("publish.files");
  assert.equal(await warning(ann).count(), 0);
  await ann.confirm("publish");
  const texts = publicTexts();
  assert.equal(texts.length, 2);
  assert.match(texts.join(), /Ring Tilda/);
  assert.doesNotMatch(texts.join(), /900123|post\.example/);
  const page = await (await fetch(await ann.control("check.page").getAttribute("href"))).text();
  assert.equal(new Set(page.match(/(?<=<img [^>]*src=.)[^'"]+/g)).size, 2);
});

await step("a number that was published is covered in one act", async () => {
  await drop(ann, "The pool will close.", "Ring Otto on 07700 900456");
  claim = await startCheck(ann);
  await judge(ann);
  await ann.press("publish.open");
  await ann.sees("publish.files");
  await warning(ann, "900456").waitFor();
  await ann.confirm("publish");
  await ann.press("check.correct", "cover.open");
  await ann.sees("cover.text");
  await cover(ann);
  assert.match(publicTexts().join(), /Ring Otto/);
  assert.doesNotMatch(publicTexts().join(), /900456/);
});

await step("other desks get a picture that is not shown, so it is warned of", async () => {
  await drop(ann, "The zoo will close.", "Ring Ida on 07700 900789");
  await ann.press("showing.none");
  claim = await startCheck(ann);
  await warning(ann, "900789").waitFor();
  await judge(ann);
  // Commands print the warnings of the same effect.
  const effect = ann.page.waitForResponse(async (response) =>
    /"sort": ?"phone"[^}]*900789/.test(await response.text().catch(String)));
  await ann.press("publish.open");
  await effect;
  await ann.sees("publish.files");
  await ann.control("cover.open", warning(ann, "900789")).click();
  await ann.sees("cover.text");
  // Later, that write would come between the black-out's plan and its signature.
  assert.ok(await ann.page.getByText(ann.t("draft.local")).count() === 0);
  await cover(ann);
  await warning(ann).waitFor({ state: "detached" });
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.match(publicTexts().join(), /Ring Ida/);
  assert.doesNotMatch(publicTexts().join(), /900789/);
  const page = await (await fetch(await ann.control("check.page").getAttribute("href"))).text();
  assert.doesNotMatch(page, /<img /);
});

await step("a picture that was not read is not called clean", async () => {
  await ben.page.route(/api\/pictured/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...await response.json(), words: null } });
  });
  await ben.open("today");
  await ben.field("intake.file").setInputFiles(await pictureWith(`Ring ${PHONE}`));
  await ben.sees("read.none");
  await ben.fill({ "quote.claim": "The tram is free." });
  await startCheck(ben);
  await ben.sees("picture.unread", { name: ben.t("saved.title.image") });
});

await browser.close();
await harbor.node.stop();
