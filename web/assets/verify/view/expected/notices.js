// SPDX-License-Identifier: Apache-2.0
//
// What a page says about the claim's own record, as web/pages/claim_notices.c.
import { byId } from "../../collections.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { joinedClaims, successorsOf } from "../../rules/joining.js";
import {
  isSameButForBlackouts, originalOf, publicTimeOf, unmended, wasPublic,
} from "../../rules/publication.js";
import { marked, tidy } from "../shown.js";
import { NOTICES_MAX, notesAtTop, retractedVerdict } from "./changes.js";
import { join, link, optional, required, signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Page } from "./page.js" */

const DAY_S = 86_400;
const DAYS_MAX = 20_000;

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
 * The notes of the links by which a desk has put some wordings in the place of
 * others, or with the relation replaces others in their place.
 * @type {(page: Page, wordings: SignedRecord[], relation: number) => string[]}
 */
function rewordingNotes(page, wordings, relation) {
  const { rules } = page;
  const told = notesAtTop(page);
  return wordings
    .flatMap((wording) => rules.naming(wording.id, KIND.link).filter((each) =>
      named(each, relation).includes(wording.id) &&
      named(each, RELATION.replaces).length > 0 && page.speaks(each) &&
      rules.isSameTeam(each, wording)))
    .sort((a, b) =>
      b.time - a.time || Number(b.seq) - Number(a.seq) || byId(a, b))
    .flatMap((each) => rules.bodyOf(each)?.note || [])
    .slice(0, NOTICES_MAX)
    .filter((note, at, all) => note !== all[at - 1] && !told.includes(note))
    .map((note) => signed(note));
}

/** @param {Page} page */
const replacementNotes = (page) =>
  rewordingNotes(page, [page.claim], RELATION.replaces);

/** @type {(page: Page, key: string, record: SignedRecord) => Item} */
function withdrawal(page, key, record) {
  const { rules, say } = page;
  const retraction = rules.retractionOf(record);
  const name = page.deskName(record);
  return retraction && !rules.isBlackedOut(record) && join([
    say(key, { name, date: page.day(retraction.time) }),
    signed(rules.bodyOf(retraction)?.reason),
  ]);
}

/**
 * Another desk has reworded what this one has rated.
 * @type {(page: Page, current: SignedRecord) => Item[]}
 */
function correction(page, current) {
  const { rules, claim } = page;
  const { text, speaker, said } = rules.bodyOf(current) ?? {};
  const before = rules.bodyOf(claim)?.speaker;
  if ((!before || before === speaker) && isSameButForBlackouts(
    rules, unmended(rules, current), unmended(rules, claim))) {
    return [];
  }
  return [
    page.say("claim.corrected-by", { name: page.deskName(page.claim) }),
    signed(text),
    join([
      speaker && `${page.say("claim.said-by")} ${signed(speaker)}`,
      said && page.date(said),
    ]),
    ...replacementNotes(page),
  ];
}

/** @type {(page: Page) => Item[]} */
function laterWording(page) {
  const { rules, say, claim } = page;
  const current = successorsOf(joinedClaims(rules, claim), claim).at(-1);
  if (current && page.joint.wordings.shownOf(claim) === claim) {
    return rules.isWithdrawn(current)
      ? [!rules.isWithdrawn(claim) &&
        withdrawal(page, "claim.withdrawn-newer", current)]
      : correction(page, current);
  }
  if (current) {
    const next = page.claimLink(current, say("claim.new-wording"));
    return [`${say("claim.replaced")} ${next}`, ...replacementNotes(page)];
  }
  return [];
}

/** @type {(page: Page) => Item[]} */
function earlierWording(page) {
  const { rules, say, claim } = page;
  const joined = joinedClaims(rules, claim);
  /** @param {SignedRecord} wording */
  const currentOf = (wording) => successorsOf(joined, wording).at(-1);
  const first = !currentOf(claim) &&
    [...rules.proof.records.values()].find((each) =>
      currentOf(each) === claim && !rules.isWaiting(each) &&
      !page.joint.setAside.has(each) && rules.isSameTeam(each, claim));
  const wordings = page.joint.claims.filter((each) =>
    (each === claim || (currentOf(each) === claim &&
      (rules.bodyOf(each) || rules.isBlackedOut(each)))) &&
    !page.joint.setAside.has(each));
  const reworded = unmended(rules, claim);
  const day = page.day(publicTimeOf(rules, reworded));
  return first && !isSameButForBlackouts(rules, first, reworded)
    ? [
      `${say("change.reworded")}, ${day}. ` +
        link("#history", say("claim.first-wording")),
      ...rewordingNotes(page, wordings, RELATION.on),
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

/**
 * Whether a line says that a desk's change has not arrived, or can't, as in
 * web/pages/other_desks.c. Only the room knows the day and the desk's site.
 * @type {(page: Page, record: SignedRecord, shown: string) => boolean}
 */
function tellsOfDesk(page, record, shown) {
  const { rules, say } = page;
  const name = page.deskName(record);
  const [address] = /https?:[^\s\uFDD1]+\/claim\/claim1\w+\//.exec(shown) ?? [];
  const end =
    address && marked(`link ${address}`, say("awaited.link", { name }));
  /** @type {(key: string, date: string) => string} */
  const lineOf = (key, date) => tidy(join([say(key, { name, date }), end]));
  const since =
    Math.min(...[...rules.proof.records.values()].map((it) => it.time));

  return ["awaited.text", "awaited.cut-off"].some((key) => {
    const fits =
      lineOf(key, "\0").split("\0").every((it) => shown.includes(it));
    for (let time = Date.now() / 1000 + DAY_S, step = 0;
      fits && time > since - DAY_S && step < DAYS_MAX; time -= DAY_S, step++) {
      if (shown === lineOf(key, page.day(Math.floor(time)))) return true;
    }
    return false;
  });
}

/**
 * At most one line for each other desk. A proof can't confirm it.
 * @type {(page: Page) => Item[]}
 */
function otherDesks(page) {
  const { rules } = page;
  const records = [...new Map([...rules.proof.records.values()]
    .filter((each) => !rules.isDesks(each))
    .map((each) => [rules.authorOf(each)?.team, each])).values()];
  /** @param {string} shown */
  const line = (shown) =>
    records.some((each) => tellsOfDesk(page, each, shown));
  return records.map(() =>
    ({ options: [{ lines: [line], gap: "awaited" }, { lines: [] }] }));
}

/** @type {(page: Page) => Item[]} */
export function stateNotices(page) {
  const { rules, say, claim } = page;
  const retracted = retractedVerdict(page);
  return [
    fileNotice(page),
    withdrawal(page, "claim.withdrawn", claim),
    retracted && withdrawal(page, "claim.retracted", retracted),
    rules.stateOf(claim) !== "stands" && say("claim.invalid"),
    ...laterWording(page),
    // The proof has no wording of a team that the room doesn't show.
    !rules.isAccepted(claim) && optional([say("claim.corrected-elsewhere")]),
    takedown(page),
    ...otherDesks(page),
  ];
}

/** @type {(page: Page) => Item[]} */
export const editNotices = (page) => [...earlierWording(page), blackout(page)];
