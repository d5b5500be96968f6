// SPDX-License-Identifier: Apache-2.0
//
// Sorts a claim's chain into what the screens show.
import { dropUnsent } from "../page/local.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof loadCheck>>} Check */

/** @param {Json} item Of a chain. */
export const isLive = ({ record: { state } }) =>
  state.stands && !state.retraction && state.body === "held";

/** @param {Json} verdict */
const isPublic = (verdict) =>
  isLive(verdict) &&
  verdict.is_published &&
  !verdict.is_superseded &&
  !verdict.record.state.is_waiting;

/**
 * @param {import("../session.js").Session} session
 * @param {string} id
 */
export async function loadCheck({ desk, overview }, id) {
  const chain = await desk.chain(id);
  /** @param {Json} item */
  const isOurs = ({ record }) => record.speaker?.team === overview.team.id;
  /** @type {Json[]} */
  const all = [chain, ...chain.joined];
  /** @type {Json[]} */
  const verdicts = all.flatMap((evidence) => evidence.verdicts);
  /** @type {Json[]} */
  const ours = chain.verdicts.filter(isOurs);
  /** @type {Json[]} */
  const waiting = chain.waiting;
  /** @type {Json[]} */
  const sources = chain.sources.filter(isOurs).filter(isLive);
  const published = ours.filter(isPublic);
  if (chain.claim.record.state.erasure) dropUnsent(id);
  return {
    ...{ id, chain, waiting, sources, ours, published, isOurs },
    drafts: ours.filter((v) => waiting.some((w) => w.id === v.record.id)),
    theirs: verdicts.filter((v) => isPublic(v) && !published.includes(v)),
    /** @type {Json[]} */
    allSources: all.flatMap((evidence) => evidence.sources),
  };
}

/** @type {(check: Check, verdict: Json) => Json[]} */
export const citedBy = ({ allSources }, { cites }) =>
  allSources.filter((each) => isLive(each) && cites.includes(each.record.id));
