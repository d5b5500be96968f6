// SPDX-License-Identifier: Apache-2.0
//
// Opens ledgers that a released version has written; see frozen.py.
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";

import { Ledger } from "./ledger.js";
import { scratch, source } from "./programs.js";

/** Unpacks a scene of "COMMIT/SUBJECT". Gives its desk and the members of its made.json. */
export function openScene(archive, name) {
  const [commit, subject] = archive.split("/");
  const file = join(source, `tests/releases/${commit}/scenes/${subject}.tar.gz`);
  execFileSync("tar", ["--no-same-owner", "-C", scratch, "-xzf", file, name]);
  const made = JSON.parse(fs.readFileSync(join(scratch, name, "made.json")));
  return { ...made, desk: new Ledger(join(name, "desk")) };
}
