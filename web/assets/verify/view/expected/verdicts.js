// SPDX-License-Identifier: Apache-2.0
//
// The verdicts on a claim's page.
import {
  headlineOf, mustBeShown, otherChecks, publishedVerdicts,
} from "../../headline.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { wasGone } from "../../rules/article.js";
import { subjectOf } from "../../rules/counting.js";
import { memberName, wordOf } from "../../rules/names.js";
import { surveyParts } from "../../rules/parts.js";
import {
  firstKept, hasOnlyMoved, isMinorEdit, movedTo, originOf, publicTimeOf,
} from "../../rules/publication.js";
import { haveSameWords } from "../../rules/same-words.js";
import { basisOf } from "../../rules/standing.js";
import { citations } from "./citations.js";
import { objections } from "./objections.js";
import { staleNotice } from "./origins.js";
import {
  excerpt, join, link, optional, required, signed, siteOf,
} from "./page.js";
import { reasons } from "./reasons.js";
import { histories, witnesses } from "./witnesses.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, List, Page, Part } from "./page.js" */
/** @typedef {(page: Page, verdict: SignedRecord) => Item[]} Lines */

const WORDING_MAX = 240;

/** @type {(page: Page, record: SignedRecord) => string} */
function signerOf({ rules }, record) {
  const author = rules.authorOf(record);
  return signed(author && memberName(rules, author));
}

/** @type {(page: Page, verdict: SignedRecord) => string | false} */
function approvals(page, verdict) {
  const all = page.rules.approvalsOf(verdict);
  const names = join(all.map((each) => signerOf(page, each)), ", ");
  return all.length > 0 && join([
    page.say("verdict.approved", { count: all.length }),
    names && `(${names})`,
  ]);
}

/** @type {(page: Page, origin: SignedRecord) => string | false} */
function drafter(page, origin) {
  const { rules, say } = page;
  const [draft] = page.held(named(origin, RELATION.editOf).slice(0, 1));
  const author = draft?.kind === KIND.verdict &&
    rules.stateOf(draft) === "stands" && rules.isSameTeam(draft, origin) &&
    named(origin, RELATION.supersedes).includes(draft.id) &&
    rules.authorOf(draft);

  if (!author || author.person === rules.authorOf(origin)?.person) return false;
  const name = signerOf(page, draft);
  const role = author.role === "archivist" ? "" : `.${author.role}`;

  return name
    ? say("verdict.drafted-name", { name })
    : say(`verdict.drafted${role}`);
}

/** @type {(page: Page, verdict: SignedRecord) => string} */
function byline(page, verdict) {
  const { rules, say } = page;
  const credited = originOf(rules, verdict);
  const { rating, published } = rules.bodyOf(verdict) ?? {};
  const word = wordOf(rules, verdict)
    ?.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  const name = signerOf(page, credited);
  const role = rules.authorOf(credited)?.role;
  const day = page.day((isMinorEdit(rules, verdict) ? credited : verdict).time);
  return join([
    !!word && word !== rating &&
      say("verdict.means", { word: say(`rated.${rating}`) }),
    published ? page.date(published) : page.day(publicTimeOf(rules, verdict)),
    name
      ? say("verdict.by-name", { name })
      : say(role === "archivist" ? "verdict.by" : `verdict.by.${role}`),
    drafter(page, credited),
    approvals(page, credited),
    published && say("verdict.signed", { date: day }),
  ], " · ");
}

/** @type {Lines} */
function state(page, verdict) {
  const { rules, say } = page;
  /** @type {(key: string, record: SignedRecord) => Item[]} */
  const notice = (key, record) => [
    say(key, { date: page.day(record.time) }),
    signed(rules.bodyOf(record)?.reason),
  ];
  const retraction = rules.retractionOf(verdict);
  const newer = rules.supersederOf(verdict);
  const review = rules.reviewOf(verdict);
  if (retraction) {
    return notice("verdict.retracted", retraction);
  }
  if (newer) {
    return [link(`#${idOf(newer)}`, say("verdict.replaced"))];
  }
  if (review) {
    return notice("verdict.review", review);
  }
  if (basisOf(rules, verdict)?.hasChanged) {
    return [say("verdict.stale")];
  }
  return [!rules.isAccepted(verdict) && say("verdict.outside")];
}

