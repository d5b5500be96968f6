// SPDX-License-Identifier: Apache-2.0
//
// All that a claim's page must show, from its first line to its last.
import { toUtf8 } from "../../bytes.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { joinedClaims, successorsOf } from "../../rules/joining.js";
import { partsOf, surveyParts } from "../../rules/parts.js";
import {
  isSameButForBlackouts, originalOf, publicTimeOf, unmended, wasPublic,
} from "../../rules/publication.js";
import { jointOf } from "../../rules/standing.js";
import { marked, tidy } from "../shown.js";
import { partnersFinding } from "./basis.js";
import { changeOf, changesAtTop } from "./changes.js";
import { othersBeside, outsideCount, possibleLeads } from "./lead.js";
import { objections } from "./objections.js";
import { join, link, optional, required, signed } from "./page.js";
import { places } from "./places.js";
import { sources } from "./sources.js";
import { currentVerdicts, pastVerdicts, reportedChecks } from "./verdicts.js";
import { isUnsettled } from "./versions.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Page } from "./page.js" */

const OTHERS_MAX = 3;

/** @type {(page: Page) => Item} */
function fileNotice(page) {
  const { say, setting, claim } = page;
  const rest = join([
    setting.root && page.claimLink(claim, say("claim.today")),
    link("#check", say("check")),
  ], " · ");
  return setting.isFile && required((shown) => {
    const [text] = /\d{4}-\d\d-\d\d \d\d:\d\d UTC/.exec(shown) ?? [];
    const start = `${say("file.as-of", { text })} ${say("file.since")}`;
    return shown === tidy(`${start} ${rest}`);
  });
}

/**
 * The notes of the links by which a desk corrected the claim, or to the claim.
 * @type {(page: Page, isReplaced: boolean, claim?: SignedRecord) => string[]}
 */
function rewordingNotes(page, isReplaced, claim = page.claim) {
  const { rules, lead } = page;
  const told = lead && !page.isFlat && changeOf(page, lead)?.note;
  return rules.naming(claim.id, KIND.link).flatMap((each) => {
    const [old] = page.held(named(each, RELATION.replaces));
    const [better] = page.held(named(each, RELATION.on));
    const [own, other] = isReplaced ? [old, better] : [better, old];
    const rewords = own === claim && other && !rules.isWaiting(other) &&
      page.speaks(each) && rules.isSameTeam(each, old);
    const note = rules.bodyOf(each)?.note;
    return rewords && note !== told ? signed(note) : [];
  });
}

/** @type {(page: Page, key: string, claim: SignedRecord) => Item} */
function withdrawal(page, key, claim) {
  const { rules, say } = page;
  const retraction = rules.retractionOf(claim);
  const name = page.deskName(claim);
  return retraction && !rules.isBlackedOut(claim) && join([
    say(key, { name, date: page.day(retraction.time) }),
    signed(rules.bodyOf(retraction)?.reason),
  ]);
}

/**
 * Another desk has reworded what this one has rated.
 * @type {(page: Page, current: SignedRecord) => Item[]}
 */
function correction(page, current) {
  const { text, speaker, said } = page.rules.bodyOf(current) ?? {};
  return [
    page.say("claim.corrected-by", { name: page.deskName(page.claim) }),
    signed(text),
    join([
      speaker && `${page.say("claim.said-by")} ${signed(speaker)}`,
      said && page.date(said),
    ]),
    ...rewordingNotes(page, true),
  ];
}

