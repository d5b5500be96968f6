// SPDX-License-Identifier: Apache-2.0
//
// Writes a release's ledgers and ids to a folder, without local paths, and unpacks them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";

import { Ledger, scratch } from "../driver/index.js";

/** Into a new folder of that name in the scratch folder, whose path it returns. */
export function unpack(archive, name) {
  const folder = join(scratch, name);
  fs.mkdirSync(folder);
  execFileSync("tar", ["--no-same-owner", "-xzf", archive, "-C", folder]);
  return folder;
}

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

  return { pack, keepJson };
}
