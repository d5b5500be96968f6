// SPDX-License-Identifier: Apache-2.0
//
// The rarer states of claims, verdicts and desks, read from the pages' text.
import assert from "node:assert/strict";

import { check, serve } from "../../driver/index.js";
import { load, runBesideServer } from "./newsroom.js";

async function textOf(url) {
  const html = await (await fetch(url)).text();
  return html.replace(/<[^>]*>/g, "").replace(/\s+/g, " ");
}

const says = async (url, pattern) => assert.match(await textOf(url), pattern);

async function checkVerdicts(browserPage, { url, ledger, as }) {
  const { claim, first } = load(ledger, {
    claims: [
      {
        key: "claim",
        text: "Fares rose by half.",
        speaker: "Valley Desk (sample)",
        verdicts: [{ key: "first", rating: "false", rationale: "By a tenth." }],
      },
    ],
  });
  const page = `${url}claim/${claim}/`;

  await check("a repeat is not shown as a second check", async () => {
    as("Coast")(
      ...["verdict", "add", claim, "--rests-on", first],
      ...["--rating=false", "--rationale=As Harbor found."],
    );
    await says(page, /^ False \(((Coast|Harbor) Desk \(sample\)(, )?){2}\) – .*What 2 desks found Not all of these desks have checked it themselves.*Repeats the check by Harbor/);
  });
  await check("a response and a review are shown", async () => {
    as("Valley")("challenge", first, "--reason=We meant night fares.");
    as("Harbor")("verdict", "review", first, "--reason=New tables.");
    await says(page, /Under review since.*New tables.*Response from Valley/);
    await says(`${url}card/${claim}/`, /Under review/);
  });
  let better;
  await check("a reworded claim leads to its new wording", async () => {
    better = as("Harbor")("claim", "correct", claim, "--text=Night fares rose by half.");
    await says(page, /^ Reworded, not rated again – Claim: Night fares.*Earlier versions of the claim.*Fares rose/);
  });
  await check("erased words are gone, and the page says so", async () => {
    as("Harbor")("retract", first, "--erase", "--reason=Legal advice.");
    await says(page, /^ Verdict retracted/);
    assert.doesNotMatch(await (await fetch(page)).text(), /As Harbor found/, "it may be a copy");
    await browserPage.goto(`${page}#check`);
    assert.match(await browserPage.textContent("h1"), /^Verdict retracted/);
    const summary = await browserPage.textContent(".check-summary");
    assert.match(summary, /shows what the desks signed/);
    as("Harbor")("retract", claim, "--erase", "--keep-check", "--reason=Misquoted.");
    await says(page, /^ Verdict retracted – Claim: Night fares/);
    as("Harbor")("retract", better, "--erase", "--reason=Misquoted.");
    await says(page, /^ Withdrawn – The text is not available.*Misquoted/);
    assert.doesNotMatch(await textOf(page), /By a tenth|Fares rose/);
  });
}

async function checkDesks({ url, ledger, as, ids }) {
  const page = `${url}team/${ids.Valley}/`;
  await check("a desk's page says who confirms its name", async () => {
    const site = await serve((request, response) => response.end(ids.Valley));
    as("Valley")("team", "profile", "--url", site, "--word=false=Nonsense");
    await says(page, /No web site has confirmed it.*Nonsense/);
    const words = ["room", "confirm", ids.Valley, "--allow-private"];
    await runBesideServer(ledger, ...words);
    await says(page, /The site 127.0.0.1\S* confirmed on/);
    await says(`${url}teams/`, /Coast.*Harbor.*Valley.*name confirmed by/);
    await says(`${url}claim/${ids.usual}/`, /What happened when.*name confirmed by/);
  });
  await check("a revoked key is listed, and its verdict is gone", async () => {
    const { grants } = ledger.json("team", "show", ids.Valley);
    as("Valley")("team", "revoke", grants[1].key, "--nothing-good");
    await says(page, /Fact-checker · since .* · revoked on/);
    assert.doesNotMatch(await textOf(`${url}claim/${ids.post}/`), /ten days/);
  });
}

export async function checkStates(browserPage, room) {
  await checkVerdicts(browserPage, room);
  await checkDesks(room);
  await check("a long list of sources goes on", async () => {
    const sources = Array.from({ length: 101 }, (_, i) => ({
      stance: "context",
      url: `https://tides.example/${i}`,
    }));
    const claims = [{ key: "claim", text: "Tides are rising.", sources }];
    const page = `${room.url}claim/${load(room.ledger, { claims }).claim}/`;
    const html = await (await fetch(page)).text();
    const [, more] = html.match(/href="([^"]*)">Show 1 more/);
    await says(new URL(more, page), /Sources Context tides.example\/100/);
  });
}
