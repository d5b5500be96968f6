// SPDX-License-Identifier: Apache-2.0
//
// For bench_night.py: reads names of the desk's screens, one in a line, and
// prints the milliseconds that each waits for.
//
//   bench_desk.js ADDRESS KEY_FILE CLAIM
import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";

import { connect } from "../../web/assets/desk/core/index.js";

const PKCS8 = Buffer.from("302e020100300506032b657004220420", "hex");
const [address, file, claim] = process.argv.slice(2);

// A key file without a passphrase ends with the seed.
const key = createPrivateKey({
  key: Buffer.concat([PKCS8, readFileSync(file).subarray(-32)]),
  format: "der",
  type: "pkcs8",
});
const der = createPublicKey(key).export({ type: "spki", format: "der" });
const signer = {
  publicKey: new Uint8Array(der.subarray(-32)),
  sign: async (bytes) => new Uint8Array(sign(null, bytes, key)),
};
const memory = { getItem: () => null, setItem() {}, removeItem() {} };
const node = connect(`http://${address}/desk/api/`, { memory });
const [{ grant }] = await node.grantsOf(signer.publicKey);
const desk = await node.login(signer, grant);

const screens = {
  Today: () => desk.overview({ wholeImports: true }),
  inbox: () => desk.inbox(),
  "All work": () => desk.work({}),
  "All work, waiting": () => desk.work({ state: "waiting" }),
  "All work, archive": () => desk.work({ until: 1.6e9 }),
  "page of a check": () => desk.chain(claim),
  "news of other desks": () => desk.news(),
  matches: () => desk.matches(),
};
for await (const name of createInterface({ input: process.stdin })) {
  const began = performance.now();
  const isKnown = await screens[name]().then(() => true, () => false);
  console.log(isKnown ? performance.now() - began : 0);
}
