// SPDX-License-Identifier: Apache-2.0
//
// A desk introduces itself in Settings, and readers check its page.
import assert from "node:assert/strict";
import { join } from "node:path";

import { scratch, serve } from "../../driver/index.js";
import { Person } from "../desk/person.js";
import { create, rate, startCheck, startDesk, step, takeIn } from "../desk/world.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { changeDesk } from "./changing_desk.js";
import { serveFolder } from "./every_text.js";
import { checkAt } from "./story.js";

const ABOUT = `We are an **independent** newsroom, and our readers pay for our work.
Read [our accounts](https://harbor.example/accounts?a=1&b=2).`;
const METHOD = `## Choosing a claim

- It spreads widely.
- It can do *harm*.

## Checking it

1. We ask the speaker.
2. We follow https://code.example/principles.

> An editor approves every check. <script>top.hit=1</script>

![A chart](https://harbor.example/chart.png)`;
const CORRECTIONS = "نصحح أخطاءنا علنًا.\n\n- راسلونا عبر [صفحتنا](https://harbor.example/ar).";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const reader = await newPage(browser);
const shownTeam = () => harbor.ledger.json("team", "show", "Harbor Desk");
const address = (root = harbor.node.url) => `${root}team/${shownTeam().id}/`;

async function openDetails(fields) {
  await ann.open("settings");
  await ann.press("profile");
  await ann.fill(fields);
}

async function save() {
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("profile");
  await ann.sees("profile.saved");
}

await step("a text that is too long is refused, and three full ones fit", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  await takeIn(ann, "The ferry is free.");
  await startCheck(ann);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "It costs two euros." });
  await ann.press("publish.open");
  await ann.confirm("publish");

  const full = "a".repeat(16384);
  await openDetails({
    "profile.about": full, "profile.method": `${full}aaa`, "profile.corrections": full,
  });
  await ann.sees("reasons.over", { count: 3 });
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.press("profile.do");
  await ann.sees("error.text-too-long");
  assert.equal(shownTeam().about, null);
  await ann.fill({ "profile.method": full });
  await save();
  assert.equal(shownTeam().method, full);
});

await step("the texts pass in every language, and in a static site", async () => {
  await openDetails({
    "profile.about": ABOUT, "profile.method": METHOD, "profile.corrections": CORRECTIONS,
  });
  await ann.look("profile");
  await screenshot(ann.page, "desk-texts-settings");
  await save();
  const folder = join(scratch, "site");
  harbor.ledger.run("site", folder, "--lang=ar");
  const site = await serveFolder(folder);
  const rooms = ["de/", "es/", "fr/", "pt/"].map((tag) => harbor.node.url + tag);
  for (const root of [site, `${site}ar/`, ...rooms, harbor.node.url]) {
    assert.equal(await checkAt(reader, address(root)), "passed", root);
  }
  assert.match(await reader.innerText(".check-summary"), /name and its own texts, but not/);
  assert.equal(await reader.evaluate("window.hit ?? document.images.length"), 0);
});

await step("the checks come first, and links lead to the texts without scripts", async () => {
  const plain = await newPage(browser, { javaScriptEnabled: false });
  await plain.goto(address());
  await plain.getByRole("link", { name: "Our method" }).click();
  assert.equal(await plain.innerText(":target"), "Our method");
  const top = async (selector) => (await plain.locator(selector).first().boundingBox()).y;
  assert.ok(await top(".claims") < await top("#texts"));
  for (const [tag, width] of [["", 1280], ["", 390], ["ar/", 390]]) {
    await reader.setViewportSize({ width, height: 900 });
    await checkAt(reader, address(harbor.node.url + tag));
    await screenshot(reader, `desk-texts-${tag.slice(0, 2)}${width}`);
    await fits(reader);
    await axe(reader);
  }
  assert.deepEqual(reader.problems, []);
});

await step("every change to the name, a text, a link or a heading fails", async () => {
  // It has a page of its own, since the security policy reports each style.
  const bench = await newPage(browser);
  await bench.goto(harbor.node.url);
  for (const tag of ["", "ar/"]) {
    const { honest, count, missed } =
      await bench.evaluate(changeDesk, address(harbor.node.url + tag));
    assert.deepEqual({ honest, missed }, { honest: [], missed: [] });
    assert.ok(count > 300, `only ${count} changes`);
  }
});

await step("a lying server fails", async () => {
  const url = address("");
  const twin = await startDesk("Twin");
  twin.ledger.run("key", "new", "--name=twin", "--no-passphrase");
  const other = twin.ledger.run("team", "found", "--name=Harbor Desk");
  const reword = (bytes) =>
    Buffer.from(bytes.toString("latin1").replace("independent", "state-owned"), "latin1");
  const otherProof = Buffer.from(
    await (await fetch(`${twin.node.url}api/v1/teams/${other}/proof`)).arrayBuffer());
  await twin.node.stop();
  let lie;
  const liar = await serve(async (request, response) => {
    const honest = await fetch(new URL(request.url, harbor.node.url));
    const bytes = Buffer.from(await honest.arrayBuffer());
    response.writeHead(honest.status, { "Content-Type": honest.headers.get("Content-Type") });
    response.end(request.url.endsWith(lie.end) ? lie.change(bytes) : bytes);
  });
  for (lie of [
    { end: "/", change: reword, step: "page", words: /not signed/ },
    { end: "/proof", change: reword, step: "signatures", words: /changed after/ },
    { end: "/proof", change: () => otherProof, step: "read", words: /another desk/ },
  ]) {
    assert.equal(await checkAt(reader, liar + url), `failed ${lie.step}`);
    assert.match(await reader.innerText(".failure"), lie.words);
    assert.match(await reader.innerText("main > [role=alert]"), /Do not rely/);
  }
});

await step("emptying one text signs that one, and keeps the others", async () => {
  const count = () => harbor.ledger.run("log", "--json").split("independent").length;
  const before = count();
  await openDetails({ "profile.method": "" });
  assert.equal(await ann.field("profile.about").inputValue(), ABOUT);
  await save();
  assert.equal(count(), before);
  assert.equal(await checkAt(reader, address()), "passed");
  const ids = await reader.$$eval("#texts h3", (all) => all.map(({ id }) => id));
  assert.deepEqual(ids, ["about", "corrections"]);
});

await browser.close();
await harbor.node.stop();
