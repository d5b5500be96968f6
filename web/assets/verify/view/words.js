// SPDX-License-Identifier: Apache-2.0
//
// Elements, and the words in which the room says what desks found.
import { RATINGS, RATING_SIDES } from "../kinds.js";

/** @import { Entry } from "../entries.js" */
/** @import { Headline } from "../headline.js" */
/** @import { Chain } from "../index.js" */
/** @import { Witness, Witnessed } from "../rules/witnesses.js" */
/** @typedef {ReturnType<typeof import("./messages.js").translator>} Say */

// Characters that could make a text read as another. Pages spell them out.
const SPELLED_OUT = /[\x7f-\x9f\u2029-\u202e\u2066-\u2069\ufffe\uffff]/g;

/** @param {string} text */
export const harmless = (text) =>
  text.replace(
    SPELLED_OUT,
    (c) => `[U+${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}]`,
  );

/**
 * A stranger's text, whose direction must not affect the sentence around it.
 * @param {string} text
 */
export const isolated = (text) => `\u2068${harmless(text)}\u2069`;

/** As "1:23" or "1:02:03". @param {number} seconds */
export function momentWords(seconds) {
  const clock = new Date(seconds * 1000).toJSON().slice(14, 19);
  const hours = Math.floor(seconds / 3600);
  return hours > 0 ? `${hours}:${clock}` : clock.replace(/^0/, "");
}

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
export const ratingWord = (say, { body, verdict }) =>
  verdict?.word ?? say(`rating.${body?.rating}`);

/** @param {Chain} chain */
export function countedVerdicts({ records, joint }) {
  const ids = new Set(joint.verdicts);
  return records.filter(({ id }) => ids.has(id));
}

/** @param {Headline} headline */
const ratingsOf = ({ ratings }) =>
  RATINGS.filter((rating) => ratings.includes(rating));

/**
 * Each right headline, as web/html/finding.c words it. One check may stand in a
 * desk's own word.
 * @type {(say: Say, headline: Headline) => string[]}
 */
export function findingWords(say, headline) {
  const { standing, desks, contradicts } = headline;
  const [first, ...others] = ratingsOf(headline);
  if (headline.isWithdrawn) {
    return [say("finding.withdrawn")];
  }
  if (standing === "none") {
    // A proof doesn't tell erased words from lost ones.
    return headline.reasonsForNone
      .flatMap((each) => (each === "erased" ? [each, "unavailable"] : each))
      .map((reason) => say(`finding.${reason}`));
  }
  if (standing === "contested") {
    const alone = contradicts ? "contradictory" : "unsettled";
    return [say(`finding.${desks > 1 ? "contested" : alone}`)];
  }
  if (standing === "single") {
    return [...headline.ownWords, say(`rating.${first}`)];
  }
  const word = say(`rated.${first}`);
  const from = say("finding.agreed", { count: desks, word });
  const last = others.at(-1);
  return [last ? `${from} ${say("finding.to")} ${say(`rated.${last}`)}` : from];
}

/**
 * The class that gives a rating its colour and sign.
 * @param {string} rating
 */
export const ratingSign = (rating) =>
  (rating === "mixed" || rating === "misleading"
    ? rating
    : ["false", "open", "true"][RATING_SIDES[rating] + 1]);

/** @param {Headline} headline */
export function findingSign(headline) {
  if (headline.isWithdrawn || headline.standing === "none") {
    return "open";
  }
  return headline.standing === "contested"
    ? "differ"
    : ratingSign(ratingsOf(headline)[0]);
}

/** @type {(say: Say, date: string) => string} */
export function dateWords(say, date) {
  const [year, month, day] = date.slice(0, 10).split("-");
  const values = { year, month: say(`month.${month}`), day: +day };
  return month ? say(day ? "date.day" : "date.month", values) : year;
}

/** @type {(say: Say, time: number) => string} */
export function dayWords(say, time) {
  const date = new Date(time * 1000).toJSON() ?? "";
  return /^\d{4}-/.test(date) ? dateWords(say, date) : "?";
}

/**
 * @param {Say} say
 * @param {Witness} witness
 * @param {(name: string) => string} show Prepares a stranger's text.
 */
export const witnessWords = (say, { state, name, time }, show) =>
  say(`witness.${state}`, {
    name: show(name || say("team.unnamed")),
    date: dayWords(say, time),
    text: `${new Date((time % 86400) * 1000).toJSON().slice(11, 16)} UTC`,
  });

/** @type {(say: Say, witnessed: Witnessed) => string[]} */
export const datingWords = (say, { dating, time }) =>
  (dating ? [say(`dating.${dating}`, { date: dayWords(say, time) })] : []);
