// SPDX-License-Identifier: Apache-2.0
//
// Two desks with a node each, a news site, and the steps that stories share.
import assert from "node:assert/strict";

import { allowFetching, check, newLedger, serve, startNode, until } from "../../driver/index.js";
import { screenshot } from "../harness.js";
import { everybody } from "./person.js";

export const SENTENCE = "The new ferry has cut the crossing to 20 minutes.";

export const PAGES = {
  "/ferry": `<title>Mayor praises the new ferry</title>
    <h1>Mayor praises the new ferry</h1>
    <p>The harbour was crowded on Monday, when the ship left for the first
      time. A brass band played on the pier.
    <p>The new <b>ferry</b> has cut the crossing to 20 minutes. That is what
      the mayor told the guests on board.
    <p>Commuters had asked for a faster link for years. Tickets cost the same.
    <script>document.title = "ran"</script>`,
  "/timetable": `<title>Winter timetable</title>
    <p>Ferries leave every hour. The crossing takes 35 minutes.`,
  "/express": `<title>The morning express</title>
    <p>There is one express a day. It arrives after 20 minutes. Book early.`,
};

export const site = await serve(({ url }, response) => {
  const isJson = PAGES[url]?.startsWith("{");
  const type = isJson ? "application/json" : "text/html";
  response.writeHead(PAGES[url] ? 200 : 404, { "Content-Type": type });
  response.end(isJson ? PAGES[url] : `<!doctype html>${PAGES[url] ?? ""}`);
});

allowFetching(site);

export async function startDesk(name, ...more) {
  const ledger = newLedger(name.replace(" ", "-"));
  const args = ["--allow", "open", "--accept", "open", ...more];
  const node = await startNode(ledger, { args });
  return { name, ledger, args, node, url: `${node.url}desk/` };
}

/** A check on which the later ones build: the test ends if it fails. */
export async function step(name, body) {
  await check(name, async () => {
    await body();
    assert.deepEqual(everybody.flatMap(({ page }) => page.problems), []);
  });
  if (!process.exitCode) return;
  for (const [index, { name, page }] of everybody.entries()) {
    if (page.isClosed()) continue;
    const alerts = await page.locator("h1, [role=alert]").allInnerTexts();
    console.log(name, alerts, page.problems);
    await screenshot(page, `failed-${index}`);
  }
  process.exit();
}

export const choosePassphrase = (who) =>
  who.fill({ "key.passphrase": who.passphrase, "key.again": who.passphrase });

/** Fills in and sends the founding form. The recovery file is not saved yet. */
export async function found(who, desk) {
  await who.fill({ "create.desk": desk.name, "key.name": who.name });
  await who.look("create");
  await who.press("create.do");
}

/**
 * Saves the recovery file that is on the screen, but doesn't send its form.
 * Notes the file, and in `codes` the recovery code and the emergency code.
 */
export async function saveRecovery(who, desk) {
  desk.recovery = await who.save("file.recovery.do");
  desk.codes = await who.page.locator(".codes code").allTextContents();
  const fields = ["recovery.code.end", "recovery.emergency.end"];
  for (const [index, code] of desk.codes.entries()) {
    await who.fill({ [fields[index]]: code.slice(-4) });
  }
}

/** From Settings. The rule is 0, "editor", 1 or 2. */
export async function setRule(who, rule, code) {
  await who.press("profile");
  await who.field("signoffs").selectOption(String(rule));
  if (code) await who.fill({ "root.code": code });
  await who.confirm("profile");
  await who.sees("profile.saved");
}

/** Founds a desk with an approval rule, and saves its recovery file. */
export async function create(who, desk, _deputy, rule = "editor") {
  await found(who, desk);
  await who.sees("create.done", { desk: desk.name });
  await who.open("settings");
  if (rule !== "editor") await setRule(who, rule);
  await who.press("file.recovery.do");
  await who.sees("recovery.text");
  await saveRecovery(who, desk);
  await who.look("files");
  await who.confirm("recovery");
  await who.open("today");
}

/** For the first time, from a screen that offers the key file. */
export async function saveKeyFile(who) {
  await who.press("file.key.do");
  await choosePassphrase(who);
  who.keyFile = await who.save("key.save.do");
  await who.page.locator("dialog").waitFor({ state: "detached" });
  return who.keyFile;
}

/** Gives the deputy's `recovery` file and `codes`. */
export async function addDeputy(who, name, code) {
  const deputy = {};
  await who.open("people");
  await who.press("deputy");
  await who.field("deputy.name").selectOption({ label: name });
  await who.fill({ "root.code": code });
  await who.confirm("deputy");
  await saveRecovery(who, deputy);
  await who.confirm("deputy.save");
  return deputy;
}

/** Follows the link on the host's screen. */
export async function acceptInvitation(who, host) {
  const link = await host.field("invite.link").inputValue();
  await host.look("invite");
  await who.page.goto(link);
  await who.fill({ "key.name": who.name });
  assert.equal(new URL(who.page.url()).hash, "#join");
  await who.look("join");
  await who.press("join.do");
  await who.sees("waiting.text");
  await who.look("waiting");
  return link;
}

/** Leaves the host in the dialog, with the two screens compared. */
export async function compareCodes(who, host) {
  const code = await who.page.locator(".fingerprint").textContent();
  await host.open("people");
  await host.look("people");
  await host.press("people.admit");
  await host.reads(code);
}

export const rate = (who, rating) =>
  who.page.locator(`.ratings [value=${rating}]`).click();

export const reasonsOf = (who) => who.field("judge.reasons").inputValue();

/** Sends the claim's form, and returns the claim's id. */
export async function startCheck(who) {
  await who.press("quote.do");
  await who.sees("judge.preview");
  return who.page.url().split("=")[1];
}

/** Adds a page as a source, with the sentence that has these words, if any. */
export async function addPage(who, url, stance, words) {
  await who.fill({ "source.url": url });
  await who.press(`source.${stance}`);
  if (words) await who.fill({ "picker.find": words });
  await who.press(words ? "passage.do" : "passage.none");
  // A poll may draw the source while the form is still sending it.
  await until("the emptied form", async () =>
    await who.page.locator("dialog").count() === 0 && await who.field("source.url").inputValue() === "");
}

export async function takeIn(who, text) {
  await who.open("today");
  await who.fill({ intake: text });
  await who.press("intake.do");
}

export async function approve(who, claim) {
  await who.open(`claim=${claim}`);
  await who.press("approve.last");
  await who.confirm("publish");
}

/** The verdicts that count in a ledger, by the command line. */
export const current = ({ ledger }, claim) =>
  ledger.json("chain", claim).verdicts.filter((verdict) => verdict.is_current);
