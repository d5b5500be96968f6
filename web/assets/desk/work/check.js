// SPDX-License-Identifier: Apache-2.0
//
// Sorts a claim's chain into what the screens show.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { dropUnsent } from "../page/local.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof loadCheck>>} Check */

/** @param {Json} item Of a chain. */
export const isLive = ({ record: { state } }) =>
  state.stands && !state.retraction && state.body === "held";

/** @param {Json} verdict One on a newer wording takes its place, too. */
const isReplaced = ({ is_superseded, is_current, joint_part }) =>
  is_superseded || (is_current && !joint_part);

/** @param {Json} verdict */
const isPublic = (verdict) =>
  isLive(verdict) &&
  verdict.is_published &&
  !isReplaced(verdict) &&
  !verdict.record.state.is_waiting;

/** @param {Json[]} items A cited source is listed with its verdict, too. */
const unique = (items) =>
  [...new Map(items.map((item) => [item.record.id, item])).values()];

/**
 * Opens a check in its current wording, with what is on the earlier ones.
 * @param {import("../session.js").Session} session
 * @param {string} wording
 */
export async function loadCheck({ desk, overview }, wording) {
  let chain = await desk.chain(wording);
  if (chain.current !== chain.claim.record.id) {
    chain = await desk.chain(chain.current);
  }
  /** @type {string} */
  const id = chain.claim.record.id;
  /** @param {Json} item */
  const isOurs = ({ record }) => record.speaker?.team === overview.team.id;
  /** @type {Json[]} */
  const all = [chain, ...chain.joined];
  const own = all.filter((e) => chain.wordings.includes(e.claim.record.id));
  /** @type {Json[]} */
  const verdicts = all.flatMap((evidence) => evidence.verdicts);
  /** @type {Json[]} */
  const ours = own.flatMap((evidence) => evidence.verdicts).filter(isOurs);
  /** @type {Json[]} */
  const waiting = chain.waiting;
  const sources = unique(own.flatMap((evidence) => evidence.sources))
    .filter(isOurs)
    .filter(isLive)
    .sort((a, b) => a.record.lsn - b.record.lsn);
  const reached = all.flatMap((e) => [...e.sources, ...e.traced_sources ?? []]);
  for (const trace of reached.flatMap(({ traces = [] }) => traces)) {
    const basis = reached.find(({ record }) => record.id === trace.source);
    // Without its own traces, which may lead in a circle.
    trace.basis = basis && { ...basis, traces: [] };
  }
  for (const source of sources) {
    if (source.doubt?.cause === "quote-gone") {
      source.newerCopy = await desk.record(source.doubt.by);
    }
  }
  // Objections go with a verdict to its article's new address.
  const byId = new Map(verdicts.map((each) => [each.record.id, each]));
  for (const verdict of verdicts.filter(isPublic)) {
    for (let at = byId.get(verdict.moved_from); at;) {
      verdict.challenges = unique([...at.challenges, ...verdict.challenges]);
      at = byId.get(at.moved_from);
    }
  }
  const published = ours.filter(isPublic);
  for (const { record } of own.map(({ claim }) => claim)) {
    if (record.state.erasure) dropUnsent(record.id);
  }
  return {
    ...{ id, chain, waiting, sources, ours, published, reached, isOurs },
    /** @type {Json[]} The claim in all its wordings. */
    wordings: own.map(({ claim }) => claim),
    drafts: ours.filter((v) => waiting.some((w) => w.id === v.record.id)),
    theirs: verdicts.filter((v) => isPublic(v) && !published.includes(v)),
    outdated: all.filter((e) => e.is_outdated).flatMap((e) => e.verdicts),
    allSources: unique(all.flatMap((evidence) => evidence.sources)),
  };
}

/** @type {(check: Check, verdict: Json) => Json[]} */
export const citedBy = ({ allSources }, { cites }) =>
  allSources.filter((each) => isLive(each) && cites.includes(each.record.id));

/** @param {Check} check The wording that readers have, if they have any. */
export const publicId = ({ id, chain }) => chain.last_published ?? id;

/** @type {(check: Check, verdict: Json) => Json[]} */
const replacedBy = ({ ours }, { record }) =>
  ours.filter((older) =>
    named(recordOf(record), RELATION.supersedes)
      .includes(recordOf(older.record).id));

/**
 * The colleagues' drafts from which a verdict was edited. A correction also
 * names the drafts of the verdict that it corrects; those are left out.
 * @type {(check: Check, verdict: Json) => Json[]}
 */
export function draftsBehind(check, verdict) {
  const replaced = replacedBy(check, verdict);
  const earlier = replaced
    .filter(({ record }) => !record.state.is_waiting)
    .flatMap((published) => replacedBy(check, published));
  return replaced
    .filter((draft) => !earlier.includes(draft))
    .filter(({ record }) => record.state.is_waiting)
    .filter(({ record }) => record.key !== verdict.record.key);
}
