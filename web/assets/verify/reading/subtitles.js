// SPDX-License-Identifier: Apache-2.0
//
// Section 11.5: WebVTT and SubRip.
import { decodeHTML } from "../vendor/entities/decode.js";
import { BREAK, characters, lines, trim } from "./syntax.js";

/** @param {string} line */
const ofSubRip = (line) => line.replace(/<[/A-Za-z][^>]*>?|\{\\[^}]*\}?/g, "");

/** @param {string} line */
const ofWebVtt = (line) =>
  line.split(/<[^>]*>?/).map((piece) => decodeHTML(piece)).join("");

/**
 * @param {string} source
 * @param {boolean} isSubRip
 */
export function readSubtitles(source, isSubRip) {
  let given = "";
  let isInCue = false;
  for (const { text } of lines(source)) {
    if (text.includes("-->")) {
      isInCue = true;
    } else if ((isSubRip ? trim(text) : text) === "") {
      isInCue = false;
    } else if (isInCue) {
      given += characters(isSubRip ? ofSubRip(text) : ofWebVtt(text)) + BREAK;
    }
  }
  return given;
}
