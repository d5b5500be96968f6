// SPDX-License-Identifier: Apache-2.0
//
// A desk with one editor and one checker: private details that were missed, and
// what the checker says in the desk's name.
import assert from "node:assert/strict";
import { open } from "node:fs/promises";

import { BAR } from "../../../web/assets/desk/core/blackout.js";
import { Person } from "./person.js";
import {
  acceptInvitation, compareCodes, create, rate, reasonsOf, startCheck, startDesk,
  step, takeIn,
} from "./world.js";
import { launch, newPage, screenshot } from "../harness.js";
import { checkAt } from "../verify/story.js";

const PHONE = "07700 900456";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const viewport = { width: 390, height: 800 };
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const ben = await Person.arrive(browser, "Ben Ito");
let claim;

const publicPage = async () =>
  (await fetch(`${harbor.node.url}claim/${claim}/`)).text();

async function plan(who, id, words) {
  await who.open(`claim=${id}`);
  await who.press("blackout.open");
  await who.fill({ "blackout.words": words });
  await who.press("blackout.do");
}

/** Gives the id of the new wording. */
async function agree(who) {
  const before = who.page.url();
  await who.sees("blackout.confirm");
  await who.confirm("blackout.confirm");
  await who.page.waitForURL((url) => url.href !== before);
  await who.sees("blackout.confirm.done");
  return who.page.url().split("=")[1];
}

await step("a checker blacks out a draft, and keeps unfinished text", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, "Cyd Okafor", 1);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.press("admit.role.checker");
  await ann.confirm("admit");
  await ben.sees("today.title");

  await takeIn(ben, `Tilly Vane and Odo saw a wolf. Call ${PHONE} now.`);
  await ben.page.getByRole("button", { name: PHONE }).click();
  claim = await startCheck(ben);
  await rate(ben, "false");
  await ben.fill({ "judge.reasons": `Tilly Vane saw a dog.\nOdo has ${PHONE}.` });
  await ben.sees("draft.shared");
  await plan(ben, claim, "Odo");
  await ben.sees("stays.original");
  claim = await agree(ben);
  await ben.open(`judge=${claim}`);
  assert.equal(await reasonsOf(ben), `Tilly Vane saw a dog.\n${BAR} has ${PHONE}.`);
  await ben.press("judge.send");
  await ben.sees("check.waiting");
});

await step("the editor decides about what was blacked out in the message", async () => {
  await ann.open(`claim=${claim}`);
  await ann.press("approve.last");
  await ann.reads(/blacked this out before.*900456/);
  await screenshot(ann.page, "blackout-barred");
  await ann.press("choice.barred.take");
  await ann.confirm("decide");
  await ann.confirm("publish");
  assert.doesNotMatch(await publicPage(), /\bOdo\b/);
  assert.match(await publicPage(), /Tilly Vane/);
});

await step("a checker's answer waits for the editor", async () => {
  const { ledger } = harbor;
  ledger.run("key", "new", "--name", "hill");
  ledger.run("team", "found", "--hold=no", "--name", "Hill Desk");
  const { id } = ledger.json("chain", claim).verdicts[0].record;
  ledger.run("challenge", id, "--reason", "It howled.");
  await ben.open(`claim=${claim}`);
  await ben.press("reply-proposal.open");
  await ben.fill({ "reply-proposal.field": "Dogs howl, too." });
  await ben.confirm("reply-proposal");
  assert.doesNotMatch(await publicPage(), /Dogs howl/);
  await ann.open("today");
  await ann.sees("today.mine");
  await ann.open(`claim=${claim}`);
  await ann.press("publish.open");
  await ann.confirm("publish");
  assert.match(await publicPage(), /Dogs howl/);
});

