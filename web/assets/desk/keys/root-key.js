// SPDX-License-Identifier: Apache-2.0
//
// The root key and the spare key. The recovery file has the root key under the
// recovery code, and the spare key under the emergency code. A thief of the
// file and the daily code therefore can't replace the root key.
//
// The file is JSON:
//
//   {"format": "assay-recovery/1", "desk": "Harbor Desk",
//    "keepers": [{"name": "Ann Lee", "key_file": "..."}, ...],
//    "spare_key_file": "..."}
//
// Each key file is in base64, with its code as its passphrase. The spare key's
// is optional. Released versions of the app require two keepers, so a file for
// one person has the same entry twice.
import { fromBase64, toBase64, toUtf8 } from "../../verify/bytes.js";
import {
  keyName, makeKey, openKey, publicKeyIn, sealSeed, withSeed,
} from "./file.js";
import { KeyError, keyOf, makeSeed } from "./key.js";

/**
 * @typedef {object} Recovery
 * @property {Uint8Array} file
 * @property {string} code
 * @property {Uint8Array} publicKey The root key's.
 * @property {string} [emergencyCode] If the file has the spare key.
 */

const FORMAT = "assay-recovery/1";
const KEEPER_COUNT = 2;

// Crockford's base 32 has no letters that look alike on paper.
const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

// A code has 120 random bits, so it needs no costly hash against guessing.
const CODE_LENGTH = 24;
const CODE_COST = [1, 2 ** 20]; // One pass of Argon2id over 1 MiB.

/** @param {string} typed A code, however it was copied from paper. */
export const tidyCode = (typed) =>
  typed
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, "")
    .replace(/O/g, "0")
    .replace(/[IL]/g, "1")
    .replace(/.{4}(?!$)/g, "$&-");

function makeCode() {
  const bytes = crypto.getRandomValues(new Uint8Array(CODE_LENGTH));
  return tidyCode([...bytes].map((byte) => ALPHABET[byte % 32]).join(""));
}

/**
 * Gives a recovery file and its new recovery code.
 * @param {Uint8Array} seed
 * @param {string} desk
 * @param {string} name Of the person who gets the code.
 * @param {Uint8Array} [spareFile]
 * @returns {Promise<Recovery>}
 */
export async function sealRootKey(seed, desk, name, spareFile) {
  const code = makeCode();
  const sealed = await sealSeed(seed, keyName(desk), code, CODE_COST);
  const content = {
    format: FORMAT,
    desk,
    // Released apps open only files with two entries.
    keepers: Array(KEEPER_COUNT).fill({ name, key_file: toBase64(sealed) }),
    spare_key_file: spareFile && toBase64(spareFile),
  };
  const file = toUtf8(`${JSON.stringify(content, null, 2)}\n`);
  return { file, code, publicKey: (await keyOf(seed)).publicKey };
}

/**
 * @param {Uint8Array} seed Of the root key.
 * @param {string} desk
 * @param {string} name
 */
async function withNewSpare(seed, desk, name) {
  const code = makeCode();
  const spare = await makeKey(`${keyName(desk)}.spare`, code, CODE_COST);
  const recovery = await sealRootKey(seed, desk, name, spare.file);
  return {
    key: await keyOf(seed),
    nextKey: spare.key.publicKey,
    recovery: { ...recovery, emergencyCode: code },
  };
}

/**
 * Makes the root key of a new desk, and the spare key that can replace it.
 * @param {string} desk
 * @param {string} name
 */
export async function makeRoot(desk, name) {
  const seed = await makeSeed();
  return withNewSpare(seed, desk, name).finally(() => seed.fill(0));
}

/**
 * The spare key's own file, whose passphrase is the emergency code.
 * @param {Uint8Array} file A recovery file.
 */
export function spareFileIn(file) {
  if (!keyFilesIn(file)) throw new KeyError("not-recovery");
  try {
    const content = JSON.parse(new TextDecoder().decode(file));
    return fromBase64(content.spare_key_file.trim());
  } catch {
    throw new KeyError("no-spare");
  }
}

/**
 * Like makeRoot(), but the present spare key becomes the root key.
 * @param {Uint8Array} file A recovery file, or the spare key's own file.
 * @param {string} typed Its emergency code or passphrase.
 * @param {string} desk
 * @param {string} name
 */
export async function makeNextRoot(file, typed, desk, name) {
  const spareFile = keyFilesIn(file) ? spareFileIn(file) : file;
  /** @param {Uint8Array} seed */
  const promote = (seed) => withNewSpare(seed, desk, name);
  for (const passphrase of new Set([tidyCode(typed), typed])) {
    try {
      return await withSeed(spareFile, passphrase, promote);
    } catch (/** @type {any} */ error) {
      if (error.code === "not-a-key") throw new KeyError("not-recovery");
      if (error.code !== "passphrase") throw error;
    }
  }
  throw new KeyError("emergency-code");
}

/**
 * @param {Uint8Array} file
 * @returns {Uint8Array[] | undefined} Nothing if it is another kind of file.
 */
function keyFilesIn(file) {
  try {
    /** @type {{format: string, keepers: {key_file: string}[]}} */
    const { format, keepers } = JSON.parse(new TextDecoder().decode(file));
    return format === FORMAT && keepers.length === KEEPER_COUNT
      ? keepers.map((keeper) => fromBase64(keeper.key_file))
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * What a recovery file tells without a code. A deputy's has one person's entry
 * twice, and no spare key.
 * @param {Uint8Array} file One that has been opened before.
 * @returns {{desk: string, publicKey: Uint8Array, deputy?: string}}
 */
export function describeRecovery(file) {
  const content = JSON.parse(new TextDecoder().decode(file));
  const [first, second] = content.keepers;
  const isDeputy =
    !content.spare_key_file && first.key_file === second.key_file;
  return {
    desk: content.desk ?? "",
    publicKey: publicKeyIn(fromBase64(first.key_file)),
    deputy: isDeputy ? first.name : undefined,
  };
}

/**
 * Opens a recovery file with any of its codes. A root key's file from the
 * command line works too, with its passphrase.
 * @param {Uint8Array} file
 * @param {string} typed
 */
export async function openRootKey(file, typed) {
  const inner = keyFilesIn(file);
  const passphrase = inner ? tidyCode(typed) : typed;
  let failure = "not-recovery";
  for (const keyFile of inner ?? [file]) {
    try {
      return { key: await openKey(keyFile, passphrase), keyFile, passphrase };
    } catch (error) {
      const code = error instanceof KeyError && error.code;
      if (code === "passphrase") failure = "recovery-code";
      else if (code !== "not-a-key") throw error;
    }
  }
  throw new KeyError(failure);
}
