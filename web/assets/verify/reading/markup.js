// SPDX-License-Identifier: Apache-2.0
//
// Section 11.7: rule 3. On its way there, each word that has marks stands
// between two lone surrogates that encode them, which no page's text can have.

export const [STRUCK, RAISED, LOWERED, AID] = [1, 2, 4, 8];
// What a formula draws before a word.
export const [BAR, ROOT, SEAM] = [16, 32, 64];
export const WORD = /[!-~\xa0-\uffff]+/g;

const FIRST_SIGN = 0xdc00;
const DIGIT = /[0-9\u0660-\u0669\u06f0-\u06f9\u0966-\u096f\uff10-\uff19]/u;
const SEAM_SIGN = "\udc10";
const IDLE_SEAM = new RegExp(
  `(?!(?<=${DIGIT.source}([\udc01-\udc07]?))${SEAM_SIGN}\\1${DIGIT.source})` +
    SEAM_SIGN,
  "gu",
);
const INDIC = /[\u0900-\u0dff]/u;
const INDIC_SIGNS =
  "\u0970\u09f2\u09f3\u09fd\u0a76\u0af0\u0af1\u0bf9\u0c77\u0c84\u0df4";
const ZEROS = [0xff10, 0x966, 0x6f0, 0x660, 0x30];
const HEIGHTS = { [RAISED]: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻", [LOWERED]: "₀₁₂₃₄₅₆₇₈₉₊₋" };

/** @type {(text: string, marks: number) => string} */
export function withMarks(text, marks) {
  const sign = String.fromCharCode(FIRST_SIGN + marks);
  return marks ? text.replace(WORD, `${sign}$&${sign}`) : text;
}

/** @param {number} drawn Of BAR, ROOT and SEAM. */
export function drawnText(drawn) {
  if (drawn === SEAM) return SEAM_SIGN;
  return (drawn & BAR ? "/" : "") + (drawn & ROOT ? "√" : "");
}

/** Each of these scripts has its dandas and digits at the same place. */
function isOfIndicWord(character = "") {
  const place = character.charCodeAt(0) & 0x7f;
  return INDIC.test(character) && (place < 0x64 || place > 0x6f) &&
    !INDIC_SIGNS.includes(character);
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
  const pieces = run.split(/(\[[^\]]*\]?)/);
  const isNote = (/** @type {string} */ piece) => piece.startsWith("[");
  const keepsHeight = pieces.some((each) => !isNote(each) && DIGIT.test(each));
  const text = forms && keepsHeight
    ? pieces.map((piece) => isNote(piece)
      ? piece
      : [...piece].map((each) => shifted(each, forms)).join("")).join("")
    : run;
  return marks & STRUCK
    ? text.replace(/[^ \n]/gu, (each, at) =>
      isOfIndicWord(each) && isOfIndicWord(text[at + 1])
        ? each
        : `${each}\u0336`)
    : text;
}

/**
 * The gaps are still to be collapsed once more.
 * @param {string} text Collapsed, with its signs.
 */
export function applyMarks(text) {
  const joined = text.replace(IDLE_SEAM, "")
    .replace(/([\udc01-\udc0f])([ \n]?)\1/gu, "$2");
  // Unmarked text, a sign, its run and the sign again follow in turn.
  const pieces = joined.split(/([\udc01-\udc0f])/u);
  let result = pieces[0];
  for (let at = 1; at < pieces.length; at += 4) {
    const marks = pieces[at].charCodeAt(0) - FIRST_SIGN;
    result += rewritten(pieces[at + 1], marks) + pieces[at + 3];
  }
  return result.replace(/\udc10/gu, " ");
}