/** @type {(page: Page) => Item[]} */
function rewording(page) {
  const { rules, say, claim } = page;
  const joined = joinedClaims(rules, claim);
  /** @param {SignedRecord} wording */
  const currentOf = (wording) => successorsOf(joined, wording).at(-1);
  const current = currentOf(claim);
  if (current && page.joint.wordings.shownOf(claim) === claim) {
    return rules.isWithdrawn(current)
      ? [!rules.isWithdrawn(claim) &&
        withdrawal(page, "claim.withdrawn-newer", current)]
      : correction(page, current);
  }
  if (current) {
    const next = page.claimLink(current, say("claim.new-wording"));
    return [`${say("claim.replaced")} ${next}`, ...rewordingNotes(page, true)];
  }
  const first = [...rules.proof.records.values()].find((each) =>
    currentOf(each) === claim && !rules.isWaiting(each) &&
    !page.joint.setAside.has(each) && rules.isSameTeam(each, claim));
  const reworded = unmended(rules, claim);
  const day = page.day(publicTimeOf(rules, reworded));
  return first && !isSameButForBlackouts(rules, first, reworded)
    ? [
      `${say("change.reworded")}, ${day}. ` +
        link("#related", say("claim.first-wording")),
      ...rewordingNotes(page, false, reworded),
    ]
    : [];
}

/**
 * The last black-out. A copy's must be told; the room may not show the record
 * of a later one.
 * @type {(page: Page) => Item}
 */
function blackout(page) {
  const { rules, say, joint } = page;
  /** @param {SignedRecord} original */
  const timeOf = (original) => rules.retractionOf(original)?.time ?? 0;
  const copied = [...joint.claims, ...joint.verdicts]
    .flatMap((each) => originalOf(rules, each) ?? []);
  const since = Math.max(0, ...copied.map(timeOf));
  const lines = [...rules.proof.records.values()]
    .flatMap((each) => [
      originalOf(rules, each) ?? [],
      rules.isBlackedOut(each) && wasPublic(rules, each) ? each : [],
    ].flat())
    .filter((each) => timeOf(each) >= since)
    .map((each) => say("claim.blacked-out",
      { name: page.deskName(each), date: page.day(timeOf(each)) }));
  if (lines.length === 0) {
    return false;
  }
  return copied.length > 0 ? required(lines) : optional(lines);
}

/**
 * Why the claim's words are missing. Only a signed takedown may name a desk.
 * @type {(page: Page) => Item}
 */
function takedown(page) {
  const { rules, say, claim } = page;
  const lines = rules.repliesTo(claim.id, KIND.takedown)
    .filter((each) => rules.authorOf(each)?.role === "editor")
    .filter((each) => !rules.isRetracted(each))
    .map((each) => say("down.text",
      { name: page.deskName(each), date: page.day(each.time) }));
  return !claim.body && optional([...lines, say("down.title")]);
}

/** @type {(page: Page) => Item[]} */
function notices(page) {
  const { rules, say, claim } = page;
  return [
    fileNotice(page),
    withdrawal(page, "claim.withdrawn", claim),
    rules.stateOf(claim) !== "stands" && say("claim.invalid"),
    ...rewording(page),
    // The proof has no wording of a team that the room doesn't show.
    !rules.isAccepted(claim) && optional([say("claim.corrected-elsewhere")]),
    blackout(page),
    takedown(page),
  ];
}

/** @param {string} text */
const asQuery = (text) =>
  [...toUtf8(text)].map((byte) => {
    const letter = String.fromCharCode(byte);
    const hex = byte.toString(16).toUpperCase().padStart(2, "0");
    return /[a-zA-Z0-9.-]/.test(letter) ? letter : `%${hex}`;
  }).join("");

/** @type {(page: Page, lead: SignedRecord) => Item[]} */
function leadLines(page, lead) {
  const { rules, say } = page;
  const review = rules.reviewOf(lead);
  return [
    review && say("verdict.review", { date: page.day(review.time) }),
    signed(rules.bodyOf(lead)?.headline),
    say("desk.leads", { name: page.deskName(lead) }),
  ];
}

/** @param {Page} page Such a page has only some of the verdicts. */
const isPaged = ({ joint, rules, listMax }) =>
  joint.claims.flatMap(({ id }) => rules.repliesTo(id, KIND.verdict)).length >
    listMax;

/** @type {(page: Page) => Item} */
function outsideLine(page) {
  const { rules, joint, say } = page;
  const count = outsideCount(rules, joint, page.setting.desk);
  const lines = othersBeside(rules, joint).map(({ verdict }) =>
    say("desk.another", { name: page.deskName(verdict) }));
  if (isPaged(page)) return optional([...lines, say("desk.others")]);
  if (count === 0) return false;
  return count === 1 ? lines[0] : say("desk.others");
}

