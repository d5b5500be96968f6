// SPDX-License-Identifier: Apache-2.0
//
// "Check it yourself" on a desk's page. It covers the desk's name, and what
// web/pages/team_texts.c writes.
import { verifyDesk } from "../desk.js";
import { proofUrl } from "./download.js";
import { link, signed } from "./expected/page.js";
import { lineOf } from "./expected/reasons.js";
import { match } from "./match.js";
import { readReasons } from "./reasons.js";
import { beginResult, pageOf, showResult } from "./result.js";
import { readPage } from "./shown.js";
import { listSteps } from "./steps.js";
import { element } from "./words.js";

/** @import { Desk } from "../desk.js" */
/** @import { Chain } from "../index.js" */
/** @import { Shown } from "./shown.js" */
/** @import { Say } from "./words.js" */

const COVERED = "h1, #to-texts, #texts, .reasons";
const STEPS = ["read", "signatures", "authority", "page"];
const SUBJECT = {
  passed: "result.desk",
  covered: "result.desk.covered",
  file: "desk.proof",
};

/** @param {string} text */
const prose = (text) =>
  readReasons(text, "commonmark").map((piece) => lineOf(piece, [])).join("");

/** @type {(say: Say, desk: Desk) => string[]} */
function expectedOn(say, { name, texts }) {
  /** @param {string} which */
  const heading = (which) => say(`team.texts.${which}`);
  return [
    signed(name ?? say("team.unnamed")),
    texts.map((each) => link(`#${each.name}`, heading(each.name))).join(" "),
    texts.length > 0 ? say("team.texts") : "",
    ...texts.flatMap((each) => [heading(each.name), prose(each.text)]),
  ];
}

/**
 * A fold around a covered part is kept, so that it matches nothing.
 * @param {Shown} shown
 */
const isCovered = ({ at }) =>
  at.closest(COVERED) || (at.matches("details") && at.querySelector(COVERED));

/**
 * Lists how a page differs from what its desk has signed.
 * @param {Element} main
 * @param {Say} say
 * @param {Desk} desk
 */
export function compareDesk(main, say, desk) {
  const all = readPage(main);
  // What follows the texts would read as a part of the last one.
  const next = all[all.findLastIndex(({ at }) => at.closest("#texts")) + 1];
  const shown = all.filter((each) =>
    isCovered(each) || (each === next && !each.at.matches("#check")));
  const misled = desk.texts.filter(({ name }) => {
    const target = main.ownerDocument.getElementById(name);
    return !target?.matches("#texts > h3") ||
      target.textContent !== say(`team.texts.${name}`);
  });
  const differences = match(expectedOn(say, desk), shown);
  return differences.length === 0 && misled.length > 0
    ? [{ code: "link", isFailure: true }]
    : differences;
}

/**
 * Shows the result in the section, and gives its summary.
 * @type {(section: HTMLElement, say: Say, proof: Uint8Array) => HTMLElement}
 */
export function checkDesk(section, say, proof) {
  const result = beginResult(section);
  // The address says whose page the reader has asked for.
  const [, team = ""] = /\/team\/(\w+)\/[^/]*$/.exec(location.pathname) ?? [];
  const { desk, problems: ofProof } = verifyDesk(proof, team);
  const ofPage = desk ? compareDesk(pageOf(section), say, desk) : [];
  const problems = [...ofProof, ...ofPage];
  // These steps read only a chain's records.
  const chain = /** @type {Chain | undefined} */ (
    desk && { records: desk.records });
  const steps = listSteps(say, problems, chain, STEPS);
  const { summary, limits } =
    showResult(result, { say, problems, steps }, SUBJECT);
  const file = { href: proofUrl(section), download: SUBJECT.file };
  limits.append(element("a", file, say("tools.proof")));
  return summary;
}
