// SPDX-License-Identifier: Apache-2.0
//
// Installs @assay/verify as its users do, and runs it.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const SOURCE = fileURLToPath(new URL("../../../", import.meta.url));
const PACKAGE = "web/assets/verify";
const scratch = fs.mkdtempSync(join(tmpdir(), "assay-"));
process.on("exit", () => fs.rmSync(scratch, { recursive: true }));
process.chdir(scratch);

const run = (program, ...words) =>
  execFileSync(program, words, { encoding: "utf8", stdio: "pipe" }).trim();
const assay = (...words) => run(process.env.ASSAY_BIN, "--ledger=l", ...words);
const json = (...path) => JSON.parse(fs.readFileSync(join(SOURCE, ...path)));

function install(address) {
  fs.rmSync("node_modules", { recursive: true, force: true });
  fs.writeFileSync("package.json", "{}");
  run("npm", "install", "--offline", "--no-audit", "--no-save", "--cache=cache", address);
  return run("node", "--input-type=module", "--eval", `
    import { readFileSync } from "node:fs";
    import { verify } from "@assay/verify";
    console.log((await verify(readFileSync("proof"))).chain.standing);`);
}

fs.writeFileSync("page.html", "<p>It <b>rains</b>.");
assay("init");
assay("key", "new", "--name=desk", "--no-passphrase");
assay("team", "found", "--hold=no", "--name=Desk", "--no-passphrase");
const page = assay("capture", "page.html", "--whole");
const claim = assay("claim", "add", "--text=Rain", "--quote=It rains.", "--capture", page);
assay("verdict", "add", claim, "--rating=true", "--rationale=Wet.");
assay("prove", claim, "-o", "proof");

test("the package installs from a folder", () => {
  assert.equal(install(join(SOURCE, PACKAGE)), "single");
});

test("the package installs from a git address", () => {
  for (const path of [PACKAGE, "package.json"]) {
    fs.cpSync(join(SOURCE, path), join("repo", path), { recursive: true });
  }
  const who = ["-c", "user.name=Test", "-c", "user.email=test@desk.example"];
  for (const words of [["init"], ["add", "."], [...who, "commit", "-m", "All"]]) {
    run("git", "-C", "repo", ...words);
  }
  assert.equal(install(`git+file://${scratch}/repo`), "single");
});

test("the package has the version of the programs", () => {
  for (const folder of [".", PACKAGE]) {
    const { version } = json(folder, "package.json");
    assert.equal(`assay ${version}`, run(process.env.ASSAY_BIN, "--version"));
  }
});

test("assay-verify says what it found, also in its exit status", () => {
  fs.writeFileSync("cut", fs.readFileSync("proof").subarray(0, 500));
  for (const [words, status, text] of [
    [["proof"], 0, /true: Desk.*could not be looked up/s],
    [["proof", "page.html", "--json"], 0, /"in-page"/],
    [["proof", "cut"], 1, /not a saved page/],
    [["cut"], 1, /FAILED: The proof is cut off/],
    [["nothing"], 2, /There is no file nothing/],
  ]) {
    const result = spawnSync("node_modules/.bin/assay-verify", words);
    assert.match(result.output.join(""), text);
    assert.equal(result.status, status);
  }
});
