// SPDX-License-Identifier: Apache-2.0
//
// Sends a file to the node in parts. A key has one upload at a time.
import { fromHex, toHex } from "../../verify/bytes.js";
import { sha256 } from "../../verify/vendor/noble-hashes/sha2.js";
import { expect, hasCode, need } from "./error.js";
import { inTurn } from "./turns.js";

/** @import { Member } from "./member.js" */
/**
 * @typedef {object} Watch
 * @property {(done: number, total: number) => void} [onProgress] In bytes.
 * @property {AbortSignal} [signal] Stops the upload.
 */

const PART_SIZE = 512 * 1024;
const HASHED_SIZE = 4 * 1024 * 1024;

// A node takes 100 requests a second from an address, and others need some.
const PART_MS = 14;

// Of the progress, for hashing a file before it is sent.
const HASH_SHARE = 0.1;

// Gigabytes take long enough for a line to fail, or a limit to be reached.
const PAUSES_MS = [250, 1000, 2000, 4000, 8000, 16_000, 32_000];

// How often an upload goes on after the node has lost its place.
const RESTARTS_MAX = 3;

// Between two questions about a conversion.
const POLL_MS = 500;

/** @param {number} ms */
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param {AbortSignal} [signal] */
const goOn = (signal) => need(!signal?.aborted, "cancelled", "Cancelled.");

/** @type {<T>(call: () => Promise<T>, signal?: AbortSignal) => Promise<T>} */
export async function patiently(call, signal) {
  for (const ms of PAUSES_MS) {
    try {
      goOn(signal);
      return await call();
    } catch (error) {
      if (!hasCode(error, "offline", "busy")) throw error;
    }
    for (let left = ms; left > 0 && !signal?.aborted; left -= PAUSES_MS[0]) {
      await pause(PAUSES_MS[0]);
    }
  }
  goOn(signal);
  return call();
}

/** @type {<T>(member: Member, work: () => Promise<T>) => Promise<T>} */
export const inUploadTurn = ({ me }, work) =>
  inTurn(`assay-upload-${me.key}`, work);

/**
 * @param {Member} member
 * @param {Blob} file
 * @param {number} max In bytes.
 * @param {Watch["onProgress"]} [onProgress]
 * @param {AbortSignal} [signal]
 */
export async function send({ call }, file, max, onProgress, signal) {
  const { size } = file;
  need(size > 0, "invalid", "The file is empty.");
  need(size <= max, "too-long", `The limit is ${max >> 20} MiB.`);
  for (let at = 0; at < size; at += PART_SIZE) {
    goOn(signal);
    await call(`upload?offset=${at}`, file.slice(at, at + PART_SIZE));
    onProgress?.(Math.min(at + PART_SIZE, size), size);
  }
}

/**
 * A browser's own hash function takes only whole files.
 * @type {(file: Blob, watch: Watch) => Promise<Uint8Array<ArrayBuffer>>}
 */
async function hashInPieces(file, { onProgress, signal }) {
  const hasher = sha256.create();
  for (let at = 0; at < file.size; at += HASHED_SIZE) {
    goOn(signal);
    const piece = await file.slice(at, at + HASHED_SIZE).arrayBuffer();
    hasher.update(new Uint8Array(piece));
    onProgress?.(Math.floor(at * HASH_SHARE), file.size);
  }
  return hasher.digest();
}

/**
 * Sends what the node lacks, and waits until it has checked the file.
 * @type {(member: Member, file: Blob, query: string, watch: Watch) =>
 *   Promise<void>}
 */
async function sendRest({ call }, file, query, { onProgress, signal }) {
  const { size } = file;
  /** @type {(name: string, part?: Blob) => Promise<any>} */
  const ask = (name, part) => patiently(() => call(name, part), signal);
  let { held } = await ask(`media-begin?${query}`);
  for (;;) {
    expect(Number.isInteger(held) && held >= 0 && held <= size);
    onProgress?.(Math.floor(held + (size - held) * HASH_SHARE), size);
    if (held === size) break;
    const part = file.slice(held, held + PART_SIZE);
    const paced = pause(PART_MS);
    ({ held } = await ask(`media-part?${query}&offset=${held}`, part));
    await paced;
  }
  for (let isKept = false; !isKept; ) {
    isKept = (await ask(`media-end?${query}`)).is_kept;
  }
}

/**
 * Sends video or sound, and gives its hash. The node keeps what it has got for
 * a day, so sending the same file again goes on from there.
 * @type {(member: Member, file: Blob, watch: Watch) =>
 *   Promise<Uint8Array<ArrayBuffer>>}
 */
export async function sendMedia(member, file, watch) {
  const hash = await hashInPieces(file, watch);
  const query = `sha256=${toHex(hash)}&size=${file.size}`;
  for (let count = 0; ; count++) {
    try {
      await inTurn(`assay-media-${member.me.key}`, () =>
        sendRest(member, file, query, watch));
      return hash;
    } catch (error) {
      if (!hasCode(error, "interrupted") || count === RESTARTS_MAX) throw error;
    }
  }
}

/**
 * Has the node convert a recording, and gives the copy's type, size and hash.
 * The progress is in percent.
 * @type {(member: Member, id: string, watch: Watch) =>
 *   Promise<{type: string, size: number, hash: Uint8Array}>}
 */
export async function convertMedia({ call }, id, { onProgress, signal }) {
  try {
    for (;;) {
      const { state, percent, type, size, sha256: hex } =
        await patiently(() => call("media-convert", { id }), signal);
      onProgress?.(percent, 100);
      goOn(signal);
      if (state === "done") {
        expect(/^(video|audio)\/mp4$/.test(type) && /^[0-9a-f]{64}$/.test(hex));
        return { type, size, hash: fromHex(hex) };
      }
      await pause(POLL_MS);
    }
  } catch (error) {
    // If this fails too, the node stops by itself.
    await call("media-convert", { id, cancel: true }).catch(() => {});
    throw error;
  }
}
