#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
//
// assay-verify: checks a proof on the command line.
import { readFileSync, statSync } from "node:fs";
import process from "node:process";
import { parseArgs } from "node:util";

import { toHex } from "./bytes.js";
import { sha256 } from "./hash.js";
import { verify } from "./index.js";
import { PROOF_MAX } from "./proof.js";
import { countedVerdicts, harmless } from "./view/words.js";

const USAGE = `Usage: assay-verify [--json] PROOF [SAVED-PAGE...]

Checks the proof of a claim, and its quotes in any saved pages that you name.
Exits with 0 if nothing is wrong, 1 if the check fails, and 2 on wrong usage.`;
const PAGE_MAX = 256 * 1024 * 1024;

/** @type {(path: string, max: number) => Uint8Array} */
function read(path, max) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) {
    throw new Error(`There is no file ${path}.`);
  }
  if (stats.size > max) {
    throw new Error(`${path} is larger than ${max / 2 ** 20} MiB.`);
  }
  return readFileSync(path);
}

const oneLine = (text = "(no text)") => harmless(text).replace(/\s+/g, " ");

const STATES = {
  sound: "had it by",
  former: "had it on a former server by",
  stamp: "is said to have stamped it (assay verify checks that) at",
  clock: "has a wrong clock, or the author has, and dates it",
  own: "is the author's own server, does not count, and dates it",
  unknown: "belongs to no desk, does not count, and dates it",
};

/** @param {import("./index.js").Chain} chain */
function* describeWitnesses({ witnessed, histories }) {
  for (const { id, witnesses, dating } of witnessed) {
    yield `Witnesses of ${id}`;
    for (const { name, node, state, time } of witnesses) {
      const date = new Date(time * 1000).toJSON()?.slice(0, 16) ?? time;
      yield `  ${oneLine(name ?? node)} ${STATES[state]} ${date} UTC`;
    }
    if (dating === "late") {
      yield "  Its own date is much earlier, and only its desk's statement.";
    }
  }
  yield* histories.map((id) => `Two histories: ${id}`);
}

/**
 * A rating of an earlier text is no finding about today's.
 * @param {import("./index.js").Chain} chain
 */
function* describeFinding(chain) {
  const { standing, outdatedVerdicts, leadRating } =
    chain.check.headline;

  if (standing === "none" && outdatedVerdicts.length > 0) {
    yield "Standing: none (reworded, not rated again)";
  } else {
    yield `Standing: ${standing}`;
  }
  if (leadRating && chain.check.headline.desks > 1) {
    yield `The proof leads with: ${leadRating}`;
  }
  for (const { id, body, team } of countedVerdicts(chain)) {
    const scope =
      outdatedVerdicts.includes(id) ? "for an earlier wording, " : "";
    yield `  ${scope}${body?.rating}: ${oneLine(team?.name)}\n    ${team?.id}`;
  }
}

/** @param {import("./index.js").Report} report */
function* describe({ ok, problems, chain }) {
  const file = new URL("cli.json", import.meta.url);
  const messages = JSON.parse(readFileSync(file, "utf8"));
  if (ok && chain) {
    const claim = chain.records.find(({ id }) => id === chain.check.claim);
    const counts = claim?.state === "stands" &&
      (!claim.isRetracted || claim.isBlackedOut) &&
      !chain.check.headline.isWithdrawn;
    if (chain.check.claim !== chain.claim) {
      yield "Its desk has reworded this claim since. It now reads as follows.";
    }
    yield `Claim${counts ? "" : " (withdrawn)"}: ${oneLine(claim?.body?.text)}`;
    yield* describeFinding(chain);
    yield* describeWitnesses(chain);
    yield `All ${chain.records.length} signatures are valid.`;
  }
  for (const { code, isFailure, record, rule } of problems) {
    yield `${isFailure ? "FAILED" : "Open"}: ${messages[`problem.${code}`]}`;
    yield `  ${record ?? rule}`;
  }
}

async function main() {
  const { values, positionals: [proof, ...paths] } = parseArgs({
    options: { json: { type: "boolean" }, help: { type: "boolean" } },
    allowPositionals: true,
  });
  if (values.help || !proof) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }
  const pages = paths.map((path) => read(path, PAGE_MAX));
  const hashes = pages.map((page) => toHex(sha256(page)));
  const report = await verify(read(proof, PROOF_MAX), {
    loadCapture: async (capture) => pages[hashes.indexOf(capture.sha256)],
  });
  /** @type {(key: string, value: unknown) => unknown} */
  const toJson = (_, value) => (typeof value === "bigint" ? `${value}` : value);
  console.log(values.json
    ? JSON.stringify(report, toJson, 2)
    : [...describe(report)].join("\n"));
  const signed = report.chain?.captures.map((each) => each.sha256) ?? hashes;
  const strays = paths.filter((_, i) => !signed.includes(hashes[i]));
  for (const path of strays) {
    console.error(`FAILED: ${path} is not a saved page of this proof.`);
  }
  return report.ok && strays.length === 0 ? 0 : 1;
}

process.exitCode = await main().catch((error) => {
  console.error(`assay-verify: ${error.message} See: assay-verify --help`);
  return 2;
});
