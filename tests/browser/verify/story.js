// SPDX-License-Identifier: Apache-2.0
//
// Adds to the newsroom a claim with all that the verifier checks: 10 quoted
// sources, 4 verdicts, an approval and a revoked key.
import * as fs from "node:fs";
import { join } from "node:path";

import { scratch } from "../../driver/index.js";
import { load } from "../pages/newsroom.js";

export const CLAIM = "The ferry carries half of all commuters.";
export const REASON = "The count shows one commuter in ten.";

export const save = (name, text) => fs.writeFileSync(join(scratch, name), text);

export function addFerry({ ledger, as, ids }) {
  const years = Array.from({ length: 10 }, (_, i) => 2015 + i);
  const figure = (year) => `In ${year}, a tenth took the ferry.`;
  save("count.html", years.map((y) => `<h2>${y}</h2><p>${figure(y)}`).join(""));
  save("speech.html", `<h1>Speech</h1><p>Dear neighbours! ${CLAIM} Thank you.
    <p>Questions<p>Far from the quote.`);
  Object.assign(ids, load(ledger, {
    captures: ["speech", "count"].map((key) => (
      { key, file: `${key}.html`, url: `https://town.example/${key}` }
    )),
    claims: [{
      key: "ferry",
      text: CLAIM,
      places: [{ capture: "speech", quote: CLAIM }],
      sources: years.map((year) => (
        { key: `y${year}`, stance: "refutes", capture: "count", quote: figure(year) }
      )),
    }],
  }));
  const judge = (by, why) => as(by)(
    "verdict", "add", ids.ferry, "--rating=false", "--rationale", why,
    "--cite", ids.y2024,
  );
  const [key] =
    ledger.run("key", "new", "--name=kim", "--no-passphrase").match(/key1\w+/);
  as("Harbor")("team", "profile", "--hold=yes");
  ids.member = as("Harbor")(
    "team", "member", key, "--name=Kim Secret", "--role=checker", "--signoffs=1",
  );
  ids.verdict = judge("kim", REASON);
  ids.approval = as("Harbor")("endorse", ids.verdict);
  const last = as("kim")("claim", "add", "--text=A later record in the log.");
  as("Harbor")("team", "revoke", key, "--last", last);
  as("Harbor")("team", "profile", "--hold=no");
  for (const desk of ["Inland", "Coast", "Valley"]) {
    ids[`by${desk}`] = judge(desk, `${desk} read the town's own count.`);
  }
}

/** Waits for the check. Returns its outcome, and the steps that did not pass. */
export async function resultOf(page) {
  await page.waitForSelector(".check-summary");
  return page.$eval(".check-result", (result) => [
    result.dataset.outcome,
    ...[...result.querySelectorAll("li:has(.failure, .gap)")].map(
      (step) => step.dataset.step,
    ),
  ].join(" "));
}

export async function checkAt(page, url) {
  await page.goto(url);
  await page.press("#check a", "Enter");
  return resultOf(page);
}
