// SPDX-License-Identifier: Apache-2.0
//
// An article in WordPress becomes a check with one click, and its correction
// comes back into another article. Then a desk follows the site from cron.
import assert from "node:assert/strict";

import { counts, newDesk, newServer } from "../../integration/alliance/servers.js";
import { Person } from "../desk/person.js";
import { create, step } from "../desk/world.js";
import { launch, newPage } from "../harness.js";
import { Clock, allowFetching, getJson, newLedger, until } from "../../driver/index.js";
import { pasted, startWordPress } from "./wordpress.js";

const CLAIM = "The new ferry is free.";
const [site, browser] = await Promise.all([startWordPress(), launch()]);

allowFetching(site.url);

const [north, south] = [await newServer("north"), await newServer("south")];
const inland = await newDesk(south, "Inland");
const harbor = { name: "Harbor" };
const ann = await Person.arrive(browser, "Ann Lee");
const reader = await newPage(browser);
let article;
let claim;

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

const reaches = (rating) =>
  until(`${rating} at the partner`, async () => {
    const chain = await getJson(`${inland.link}api/v1/claims/${claim}/chain.json`);
    return chain.verdicts?.find((it) => it.is_current)?.rating === rating;
  });

async function signsWithOneClick() {
  await ann.open("today");
  await ann.sees("website.today");
  await ann.page.evaluate(() => (globalThis.inputCount = 0));
  await ann.press("import.publish.one");
  await ann.sees("import.done.one");
  assert.equal(await ann.page.evaluate(() => globalThis.inputCount), 1);
}

await step("a desk with a partner follows its website", async () => {
  await site.publish({ title: "Welcome", content: "We check claims." });
  await ann.page.goto(north.ledger.run("host", "invite"));
  await create(ann, harbor, "Jo Park", 0);
  await ann.sees("today.title");
  const [{ link, id }] = north.ledger.json("host", "list").desks;
  Object.assign(harbor, { link, id });
  await inland.ann.askPartner(link, id);
  north.ledger.run("--team", id, "partner", "accept", inland.team);
  await counts(inland, "Harbor,Inland");
  await ann.open("import");
  await ann.fill({ "website.url": site.url });
  await ann.press("website.do");
  await ann.sees("import.unmarked");
  const welcome = ann.page.locator("li", { hasText: "Welcome" });
  await ann.control("import.leave-out", welcome).click();
  await welcome.waitFor({ state: "detached" });
});

await step("a new article is proposed, and reaches the partner", async () => {
  article = await site.publish({
    title: "No, the ferry is not free",
    content: 'See <a href="https://port.example/fares">the fares</a>.',
    claim: CLAIM,
    rating: "False",
  });
  await lookNow();
  await ann.sees("import.links.one");
  await ann.look("website");
  await ann.open("today");
  await ann.reads(CLAIM);
  await ann.look("morning");
  await signsWithOneClick();
  claim = north.ledger.json("log").records.find((it) => it.kind === "claim").id;
  await reaches("false");
  const { sources } = south.ledger.json("chain", claim);
  assert.deepEqual(
    sources.map(({ place }) => place.url ?? place.archived.url).sort(),
    [article.url, "https://port.example/fares"],
  );
});

await step("a changed rating reaches the card in another article", async () => {
  const link = `${harbor.link}claim/${claim}/`;
  const other = await site.publish({ title: "Summer", content: pasted(link) });
  const card = reader.frameLocator("iframe");
  await reader.clock.install();
  await reader.goto(other.url);
  await card.locator("h1 .false").waitFor();
  await site.change(article, { rating: "Misleading" });
  await lookNow();
  await ann.sees("import.earlier");
  await signsWithOneClick();
  await reader.clock.fastForward(30_000);
  await card.locator("h1 .misleading").waitFor();
  await reaches("misleading");
});

await step("for an article without markup she types the claim", async () => {
  await lookNow();
  const summer = ann.page.locator("li", { hasText: "Summer" });
  await ann.control("import.article", summer).click();
  await summer.getByLabel(ann.t("import.article.claim")).fill("It is warm.");
  await summer.getByRole("combobox").selectOption("true");
  await ann.control("import.article.do", summer).click();
  await ann.control("import.publish.one").waitFor();
  await ann.page.reload();
  await ann.press("import.publish.one");
  await ann.sees("import.done.one");
  const { records } = north.ledger.json("log", "--limit", "100");
  const notes = JSON.stringify(records.filter(({ kind }) => kind === "note"));
  assert.match(notes, /import-map/);
  assert.doesNotMatch(notes, /warm/);
  const csv = north.ledger.run("--team", harbor.id, "export", "--csv");
  assert.match(csv, /It is warm\..*\/summer\//);
});

await step("from cron, the ledger follows a clone, a slug, a correction and the trash", async () => {
  const clock = new Clock();
  const desk = newLedger("cron", { env: clock.env });
  desk.newTeam("Harbor Desk");
  function cron(...words) {
    clock.advance(3600);
    const { status, stdout } = desk.attempt(
      "import", site.url, "--own", "--allow-private", "--json", "--answer=unmarked=skip", ...words);
    return { status, checks: [], ...JSON.parse(stdout || "{}") };
  }
  const differences = ({ checks }) => checks.map((it) => `${it.difference} ${it.outcome}`).join();
  const answer = ({ questions }, word) =>
    cron(`--answer=${questions.find((it) => !it.answer).key}=${word}`);
  const addresses = () => desk.run("export", "--csv").split("\n")
    .flatMap((row) => row.match(/http:[^,]*\/(bridge[^/]*)\//)?.[1] ?? []).sort().join();
  const corrected = () => desk.attempt("search", "--corrected").stdout;

  const post = { title: "Bridge", content: "We looked.", claim: "The bridge is closed.", rating: "False" };
  const bridge = await site.publish(post);
  assert.equal(differences(cron()), "new new,new new");
  const clone = await site.publish({ ...post, claim: "The tunnel is closed." });
  assert.equal(differences(cron()), "new new");
  await site.change(bridge, { slug: "bridge-open" });
  assert.equal(differences(cron()), "moved changed");
  assert.equal(addresses(), "bridge-2,bridge-open");
  assert.doesNotMatch(corrected(), /closed/);

  await site.change(bridge, { rating: "True", correction: "We misread the notice." });
  assert.equal(differences(cron()), "corrected changed");
  assert.match(corrected(), /The bridge/);
  assert.doesNotMatch(corrected(), /The tunnel/);
  assert.match(desk.run("export", "--feed", "Harbor Desk"), /We misread the notice/);

  site.setMaintenance(true);
  assert.deepEqual([cron().status, cron().status], [4, 4]);
  site.setMaintenance(false);
  assert.equal(cron().status, 0);

  await site.trash(clone);
  cron();
  const gone = cron();
  assert.deepEqual([gone.status, differences(gone)], [5, "withdrawn waiting"]);
  assert.equal(addresses(), "bridge-2,bridge-open");
  answer(gone, "withdraw");
  assert.equal(addresses(), "bridge-open");
  await site.untrash(clone);
  const back = cron();
  assert.equal(differences(back), "restored waiting");
  answer(back, "import");
  assert.equal(addresses(), "bridge-2,bridge-open");
});

await browser.close();
await Promise.all([north.node.stop(), south.node.stop()]);
