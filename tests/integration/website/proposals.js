// SPDX-License-Identifier: Apache-2.0
//
// The desk app shows each difference of a website as what it is, and withdraws
// only what the member has chosen. --swap-languages plays it in German.
import assert from "node:assert/strict";

import { Person, WIDE } from "../../browser/desk/person.js";
import { create, startDesk, step } from "../../browser/desk/world.js";
import { fits, launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { allowFetching, serve, until } from "../../driver/index.js";

const claimOf = (thing) => `The ${thing} costs nothing on Sundays.`;
const rated = (word) => ({ reviewRating: { alternateName: word } });
const review = (thing) => ({
  "@type": "ClaimReview", claimReviewed: claimOf(thing), datePublished: "2024-05-01",
  itemReviewed: { "@type": "Claim", author: { name: `The ${thing}'s manager` } },
  ...rated("False"),
});

/** By path: a review, or the path to which it redirects. Other pages are gone. */
const pages = Object.fromEntries(
  ["ferry", "tram", "pool", "zoo", "museum"].map((thing) => [thing, review(thing)]));
const site = await serve(({ url }, response) => {
  const page = pages[url.slice(1)];
  if (url === "/sitemap.xml") {
    const paths = Object.keys(pages).filter((path) => pages[path].claimReviewed);
    response.end(`<urlset>${paths.map((path) => `<url><loc>${at(path)}</loc></url>`).join("")}</urlset>`);
  } else if (typeof page === "string") {
    response.writeHead(301, { Location: at(page) }).end();
  } else {
    response.writeHead(page || url === "/" ? 200 : 410, { "Content-Type": "text/html" });
    response.end(`<title>Prices</title><script type="application/ld+json">${JSON.stringify(page ?? {})}</script>`);
  }
});
const at = (path) => new URL(path, site).href;
allowFetching(site);

const [desk, browser] = await Promise.all([startDesk("Harbor"), launch()]);
const ann = await Person.arrive(browser, "Ann Lee");
const row = (thing) => ann.page.locator(".plan li", { hasText: claimOf(thing) });
const signButton = ann.page.locator(".plan .primary");
const published = () => desk.ledger.run("export", "--feed", "Harbor");
const things = () => published().match(/(?<="claimReviewed": ?"The )\w+/g).sort().join();

async function lookNow() {
  await ann.open("import");
  await ann.page.locator("a[href^='#website=']").click();
  await until("a visit of her own", async () => {
    const answer = ann.page.waitForResponse(/api\/visit$/);
    await ann.press("website.look");
    return !JSON.parse((await (await answer).json()).output).was_busy;
  });
  await ann.control("website.look").waitFor();
}

async function shows(name, kinds) {
  for (const [thing, kind] of Object.entries(kinds)) {
    assert.equal(await row(thing).locator("mark").innerText(), ann.t(`import.difference.${kind}`));
  }
  await ann.look(name);
  for (const size of [{ width: 390, height: 800 }, WIDE]) {
    await ann.page.setViewportSize(size);
    await fits(ann.page);
    await screenshot(ann.page, `${name}-${ann.lang}-${size.width}`);
  }
}

async function choose(thing, key) {
  await ann.control(`website.ask.${key}`, row(thing)).click();
  await ann.page.locator(".plan[aria-busy]").waitFor({ state: "detached" });
}

async function sign(key, done, count) {
  assert.equal(await signButton.innerText(), ann.t(key, { count }));
  await signButton.click();
  await ann.sees(done, { count });
}

const inboxHas = (count) => until(`${count} websites in the inbox`, async () => {
  await ann.page.goto("about:blank");
  const answer = ann.page.waitForResponse(/api\/inbox$/);
  await ann.page.goto(`${desk.url}#today`);
  const { items } = await (await answer).json();
  return items.filter(({ kind }) => kind === "website").length === count;
});

await step("a desk signs the checks of its website", async () => {
  await ann.page.goto(`${desk.url}#code=${desk.ledger.run("desk", "code")}`);
  await create(ann, desk, "", 0);
  await ann.open("import");
  await ann.fill({ "website.url": site });
  await ann.press("website.do");
  await sign("import.publish", "import.done", 5);
  await inboxHas(0);
});

await step("both screens name each difference", async () => {
  Object.assign(pages, { bus: review("bus"), boat: pages.ferry, ferry: "boat" });
  Object.assign(pages.tram, rated("True"), { correction: "We misread the fares." });
  delete pages.pool.itemReviewed;
  delete pages.zoo;
  delete pages.museum;
  const kinds = { bus: "new", ferry: "moved", tram: "corrected", pool: "removed", zoo: "withdrawn" };
  await lookNow();
  await shows("proposals-website", kinds);
  await ann.open("today");
  await shows("proposals-today", kinds);
  assert.match(await row("ferry").innerText(), /\/ferry[^]*\/boat/);
  assert.match(await row("pool").innerText(), /The pool's manager/);
  assert.equal(await ann.field("website.note").inputValue(), "We misread the fares.");
});

await step("the one click signs her note, and withdraws nothing", async () => {
  await choose("zoo", "gone.withdraw");
  await ann.page.reload();
  await choose("pool", "removed.import");
  await row("tram").getByRole("textbox").fill("Sunday = <b>free</b>.");
  await row("tram").getByLabel("Updated (new facts)").check();
  await sign("import.publish", "import.done", 4);
  assert.equal(things(), "bus,ferry,museum,pool,tram,zoo");
  assert.match(published(), /Sunday = \S+free/);
  assert.match(published(), /assay:new-facts/);
  assert.doesNotMatch(published(), /misread|pool's manager/);
  await inboxHas(1);
});

await step("she withdraws one check and keeps the other", async () => {
  await row("zoo").waitFor();
  assert.equal(await signButton.count(), 0);
  await choose("zoo", "gone.withdraw");
  await sign("import.withdraw.one", "import.done.withdrawn.one");
  await choose("museum", "gone.skip");
  assert.equal(things(), "bus,ferry,museum,pool,tram");
  await inboxHas(0);
});

await step("an article that is back is published again", async () => {
  pages.zoo = review("zoo");
  await lookNow();
  await ann.open("today");
  await shows("proposals-restored", { zoo: "restored" });
  assert.equal(await row("museum").count(), 0);
  await choose("zoo", "restored.import");
  await sign("import.publish.one", "import.done.one");
  assert.equal(things(), "bus,ferry,museum,pool,tram,zoo");
});

await step("a copied post that names its original is asked about", async () => {
  pages.lift = { ...review("lift"), url: at("bus") };
  await lookNow();
  await shows("proposals-copied", { lift: "new" });
  assert.match(await row("lift").innerText(), /\/lift[^]*\/bus/);
  await ann.press("import.doubt.address.import");
  await sign("import.publish.one", "import.done.one");
  assert.equal(things(), "bus,ferry,lift,museum,pool,tram,zoo");
});

await step("she rates an article whose rating is a sentence", async () => {
  pages.sauna = { ...review("sauna"), ...rated("Nobody gets in for free.") };
  await lookNow();
  await ann.sees("import.full-rating", { word: "Nobody gets in for free." });
  await shows("proposals-unrated", { sauna: "new" });
  await row("sauna").getByRole("combobox").selectOption("false");
  await sign("import.publish.one", "import.done.one");
  assert.match(published(), /"reviewBody": ?"Nobody gets in for free/);
  await inboxHas(0);
});

await step("readers get one copy of each article, on pages that verify", async () => {
  const reader = await newPage(browser);
  for (const { id } of desk.ledger.json("list", "claims").records) {
    assert.equal(await checkAt(reader, `${desk.node.url}claim/${id}/`), "passed");
    assert.equal(await reader.getByText("The desk's article.").count(), 1);
  }
});

await browser.close();
await desk.node.stop();
process.exit();
