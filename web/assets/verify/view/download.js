// SPDX-License-Identifier: Apache-2.0
//
// Fetches from a server that may send too much, or never finish.
import { concat } from "../bytes.js";

const PATIENCE_MS = 120_000;

/**
 * Stops reading once it has more than max bytes. Undefined if the server has
 * no such file; throws if there is no answer, or an error.
 * @param {string | URL} url
 * @param {number} max
 */
export async function download(url, max, patienceMs = PATIENCE_MS) {
  const response = await fetch(url, {
    cache: "no-cache",
    signal: AbortSignal.timeout(patienceMs),
  });
  if (response.status === 404) {
    return undefined;
  }
  if (!response.ok || !response.body) {
    throw new Error(`${url} answers with status ${response.status}.`);
  }
  const reader = response.body.getReader();
  const pieces = [];
  for (let size = 0; size <= max; ) {
    const { value } = await reader.read();
    if (!value) {
      break;
    }
    pieces.push(value);
    size += value.length;
  }
  await reader.cancel();
  return concat(...pieces);
}

/** @param {{dataset: DOMStringMap}} section */
export const proofUrl = ({ dataset: { root, claim, team } }) =>
  `${root}api/v1/${team ? `teams/${team}` : `claims/${claim}`}/proof`;
