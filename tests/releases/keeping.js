// SPDX-License-Identifier: Apache-2.0
//
// Writes a release's ledgers and answers to a folder, without this machine's paths.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";

import { Ledger, scratch } from "../driver/index.js";

export function keepIn(folder) {
  fs.mkdirSync(folder);

  function pack(name, file) {
    for (const path of [scratch, process.env.RELEASED_DIR]) {
      assert.ok(!new Ledger(name).hasWords(path), `${name} has the path ${path}.`);
    }
    const noOwner = ["--owner=0", "--group=0", "--numeric-owner"];
    execFileSync("tar", ["-czf", join(folder, file), ...noOwner, "-C", join(scratch, name), "."]);
  }

  function keepJson(name, value) {
    const text = JSON.stringify(value, null, 1);
    assert.ok(!text.includes(scratch), `${name}.json has the path ${scratch}.`);
    fs.writeFileSync(join(folder, `${name}.json`), `${text}\n`);
  }

  /** An empty list exits with 1, and is an answer too. */
  function keepAnswers(name, ledger, commands) {
    const ask = (command) => JSON.parse(ledger.attempt(...command.split(" "), "--json").stdout);
    keepJson(name, Object.fromEntries(commands.map((command) => [command, ask(command)])));
  }

  return { pack, keepJson, keepAnswers };
}
