// SPDX-License-Identifier: Apache-2.0
//
// By the pages alone, a desk checks a meme, a video, an Arabic PDF and a speech,
// and a partner's readers see all of it. With --large, the video has 500 MB.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";

import { scratch, until } from "../../driver/index.js";
import { IS_FULL, Person, WIDE } from "./person.js";
import {
  create, rate, site, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { chromiumPath } from "../chromium.js";
import { checkAt } from "../verify/story.js";

const ARABIC = "أعلنت الوزارة أن عدد المدارس الجديدة ارتفع هذا العام في جميع المحافظات.";
const SPEECH = ["Crime has halved.", "Dr. Roe saw the U.S. Navy build 900 homes.", "Taxes never rose."];
const PARAGRAPH = `${"The timetable and the harbour master both say otherwise. ".repeat(11)}\n\n`;
const SCRIPT = "<img src=x onerror=alert(1)>";

// What Google Docs and Word put on the clipboard.
const PASTED = `<b style="font-weight:normal"><p><span>See the </span><a
  href="https://www.google.com/url?q=https://port.example/log_(2025)&amp;sa=D"><span>port’s
  log</span></a><span style="font-weight:700">, all of it</span><span>: 2*3.</span></p></b>
  <p style="mso-list:l0 level1 lfo1"><span style="mso-list:Ignore">1.</span>First</p>
  <p style="mso-list:l0 level1 lfo1"><span style="mso-list:Ignore">2.</span>Second</p>
  <p>10<sup>6</sup> m<span style="vertical-align:super">2</span><s>or none</s>.</p>
  <table><tr><th>Year</th><th>Cases</th></tr><tr><td><p>2024</p></td><td>7</td></tr></table>`;

const at = (name) => join(scratch, name);
const ffmpeg = (source, name, ...more) => {
  execFileSync("ffmpeg", ["-v", "error", "-f", "lavfi", "-i", source, ...more, at(name)]);
  return at(name);
};

/** Red for four seconds, then blue. */
function makeVideo() {
  const colours = "color=red:640x360:d=4:r=5[a];color=blue:640x360:d=4:r=5[b];[a][b]concat";
  const file = ffmpeg(colours, "flood.mp4", "-c:v", "libvpx-vp9", "-pix_fmt", "yuv420p");
  if (process.argv.includes("--large")) {
    const padding = Buffer.alloc(500e6);
    padding.writeUInt32BE(padding.length);
    padding.write("free", 4);
    fs.appendFileSync(file, padding);
  }
  return file;
}

function makePdf() {
  fs.writeFileSync(at("report.html"), `<!doctype html><meta charset=utf-8>
    <body dir=rtl><h1 style="break-after:page">تقرير سنوي</h1>
    <p style="width:16em">${ARABIC} وهذه جملة أخرى.`);
  execFileSync(chromiumPath, [
    ...["--headless", "--no-sandbox", "--no-pdf-header-footer"],
    "--host-resolver-rules=MAP * ~NOTFOUND",
    ...[`--user-data-dir=${at("printer")}`, `--print-to-pdf=${at("report.pdf")}`],
    at("report.html"),
  ], { stdio: "ignore" });
  return at("report.pdf");
}

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const inland = await startDesk("Inland Desk", "--peer", harbor.node.peer);
const ann = await Person.arrive(browser, "Ann Lee");
const reader = await newPage(browser);
const { page } = ann;

async function drop(file) {
  await ann.open("today");
  await ann.field("intake.file").setInputFiles(file);
}

const pick = (text) =>
  page.locator(".saved-page").getByText(text).first().click();

async function publish(reasons, rating = "false") {
  await rate(ann, rating);
  if (reasons) await ann.fill({ "judge.reasons": reasons });
  await ann.press("publish.open");
  for (const image of await ann.shownPage.locator("main img").all()) {
    await until("the preview's picture", () => image.evaluate((it) => it.naturalWidth));
  }
  await ann.look(`preview-${(publish.count = (publish.count ?? 0) + 1)}`);
  await ann.confirm("publish");
  await ann.sees("share");
  return page.url().split("=")[1];
}

/** Opens a check at the partner, once it has the words and all files. */
async function read(claim, words, name) {
  const url = `${inland.node.url}claim/${claim}/`;
  await until(`"${words}" and all files at the partner`, async () => {
    const text = await (await fetch(url)).text();
    const lacks = ["shown.absent", "quote.unchecked"].some((key) => text.includes(ann.t(key)));
    return text.includes(words) && !lacks;
  }, 300_000);
  const outcome = await checkAt(reader, url);
  await reader.evaluate(() => Promise.all([...document.images].map((image) =>
    Object.assign(image, { loading: "eager" }).decode())));
  for (const width of IS_FULL ? [390, WIDE.width] : [390]) {
    await reader.setViewportSize({ width, height: 900 });
    await screenshot(reader, `evidence-${name}-${width}`);
    await axe(reader);
    await fits(reader);
  }
  const problems = await reader.locator(".check-result :is(.gap, .failure)").allInnerTexts();
  return { outcome, problems };
}

/** The colours of a picture at points from 0 to 1, and its size. */
const inspect = (address, ...points) => reader.evaluate(async ([src, all]) => {
  const image = await createImageBitmap(await (await fetch(src)).blob());
  const { width, height } = image;
  const pen = new OffscreenCanvas(width, height).getContext("2d");
  pen.drawImage(image, 0, 0);
  const colours = all.map(([x, y]) =>
    [...pen.getImageData(x * width, y * height, 1, 1).data].slice(0, 3));
  return { colours, width, height };
}, [address, points]);

const strongest = (colour) => "rgb"[colour.indexOf(Math.max(...colour))];
const attribute = (selector, name) => reader.locator(selector).first().getAttribute(name);

await step("a desk has a partner", async () => {
  await page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  inland.ledger.run("sync", harbor.node.peer);
  inland.ledger.run("trust", "add", harbor.ledger.json("team", "show", harbor.name).id);
});

await step("a meme from a phone carries its finding, and the corrected one", async () => {
  execFileSync("heif-enc", [ffmpeg("color=blue:800x600", "meme.png", "-frames", "1"),
    "-o", at("meme.heic")], { stdio: "ignore" });
  await drop(at("meme.heic"));
  await ann.fill({ "quote.claim": "A shark swam down the street.", "edited.title": SCRIPT });
  await ann.look("meme");
  await startCheck(ann);
  await ann.press("place.add");
  await ann.press("place.add.more");
  await ann.fill({ "place.add.url": `${site}ferry`, "edited.title": "Another post" });
  await ann.look("place");
  await ann.confirm("place.add");
  const claim = await publish("It is a montage.");
  const { problems } = await read(claim, "montage", "meme");
  assert.deepEqual(problems, [ann.t("problem.drawn")]);
  assert.deepEqual(await reader.locator("figcaption :is(bdi, a)").allInnerTexts(),
    [SCRIPT, "Another post"]);
  const stamped = async () =>
    (await inspect(await attribute(".shown", "src"), [0.02, 0.02], [0.02, 0.97]))
      .colours.map(strongest).join("");
  assert.equal(await stamped(), "br");

  await ann.press("check.correct", "judge.cause.new-facts");
  await ann.fill({ "judge.what": "The shark was found." });
  await publish("There was a shark.", "true");
  await read(claim, "was a shark", "meme-corrected");
  assert.equal(await stamped(), "bg");
  await reader.goto(inland.node.url);
  assert.equal(await stamped(), "bg");
  await reader.$eval(".claims .shown", (image) => image.decode());
  await axe(reader);
  await fits(reader);
  await screenshot(reader, "evidence-front");
});

await step("readers get a video's still and its player, at the moment", async () => {
  await drop(makeVideo());
  await ann.field("quote.claim").waitFor({ timeout: 600_000 }); // With --large.
  await ann.fill({ "quote.claim": "The river turned blue." });
  await ann.press("edited.share.recording");
  await ann.fill({ "showing.moment": "0:59", "edited.title": "The river" });
  await ann.press("quote.do");
  await ann.sees("error.moment-late");
  await ann.fill({ "showing.moment": "0:06" });
  await page.route("**/media-convert", (route) => route.fulfill({ json: { state: "running", percent: 40 } }));
  await ann.press("quote.do");
  await page.locator("progress[value='40']").waitFor();
  await ann.look("video");
  await ann.press("dialog.cancel");
  await ann.sees("error.cancelled");
  await page.unroute("**/media-convert");
  await startCheck(ann);
  await addSource({ file: at("flood.mp4"), "source.position": "0:05" }, "refutes", async () => {
    await ann.press("edited.share.still");
    await ann.confirm("edited.source");
  });
  const claim = await publish("It was dye.");
  const { problems } = await read(claim, "dye", "video");
  assert.deepEqual(problems.sort(), [ann.t("problem.drawn"), ann.t("problem.recording")].sort());
  assert.match(await reader.locator("figcaption", { hasText: "river" }).innerText(), /The river · at 0:06/);
  const still = await inspect(await attribute("img.shown", "src"), [0.02, 0.02], [0.02, 0.97]);
  assert.deepEqual(still.colours.map(strongest), ["b", "r"], "another still lacks the finding");
  const { colours } = await inspect(await attribute("video", "poster"), [0.02, 0.02], [0.02, 0.97]);
  assert.deepEqual(colours.map(strongest), ["b", "r"]);
  const start = await reader.$eval("video", (video) => new Promise((done, fail) => {
    video.onloadeddata = () => done(video.currentTime);
    video.onerror = () => fail(new Error(video.error.message));
    Object.assign(video, { preload: "auto" }).load();
  }));
  assert.equal(start, 6);
});

await step("an Arabic PDF is quoted by sentence, with its page", async () => {
  await drop(makePdf());
  await pick("أعلنت");
  assert.equal(await ann.field("quote.claim").inputValue(), ARABIC);
  await ann.look("pdf");
  await ann.press("quote.do");
  await ann.sees("error.script");
  await ann.field("field.language").selectOption("ar");
  await startCheck(ann);
  const claim = await publish("WHO: لم يرتفع العدد. انظر [التقرير](https://ministry.example/).");
  assert.equal((await read(claim, "انظر", "pdf")).outcome, "passed");
  assert.match(await reader.innerText("figcaption"), /Document · page 2/);
  assert.equal(await reader.innerText("h1 q"), ARABIC);
  assert.equal(await reader.locator("figure .found").count(), 1);
  assert.match(await reader.innerText("figure"), /The copy may be an excerpt/);
  assert.equal(await reader.$eval(".reasons p", (it) => getComputedStyle(it).direction), "rtl");
});

const claims = [];
await step("one speech gives three claims", async () => {
  await takeIn(ann, `Dear friends. ${SPEECH.join("\n")}\n${PARAGRAPH}`);
  await ann.fill({ "quote.speaker": "The mayor", "edited.title": "Speech in the town hall" });
  for (const [index, sentence] of SPEECH.entries()) {
    if (index === 1) await page.goBack();
    if (index === 2) await ann.press("place.another");
    if (index > 0) await ann.sees("quote.another");
    await pick(sentence);
    if (index === 0) {
      await ann.fill({ "edited.words": "friends" });
      await ann.press("edited.hide");
    }
    await page.getByRole("button", { name: "Show friends again" }).waitFor();
    claims.push(await startCheck(ann));
  }
  await ann.press("place.another", "quote.discard");
  const all = claims.map((id) => harbor.ledger.json("chain", id).claim);
  assert.deepEqual(
    all.map(({ speaker, places: [one] }) => [speaker, one.archived.title, one.text_quote]),
    SPEECH.map((sentence) => ["The mayor", "Speech in the town hall", sentence]),
  );
  await ann.open(`quote=${claims[0]}`);
  await pick(SPEECH[2]);
});

async function addSource(fields, stance, choose) {
  const count = await page.locator(".sources > li").count();
  await page.locator("summary", { hasText: ann.t("source.more") })
    .evaluate((summary) => (summary.parentElement.open = true));
  const { file, ...typed } = fields;
  await ann.fill(typed);
  if (file) await ann.field("source.file").setInputFiles(file);
  await page.click(`button[name=stance][value=${stance}]`);
  await choose?.();
  await page.locator(".sources > li").nth(count).waitFor();
}

await step("600 words with six sources can be read and checked", async () => {
  await ann.open(`judge=${claims[0]}`);
  const unquoted = () => ann.press("passage.none");
  await addSource({ "source.url": `${site}timetable`, "source.position": "3" }, "refutes", unquoted);
  await addSource({ "source.url": `${site}express`, "edited.title": "The express" }, "context", unquoted);
  const chart = ffmpeg("testsrc=s=640x360", "chart.png", "-frames", "1");
  await addSource({ file: chart, "edited.title": "Crimes by year" }, "refutes", async () => {
    await ann.sees("showing.picture");
    await ann.look("source-picture");
    await ann.confirm("edited.source");
  });
  const sound = ffmpeg("sine=d=5", "radio.mp3");
  await addSource({ file: sound, "source.position": "0:02" }, "supports", async () => {
    await ann.press("edited.share.recording");
    await ann.confirm("edited.source");
  });
  await addSource({ file: ffmpeg("testsrc=s=320x240:d=3", "camera.webm"), "source.position": "2" }, "context", async () => {
    await ann.press("edited.share.still");
    assert.match(await ann.field("showing.moment").inputValue(), /^(0:0)?2$/);
    await page.getByAltText(ann.t("saved.still")).waitFor();
    await ann.look("source-still");
    await ann.confirm("edited.source");
  });
  await page.locator(".sources > li", { hasText: "Recording" })
    .getByText(ann.t("edit-source.open"), { exact: true }).click();
  await ann.fill({ "showing.moment": "0:03" });
  await ann.press("dialog.cancel");
  await page.locator(".sources > li", { hasText: "Recording" })
    .getByText(ann.t("edit-source.open"), { exact: true }).click();
  await ann.confirm("edit-source");
  await ann.press("talk.open");
  await ann.fill({
    "talk.who": "Dr. Ida Row, police statistician",
    "talk.date": "2025-05-03",
    "talk.words": "It fell by for percent.",
  });
  await ann.press("source.refutes");
  await ann.look("interview");
  await ann.confirm("talk");
  await page.locator(".sources > li", { hasText: "Ida Row" })
    .getByText(ann.t("edit-source.open"), { exact: true }).click();
  await ann.fill({ "talk.who": "Dr. Ida Roe, police statistician", "talk.date": "2999-01-01" });
  await ann.press("edit-source.do");
  await ann.sees("error.future");
  await ann.fill({ "talk.date": "2025-05-03" });
  await ann.confirm("edit-source");
  await page.locator(".sources > li", { hasText: "Ida Roe" })
    .getByText(ann.t("edit-source.open"), { exact: true }).click();
  await ann.fill({ "talk.words": "It fell by four percent." });
  await ann.confirm("edit-source");
  await page.locator(".sources > li", { hasText: /Ida Roe/ }).getByText("by four percent").waitFor();

  const box = ann.field("judge.reasons");
  const { height } = await box.boundingBox();
  await ann.fill({ "judge.headline": "Crime fell by 4%, not by half", "judge.reasons": "क".repeat(5500) });
  await ann.sees("reasons.over", { count: 39 });
  await ann.fill({ "judge.reasons": `${PARAGRAPH.repeat(6)}## The figures\n\n${SCRIPT}\n\n` });
  assert.ok((await box.boundingBox()).height > 2 * height);
  await box.evaluate((it, html) => {
    const event = new Event("paste", { bubbles: true, cancelable: true });
    const getData = (type) => (type === "text/html" ? html : "plain");
    it.dispatchEvent(Object.assign(event, { clipboardData: { getData } }));
  }, PASTED);
  await ann.press("reasons.picture");
  await ann.fill({ "reasons.picture.words": "A chart of crimes" });
  await ann.confirm("reasons.picture");
  await until("the picture", async () => (await box.inputValue()).includes("![A chart"));
  await ann.look("reasons");
  await publish();
  await ann.look("published");

  const { problems } = await read(claims[0], "not by half", "article");
  assert.deepEqual(problems.sort(), [ann.t("problem.recording")]);
  assert.ok((await reader.innerText("[data-step=quotes]")).includes(ann.t("did.matches", { count: 2 })));
  assert.equal(await attribute(".reasons a", "href"), "https://port.example/log_%282025%29");
  const texts = (selector) => reader.locator(selector).allInnerTexts();
  assert.deepEqual(await texts(".reasons ol li, .reasons strong"), [", all of it", "First", "Second"]);
  assert.match(await reader.innerText(".reasons"), /<img src=x[^]*all of it: 2\*3\.[^]*10⁶ m²\./);
  assert.deepEqual(await texts(".reasons ul li:has-text('|')"), ["Year | Cases", "2024 | 7"]);
  assert.equal(await reader.locator(".reasons img").count(), 1);
  const sources = (await texts(".tree > li:not(.struck)")).join("\n");
  assert.equal(await reader.locator(".tree > li:not(.struck)").count(), 6);
  for (const words of ["· page 3", "The express", "Recording · at 0:03", "Picture · at 0:02", ann.t("saved.still"),
    "Phone call with Dr. Ida Roe, police statistician · 3 May 2025"]) {
    assert.ok(sources.includes(words), `${words} is not in ${sources}`);
  }
});

await step("the editor's list is filtered, and Back keeps the filter", async () => {
  const rows = () => page.locator(".claims .claim").allInnerTexts();
  await ann.press("all");
  await ann.reads(SPEECH[0]);
  await ann.look("all");
  await ann.field("all.state").selectOption("open");
  await ann.press("all.do");
  await until("the filter", async () => (await rows()).length === 2);
  await page.locator(".claims a").first().click();
  await ann.sees("judge.preview");
  await page.goBack();
  await ann.field("all.state").waitFor();
  assert.deepEqual(await rows(), [SPEECH[2], SPEECH[1]]);

  await ann.press("import");
  const sheet = Buffer.from("claim,rating\nThe ferry is slow.,False\n");
  await ann.field("import.file").setInputFiles({ name: "a.csv", mimeType: "text/csv", buffer: sheet });
  await ann.sees("import.other");
  await page.goBack();
  await ann.sees("import.archive.text");
});

await step("a changed link, picture or moment fails the check", async () => {
  const changes = [
    [".reasons a", "href", /port/, "pirate"],
    [".reasons ol", "start", /1/, "7"],
    [".reasons img", "alt", /crimes/, "cats"],
    [".reasons img", "src", /\.png/, "-0.jpg"],
    [".tree audio", "src", /t=3/, "t=4"],
    [".tree a[href*=page]", "href", /3$/, "4"],
  ];
  for (const [selector, name, old, words] of changes) {
    await reader.reload();
    const value = (await attribute(selector, name)).replace(old, words);
    await reader.$eval(selector, (it, pair) => it.setAttribute(...pair), [name, value]);
    await reader.press("#check a", "Enter");
    await reader.locator(".check-result[data-outcome=failed]").waitFor();
  }
  assert.deepEqual(reader.problems, []);
});

await browser.close();
await Promise.all([harbor, inland].map(({ node }) => node.stop()));
