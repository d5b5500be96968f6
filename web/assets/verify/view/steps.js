// SPDX-License-Identifier: Apache-2.0
//
// Tells a report as the steps that a reader sees.
import { vouches } from "../rules/witnesses.js";
import {
  countedVerdicts, datingWords, element, findingWords, harmless, isolated,
  ratingWord, witnessWords,
} from "./words.js";

/** @import { Entry } from "../entries.js" */
/** @import { Chain } from "../index.js" */
/** @import { Witness } from "../rules/witnesses.js" */
/** @import { Difference } from "./match.js" */
/** @import { Say } from "./words.js" */
/** @typedef {(say: Say, chain: Chain) => (string | Element)[]} Tell */

const LISTED_MAX = 20;
const SIGNS = { passed: "true", open: "", failed: "false", skipped: "" };

/** @type {(say: Say, entry: Entry) => string} */
const deskOf = (say, { team }) => isolated(team?.name ?? say("team.unnamed"));

/** @type {(say: Say, key: string, list: unknown[]) => string[]} */
const ifAny = (say, key, { length: count }) =>
  count > 0 ? [say(key, { count })] : [];

/** @type {Tell} */
function tellAuthority(say, { records }) {
  const ended = records.filter(({ kind }) => /revoke|rotate/.test(kind));
  const fallen = records.filter((each) => each.team && each.state !== "stands");
  return [
    say("did.authority"),
    ...records.filter(({ kind }) => kind === "found").map((team) =>
      element("span", {}, deskOf(say, team), element("code", {}, team.id)),
    ),
    ...ifAny(say, "did.ended", ended),
    ...ifAny(say, "did.fallen", fallen),
  ];
}

/** @type {Tell} */
function tellQuotes(say, { quotes, captures }) {
  /** @type {(list: {state: string}[], wanted: string) => string[]} */
  const tell = (list, wanted) =>
    ifAny(say, `did.${wanted}`, list.filter(({ state }) => state === wanted));
  const counted = quotes.filter(({ counts }) => counts);
  return [
    ...(counted.length === 0 ? [say("did.no-quotes")] : []),
    ...tell(counted, "in-passage"),
    ...tell(counted, "in-page"),
    ...tell(captures, "matches"),
    ...tell(captures, "unchecked"),
  ];
}

/** @type {Tell} */
function tellFinding(say, chain) {
  const counted = countedVerdicts(chain).map((entry) => {
    const origin = chain.records.find(({ id }) => id === entry.verdict?.origin);
    const count = origin?.verdict?.signoffs ?? 0;
    const isOutdated = chain.headline.outdatedVerdicts.includes(entry.id);
    return [
      `${deskOf(say, entry)}: ${isolated(ratingWord(say, entry))}`,
      ...(count > 0 ? [say("did.approved", { count })] : []),
      ...(entry.verdict?.isUnderReview ? [say("did.review")] : []),
      ...(isOutdated ? [say("verdict.earlier")] : []),
    ].join(" · ");
  });
  const verdicts = chain.records.filter(({ verdict, isBlackedOut }) =>
    verdict && verdict.publicSince !== null && !isBlackedOut);
  const hasBlackout = chain.records.some(({ isBlackedOut }) => isBlackedOut);
  const past = verdicts.filter((v) => v.isRetracted || v.verdict?.isSuperseded);
  const rest = verdicts.filter((verdict) => !past.includes(verdict));
  const outside = rest.filter(({ team }) => team?.isCounted === false);
  return [
    element("b", {}, isolated(findingWords(say, chain.headline)[0])),
    ...counted,
    ...(hasBlackout ? [say("change.blacked-out")] : []),
    ...ifAny(say, "did.past", past),
    ...ifAny(say, "did.wordless", rest.filter(({ body }) => !body)),
    ...ifAny(say, "did.uncounted", outside),
  ];
}

/** @type {(say: Say, entry: Entry, witnesses: Witness[]) => string} */
function witnessLine(say, entry, witnesses) {
  const what = entry.verdict
    ? `${deskOf(say, entry)}, ${isolated(ratingWord(say, entry))}`
    : isolated(entry.body?.title ?? entry.body?.url ?? say("did.saved"));
  const words = witnesses.map((each) => witnessWords(say, each, isolated));
  return `${what}: ${words.join(" ")}`;
}

