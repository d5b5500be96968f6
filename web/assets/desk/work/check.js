// SPDX-License-Identifier: Apache-2.0
//
// Sorts a claim's chain into what the screens show.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { hex } from "../core/input.js";
import { isLive, takenOver } from "../core/wordings.js";
import { dropUnsent } from "../page/local.js";
import { applies } from "../show/finding.js";
import { isDiscarded, isNewSource } from "./new-sources.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof loadCheck>>} Check */

/** @param {Json} verdict Also of a desk that doesn't count. */
const isPublic = (verdict) =>
  isLive(verdict) && verdict.is_published &&
  ((verdict.is_current && verdict.joint_part) ||
    (verdict.version?.state === "current" &&
      (!verdict.is_accepted || verdict.version.is_concurrent)));

/** @param {Json[]} items A cited source is listed with its verdict, too. */
const unique = (items) =>
  [...new Map(items.map((item) => [item.record.id, item])).values()];

/** @type {(next: Json, old: Json) => boolean} Of two sources. */
const isVersionOf = (next, old) =>
  named(recordOf(next.record), RELATION.editOf).includes(hex(old.record.id));

/** @param {Json} entry Whether a waiting record is or was scheduled. */
export const isReserved = (entry) =>
  Boolean(entry.schedule ?? entry.was_scheduled_for);

/**
 * Opens a check in its current wording, with what is on the earlier ones.
 * @param {import("../session.js").Session} session
 * @param {string} wording
 * @param {boolean} leavesDrafts For an edit of the published version, while a
 *   scheduled one waits.
 */
export async function loadCheck(
  { desk, overview }, wording, leavesDrafts = false,
) {
  let chain = await desk.chain(wording);
  const wanted = (leavesDrafts && chain.last_published) || chain.current;
  if (wanted !== chain.claim.record.id) chain = await desk.chain(wanted);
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
  const waiting = chain.waiting
    .filter((/** @type {Json} */ it) => !leavesDrafts || !isReserved(it));
  const former = takenOver(chain, isOurs);
  const inherited = former
    .flatMap((evidence) => evidence.sources)
    .filter(({ record }) => !record.state.is_waiting);
  const versions = unique([...own.flatMap((e) => e.sources), ...inherited])
    .filter(isOurs)
    .filter(isLive)
    .filter(({ record }) => !leavesDrafts || !record.state.is_waiting ||
      waiting.some((it) => it.id === record.id));
  const sources = versions
    .filter((old) => !versions.some((next) => isVersionOf(next, old)))
    .filter((it) => !isNewSource(it, versions) || !isDiscarded(it, ours))
    .sort((a, b) => a.record.lsn - b.record.lsn);
  const reached = all.flatMap((e) => [...e.sources, ...e.traced_sources ?? []]);
  for (const trace of reached.flatMap(({ traces = [] }) => traces)) {
    const basis = reached.find(({ record }) => record.id === trace.source);
    // Without its own traces, which may lead in a circle.
    trace.basis = basis && { ...basis, traces: [] };
  }
  for (const { place } of reached) {
    if (place && chain.withheld_files?.includes(place.capture)) {
      place.is_withheld = true;
    }
  }
  for (const source of sources) {
    if (source.doubt?.cause === "quote-gone") {
      source.newerCopy = await desk.record(source.doubt.by);
    }
  }
  // Objections and notes go with a verdict to a new address or a minor edit.
  const byId = new Map(verdicts.map((each) => [each.record.id, each]));
  /** @param {Json} it */
  const earlier = (it) => byId.get(it.moved_from ?? it.minor_edit_of);
  for (const verdict of verdicts.filter(isPublic)) {
    for (let at = earlier(verdict); at;) {
      verdict.challenges = unique([...at.challenges, ...verdict.challenges]);
      verdict.change ??= at.change;
      verdict.change_cause ??= at.change_cause;
      at = earlier(at);
    }
  }
  const published = ours.filter(isPublic);
  /** @type {Json[]} What readers get until the desk's own words are out. */
  const carried =
    former.flatMap((e) => e.verdicts).filter(isOurs).filter(isPublic);
  const shown = [...published, ...carried];
  /** @type {Map<Json, Json>} The claim of each related verdict. */
  const related = new Map();
  for (const part of all) {
    for (const verdict of part.verdicts.filter(isPublic)) {
      const isRival = own.includes(part) && verdict.version?.is_concurrent;
      if (!applies(verdict) && !isRival) related.set(verdict, part.claim);
    }
  }
  for (const { record } of own.map(({ claim }) => claim)) {
    if (record.state.erasure) dropUnsent(record.id);
  }
  return {
    ...{ id, chain, waiting, sources, reached, isOurs },
    ...{ verdicts, ours, published, carried, related },
    /** @type {boolean} Whether readers ever had a verdict of the desk. */
    wasRated: ours.some((v) => v.is_published && !v.record.state.is_waiting),
    /** @type {string} */
    myKey: overview.me.key,
    /** @type {Json[]} The claim in all its wordings. */
    wordings: own.map(({ claim }) => claim),
    drafts: ours.filter((v) => waiting.some((w) => w.id === v.record.id)),
    theirs: verdicts.filter((v) => isPublic(v) && !shown.includes(v)),
    outdated: all.filter((e) => e.is_outdated).flatMap((e) => e.verdicts),
    allSources: unique(all.flatMap((evidence) => evidence.sources)),
  };
}

/** @type {(check: Check) => (verdict: Json) => boolean} */
export const isRatingOf = ({ outdated, related }) => (verdict) =>
  !outdated.includes(verdict) && !related.has(verdict);

/** @type {(check: Check, verdict: Json) => Json[]} */
export const citedBy = ({ allSources }, { cites }) =>
  allSources.filter((each) => isLive(each) && cites.includes(each.record.id));

/** @param {Check} check The wording that readers have, if they have any. */
export const publicId = ({ id, chain }) => chain.last_published ?? id;

/** @type {(check: Check) => Json | undefined} */
export const publicWording = ({ chain, wordings }) =>
  wordings.find(({ record }) => record.id === chain.last_published);

/** @param {Check} check */
export const mayReword = (check) =>
  check.isOurs(check.chain.claim) && isLive(check.chain.claim);

/** @type {(check: Check, verdict: Json) => Json | undefined} */
export const wordingOf = ({ wordings }, { record }) =>
  wordings.find((it) =>
    named(recordOf(record), RELATION.on).includes(hex(it.record.id)));

/**
 * The published sources whose next version waits, each with that version. Cited
 * drafts count as well.
 * @type {(check: Check, cited?: string[]) => [Json, Json][]}
 */
export const editedSources = ({ sources, allSources }, cited = []) =>
  sources.flatMap((next) => allSources
    .filter((old) => old.stance && isVersionOf(next, old))
    .filter((old) => isLive(old) || cited.includes(old.record.id))
    .slice(0, 1)
    .map((old) => /** @type {[Json, Json]} */ ([old, next])));

/** @type {(check: Check, verdict: Json) => Json[]} */
export const replacedBy = ({ ours }, { record }) =>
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

/** @param {Check} check */
export const hasPublishedPart = ({ chain }) => chain.parts
  .some((/** @type {Json} */ { claim }) => !claim.record.state.is_waiting);
