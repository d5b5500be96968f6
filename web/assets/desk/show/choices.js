// SPDX-License-Identifier: Apache-2.0
//
// The controls for what a planner leaves to the member. Each choice is a pair
// of buttons, of which the planner's proposal is selected, if it has one.
import { h } from "../page/dom.js";
import { t } from "../page/words.js";

/** @import { Answer, Choice } from "../core/rehearsal.js" */
/** @typedef {import("../page/dom.js").Json} Json */

const PREFIX = "choice";

/** @param {Choice} choice */
const nameOf = ({ sort, id }) => `${PREFIX} ${sort} ${id}`;

/**
 * The answers among a form's values.
 * @type {(values: Json) => Answer[]}
 */
export const answersOf = (values) =>
  Object.entries(values).flatMap(([name, value]) => {
    const [prefix, sort, id] = name.split(" ");
    return prefix === PREFIX && value
      ? [{ sort, id, is_kept: value === "keep" }]
      : [];
  });

/** @type {(choice: Choice, subject: unknown) => HTMLElement} */
function choiceView(choice, subject) {
  const radio = { type: "radio", name: nameOf(choice), required: true };
  const buttons = ["take", "keep"].map((value) => {
    const checked = choice.is_kept === (value === "keep");
    return h("label", "tick", h("input", { ...radio, value, checked }),
      t(`choice.${choice.sort}.${value}`));
  });
  const legend = h("legend", "", t(`choice.${choice.sort}`), " ", subject);
  return h("fieldset", { class: "way-back", "data-choice": nameOf(choice) },
    legend, buttons);
}

/**
 * Leaves the controls that are there, since one of them has the focus.
 * @param {HTMLElement} place
 * @param {Choice[]} choices
 * @param {(choice: Choice) => unknown} describe
 */
export function fillChoices(place, choices, describe) {
  const drawn = new Map(
    [...place.children].map((it) => [it.getAttribute("data-choice"), it]));

  for (const choice of choices) {
    if (!drawn.delete(nameOf(choice))) {
      place.append(choiceView(choice, describe(choice)));
    }
  }
  drawn.forEach((it) => it.remove());
}
