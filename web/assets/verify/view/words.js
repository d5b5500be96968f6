// SPDX-License-Identifier: Apache-2.0
//
// Elements, and the words in which the room says what desks found.
import { RATINGS } from "../kinds.js";

/** @import { Entry } from "../entries.js" */
/** @import { Chain } from "../index.js" */
/** @typedef {ReturnType<typeof import("./messages.js").translator>} Say */

// Characters that could make a text read as another. Pages spell them out.
const SPELLED_OUT = /[\u2029-\u202e\u2066-\u2069\ufffe\uffff]/g;

/** @param {string} text */
export const harmless = (text) =>
  text.replace(
    SPELLED_OUT,
    (c) => `[U+${c.charCodeAt(0).toString(16).toUpperCase()}]`,
  );

/**
 * A stranger's text, whose direction must not affect the sentence around it.
 * @param {string} text
 */
export const isolated = (text) => `\u2068${harmless(text)}\u2069`;

/**
 * Strings become text, never markup.
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function element(name, attributes, ...children) {
  const made = document.createElement(name);
  Object.entries(attributes).forEach((pair) => made.setAttribute(...pair));
  made.append(...children);
  return made;
}

/** @type {(say: Say, verdict: Entry) => string} */
export const ratingWord = (say, { body, word }) =>
  word ?? say(`rating.${body?.rating}`);

/** @param {Chain} chain */
export function countedVerdicts({ records, joint }) {
  const ids = new Set(joint.verdicts);
  return records.filter(({ id }) => ids.has(id));
}

/** @type {(chain: Chain) => string[]} */
function reasonsForNone({ records }) {
  const reasons = ["none"];
  if (records.some((each) => each.kind === "verdict" && each.isRetracted)) {
    reasons.push("retracted");
  }
  if (records.some(({ body }) => body?.check)) {
    reasons.push("elsewhere");
  }
  return reasons;
}

/**
 * Each right headline, as web/html/finding.c words it. One check may stand in a
 * desk's own word, and the lack of any may come with a reason.
 * @type {(say: Say, chain: Chain) => string[]}
 */
export function findingWords(say, chain) {
  const { standing, ratings } = chain.joint;
  const [first, ...others] = RATINGS.filter((each) => ratings.includes(each));
  if (chain.records.find(({ id }) => id === chain.claim)?.isRetracted) {
    return [say("finding.withdrawn")];
  }
  if (standing === "none") {
    return reasonsForNone(chain).map((reason) => say(`finding.${reason}`));
  }
  if (standing === "contested") {
    return [say("finding.contested")];
  }
  if (standing === "single") {
    const own = countedVerdicts(chain).map((each) => ratingWord(say, each));
    return [...own, say(`rating.${first}`)];
  }
  const word = say(`rated.${first}`);
  const from = say("finding.agreed", { count: ratings.length, word });
  const last = others.at(-1);
  return [last ? `${from} ${say("finding.to")} ${say(`rated.${last}`)}` : from];
}
