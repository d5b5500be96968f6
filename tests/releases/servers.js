// SPDX-License-Identifier: Apache-2.0
//
// Three servers that a release sets up, with its programs and its desk client.
//
//   north  has Harbor, and hosts Dune, which keeps the alliance Coast
//   south  has Inland, which is Harbor's partner
//   west   has Cliff, which is in the alliance with Dune and Harbor
//
// So only the partnership connects south, and only the alliance connects west.
import fs from "node:fs";
import { join } from "node:path";

import { codeOf } from "../integration/alliance/servers.js";
import { client, founding } from "../integration/desk/support.js";
import { Ledger, assay, assayd, scratch, startHost } from "../driver/index.js";
import { bePartners, witnessed } from "../integration/time/desks.js";

const CONFIG = "[receipts]\nseconds = 1\n[network]\nprivate-links = yes\n";

export const TODAY = { assay, assayd };
export const RELEASED = {
  assay: join(process.env.RELEASED_DIR, "assay"),
  assayd: join(process.env.RELEASED_DIR, "assayd"),
};

export class Server {
  constructor(name) {
    this.name = name;
    this.ledger = new Ledger(name, { program: RELEASED.assay });
    this.run = this.ledger.run;
    this.run("init");
  }

  /** Starts or restarts it at one address. `config` continues [network]. */
  async start(programs, { config = "", env } = {}) {
    await this.node?.stop();
    this.ledger.program = programs.assay;
    this.node = await startHost(this.ledger, {
      program: programs.assayd,
      port: this.node?.port,
      config: CONFIG + config,
      env: { ASSAY_PROGRAM: programs.assay, ...env },
    });
    this.url = this.node.url;
    return this;
  }

  /** Writes a saved page, a claim and a verdict; `more` are the verdict's options. */
  write(text, ...more) {
    fs.writeFileSync(join(scratch, "post.html"), `<title>A post</title><p>${text}</p>`);
    const capture = this.run("capture", "post.html", "--url", "https://forum.example/1");
    const claim = this.run("claim", "add", "--text", text, "--capture", capture, "--quote", text);
    const verdict = this.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.", ...more);
    return { capture, claim, verdict };
  }

  publish(text) {
    return this.write(text, "--publish");
  }
}

async function serverWithDesk(name, desk) {
  const server = new Server(name);
  server.team = server.ledger.newTeam(desk);
  await server.start(RELEASED);
  server.run("desk", "add");
  return server;
}

export async function releasedConnect() {
  return (await import(join(process.env.RELEASED_DIR, "source/web/assets/desk/core/index.js"))).connect;
}

/** Founds a desk as the release's app does. Call logIn() again after a restart. */
export async function hostDesk(server, name) {
  const browser = client(server.node, undefined, await releasedConnect());
  const said = founding(codeOf(server.run("host", "invite")), name, 0);
  const { team, grant } = await browser.found(said);
  return { team, root: said.root, logIn: () => browser.login(said.founder, grant) };
}

async function foundAlliance(host, members) {
  const keeper = await hostDesk(host, "Dune");
  const ann = await keeper.logIn();
  await ann.nameAlliance(keeper.root, "Coast");
  const link = host.url + (await ann.overview()).room_folder;
  for (const { run } of members) run("alliance", "join", link, "--allow-private");
  await ann.admitDesks(keeper.root, (await ann.network()).requests);
  return keeper;
}

/** Who signs receipts for Harbor's checks. */
export const WITNESSES = "Cliff sound,Inland sound";

/** Returns the running servers, Dune, and a check of Harbor that has its receipts. */
export async function setUpServers() {
  const north = await serverWithDesk("north", "Harbor");
  const south = await serverWithDesk("south", "Inland");
  const west = await serverWithDesk("west", "Cliff");
  north.run("team", "profile", "--hold", "yes");
  bePartners(north, south);
  const dune = await foundAlliance(north, [north, west]);
  const pier = north.publish("The pier is sinking.");
  await witnessed(north, pier, WITNESSES);
  return { north, south, west, dune, pier };
}
