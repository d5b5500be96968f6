// SPDX-License-Identifier: Apache-2.0
//
// The programs, and the folder in which they run.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const source = fileURLToPath(new URL("../../", import.meta.url));
export const scratch = fs.mkdtempSync(join(tmpdir(), "assay-"));
export const assay = process.env.ASSAY_BIN ?? join(source, "build/debug/cli/assay");
export const assayd = process.env.ASSAYD_BIN ?? join(source, "build/debug/node/assayd");

// Each of the two programs can start the other.
process.env.ASSAY_PROGRAM = assay;
process.env.PATH = `${dirname(assayd)}:${process.env.PATH}`;
process.env.PYTHONPATH ??= `${source}tests:${source}tests/conformance/interop`;

process.on("exit", () => fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }));
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.on(signal, () => process.exit(1));
}

/** Starts a program, which gets the signal if it still runs at the end. */
export function startProgram(program, words, options, signal = "SIGTERM") {
  const child = spawn(program, words, options);
  const end = () => child.kill(signal);
  process.setMaxListeners(0).prependListener("exit", end);
  return child.on("exit", () => process.off("exit", end));
}

/**
 * Runs assay, which may fail. Gives status, stdout and stderr, and as `text`
 * the output in one line. Servers of the test itself can't answer meanwhile.
 */
export function attempt(words, { program = assay, env } = {}) {
  const result = spawnSync(program, words, {
    cwd: scratch,
    encoding: "utf8",
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
  if (result.error) throw result.error;
  return { ...result, text: result.stdout.replace(/[\s│]+/g, " ") };
}

/**
 * Fails unless the text has the form of docs/engineers/json.md and the
 * expression is true. That is Python, and the document is d in it.
 */
export function expectDocumented(text, expression = "True") {
  const file = join(scratch, "printed.json");
  fs.writeFileSync(file, text);
  execFileSync(process.env.PYTHON3 ?? "python3", [
    "-B", join(source, "tests/driver/json_form.py"),
    file, join(source, "docs/engineers/json.md"), expression,
  ]);
}

/**
 * A node never fetches from private addresses. For the nodes that start from
 * now on, addresses with this beginning are an exception.
 */
export function allowFetching(prefix, program = assay) {
  process.env.ASSAY_PROGRAM = join(fs.mkdtempSync(join(scratch, "bin-")), "assay");
  const script = `#!/bin/sh
    case "$*" in *" ${prefix}"*) set -- "$@" --allow-private ;; esac
    exec "${program}" "$@"\n`;
  fs.writeFileSync(process.env.ASSAY_PROGRAM, script, { mode: 0o700 });
}
