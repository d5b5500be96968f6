// SPDX-License-Identifier: Apache-2.0
//
// Signs in to a desk, and makes the calls of its client that it reads. Each is a
// line of JSON, such as ["work", {"state": "waiting"}], and is answered by "done".
//
//   bench_desk.js ADDRESS KEY_FILE
import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";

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

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...given] = JSON.parse(line);
  await desk[name](...given);
  console.log("done");
}
