// SPDX-License-Identifier: Apache-2.0
//
// The sentences that a page shows around a quote, as web/room/passage.c chooses
// them. They are worked out, since a shorter passage may say the opposite.
import { toUtf8 } from "../../bytes.js";
import { marked } from "../shown.js";
import { beginsCharacter, fromBytes, signed } from "./page.js";

// In bytes. Beside a shorter side, the neighbouring line is shown, too.
const [SIDE_MIN, SIDE_MAX] = [60, 320];
const [LINE_FEED, SPACE] = [10, 32];

/**
 * How many bytes of a side are whole lines to show.
 * @param {Uint8Array} side Begins at the quote and leads away from it.
 */
function linesOf(side) {
  /** @param {number} from */
  const endOfLine = (from) => {
    const at = side.indexOf(LINE_FEED, from);
    return at < 0 ? side.length : at;
  };
  const own = endOfLine(0);
  const wider = endOfLine(own + 1);
  return own < SIDE_MIN && wider <= SIDE_MAX ? wider : own;
}

/**
 * The best cut in the outer half of a side: between sentences, else words, else
 * characters. Of equal ones the outermost.
 * @type {(side: Uint8Array, outer: number, step: 1 | -1) => number}
 */
function bestCut(side, outer, step) {
  /** @param {number} at */
  const worth = (at) => {
    const endsSentence = ".!?".includes(String.fromCharCode(side[at - 1]));
    return side[at] === SPACE ? 2 + +endsSentence : +beginsCharacter(side[at]);
  };
  return Array.from({ length: SIDE_MAX / 2 }, (_, i) => outer + i * step)
    .reduce((best, at) => (worth(at) > worth(best) ? at : best));
}

/** @param {Uint8Array} side */
function before(side) {
  const length = linesOf(side.slice().reverse());
  return length > SIDE_MAX
    ? `… ${fromBytes(side.subarray(bestCut(side, side.length - SIDE_MAX, 1)))}`
    : fromBytes(side.subarray(side.length - length));
}

/** @param {Uint8Array} side */
function after(side) {
  const length = linesOf(side);
  return length > SIDE_MAX
    ? `${fromBytes(side.subarray(0, bestCut(side, SIDE_MAX, -1)))} …`
    : fromBytes(side.subarray(0, length));
}

/** @type {(text: string, span: [number, number]) => string} */
export const passageOf = (text, [start, end]) =>
  signed(before(toUtf8(text.slice(Math.max(start - 2 * SIDE_MAX, 0), start)))) +
  marked("quote", signed(text.slice(start, end))) +
  signed(after(toUtf8(text.slice(end, end + 2 * SIDE_MAX))));
