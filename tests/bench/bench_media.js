// SPDX-License-Identifier: Apache-2.0
//
// Takes a video of 2 GiB through everything, and prints the time of each step
// and the peak memory of its processes. Needs ffmpeg, and 10 GiB in $TMPDIR.
//
//     sh tests/browser/run.sh tests/bench/bench_media.js [MIB]
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

import { foundAt } from "../integration/desk/support.js";
import { assay, newLedger, scratch, startNode } from "../driver/index.js";
import { film, longFilm } from "../integration/media/films.js";

const SIZE = Number(process.argv[2] ?? 2048) * 2 ** 20;
const LIMIT_MB = 100;

const at = (name) => join(scratch, name);
const remove = (path) => fs.rmSync(path, { recursive: true });

/** Of that process alone: what wait4 tells includes ffprobe. */
function peakOf(pid) {
  try {
    const status = fs.readFileSync(`/proc/${pid}/status`, "utf8");
    return Number(/VmHWM:\s*(\d+)/.exec(status)[1]) * 1024e-6;
  } catch {
    return 0;
  }
}

async function step(name, work) {
  const began = performance.now();
  const peaks = await work();
  const seconds = ((performance.now() - began) / 1000).toFixed(1);
  const memory = peaks.map((mb) => `${mb.toFixed(0)} MB`).join(", ");
  console.log(`${name.padEnd(36)}${seconds.padStart(6)} s  ${memory}`);
  if (Math.max(...peaks) >= LIMIT_MB) process.exitCode = 1;
}

async function command(folder, words, input) {
  const child = spawn(assay, ["--ledger", folder, ...words], {
    stdio: ["pipe", "pipe", "ignore"],
    env: { ...process.env, TMPDIR: scratch, DISPLAY: "", WAYLAND_DISPLAY: "" },
  });
  let [peak, output] = [0, ""];
  const timer = setInterval(() => (peak = peakOf(child.pid) || peak), 1);
  child.stdout.on("data", (text) => (output += text));
  if (input) fs.createReadStream(input).pipe(child.stdin);
  const [code] = await once(child, "close");
  clearInterval(timer);
  assert.equal(code, 0, words.join(" "));
  return { peak, output: output.trim() };
}

async function run(name, ...said) {
  let done;
  await step(`assay ${name}`, async () => [(done = await command(...said)).peak]);
  return done.output;
}

const ledger = newLedger("desk");
const { folder } = ledger;
ledger.run("key", "new", "--name", "ann");
const team = ledger.run("--as", "ann", "team", "found", "--hold=no", "--name", "Harbor");
fs.writeFileSync(at("a.mp4"), film("bench", SIZE));
fs.truncateSync(at("a.mp4"), SIZE);
const manifest = { format: "assay-manifest/1", captures: [{ file: "a.mp4" }] };
fs.writeFileSync(at("a.json"), JSON.stringify(manifest));

const id = await run("capture FILE", folder, ["capture", at("a.mp4"), "--whole"]);
await run("capture -", folder, ["capture", "-"], at("a.mp4"));
await run("load", folder, ["load", at("a.json")]);
const claim = ledger.run("claim", "add", "--text", "A flood.", "--capture", id);
await run("chain", folder, ["chain", claim]);
await run("search", folder, ["search", "flood"]);
await run("check", folder, ["check"]);
remove(await run("capture --open", folder, ["capture", "--open", id]));

const file = at("file");
for (const [out, back] of [
  [["export", "--all", "--captures", "--output"], ["import"]],
  [["backup", "--all"], ["restore"]],
  [["desk", "backup"], ["desk", "restore"]],
]) {
  const other = back[0] === "import" ? newLedger("copy").folder : at("new");
  await run(out.slice(0, 2).join(" "), folder, [...out, file]);
  await run(back.join(" "), other, [...back, file]);
  remove(file);
  remove(other);
}

ledger.run("room", "release", id);
const config = "[captures]\nrate=1G";
const node = await startNode(ledger, { config, args: ["--allow", "open"] });
await step("assayd: four readers", async () => {
  await Promise.all([1, 2, 3, 4].map(async () => {
    const answer = await fetch(`${node.url}api/v1/captures/${id}/bytes`);
    let size = 0;
    for await (const piece of answer.body) size += piece.length;
    assert.equal(size, SIZE);
  }));
  return [peakOf(node.pid)];
});

await step("assayd: sending, receiving a sync", async () => {
  const partner = newLedger("partner");
  partner.run("trust", "add", team);
  const other = await startNode(partner, { args: ["--peer", node.peer] });
  const [bucket] = fs.readdirSync(join(folder, "captures"));
  const path = join(partner.folder, "captures", bucket);
  while (!fs.existsSync(path)) await setTimeout(100);
  const peaks = [peakOf(node.pid), peakOf(other.pid)];
  await other.stop();
  return peaks;
});

await step("assayd: an upload to a desk", async () => {
  const { ann } = await foundAt({ ledger, node }, "Valley");
  await ann.keepOriginal(longFilm("upload", SIZE));
  return [peakOf(node.pid)];
});
await node.stop();
