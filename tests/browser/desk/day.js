// SPDX-License-Identifier: Apache-2.0
//
// The rest of a day: crashes, files, a set hour, and work beside another desk.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";

import { Clock, scratch, startNode, until } from "../../driver/index.js";
import {
  SENTENCE, addPage, current, rate, reasonsOf, site, startCheck, step, takeIn,
} from "./world.js";

const MARKUP = "<img src=x onerror=alert(1)></script> الجسر آمن تمامًا";

export async function surviving({ harbor, inland, ann, ben }) {
  let claim;
  await step("a colleague who types the claim sees who is on it", async () => {
    await takeIn(ann, `The bridge is safe. ${MARKUP}`);
    claim = await startCheck(ann);
    await ben.open("today");
    await ben.fill({ intake: "the bridge is safe" });
    const found = ben.page.locator(".similar li", { hasText: MARKUP });
    await found.getByText(ben.t("on-it", { name: ann.name })).waitFor();
    assert.equal(await ben.page.locator("img").count(), 0);
  });

  await step("typing survives a stopped node and a closed page", async () => {
    await harbor.node.stop();
    await rate(ann, "unproven");
    await ann.fill({ "judge.reasons": "No inspection is on file." });
    await ann.press("judge.send");
    await ann.page.locator("form").getByText(ann.t("error.offline")).waitFor();
    await ann.page.goto("about:blank");
    harbor.node = await startNode(harbor.ledger, {
      port: harbor.node.port,
      args: [...harbor.args, "--peer", inland.node.peer],
    });
    await ann.page.goto(`${harbor.url}#judge=${claim}`);
    assert.equal(await reasonsOf(ann), "No inspection is on file.");
    await ann.sees("draft.shared");
  });

  await step("a colleague finishes the shared draft", async () => {
    // An open form would keep her reasons as an edit of Ben's verdict.
    await ann.open("today");
    await ben.open(`judge=${claim}`);
    await ben.press("asked.edit");
    await ben.fill({ "asked.who": "Bridges Ltd" });
    await ben.confirm("asked.edit");
    await ben.press("asked.use", "judge.send");
    await ben.sees("check.waiting");
    await ann.open(`claim=${claim}`);
    await ann.reads(/No inspection is on file\..*Bridges Ltd/);
  });

  await step("an hour is set in local time, and cancelled", async () => {
    await ann.press("approve.last", "publish.time.later");
    await ann.fill({ "publish.hour": "2001-01-01T12:00" });
    await ann.press("publish.do");
    await ann.sees("error.past");
    await ann.fill({ "publish.hour": "2099-01-01T12:00" });
    await ann.look("hour");
    await ann.confirm("publish");
    const [waiting] = harbor.ledger.json("list", "waiting").records;
    assert.equal(waiting.publish_at, "2099-01-01T11:00:00Z");
    await ann.press("unschedule");
    await ann.confirm("unschedule");
    await ann.press("approve.last", "publish.time.now");
    await ann.confirm("publish");
    assert.equal(current(harbor, claim)[0].rating, "unproven");
  });
  return claim;
}

export async function withdrawing({ harbor, ann }, claim) {
  await step("a claim's text can't end the markup's script", async () => {
    await ann.press("share");
    const markup = await ann.field("share.markup").inputValue();
    assert.equal(markup.match(/</g).length, 2);
    await ann.press("dialog.close");
  });

  await step("a verdict is put under review, then withdrawn", async () => {
    await ann.press("doubt.open");
    await ann.fill({ "doubt.field": "A report has turned up." });
    await ann.look("review");
    await ann.confirm("doubt");
    assert.ok(current(harbor, claim)[0].record.state.review);
    await ann.press("verdict.remove");
    await ann.fill({ "withdraw.reason": "We mixed up two bridges." });
    await ann.look("withdraw");
    await ann.confirm("withdraw");
    assert.deepEqual(current(harbor, claim), []);
  });
}

