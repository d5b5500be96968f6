// SPDX-License-Identifier: Apache-2.0
//
//     node types.js FOLDER...
//
// Checks the JSDoc types of all JavaScript in the folders, strictly. Run through
// tools/npm_run.sh.
import { spawnSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

const OPTIONS = {
  checkJs: true,
  strict: true,
  noEmit: true,
  target: "es2022",
  module: "preserve",
  moduleDetection: "force",
  lib: ["es2023", "dom"],
};
const TSC = join(import.meta.dirname, "node_modules/typescript/bin/tsc");
const CONFIG = join(import.meta.dirname, "tsconfig.json");

// tsc also reports on the copied libraries, so its exit status tells nothing.
// It checks no types after a syntax error, even in a library. The error in this
// file shows that it got as far as the types.
const CANARY = join(import.meta.dirname, "canary.ts");
writeFileSync(CANARY, 'export const canary: number = "";\n');

const isCanary = (problem) => /^[^(]*canary\.ts\(.*TS2322/.test(problem);
const isInLibrary = (problem) => /^[^(:]*\/vendor\//.test(problem);

function check(names, types) {
  const config = { compilerOptions: { ...OPTIONS, types }, files: [...names, CANARY] };
  writeFileSync(CONFIG, JSON.stringify(config));
  const { error, stdout } = spawnSync(
    process.execPath,
    [TSC, "--project", CONFIG, "--pretty", "false"],
    { encoding: "utf8", maxBuffer: Infinity, stdio: ["ignore", "pipe", "inherit"] },
  );
  if (error) throw error;
  // The further lines of a problem are indented.
  const problems = stdout.trimEnd().split(/\n(?! )/);
  return problems.some(isCanary)
    ? problems.filter((problem) => !isCanary(problem) && !isInLibrary(problem))
    : [stdout.trimEnd() || "tsc stopped before it checked the types."];
}

function filesIn(folder) {
  const names = globSync("**/*.{js,mjs,cjs}", { cwd: folder, exclude: ["**/vendor/**"] });
  if (names.length === 0) throw new Error(`There is no JavaScript in ${folder}.`);
  return names.sort().map((name) => resolve(folder, name));
}

// Only programs for the command line may use what Node has.
const isProgram = (name) => readFileSync(name, "utf8").startsWith("#!");
const files = process.argv.slice(2).flatMap(filesIn);
const problems = new Set([
  ...check(files.filter((name) => !isProgram(name)), []),
  ...check(files.filter(isProgram), ["node"]),
]);
problems.forEach((problem) => console.log(problem));
console.log(`${files.length} files, ${problems.size} problems`);
process.exitCode = problems.size > 0 ? 1 : 0;
