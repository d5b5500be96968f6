// SPDX-License-Identifier: Apache-2.0
//
// From creating two desks to a lost laptop, with one check in between.
import assert from "node:assert/strict";

import { until } from "../../driver/index.js";
import {
  SENTENCE, acceptInvitation, addDeputy, approve, compareCodes, create, current,
  found, rate, site, startCheck, step, takeIn,
} from "./world.js";

const REASONS = "The timetable gives 35 minutes for every crossing.";
const REMARK = "My contact at the port says there is only one.";
const CLICKS_MAX = 14;

const inStep = (a, b) =>
  until("both nodes to have all records", () => {
    b.ledger.run("sync", a.node.peer);
    const [one, other] = [a, b].map(({ ledger }) => ledger.json("stats"));
    return one.records === other.records;
  });

export async function founding({ harbor, inland, ann, ben, ida }) {
  await step("a desk is created from the link with its token", async () => {
    const code = harbor.ledger.run("desk", "code");
    await ann.page.goto(`${harbor.url}#token=${code}`);
    await create(ann, harbor, ben.name, 1);
    await ann.sees("today.title");
    await ann.look("first-day");
  });

  await step("a mistyped setup code can be corrected", async () => {
    await ida.page.goto(inland.url);
    await ida.fill({ "create.code": "mistyped" });
    await found(ida, inland);
    await ida.sees("error.bad-code");
    await ida.fill({ "create.code": inland.ledger.run("desk", "code") });
    await create(ida, inland, "Jo Park", 0);
    await ida.sees("today.title");
    await inStep(harbor, inland);
    for (const [one, other] of [[harbor, inland], [inland, harbor]]) {
      one.team = one.ledger.json("team", "show", one.name).id;
      other.ledger.run("trust", "add", one.team);
    }
  });

  await step("a colleague is invited and admitted", async () => {
    await ann.press("invite");
    harbor.usedLink = await acceptInvitation(ben, ann);
    await compareCodes(ben, ann);
    await ann.fill({ "root.code": harbor.codes[1] });
    await ann.press("admit.role.editor", "admit.do");
    await ann.sees("error.recovery-code");
    await ann.look("admit");
    await ann.fill({ "root.code": harbor.codes[0] });
    await ann.confirm("admit");
    await ben.sees("today.title");
  });
}

export async function checking(world) {
  const { harbor, inland, ann, ben, ida } = world;
  const inputs = async () =>
    (await ann.page.evaluate("inputCount")) +
    (await ben.page.evaluate("inputCount"));
  await ann.open("today");
  const before = await inputs();

  await step("an address is taken in, quoted and judged", async () => {
    await ann.paste(`${site}ferry`);
    await ann.page.keyboard.press("Enter");
    await ann.page.getByText(SENTENCE).click({ position: { x: 60, y: 12 } });
    assert.equal(await ann.field("quote.claim").inputValue(), SENTENCE);
    await ann.sees("similar.none");
    await ann.look("quote");
    world.claim = await startCheck(ann);
    await ann.paste(`${site}timetable`);
    await ann.press("source.refutes");
    await ann.front.getByText("The crossing takes").click({ position: { x: 250, y: 12 } });
    await ann.look("passage");
    await ann.confirm("passage");
    await ann.reads("Winter timetable");
    await rate(ann, "false");
    await ann.field("judge.reasons").click();
    await ann.page.keyboard.insertText(REASONS);
    await ann.look("judge");
    await ann.press("judge.send");
    await ann.sees("waits.signoff.one", { names: ben.name });
    assert.equal(await ann.control("approve.last").count(), 0);
  });

  await step("the other desk has no word of it yet", async () => {
    await inStep(harbor, inland);
    for (const words of [SENTENCE, REASONS, "brass band", ben.name]) {
      assert.ok(harbor.ledger.hasWords(words) && !inland.ledger.hasWords(words), words);
    }
    const page = await fetch(`${harbor.node.url}claim/${world.claim}/`);
    assert.equal(page.status, 404);
    await ida.fill({ intake: SENTENCE });
    await ida.sees("similar.none");
  });

  await step("the approval publishes all of it, within 14 clicks", async () => {
    await ben.sees("today.mine");
    await ben.look("today");
    await ben.page.getByText(SENTENCE).click();
    await ben.press("approve.last");
    await ben.shownPage.getByText(REASONS).first().waitFor();
    await ben.sees("publish.files");
    await ben.look("publish");
    const start = Date.now();
    await ben.confirm("publish");
    await until("the check at the other desk", () => {
      const { claim, sources, verdicts } =
        inland.ledger.json("chain", world.claim);
      return (
        claim.places?.[0]?.state === "found" &&
        sources[0].place.state === "found" &&
        verdicts[0].is_current
      );
    });
    console.log(`        at the other desk after ${Date.now() - start} ms`);
    const count = (await inputs()) - before;
    console.log(`        ${count} clicks, keys and pastes by two people`);
    assert.ok(count <= CLICKS_MAX);
  });

  await step("the link, the card and the markup work", async () => {
    await ann.press("share");
    const [link, card, markup] = await Promise.all(
      ["link", "card", "markup"].map((it) => ann.field(`share.${it}`).inputValue()),
    );
    for (const url of [link, card.match(/src="(.*?)"/)[1]]) {
      assert.ok((await (await fetch(url)).text()).includes(SENTENCE), url);
    }
    const review = JSON.parse(markup.replace(/<.*>/g, ""));
    assert.equal(review.claimReviewed, SENTENCE);
    await ann.look("share");
    await ann.press("dialog.close");
  });
}

