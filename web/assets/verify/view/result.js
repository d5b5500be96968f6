// SPDX-License-Identifier: Apache-2.0
//
// Puts the result of a check into its page.
import { badge, outcomeOf } from "./steps.js";
import { element } from "./words.js";

/** @import { Difference } from "./match.js" */
/** @import { Say } from "./words.js" */

/** @param {Element} section */
export const pageOf = (section) => section.closest("main") ?? document.body;

/**
 * A failure also shows at the top of the page, and at each changed text.
 * @type {(say: Say, page: Element, problems: Difference[]) => void}
 */
export function raiseAlarm(say, page, problems) {
  const link = element("a", { href: "#check" }, say("result.details"));
  const attributes = { class: "check-alarm", role: "alert" };
  page.prepend(element("p", attributes, `${say("result.failed")} `, link));
  problems.forEach(({ at }) => at?.classList.add("check-wrong"));
}

/**
 * Gives an empty result, in place of an earlier one and its alarm.
 * @param {Element} section
 */
export function beginResult(section) {
  const page = pageOf(section);
  page.querySelector(".check-alarm")?.remove();
  for (const marked of page.querySelectorAll(".check-wrong")) {
    marked.classList.remove("check-wrong");
  }
  section.querySelector(".check-result")?.remove();
  return section.appendChild(element("div", { class: "check-result" }));
}

/**
 * @param {HTMLElement} result
 * @param {object} found
 * @param {Say} found.say
 * @param {Difference[]} found.problems
 * @param {Element} found.steps
 * @param {{passed: string, covered: string, file: string}} subject The keys of
 *   the messages for a pass, and the name under which its proof is saved.
 */
export function showResult(result, { say, problems, steps }, subject) {
  const outcome = outcomeOf(problems);
  const hasPassed = outcome === "passed";
  const summary = element(
    "p",
    { class: "check-summary", tabindex: "-1" },
    badge(outcome, say(hasPassed ? subject.passed : `result.${outcome}`)),
    ` ${say(`result.${outcome}.text`)}`,
    hasPassed ? ` ${say(subject.covered)}` : "",
  );
  const tool = element("code", {}, `assay verify ${subject.file}`);
  const limits = element("p", { class: "small" }, say("result.limits"), tool);
  result.replaceChildren(summary, steps, limits);
  result.dataset.outcome = outcome;
  if (outcome === "failed") {
    raiseAlarm(say, pageOf(result), problems);
  }
  return { summary, limits };
}
