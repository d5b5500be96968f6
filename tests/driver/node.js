// SPDX-License-Identifier: Apache-2.0
//
// Starts and ends nodes.
import assert from "node:assert/strict";
import { once } from "node:events";
import fs from "node:fs";

import { until } from "./checks.js";
import { freePort } from "./http.js";
import { newLedger } from "./ledger.js";
import { assayd, startProgram } from "./programs.js";

// While commands run, a test handles no events. If the node closed an idle
// connection in that time, the next fetch() would still use it, and fail.
const KEEP_CONNECTIONS = "request-seconds = 3600";

/**
 * Starts a node that serves the ledger's room. `config` continues the section
 * [http] and may open others; `args` go to assayd. `log` is a descriptor for
 * its log, and `env` has more variables. Give an earlier node's `port` to
 * restart it. Returns id, url, pid, port, peer, stop() and kill().
 */
export async function startNode(ledger, options = {}) {
  const { config = "", args = [], port = 0, program = assayd, env = ledger.env, log = 2 } = options;
  const configFile = `${ledger.folder}.conf`;
  const readyFile = `${ledger.folder}.ready`;
  fs.writeFileSync(configFile, `[http]\nlisten = 127.0.0.1:${port}\n${KEEP_CONNECTIONS}\n${config}\n`);
  fs.rmSync(readyFile, { force: true });
  const words = [
    ...["--config", configFile, "--ledger", ledger.folder, "--log", "warn"],
    ...["--listen", "127.0.0.1:0", "--ready-file", readyFile, ...args],
  ];
  const how = { stdio: ["ignore", 1, log], env: { ...process.env, ...env } };
  const child = startProgram(program, words, how, "SIGKILL");
  const ended = once(child, "exit");
  const ready = await until("the node", () => {
    assert.equal(child.exitCode ?? child.signalCode, null, "assayd ended before it was ready.");
    return fs.existsSync(readyFile) && fs.readFileSync(readyFile, "utf8");
  });
  // Otherwise each later check would wait for its timeout.
  child.on("exit", (code) => assert.ok(!code, `assayd exited with ${code}.`));
  const field = (key) => ready.match(new RegExp(`^${key}\\W+(.*)`, "m"))[1];
  return {
    id: field("node"),
    url: `http://${field("http")}/`,
    pid: child.pid,
    port: Number(field("http").split(":")[1]),
    peer: `${field("node")}@${field("listen")}`,
    async stop() {
      child.kill("SIGTERM");
      assert.deepEqual(await ended, [0, null], "assayd did not end cleanly.");
    },
    async kill() {
      child.kill("SIGKILL");
      await ended;
    },
  };
}

/** Waits for a condition and returns it. With isThere false, waits until it has gone. */
export const condition = (ledger, name, isThere = true) =>
  until(`the condition ${name} to ${isThere ? "come" : "go"}`, () => {
    const found = ledger.json("status").conditions.find((each) => each.name === name);
    return isThere ? found : !found;
  });

/** Starts a node that knows its own address, as `assay host invite` needs. */
export async function startHost(ledger, options = {}) {
  const port = options.port ?? (await freePort());
  const config = `url = http://127.0.0.1:${port}/\n${options.config ?? ""}`;
  return startNode(ledger, { ...options, port, config });
}

/**
 * A new ledger with such a node: { ledger, node, url }. Its start() runs the
 * node again at the same address, by default with the same configuration.
 */
export async function newHost(name, firstConfig = "") {
  const host = {
    ledger: newLedger(name),
    async start(config = firstConfig) {
      host.node = await startHost(host.ledger, { port: host.node?.port, config });
      host.url = host.node.url;
    },
  };
  await host.start();
  return host;
}
