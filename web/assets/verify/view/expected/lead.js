// SPDX-License-Identifier: Apache-2.0
//
// The verdict that leads on a desk's own site, as in store/presented/finding.c.
// A page chooses its desk, but must then name it, and the desks that disagree.
import { byId } from "../../collections.js";
import { RATING_SIDES } from "../../kinds.js";
import { formatId } from "../../id.js";
import { subjectOf } from "../../rules/counting.js";
import { originOf } from "../../rules/publication.js";
import {
  basisOf, desksVerdicts, relatedVerdicts,
} from "../../rules/standing.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Rules } from "../../rules/counting.js" */
/** @import { Joint } from "../../rules/standing.js" */

const AGREEMENTS = ["disagrees", "differs", "is-basis", "rates", "agrees"];

/** @type {(rules: Rules, joint: Joint) => SignedRecord[]} */
export function onTodaysText(rules, joint) {
  const { claims: [claim], verdicts, outdated } = joint;
  const isLost = joint.own && desksVerdicts(rules, joint).length === 0;
  if (outdated.has(claim.id) || joint.wordings.isWithdrawn(claim) || isLost) {
    return [];
  }
  return verdicts.filter((each) =>
    !outdated.has(subjectOf(each) ?? "") && !joint.isLent(each));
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
 * store/presented/finding.c.
 * @param {import("./page.js").Page} page
 */
export function articleOf({ rules, joint, current, lead, setting }) {
  const [first, second] = current.filter((each) =>
    !isOfJoined(joint, each) && (!lead || rules.isSameTeam(each, lead)));
  const isAlone = !setting.desk && joint.standing === "single" &&
    joint.verdicts.every((each) => first && rules.isSameTeam(each, first));
  const isCurrent = onTodaysText(rules, joint).includes(first);
  return (lead || isAlone) && isCurrent && !second ? first : undefined;
}

/**
 * The related checks with another rating, unless desks differ anyway.
 * @type {(rules: Rules, joint: Joint, lead?: SignedRecord) => SignedRecord[]}
 */
function differing(rules, joint, lead) {
  const firsts = lead ? [lead] : onTodaysText(rules, joint);
  /** @type {(a: SignedRecord, b: SignedRecord) => boolean} */
  const differ = (a, b) => agreementOf(rules, a, b) === "disagrees";
  return firsts.length === 0 || firsts.some((it) => differ(it, firsts[0]))
    ? []
    : relatedVerdicts(rules, joint).filter((it) => differ(it, firsts[0]));
}

/**
 * @type {(rules: Rules, joint: Joint, lead?: SignedRecord) =>
 *   {verdict: SignedRecord, agreement: string}[]}
 */
export const othersBeside = (rules, joint, lead) => [
  ...onTodaysText(rules, joint).map((verdict) =>
    ({ verdict, agreement: agreementOf(rules, verdict, lead) })),
  ...differing(rules, joint, lead)
    .map((verdict) => ({ verdict, agreement: "differs" })),
]
  .filter(({ verdict }) => !lead || !rules.isSameTeam(verdict, lead))
  .sort((a, b) => byId(originOf(rules, a.verdict), originOf(rules, b.verdict)))
  .sort((a, b) =>
    AGREEMENTS.indexOf(a.agreement) - AGREEMENTS.indexOf(b.agreement));

/**
 * The words in which another desk stands to the rating.
 * @type {(page: import("./page.js").Page, joint: Joint,
 *   other: ReturnType<typeof othersBeside>[number]) => string}
 */
export function agreementWords(page, joint, { verdict, agreement }) {
  const isWording = agreement === "differs" && !isOfJoined(joint, verdict);
  const key = `desk.${agreement}${isWording ? ".wording" : ""}`;
  return page.say(key, { name: page.deskName(verdict) });
}

/**
 * Whether a verdict counts, but belongs under "Related checks".
 * @type {(joint: Joint, verdict: SignedRecord) => boolean}
 */
export function isOfJoined(joint, verdict) {
  const { claims, verdicts, isLent, outdated, wordings } = joint;
  const claim = claims.find(({ id }) => id === subjectOf(verdict));
  return !!claim && verdicts.includes(verdict) &&
    wordings.currentOf(claim) !== wordings.currentOf(claims[0]) &&
    (isLent(verdict) || outdated.has(claim.id) ||
      outdated.has(claims[0].id));
}
