// SPDX-License-Identifier: Apache-2.0
//
// A member's seed before there is a key file. A second device needs the same
// key, because two keys count as two persons and could approve each other's
// work. So the browser keeps the seed, encrypted under a key that can't be
// extracted, until the member chooses a passphrase for a file.
import { sealSeed } from "./file.js";
import { keyOf, makeSeed } from "./key.js";

/**
 * @typedef {{lock: CryptoKey, iv: Uint8Array<ArrayBuffer>, bytes: ArrayBuffer}}
 *   Wrapped
 */

const CIPHER = { name: "AES-GCM", length: 256 };

export async function makeWrappedKey() {
  const { subtle } = crypto;
  const lock = await subtle.generateKey(CIPHER, false, ["encrypt", "decrypt"]);
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const seed = await makeSeed();
  try {
    const bytes = await subtle.encrypt({ ...CIPHER, iv }, lock, seed);
    return { key: await keyOf(seed), wrapped: { lock, iv, bytes } };
  } finally {
    seed.fill(0);
  }
}

/**
 * Gives the key file.
 * @param {Wrapped} wrapped
 * @param {string} name From keyName().
 * @param {string} passphrase
 */
export async function sealWrapped({ lock, iv, bytes }, name, passphrase) {
  const plain = await crypto.subtle.decrypt({ ...CIPHER, iv }, lock, bytes);
  const seed = new Uint8Array(plain);
  return sealSeed(seed, name, passphrase).finally(() => seed.fill(0));
}
