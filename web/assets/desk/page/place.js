// SPDX-License-Identifier: Apache-2.0
//
// What an address says about who can reach a page, and who shares its origin.

const THIS_COMPUTER = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.+\.)?localhost)$/;

const THIS_NETWORK = [
  /^(10\.\d+|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))\.\d+\.\d+$/,
  /^\[(f[cd]..|fe[89ab].):/,
  /\.(local|lan|internal|home\.arpa)$/,
  /^[^.:]+$/,
];

/**
 * From where a link works.
 * @param {string} url
 * @returns {"computer" | "network" | "anywhere"}
 */
export function reachOf(url) {
  const host = new URL(url).hostname.replace(/\.$/, "");
  if (THIS_COMPUTER.test(host)) return "computer";
  return THIS_NETWORK.some((form) => form.test(host)) ? "network" : "anywhere";
}

/**
 * Browsers keep keys by origin, so in a subfolder the whole site can use them.
 * @param {string} url Of the desk app.
 */
export const isInSubfolder = (url) =>
  !/^\/(desks\/team1\w+\/)?$/.test(new URL("..", url).pathname);
