// SPDX-License-Identifier: Apache-2.0
//
// The four writers. Each takes an act of history.js, and gives `records` and
// an `id`, or what it knows of a refusal.
import assert from "node:assert/strict";
import { createPrivateKey, sign } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import { Agent, request as post } from "node:http";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { stripVTControlCharacters } from "node:util";

import { DeskError } from "../../../../web/assets/desk/core/index.js";
import { hex } from "../../../../web/assets/desk/core/input.js";
import { decode } from "../../../../web/assets/verify/cbor.js";
import { formatId, idOf } from "../../../../web/assets/verify/id.js";
import { parseRecord } from "../../../../web/assets/verify/record.js";
import { Ledger, assay, newLedger, source, startNode } from "../../../driver/index.js";
import { startProgram } from "../../../driver/programs.js";
import { client } from "../support.js";

const DRIVER = process.env.PARITY_LIBRARY ??
  join(source, "build/debug/tests/integration/desk/parity_library");
const PKCS8_ED25519 = Buffer.from("302e020100300506032b657004220420", "hex");

// Harbor keeps drafts, Valley publishes as it writes, and Hill has the default. A
// member has a name, a role and the sign-offs that their verdicts need.
const DESKS = {
  Harbor: { hold: "yes", members: ["ann editor 0", "eve editor 1", "ben checker 1", "cy checker 0"] },
  Valley: { hold: "no", members: ["val editor 0", "wes checker 1"] },
  Hill: { members: ["hal editor 0", "ida checker 0"] },
};

export const recordsOf = (pairs, encoding) => pairs.map((pair) =>
  parseRecord(...pair.map((it) => new Uint8Array(Buffer.from(it, encoding)))));

const agent = new Agent({ keepAlive: true });

/** As much of fetch() as the client needs, in a third of its time. */
const send = (url, { method, headers, body }) => new Promise((resolve, reject) => {
  post(url, { method, headers, agent }, (response) => {
    const { statusCode: status } = response;
    let text = "";
    response.setEncoding("utf8").on("data", (part) => (text += part));
    response.on("end", () => resolve({ status, ok: status < 300, json: async () => JSON.parse(text) }));
  }).on("error", reject).end(body);
});

export function signerOf(ledger, name) {
  const file = decode(new Uint8Array(fs.readFileSync(join(ledger.folder, `keys/${name}.key`))));
  const der = Buffer.concat([PKCS8_ED25519, file.get(6)]);
  const key = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  return { publicKey: file.get(3), sign: async (bytes) => new Uint8Array(sign(null, bytes, key)) };
}

/** The ledger from which each history begins, and its members. */
export function firstLedger() {
  const ledger = newLedger("first");
  const members = Object.entries(DESKS).flatMap(([desk, { hold, members: lines }]) => {
    ledger.run("key", "new", "--name", desk);
    const team = ledger.run("team", "found", "--name", desk, ...hold ? ["--hold", hold] : [], "--as", desk);
    ledger.run("team", "profile", "--word", `false=${desk} says no`, "--as", desk);
    ledger.run("host", "open", team);
    return lines.map((line) => {
      const [name, role, signoffs] = line.split(" ");
      ledger.run("key", "new", "--name", name);
      const grant = ledger.run("team", "member", name, "--name", name, "--role", role,
        "--signoffs", signoffs, "--as", desk);
      return { name, role, signoffs, team, grant, signer: signerOf(ledger, name) };
    });
  });
  for (const { name } of members.filter(({ role }) => role === "editor")) {
    ledger.run("desk", "add", "--as", name);
  }
  return { ledger, members };
}

const given = (object) =>
  Object.entries(object).filter(([, value]) => value !== undefined && value !== false);

const OPTIONS = { place: "url", article: "review-url", cites: "cite", basis: "rests-on" };
const COMMANDS = {
  claim: "claim add", source: "source add", verdict: "verdict add", edit: "edit",
  reword: "claim correct", approve: "endorse", publish: "publish", link: "link",
  challenge: "challenge", answer: "carry", review: "verdict review", withdraw: "retract",
  "take-down": "takedown", "show-again": "takedown --undo",
};

