// SPDX-License-Identifier: Apache-2.0
//
// Checks a proof and the page around it, and shows the result.
import { verify } from "../index.js";
import { comparer } from "./compare.js";
import { offerOpinion } from "./opinion.js";
import { badge, listSteps, outcomeOf } from "./steps.js";
import { element } from "./words.js";

/** @import { LoadCapture } from "../quotes.js" */
/** @import { Difference } from "./match.js" */
/** @import { Say } from "./words.js" */

// A long proof lets the browser paint after so many signatures.
const BATCH = 100;

/**
 * A failure also shows at the top of the page, and at each changed text.
 * @type {(say: Say, page: Element, problems: Difference[]) => void}
 */
function raiseAlarm(say, page, problems) {
  const link = element("a", { href: "#check" }, say("result.details"));
  const attributes = { class: "check-alarm", role: "alert" };
  page.prepend(element("p", attributes, `${say("result.failed")} `, link));
  problems.forEach(({ at }) => at?.classList.add("check-wrong"));
}

/**
 * @param {HTMLElement} section Gets the result, in place of an earlier one.
 * @param {object} given
 * @param {Say} given.say
 * @param {Uint8Array} given.proof
 * @param {LoadCapture} [given.loadCapture]
 * @param {boolean} [given.isFile] The page is that of `assay prove --html`.
 */
export async function check(section, { say, proof, loadCapture, isFile }) {
  const page = section.closest("main") ?? document.body;
  const bar = element("progress", { "aria-label": say("result.busy") });
  const result = element("div", { class: "check-result" }, bar);
  page.querySelector(".check-alarm")?.remove();
  for (const marked of page.querySelectorAll(".check-wrong")) {
    marked.classList.remove("check-wrong");
  }
  section.querySelector(".check-result")?.remove();
  section.append(result);

  const { chain, ...report } = await verify(proof, {
    claim: section.dataset.claim,
    loadCapture,
    async onProgress(done, total) {
      if (done % BATCH === BATCH - 1) {
        bar.setAttribute("value", String(done / total));
        await new Promise((resolve) => setTimeout(resolve));
      }
    },
  });
  const compare = chain && comparer(proof, chain.quotes, {
    say,
    root: section.dataset.root ?? "",
    language: document.documentElement.lang,
    isFile: !!isFile,
    witnessed: chain.witnessed,
  });
  const isLater = new URLSearchParams(location.search).has("after");
  const differences = compare?.(page, isLater) ?? [];
  const problems = [...report.problems, ...differences];
  const outcome = outcomeOf(problems);
  const summary = element(
    "p",
    { class: "check-summary", tabindex: "-1" },
    badge(outcome, say(`result.${outcome}`)),
    ` ${say(`result.${outcome}.text`)}`,
    outcome === "passed" ? ` ${say("result.covered")}` : "",
  );
  const tool = element("code", {}, "assay verify claim.proof");
  const limits = element("p", { class: "small" }, say("result.limits"), tool);
  result.replaceChildren(summary, listSteps(say, problems, chain), limits);
  result.dataset.outcome = outcome;
  if (outcome === "failed") {
    raiseAlarm(say, page, problems);
  }
  if (chain && section.dataset.root) {
    limits.before(offerOpinion(say, proof, chain.claim, () => {
      result.dataset.outcome = "failed";
      summary.replaceChildren(badge("failed", say("result.failed")),
        ` ${say("opinion.failed")}`);
      page.querySelector(".check-alarm")?.remove();
      raiseAlarm(say, page, []);
    }));
  }
  return { chain, summary };
}
