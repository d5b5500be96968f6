// SPDX-License-Identifier: Apache-2.0
//
// The fields for the desk's text about itself, its method and its corrections
// policy.
import { TEAM_TEXTS } from "../../verify/kinds.js";
import { labelled } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { differing, pick } from "../page/form.js";
import { problem, t } from "../page/words.js";
import { paste, roomFor } from "../work/reasons.js";

/** @typedef {import("../page/dom.js").Json} Json */

/** @param {string} name */
function textField(name) {
  const box = h("textarea", { name, dir: "auto", rows: 4, paste, input });
  const excess = h("p", "small absent");
  function input() {
    const count = -roomFor(box.value);
    fill(excess, count > 0 && t("reasons.over", { count }));
  }
  const field = labelled(`profile.${name}`, box);
  field.append(excess);
  return field;
}

export const textFields = () => TEAM_TEXTS.map(textField);

/** @type {(team: Json) => Json} */
export const textValues = (team) =>
  Object.fromEntries(TEAM_TEXTS.map((name) => [name, team[name] ?? ""]));

/**
 * The texts that were changed in the form. Throws if one is too long.
 * @type {(team: Json, values: Json) => Json}
 */
export function changedTexts(team, values) {
  const changed = differing(textValues(team), pick(values, TEAM_TEXTS));
  const long = changed.find((name) => roomFor(values[name]) < 0);
  if (long) throw problem("text-too-long", long);
  return pick(values, changed);
}
