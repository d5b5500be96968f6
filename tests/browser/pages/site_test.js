// SPDX-License-Identifier: Apache-2.0
//
// A desk dresses its room in Settings, and readers check it in every language.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { check, scratch, startNode } from "../../driver/index.js";
import { Person } from "../desk/person.js";
import { create, startDesk, step } from "../desk/world.js";
import { axe, fits, launch, newPage, screenshot } from "../harness.js";
import { MARKUP, makeNewsroom } from "./newsroom.js";
import { resultOf } from "../verify/story.js";

const LOGO = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 30 20"
  onload="top.hit=1"><script>top.hit=1</script>
  <path d="M2 12h26l-5 7H7zM14 1v10H5zM16 3v8h8z" fill="#123"/></svg>`;
const SIZES = [[1280, "light"], [390, "dark"]];

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const page = await newPage(browser);

async function look(name) {
  for (const [width, colorScheme] of SIZES) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    await screenshot(page, `site-${name}-${width}`);
    await fits(page);
    await axe(page, width < 1280 ? ["color-contrast", "target-size"] : undefined);
  }
}

const chooseLogo = (text) =>
  ann.field("site.logo").setInputFiles({
    name: "logo.svg",
    mimeType: "image/svg+xml",
    buffer: Buffer.from(text),
  });

await step("a keeper sets the name, colour and logo", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Ben Ito", 0);
  await ann.sees("today.title");
  await ann.open("settings");
  await ann.press("site");
  await ann.fill({
    "site.name": "Harbor Facts",
    "site.colour": "#ffd400",
  });
  await chooseLogo(LOGO.slice(0, 90));
  await ann.press("site.do");
  await ann.sees("error.logo");
  await chooseLogo(LOGO);
  await ann.page.locator("img.logo").waitFor();
  await ann.look("site");
  await screenshot(ann.page, "site-settings");
  await ann.confirm("site");
  assert.equal(await ann.page.evaluate("window.hit"), undefined);

  await page.goto(harbor.node.url);
  assert.equal(await page.innerText(".room strong"), "Harbor Facts");
  assert.equal(await page.$eval(".room img", (img) => img.naturalWidth), 288);
  await look("dressed");
});

await step("a keeper removes the logo and keeps the rest", async () => {
  await ann.press("site", "site.logo.remove");
  await ann.confirm("site");
  await page.reload();
  assert.equal(await page.innerText(".room strong"), "Harbor Facts");
  assert.equal(await page.locator("img").count(), 0);
  assert.equal(await page.locator("link[href$='ffd400.css']").count(), 1);
});
await harbor.node.stop();

const { ledger, as, ids } = makeNewsroom();
// No browser has plural rules for this tag.
fs.mkdirSync(join(ledger.folder, "languages"));
fs.writeFileSync(
  join(ledger.folder, "languages/qaa.json"),
  JSON.stringify({
    language: "Test",
    "claim.sources": MARKUP.replace(/{.*/, ""),
    "claim.found.one": "Only one",
  }),
);
as("Harbor")("team", "profile", "--site-name=المرفأ", "--colour=000033");
const node = await startNode(ledger);

await check("the check passes in every language", async () => {
  for (const tag of ["ar", "es", "fr", "pt", "qaa"]) {
    for (const claim of [ids["ai-roi-95"], ids.arabic]) {
      await page.goto(`${node.url}${tag}/claim/${claim}/#check`);
      assert.equal(await resultOf(page), "passed", page.url());
    }
  }
  const file = join(scratch, "claim.html");
  ledger.run("prove", ids.usual, "--html", "--lang=qaa", "-o", file);
  await page.goto(pathToFileURL(file).href);
  assert.equal(await resultOf(page), "passed");
  assert.equal(await page.evaluate("window.hit ?? document.images.length"), 0);
});

await check("Arabic pages run from right to left", async () => {
  const room = `${node.url}desks/${ids.Harbor}/ar/`;
  const paths = {
    front: "",
    claim: `claim/${ids["ai-roi-95"]}/`,
    arabic: `claim/${ids.arabic}/`,
    error: "?as_of=x",
  };
  ledger.run("trust", "add", ids.Inland);
  ledger.run("trust", "add", ids.Coast);
  for (const [name, path] of Object.entries(paths)) {
    await page.goto(room + path);
    assert.equal(await page.getAttribute("html", "dir"), "rtl");
    await look(`ar-${name}`);
  }
  assert.deepEqual(page.problems, []);
});

await browser.close();
await node.stop();
