// SPDX-License-Identifier: Apache-2.0
//
// A room leaves something out, or shows one of two histories. Partners tell.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";

import { secondOpinion } from "../../../web/assets/verify/index.js";
import { axe, fits, launch, newPage, screenshot } from "../../browser/harness.js";
import { checkAt } from "../../browser/verify/story.js";
import { Ledger, attempt, check, scratch, until } from "../../driver/index.js";
import {
  DAY, bePartners, chainAt, clock, edited, endBacklog, newDesk, proofAt, publish,
  verified, witnessed,
} from "./desks.js";

const harbor = await newDesk("Harbor");
const inland = await newDesk("Inland");
bePartners(harbor, inland);
const ASK = ["--ask", "--allow-private"];
const browser = await launch();
const page = await newPage(browser);
const asked = [];
page.on("request", (request) => request.url().startsWith(inland.url) && asked.push(request.url()));

/** Publishes a check. The reader's page and proof then stay as they are, as in a lying room. */
async function snapshot(text, ...more) {
  const made = publish(harbor.ledger, text, 0, ...more);
  await witnessed(harbor, made, "Inland sound");
  await witnessed(inland, made, "Inland sound");
  const url = `${harbor.url}claim/${made.claim}/`;
  asked.length = 0;
  assert.equal(await checkAt(page, url), "passed");
  return { ...made, url, proof: await proofAt(harbor, made.claim) };
}

async function askInBrowser() {
  assert.deepEqual(asked, [], "nobody is asked before the reader says so");
  await page.click(".check-opinion button");
  await page.waitForSelector(".check-opinion [role=status] p");
  const text = (await page.innerText(".check-opinion [role=status]")).replace(/[\u2068\u2069]/g, "");
  return { text, outcome: await page.getAttribute(".check-result", "data-outcome") };
}

/** What `assay verify --ask` says, once a partner knows more than the proof. */
async function refuted(proof, what) {
  fs.writeFileSync(join(scratch, "old.proof"), proof);
  await until(`the ${what} at Inland`, () => attempt(["verify", "old.proof", ...ASK]).status === 1);
  return verified(proof, ...ASK);
}

async function exposes(made, what, words, standing) {
  const result = await refuted(made.proof, what);
  assert.deepEqual(result.report.second_opinion.left_out.map((each) => each.what), [what]);
  assert.deepEqual([result.status, result.standing], [1, standing]);
  assert.match(result.text, new RegExp(`The file lacks a ${what} by Harbor`));
  const { text, outcome } = await askInBrowser();
  assert.equal(outcome, "failed");
  assert.match(text, words);
  assert.ok(await page.isVisible(".check-alarm"));
  return text;
}

await check("an honest room is confirmed", async () => {
  const made = await snapshot("The sea is rising.");
  const { status, text } = await verified(made.proof, ...ASK);
  assert.deepEqual([status, /have no correction, retraction or revocation/.test(text)], [0, true]);
  const seen = await askInBrowser();
  assert.deepEqual([seen.outcome, /answered[^]*no correction/.test(seen.text)], ["passed", true]);
  assert.equal((await verified(made.proof, "--room", made.url.replace(harbor.url, inland.url), "--allow-private")).status, 0);
  assert.match((await verified(made.proof, "--ask")).text, /add --allow-private\. ○ No partner answered/);
  assert.equal(attempt(["verify", "some.proof", "--room", "inland"]).status, 2);
});

await check("a withheld retraction is exposed", async () => {
  const made = await snapshot("The pier is sinking.");
  harbor.run("retract", made.verdict, "--reason", "We were wrong.");
  await exposes(made, "retraction", /left out a retraction by Harbor/, "none");
  await axe(page);
  await screenshot(page, "time-opinion");
  await page.setViewportSize({ width: 390, height: 800 });
  await fits(page);
});

await check("a withheld correction is exposed", async () => {
  const made = await snapshot("The ferry is late.");
  harbor.run("verdict", "add", made.claim, "--rating", "true", "--rationale", "Yes.", "--correction", "We misread.");
  await exposes(made, "correction", /a correction by Harbor[^]*the result is: True/, "single");
  assert.equal((await chainAt(harbor, made.claim)).verdicts[0].other_history, null);
});

await check("a new wording is exposed, even if it is withdrawn", async () => {
  const made = await snapshot("The pier cost 9 million.");
  const next = harbor.ledger.run("claim", "correct", made.claim, "--text=The pier cost 8 million.");
  harbor.ledger.run("claim", "correct", next, "--text=The pier cost 7 million.");
  const retraction = harbor.ledger.run("retract", next, "--reason=Never said.");
  await until("the retraction", () => inland.ledger.attempt("show", retraction).status === 0);
  const { report } = await refuted(made.proof, "correction");
  assert.deepEqual(report.second_opinion.left_out.map(({ what }) => what), ["correction"]);
  assert.equal((await askInBrowser()).outcome, "failed");
});

