// SPDX-License-Identifier: Apache-2.0
//
// Partners vouch for the time of each other's verdicts and saved pages.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { parseId } from "../../../web/assets/verify/id.js";
import { axe, fits, launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import {
  Clock, Ledger, check, newLedger, scratch, startNode, until,
} from "../../driver/index.js";
import {
  DAY, bePartners, chainAt, clock, edited, endBacklog, itemsOf, names, newDesk, proofAt,
  publish, receiptsOf, verified, witnessed,
} from "./desks.js";

const BOTH = "Coast sound,Inland sound";
const harbor = await newDesk("Harbor");
const inland = await newDesk("Inland");
const coast = await newDesk("Coast");
const before = publish(harbor.ledger, "The dam was built in a day.", -400 * DAY);
const browser = await launch();
const page = await newPage(browser);
const pageOf = ({ claim }, desk = harbor) => `${desk.url}claim/${claim}/`;
const textOf = async (...where) => (await (await fetch(pageOf(...where))).text()).replace(/<[^>]*>/g, "");
const numbersIn = (proof) => receiptsOf(itemsOf(proof)).map(([, , receipt]) => receipt[2]);

/** Publishes a check, and waits for both witnesses. */
async function settle(text) {
  const made = publish(harbor.ledger, text);
  await witnessed(harbor, made, BOTH);
  return made;
}

bePartners(harbor, inland);
bePartners(harbor, coast);
let fresh;

await check("work from before the partnership is dated, and not suspected", async () => {
  assert.equal((await witnessed(harbor, before, BOTH)).dating, "older");
  assert.match(await textOf(before), /This is older work/);
  assert.doesNotMatch(await textOf(before), /own statement|had this/);
  assert.equal(await checkAt(page, pageOf(before)), "passed");
  assert.match(await page.innerText("[data-step=witnesses]"), /Inland. had this by .* UTC\./);
});

await check("older work may take longer to arrive than a round of receipts", async () => {
  clock.advance(60);
  const slow = publish(harbor.ledger, "The dike was built in a night.", -400 * DAY);
  assert.equal((await witnessed(harbor, slow, BOTH)).dating, "older");
});

await check("verdicts and saved pages get witnesses without any set-up", async () => {
  endBacklog();
  fresh = await settle("The pier is sinking.");
  const receipts = receiptsOf(itemsOf(await proofAt(harbor, fresh.claim)));
  assert.ok(receipts.every(([, , receipt]) => receipt[1] !== 1), "it still counts as backlog");
  const { claim, verdicts } = await chainAt(harbor, fresh.claim);
  assert.deepEqual([names(claim.places[0].archived.witnesses), verdicts[0].dating], [BOTH, null]);
  const { text } = harbor.ledger.attempt("chain", fresh.claim);
  assert.equal(text.match(/✓ (Inland|Coast) had this by/g).length, 4);
  const { status, of } = await verified(await proofAt(harbor, fresh.claim));
  assert.deepEqual([status, names(of(fresh.verdict).witnesses), names(of(fresh.capture).witnesses)], [0, BOTH, BOTH]);
  assert.equal(await checkAt(page, pageOf(fresh)), "passed");
  assert.match(await page.innerText("[data-step=witnesses]"), /valid receipt from another desk’s server: 2/);
});

await check("a room names only the witnesses that it counts", () => witnessed(inland, fresh, "Inland sound"));

await check("receipts are not listed as records, and an idle network writes none", async () => {
  const { records, teams } = harbor.ledger.json("stats");
  assert.deepEqual([teams, harbor.ledger.json("log", "--limit", "1000").records.length], [3, records]);
  const first = await settle("The ferry is late.");
  // Inland doesn't follow Coast, so it is idle for these four rounds.
  for (const text of ["One.", "Two.", "Three.", "Four."]) {
    await witnessed(harbor, publish(coast.ledger, text), "Harbor sound");
  }
  const next = await settle("The ferry is later.");
  const last = Math.max(...numbersIn(await proofAt(inland, first.claim)));
  assert.ok(Math.min(...numbersIn(await proofAt(inland, next.claim))) <= last + 3);
});

await check("a backdated verdict is exposed", async () => {
  const late = publish(harbor.ledger, "The bridge will fall.", -9 * 365 * DAY);
  assert.equal((await witnessed(harbor, late, BOTH)).dating, "late");
  const { text, of, standing } = await verified(await proofAt(harbor, late.claim));
  assert.deepEqual([of(late.verdict).dating, of(late.capture).dating, standing], ["late", "late", "single"]);
  assert.match(text, /is only the desk's own statement/);
  assert.equal(await checkAt(page, pageOf(late)), "passed");
  assert.match(await page.innerText("article .notice"), /no witness had it then/);
  await axe(page);
  await screenshot(page, "time-backdated");
  await page.setViewportSize({ width: 390, height: 800 });
  await fits(page);
  await screenshot(page, "time-backdated-phone");
  assert.equal(await checkAt(page, `${harbor.url}ar/claim/${late.claim}/`), "passed");

  const lie = async (selector, change) => {
    await page.goto(pageOf(late));
    await page.locator(selector).first().evaluate(change);
    await page.press("#check a", "Enter");
    return (await page.waitForSelector(".check-result[data-outcome]")).getAttribute("data-outcome");
  };
  assert.equal(await lie("article .notice", (notice) => notice.remove()), "open");
  assert.equal(await lie("article .notice", (line) => (line.textContent = "Inland had this by 2017.")), "failed");
});

await check("an imported check has no remark", async () => {
  const { claim } = fresh;
  const verdict = harbor.run("verdict", "add", claim, "--rating", "false", "--rationale", "Long ago.",
    "--published", "2017-03-01", "--beside", "--publish");
  assert.equal((await witnessed(harbor, { claim, verdict }, BOTH)).dating, null);
});

await check("a draft's page is dated, but its verdict only when it is published", async () => {
  harbor.run("team", "profile", "--hold", "yes");
  fs.writeFileSync(join(scratch, "leak.txt"), "The well is dry.");
  const capture = harbor.run("capture", "leak.txt");
  const claim = harbor.run("claim", "add", "--text", "The well is dry.", "--capture", capture);
  const verdict = harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.");
  const inside = () => harbor.ledger.json("chain", claim);
  await settle("The well is wet.");
  await until("the page's receipts", () => names(inside().claim.places[0].archived.witnesses) === BOTH);
  assert.deepEqual(inside().verdicts[0].witnesses, []);
  harbor.run("publish", verdict);
  assert.equal((await witnessed(harbor, { claim, verdict }, BOTH)).dating, null);
  harbor.run("team", "profile", "--hold", "no");
});

await check("a changed receipt is named, and changes no standing", async () => {
  const proof = await proofAt(harbor, before.claim);
  const changes = [
    (receipt) => (receipt[3] -= 400 * DAY),
    (receipt) => (receipt[1] = 2),
    (receipt) => (receipt[6][0] ^= 1),
    (receipt) => (receipt[7] = receipt[7].subarray(32)),
    (receipt) => (receipt[8][5] ^= 1),
    (receipt) => receipt.pop(),
  ];
  for (const change of changes) {
    const { status, text, report, standing } = await verified(edited(proof, (items) => {
      change(receiptsOf(items)[0][2]);
      return items;
    }));
    assert.deepEqual([status, report.forged_receipts, report.is_good, standing], [1, 1, false, "single"]);
    assert.match(text, /receipt was changed or forged/);
  }
});

await check("a receipt under another desk's name does not count", async () => {
  const { of } = await verified(edited(await proofAt(harbor, before.claim), (items) => {
    for (const item of receiptsOf(items)) item[0] = Buffer.from(parseId(harbor.team).hex, "hex");
    return items;
  }));
  assert.deepEqual([names(of(before.verdict).witnesses), of(before.verdict).dating], ["null unknown,null unknown", null]);
});

await check("a witness with a wrong clock is named", async () => {
  const slow = await newDesk("Slow", { env: new Clock(-30 * DAY).env });
  const fast = await newDesk("Fast", { env: new Clock(30 * DAY).env });
  const lone = await newDesk("Lone");
  for (const desk of [slow, fast]) {
    lone.run("trust", "add", desk.team);
    desk.run("trust", "add", lone.team);
  }
  await lone.node.stop();
  await lone.start(`allow = open`);
  for (const desk of [slow, fast]) desk.run("peer", "add", lone.node.peer);
  const made = publish(lone.ledger, "The clock is right.");
  assert.equal((await witnessed(lone, made, "Fast clock,Slow clock")).dating, null);
  const { status, text, standing } = await verified(await proofAt(lone, made.claim));
  assert.deepEqual([status, standing], [0, "single"]);
  assert.match(text, /! Slow dates this .* but its clock or the author's is wrong/);
  assert.equal(await checkAt(page, pageOf(made, lone)), "passed");
  assert.match(await page.innerText("[data-step=witnesses]"), /Fast. dates this .* is wrong/);
  await Promise.all([slow, fast, lone].map(({ node }) => node.stop()));
});

await check("a mirror, a static site, a backup and a repair keep the witnesses", async () => {
  const copy = newLedger("mirror");
  const first = await startNode(newLedger("key"));
  await first.stop();
  fs.copyFileSync(join(scratch, "key/node.key"), join(copy.folder, "node.key"));
  await harbor.node.stop();
  await harbor.start(`mirrors = ${first.id}`);
  const mirror = await startNode(copy, { config: `[network]\nmirror-of = ${harbor.node.peer}` });
  await witnessed({ ...mirror, name: "the mirror" }, before, BOTH);
  assert.deepEqual(await proofAt(mirror, before.claim), await proofAt(harbor, before.claim));
  await mirror.stop();

  await inland.node.stop();
  const made = publish(harbor.ledger, "The site is static.");
  await witnessed(harbor, made, "Coast sound");
  const written = () => {
    harbor.run("site", "site", "--url", "https://harbor.example/");
    return fs.readFileSync(join(scratch, `site/claim/${made.claim}/index.html`), "utf8");
  };
  async function witnessesOnSite() {
    written();
    const proof = fs.readFileSync(join(scratch, `site/api/v1/claims/${made.claim}/proof`));
    return names((await verified(proof)).of(made.verdict).witnesses);
  }
  assert.equal(await witnessesOnSite(), "Coast sound");
  await inland.start();
  await witnessed(harbor, made, BOTH);
  assert.equal(await witnessesOnSite(), BOTH);
  assert.ok(written().includes(` ${inland.url.slice(0, -1)}`), "the page may ask its partners");

  harbor.run("backup", "--all", "kept");
  const restored = new Ledger("restored");
  restored.run("restore", "kept");
  restored.run("check", "--repair");
  assert.equal(names(restored.json("chain", made.claim).verdicts[0].witnesses), BOTH);
});

await check("a witness that was off warns only about the time before", async () => {
  await inland.node.stop();
  const honest = publish(harbor.ledger, "The lock is open.");
  const backdated = publish(harbor.ledger, "The lock will open.", -8 * DAY);
  await witnessed(harbor, backdated, "Coast sound");
  clock.advance(2 * DAY);
  await inland.start();
  for (const [made, dating] of [[honest, "older"], [backdated, "late"]]) {
    assert.equal((await witnessed(inland, made, "Inland sound")).dating, dating);
    const card = await (await fetch(`${inland.url}card/${made.claim}/`)).text();
    assert.equal(card.includes("No witness had it then"), dating === "late");
  }
});

await check("it remembers its outage after another restart", async () => {
  await inland.node.stop();
  await inland.start();
  const during = publish(harbor.ledger, "The lock is shut.", -1.5 * DAY);
  const earlier = publish(harbor.ledger, "The lock will shut.", -8 * DAY);
  assert.equal((await witnessed(inland, during, "Inland sound")).dating, "older");
  assert.equal((await witnessed(inland, earlier, "Inland sound")).dating, "late");
});

await check("a server that its desk has left is a former one", async () => {
  coast.run("desk", "remove", coast.node.id);
  await witnessed(harbor, before, "Coast former,Inland sound");
  const { of } = await verified(await proofAt(harbor, before.claim));
  assert.equal(names(of(before.verdict).witnesses), "Coast former,Inland sound");
  assert.equal(await checkAt(page, pageOf(before)), "passed");
});

await check("a server that the author names as its own can't vouch, but still warns", async () => {
  const node = inland.node.id;
  harbor.run("desk", "add", node);
  harbor.run("desk", "remove", node);
  const late = publish(harbor.ledger, "The tower will fall.", -9 * 365 * DAY);
  assert.equal((await witnessed(inland, late, "Inland own")).dating, "late");
  const { text, of } = await verified(await proofAt(inland, late.claim));
  assert.deepEqual([names(of(late.verdict).witnesses), of(late.verdict).dating], ["Inland own", "late"]);
  assert.match(text, /has named that server as its own, so it does not count/);
  assert.equal(await checkAt(page, pageOf(late, inland)), "passed");
});

await check("what a server signed before the author named it still counts", async () => {
  await witnessed(inland, before, "Inland sound");
  const { of } = await verified(await proofAt(inland, before.claim));
  assert.equal(names(of(before.verdict).witnesses), "Inland sound");
});

await check("a new neighbour does not take over its server's receipts", async () => {
  const made = publish(inland.ledger, "The lake is deep.");
  await witnessed(harbor, made, "Harbor sound");
  for (const name of ["a", "b", "c"]) {
    harbor.ledger.newTeam(name, name);
    harbor.run("desk", "add", "--as", name);
  }
  harbor.run("prove", made.claim, "-o", "lake.proof");
  const { of } = await verified(fs.readFileSync(join(scratch, "lake.proof")));
  assert.equal(names(of(made.verdict).witnesses), "Harbor sound");
});

await check("a team that was only trusted brings older work when it becomes a partner", async () => {
  const hill = await newDesk("Hill");
  hill.run("export", "--all", "-o", "hill.assay");
  inland.run("trust", "add", hill.team);
  inland.run("import", "hill.assay");
  const old = publish(hill.ledger, "The hill is old.", -400 * DAY);
  for (const text of ["One.", "Two.", "Three."]) {
    await witnessed(inland, publish(harbor.ledger, text, 0, "--as", "root"), "Inland own");
  }
  endBacklog();
  bePartners(inland, hill);
  assert.equal((await witnessed(hill, old, "Inland sound")).dating, "older");
  await hill.node.stop();
});

await browser.close();
await Promise.all([harbor, inland, coast].map(({ node }) => node.stop()));
