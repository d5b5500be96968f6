// SPDX-License-Identifier: Apache-2.0
//
// Everybody's browser, with the client in the folder that the argument names.
// Answers each line of standard input (see ../shared/javascript.py) with {value} or {error}.
import { createPrivateKey, sign, webcrypto } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { request as httpRequest } from "node:http";
import { createInterface } from "node:readline";

globalThis.crypto ??= webcrypto;

const load = (name) => import(`${process.argv[2]}/${name}.js`);
const { connect } = await load("desk/core/index");
const drafts = await load("desk/core/drafts");
const { Batch } = await load("desk/core/log");
const { posted } = await load("desk/core/seal");
const { Wire } = await load("desk/core/wire");
const { decode } = await load("verify/cbor");
const { encode } = await load("verify/cbor-write");

const realNow = Date.now;
// They outlast a revocation, as in a window that stays open.
const sessions = new Map();

function signerOf(file) {
  const parts = decode(new Uint8Array(readFileSync(file)));
  const [x, d] = [3, 6].map((at) => Buffer.from(parts.get(at)).toString("base64url"));
  const key = createPrivateKey({ format: "jwk", key: { kty: "OKP", crv: "Ed25519", x, d } });
  return {
    publicKey: parts.get(3),
    sign: async (bytes) => new Uint8Array(sign(null, bytes, key)),
  };
}

/** Like fetch, but keeps no connection that a restart could break. */
async function send(url, { method, headers, body }) {
  const bytes = body instanceof Blob ? Buffer.from(await body.arrayBuffer()) : body;
  const response = await new Promise((resolve, reject) => {
    httpRequest(url, { method, headers, agent: false }, resolve).on("error", reject).end(bytes);
  });
  const data = Buffer.concat(await response.toArray());
  const status = response.statusCode;
  return { status, ok: status < 300, json: async () => JSON.parse(data), arrayBuffer: () => data };
}

function logIn({ url, signer, grant }) {
  const memory = { getItem: () => null, setItem() {}, removeItem() {} };
  return connect(url, { memory, send }).login(signer, grant);
}

/** Signs at the end of a log, with no guard and without held-for. */
async function forge({ signer, grant }, { log, heads, records }) {
  const batch = new Batch({ signer, me: { grant } }, { heads, holds: false });
  batch.at = async (seq) => [...log, ...batch.records].filter((one) => one.seq === seq);
  for (const [kind, body, names] of records) {
    const about = names.flatMap(([relation, id]) =>
      drafts.naming(relation, id ?? batch.records[0].id));
    for (const [key, value] of Object.entries(body)) {
      if (value.constructor !== Object) continue;
      body[key] = new Map(Object.entries(value).map(([at, it]) => [Number(at), it]));
    }
    await batch.sign({ kind, body, about });
  }
  return batch.records;
}

/** What goes past the client. */
const altered = {
  call({ url, signer, grant }, name, body) {
    if (!sessions.has(url + grant)) {
      sessions.set(url + grant, new Wire(new URL(url), send).as(signer, grant));
    }
    return sessions.get(url + grant)(name, body);
  },
  post: async (person, what) =>
    altered.call(person, "write", { records: posted(await forge(person, what)) }),
  async save(person, what, file) {
    const items = (await forge(person, what)).map(({ item }) => item);
    const all = [["assay-records", 1], ...items, ["end", items.length]];
    writeFileSync(file, Buffer.concat(all.map((item) => encode(item))));
  },
};

/** What takes several calls of the client. */
const screens = (desk, signer) => ({
  async importSheet(text) {
    const files = [{ name: "sheet.csv", blob: new Blob([text]) }];
    const what = { files, map: ["own = yes"] };
    const { questions } = await desk.planImport(what);
    what.map.push(...questions.map(({ key }) => `answer ${key} = import`));
    return desk.signImport(what, await desk.planImport(what));
  },
  async quote(claim, exact) {
    const page = new Blob([`${exact} No more.`], { type: "text/plain" });
    const [capture] = await desk.captureFile(page);
    return desk.source({ claim, stance: "refutes", place: await desk.place(capture, { exact }) });
  },
  async blackOut(what, rootFile) {
    const plan = await desk.planBlackout(what);
    return desk.blackOut(what, plan, plan.needsRoot && rootFile && signerOf(rootFile));
  },
  asRoot: (name, ...given) => desk[name](signer, ...given),
  // As `--last` does, it goes on without a laptop that is closed.
  revoke: (key) => desk.answering([{ sort: "unreached", is_kept: false }]).revoke(signer, key),
});

async function answer({ name, given, reads, ...person }) {
  person.signer = signerOf(person.key_file);
  if (name in altered) return altered[name](person, ...given);
  const desk = await logIn(person);
  if (reads) await desk.chain(reads);
  return { ...desk, ...screens(desk, person.signer) }[name](...given);
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  Date.now = () => realNow() + 1000 * request.ahead_s;
  const result = await answer(request).then(
    (value) => ({ value: value instanceof Uint8Array ? `${Buffer.from(value)}` : value ?? null }),
    (error) => ({ error: error.code ?? "failed", message: error.message }),
  );
  process.stdout.write(`${JSON.stringify(result)}\n`);
}
