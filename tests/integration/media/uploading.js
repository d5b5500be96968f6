// SPDX-License-Identifier: Apache-2.0
//
// Video from the desk's client to a real node, and back to a member's player.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import fs from "node:fs";
import { join } from "node:path";

import { foundAt, hire, logIn, newDesk, refuses } from "../desk/support.js";
import { check, scratch, startNode, until } from "../../driver/index.js";
import { film, longFilm, padded } from "./films.js";

const MIB = 1 << 20;

const desk = await newDesk("Harbor");
const { ann, ledger, root } = desk;
const uploads = join(ledger.folder, "uploads");
const halves = () =>
  fs.readdirSync(uploads).filter((name) => !name.includes("."));

function age(names, hours) {
  const then = new Date(Date.now() - hours * 3600_000);
  for (const name of names) fs.utimesSync(join(uploads, name), then, then);
}

async function restart(config) {
  await desk.node.kill();
  desk.node = await startNode(ledger, { port: desk.node.port, config });
}

/** Ann in a new window. Each request goes through `via`, and is noted. */
async function watched(via = (_, send) => send()) {
  const calls = [];
  const member = await logIn(desk.node, ann, (url, request) => {
    calls.push(url.pathname.split("/").pop());
    return via(url, () => fetch(url, request));
  });
  const parts = () => calls.filter((name) => /part|upload/.test(name)).length;
  return { ...member, parts };
}

/** Sends about two of a file's parts. */
async function begin(member, file) {
  const stop = new AbortController();
  const onProgress = (done) => done > file.size / 10 + MIB / 2 && stop.abort();
  const { signal } = stop;
  await refuses("cancelled", member.keepOriginal(file, { onProgress, signal }));
}

await check("a large upload outlives its window and its node", async () => {
  const file = longFilm("large", 65 * MIB);
  await begin(ann, file);
  await restart();
  const mishaps = new Set();
  const isFirst = (name) => !mishaps.has(name) && mishaps.add(name);
  const again = await watched(async (url, send) => {
    const answer = await send();
    const isPart = url.search.endsWith(`offset=${4 * MIB}`);
    if (isPart && isFirst("part")) {
      await restart();
      throw new Error("The line is down.");
    }
    if (url.pathname.endsWith("media-end") && isFirst("end")) {
      throw new Error("The answer is lost.");
    }
    return answer;
  });
  const id = await again.keepOriginal(file);
  // Of 130, two were there. One is sent again, before and after a new login.
  assert.equal(again.parts(), 130);
  const { body } = await ann.record(id);
  assert.deepEqual([body.media_type, body.size], ["video/mp4", file.size]);
  assert.deepEqual(halves(), []);
  ledger.run("check");
});

await check("what is wrong at first sight is not sent", async () => {
  const own = await watched();
  const text = Buffer.from("Log in first.");
  await refuses("too-large", own.keepOriginal(longFilm("x", 2048 * MIB + 1)));
  await refuses("too-large", own.keepOriginal(padded(text, 65 * MIB, "a.txt")));
  await refuses("mislabelled", own.captureFile(padded(text, 13, "a.mp4")));
  const video = new Blob([film("sound")]);
  await refuses("mislabelled", own.keepOriginal(video, { type: "audio/wav" }));
  assert.equal(own.parts(), 0);
});

await check("a cut or hollow video is refused, and deleted", async () => {
  const cut = new Blob([film("").subarray(0, -100)]);
  await refuses("cut-media", ann.keepOriginal(cut));
  const boxes = "\0\0\0\x0cftypisom\0\0\0\x08moov\0\0\0\x08mdat";
  await refuses("damaged-media", ann.keepOriginal(new Blob([boxes])));
  assert.deepEqual(halves(), []);
});

await check("a part that went bad on the disk is sent again", async () => {
  const file = longFilm("spoilt", 2 * MIB);
  await begin(ann, file);
  fs.writeFileSync(join(uploads, halves()[0]), "spoilt", { flag: "r+" });
  const bytes = await ann.captureBytes(await ann.keepOriginal(file));
  assert.equal(bytes.length, file.size);
});

await check("half uploads are few, and expire", async () => {
  for (const mark of "abc") await begin(ann, longFilm(mark, 2 * MIB));
  assert.equal(halves().length, 2);
  age(halves(), 25);
  await restart();
  await until("the sweep", () => halves().length === 0);
});

await check("what nobody signs expires, too", async () => {
  const forgetful = await watched((url, send) =>
    url.pathname.endsWith("/write") ? new Response("{}", { status: 400 }) : send());
  const marks = ["signed", "unsigned", "saved before", "saved after"];
  const save = (mark) => {
    fs.writeFileSync(join(scratch, "saved.mp4"), film(mark));
    ledger.run("capture", "--unsigned", join(scratch, "saved.mp4"));
  };
  const isHeld = (mark) => {
    const hex = createHash("sha256").update(film(mark)).digest("hex");
    const bucket = join(ledger.folder, "captures", hex.slice(0, 2));
    return fs.existsSync(join(bucket, hex.slice(2)));
  };
  save("saved before");
  for (const mark of marks) {
    const member = mark === "signed" ? ann : forgetful;
    await member.keepOriginal(new Blob([film(mark)])).catch(() => {});
  }
  save("saved after");
  assert.deepEqual(marks.map(isHeld), [true, true, true, true]);
  age(fs.readdirSync(uploads), 25);
  await restart();
  await until("the sweep", () => fs.readdirSync(uploads).length === 0);
  assert.deepEqual(marks.map(isHeld), [true, false, true, true]);
});