/** A web archive with one answer for each sentence. */
function webArchive(...sentences) {
  const records = sentences.map((sentence, index) => {
    const answer =
      "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n" +
      `<!doctype html><title>Page ${index}</title><p>${sentence}`;
    return [
      "WARC/1.1",
      "WARC-Type: response",
      `WARC-Target-URI: https://news.example/${index}`,
      "WARC-Date: 2025-01-01T00:00:00Z",
      "Content-Type: application/http; msgtype=response",
      `Content-Length: ${answer.length}\r\n\r\n${answer}\r\n\r\n`,
    ].join("\r\n");
  });
  fs.writeFileSync(join(scratch, "pages.warc"), records.join(""));
  return join(scratch, "pages.warc");
}

export async function takingIn({ inland, ida }) {
  const placeOf = (claim) => inland.ledger.json("chain", claim).claim.places[0];

  await step("a page that can't be saved can still be checked", async () => {
    await takeIn(ida, `${site}gone`);
    await ida.sees("error.capture-failed");
    await ida.look("unsaved");
    await ida.press("intake.unsaved");
    await ida.fill({ "quote.claim": "Buses are free on Sundays." });
    assert.equal(placeOf(await startCheck(ida)).url, `${site}gone`);
  });

  async function dropPicture() {
    await ida.open("today");
    const dataTransfer = await ida.page.evaluateHandle(async () => {
      const canvas = new OffscreenCanvas(400, 250);
      const pen = canvas.getContext("2d");
      for (let i = 0; i < 200; i++) {
        pen.fillStyle = `hsl(${i * 47} 40% ${(i * 29) % 100}%)`;
        pen.fillRect((i * i * 7) % 390, (i * 53) % 240, 60, 45);
      }
      const transfer = new DataTransfer();
      transfer.items.add(new File([await canvas.convertToBlob()], "a.png"));
      return transfer;
    });
    await ida.field("intake").dispatchEvent("drop", { dataTransfer });
  }

  await step("a dropped picture is saved, and known again", async () => {
    await dropPicture();
    await ida.page.locator("canvas").waitFor();
    await ida.fill({ "quote.claim": "The picture shows the town hall." });
    const { archived } = placeOf(await startCheck(ida));
    assert.equal(archived.media_type, "image/png");
    await dropPicture();
    await ida.sees("similar.seen");
    await ida.look("picture");
    await ida.press("quote.discard");
    await ida.sees("today.title");
  });

  await step("a selection in an archive's page outlasts a reload", async () => {
    await ida.open("today");
    const archive = webArchive("Rents fell.", "Taxes rose.<p>Taxes fell.");
    await ida.field("intake.file").setInputFiles(archive);
    await ida.field("quote.page").selectOption({ index: 1 });
    const position = { x: 10, y: 12 };
    await ida.page.getByText("Taxes fell.").dblclick({ position });
    await ida.press("edited.share.file");
    await ida.page.reload();
    const place = placeOf(await startCheck(ida));
    assert.deepEqual([place.state, place.text_quote], ["found", "Taxes"]);
    assert.match(place.text_suffix, /^ f/);
  });

  await step("a long post is searched beyond what is shown", async () => {
    await takeIn(ida, `${"Nothing happened. ".repeat(8000)}A dam broke. End.`);
    await ida.fill({ "picker.find": "dam" });
    assert.equal(placeOf(await startCheck(ida)).text_quote, "A dam broke.");
  });
}

