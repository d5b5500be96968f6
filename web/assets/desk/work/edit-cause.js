// SPDX-License-Identifier: Apache-2.0
//
// The part of a check's form that shows what readers have beside what they
// would get, and asks whether that is a minor edit, an update or a correction.
import { choice, textarea, worded } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { pick } from "../page/form.js";
import { ownWord } from "../show/finding.js";
import {
  changesView, sourceChanges, wordingChanges,
} from "../show/verdict.js";
import { editedSources, publicWording } from "./check.js";
import { newestVerdict } from "./edit-base.js";
import { CLAIM_NAMES, citesOf, hasReaders } from "./edit-request.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */
/** @import { EditBase } from "./edit-base.js" */

const CAUSES = ["minor", "new-facts", "error"];

/** @type {(team: Json, check: Check, base: EditBase, values: Json) => Json} */
function nextVerdict(team, check, base, values) {
  const { url, ...changed } = pick(values, base.changed(values));
  const isKept = check.published[0].rating === values.rating;
  const word = isKept ? check.published[0].word : ownWord(team, values.rating);

  return {
    ...{ ...newestVerdict(check), ...changed },
    ...(changed.rating && { word }),
    ...(url !== undefined && { review_url: url }),
    cites: citesOf(check, base, values),
  };
}

/** @type {(team: Json, c: Check, base: EditBase, values: Json) => unknown} */
function bothVersions(team, check, base, values) {
  const names = base.changed(values).filter((it) => CLAIM_NAMES.includes(it));
  const [before] = check.published;
  const wording = publicWording(check);
  const edited = editedSources(check);
  const others = check.allSources.filter((it) => !edited.flat().includes(it));

  return [
    wording &&
      wordingChanges(wording, { ...check.chain.claim, ...pick(values, names) }),
    before &&
      changesView(before, nextVerdict(team, check, base, values), others),
    edited.map(([old, next]) => sourceChanges(old, next)),
  ];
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
      view.hidden = !hasReaders(check);
      fill(changes, !view.hidden && bothVersions(team, check, base, values));
    },
  };
}
