// SPDX-License-Identifier: Apache-2.0
//
// A ledger, and the commands that most tests need.
import fs from "node:fs";
import { join } from "node:path";

import { assay, attempt, scratch, startProgram } from "./programs.js";

function hasWords(folder, words) {
  return fs.readdirSync(folder, { withFileTypes: true }).some((entry) => {
    const path = join(folder, entry.name);
    try {
      if (entry.isDirectory()) return hasWords(path, words);
      return entry.isFile() && fs.readFileSync(path).includes(words);
    } catch (error) {
      if (error.code !== "ENOENT") throw error;
      return false; // A running node has just moved or deleted it.
    }
  });
}

/** Adds --whole to a command that saves or cites a file. */
function withWhole(words) {
  let at = 0;
  while (`${words[at]}`.startsWith("--")) at += ["--as", "--team"].includes(words[at]) ? 2 : 1;
  const has = (name) => words.some((word) => `${word}`.split("=")[0] === name);
  const takesIt = words[at] === "capture"
    ? !has("--open") && !has("--text")
    : /^(claim add|claim correct|source add)$/.test(words.slice(at, at + 2).join(" ")) &&
      (has("--capture") || (has("--url") && has("--quote")));
  return takesIt && !has("--whole") ? [...words, "--whole"] : words;
}

/**
 * A ledger in the scratch folder, which exists after init or a restore.
 * `program` is its assay. Its commands and nodes get the variables of `env`.
 * Most tests take a local file for a page of the web, so commands publish their
 * files whole. After keepFiles(), they have the product's default.
 */
export class Ledger {
  constructor(name, { program = assay, env } = {}) {
    Object.assign(this, { name, folder: join(scratch, name), program, env });
    this.sendsWhole = true;
  }

  keepFiles() {
    this.sendsWhole = false;
    return this;
  }

  #typed(words) {
    const addsWhole = this.sendsWhole && this.program === assay;
    return ["--ledger", this.folder, ...(addsWhole ? withWhole(words) : words)];
  }

  /** Runs a command that may fail; see attempt() of programs.js. */
  attempt = (...words) => attempt(this.#typed(words), this);

  /** Returns what a command prints. An error has its status and outputs. */
  run = (...words) => {
    const { status, stdout, stderr } = this.attempt(...words);
    if (status === 0) return stdout.trim();
    const error = new Error(`Exit ${status}: assay ${words.join(" ")}\n${stderr}`);
    throw Object.assign(error, { status, stdout, stderr });
  };

  json = (...words) => JSON.parse(this.run(...words, "--json"));

  /** Starts a command, whose outputs are pipes. */
  spawn(...words) {
    return startProgram(this.program, this.#typed(words), {
      env: { ...process.env, ...this.env },
      stdio: ["ignore", "pipe", "pipe"],
    });
  }

  /** Founds a team that publishes all that it enters, with a new root key. Returns its id. */
  newTeam(name, key = "root") {
    this.run("key", "new", "--name", key);
    return this.run("team", "found", "--name", name, "--hold=no", "--as", key);
  }

  /**
   * A copy for another machine. It lacks the cache and the unfinished files,
   * which a running node may remove at any moment.
   */
  copy(name, options) {
    const other = new Ledger(name, options);
    const filter = (path) => !/\/cache$|\/\.partial-|\.sock$|-journal$/.test(path);
    fs.cpSync(this.folder, other.folder, { recursive: true, filter });
    return other;
  }

  /** Whether any of its files, or of those in a subfolder, has these words. */
  hasWords(words, subfolder = "") {
    return hasWords(join(this.folder, subfolder), words);
  }
}

const made = [];

/** Whatever a story has done, it left nothing that a backup would miss. */
function checkContents(name) {
  const { unlisted } = JSON.parse(new Ledger(name).attempt("check", "--json").stdout || "{}");
  if (unlisted?.length) {
    console.log(`FAILED  the ledger ${name} has ${unlisted}; see store/contents.h`);
    process.exitCode = 1;
  }
}

// After the nodes are killed, and before the scratch folder goes.
process.prependListener("exit", () => made.forEach(checkContents));

export function newLedger(name, options) {
  const ledger = new Ledger(name, options);
  ledger.run("init");
  made.push(name);
  return ledger;
}
