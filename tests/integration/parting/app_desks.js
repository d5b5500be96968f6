// SPDX-License-Identifier: Apache-2.0
//
// Parting of desks that were founded in the app, and so have signed their server's address.
import assert from "node:assert/strict";

import { formatId, parseId } from "../../../web/assets/verify/id.js";
import { counts, judge, newDesk, newServer, publish } from "../alliance/servers.js";
import { draft } from "../desk/support.js";
import { launch, newPage } from "../../browser/harness.js";
import { checkAt, resultOf } from "../../browser/verify/story.js";
import { check, newLedger, until } from "../../driver/index.js";

const NAME = "Quentor Vale";
const harbor = await newDesk(await newServer("harbor"), "Harbor");
const inland = await newDesk(await newServer("inland"), "Inland");
const coast = await newDesk(await newServer("coast"), "Coast");
const page = async ({ link }, claim) => (await fetch(`${link}claim/${claim}/`)).text();
const asks = (ledger) => /could\snot\sbe\sasked/.test(ledger.attempt("sync").stderr);
const founding = (team) => formatId("record", parseId(team).hex);
const hears = async ({ link }, { team }) =>
  (await fetch(`${link}api/v1/records/${founding(team)}/changes`)).ok;

for (const [desk, names] of [[harbor, "Harbor,Inland"], [coast, "Coast,Inland"]]) {
  await inland.ann.askPartner(desk.link, desk.team);
  await desk.ann.acceptPartner(inland.team);
  await counts(desk, names);
}
const claim = await publish(harbor, `${NAME} stole the bell.`);
await judge(inland, claim, "false");
await judge(coast, claim, "false");

await check("a former partner's room tells of a third desk's takedown", async () => {
  await coast.ann.endPartner(inland.team);
  await counts(coast, "Coast");
  await harbor.ann.takeDown(claim, "A minor.");
  await until("the takedown", async () => !(await page(coast, claim)).includes(NAME));
});

await check("the verifier agrees with a page that awaits a change", async () => {
  const { claim: ferry, verdict } = await draft(harbor.ann, "The ferry is free.");
  await harbor.ann.publish(verdict);
  await until("the check", async () => (await page(inland, ferry)).includes("ferry"));
  await harbor.ann.endPartner(inland.team);
  await until("the parting", () =>
    /Harbor[^]*ended the partnership/.test(inland.ledger.attempt("peers").stdout) &&
    !harbor.ledger.attempt("peers", "--json").stdout.includes('"is_synced": true'));
  await harbor.ann.edit({ claim: ferry, from: verdict, verdict: { rationale: "More is known." },
    cause: "new-facts", what: "News.", publish: true });
  await until("the notice", async () => {
    inland.ledger.attempt("sync");
    return (await page(inland, ferry)).includes("has not received");
  });
  const browser = await launch();
  const reader = await newPage(browser);
  assert.match(await checkAt(reader, `${inland.link}claim/${claim}/`), /^(passed|open page)$/);
  assert.equal(await checkAt(reader, `${inland.link}claim/${ferry}/`), "open page");
  assert.match(await reader.innerText("#check"), /confirms neither that nor the link/);
  assert.match(await reader.innerText("#check"), /Verdict not available here/);
  await reader.reload();
  await reader.$eval(".notice", (it) => it.prepend("It is true. "));
  await reader.press("#check a", "Enter");
  assert.equal(await resultOf(reader), "failed page");
  await browser.close();
});

await check("a member's laptop leaves the asking to its server", async () => {
  const { secret } = await coast.ann.invite({ role: "editor" });
  const laptop = newLedger("ben");
  const join = ["team", "join", `${coast.url}desk/#join=${secret}`, "--allow-private", "--name=Ben"];
  laptop.attempt(...join);
  const [request] = (await coast.ann.overview()).requests;
  await coast.ann.admit(coast.root, request, { role: "editor", signoffs: 0 });
  laptop.run(...join);
  for (const desk of [harbor, inland]) await until("the room to hear", () => hears(coast, desk));
  await harbor.node.stop();
  await inland.node.stop();
  // The server can notice by itself at any moment, but the laptop must not before it.
  const hasWarned = asks(laptop) || asks(laptop);
  assert.ok(!hasWarned || !(await hears(coast, harbor)) || !(await hears(coast, inland)));
  assert.deepEqual([asks(coast.ledger), await hears(coast, inland)], [true, false]);
  assert.ok(asks(laptop));
  assert.deepEqual([laptop.attempt("show", claim).status, laptop.hasWords(NAME)], [0, false]);
  await coast.node.stop();
});
