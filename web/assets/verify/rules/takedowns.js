// SPDX-License-Identifier: Apache-2.0
//
// What a team's takedown covers of its own records (records.md, 14.5 and 15.2).
import { KIND, RELATION } from "../kinds.js";
import { named } from "../payload.js";
import { subjectOf } from "./counting.js";
import { edgesOf } from "./joining.js";
import { wasPublic } from "./publication.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */

const WORDINGS_MAX = 256;
const EDITS_MAX = 256;

/** @type {(rules: Rules, decision: SignedRecord) => boolean} */
export const isInForce = (rules, decision) =>
  rules.isUpheld(decision) && rules.authorOf(decision)?.role === "editor";

/**
 * The links of a claim that have been public, by the team of both claims.
 * @param {Rules} rules
 * @param {string} id
 * @param {number} relation
 */
function ownEdges(rules, id, relation) {
  const claim = rules.proof.records.get(id);
  return edgesOf(rules, id, [relation]).filter(({ link, other }) =>
    claim?.kind === KIND.claim && wasPublic(rules, link) &&
    rules.isSameTeam(link, claim) && rules.isSameTeam(link, other));
}

/**
 * A record and, for a claim, the wordings that are taken down with it.
 * @type {(rules: Rules, first?: string) => Set<string>}
 */
export function wordingsOf(rules, first) {
  const ids = new Set(first ? [first] : []);
  for (const id of ids) {
    const apart = new Set(ownEdges(rules, id, RELATION.apart)
      .filter(({ link }) => isInForce(rules, link)).map(({ other }) => other));
    for (const { other } of ownEdges(rules, id, RELATION.replaces)) {
      if (ids.size < WORDINGS_MAX && !apart.has(other)) {
        ids.add(other.id);
      }
    }
  }
  return ids;
}

/**
 * The versions of which a record is an edit or a blacked-out copy.
 * @type {(rules: Rules, record: SignedRecord) => SignedRecord[]}
 */
function followedBy(rules, record) {
  const { editedFrom, editOf, minorEditOf, supersedes } = RELATION;
  const mended = named(record, minorEditOf)
    .filter((id) => named(record, supersedes).includes(id));
  const edited = record.kind === KIND.source ? named(record, editOf) : mended;

  return record.kind !== KIND.source && record.kind !== KIND.verdict
    ? []
    : [...named(record, editedFrom), ...edited]
      .flatMap((id) => rules.proof.records.get(id) ?? [])
      .filter((it) => it.kind === record.kind && rules.isSameTeam(it, record));
}

/**
 * A record and its earlier versions, each with the edits that lead to it.
 * @type {(rules: Rules, record: SignedRecord) => Map<string, string[]>}
 */
function versionsOf(rules, record) {
  /** @type {Map<string, string[]>} */
  const paths = new Map([[record.id, []]]);
  // The map grows while it is read.
  for (const [id, path] of paths) {
    const version = rules.proof.records.get(id) ?? record;
    for (const earlier of followedBy(rules, version)) {
      if (paths.size < EDITS_MAX && !paths.has(earlier.id)) {
        paths.set(earlier.id, [...path, id]);
      }
    }
  }
  return paths;
}

/** @param {SignedRecord} takedown */
const mainOf = (takedown) =>
  named(takedown, RELATION.belongsTo)[0] ?? takedown.id;

/**
 * Whether an editor who knew a takedown has shown a version again.
 * @type {(rules: Rules, id: string, takedown: SignedRecord) => boolean}
 */
const isShownDespite = (rules, id, takedown) =>
  rules.repliesTo(id, KIND.takedown).some((other) => {
    const undo = rules.isSameTeam(other, takedown) && rules.retractionOf(other);
    return !!undo && (mainOf(other) === mainOf(takedown) ||
      (undo.auth === takedown.auth && undo.seq > takedown.seq));
  });

/**
 * Whether a takedown is on a record, or passes to it from an earlier version.
 * @type {(rules: Rules, takedown: SignedRecord, to: SignedRecord) => boolean}
 */
export const passesTo = (rules, takedown, to) =>
  versionsOf(rules, to).get(subjectOf(takedown) ?? "")
    ?.every((id) => !isShownDespite(rules, id, takedown)) ?? false;

/**
 * Whether a record's own team has taken it down, a version of which it is an
 * edit, or the claim that it is on.
 * @type {(rules: Rules, record: SignedRecord) => boolean}
 */
export function isTakenDown(rules, record) {
  /** @param {Iterable<string>} ids */
  const takedownsOn = (ids) => [...ids]
    .flatMap((id) => rules.repliesTo(id, KIND.takedown))
    .filter((each) => rules.isSameTeam(each, record) && isInForce(rules, each));

  return takedownsOn(wordingsOf(rules, subjectOf(record))).length > 0 ||
    takedownsOn(versionsOf(rules, record).keys())
      .some((each) => passesTo(rules, each, record));
}
