// SPDX-License-Identifier: Apache-2.0
//
// Turns the values of a check's form into an edit (core/editing.js).
import { pick } from "../page/form.js";
import { problem } from "../page/words.js";
import { citedBy, hasPublishedPart, publicWording } from "./check.js";
import { newestVerdict } from "./edit-base.js";
import { checkSaid } from "./form-values.js";
import { isNewSource } from "./new-sources.js";
import { roomFor } from "./reasons.js";

/** @import { Edit } from "../core/editing.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */
/** @import { EditBase } from "./edit-base.js" */

const CLAIM_NAMES = ["text", "speaker", "said"];
const VERDICT_NAMES = ["rating", "headline", "rationale", "url", "lang"];

/** @param {Json} values */
const isExplained = ({ cause }) => Boolean(cause) && cause !== "minor";

/**
 * Whether readers have a version that the edit changes.
 * @param {Check} check
 */
export const hasReaders = ({ chain, published, isOurs }) =>
  published.length > 0 || Boolean(isOurs(chain.claim) && chain.last_published);

/** @type {(base: EditBase, values: Json) => Json} */
export const changedWording = (base, values) =>
  pick(values, base.changed(values).filter((it) => CLAIM_NAMES.includes(it)));

/**
 * Whether the claim differs from the wording that was saved, or that readers
 * have.
 * @type {(check: Check, base: EditBase, values: Json) => boolean}
 */
export const isReworded = (check, base, values) =>
  Object.keys(changedWording(base, values)).length > 0 ||
  (publicWording(check) ?? check.chain.claim) !== check.chain.claim;

/**
 * A first verdict changes nothing that readers have. A new speaker goes to the
 * parts, which may be published.
 * @type {(check: Check, base: EditBase, values: Json) => boolean}
 */
export const asksForCause = (check, base, values) =>
  check.wasRated || (hasReaders(check) && isReworded(check, base, values)) ||
  ("speaker" in changedWording(base, values) && hasPublishedPart(check));

/**
 * A verdict that rests on another desk's cites that desk's sources, too.
 * @type {(check: Check, basis?: string) => Json[]}
 */
export const borrowedSources = (check, basis) =>
  check.theirs
    .filter(({ record }) => record.id === basis)
    .flatMap((verdict) => citedBy(check, verdict))
    .filter((source) => !check.isOurs(source));

/** @type {(values: Json) => string[]} */
export const droppedIn = ({ dropped }) => dropped ? dropped.split(" ") : [];

/**
 * A verdict cites all the desk's sources that the member has not dropped. A
 * minor edit leaves out those that readers have had beside the verdict so far,
 * and those that a colleague has added for something else.
 * @type {(check: Check, base: EditBase, values: Json) => string[]}
 */
export function citesOf(check, base, values) {
  const isSlight = check.published.length > 0 && !isExplained(values);
  /** @param {Json} it */
  const isOfEdit = (it) => it.record.state.is_waiting &&
    (it.record.key === check.myKey || !isNewSource(it, check.allSources));
  const own = check.sources.filter((it) => !isSlight || isOfEdit(it));
  const dropped = base.changed(values).includes("basis")
    ? borrowedSources(check, base.values.basis).map(({ record }) => record.id)
    : [];
  /** @type {string[]} */
  const kept = newestVerdict(base.check)?.cites ?? [];

  return [...new Set([
    ...kept.filter((id) => !dropped.includes(id)),
    ...[...own, ...isSlight ? [] : borrowedSources(check, values.basis)]
      .map(({ record }) => record.id),
  ])].filter((id) => !droppedIn(values).includes(id));
}

/** @type {(check: Check, base: EditBase, values: Json) => Edit["verdict"]} */
function verdictOf(check, base, values) {
  const changed = base.changed(values);
  const names = VERDICT_NAMES
    .filter((name) => !newestVerdict(base.check) || changed.includes(name));
  const { label } = [...check.drafts, ...check.published]
    .find(({ rating }) => rating === values.rating) ?? {};
  const basis = newestVerdict(base.check)?.rests_on;

  if (basis?.is_stale && !changed.includes("basis") && isExplained(values)) {
    throw problem("old-basis", "basis");
  }
  if (roomFor(values.rationale) < 0) {
    throw problem("reasons-too-long", "rationale");
  }
  return {
    ...pick(values, names),
    ...(names.includes("rating") && label && { label }),
    ...(names.includes("rationale") && { format: "commonmark" }),
    ...(changed.includes("basis") && { restsOn: values.basis }),
    cites: citesOf(check, base, values),
  };
}

/**
 * The edit without its verdict.
 * @type {(check: Check, base: EditBase, values: Json) => Edit}
 */
export function claimEditOf(check, base, values) {
  const [conflict] = base.conflicts();
  const hasCause = asksForCause(check, base, values);
  const isTold = hasCause && isExplained(values);

  if (conflict) throw problem("conflict", conflict);
  if (values.text === "") throw problem("empty", "text");
  if (isTold && !values.what) throw problem("empty", "what");
  checkSaid(values);
  return {
    claim: base.check.id,
    wording: changedWording(base, values),
    cause: (hasCause && values.cause) || undefined,
    what: isTold ? values.what : undefined,
  };
}

/** @type {(check: Check, base: EditBase, values: Json) => Edit} */
export const editOf = (check, base, values) => ({
  ...claimEditOf(check, base, values),
  from: newestVerdict(base.check)?.record.id,
  verdict: verdictOf(check, base, values),
  resends: true,
});
