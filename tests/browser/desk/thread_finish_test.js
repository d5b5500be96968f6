// SPDX-License-Identifier: Apache-2.0
//
// An editor reads, schedules and publishes a thread's checks in one dialog.
import assert from "node:assert/strict";

import { Person } from "./person.js";
import {
  acceptInvitation, compareCodes, create, rate, startCheck, startDesk, step, takeIn,
} from "./world.js";
import { axe, launch, screenshot } from "../harness.js";

const SAID = ["Owls vote twice.", "Cats bark at night.", "Eels sing in choirs.", "Moles see well."];
const TEXT = [...SAID, "Olga told me in private."].join("\n\n");

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee");
const ben = await Person.arrive(browser, "Ben Ito");
const dialog = ann.page.locator("dialog");
const claims = [];

const out = () => claims.map((id) => !harbor.ledger.json("show", id).state.is_waiting);

await step("a checker sends three checks of a thread, and enters a fourth", async () => {
  await ann.page.goto(`${harbor.url}#token=${harbor.ledger.run("desk", "code")}`);
  await create(ann, harbor, ben.name, 1);
  await ann.press("invite");
  await acceptInvitation(ben, ann);
  await compareCodes(ben, ann);
  await ann.press("admit.role.checker");
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm("admit");
  await ben.sees("today.title");
  for (const hasText of SAID) {
    await takeIn(ben, TEXT);
    await ben.page.locator(".saved-page > p", { hasText }).click({ position: { x: 9, y: 9 } });
    claims.push(await startCheck(ben));
    if (hasText === SAID[3]) break;
    await rate(ben, "false");
    await ben.fill({ "judge.reasons": `The zoo denies that. <b>${hasText}</b>` });
    await ben.press("judge.send");
    await ben.sees("check.waiting");
  }
});

await step("the editor reads all, and leaves one out", async () => {
  await takeIn(ann, TEXT);
  await ann.press("finish.open");
  await ann.sees("finish.stays");
  const shown = await dialog.innerText();
  for (const words of SAID.slice(0, 3)) assert.ok(shown.includes(`<b>${words}</b>`), shown);
  // The claim's quote, and the copy that goes out with it.
  assert.equal(await dialog.locator("blockquote", { hasText: SAID[0] }).count(), 2);
  assert.doesNotMatch(shown, /Olga|[0-9a-f]{64}/);
  await axe(ann.page);
  await screenshot(ann.page, "thread-finish");
  await dialog.getByLabel(SAID[1]).uncheck();
  await ann.press("publish.time.later");
  await ann.fill({ "publish.hour": "2035-10-09T06:00" });
  assert.ok(!await dialog.getByLabel(SAID[1]).isChecked());
  await ann.confirm("finish");
  await ann.sees("finish.signed");
  const { records } = harbor.ledger.json("list", "waiting");
  assert.equal(new Set(records.flatMap((it) => it.schedule ?? [])).size, 2);
  assert.deepEqual(out(), [false, false, false, false]);
});

await step("scheduled checks stay when the rest goes out", async () => {
  await ann.press("finish.open");
  await ann.sees("finish.stays.scheduled");
  await ann.confirm("finish");
  await ann.sees("progress.page");
  assert.deepEqual(out(), [false, true, false, false]);
});

await browser.close();
await harbor.node.stop();