await check("a fifth upload waits while four are active", async () => {
  const cyd = await hire(desk, "Cyd", "checker");
  const dan = await hire(desk, "Dan", "checker");
  for (const mark of "ab") await begin(ann, longFilm(mark, 2 * MIB));
  for (const mark of "cd") await begin(cyd, longFilm(mark, 2 * MIB));
  const before = halves();
  const stop = new AbortController();
  const impatient = await logIn(desk.node, dan, async (url, request) => {
    const answer = await fetch(url, request);
    if (url.pathname.endsWith("media-begin")) stop.abort();
    return answer;
  });
  const file = new Blob([film("fifth")]);
  await refuses("cancelled", impatient.keepOriginal(file, stop));
  assert.deepEqual(halves(), before);
  age([before[0]], 1);
  await dan.keepOriginal(file);
  assert.deepEqual(halves(), before.slice(1));
});

await check("a ticket gives one file to one member", async () => {
  const ben = await hire(desk, "Ben", "checker");
  const id = await ben.keepOriginal(new Blob([film("ticket")]));
  const facts = { duration_s: 2, has_video: true, plays: true, missing: null };
  assert.deepEqual(await ben.mediaFacts(id), facts);
  const url = await ben.mediaUrl(id);
  const answer = await fetch(url, { headers: { Range: "bytes=4-7" } });
  assert.equal(answer.headers.get("Content-Type"), "video/mp4");
  assert.equal(answer.headers.get("Cache-Control"), "no-store");
  assert.equal(await answer.text(), "ftyp");
  const ticket = new URL(url).searchParams.get("ticket");
  const asSession = await fetch(new URL("overview", url), {
    method: "POST",
    headers: { "Assay-Session": ticket },
    body: "{}",
  });
  assert.equal(asSession.status, 403);
  const neighbour = await foundAt(desk, "Valley");
  await refuses("not-found", neighbour.ann.mediaUrl(id));
  await refuses("not-found", neighbour.ann.signConverted(id));
  await ann.revoke(root, ben.key);
  assert.equal((await fetch(url)).status, 403);
});

await check("a conversion takes turns, is cancelled, and is signed", async () => {
  const id = await ann.keepOriginal(new Blob([film("Filmed at home")]));
  const other = await ann.keepOriginal(new Blob([film("Filmed at work")]));
  const stop = new AbortController();
  const watch = { signal: stop.signal, onProgress: () => stop.abort() };
  await refuses("cancelled", ann.signConverted(id, watch));
  const seen = [];
  const onProgress = (percent) => seen.push(percent);
  const [copy] = await Promise.all([
    ann.signConverted(id, { title: "Flood", onProgress }),
    ann.signConverted(other),
  ]);
  assert.deepEqual([seen[0], seen.at(-1)], [0, 100]);
  const { original, derived, title } = await ann.captureText(copy);
  assert.deepEqual([original, derived, title], [id, "converted", "Flood"]);
  assert.ok(!Buffer.from(await ann.captureBytes(copy)).includes("Filmed"));
  const text = await ann.keepOriginal(new Blob(["Words."]));
  await refuses("invalid", ann.signConverted(text));
});

await check("the operator's limits hold; ffmpeg may be missing", async () => {
  const { PATH } = process.env;
  process.env.PATH = scratch;
  await restart("[captures]\nmedia-max=66M\nquota=140M");
  process.env.PATH = PATH;
  await refuses("over-node-limit", ann.keepOriginal(longFilm("a", 67 * MIB)));
  for (const mark of "ab") await begin(ann, longFilm(mark, 2 * MIB));
  const resumable = halves();
  await refuses("no-room-for-file", ann.keepOriginal(longFilm("b", 65 * MIB)));
  assert.deepEqual(halves(), resumable);
  const id = await ann.keepOriginal(new Blob([film("unchecked")]));
  assert.equal((await ann.mediaFacts(id)).missing, "ffmpeg");
  await assert.rejects(ann.signConverted(id), { code: "no-package", message: /ffmpeg/ });
});

await check("a killed ffmpeg is named, and the node goes on", async () => {
  const { PATH } = process.env;
  fs.writeFileSync(join(scratch, "ffmpeg"), "#!/bin/sh\nkill -KILL $$", { mode: 0o755 });
  process.env.PATH = `${scratch}:${PATH}`;
  await restart();
  process.env.PATH = PATH;
  const id = await ann.keepOriginal(new Blob([film("killed")]));
  const failure = { code: "failed", message: /was killed/ };
  await assert.rejects(ann.signConverted(id), failure);
  await assert.rejects(ann.drawnPicture(id), failure);
  fs.rmSync(join(scratch, "ffmpeg"));
  await ann.signConverted(id);
});

await desk.node.stop();
