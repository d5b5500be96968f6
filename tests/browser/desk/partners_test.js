// SPDX-License-Identifier: Apache-2.0
//
// Two editors become partners and start an alliance, each in their browser.
import assert from "node:assert/strict";

import {
  absentDesks, counts, judge, newDesk, newServer, publish,
} from "../../integration/alliance/servers.js";
import { Person } from "./person.js";
import { create, step } from "./world.js";
import { launch, screenshot } from "../harness.js";

const browser = await launch();
const north = await newServer("north");
const south = await newServer("south");
const cliff = await newDesk(south, "<b>Cliff</b>");
const harbor = { name: "Harbor Desk" };
const inland = { name: "Inland Desk" };
const ann = await Person.arrive(browser, "Ann Lee");
const viewport = { width: 390, height: 800 };
const ida = await Person.arrive(browser, "Ida Roth", { lang: "de", viewport });

async function look(who, name) {
  await who.look(name);
  await screenshot(who.page, `partners-${name}`);
}

async function follow(who, link) {
  await who.fill({ "link.field": link });
  await who.press("link.do");
}

async function sign(key) {
  await ann.fill({ "root.code": harbor.codes[0] });
  await ann.confirm(key);
}

await step("each desk is created from the operator's link", async () => {
  for (const [who, desk, server] of [[ann, harbor, north], [ida, inland, south]]) {
    await who.page.goto(server.ledger.run("host", "invite"));
    await create(who, desk, "Jo Park", 0);
    await who.sees("today.title");
    assert.doesNotMatch(who.page.url(), /code/);
    await who.open("partners");
    const { desks } = server.ledger.json("host", "list");
    Object.assign(desk, desks.find(({ name }) => name === desk.name));
    const room = await who.control("frame.room").evaluate(({ href }) => href);
    assert.equal(room, desk.link);
    assert.equal(await who.field("partners.link.field").inputValue(), desk.link);
  }
  await look(ann, "empty");
});

await step("a wrong link gives a sentence", async () => {
  await follow(ida, `${north.url}desk/`);
  await ida.sees("error.link-desk-app");
  await follow(ida, inland.link);
  await ida.sees("error.link-own-desk");
});

await step("one asks, and sees that the other has not accepted", async () => {
  await follow(ida, harbor.link);
  await ida.sees("desk.no-site");
  await look(ida, "who");
  await ida.confirm("link.choose");
  for (const key of ["partners.asked", "agreement.asked", "partners.none"]) await ida.sees(key);
  await look(ida, "asked");
});

await step("the other accepts", async () => {
  await ann.open("today");
  await ann.press("inbox.partner", "partner.accept.do");
  await ann.sees("desk.no-site");
  await ann.confirm("partner.accept");
  await ida.sees("state.connected");
  await counts(harbor, "Harbor Desk,Inland Desk");
});

await step("an alliance is started, joined, and its requests are admitted at once", async () => {
  await ann.press("alliance.start");
  await ann.fill({ "alliance.name": "Coast" });
  await sign("alliance.start");
  await follow(ida, harbor.link);
  await ida.sees("link.join", { name: "Coast" });
  await ida.confirm("link.choose");
  await ida.sees("alliance.outside");
  await cliff.ann.joinAlliance(harbor.link, harbor.id);
  await ann.reads(cliff.name);
  await look(ann, "requests");
  await ann.control("alliance.admit.do").first().click();
  await ann.front.getByRole("checkbox").check();
  await look(ann, "admit");
  await sign("alliance.admit");
  await ida.reads(cliff.name);
  await look(ida, "member");
  await look(ann, "keeper");
});

await step("a contradiction is in the inbox, and stays under Partners", async () => {
  const claim = await publish(cliff, "The pier is sinking.");
  await counts(harbor, `${cliff.name},Harbor Desk,Inland Desk`);
  await ann.open(`judge=${claim}`);
  await ann.page.locator(".ratings [value=true]").click();
  await ann.fill({ "judge.reasons": "We measured it." });
  await ann.page.keyboard.press("Control+Enter");
  await ann.confirm("publish");
  await judge(cliff, claim, "mostly-false");
  await ann.open("today");
  await ann.sees("inbox.contradiction");
  await ann.press("inbox.done");
  await ann.control("inbox.done").waitFor({ state: "detached" });
  await ann.open("partners");
  await ann.sees("others.contradicts");
  await look(ann, "news");
});

await step("a desk is expelled, and admitted again by its link", async () => {
  await ann.open("partners");
  await ann.control("alliance.expel.do", ann.page.locator("li", { hasText: cliff.name })).click();
  await sign("alliance.expel");
  await counts(inland, "Harbor Desk,Inland Desk");
  await follow(ann, cliff.link);
  await ann.front.getByLabel(ann.t("link.admit", { name: "Coast" })).check();
  await ann.confirm("link.choose");
  await sign("alliance.admit");
  await counts(inland, `${cliff.name},Harbor Desk,Inland Desk`);
});

await step("the keeper hears that a desk has left", async () => {
  await cliff.ann.leaveAlliance(harbor.id);
  await ida.sees("alliance.left");
  await ann.open("today");
  await ann.reads(cliff.name);
  await look(ann, "left-inbox");
  await ann.press("inbox.left");
  await ann.sees("alliance.left.expel");
  await look(ann, "left");
});

await step("a large alliance folds the members that are not connected", async () => {
  const dune = await newDesk(south, "Dune");
  await dune.ann.nameAlliance(dune.root, "Shore");
  await follow(ida, dune.link);
  await ida.confirm("link.choose");
  await follow(ann, dune.link);
  await ann.confirm("link.choose");
  const { requests } = await dune.ann.network();
  await dune.ann.admitDesks(dune.root, [...requests, ...(await absentDesks(20))]);
  for (const who of [ann, ida]) {
    await who.sees("alliance.indirect", { count: 20 });
    await look(who, `large-${who.lang}`);
  }
  await ida.page.locator("details.indirect > summary").click();
  assert.equal(await ida.page.locator("details.indirect li:visible").count(), 20);
  assert.equal(await ida.page.locator("details.indirect .why").count(), 0);
  await dune.ann.endAlliance(dune.root);
});

await step("a desk that has ended the partnership is a former partner", async () => {
  const east = await newServer("east");
  const reef = await newDesk(east, "Reef");
  await ann.open("partners");
  await follow(ann, reef.link);
  await ann.confirm("link.choose");
  await ann.sees("partners.asked");
  await reef.ann.acceptPartner(harbor.id);
  await ann.control("partner.cancel.do").waitFor({ state: "detached" });
  await reef.ann.endPartner(harbor.id);
  for (const key of ["partners.ended", "agreement.ended"]) await ann.sees(key);
  await look(ann, "former");
  await east.node.stop();
});

await step("a server that is away is shown with the reason", async () => {
  await ida.page.close();
  await south.node.stop();
  await ann.sees("state.unreachable");
  await look(ann, "away");
});

await browser.close();
await north.node.stop();
