// SPDX-License-Identifier: Apache-2.0
//
// Honest pages that don't show all of the proof: cut ones, and older ones.
import assert from "node:assert/strict";

import {
  marked, withoutThousandsSeparators,
} from "../../../web/assets/verify/view/shown.js";
import { check } from "../../driver/index.js";
import { load } from "../pages/newsroom.js";
import { checkAt, resultOf } from "./story.js";

export async function checkAging({ page, node, ledger, as, ids }) {
  const address = (claim) => `${node.url}claim/${claim}/`;
  const gaps = () => page.innerText("[data-step=page]");

  await check("a page with a next page is left open", async () => {
    const sources = Array.from({ length: 102 }, (_, i) => (
      { stance: "context", url: `https://many.example/${i}` }
    ));
    const claims = [{ key: "many", text: "Much was written.", sources }];
    const first = address(load(ledger, { team: ids.Coast, claims }).many);
    assert.equal(await checkAt(page, first), "open page");
    assert.match(await gaps(), /only a part of the check/);
    const next = await page.$eval("a[href*=after]", ({ href }) => href);
    assert.equal(await checkAt(page, next), "open page");
    await page.goto(first);
    await page.$eval(".tree a", (link) => link.append("0"));
    await page.press("#check a", "Enter");
    assert.equal(await resultOf(page), "failed page");
  });

  await check("an id that ends like a grouped number stays whole", () => {
    const more = (count) =>
      marked("link /claim/claim1q7x204/?after=1000", `Show ${count} more`);
    assert.equal(withoutThousandsSeparators(more("1,200")), more("1200"));
  });

  /** Opens a page, lets the desks go on, and only then checks the page. */
  const checkAfter = async (change) => {
    await page.goto(address(ids.dam));
    change();
    await page.press("#check a", "Enter");
    return resultOf(page);
  };
  let verdict;
  const changes = {
    "a verdict": () => {
      verdict = as("Coast")(
        "verdict", "add", ids.dam, "--rating=true", "--rationale=He did.");
    },
    "a held correction": () => as("Hill")("verdict", "add", ids.dam,
      "--rating=mixed", "--rationale=Partly.", "--update=A witness.", "--publish"),
    "a review": () => as("Coast")("verdict", "review", verdict, "--reason=Hm."),
  };
  for (const [name, change] of Object.entries(changes)) {
    await check(`an older page is left open: ${name}`, async () => {
      assert.equal(await checkAfter(change), "open page");
      assert.match(await gaps(), /an earlier state/);
    });
  }
  await check("an older page is left open: an erasure", async () => {
    const erase = () => as("Coast")("retract", verdict, "--reason=No.", "--erase");
    assert.equal(await checkAfter(erase), "open page");
    assert.match(await gaps(), /has erased since/);
    assert.equal(await checkAt(page, address(ids.dam)), "passed");
  });
  await check("an older page with other words fails", async () => {
    await page.goto(address(ids.dam));
    await page.$eval("h1 .claim", (claim) => claim.append(" Twice."));
    as("Coast")("challenge", ids.dam, "--reason=Which dam?");
    await page.press("#check a", "Enter");
    assert.equal(await resultOf(page), "failed page");
  });
}
