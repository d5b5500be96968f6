// SPDX-License-Identifier: Apache-2.0
//
// Key files as the command line reads and writes them (store.md, "Key files").
import { concat, equal, toUtf8 } from "../../verify/bytes.js";
import { encode } from "../../verify/cbor-write.js";
import { decode } from "../../verify/cbor.js";
import { KeyError, keyOf, makeSeed } from "./key.js";

const MAGIC = "assay-key";
const FIELD = {
  magic: 1, version: 2, key: 3, name: 4, made: 5, seed: 6, seal: 7,
};
const FILE_MAX = 512;

// Passes and bytes of Argon2id, as in the command line.
const COST = [3, 2 ** 28];
const COST_MIN = [1, 2 ** 13];
const COST_MAX = [8, 2 ** 30];

/** @param {number} length */
const random = (length) => crypto.getRandomValues(new Uint8Array(length));

/** @type {(value: unknown, length: number) => boolean} */
const isBytes = (value, length) =>
  value instanceof Uint8Array && value.length === length;

/** @param {unknown} seal */
const isSeal = (seal) =>
  Array.isArray(seal) &&
  seal.length === 5 &&
  [0, 1].every((i) => seal[i] >= COST_MIN[i] && seal[i] <= COST_MAX[i]) &&
  [16, 24, 48].every((length, i) => isBytes(seal[2 + i], length));

/**
 * @param {"encrypt" | "decrypt"} action
 * @param {unknown[]} seal Cost, salt, nonce and input.
 * @param {string} passphrase
 * @param {Uint8Array} publicKey
 * @returns {Promise<Uint8Array>}
 */
function crypt(action, seal, passphrase, publicKey) {
  if (!passphrase) throw new KeyError("passphrase");
  const context = concat(toUtf8(`${MAGIC}/1`), publicKey);
  const url = "../assets/desk/keys/worker.js";
  const worker = new Worker(url, { type: "module" });
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) =>
      data.error ? reject(new KeyError(data.error)) : resolve(data.bytes);
    worker.onerror = () => reject(new KeyError("offline"));
    worker.postMessage({ action, seal, passphrase, context });
  }).finally(() => worker.terminate());
}

/**
 * The name of a person or desk, in the letters that a key's name may have.
 * @param {string} name
 */
export function keyName(name) {
  const plain = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain.match(/[a-z0-9]+/g)?.join("-").slice(0, 48) ?? "assay";
}

/**
 * @param {Uint8Array} seed
 * @param {string} name From keyName().
 * @param {string} passphrase
 */
export async function sealSeed(seed, name, passphrase, cost = COST) {
  const { publicKey } = await keyOf(seed);
  const head = [...cost, random(16), random(24)];
  const sealed = await crypt("encrypt", [...head, seed], passphrase, publicKey);
  return encode(
    new Map()
      .set(FIELD.magic, MAGIC)
      .set(FIELD.version, 1)
      .set(FIELD.key, publicKey)
      .set(FIELD.name, name)
      .set(FIELD.made, Math.floor(Date.now() / 1000))
      .set(FIELD.seal, [...head, sealed]),
  );
}

/** @param {Uint8Array} file */
function readFields(file) {
  let fields;
  try {
    fields = file.length <= FILE_MAX && decode(file);
  } catch {
    throw new KeyError("not-a-key");
  }
  if (
    fields instanceof Map &&
    fields.size === 6 &&
    fields.get(FIELD.magic) === MAGIC &&
    fields.get(FIELD.version) === 1 &&
    isBytes(fields.get(FIELD.key), 32) &&
    (isBytes(fields.get(FIELD.seed), 32) || isSeal(fields.get(FIELD.seal)))
  ) {
    return fields;
  }
  throw new KeyError("not-a-key");
}

/** @param {Uint8Array} file */
export const isSealed = (file) => !readFields(file).has(FIELD.seed);

/** @type {(file: Uint8Array) => Uint8Array} */
export const publicKeyIn = (file) => readFields(file).get(FIELD.key);

/**
 * Opens a file, lends its seed to `use`, and wipes the seed.
 * @template T
 * @param {Uint8Array} file
 * @param {string} passphrase
 * @param {(seed: Uint8Array) => Promise<T>} use
 */
export async function withSeed(file, passphrase, use) {
  const fields = readFields(file);
  const publicKey = fields.get(FIELD.key);
  const seed =
    fields.get(FIELD.seed)?.slice() ??
    (await crypt("decrypt", fields.get(FIELD.seal), passphrase, publicKey));
  try {
    if (!equal((await keyOf(seed)).publicKey, publicKey)) {
      throw new KeyError("not-a-key");
    }
    return await use(seed);
  } finally {
    seed.fill(0);
  }
}

/**
 * @param {Uint8Array} file
 * @param {string} passphrase
 */
export const openKey = (file, passphrase) => withSeed(file, passphrase, keyOf);

/**
 * Makes a key and its file.
 * @param {string} name From keyName().
 * @param {string} passphrase
 */
export async function makeKey(name, passphrase, cost = COST) {
  const seed = await makeSeed();
  try {
    const file = await sealSeed(seed, name, passphrase, cost);
    return { key: await keyOf(seed), file };
  } finally {
    seed.fill(0);
  }
}
