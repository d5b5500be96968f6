// SPDX-License-Identifier: Apache-2.0
//
// What the public proof has, and what it must not have.
import assert from "node:assert/strict";

import { verify } from "../../../web/assets/verify/index.js";
import { check } from "../../driver/index.js";
import { load } from "../pages/newsroom.js";
import { checkAt, save } from "./story.js";

export async function checkPublicProof({ page, node, ledger, as, ids }) {
  const address = (claim) => `${node.url}api/v1/claims/${claim}/proof`;
  const proofOf = async (claim) =>
    Buffer.from(await (await fetch(address(claim))).arrayBuffer());

  await check("a proof has passages, but no whole page", async () => {
    const proof = await proofOf(ids.ferry);
    assert.ok(proof.includes("Dear neighbours"));
    assert.ok(!proof.includes("Far from the quote"));
    save("public.proof", proof);
    assert.match(ledger.run("verify", "public.proof"), /ferry/);
    const { problems } = await verify(proof, { claim: ids.hindi });
    assert.equal(problems[0].code, "other-claim");
  });

  await check("every line is proved, unless it is most of a page", async () => {
    const quotes = Array.from({ length: 22 }, (_, i) => `Line ${i}.`);
    const filler = (i) => "ü中".repeat(i === 21 ? 999 : (i % 3) * 70);
    save("lines.txt", quotes.map((q, i) => filler(i) + q + filler(i)).join("\n"));
    const places = quotes.map((quote) => ({ capture: "lines", quote }));
    const { many } = load(ledger, {
      captures: [{ key: "lines", file: "lines.txt" }],
      claims: [{ key: "many", text: "Many places.", places }],
    });
    const { chain } = await verify(await proofOf(many));
    assert.deepEqual(
      chain.quotes.map(({ state }) => state),
      [...Array(21).fill("in-passage"), "unchecked"],
    );
    assert.equal(await checkAt(page, `${node.url}claim/${many}/`), "open quotes");
    assert.doesNotMatch(await page.innerText("main"), /\ufffd|(ü中){70}/);
  });

  await check("a large saved page is fetched when the reader asks", async () => {
    const html = "<meta charset=windows-1252><p>Caf\xe9 \x80 5</p>" +
      `<!--${"x".repeat(2_100_000)}-->`;
    save("large.html", Buffer.from(html, "latin1"));
    const places = [{ capture: "large", quote: "Café € 5" }];
    const { cafe, large } = load(ledger, {
      captures: [{ key: "large", file: "large.html" }],
      claims: [{ key: "cafe", text: "Coffee costs five euros.", places }],
    });
    ledger.run("room", "release", large);
    assert.equal(await checkAt(page, `${node.url}claim/${cafe}/`), "passed");
    await page.click("#check button");
    await page.waitForSelector("text=found again in the whole saved page");
  });

  await check("an echo of an unshown check ends with that check", async () => {
    const claim = as("Harbor")("claim", "add", "--text=An echo.");
    const judge = (desk, ...words) =>
      as(desk)("verdict", "add", claim, "--rationale=So.", ...words);
    const first = judge("Valley", "--rating=false");
    judge("Coast", "--rating=false", "--rests-on", first);
    ledger.run("room", "omit", ids.Valley);
    const standing = async () =>
      (await verify(await proofOf(claim))).chain.joint.standing;
    assert.equal(await standing(), "single");
    judge("Valley", "--rating=true", "--supersedes", first, "--correction=No.");
    assert.equal(await standing(), "none");
    assert.equal(await checkAt(page, `${node.url}claim/${claim}/`), "passed");
  });

  await check("hidden words stay out, and the page still passes", async () => {
    const correction = as("Inland")(
      "verdict", "add", ids.ferry, "--rating=true", "--rationale=Hidden words",
      "--supersedes", ids.byInland, "--correction=Hidden words",
    );
    const objection = as("Valley")("challenge", ids.ferry, "--reason=Stranger");
    ledger.run("room", "omit", ids.Valley);
    as("Harbor")("carry", ids.byValley);
    for (const id of [correction, ids.y2024, ids.speech, ids.approval]) {
      ledger.run("hide", id, "--reason=test");
    }
    const proof = await proofOf(ids.ferry);
    assert.doesNotMatch(String(proof), /Hidden|Stranger|In 2024|Dear|Secret/);
    const { chain } = await verify(proof);
    assert.deepEqual(chain.joint.verdicts, [ids.verdict, ids.byCoast]);
    assert.ok(!chain.records.some(({ id }) => id === objection));
    const url = `${node.url}claim/${ids.ferry}/`;
    assert.equal(await checkAt(page, url), "open quotes");

    ledger.run("hide", ids.ferry, "--reason=test");
    assert.equal((await fetch(address(ids.ferry))).status, 404);
    assert.throws(
      () => ledger.run("prove", ids.ferry, "--html", "-o", "hidden.html"),
      /does not\s+show/,
    );
  });
}
