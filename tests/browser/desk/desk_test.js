// SPDX-License-Identifier: Apache-2.0
//
// Three browsers play two desks on two nodes. Ben works in German at 320 px,
// and Ida in the dark scheme; axe-core checks the screens on the way.
//
//   --full            adds the rarer paths, and checks each screen at both sizes
//   --swap-languages  everybody works in the other language
import * as day from "./day.js";
import * as keys from "./keys.js";
import { IS_FULL, NARROW, Person } from "./person.js";
import { redrawing } from "./redrawing.js";
import * as story from "./story.js";
import "./texts.js";
import { startDesk } from "./world.js";
import { launch } from "../harness.js";

const browser = await launch();
const harbor = await startDesk("Harbor Desk");
const inland = await startDesk("Inland Desk", "--peer", harbor.node.peer);
const world = {
  browser,
  harbor,
  inland,
  ann: await Person.arrive(browser, "Ann Lee"),
  ben: await Person.arrive(browser, "Ben Ito", { lang: "de", viewport: NARROW }),
  ida: await Person.arrive(browser, "Ida Berg", { colorScheme: "dark" }),
};

await story.founding(world);
await redrawing(world);
await story.checking(world);
await story.correcting(world);
await story.losing(world);
await keys.keeping(world);
if (IS_FULL) {
  const claim = await day.surviving(world);
  await day.withdrawing(world, claim);
  await day.takingIn(world);
  await day.besideOthers(world);
  await day.planning(world);
  await keys.moving(world);
}
await browser.close();
await harbor.node.stop();
await inland.node.stop();
