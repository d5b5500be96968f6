// SPDX-License-Identifier: Apache-2.0
//
// What a reader sees first on a desk's own site, at a phone's size.
import assert from "node:assert/strict";
import { join } from "node:path";

import { check, newLedger, startNode } from "../../driver/index.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { checkAt, resultOf, save } from "../verify/story.js";

const PHONE = { width: 390, height: 660 };
const SAID = "Call 202-555-0142 for a free flood grant";

function found(name) {
  const ledger = newLedger(name.replace(" ", "-"));
  ledger.run("key", "new", "--name=editor", "--no-passphrase");
  const team = ledger.run("team", "found", "--hold=no", "--name", name, "--as=editor", "--no-passphrase");
  return { run: ledger.run, ledger, team };
}

let fileCount = 0;
function pass(from, to) {
  const file = `${++fileCount}.assay`;
  from.run("export", "--all", "-o", file);
  to.run("import", file);
}

const [harbor, valley] = ["Harbor Desk", "Valley Facts"].map(found);
harbor.run("trust", "add", valley.team);
valley.run("trust", "add", harbor.team);
const claim = (text, ...more) => harbor.run("claim", "add", "--text", text, ...more);
const rate = (desk, id, rating, ...more) =>
  desk.run("verdict", "add", id, "--rating", rating, "--rationale=The town's own records show it.", ...more);

save("post.html", `<p>We have cut break-ins by half.<p>${SAID}, they say.<p>“It is free.”`);
const post = harbor.run("capture", "post.html", "--url=https://post.example/1");
const quoting = (words) => ["--capture", post, "--quote", words];
const ids = {
  disputed: claim("Burglaries have halved since 2022.", "--speaker=The mayor", ...quoting("We have cut break-ins by half")),
  agreed: claim(`${SAID}.`, ...quoting(SAID)),
  close: claim("The new ferry is twice as fast as the old one."),
  theirs: claim("The school roof was repaired in May."),
  repeated: claim("Tap water in the old town is unsafe to drink."),
  marked: claim("“It is free.”", ...quoting("“It is free.”")),
  cut: claim("Call 202-555-01.", ...quoting(SAID)),
  whole: claim("The town has never been safer."),
};
pass(harbor, valley);
rate(valley, ids.disputed, "mostly-true", "--headline=In homes they did");
rate(valley, ids.agreed, "false");
rate(valley, ids.close, "mostly-false");
rate(valley, ids.theirs, "true");
const basis = rate(valley, ids.repeated, "false");
pass(valley, harbor);
const own = rate(harbor, ids.disputed, "false", "--headline=Burglaries fell by a tenth, not by half");
rate(harbor, ids.agreed, "false", "--headline=There is no flood grant: the number is a scam");
rate(harbor, ids.close, "misleading");
rate(harbor, ids.repeated, "false", "--rests-on", basis, "--headline=All samples passed their tests");
rate(harbor, ids.marked, "mostly-false", "--lang=es");
harbor.run("link", ids.disputed, "part-of", ids.whole);

const node = await startNode(harbor.ledger);
const browser = await launch();
const page = await newPage(browser, { viewport: PHONE });
const urlOf = (name) => `${node.url}claim/${ids[name]}/`;
const get = async (path) => (await fetch(node.url + path)).text();
const textOf = async (selector) => (await page.innerText(selector)).replace(/\s+/g, " ");

for (const [name, expected] of Object.entries({
  disputed: /by a tenth, not by half Harbor Desk rates the following claim: False Burglaries have.*Valley Facts disagrees Mostly true$/,
  agreed: /a scam Harbor Desk rates the following claim: False Call.*Valley Facts agrees False$/,
  close: /Harbor Desk rates the following claim: Misleading The.*Valley Facts rates it Mostly false$/,
  theirs: /^Fact check Another desk, Valley Facts, rates this claim: True The school.*Valley Facts rates it True$/,
  repeated: /Harbor Desk rates the following claim: False Tap.*Based on the check by Valley Facts False$/,
})) {
  await check(`the first screen says who found what: ${name}`, async () => {
    await page.goto(urlOf(name));
    assert.match(await textOf("main header"), expected);
    assert.equal(await textOf(".room strong"), "Harbor Desk");
    const { y, height } = await page.locator("main header").boundingBox();
    assert.ok(y + height <= PHONE.height, `it ends at ${y + height} px`);
    await fits(page);
    const folder = process.env.ASSAY_SHOTS;
    if (folder) await page.screenshot({ path: join(folder, `first-${name}.png`) });
    assert.equal(await checkAt(page, urlOf(name)), "passed");
  });
}

