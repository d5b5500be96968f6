// SPDX-License-Identifier: Apache-2.0
//
// Section 11.7: rule 3. On its way there, each word that has marks stands
// between two lone surrogates that encode them, which no page's text can have.

export const [STRUCK, RAISED, LOWERED, AID] = [1, 2, 4, 8];

const FIRST_SIGN = 0xdc00;
const DIGIT = /[0-9\u0660-\u0669\u06f0-\u06f9\u0966-\u096f\uff10-\uff19]/u;
const ZEROS = [0xff10, 0x966, 0x6f0, 0x660, 0x30];
const HEIGHTS = { [RAISED]: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻", [LOWERED]: "₀₁₂₃₄₅₆₇₈₉₊₋" };

/** @type {(text: string, marks: number) => string} */
export function withMarks(text, marks) {
  const sign = String.fromCharCode(FIRST_SIGN + marks);
  return marks ? text.replace(/[!-~\xa0-\uffff]+/g, `${sign}$&${sign}`) : text;
}

/** @type {(character: string, forms: string) => string} */
function shifted(character, forms) {
  const code = character.charCodeAt(0);
  if (DIGIT.test(character)) {
    return forms[code - Math.max(...ZEROS.filter((zero) => zero <= code))];
  }
  if (character === "+") return forms[10];
  return "-\u2013\u2212".includes(character) ? forms[11] : character;
}

/** @type {(run: string, marks: number) => string} */
function rewritten(run, marks) {
  if (marks & AID) return "";
  const forms = HEIGHTS[marks & (RAISED | LOWERED)];
  const text = forms && DIGIT.test(run) && !run.startsWith("[")
    ? [...run].map((character) => shifted(character, forms)).join("")
    : run;
  return marks & STRUCK
    ? text.replace(/(?![\u0900-\u0dff]{2})[^ \n]/gu, "$&\u0336")
    : text;
}

/**
 * The gaps are still to be collapsed once more.
 * @param {string} text Collapsed, with its signs.
 */
export const applyMarks = (text) =>
  text
    .replace(/([\udc01-\udc0f])([ \n]?)\1/gu, "$2")
    .replace(/([\udc01-\udc0f])([^\udc01-\udc0f]*)\1/gu, (_, sign, run) =>
      rewritten(run, sign.charCodeAt(0) - FIRST_SIGN));
