// SPDX-License-Identifier: Apache-2.0
//
// What this browser keeps of keys, in IndexedDB.
import { KeyError, keyOf, makeSeed } from "./key.js";

/**
 * @typedef {object} Identity
 * @property {import("./key.js").Key} key
 * @property {string} name
 * @property {Uint8Array} [file] The key file, to save it again.
 * @property {import("./wrapped.js").Wrapped} [wrapped] Until there is a file.
 * @property {any} [ticket] The request to join, until it is answered.
 * @property {string} [grant] This browser's own; no other device writes to it.
 */
/**
 * @typedef {object} Kept
 * @property {Identity} identity
 * @property {Uint8Array} recovery
 * @property {import("./root-key.js").Recovery} unsaved A new desk's recovery
 *   file with its codes, until the founder has saved them.
 */

const TABLE = "kept";

/** @type {IDBTransactionOptions} */
const STRICT = { durability: "strict" };

/**
 * @param {IDBTransactionMode} mode
 * @param {(table: IDBObjectStore) => IDBRequest} act
 * @returns {Promise<any>}
 */
const transact = (mode, act) =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open("assay-desk-keys");
    opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
    opening.onerror = reject;
    opening.onsuccess = () => {
      const database = opening.result;
      try {
        const work = database.transaction(TABLE, mode, STRICT);
        const request = act(work.objectStore(TABLE));
        work.oncomplete = () => resolve(request.result);
        work.onabort = reject;
      } catch (error) {
        reject(error);
      }
      database.close();
    };
  }).catch(() => {
    throw new KeyError("no-storage");
  });

/**
 * Throws unless a key comes back from the store. Some browsers refuse to store
 * one, and others store it and return nothing.
 */
export async function checkStorage() {
  const key = await keyOf(await makeSeed());
  const copy = await transact("readwrite", (table) => {
    table.put(key, "probe");
    const request = table.get("probe");
    table.delete("probe");
    return request;
  }).catch(() => undefined);
  if (!copy?.privateKey) throw new KeyError("no-key-storage");
}

/** @type {<N extends keyof Kept>(name: N) => Promise<Kept[N] | undefined>} */
export const kept = (name) => transact("readonly", (table) => table.get(name));

/** @type {<N extends keyof Kept>(name: N, value: Kept[N]) => Promise<void>} */
export const keep = (name, value) => {
  // Firefox asks the member first, so isKeptForGood() has the answer.
  navigator.storage?.persist?.().catch(() => {});
  return transact("readwrite", (table) => table.put(value, name));
};

/** Without this promise, a browser may delete the key to make room. */
export const isKeptForGood = async () =>
  (await navigator.storage?.persisted?.().catch(() => false)) ?? false;

/** @param {keyof Kept} name */
export const forget = (name) =>
  transact("readwrite", (table) => table.delete(name));

export const forgetKeys = () => transact("readwrite", (table) => table.clear());