/** @type {Tell} */
function tellWitnesses(say, { witnessed, histories, records }) {
  const entries = new Map(records.map((entry) => [entry.id, entry]));
  const lines = witnessed.flatMap(({ id, witnesses }) => {
    const [entry, sound] = [entries.get(id), witnesses.filter(vouches)];
    return entry?.body && sound[0] ? witnessLine(say, entry, sound) : [];
  });
  const all = witnessed.flatMap(({ witnesses }) => witnesses);
  const vouched = witnessed.filter(({ witnesses }) =>
    witnesses.some((each) => vouches(each) && each.state !== "stamp"));
  const doubts = [
    ...all.filter((each) => !vouches(each))
      .map((each) => witnessWords(say, each, isolated)),
    ...witnessed.filter(({ dating }) => dating === "late")
      .flatMap((each) => datingWords(say, each)),
  ];
  return [
    ...ifAny(say, "did.witnessed", vouched),
    ...lines,
    ...[...new Set(doubts)].slice(0, LISTED_MAX),
    ...(all.some(({ state }) => state === "stamp") ? [say("did.stamps")] : []),
    ...(histories.length > 0 ? [say("did.histories")] : []),
  ];
}

/**
 * Each step with the problems that belong to it, and what it says of a chain.
 * @type {[name: string, codes: string[], tell: Tell][]}
 */
const STEPS = [
  ["read", ["malformed", "truncated", "version", "other-claim", "other-desk"],
    (say, { records }) => ifAny(say, "did.read", records)],
  ["signatures", ["signature", "key", "body"],
    (say, { records }) => ifAny(say, "did.signatures", records)],
  ["authority", ["no-authority", "root-fork", "names-missing"], tellAuthority],
  ["quotes", ["capture-changed", "passage-changed", "quote-absent",
    "quote-unseen", "quote-unchecked", "quote-cut"], tellQuotes],
  ["finding", [], tellFinding],
  ["witnesses", ["receipt", "stamp"], tellWitnesses],
  ["page", ["headline", "words", "link", "state", "unproved", "left-out",
    "record-left-out", "unshown", "passage-unshown", "passage-unproved",
    "older", "erased", "drawn", "recording", "histories", "stale",
    "awaited", "withdrawn-unshown"], () => []],
];

/** @type {(say: Say, problem: Difference) => Element} */
function tellProblem(say, { code, isFailure, record, signed }) {
  const kind = isFailure ? "failure" : "gap";
  const text = element("p", { class: kind }, say(`problem.${code}`));
  if (signed) {
    const words = element("q", { dir: "auto" }, harmless(signed));
    text.append(` ${say("problem.signed")} `, words);
  }
  if (record) {
    text.append(element("code", {}, record));
  }
  return text;
}

/** @param {Difference[]} problems */
export function outcomeOf(problems) {
  if (problems.length === 0) {
    return "passed";
  }
  return problems.some(({ isFailure }) => isFailure) ? "failed" : "open";
}

/** @type {(outcome: keyof typeof SIGNS, text: string) => Element} */
export const badge = (outcome, text) =>
  element("span", { class: `finding ${SIGNS[outcome]}` }, text);

/**
 * @param {Say} say
 * @param {Difference[]} problems
 * @param {Chain} [chain]
 * @param {string[]} [names] The steps to list, if not all.
 */
export function listSteps(say, problems, chain, names) {
  const list = element("ol", {});
  const steps = STEPS.filter(([name]) => !names || names.includes(name));
  let hasStopped = false;
  for (const [name, codes, tell] of steps) {
    const own = problems
      .filter(({ code }) => codes.includes(code))
      .sort((a, b) => Number(b.isFailure) - Number(a.isFailure));
    const outcome = hasStopped ? "skipped" : outcomeOf(own);
    const lines = [
      ...ifAny(say, "problem.more", own.slice(LISTED_MAX)),
      ...(chain && outcome !== "failed" ? tell(say, chain) : []),
    ];
    if (name === "witnesses" && own.length + lines.length === 0) {
      continue;
    }
    list.append(element(
      "li",
      { "data-step": name, "data-outcome": outcome },
      element("h3", {}, say(`step.${name}`), " ",
        badge(outcome, say(`step.${outcome}`))),
      ...own.slice(0, LISTED_MAX).map((problem) => tellProblem(say, problem)),
      ...lines.map((line) => element("p", {}, line)),
    ));
    hasStopped ||= !chain && own.length > 0;
  }
  return list;
}