await check("a hidden correction is exposed", async () => {
  const made = await snapshot("The tram is slow.");
  const verdict = harbor.run("verdict", "add", made.claim, "--rating", "true", "--rationale", "Yes.", "--correction", "We misread.");
  await witnessed(inland, { ...made, verdict }, "Inland sound");
  harbor.run("hide", verdict, "--reason", "Embarrassing.");
  assert.equal(await checkAt(page, made.url), "passed");
  await exposes({ ...made, proof: await proofAt(harbor, made.claim) }, "correction", /the result is: True/, "single");
});

await check("a partner shows a late date whose receipts the room has dropped", async () => {
  endBacklog();
  const made = publish(harbor.ledger, "The mast will fall.", -400 * DAY);
  assert.equal((await witnessed(inland, made, "Inland sound")).dating, "late");
  await witnessed(harbor, made, "Inland sound");
  const bare = edited(await proofAt(harbor, made.claim), (items) => items.filter(([word]) => word !== "receipt"));
  const { text, report } = await verified(bare, ...ASK);
  const late = [made.capture, made.verdict];
  assert.deepEqual(report.second_opinion.rooms[0].late.sort(), late);
  assert.match(text, /Its witnesses got verdict1\w+ long after its date/);
  const padded = edited(await proofAt(harbor, made.claim), (items) => [
    ...items,
    ...Array(20).fill(items.filter(([word]) => word === "receipt")).flat()
      .map(([word, [desk, , receipt]]) => [word, [desk, 0, receipt]]),
  ]);
  assert.equal((await verified(padded)).of(made.verdict).dating, "late", "receipts with a wrong clock hide nothing");
  assert.deepEqual(secondOpinion(Uint8Array.from(bare), [await proofAt(inland, made.claim)]).answers[0].late.sort(), late);
});

await check("another room's own verdicts change nothing", async () => {
  const { claim } = publish(harbor.ledger, "The quay is long.");
  harbor.run("export", "--all", "-o", "quay.assay");
  const stranger = await newDesk("Stranger");
  stranger.run("trust", "add", harbor.team);
  stranger.run("import", "quay.assay");
  stranger.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.");
  const { status, standing } = await verified(await proofAt(harbor, claim), "--room", stranger.url, "--allow-private");
  assert.deepEqual([status, standing], [0, "single"]);
  await stranger.node.stop();
});

/** Signs in a copy of the ledger, as after a restore, and gives that to a ledger. */
function inCopy(copy, to, ...words) {
  const { run } = new Ledger(copy, { env: clock.env });
  const id = run(...words);
  run("export", "--all", "-o", `${copy}.assay`);
  to.run("import", `${copy}.assay`);
  return id;
}

async function fork(copy, text, rating) {
  const claim = harbor.run("claim", "add", "--text", text, "--url", "https://forum.example/2");
  harbor.run("backup", "--all", `${copy}.backup`);
  new Ledger(copy).run("restore", `${copy}.backup`);
  const verdict = harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.");
  await witnessed(harbor, { claim, verdict }, "Inland sound");
  const url = `${harbor.url}claim/${claim}/`;
  const made = { claim, verdict, url, proof: await proofAt(harbor, claim) };
  const other = inCopy(copy, inland, "verdict", "add", claim, "--rating", rating, "--rationale", "So.");
  await witnessed(harbor, { claim, verdict: other }, "Inland sound");
  return { ...made, other };
}

await check("two histories stay visible, with both signatures", async () => {
  const { claim, verdict, other, url, proof } = await fork("twin", "The bridge is safe.", "false");
  const { text, report } = await verified(proof, ...ASK);
  assert.deepEqual(report.second_opinion.left_out.map(({ what, id }) => [what, id]), [["verdict", other]]);
  assert.match(text, /two histories: the same key signed another rating/);

  harbor.run("retract", other, "--reason", "Never mind.");
  harbor.run("verdict", "add", claim, "--rating", "mixed", "--rationale", "Both.", "--correction", "Neither.");
  const { verdicts } = await chainAt(harbor, claim);
  assert.deepEqual(verdicts.flatMap((each) => each.other_history ?? []).sort(), [verdict, other].sort());
  assert.equal(await checkAt(page, url), "open page");
  const notices = await page.locator("article .notice", { hasText: "Two histories" }).allInnerTexts();
  assert.equal(new Set(notices.map((each) => /(?:[0-9a-f]{16}\s*){8}/.exec(each)[0])).size, 2);
  assert.match(await page.innerText("[data-step=witnesses]"), /in two histories/);
  await fits(page);
  await screenshot(page, "time-histories");
  await page.goto(url);
  await page.locator("article .notice", { hasText: "Two histories" }).first().evaluate((notice) => notice.remove());
  await page.press("#check a", "Enter");
  await page.waitForSelector(".check-result[data-outcome=failed]");
});