// An act's `answer` is the option of a command.
const ANSWERS = {
  "go-back": { sort: "version", is_kept: true },
  "keep-check": { sort: "check", is_kept: true },
  "keep-headline": { sort: "headline", is_kept: true },
  "keep-parts": { sort: "part", is_kept: true },
  "with-parts": { sort: "part", is_kept: false },
};

/** No command splits a claim, carries one on, edits a source alone or drops a citation. */
export const hasCommand = (act) => act.act in COMMANDS && !act.drops;

function commandOf({ act, member, id, relation, other, cause, what, at, answer, ...fields }) {
  const hasReason = ["challenge", "review", "withdraw"].includes(act);
  const options = given({ ...fields, flawed: false, isBlind: false, recites: false }).flatMap(([name, value]) => {
    const option = hasReason && name === "note" ? "reason" : OPTIONS[name] ?? name;
    if (value === "") return ["--clear", option];
    return value === true ? `--${option}` : [value].flat().flatMap((it) => [`--${option}`, it]);
  });
  return [
    ...COMMANDS[act].split(" "), id, relation, other, ...options, "--as", member.name,
    answer && `--${answer}`,
    ...{ minor: ["--minor"], error: ["--correction", what], "new-facts": ["--update", what] }[cause] ?? [],
    ...at ? ["--at", new Date(at * 1000).toISOString().replace(".000", "")] : [],
  ].filter(Boolean);
}

function callClient(whole, act) {
  const answer = { ...ANSWERS[act.answer], ...act.speaker && { sort: "speaker" } };
  const desk = act.answer ? whole.answering([answer]) : whole;
  const { id, text, speaker, said, stance, title, note, cause, what, cites, publish, at } = act;
  const wording = { text, speaker, said, topics: act.topic && [act.topic] };
  const places = act.place && [{ url: act.place }];
  const place = act.url && { url: act.url };
  const { rating, rationale, headline, label, lang, article: url, published } = act;
  const format = act.markdown && "commonmark";
  const verdict = { rating, rationale, headline, label, lang, url, published, format, cites };
  return {
    claim: () => desk.claim({ ...wording, places }),
    source: () => desk.source({ claim: id, stance, place, title, note }),
    verdict: () => desk.verdict({
      ...{ claim: id, ...verdict, restsOn: act.basis, publish, at },
      supersedes: act.beside ? [] : act.supersedes,
      change: cause && { cause, what },
    }),
    edit: () => desk.edit({
      ...{ claim: id, from: act.from, wording, cause, what, publish, at },
      verdict: given(verdict).length > 0 ? verdict : undefined,
      sources: act.source && [{ id: act.source, stance, place, title, note }],
    }),
    reword: () => desk.reword(id, { text, speaker, said, places, note }),
    "edit-source": () => desk.editSource(id, { stance, title, note, waits: true }),
    "carry-on": () => desk.carryOn(id, { text }),
    split: async () => (await desk.split(id, [text]))[0],
    approve: () => desk.approve(id, { note, at }),
    publish: async () => void await desk.publish(id, { at }),
    link: () => (act.relation === "rests-on"
      ? desk.trace(id, act.other, note)
      : desk.link(id, act.relation, act.other, note)),
    challenge: () => desk.challenge(id, note, cites),
    answer: () => desk.answer(id, note),
    review: () => desk.review(id, note),
    withdraw: () => desk.withdraw(id, note, { all: act.all, erase: act.erase }),
    "take-down": () => desk.takeDown(id),
    "show-again": () => desk.showAgain(id),
  }[act.act]();
}

/** Four copies of a ledger, of which a node serves the first. */
export class Writers {
  /** While planted.js sets them, they change the node's plan and stop the keys. */
  forge;
  sign;

