// SPDX-License-Identifier: Apache-2.0
//
// The verdict that leads on a desk's own site, as in web/html/lead.c. A page
// chooses its desk, but must then name it, and the desks that disagree.
import { byId } from "../../collections.js";
import { RATING_SIDES } from "../../kinds.js";
import { formatId } from "../../id.js";
import { subjectOf } from "../../rules/counting.js";
import { basisOf, desksVerdicts } from "../../rules/standing.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Rules } from "../../rules/counting.js" */
/** @import { Joint } from "../../rules/standing.js" */

const AGREEMENTS = ["disagrees", "is-basis", "rates", "agrees"];

/** @type {(rules: Rules, joint: Joint) => SignedRecord[]} */
export function onTodaysText(rules, joint) {
  const { claims: [claim], verdicts, outdated } = joint;
  const isLost = joint.own && desksVerdicts(rules, joint).length === 0;
  if (outdated.has(claim.id) || joint.wordings.isWithdrawn(claim) || isLost) {
    return [];
  }
  return verdicts.filter((each) => !outdated.has(subjectOf(each) ?? ""));
}

/** @type {(rules: Rules, other: SignedRecord, to?: SignedRecord) => string} */
function agreementOf(rules, other, lead) {
  if (!lead) {
    return "rates";
  }
  const both = [lead, other];
  const [ours, theirs] = both.map((each) => rules.bodyOf(each)?.rating ?? "");
  if (ours === theirs) {
    const { record, isRepeat: repeats } = basisOf(rules, lead) ?? {};
    if (repeats && record && rules.isSameTeam(record, other)) return "is-basis";
    const isRepeat = both.some((each) => basisOf(rules, each)?.isRepeat);
    return isRepeat ? "rates" : "agrees";
  }
  const side = RATING_SIDES[ours];
  return side !== 0 && side === RATING_SIDES[theirs] ? "rates" : "disagrees";
}

/** @type {(rules: Rules, verdict: SignedRecord) => string | undefined} */
function teamOf(rules, verdict) {
  const team = rules.authorOf(verdict)?.team;
  return team && formatId("team", team.id);
}

/**
 * How many other desks rate a claim, if the page's desk doesn't; else 0.
 * @type {(rules: Rules, joint: Joint, desk?: string) => number}
 */
export function outsideCount(rules, joint, desk) {
  const verdicts = onTodaysText(rules, joint);
  const teams = new Set(verdicts.map((each) => teamOf(rules, each)));
  return desk && !teams.has(desk) ? teams.size : 0;
}

/**
 * The desk's verdicts, of which any may lead.
 * @type {(rules: Rules, joint: Joint, desk?: string) => SignedRecord[]}
 */
export function possibleLeads(rules, joint, desk) {
  const desks = desksVerdicts(rules, joint);
  const own = onTodaysText(rules, joint)
    .filter((each) => desk && teamOf(rules, each) === desk)
    .filter((each) => !rules.isDesks(each) || desks.includes(each));
  const ratings = new Set(own.map((each) => rules.bodyOf(each)?.rating));
  return ratings.size === 1 ? own : [];
}

/**
 * Which of the verdicts that count a page tells as an article, as in
 * web/pages/article.c.
 * @param {import("./page.js").Page} page
 */
export function articleOf({ rules, joint, current, lead, setting }) {
  const [first, second] =
    current.filter((each) => !lead || rules.isSameTeam(each, lead));
  const isAlone = !setting.desk && joint.standing === "single" &&
    joint.verdicts.every((each) => first && rules.isSameTeam(each, first));
  const isCurrent = onTodaysText(rules, joint).includes(first);
  return (lead || isAlone) && isCurrent && !second ? first : undefined;
}

/**
 * @type {(rules: Rules, joint: Joint, lead?: SignedRecord) =>
 *   {verdict: SignedRecord, agreement: string}[]}
 */
export const othersBeside = (rules, joint, lead) =>
  onTodaysText(rules, joint)
    .filter((verdict) => !lead || !rules.isSameTeam(verdict, lead))
    .sort(byId)
    .map((verdict) =>
      ({ verdict, agreement: agreementOf(rules, verdict, lead) }))
    .sort((a, b) =>
      AGREEMENTS.indexOf(a.agreement) - AGREEMENTS.indexOf(b.agreement));