/**
 * The same verdict, signed again for another wording or for an article that is
 * back, is no change.
 * @type {(page: Page, verdict: SignedRecord, older: SignedRecord[]) => boolean}
 */
function changesFinding({ rules }, verdict, older) {
  /** @param {SignedRecord} record */
  function findingOf(record) {
    const { rating, label, headline, rationale } = rules.bodyOf(record) ?? {};
    return JSON.stringify([rating, label, headline, rationale]);
  }
  const ancestors = older.flatMap((each) => named(each, RELATION.supersedes));
  return older.filter(({ id }) => !ancestors.includes(id)).some((each) =>
    (subjectOf(each) === subjectOf(verdict) && !wasGone(rules, each)) ||
    findingOf(each) !== findingOf(verdict));
}

/** @type {Lines} */
function change(page, latest) {
  const { rules, say } = page;
  const verdict = firstKept(rules, latest);
  const { cause, what } = rules.bodyOf(verdict)?.change ?? {};
  const ids = named(verdict, RELATION.supersedes);
  const words = say(`change.${cause ?? "changed"}`);
  const line = `${words} ${page.day(publicTimeOf(rules, verdict))}`;
  if (ids.length === 0) {
    return [];
  }
  if (cause) {
    return [line, signed(what)];
  }
  const older = page.held(ids).filter((each) =>
    each.kind === KIND.verdict && rules.isPublished(each) &&
    !rules.isWaiting(each) &&
    originOf(rules, each) !== originOf(rules, verdict) &&
    page.joint.claims.some(({ id }) => id === subjectOf(each)));
  const shown = older.filter((each) => mustBeShown(rules, each));
  return changesFinding(page, verdict, shown)
    ? [line]
    : [older.length > 0 && optional(line)];
}

/** @type {Lines} */
function origin(page, verdict) {
  const { rules, say } = page;
  const { record, isRepeat } = basisOf(rules, verdict) ?? {};
  const isNamed = record && mustBeShown(rules, record);
  const names = [page.deskName(record), ...(isNamed ? [] : [page.deskName()])];
  const key = isRepeat ? "verdict.repeats" : "verdict.rests";
  const [claim] = page.held(named(verdict, RELATION.on));
  const text = rules.bodyOf(claim)?.text;
  return [
    isRepeat !== undefined && required(names.map((name) => say(key, { name }))),
    text && !haveSameWords(text, rules.bodyOf(page.claim)?.text) && join([
      say("verdict.wording"),
      page.claimLink(claim, excerpt(text, WORDING_MAX)),
    ]),
  ];
}

/** @type {(page: Page, verdict: SignedRecord) => List} */
function endorsements(page, verdict) {
  const { rules, say } = page;
  const counted = rules.approvalsOf(verdict);
  const all = rules.repliesTo(verdict.id, KIND.endorse);
  const parts = all.filter((each) => page.speaks(each)).flatMap((each) => {
    const note = signed(rules.bodyOf(each)?.note);
    const counts = counted.includes(each);
    const name = page.deskName(each);
    const words = say(counts ? "verdict.note" : "verdict.agrees", { name });
    const part = { id: idOf(each), items: [`${words} ${note}`] };
    return counts && !note ? [] : part;
  });
  return { parts };
}

/** @type {Lines} */
function contents(page, verdict) {
  const { url, headline, ...body } = page.rules.bodyOf(verdict) ?? {};
  return [
    verdict !== page.lead && signed(headline),
    ...reasons(page, body),
    url && link(url, page.say("verdict.article", { text: siteOf(url) })),
    ...origin(page, verdict),
    endorsements(page, verdict),
    ...page.more(),
    !page.joint.verdicts.includes(verdict) && citations(page, verdict),
  ];
}

/** @type {(page: Page, verdict: SignedRecord) => boolean} */
const isOnEarlier = ({ joint }, verdict) => joint.claims.some((claim) =>
  claim.id === subjectOf(verdict) && joint.outdated.has(claim.id) &&
  joint.wordings.isOutdated(claim));