await step("only the editor blacks out what is published", async () => {
  await plan(ben, claim, "Tilly Vane");
  await ben.sees("error.blackout.needs-editor");
  await ben.look("blackout");
  await screenshot(ben.page, "blackout-words");
  await ben.press("dialog.cancel");
  await plan(ann, claim, `tilly vane\n${PHONE}`);
  await ann.fill({ "root.code": harbor.codes[0] });
  await screenshot(ann.page, "blackout-effect");
  const shown = await agree(ann);
  await screenshot(ann.page, "blackout-done");
  const page = await publicPage();
  assert.doesNotMatch(page, /Tilly|900456/);
  assert.match(page, /<title>False/);
  assert.match(page, /Dogs howl/);
  assert.match(page, /by a fact-checker · approved by an editor/);
  await ann.reads(/by Ben Ito.*approved by Ann Lee/);
  const reader = await newPage(browser);
  assert.equal(await checkAt(reader, `${harbor.node.url}claim/${shown}/`), "passed");
  assert.match(await reader.textContent("#check"), /1 approval/);
  await reader.close();
});

await step("removing a copy's text leads on to its quote", async () => {
  await takeIn(ben, "The well is bad, and Timmy Roe is ill.\nPass it on.");
  await ben.page.locator(".saved-page").getByText("The well").first()
    .click({ position: { x: 30, y: 10 } });
  await ben.fill({ "quote.claim": "The well is bad." });
  await startCheck(ben);
  await ben.sees("blackout.open");
  await ben.press("saved.remove", "withdraw.erase");
  await ben.sees("saved.quote.next");
  await ben.press("discard.do");
  await ben.sees("saved.quote.left");
  await screenshot(ben.page, "blackout-quote");
  await ben.fill({ "blackout.words": "Timmy Roe" });
  await ben.press("blackout.do");
  claim = await agree(ben);
  await ben.open(`judge=${claim}`);
  await rate(ben, "false");
  await ben.fill({ "judge.reasons": "The water was tested." });
  await ben.press("judge.send");
  await ben.sees("check.waiting");
  await ann.open(`claim=${claim}`);
  await ann.press("approve.last");
  await ann.confirm("publish");
  assert.match(await publicPage(), /is ill/);
  assert.doesNotMatch(await publicPage(), /Timmy/);
});

await step("the dialog lists the other checks of the same message", async () => {
  await takeIn(ben, "Una Reed has seen the mill.");
  await ben.fill({ "quote.claim": "The mill burns, says Una Reed." });
  await ben.open(`quote=${await startCheck(ben)}`);
  await ben.fill({ "quote.claim": "The mill is sold, says Una Reed." });
  claim = await startCheck(ben);
  await plan(ben, claim, "Una Reed");
  await ben.sees("effect.other-checks");
  await ben.reads(/The mill burns/);
  await agree(ben);
});

await step("a picture with the words is erased", async () => {
  const picture = await browser.newPage({ viewport: { width: 800, height: 300 } });
  await picture.setContent(
    "<p style='font: 40px sans-serif'>Mia Quill says that all banks will close",
  );
  const path = `${harbor.ledger.folder}.png`;
  await picture.screenshot({ path });
  const { ledger } = harbor;
  const capture = ledger.run("capture", path);
  const id = ledger.run(
    "claim", "add", "--text", "Banks close.", "--capture", capture, "--show", "picture",
  );
  ledger.run("blackout", id, "--words", "Mia Quill");
  assert.equal(ledger.json("show", capture).state.body, "erased");
});

await step("a damaged text is not said to lack the words", async () => {
  const { ledger } = harbor;
  const id = ledger.run("claim", "add", "--text", "The ferry sank.");
  const twin = ledger.run("claim", "add", "--text", "Ida Moss sank the ferry.");
  ledger.run("link", twin, "repeats", id);
  const database = await open(`${ledger.folder}/db/data.mdb`, "r+");
  const bytes = (await database.readFile()).toString("latin1");
  for (const { index } of bytes.matchAll(/Moss sank/g)) await database.write("B", index);
  await database.close();
  await plan(ann, id, "Ida Moss");
  await ann.sees("error.blackout.unsearched");
});

await browser.close();
await harbor.node.stop();
