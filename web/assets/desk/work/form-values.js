// SPDX-License-Identifier: Apache-2.0
//
// What the fields of a check's form hold for a claim and for a verdict.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { FIRST, input, textarea } from "../page/controls.js";
import { problem } from "../page/words.js";
import { fromPlain } from "./markdown.js";

/** @import { Json } from "../page/dom.js" */

const DATE = /^(\d{4}(-\d\d){0,2})?$/;

/** @param {Json} more Attributes of the text's field. */
export const claimFields = (more = FIRST) => [
  textarea("text", "quote.claim", more),
  input("speaker", "quote.speaker"),
  input("said", "reword.said"),
];

/** @type {(claim: Json) => Json} */
export const claimValues = ({ text, speaker, said }) =>
  ({ text: text ?? "", speaker: speaker ?? "", said: said ?? "" });

/** @param {Json} values */
export function checkSaid({ said = "" }) {
  if (!DATE.test(said)) throw problem("date", "said");
}

/** @param {Json} verdict */
export const callsItselfMinor = ({ record }) =>
  Boolean(record) && named(recordOf(record), RELATION.minorEditOf).length > 0;

/** @param {Json} verdict Of a chain. */
export const formValues = (verdict = {}) => ({
  rating: verdict.rating,
  headline: verdict.headline ?? "",
  rationale: verdict.rationale_format || !verdict.rationale
    ? verdict.rationale
    : fromPlain(verdict.rationale),
  url: verdict.review_url ?? "",
  lang: verdict.lang,
  basis: verdict.rests_on?.id ?? "",
  cause: callsItselfMinor(verdict) ? "minor" : verdict.change_cause ?? "",
  what: callsItselfMinor(verdict) ? "" : verdict.change ?? "",
});

/**
 * What a place of a chain keeps when its file or its quote is replaced.
 * @type {(place: Json) => import("../core/drafts.js").Details}
 */
export const detailsOf = (place) => ({
  page: place.page ?? undefined,
  moment_s: place.moment_s ?? undefined,
  show: place.show,
  interview: place.interview
    ? {
      how: place.interview,
      who: place.interview_with,
      date: place.interview_date,
    }
    : undefined,
});