export async function correcting({ inland, ann, ben, ida, claim }) {
  await step("the other desk objects, and gets an answer", async () => {
    await ida.fill({ intake: SENTENCE.replace("20", "25") });
    await ida.sees("similar.differs.number");
    await ida.look("similar");
    await ida.page.getByRole("link", { name: SENTENCE }).click();
    await ida.press("object.open");
    await ida.fill({ "object.field": "You missed the morning express." });
    await ida.confirm("object");
    await ann.press("today");
    await ann.sees("today.title");
    await ann.reads("You missed the morning express.");
    await ann.look("objection");
    await ann.press("reply.open");
    await ann.fill({ "reply.field": "You are right. We will correct it." });
    await ann.confirm("reply");
    await ann.control("reply.open").waitFor({ state: "detached" });
    await ida.reads("You are right. We will correct it.");
  });

  await step("a correction is sent back, revised and published", async () => {
    await ann.open(`claim=${claim}`);
    await ann.press("check.correct", "judge.cause.error");
    await rate(ann, "misleading");
    await ann.fill({
      "judge.what": "We overlooked the express.",
      "judge.reasons": REASONS.replace("every crossing", "most crossings"),
    });
    await ann.press("judge.send");
    await ben.sees("changes");
    const added = await ben.page.locator("ins").allTextContents();
    assert.match(added[1], /: most crossings$/);
    await ben.press("send-back.do");
    await ben.fill({ "send-back.field": REMARK });
    await ben.confirm("send-back");
    await ben.look("approve");
    await ann.open("today");
    await ann.sees("inbox.sent-back");
    await ann.open(`judge=${claim}`);
    await ann.reads(REMARK);
    await ann.fill({ "source.url": `${site}express` });
    await ann.press("judge.send");
    await ann.sees("error.source-left");
    await ann.press("source.context");
    await ann.fill({ "picker.find": "ARRIVES after" });
    await ann.confirm("passage");
    await ann.reads("The morning express");
    // A poll may draw the source while the form is still sending it.
    await until("the emptied form", async () => (await ann.field("source.url").inputValue()) === "");
    await ann.press("judge.send");
    // The form of a check that was sent back already has the section of what waits.
    await ann.field("judge.reasons").waitFor({ state: "detached" });
    await ann.sees("check.waiting");
    assert.equal(current(inland, claim)[0].rating, "false");
    await approve(ben, claim);
    await ida.reads("We overlooked the express.");
    await ida.reads("It arrives after 20 minutes.");
    await ann.sees("elsewhere");
    await ann.look("corrected");
  });
}

export async function losing({ harbor, inland, ann, ben, claim }) {
  let forged;
  await step("a deputy ends the founder's lost key", async () => {
    const deputy = await addDeputy(ann, ben.name, harbor.codes[0]);
    await takeIn(ann, "Words of whoever found the laptop.");
    forged = await startCheck(ann);
    await inStep(harbor, inland);
    await ben.open("people");
    const row = ben.page.locator("li", { hasText: ann.name });
    await ben.control("people.revoke", row).click();
    await ben.press("revoke.why.lost");
    await ben.field("revoke.last").selectOption({ index: 2 });
    await ben.field("root.file").setInputFiles(deputy.recovery);
    const code = deputy.codes[0].toLowerCase().replaceAll("-", " ");
    await ben.fill({ "root.code": code });
    await ben.look("revoke");
    await ben.confirm("revoke");
    await ann.sees("ended");
    await ann.look("ended");
    await acceptInvitation(ann, ben);
    await compareCodes(ann, ben);
    await ben.fill({ "root.code": code });
    await ben.confirm("admit");
    await ann.sees("today.title");
  });

  await step("the command line verifies all of it, on both nodes", async () => {
    await inStep(harbor, inland);
    for (const desk of [harbor, inland]) {
      const { json, run, folder } = desk.ledger;
      const all = json("verify", "--all");
      assert.deepEqual([all.is_good, all.wrong, all.malformed], [true, 0, 0]);
      assert.equal(json("show", forged).state.validity, "revoked");
      const [verdict, ...more] = current(desk, claim);
      assert.deepEqual(
        [verdict.rating, verdict.change_cause, verdict.signoffs_count, more],
        ["misleading", "error", 1, []],
      );
      const { grants } = json("team", "show", harbor.team);
      assert.deepEqual(
        grants.map(({ state, is_log_forked }) => is_log_forked || state),
        ["in-force", "ended", "ended", "in-force", "in-force"],
      );
      run("prove", claim, "-o", `${folder}.proof`);
      assert.ok(json("verify", `${folder}.proof`).is_good);
    }
    assert.ok(harbor.ledger.hasWords(REMARK) && !inland.ledger.hasWords(REMARK));
  });
}
