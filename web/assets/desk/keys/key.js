// SPDX-License-Identifier: Apache-2.0
//
// Ed25519 keys of WebCrypto. The key that signs can't be extracted; its seed is
// kept only in a sealed file, or as wrapped.js says.
import { concat, fromBase64, fromHex } from "../../verify/bytes.js";

/** @typedef {{publicKey: Uint8Array, privateKey: CryptoKey}} Key */
/** @typedef {ReturnType<typeof signerOf>} Signer */

// What precedes the seed in PKCS #8 (RFC 8410).
const PKCS8_HEAD = fromHex("302e020100300506032b657004220420");

/** An error whose code names a message "error.CODE". */
export class KeyError extends Error {
  /** @param {string} code */
  constructor(code) {
    super(code);
    this.code = code;
  }
}

/** @param {string | undefined} member Of a JSON Web Key. */
const bytesOf = (member = "") =>
  fromBase64(member.replaceAll("-", "+").replaceAll("_", "/"));

/**
 * In WebKit, about one in a hundred attempts to make a key and sign with it
 * fails.
 * @type {<T>(attempt: () => Promise<T>) => Promise<T>}
 */
async function persistently(attempt) {
  for (let left = 4; ; left--) {
    try {
      return await attempt();
    } catch (/** @type {any} */ error) {
      if (left === 0 || error.name !== "OperationError") throw error;
    }
  }
}

/** Makes a new secret whose key has signed once. The caller wipes it. */
export const makeSeed = () =>
  persistently(async () => {
    const { privateKey } = /** @type {CryptoKeyPair} */ (
      await crypto.subtle.generateKey("Ed25519", true, ["sign"])
    );
    const seed = bytesOf((await crypto.subtle.exportKey("jwk", privateKey)).d);
    await signerOf(await keyOf(seed)).sign(new Uint8Array(1));
    return seed;
  });

/** Throws if this browser, at this address, can't make keys. */
export async function checkSupport() {
  if (!isSecureContext) throw new KeyError("insecure");
  await makeSeed().catch(() => {
    throw new KeyError("old-browser");
  });
}

/**
 * @param {Uint8Array} seed
 * @returns {Promise<Key>}
 */
export async function keyOf(seed) {
  const der = concat(PKCS8_HEAD, seed);
  /** @param {boolean} isExtractable */
  const load = (isExtractable) =>
    crypto.subtle.importKey("pkcs8", der, "Ed25519", isExtractable, ["sign"]);
  try {
    // An export is WebCrypto's only way from a secret to its public key.
    const { x } = await crypto.subtle.exportKey("jwk", await load(true));
    return { publicKey: bytesOf(x), privateKey: await load(false) };
  } finally {
    der.fill(0);
  }
}

/** @param {Key} key */
export const signerOf = ({ publicKey, privateKey }) => ({
  publicKey,
  /** @param {Uint8Array} bytes */
  sign: async (bytes) =>
    new Uint8Array(
      await persistently(() =>
        crypto.subtle.sign("Ed25519", privateKey, bytes.slice()),
      ),
    ),
});
