// SPDX-License-Identifier: Apache-2.0
//
// An interview or a phone call as the place of a source.
import { INTERVIEWS } from "../../verify/kinds.js";
import { name as cleanName, text as cleanText } from "../core/input.js";
import {
  FIRST, REQUIRED, choice, input, textarea, worded,
} from "../page/controls.js";
import { PLAIN_TEXT } from "../show/text-copy.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */

const DAY_MS = 86400000;

/** Somewhere it is tomorrow already. */
const tomorrow = () =>
  new Date(Date.now() + DAY_MS).toISOString().split("T")[0];

/** @param {boolean} needsWords */
export const interviewFields = (needsWords) => [
  input("who", "talk.who", FIRST),
  choice("how", "talk.how", worded("talk.how", INTERVIEWS)),
  input("date", "talk.date", { type: "date", max: tomorrow() }),
  textarea("words", "talk.words", needsWords ? REQUIRED : {}),
];

/** @type {(place: Json) => Json} The values of these fields. */
export const interviewValues = (place) => ({
  who: place.interview_with,
  how: place.interview,
  date: place.interview_date ?? "",
  words: place.text_quote ?? place.quote ?? "",
});

/** @type {(values: Json) => {how: string, who: string, date: string}} */
export const interviewOf = ({ how, who, date }) =>
  ({ how, who: cleanName("who", who) ?? "", date });

/**
 * What was said is saved as a file, since every source needs a copy or an
 * address.
 * @type {(desk: Desk, values: Json) => Promise<any>}
 */
export async function interviewPlace(desk, values) {
  const exact = cleanText("words", values.words) ?? "";
  const interview = interviewOf(values);
  const file = new Blob([exact], { type: PLAIN_TEXT });
  const [capture] = await desk.captureFile(file, { type: PLAIN_TEXT });
  return { ...(await desk.place(capture, { exact })), interview };
}

/**
 * The place of an interview with other words. A file that has only the old
 * words is replaced; a letter or a recording stays, and is quoted anew.
 * @type {(desk: Desk, old: Json, values: Json) => Promise<any>}
 */
export async function rewordedInterview(desk, old, values) {
  /** @param {string} text */
  const letters = (text) => text.replace(/\s/g, "");
  const before = letters(interviewValues(old).words);
  const saved = before && old.capture && (await desk.captureText(old.capture));
  if (!old.capture || (saved && letters(saved.lines.join("")) === before)) {
    return interviewPlace(desk, values);
  }
  const place = await desk.place(old.capture, { exact: values.words });
  return { ...place, url: old.url, interview: interviewOf(values) };
}