await check("title, card, list, feed and parts lead alike", async () => {
  await page.goto(urlOf("disputed"));
  await axe(page);
  const title =
    "False (Harbor Desk) – Claim: Burglaries have halved since 2022. – Valley Facts disagrees";
  assert.equal(await page.title(), `${title} | Harbor Desk`);
  assert.equal(await page.getAttribute("main article", "id"), own);
  assert.match(await page.getAttribute("[name=description]", "content"), /^Burglaries fell/);
  assert.equal(await page.getAttribute("[name=format-detection]", "content"), "telephone=no");
  const news = `Burglaries fell by a tenth, not by half (${title})`;
  assert.ok((await get("feed.atom?q=halved")).includes(`<title>${news}</title>`));
  assert.ok((await get("feed.atom")).includes(`>${news}</a>`));
  await page.goto(`${node.url}card/${ids.disputed}/`);
  assert.match(await textOf("#card"),
    /^False \(Harbor Desk\) Burglaries.* Harbor Desk False.* Valley Facts Mostly true/);
  for (const url of [`${node.url}differ/`, urlOf("whole")]) {
    await page.goto(url);
    assert.match(await textOf("main"),
      /False \(Harbor Desk\) Burglaries have halved since 2022. Valley Facts disagrees/);
  }
  assert.equal(await checkAt(page, urlOf("whole")), "passed");
});

await check("what is true leads in lists and beside a pasted sentence", async () => {
  const expected = /There is no flood grant: the number is a scam False \(Harbor Desk\) Call 202/;
  for (const path of ["", "list/", "search/?q=flood", `team/${harbor.team}/`]) {
    await page.goto(node.url + path);
    assert.match(await textOf(`main .claims a[href*=${ids.agreed}]`), expected, path);
    await axe(page);
    await fits(page);
    await screenshot(page, `list-${path.split("/")[0]}`);
  }
  await page.goto(`${node.url}thread/`);
  await page.fill("main textarea", `${SAID}. Nobody talks about it.`);
  await page.click("main form button");
  assert.match(await textOf(".margin"), expected);
  await screenshot(page, "list-margin");
  assert.match(harbor.run("search", "flood"), /^ *Why: There is no flood grant/m);
});

await check("only quoted words get quotation marks, and only once", async () => {
  for (const [name, count] of [["disputed", 0], ["agreed", 1], ["marked", 0], ["cut", 0]]) {
    await page.goto(urlOf(name));
    assert.equal(await page.locator("h1 q").count(), count, name);
  }
  assert.doesNotMatch(await get("feed.atom"), /““|“Burglaries/);
});

await check("the markup has the rating in the verdict's language", async () => {
  for (const folder of ["", "de/"]) {
    assert.match(await get(`${folder}claim/${ids.marked}/`), /"alternateName": ?"Mayormente falso"/);
  }
});

await check("a node can't hide or soften a disagreement", async () => {
  for (const [selector, change] of [
    [".desks", (at) => at.remove()],
    [".desks a", (at) => (at.textContent = "Valley Facts agrees")],
    ["header .headline", (at) => at.append(", alas")],
    ["main header", (at) => delete at.dataset.lead],
  ]) {
    await page.goto(urlOf("disputed"));
    await page.$eval(selector, change);
    await page.press("#check a", "Enter");
    assert.equal(await resultOf(page), "failed page", selector);
  }
});

await check("a review stands above the headline; a retraction ends the lead", async () => {
  harbor.run("verdict", "review", own, "--reason=New figures.");
  assert.equal(await checkAt(page, urlOf("disputed")), "passed");
  assert.match(await textOf("main header"), /^Fact check Under review.* Burglaries fell/);
  harbor.run("retract", own, "--reason=We misread them.");
  assert.equal(await checkAt(page, urlOf("disputed")), "passed");
  assert.match(await textOf("main header"), /^Fact check Verdict retracted Burglaries have/);
  assert.match(await textOf("main"), /Mostly true.*Valley Facts/);
});

await check("a withdrawn claim does not lead with its headline", async () => {
  harbor.run("retract", ids.agreed, "--reason=Nobody said so.");
  assert.match(await get("feed.atom"), /<title>Withdrawn – .*Call 202/);
  assert.doesNotMatch(await get("feed.atom") + await get("corrections/"), /(<title>|"headline".*)There is no flood/);
});

await browser.close();
await node.stop();
