// SPDX-License-Identifier: Apache-2.0
//
// Runs the JavaScript verifier. Each line of the input is a proof in base64, as a
// JSON string, and is answered by a line of JSON.
import { createInterface } from "node:readline";

import { verify } from "../../../web/assets/verify/index.js";

for await (const line of createInterface({ input: process.stdin })) {
  const { ok, problems, chain } = await verify(Buffer.from(JSON.parse(line), "base64"));
  const { claim, headline } = chain?.check ?? chain ?? {};
  console.log(JSON.stringify({ ok, problems, claim, headline }));
}
