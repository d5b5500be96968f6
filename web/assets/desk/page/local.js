// SPDX-License-Identifier: Apache-2.0
//
// Preferences, and text that the node doesn't have yet, in localStorage.

const PREFERRED = "assay-prefers/";
const UNSENT = "assay-unsent/";

// Forgotten text must not outlast its erasure on the node for long.
const UNSENT_MS = 7 * 24 * 3600 * 1000;

/** @param {string} key */
function read(key) {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/** @type {(key: string, value: unknown) => boolean} */
function write(key, value) {
  try {
    localStorage.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false; // The storage is full or switched off.
  }
}

/** @param {string} name */
export const preferred = (name) => read(PREFERRED + name);

/** @type {(name: string, value: unknown) => boolean} */
export const prefer = (name, value) => write(PREFERRED + name, value);

/** @param {string} name */
export const unsent = (name) => read(UNSENT + name)?.value;

/** @type {(name: string, value: unknown) => boolean} */
export const keepUnsent = (name, value) =>
  write(UNSENT + name, { until: Date.now() + UNSENT_MS, value });

export const unsentNames = () =>
  Object.keys(localStorage)
    .filter((key) => key.startsWith(UNSENT))
    .map((key) => key.slice(UNSENT.length));

/** @param {string} prefix Of the names to drop. */
export function dropUnsent(prefix) {
  for (const name of unsentNames()) {
    if (name.startsWith(prefix)) localStorage.removeItem(UNSENT + name);
  }
}

export function dropExpired() {
  for (const key of unsentNames().map((name) => UNSENT + name)) {
    if (!(read(key)?.until > Date.now())) localStorage.removeItem(key);
  }
}
