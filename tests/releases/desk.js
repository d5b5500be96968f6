// SPDX-License-Identifier: Apache-2.0
//
// What keep_desk.js and stored_desk.js share: the desk app's keys without a
// browser, and a node whose notices go to servers on the loopback.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";

import { Clock, scratch, serve, source, startNode, until } from "../driver/index.js";
import { startProgram } from "../driver/programs.js";

export const PASSPHRASE = "a pass phrase";

/** The client and the key functions of the app in these sources. Call it once. */
export async function appOf(tree) {
  const load = (file) => import(join(tree, "web/assets/desk", file));
  // Node has no web workers, so the app's worker runs in this thread.
  globalThis.addEventListener = (_, work) => {
    globalThis.Worker = class {
      postMessage(data) {
        globalThis.postMessage = (answer) => this.onmessage({ data: answer });
        work({ data });
      }
      terminate() {}
    };
  };
  const files = ["core/index.js", "keys/worker.js", "keys/file.js", "keys/key.js", "keys/root-key.js"];
  return Object.assign({}, ...(await Promise.all(files.map(load))));
}

export const mails = [];
export const posts = [];
export const webhook = await serve(async (request, response) => {
  posts.push((await json(request)).text);
  response.end("ok");
});

async function serveMail() {
  const request = "req -x509 -newkey ed25519 -nodes -subj /CN=mail -keyout key.pem -out cert.pem";
  execFileSync("openssl", request.split(" "), { cwd: scratch, stdio: "ignore" });
  const server = startProgram(process.env.PYTHON3,
    [join(source, "tests/integration/desk/mail_server.py"), scratch], { stdio: ["ignore", "pipe", 2] });
  createInterface(server.stdout).on("line", (line) => mails.push(JSON.parse(line)));
  const ports = await until("the mail server", () => mails.shift());
  return `smtp://127.0.0.1:${ports.plain}`;
}

export const clock = new Clock();

export async function startDesk(ledger, program) {
  const mail = `[mail]\nserver = ${await serveMail()}\nfrom = desk@example.org`;
  const env = { ...clock.env, ASSAY_PROGRAM: ledger.program };
  return startNode(ledger, { program, env, config: `${mail}\n[network]\nprivate-links = yes` });
}

/** Lets the node's time pass until both channels have had such a notice. */
export const noticed = (member, pattern) =>
  until(`a notice with ${pattern}`, async () => {
    const channels = [posts, mails.map(({ text }) => text)];
    if (!channels.every((texts) => texts.some((text) => pattern.test(text)))) return clock.advance(120);
    const state = await member.notices();
    return state.mail.due + state.webhook.due === 0;
  });
