// SPDX-License-Identifier: Apache-2.0
//
// Runs the JavaScript verifier. Each line of the input is a proof in base64, and
// is answered by a line of JSON.
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";

import { verify } from "../../../web/assets/verify/index.js";

// A test beside a release also asks that release's verifier for its objections.
const { RELEASED_ASSAY } = process.env;
const released = RELEASED_ASSAY &&
  await import(join(dirname(RELEASED_ASSAY), "source/web/assets/verify/index.js"));

for await (const line of createInterface({ input: process.stdin })) {
  const proof = Buffer.from(line, "base64");
  const today = await verify(proof);
  const { ok, problems } = today.ok && released ? await released.verify(proof) : today;
  const { claim, headline } = today.chain?.check ?? today.chain ?? {};
  console.log(JSON.stringify({ ok, problems, claim, headline }));
}
