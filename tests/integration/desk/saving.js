// SPDX-License-Identifier: Apache-2.0
//
// Pages that need a browser, and pictures that a browser can't decode.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { assay, check, scratch } from "../../driver/index.js";
import { foundAt, newDesk, refuses, servePage } from "./support.js";

// The sites are on the loopback, which a node never fetches from.
process.env.ASSAY_PROGRAM = join(scratch, "assay");
writeFileSync(
  process.env.ASSAY_PROGRAM,
  `#!/bin/sh
   case "$*" in *" http://127.0.0.1:"*/page) set -- "$@" --allow-private; esac
   case "$*" in *"?ends") export ASSAY_CHROMIUM=false
     set -- "$@" --allow-private; esac
   exec "${assay}" "$@"`,
  { mode: 0o700 },
);
process.env.ASSAY_BROWSER_AS_ROOT = "1";
const harbor = await newDesk("Harbor");
const { ann } = harbor;
const scripted = await servePage("<script>document.write('The dike holds.')</script>");
const browser = { browser: true };
const saved = async (...how) => ann.captureText(await ann.captureUrl(...how));

await check("an empty copy gets a warning, and the browser helps", async () => {
  assert.equal((await saved(scripted.url)).warning, "empty");
  const leaving = await servePage("<script>location = '/next'</script>");
  assert.equal((await saved(leaving.url)).warning, "forwards");
  const { lines, warning, picture } = await saved(scripted.url, browser);
  assert.deepEqual([lines, warning], [["The dike holds."], null]);
  assert.ok(picture);
});

await check("the browser keeps to public addresses", async () => {
  const { visits } = scripted;
  await refuses("capture-failed", ann.captureUrl(`${scripted.url}2`, browser));
  assert.equal(scripted.visits, visits);
});

await check("the node draws HEIC, and refuses a cut picture", async () => {
  const [png, heic] = ["in.png", "out"].map((name) => join(scratch, name));
  const { picture } = await saved(scripted.url, browser);
  writeFileSync(png, await ann.captureBytes(picture));
  execFileSync("heif-enc", ["-p", "preset=ultrafast", "-o", heic, png]);
  const file = new Blob([readFileSync(heic)]);
  const id = await ann.keepOriginal(file);
  const drawn = Buffer.from(await (await ann.drawnPicture(id)).arrayBuffer());
  assert.equal(drawn.toString("hex", 0, 3), "ffd8ff");
  const claim = await ann.claim({ text: "A", places: [await ann.place(id)] });
  assert.deepEqual((await ann.similar(id)).map((one) => one.id), [claim]);
  const cut = await ann.keepOriginal(file.slice(0, -50));
  for (const asked of [ann.drawnPicture, ann.similar]) {
    await assert.rejects(asked(cut), { code: "bad-picture", message: /cut off/ });
  }
  const text = await ann.keepOriginal(new Blob(["Words."]));
  assert.deepEqual(await ann.similar(text), []);
  await refuses("bad-picture", ann.drawnPicture(text));
});

await check("where no browser can run safely, none does", async () => {
  await refuses("no-browser", ann.captureUrl(`${scripted.url}?ends`, browser));
  const { visits } = scripted;
  const original = await ann.keepOriginal(new Blob(["A secret."]));
  assert.equal((await ann.overview()).can_browse, true);
  const other = await foundAt(harbor, "Other");
  assert.equal((await ann.overview()).can_browse, false);
  await refuses("not-found", other.ann.drawnPicture(original));
  const again = (member) => member.keepOriginal(new Blob(["A secret."]), { reuse: [original] });
  assert.equal(await again(ann), original);
  assert.notEqual(await again(other.ann), original);
  await refuses("no-browser", other.ann.captureUrl(scripted.url, browser));
  if (process.geteuid() === 0) {
    delete process.env.ASSAY_BROWSER_AS_ROOT;
    const root = await newDesk("Root");
    await refuses("no-browser", root.ann.captureUrl(scripted.url, browser));
    await root.node.stop();
  }
  assert.equal(scripted.visits, visits);
});

await harbor.node.stop();
