// SPDX-License-Identifier: Apache-2.0
//
// Follows the fact-checker's guide in the desk app, and takes its pictures.
//
//   run.sh guide_pictures.js [FOLDER]
import { execFileSync } from "node:child_process";
import { join } from "node:path";

import { scratch } from "../../driver/index.js";
import { Person } from "./person.js";
import {
  SENTENCE, acceptInvitation, addPage, compareCodes, create, rate, site, startCheck,
  startDesk, takeIn,
} from "./world.js";
import { launch } from "../harness.js";

const folder = process.argv[2] ?? scratch;
const viewport = { width: 1040, height: 700 };

// A palette makes the files a third of the size.
const SHRINK = `import sys, PIL.Image
PIL.Image.open(sys.argv[1]).quantize(128, 2).save(sys.argv[1], optimize=True)`;

/** Saves the window, scrolled to a message or else to the top. */
async function picture(who, name, key) {
  const path = join(folder, `${name}.png`);
  const top = key ? who.front.getByText(who.t(key), { exact: true }) : who.front;
  await top.first().evaluate((element) => {
    scrollBy(0, element.getBoundingClientRect().top - 30);
  });
  await who.page.screenshot({ path });
  execFileSync(new URL("../../../tools/python.sh", import.meta.url).pathname, ["-c", SHRINK, path]);
}

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const ann = await Person.arrive(browser, "Ann Lee", { viewport });
const ben = await Person.arrive(browser, "Ben Ito", { viewport });
ann.look = ben.look = (name) =>
  name === "files" && picture(ann, "keys", "recovery");

await ann.page.goto(harbor.url);
await ann.fill({ "create.code": harbor.ledger.run("desk", "code") });
await create(ann, harbor, ben.name, 1);
await ann.press("invite");
await acceptInvitation(ben, ann);
await compareCodes(ben, ann);
await ann.press("admit.role.editor");
await ann.fill({ "root.code": harbor.codes[0] });
await ann.confirm("admit");

await takeIn(ann, `${site}ferry`);
await ann.page.getByText(SENTENCE).click({ position: { x: 60, y: 12 } });
await ann.fill({ "quote.speaker": "Mayor Lind" });
await ann.sees("similar.none");
await picture(ann, "quote");

const claim = await startCheck(ann);
await addPage(ann, `${site}timetable`, "refutes", "takes 35 minutes");
await ann.reads("Winter timetable");
await rate(ann, "false");
await ann.fill({ "judge.reasons": "The timetable gives 35 minutes." });
await picture(ann, "judge");
await ann.press("judge.send");
await ann.sees("check.waiting");

await ben.open(`claim=${claim}`);
await ben.press("approve.last");
await ben.shownPage.getByText(SENTENCE).first().waitFor();
await picture(ben, "approve");
await ben.confirm("publish");
await ben.sees("share");

await browser.close();
await harbor.node.stop();
