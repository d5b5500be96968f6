// SPDX-License-Identifier: Apache-2.0
//
// An editor who uses the desk app's client at https://desk.example/. Prints her
// drafts. With a setup code, she first creates a desk and writes a draft.
//
//   node editor.mjs [CODE TEXT]
import * as crypto from "node:crypto";
import * as fs from "node:fs";

import { connect } from "../../../web/assets/desk/core/index.js";

globalThis.crypto ??= crypto.webcrypto;

/** A signer whose key stays in a file. */
function signer(file) {
  if (!fs.existsSync(file)) {
    const { privateKey } = crypto.generateKeyPairSync("ed25519");
    fs.writeFileSync(file, privateKey.export({ type: "pkcs8", format: "pem" }));
  }
  const key = fs.readFileSync(file);
  const { x } = crypto.createPublicKey(key).export({ format: "jwk" });
  return {
    publicKey: new Uint8Array(Buffer.from(x, "base64url")),
    sign: async (bytes) => new Uint8Array(crypto.sign(null, bytes, key)),
  };
}

const [code, text] = process.argv.slice(2);
const memory = { getItem: () => null, setItem() {}, removeItem() {} };
const node = connect("https://desk.example/desk/api/", { memory });
const founder = signer("eva.pem");
if (code) {
  await node.found({
    code,
    name: "Dune Desk",
    signoffs: 1,
    root: signer("root.pem"),
    nextRootKey: signer("spare.pem").publicKey,
    founder,
    founderName: "Eva",
  });
}
const [{ grant }] = await node.grantsOf(founder.publicKey);
const desk = await node.login(founder, grant);
if (text) await desk.claim({ text });
console.log(JSON.stringify((await desk.overview()).waiting));
