// SPDX-License-Identifier: Apache-2.0
//
// For bench_night.py: prints the milliseconds that the desk's screens wait for.
//
//   bench_desk.js ADDRESS KEY_FILE
import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";

import { connect } from "../../web/assets/desk/core/index.js";

const PKCS8 = Buffer.from("302e020100300506032b657004220420", "hex");
const [address, file] = process.argv.slice(2);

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
  "All work": () => desk.work({}),
  "All work, waiting": () => desk.work({ state: "waiting" }),
  "news of other desks": () => desk.news(),
  matches: () => desk.matches(),
};
const figures = {};
for (const [name, load] of Object.entries(screens)) {
  const times = [];
  for (let count = 0; count < 3; count++) {
    const began = performance.now();
    const isKnown = await load().then(() => true, () => false);
    times.push(isKnown ? performance.now() - began : 0);
  }
  figures[name] = times.sort((a, b) => a - b)[1];
}
console.log(JSON.stringify(figures));
