// SPDX-License-Identifier: Apache-2.0
//
// A desk on a booted server, as its editor and its readers see it.
import assert from "node:assert/strict";
import { generateKeyPairSync, randomUUID, sign, webcrypto } from "node:crypto";
import { once } from "node:events";
import * as http2 from "node:http2";
import { buffer } from "node:stream/consumers";

import { connect } from "../../../web/assets/desk/core/index.js";
import { verify } from "../../../web/assets/verify/index.js";

globalThis.crypto ??= webcrypto;

function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const der = publicKey.export({ type: "spki", format: "der" });
  return {
    publicKey: new Uint8Array(der.subarray(-32)),
    sign: async (bytes) => new Uint8Array(sign(null, bytes, privateKey)),
  };
}

const textFile = (text) => new Blob([text], { type: "text/plain" });

/**
 * By HTTP/2, as browsers do. With the HTTP/1.1 of fetch, Caddy 2.6 now and then
 * cuts a long answer that has come quickly.
 */
async function post(url, { headers, body }) {
  const sent = Buffer.from(await new Response(body).arrayBuffer());
  const session = http2.connect(url.origin).on("error", () => {}); // The stream fails, too.
  try {
    const path = url.pathname + url.search;
    const stream = session.request({
      ...headers, ":method": "POST", ":path": path, "content-length": sent.length,
    });
    const [head] = await once(stream.end(sent), "response");
    return { status: head[":status"], bytes: await buffer(stream) };
  } finally {
    session.close();
  }
}

// A proof gains records of these kinds when receipts come.
const OF_WITNESSES = ["found", "member", "profile", "byline", "desk", "retract"];

/** What a valid proof shows: the words, who signed each, and whether it stands. */
async function evidenceIn(proof) {
  const { ok, problems, chain } = await verify(new Uint8Array(proof));
  assert.ok(ok, JSON.stringify(problems));
  const records = chain.records.filter(({ kind }) => !OF_WITNESSES.includes(kind));
  assert.ok(records.some(({ kind }) => kind === "verdict"));
  return { records, quotes: chain.quotes, joint: chain.joint };
}

export class Desk {
  /** @param {string} link As assay host setup has printed it. */
  static async create(server, link, name) {
    const desk = Object.assign(new Desk(), {
      name, root: newKey(), key: newKey(), secret: randomUUID(), received: [],
    });
    const { hash, href } = new URL(link);
    Object.assign(desk, await desk.client(href).found({
      code: hash.replace("#code=", ""),
      name,
      signoffs: 0,
      root: desk.root,
      nextRootKey: newKey().publicKey,
      founder: desk.key,
      founderName: `Editor ${desk.secret}`,
    }));
    await desk.logIn(server);
    return desk;
  }

  /** A new browser, which notes all that the server sends it. */
  client(app) {
    const items = new Map();
    const memory = {
      getItem: (name) => items.get(name) ?? null,
      setItem: (name, value) => items.set(name, value),
      removeItem: (name) => items.delete(name),
    };
    const send = async (...request) => {
      const { status, bytes } = await post(...request);
      this.received.push(bytes);
      return new Response(bytes, { status });
    };
    return connect(new URL("api/", app), { memory, send });
  }

  async logIn(server) {
    this.server = server;
    this.app = await this.client(`${server.url}desk/`).login(this.key, this.grant);
    this.link = server.url + (await this.app.overview()).room_folder;
  }

  async judge(claim, cites) {
    const rationale = `${this.name} finds no proof.`;
    await this.app.chain(claim);
    const said = { claim, rating: "false", rationale, cites, publish: true };
    return (await this.app.verdict(said)).id;
  }

  async quoting(text, file) {
    const [capture] = await this.app.captureFile(textFile(file));
    const places = [await this.app.place(capture, { exact: text })];
    return { capture, claim: await this.app.claim({ text, places }) };
  }

  /** A published check and a draft, each on a file, and a file for later. */
  async work() {
    const text = `The ferry of ${this.name} has sunk.`;
    this.check = await this.quoting(text, `A post. ${text} Share it!`);
    this.check.verdict = await this.judge(this.check.claim);
    this.draft = await this.quoting(this.secret, `A leak: ${this.secret}`);
    [this.unused] = await this.app.captureFile(textFile(`Later: ${this.secret}`));
  }

  async read(path, room = this.link) {
    const response = await fetch(new URL(path, room));
    assert.equal(response.status, 200, response.url);
    return Buffer.from(await response.arrayBuffer());
  }

  async json(path, room) {
    return JSON.parse(await this.read(`api/v1/${path}`, room));
  }

  /** The teams whose verdicts on a claim count in the desk's room. */
  async counted(claim, room) {
    const { verdicts } = await this.json(`claims/${claim}/chain.json`, room);
    const counting = verdicts.filter((verdict) => verdict.is_current && verdict.is_accepted);
    return counting.map(({ record }) => record.speaker.team).sort();
  }

  /** What readers get at a link to the desk's room, but for times of arrival. */
  async publicAnswers(room) {
    const { claim, verdict } = this.check;
    const chain = await this.json(`claims/${claim}/chain.json`, room);
    const page = String(await this.read(`claim/${claim}/`, room));
    const card = String(await this.read(`card/${claim}/`, room));
    const { teams } = await this.json("teams.json", room);
    assert.ok(page.includes("has sunk") && card.includes("has sunk"));
    return {
      teams: teams.map(({ id }) => id).sort(),
      standing: chain.standing,
      verdicts: chain.verdicts.map(({ record }) => record.id),
      body: await this.read(`api/v1/records/${verdict}/body`, room),
      proof: await evidenceIn(await this.read(`api/v1/claims/${claim}/proof`, room)),
    };
  }

  /** What only members get. The client tests files against their hashes. */
  async belongings() {
    const files = [];
    for (const id of [this.check.capture, this.draft.capture, this.unused]) {
      files.push(String(Buffer.from(await this.app.captureBytes(id))));
    }
    const { body, state } = await this.app.record(this.draft.claim);
    assert.deepEqual([body.text, state.is_waiting], [this.secret, true]);
    const { me, waiting } = await this.app.overview();
    return { files, name: me.name, waiting: waiting.map(({ id }) => id) };
  }

  /** Asks for another desk's things in every way that the app has. */
  async askFor({ draft, unused }) {
    const { app } = this;
    await Promise.allSettled([
      app.record(draft.claim),
      app.chain(draft.claim),
      app.captureBytes(draft.capture),
      app.captureText(unused),
    ]);
  }
}
