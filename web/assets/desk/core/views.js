// SPDX-License-Identifier: Apache-2.0
//
// What members read. Every record passes evidence.js on its way to a screen.
import { formatId } from "../../verify/id.js";
import { expect, need } from "./error.js";
import { checkChain, checkEntry, checkPart } from "./evidence.js";
import { noteShown } from "./hours.js";
import { hex } from "./input.js";
import { openRequest } from "./joining.js";
import { now } from "./seal.js";
import { ownParts, takenOver, wordingsOf } from "./wordings.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */

const LOG_PAGE = 50;
const WORK_PAGE = 50;

/** @param {string} text */
function parseNote(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** @type {(entries: Json[]) => Json[]} */
const notesIn = (entries) =>
  entries
    .map(checkEntry)
    .sort((a, b) => a.lsn - b.lsn)
    .map(({ id, about, body, time, key, speaker }) => {
      const { type, value } = parseNote(body.text);
      const { member_name: name, team } = speaker;
      return { id, type, on: about[0].id, value, time, name, key, team };
    })
    .filter(({ type, value }) => type && !((value?.until ?? NaN) < now()));

/** @param {Json} entry Of what waits. */
function openSentBack(entry) {
  const [note] = notesIn(entry.sent_back ? [entry.sent_back] : []);
  entry.sent_back = note ?? null;
}

/** @type {(entry: Json) => Json} */
const claimIn = (entry) => ({
  ...checkEntry(entry),
  verdicts: entry.verdicts.map(checkEntry),
  notes: notesIn(entry.notes),
});

/** @param {Json} part Of a claim. */
function openWaiting(part) {
  part.waiting.map(checkEntry).forEach(openSentBack);
  return part;
}

/** @type {(entry: Json) => Json} */
const claimWithParts = ({ parts = [], ...entry }) =>
  ({ ...claimIn(entry), parts: parts.map(claimIn).map(openWaiting) });

/** @param {Json} entry Of a similar claim. */
const hitIn = (entry) =>
  ({ ...claimIn(entry), original: entry.original && claimIn(entry.original) });

/** @type {(member: Member, how?: {wholeImports?: boolean}) => Promise<Json>} */
export async function overview(member, { wholeImports } = {}) {
  const { call, me } = member;
  const all = await call("overview", { whole_imports: wholeImports });
  /** @type {Record<string, Json[]>} */
  const { nodes, waiting, objections, requests, claims, reports } = all;
  expect(all.team.id === me.team);
  [...nodes, ...waiting, ...objections, ...all.bylines].forEach(checkEntry);
  waiting.forEach(({ wording }) => wording && checkEntry(wording));
  waiting.forEach(openSentBack);
  reports.forEach(({ claim }) => claim && checkEntry(claim));
  member.holds = all.holds !== false;
  member.holdsUnfinished = member.holds || all.holds_unfinished;
  return {
    ...all,
    me: { ...me, name: all.name },
    claims: claims.map(claimWithParts),
    others: claims
      .flatMap((claim) => claim.verdicts)
      .filter((verdict) => verdict.speaker.team !== me.team)
      .filter((one, i, list) => list.findIndex((v) => v.id === one.id) === i),
    notes: notesIn(all.notes),
    requests: requests.flatMap((one) => openRequest(one, all.team) ?? []),
  };
}

/**
 * The draft sources on wordings that a chain lacks. They are published with the
 * newest wording, so members have to see them there.
 * @type {(call: Member["call"], wordings: string[]) => Promise<Json[]>}
 */
async function draftSourcesOn(call, wordings) {
  const sources = [];

  for (const id of wordings) {
    const part = await call("chain", { id: formatId("claim", id) });

    checkChain(part);
    expect(hex(part.claim.record.id) === id);
    sources.push(...part.sources);
  }
  return sources.filter(({ record }) => record.state.is_waiting);
}

/** @type {(member: Member, id: string) => Promise<Json>} */
export async function chain({ call, me, seen, hours }, id) {
  const answer = await call("chain", { id });
  expect(hex(answer.claim.record.id) === hex(id));
  const own = ownParts(answer);
  const shown = [answer, ...answer.joined].flatMap((part) => {
    const ids = checkChain(part);
    return own.includes(part) ? ids : [];
  });
  /** @param {Json} item */
  const isOurs = ({ record }) => record.speaker?.team === me.team;
  // The desk's next verdict replaces these.
  shown.push(...takenOver(answer, isOurs).flatMap(({ verdicts }) => verdicts)
    .filter(isOurs).map(({ record }) => hex(record.id)));
  answer.parts.map(openWaiting).forEach(checkPart);
  answer.wordings = own.map(({ claim }) => claim.record.id);
  // The wordings of a desk that this one doesn't count are not joined.
  const linked = wordingsOf(hex(id), answer.rewordings);
  const joined = answer.wordings.map(hex);
  const unjoined = [...linked].filter((it) => !joined.includes(it));
  for (const source of (await draftSourcesOn(call, unjoined)).filter(isOurs)) {
    answer.sources.push(source);
    shown.push(hex(source.record.id));
  }
  for (const entry of answer.waiting) {
    expect(checkEntry(entry).claim && linked.has(hex(entry.claim.id)));
    // An answer is read in this list; the chain has only the newest.
    if (entry.kind === "carry") seen.add(hex(entry.id));
  }
  answer.waiting.forEach(openSentBack);
  for (const { claim } of answer.reports) if (claim) checkEntry(claim);
  for (const { kind, about, subject } of answer.takedowns.map(checkEntry)) {
    expect(kind === "takedown");
    expect(hex(about[0].id) === hex(checkEntry(subject).id));
  }
  answer.notes = notesIn(answer.notes);
  shown.forEach((each) => seen.add(each));
  noteShown(hours, linked, answer.waiting);
  for (const [rating, word] of [
    ...Object.entries(answer.words ?? {}),
    ...own.flatMap(({ verdicts }) => verdicts).map((v) => [v.rating, v.word]),
  ]) seen.add(`${rating}: ${word}`);
  for (const link of answer.rewordings) seen.add(hex(link.id));
  return answer;
}

/** @type {(member: Member, id: string) => Promise<Json[]>} */
export const versions = async ({ call }, id) =>
  notesIn((await call("versions", { id })).drafts);

/** @type {(member: Member, id: string) => Promise<Json[]>} */
export const notes = async ({ call }, id) =>
  notesIn((await call("notes", { id })).notes);

/** @type {(member: Member, id: string) => Promise<Json[]>} */
export const checksWith = async ({ call }, id) =>
  (await call("checks-with", { id })).claims.map(claimIn);

// A long chat doesn't fit into one call. A piece ends with a line if it can.
const PIECE = /[^]{1,100000}(?:\n|$)|[^]{1,100000}/gu;

/** @type {(member: Member, id: string, text: string) => Promise<string[]>} */
export async function blackedOutIn({ call }, id, text) {
  const found = new Set();
  for (const [piece] of text.replaceAll("\0", " ").matchAll(PIECE)) {
    const answer = await call("blacked-out-in", { id, text: piece });
    if (!answer.has_any) break;
    for (const words of answer.words) found.add(words);
  }
  return [...found];
}

/** @type {(member: Member, id: string) => Promise<Json>} */
export async function pictured({ call }, id) {
  const { claims, by_text: alike, words } = await call("pictured", { id });
  return { claims: claims.map(claimIn), by_text: alike.map(hitIn), words };
}

/**
 * @type {(member: Member, text: string) =>
 *   Promise<{claims: Json[], meaning: string}>}
 */
export async function compare({ call }, text) {
  const { claims, meaning } = await call("similar", { text });
  return { claims: claims.map(hitIn), meaning };
}

/** @type {(member: Member, text: string) => Promise<Json[]>} */
export async function similar(member, text) {
  const { call } = member;
  if (/^capture1\w{58}$/.test(text)) {
    return (await call("pictured", { id: text })).claims.map(claimIn);
  }
  return text.trim() ? (await compare(member, text)).claims : [];
}

/**
 * A page of the desk's checks. A rare state may take the node several calls.
 * @typedef {{state?: string, keys?: string[], topic?: string, since?: number,
 *   until?: number, after?: string}} Filter
 * @type {(member: Member, filter?: Filter) =>
 *   Promise<{claims: Json[], next: string | null, is_behind: boolean,
 *   damaged_count: number}>}
 */
export async function work({ call }, filter = {}) {
  let page = await call("work", filter);
  const claims = [...page.claims];
  while (page.next && claims.length < WORK_PAGE) {
    page = await call("work", { ...filter, after: page.next });
    claims.push(...page.claims);
  }
  return { ...page, claims: claims.map(claimIn) };
}

/** @type {(member: Member) => Promise<{ours: Json, theirs: Json}[]>} */
export const matches = async ({ call }) =>
  (await call("matches")).pairs.map((/** @type {Json} */ pair) => ({
    ours: claimIn(pair.ours),
    theirs: claimIn(pair.theirs),
  }));

/** @type {(member: Member, id: string) => Promise<Json[]>} */
export async function signedBy({ call }, id) {
  /** @type {{heads: Json[]}} */
  const { heads } = await call("end", { id });
  const to = Math.max(1, ...heads.map(({ seq }) => seq));
  const from = Math.max(1, to - LOG_PAGE + 1);
  const { records } = await call("log", { id, from, to });
  return records.map(checkEntry).reverse();
}

/**
 * @param {Member} member
 * @param {string} text
 */
export async function readRequest(member, text) {
  const request = openRequest(text, (await overview(member)).team);
  need(request, "invalid", "This is not a whole request to join your desk.");
  return request;
}

/** @type {(member: Member) => Promise<Json[]>} */
export const stale = async ({ call }) =>
  (await call("stale")).verdicts.map(checkEntry);
