// SPDX-License-Identifier: Apache-2.0
//
// Servers with a public address, and `assay host adopt` between them.
import { spawn } from "node:child_process";
import { once } from "node:events";

import { assay, makeLedger, startNode, until } from "../browser/harness.js";

/** Its start(config) runs the node again at the same address. */
export async function newServer(name, config = "") {
  const server = { ledger: makeLedger(name) };
  const first = await startNode(server.ledger);
  server.start = async (more = "") => {
    const options = { port: first.port, config: `url=${first.url}\n${more}` };
    server.node = await startNode(server.ledger, options);
  };
  await first.stop();
  await server.start(config);
  return server;
}

export const hosting = ({ ledger }, team) =>
  ledger.json("host", "list").desks.find(({ id }) => id === team);

/** Returns once the command waits. `ended` gives its exit code and signal. */
export async function adopt({ ledger }, link, waitsFor = "Waiting.") {
  const words = ["host", "adopt", link, "--allow-private"];
  const child = spawn(assay, ["--ledger", ledger.folder, ...words], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  const command = { child, said: "", ended: once(child, "close") };
  child.stderr.on("data", (text) => (command.said += text));
  process.once("exit", () => child.kill());
  await until("the command", () =>
    command.said.includes(waitsFor) || child.exitCode !== null);
  return command;
}
