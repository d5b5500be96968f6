// SPDX-License-Identifier: Apache-2.0
//
// The keeper of an alliance. The first line of standard input, [url, code],
// founds its desk, and is answered with the team. Each further one, [url,
// function, argument], is signed with the root key.
import { createInterface } from "node:readline";

import { client, founding } from "../desk/support.js";

const say = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);
let said;
let grant;

for await (const line of createInterface({ input: process.stdin })) {
  const [url, name, argument] = JSON.parse(line);
  if (said) {
    const desk = await client({ url }).login(said.founder, grant);
    say(await desk[name](said.root, argument));
  } else {
    said = founding(name, "Keeper", 0);
    const made = await client({ url }).found(said);
    grant = made.grant;
    say(made.team);
  }
}
