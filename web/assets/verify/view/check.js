// SPDX-License-Identifier: Apache-2.0
//
// Checks a proof and the page around it, and shows the result.
import { verify } from "../index.js";
import { comparer } from "./compare.js";
import { offerOpinion } from "./opinion.js";
import { beginResult, pageOf, raiseAlarm, showResult } from "./result.js";
import { badge, listSteps } from "./steps.js";
import { element } from "./words.js";

/** @import { LoadCapture } from "../quotes.js" */
/** @import { Say } from "./words.js" */

// A long proof lets the browser paint after so many signatures.
const BATCH = 100;
const SUBJECT =
  { passed: "result.passed", covered: "result.covered", file: "claim.proof" };

/**
 * @param {HTMLElement} section Gets the result, in place of an earlier one.
 * @param {object} given
 * @param {Say} given.say
 * @param {Uint8Array} given.proof
 * @param {LoadCapture} [given.loadCapture]
 * @param {boolean} [given.isFile] The page is that of `assay prove --html`.
 */
export async function check(section, { say, proof, loadCapture, isFile }) {
  const page = pageOf(section);
  const bar = element("progress", { "aria-label": say("result.busy") });
  const result = beginResult(section);
  result.append(bar);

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
  const steps = listSteps(say, problems, chain);
  const { summary, limits } =
    showResult(result, { say, problems, steps }, SUBJECT);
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
