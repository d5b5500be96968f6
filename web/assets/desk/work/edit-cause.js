// SPDX-License-Identifier: Apache-2.0
//
// The part of a check's form that shows what readers have beside what they
// would get, and asks whether that is a minor edit, an update or a correction.
import { choice, textarea, worded } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { pick } from "../page/form.js";
import { ownWord } from "../show/finding.js";
import { bothVersions } from "./both-versions.js";
import { newestVerdict } from "./edit-base.js";
import { asksForCause, changedWording, citesOf } from "./edit-request.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */
/** @import { EditBase } from "./edit-base.js" */

const CAUSES = ["minor", "new-facts", "error"];

/** @type {(team: Json, check: Check, base: EditBase, values: Json) => Json} */
function nextVerdict(team, check, base, values) {
  const { url, basis, ...changed } = pick(values, base.changed(values));
  const isKept = check.published[0].rating === values.rating;
  const word = isKept ? check.published[0].word : ownWord(team, values.rating);

  return {
    ...{ ...newestVerdict(check), ...changed },
    ...(changed.rating && { word }),
    ...(url !== undefined && { review_url: url }),
    ...(basis !== undefined && { rests_on: basis && { id: basis } }),
    cites: citesOf(check, base, values),
  };
}

/** @type {(team: Json, c: Check, base: EditBase, values: Json) => unknown} */
function changesOf(team, check, base, values) {
  const [before] = check.published;
  const claim = { ...check.chain.claim, ...changedWording(base, values) };
  const verdict = before && nextVerdict(team, check, base, values);

  return bothVersions(check, before, claim, verdict);
}

/** @param {Json} team */
export function causeFields(team) {
  const changes = h("div");
  const causes = choice("cause", "judge.cause", worded("judge.cause", CAUSES));
  const what = textarea("what", "judge.what", { rows: 2 });
  const view = h("div", "cause", changes, causes, what);

  // The planner knows when an edit needs none.
  causes.querySelectorAll("input").forEach((it) => (it.required = false));
  return {
    view,
    /** @type {(check: Check, base: EditBase, values: Json) => void} */
    draw(check, base, values) {
      view.hidden = !asksForCause(check, base, values);
      fill(changes, !view.hidden && changesOf(team, check, base, values));
    },
  };
}