  /** The node's answers since the last write, which would be the same again. */
  answers = new Map();

  /** With `trusts`, the desks count each other's verdicts and links. */
  async start(first, history, trusts) {
    const names = ["node", "library", "script", "terminal"];
    this.ledgers = names.map((name) => new Ledger(name));
    this.history = history;
    this.answers.clear();
    const folders = this.ledgers.map(({ folder }) => folder);
    for (const folder of folders) {
      fs.rmSync(folder, { recursive: true, force: true });
      fs.cpSync(first.folder, folder, { recursive: true });
    }
    for (const team of new Set(history.members.map((it) => it.team))) {
      if (trusts) this.ledgers[0].run("trust", "add", team);
    }
    this.node = await startNode(this.ledgers[0]);
    this.driver = startProgram(DRIVER, folders, { stdio: ["pipe", "pipe", 2] });
    this.lines = createInterface(this.driver.stdout)[Symbol.asyncIterator]();
    for (const member of history.members) {
      const { publicKey, sign: own } = member.signer;
      const signer = { publicKey, sign: (bytes) => (this.sign ?? own)(bytes) };
      member.desk = await client(this.node, this.fetch).login(signer, member.grant);
    }
  }

  async stop() {
    this.driver.stdin.end();
    const [status] = await Promise.all([once(this.driver, "exit"), this.node.stop()]);
    assert.deepEqual(status, [0, null]);
  }

  fetch = async (url, init) => {
    const call = url.pathname.split("/").pop();
    const key = `${call} ${init.headers["Assay-Session"]} ${init.body}`;
    const answer = this.answers.get(key) ?? await send(url, init);
    if (call === "write") {
      this.posted = JSON.parse(init.body).records;
      this.answers.clear();
    } else if (call !== "hello") this.answers.set(key, answer);
    if (call !== "plan" || !answer.ok || !this.forge) return answer;
    return { ...answer, json: async () => this.forge(await answer.json()) };
  };

  /** The act with its ids as people write them. */
  typed(act) {
    const text = (value) => {
      if (Array.isArray(value)) return value.map(text);
      if (!/^[\da-f]{64}$/.test(value)) return value;
      const record = this.history.records.get(value);
      return record ? idOf(record) : formatId("record", value);
    };
    return Object.fromEntries(given(act).map(([name, value]) => [name, text(value)]));
  }

  async ask(request) {
    const words = given(request).flatMap(([name, value]) => [value].flat().map((it) => `${name}=${it}`));
    this.driver.stdin.write(`${words.join("\t")}\n`);
    const answer = JSON.parse((await this.lines.next()).value);
    return { ...answer, records: recordsOf(answer.records ?? [], "hex") };
  }

  /** So all begin an act with the same ids, by which some rules break ties. */
  copy = () => this.ask({ act: "copy" });

  library = ({ member, ...act }) => this.ask({ ...act, as: member.name, team: hex(member.team) });

  /** `way` is "script", or "terminal" for a person who accepts each proposal. */
  async command(way, act) {
    const { folder } = this.ledgers[way === "script" ? 2 : 3];
    const word = [assay, "--ledger", folder, ...commandOf(this.typed(act))];
    const { output, ...answer } = await this.ask({ act: way, word });
    const message = stripVTControlCharacters(Buffer.from(output, "hex").toString()).replaceAll("\r", "");
    const [id] = message.match(/^[a-z]+1\w{58}$/m) ?? [];
    return { ...answer, message, id: id && hex(id) };
  }

  async client(act) {
    this.posted = [];
    try {
      const result = await callClient(act.member.desk, this.typed(act));
      const id = result?.id ?? result;
      return { id: id && hex(id), records: recordsOf(this.posted, "base64") };
    } catch (error) {
      if (!(error instanceof DeskError)) throw error;
      return { code: error.code, sentence: error.message, stack: error.stack, records: [] };
    }
  }
}