/** @type {Lines} */
function belowByline(page, verdict) {
  const { rules, say } = page;
  const { rating, url } = rules.bodyOf(verdict) ?? {};
  const later = movedTo(rules, verdict);
  const texts = rating ? contents(page, verdict) : [say("text.gone")];

  if (later && isMinorEdit(rules, later)) {
    return [link(`#${idOf(later)}`, say("verdict.mended")), ...texts];
  }
  if (later) {
    return [
      link(`#${idOf(later)}`, say("verdict.moved")),
      say("verdict.address", { name: signed(url) }),
      endorsements(page, verdict),
      ...page.more(),
    ];
  }
  return [
    ...state(page, verdict),
    staleNotice(page, verdict),
    isOnEarlier(page, verdict) && say("verdict.earlier"),
    ...(rating ? change(page, verdict) : []),
    ...texts,
    ...objections(page, verdict),
  ];
}

/** @type {(page: Page, verdict: SignedRecord) => Part} */
function partOf(page, verdict) {
  const { rules } = page;
  const rating = rules.bodyOf(verdict)?.rating;
  const isOver = rules.isRetracted(verdict) ||
    (rules.isSuperseded(verdict) && !hasOnlyMoved(rules, verdict));
  const isPast = !page.joint.verdicts.includes(verdict);
  return {
    id: idOf(verdict),
    look: join([isPast && "past", isOver && "struck"]),
    isOptional: !mustBeShown(rules, verdict),
    items: [
      join([page.deskLink(verdict), rating && page.badge(verdict)]),
      byline(page, verdict),
      witnesses(page, verdict),
      histories(page, verdict),
      ...belowByline(page, verdict),
    ],
  };
}

/** @type {(page: Page) => Item[]} */
function heading({ rules, say, joint, claim }) {
  /** @param {SignedRecord[]} verdicts */
  const teamsOf = (verdicts) =>
    new Set(verdicts.map((each) => rules.authorOf(each)?.team)).size;
  const own = joint.verdicts.filter((each) => !basisOf(rules, each)?.isRepeat);
  const count = teamsOf(joint.verdicts);
  const repeats = count - teamsOf(own);
  if (count === 0) {
    const { isRated, isCut } = surveyParts(rules, claim);
    const line = say(isRated ? "claim.in-parts" : "claim.unchecked");
    const lines = isCut ? [line, say("claim.in-parts")] : [line];
    if (headlineOf(rules, joint).reasonsForNone.includes("erased")) {
      lines.push(say("text.gone"));
    }
    return [say("claim.found-none"), required(lines)];
  }
  const checks = say("claim.checks", { count: joint.ratings.length });
  return repeats > 0
    ? [`${checks}, ${say("claim.repeats", { count: repeats })}`]
    : [say("claim.found", { count })];
}

/** @type {(page: Page) => Item[]} */
export const currentVerdicts = (page) => [
  ...heading(page),
  { parts: page.joint.verdicts.map((verdict) => partOf(page, verdict)) },
  ...page.more(page.joint.claims.length),
];

/** @type {(page: Page) => List} */
export const pastVerdicts = (page) => ({
  heading: page.say("claim.past"),
  parts: publishedVerdicts(page.rules, page.joint.claims)
    .filter((verdict) => !page.joint.verdicts.includes(verdict))
    .filter((verdict) => !page.rules.isBlackedOut(verdict))
    .map((verdict) => partOf(page, verdict)),
});

/** @type {(page: Page) => List} */
export function reportedChecks(page) {
  const { rules, say } = page;
  const parts = otherChecks(rules, page.joint.claims).map((source) => {
    const { desk, word, date } = rules.bodyOf(source)?.check ?? {};
    const id = idOf(source);
    const words = signed(say("source.check", { name: desk, text: word }));
    const items = [
      join([link(`#${id}`, words), date && page.date(date)]),
      say("source.unsigned", { name: page.deskName(source) }),
    ];
    return { id, items };
  });
  return { parts };
}