await check("forks from a restore or a schedule raise no alarm", async () => {
  const restored = await fork("restored", "The tunnel is safe.", "true");
  const claim = harbor.run("claim", "add", "--text", "The road is safe.", "--url", "https://forum.example/3");
  const at = new Date(1000 * (clock.now() + 600)).toJSON().replace(/\.\d+/, "");
  harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.", "--at", at);
  harbor.run("verdict", "add", claim, "--rating", "mixed", "--rationale", "So far.", "--beside");
  clock.advance(600);
  await until("the set hour", async () => (await chainAt(harbor, claim)).verdicts.length === 2);
  for (const each of [restored.claim, claim]) {
    assert.doesNotMatch(await (await fetch(`${harbor.url}claim/${each}/`)).text(), /histories|branch/);
    assert.doesNotMatch(harbor.ledger.attempt("chain", each).text, /histories|! its author/);
    assert.doesNotMatch((await verified(await proofAt(harbor, each))).text, /histories/);
  }
});

await check("a withheld revocation is exposed", async () => {
  harbor.run("key", "new", "--name", "ben", "--no-passphrase");
  harbor.run("team", "member", "ben", "--name", "Ben", "--role", "editor", "--signoffs", "0", "--as", "root");
  const { claim } = publish(harbor.ledger, "The key is safe.", 0, "--as", "root");
  const verdict = harbor.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.", "--beside", "--as", "ben");
  await witnessed(harbor, { claim, verdict }, "Inland sound");
  const proof = await proofAt(harbor, claim);
  const stolen = await snapshot("The thief wrote this.", "--as", "ben");
  harbor.run("team", "revoke", "ben", "--nothing-good", "--as", "root");
  const { report, standing } = await refuted(proof, "revocation");
  assert.deepEqual([report.second_opinion.left_out.map(({ what }) => what), standing], [["revocation"], "single"]);
  assert.equal(secondOpinion(proof, [await proofAt(inland, claim)]).leftOut[0].what, "revocation");

  await exposes(stolen, "revocation", /Harbor has revoked or replaced a key/, "none");
  const answer = await fetch(`${inland.url}api/v1/claims/${stolen.claim}/revocation`);
  assert.deepEqual([answer.status, (await answer.text()).includes("thief")], [200, false]);
  assert.equal((await fetch(`${inland.url}api/v1/claims/${claim}/revocation`)).status, 404);
});

await check("a revocation by which nothing falls is only a remark", async () => {
  harbor.run("key", "new", "--name", "eva", "--no-passphrase");
  harbor.run("team", "member", "eva", "--name", "Eva", "--role", "editor", "--signoffs", "0", "--as", "root");
  const { proof } = await snapshot("The author has left.", "--as", "eva");
  const [, last] = harbor.ledger.attempt("team", "revoke", "eva", "--as", "root").stderr.match(/--last (\w{20,})/);
  harbor.run("team", "revoke", "eva", "--last", last, "--as", "root");
  fs.writeFileSync(join(scratch, "old.proof"), proof);
  await until("the revocation", () => /revocation by Harbor/.test(attempt(["verify", "old.proof", ...ASK]).text));
  const { status, report, text } = await verified(proof, ...ASK);
  const { left_out: leftOut, remarks } = report.second_opinion;
  assert.deepEqual([status, leftOut, remarks.map(({ what }) => what)], [0, [], ["revocation"]], text);
  assert.doesNotMatch(text, /✗/);
  const inBrowser = await askInBrowser();
  assert.equal(inBrowser.outcome, "passed");
  assert.match(inBrowser.text, /Harbor has revoked or replaced a key. That changes nothing/);
});

await check("a partner does not confirm a witness that the desk made up", async () => {
  const puppet = await newDesk("Reuters");
  harbor.run("partner", "add", puppet.url, "--allow-private", "--as", "root");
  puppet.run("partner", "add", harbor.url, "--allow-private");
  const made = publish(harbor.ledger, "The witness is real.", 0, "--as", "root");
  await witnessed(harbor, made, "Inland sound,Reuters sound");
  await witnessed(inland, made, "Inland sound");
  const proof = await proofAt(harbor, made.claim);
  const { text, report } = await verified(proof, "--room", inland.url, "--allow-private");
  assert.deepEqual(report.second_opinion.rooms[0].unconfirmed, [puppet.team]);
  assert.match(text, /It does not confirm the witness Reuters/);
  assert.ok(text.includes(`Reuters ${puppet.team}`));
  await checkAt(page, `${harbor.url}claim/${made.claim}/`);
  await page.click(".check-opinion button");
  await page.getByText(/does not confirm the witness .Reuters/).waitFor();

  puppet.run("desk", "remove", puppet.node.id);
  await witnessed(harbor, made, "Inland sound,Reuters former");
  assert.equal((await verified(proof, "--room", harbor.url, "--allow-private")).status, 0, "a removed server is no retraction");

  await Promise.all([puppet.node.stop(), inland.node.stop()]);
  const alone = await verified(proof, ...ASK);
  assert.deepEqual([alone.status, /No partner answered/.test(alone.text)], [4, true]);
  await page.click(".check-opinion button");
  await page.getByText("No partner answered").waitFor();
  assert.deepEqual(secondOpinion(proof, [fs.readFileSync(join(scratch, "post.html"))]).answers, [undefined]);
});

await browser.close();
await harbor.node.stop();
