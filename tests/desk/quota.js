// SPDX-License-Identifier: Apache-2.0
//
// No way of saving files lets a desk fill its neighbours' disk.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";

import { allowFetching, check, newHost } from "../driver/index.js";
import { client, foundAt, founding, logIn, refuses, servePage } from "./support.js";

const KIB = 1024;
const FULL = "no-room-for-file";
const page = await servePage("<p>A page.");
allowFetching(page.url);

const text = (size) => new Blob([randomBytes(size / 2).toString("hex")]);

/** A WAV file of noise. */
function sound(size) {
  const file = randomBytes(size);
  file.write("RIFF....WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data", "latin1");
  file.writeUInt32LE(size - 8, 4);
  file.writeUInt32LE(size - 44, 40);
  return new Blob([file]);
}

async function guestAt(host, name, send) {
  const said = founding(host.ledger.run("host", "invite").split("=")[1], name);
  const { grant } = await client(host.node).found(said);
  return logIn(host.node, { signer: said.founder, grant }, send);
}

const host = await newHost("quota", "[captures]\nquota = 1M");
const { ann } = await foundAt(host, "Harbor", 0);

await check("a guest's files count, whichever way they come", async () => {
  const guest = await guestAt(host, "Dune");
  const first = await guest.keepOriginal(text(512 * KIB));
  await guest.keepOriginal(sound(512 * KIB));
  await refuses(FULL, guest.keepOriginal(text(8 * KIB)));
  await refuses(FULL, guest.keepOriginal(sound(8 * KIB)));
  await refuses(FULL, guest.captureUrl(page.url));
  assert.equal(page.visits, 0);
  await guest.claim({ text: "Writing goes on." });
  await guest.retract(first, "Too large.", { erase: true });
  await guest.captureUrl(page.url);
});

await check("files count although nobody signs them", async () => {
  const guest = await guestAt(host, "Cliff", (url, options) =>
    (String(url).endsWith("/write") ? new Response("{}", { status: 400 }) : fetch(url, options)));
  const codes = [];
  for (let i = 0; i < 3; i++) {
    codes.push(await guest.keepOriginal(text(400 * KIB)).catch(({ code }) => code === FULL));
  }
  assert.deepEqual(codes, [false, false, true]);
});

await check("the operator's own desk is bound only by a quota that is set", async () => {
  await ann.keepOriginal(text(2048 * KIB));
  await host.node.stop();
  await host.start("[captures]\nquota-per-team = 2M");
  await refuses(FULL, ann.keepOriginal(text(8 * KIB)));
});

await host.node.stop();