export async function besideOthers({ harbor, inland, ann, ida, claim }) {
  await step("a desk words its own ratings", async () => {
    await ida.open("settings");
    await ida.press("settings.operator");
    await ida.look("settings");
    await ida.press("own-words");
    await ida.fill({ "rating.false": "Tall tale", "root.code": inland.codes[0] });
    await ida.look("own-words");
    await ida.confirm("own-words");
    await ida.press("profile");
    await ida.fill({ "profile.contact": "Box 7", "root.code": inland.codes[0] });
    await ida.look("profile");
    await ida.confirm("profile");
    await ida.reads("Box 7");
  });

  await step("a whole check is done with the keyboard", async () => {
    const { keyboard } = ida.page;
    async function keys(line, next) {
      for (const key of line.split(" ")) await keyboard.press(key);
      if (next) await ida.sees(next);
    }
    await keys("t", "today.title");
    await keyboard.insertText(`${site}ferry`);
    await keys("Enter", "quote.select");
    // Only a node that can run a browser offers this button.
    if (await ida.control("saved.browser").count()) await keys("Tab");
    await keys("Tab Tab ArrowDown ArrowDown ArrowDown ArrowDown");
    assert.equal(await ida.field("quote.claim").inputValue(), SENTENCE);
    await keys("Tab Tab Control+Enter", "judge.preview");
    await keyboard.insertText(`${site}timetable`);
    await keys("Enter", "error.stance");
    await keys("Tab Tab Tab Enter", "passage.text");
    await keys("Tab ArrowDown ArrowDown Control+Enter");
    await ida.reads("Winter timetable");
    await ida.reads("The crossing takes 35 minutes.");
    await keys("?", "shortcuts.off");
    await ida.look("shortcuts");
    await keys("Escape 6 w");
    await keyboard.insertText("We timed it: 35 minutes.");
    await keys("Control+Enter", "publish");
    await keys("Enter", "share");
    await ida.reads("Tall tale");
  });

  await step("a duplicate is joined, and a reader is heard", async () => {
    const reader = await ann.page.context().newPage();
    await reader.goto(`${harbor.node.url}claim/${claim}/report/`);
    await reader.locator("textarea").fill("The express ends in March.");
    await reader.locator("[method=post] button").click();
    await reader.locator("textarea").waitFor({ state: "detached" });
    await reader.close();
    await ann.open("partners");
    await ann.sees("match.same-as");
    await ann.look("matches");
    await ann.press("match.same-as");
    await ann.reads("We timed it: 35 minutes.");
    await until("the link", () => inland.ledger.json("chain", claim).joined[0]);
    await ann.open("today");
    await ann.reads("The express ends in March.");
    await ann.press("reader.close.do");
    await ann.confirm("reader.close");
    await ann.control("reader.close.do").waitFor({ state: "detached" });
    await ann.open(`claim=${claim}`);
    await ann.sees("linked.undo");
    assert.equal(await ann.page.textContent("h1 .finding"), ann.t("rating.misleading"));
    await ann.reads("We timed it: 35 minutes.");
    await ann.look("joined");
  });
}

export async function planning({ harbor, inland, ann, ben, ida }) {
  const clock = new Clock();
  await inland.node.stop();
  inland.node = await startNode(inland.ledger, {
    port: inland.node.port,
    args: [...harbor.args, "--peer", harbor.node.peer],
    env: clock.env,
  });
  async function write(who, text) {
    await takeIn(who, text);
    const claim = await startCheck(who);
    await rate(who, "true");
    await who.fill({ "judge.reasons": "We counted them." });
    return claim;
  }
  async function setHour(hour) {
    await ida.press("publish.open", "publish.time.later");
    await ida.fill({ "publish.hour": hour });
    await ida.confirm("publish");
  }

  await step("a source that comes behind the dialog stops it", async () => {
    const claim = await write(ann, "The park has 90 oaks.");
    await ann.press("judge.send", "approve.revise");
    await ben.open(`claim=${claim}`);
    await ben.press("approve.last");
    await addPage(ann, `${site}express`, "supports");
    await ann.reads("The morning express");
    for (let i = 0; i < 2; i++) await ben.page.waitForResponse(/version/);
    await ben.press("publish.do");
    await ben.sees("error.changed");
    await ben.press("dialog.cancel");
    await ben.control("saved.copy", ben.page.getByRole("article")).click();
    await ben.reads("Book early.");
    await ben.look("saved");
  });

  let claim;
  await step("a cancelled hour gives the author her text back", async () => {
    claim = await write(ida, "The zoo has 12 otters.");
    await setHour("2099-01-01T12:00");
    await ida.sees("unschedule");
    await ida.reads("We counted them.");
    await ida.look("planned");
    await ida.press("unschedule");
    await ida.confirm("unschedule");
    await ida.press("approve.revise");
    assert.equal(await reasonsOf(ida), "We counted them.");
  });

  await step("the node publishes at the hour, while she works on", async () => {
    const soon = new Date(Date.now() + 600_000);
    const local = soon.toLocaleString("sv", { timeZone: "Europe/Berlin" });
    await setHour(local.slice(0, 16).replace(" ", "T"));
    await ida.sees("unschedule");
    await takeIn(ida, "The pool is heated.");
    await startCheck(ida);
    await ida.open(`claim=${claim}`);
    clock.advance(600);
    await ida.control("share").waitFor();
    assert.equal(current(inland, claim).length, 1);
  });
}
