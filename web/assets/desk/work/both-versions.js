// SPDX-License-Identifier: Apache-2.0
//
// Two versions of a check side by side: for the member who edits it, and for
// the editor who approves the edit.
import {
  changesView, sourceChanges, wordingChanges,
} from "../show/verdict.js";
import { editedSources, publicWording, wordingOf } from "./check.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */

/**
 * @param {Check} check
 * @param {Json | undefined} before The earlier verdict.
 * @param {Json} claim The next wording.
 * @param {Json} [verdict] The next verdict.
 */
export function bothVersions(check, before, claim, verdict) {
  const wording = publicWording(check) ?? (before && wordingOf(check, before));
  const edited = editedSources(check, before?.cites);
  const others = check.allSources.filter((it) => !edited.flat().includes(it));

  return [
    wording && wordingChanges(wording, claim),
    before && verdict && changesView(before, verdict, others),
    edited.map(([old, next]) => sourceChanges(old, next)),
  ];
}
