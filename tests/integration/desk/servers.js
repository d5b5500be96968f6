// SPDX-License-Identifier: Apache-2.0
//
// `assay host adopt` between two servers.
import { once } from "node:events";

import { until } from "../../driver/index.js";

export const hosting = ({ ledger }, team) =>
  ledger.json("host", "list").desks.find(({ id }) => id === team);

/** Returns once the command waits. `ended` gives its exit code and signal. */
export async function adopt({ ledger }, link, waitsFor = "Waiting.") {
  const child = ledger.spawn("host", "adopt", link, "--allow-private");
  child.stdout.resume();
  const command = { child, said: "", ended: once(child, "close") };
  child.stderr.on("data", (text) => (command.said += text));
  await until("the command", () =>
    command.said.includes(waitsFor) || child.exitCode !== null);
  return command;
}
