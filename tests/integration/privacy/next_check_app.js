// SPDX-License-Identifier: Apache-2.0
//
// The next check of a message, in another browser than that of its black-outs.
import assert from "node:assert/strict";

import { Person } from "../../browser/desk/person.js";
import {
  acceptInvitation, compareCodes, create, rate, startCheck, startDesk, step, takeIn,
} from "../../browser/desk/world.js";
import { launch } from "../../browser/harness.js";

const PHONE = "07700 900456";
const MESSAGE = `Zora Quill took the bus, ring ${PHONE}.\n\nThe school is shut, says ZORA QUILL.`;

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const ben = await Person.arrive(browser, "Ben Ito", { lang: "de" });
let claim;

async function expectBars(who) {
  await who.sees("quote.bars");
  await who.press("edited.share.text");
  const outgoing = await who.page.locator(".outgoing").innerText();
  assert.match(outgoing, /The school is shut/);
  assert.doesNotMatch(outgoing, /Zora|900456/i);
}

await step("a number is blacked out at first, and a name later", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, ben.name);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.press("admit.role.checker");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("admit");
  await ben.sees("today.title");
  await takeIn(ann, MESSAGE);
  await ann.press("edited.share.text");
  await ann.front.getByText(ann.t("edited.hide.words", { words: PHONE })).click();
  await ann.fill({ "quote.claim": "Zora Quill took the bus." });
  claim = await startCheck(ann);
  await ann.press("blackout.open");
  await ann.fill({ "blackout.words": "Zora Quill" });
  await ann.press("blackout.do");
  await ann.sees("blackout.confirm");
  await ann.confirm("blackout.confirm");
  await ann.sees("blackout.confirm.done");
  claim = ann.page.url().split("=")[1];
});

await step("a colleague's next check has both blacked out", async () => {
  await ben.open(`quote=${claim}`);
  await expectBars(ben);
});

await step("so has the same message when it is pasted again", async () => {
  await takeIn(ann, MESSAGE);
  await expectBars(ann);
});

await step("the name in the reasons goes out only if the editor says so", async () => {
  await ann.fill({ "quote.claim": "The school is shut." });
  await startCheck(ann);
  await rate(ann, "false");
  await ann.fill({ "judge.reasons": "Zora Quill has made it up." });
  await ann.press("publish.open");
  await ann.front.locator("fieldset", { hasText: /Zora Quill/ }).waitFor();
  await ann.press("decide.do");
  await ann.sees("error.unchosen");
  await ann.press("choice.barred.keep", "decide.do");
  await ann.sees("error.barred");
  await ann.press("choice.barred.take");
  await ann.confirm("decide");
  await ann.confirm("publish");
  await ann.sees("check.page");
});

await browser.close();
await harbor.node.stop();
