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

/**
 * What was said is saved as a file, since every source needs a copy or an
 * address. Without words, the place keeps an earlier capture.
 * @type {(desk: Desk, values: Json, earlier?: string) => Promise<any>}
 */
export async function interviewPlace(desk, values, earlier) {
  const { how, who, date, words } = values;
  const exact = cleanText("words", words) ?? "";
  const interview = { how, who: cleanName("who", who) ?? "", date };
  const file = new Blob([exact], { type: PLAIN_TEXT });
  const [capture] = earlier && !exact
    ? [earlier]
    : await desk.captureFile(file, { type: PLAIN_TEXT });
  return { ...(await desk.place(capture, { exact })), interview };
}