/** @type {(page: Page) => Item[]} */
function otherDesks(page) {
  const { rules, say, joint } = page;
  const beside = othersBeside(rules, joint, page.lead)
    .filter(({ verdict }) => page.lead || !isUnsettled(page, verdict));
  const others = beside.map((other) => {
    const { verdict, agreement } = other;
    const words = say(`desk.${agreement}`, { name: page.deskName(verdict) });
    const line = `${link(`#${idOf(verdict)}`, words)} ${page.badge(verdict)}`;
    const headline = !page.lead && signed(rules.bodyOf(verdict)?.headline);
    const why = headline ? [`${say("desk.why")} ${headline}`] : [];
    return { lines: [line, ...why] };
  });
  const more = say("desk.more");
  // A page with only some of the verdicts names the first among those.
  if (isPaged(page)) {
    const any = { options: [...others, { lines: [] }] };
    return [...Array(OTHERS_MAX).fill(any), optional(more)];
  }
  return [
    ...others.slice(0, OTHERS_MAX).flatMap(({ lines }) => lines),
    others.length > OTHERS_MAX && more,
  ];
}

/** @type {(page: Page) => Item[]} */
function header(page) {
  const { say } = page;
  const { text, speaker, said, topics = [], places: where = [] } =
    page.rules.bodyOf(page.claim) ?? {};
  /** @param {string} topic */
  const search = (topic) =>
    page.roomLink(`search/?topic=${asQuery(topic)}`, signed(topic));
  const words = signed(text ?? say("text.gone"));
  const headlines = page.findings.map((finding) => `${finding} ${words}`);
  return [
    required([search, signed].map((write) =>
      join([say("card.title"), ...topics.map(write)]))),
    ...changesAtTop(page),
    ...(page.lead ? leadLines(page, page.lead) : [outsideLine(page)]),
    { ...required(headlines), code: "headline" },
    join([
      speaker && `${say("claim.said-by")} ${signed(speaker)}`,
      said && page.date(said),
      where.length > 0 && link("#said", say("claim.where")),
      link("#check", say("check.short")),
    ]),
    ...otherDesks(page),
    partnersFinding(page),
  ];
}

/** @type {(page: Page, part: SignedRecord) => string[]} */
function partHeadlines(page, part) {
  const { rules, say, setting } = page;
  const joint = jointOf(rules, part);
  const words = signed(rules.bodyOf(part)?.text);
  const led = possibleLeads(rules, joint, setting.desk).map((lead) => {
    const [first] = othersBeside(rules, joint, lead);
    const dissent = first?.agreement === "disagrees" &&
      say("desk.disagrees", { name: page.deskName(first.verdict) });
    return join([page.badge(lead), words, dissent]);
  });
  return [...led, ...page.findingsOf(joint).map((it) => `${it} ${words}`)];
}

/** @type {(page: Page) => Item} */
function claimParts(page) {
  const { rules, claim } = page;
  const { isCut } = surveyParts(rules, claim);
  const parts = partsOf(rules, claim).map((part) => {
    const lines =
      partHeadlines(page, part).map((line) => page.claimLink(part, line));
    return { id: idOf(part), isOptional: isCut, items: [required(lines)] };
  });
  return { heading: page.say("claim.parts"), parts };
}

/** @type {(page: Page) => Item[]} */
export function expectedOn(page) {
  const outside = page.setting.isFile
    ? ["related", "aside", "check"]
    : ["related", "check", "aside"];
  return [
    ...notices(page),
    ...header(page),
    ...sources(page),
    ...currentVerdicts(page),
    reportedChecks(page),
    claimParts(page),
    ...objections(page, page.claim, page.say("claim.objections")),
    ...places(page),
    ...pastVerdicts(page),
    ...outside.map((name) => optional(marked(`outside ${name}`))),
  ];
}
