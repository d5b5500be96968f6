// SPDX-License-Identifier: Apache-2.0
//
// What this browser keeps of keys, in IndexedDB. Files here are sealed.
import { KeyError } from "./key.js";

/**
 * @typedef {object} Identity
 * @property {import("./key.js").Key} key
 * @property {string} name
 * @property {Uint8Array} [file] The key file, to save it again.
 * @property {any} [ticket] The request to join, until it is answered.
 * @property {string} [grant] This browser's own; no other device writes to it.
 */
/** @typedef {{identity: Identity, recovery: Uint8Array}} Kept */

const TABLE = "kept";

/**
 * @param {IDBTransactionMode} mode
 * @param {(table: IDBObjectStore) => IDBRequest} act
 * @returns {Promise<any>}
 */
function transact(mode, act) {
  return new Promise((resolve, reject) => {
    const fail = () => reject(new KeyError("no-storage"));
    const opening = indexedDB.open("assay-desk-keys");
    opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
    opening.onerror = fail;
    opening.onsuccess = () => {
      const database = opening.result;
      const work = database.transaction(TABLE, mode, { durability: "strict" });
      const request = act(work.objectStore(TABLE));
      work.oncomplete = () => resolve(request.result);
      work.onabort = fail;
      database.close();
    };
  });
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

export const forgetKeys = () => transact("readwrite", (table) => table.clear());
