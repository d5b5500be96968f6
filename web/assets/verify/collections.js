// SPDX-License-Identifier: Apache-2.0
//
// Groups and remembered results, which keep the work linear in a proof's size.

/**
 * Returns a function that gives the items with a key.
 * @template T
 * @param {Iterable<T>} items
 * @param {(item: T) => (string | undefined)[]} keysOf
 * @returns {(key: string) => T[]}
 */
export function indexBy(items, keysOf) {
  const groups = new Map();
  for (const item of items) {
    for (const key of new Set(keysOf(item))) {
      (groups.get(key) ?? groups.set(key, []).get(key)).push(item);
    }
  }
  return (key) => groups.get(key) ?? [];
}

/**
 * Calls compute once for each argument.
 * @template K, V
 * @param {(key: K) => V} compute
 * @returns {(key: K) => V}
 */
export function remembered(compute) {
  const known = new Map();
  return (key) => {
    if (!known.has(key)) {
      known.set(key, compute(key));
    }
    return known.get(key);
  };
}

/** @type {(a: {id: string}, b: {id: string}) => number} */
export const byId = (a, b) => (a.id < b.id ? -1 : 1);
