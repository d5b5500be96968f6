// SPDX-License-Identifier: Apache-2.0
//
// The numbers of the record format (records.md, 3.3, 4.1, 6, 12 and 15).

export const KIND = {
  found: 1,
  profile: 2,
  member: 3,
  revoke: 4,
  rotate: 5,
  vouch: 6,
  roster: 7,
  capture: 16,
  claim: 17,
  source: 18,
  verdict: 19,
  endorse: 20,
  link: 21,
  challenge: 22,
  carry: 23,
  retract: 24,
  publish: 25,
  schedule: 26,
  desk: 27,
  byline: 28,
  import: 29,
  note: 30,
  draft: 31,
  takedown: 32,
  separation: 33,
  move: 34,
  site: 35,
  "page-notice": 36,
};

export const RELATION = {
  on: 1,
  capture: 2,
  cites: 3,
  supersedes: 4,
  erases: 5,
  restsOn: 6,
  belongsTo: 7,
  heldFor: 8,
  releases: 9,
  releasedBy: 10,
  supervisedBy: 11,
  reviews: 12,
  editedFrom: 13,
  movesTo: 14,
  postOf: 15,
  sameAs: 16,
  contradicts: 17,
  partOf: 18,
  translationOf: 19,
  repeats: 20,
  replaces: 21,
  apart: 22,
  removes: 32,
  removesRating: 33,
  saw: 34,
  despite: 35,
  admits: 36,
  stillReplaces: 37,
  editOf: 38,
  minorEditOf: 39,
  cancels: 40,
  succeeds: 41,
  signsAgain: 42,
  erasesReason: 43,
  erasesTwins: 44,
};

// In these lists, the first word has the number 1.
export const ROLES = ["checker", "editor", "archivist"];
export const STANCES = ["supports", "refutes", "context"];
export const SHOWS = ["picture", "player"];
export const DERIVED = ["converted", "still"];
export const INTERVIEWS = ["in-person", "phone", "written"];
export const FORMATS = ["commonmark"];
/**
 * Each rating's side: 1 true, -1 false, 0 neither (records.md, 9.4).
 * @type {Record<string, number>}
 */
export const RATING_SIDES = {
  "true": 1, "mostly-true": 1, "mixed": 0, "misleading": -1, "mostly-false": -1,
  "false": -1, "unproven": 0, "satire": 0, "outdated": 0,
};
export const RATINGS = Object.keys(RATING_SIDES);
/** The groups of ratings that don't contradict each other. */
export const SIDES =
  [1, -1].map((side) => RATINGS.filter((name) => RATING_SIDES[name] === side));

/** @type {Map<number | bigint, string>} */
const NAMES = new Map(Object.entries(KIND).map(([name, n]) => [n, name]));

/** @param {number | bigint} kind */
export const kindName = (kind) => NAMES.get(kind) ?? "unknown";

/** @param {number | bigint} kind */
export const isRootKind = (kind) => kind === KIND.found || kind === KIND.rotate;

/** @param {number | bigint} kind */
export const isAuthorityKind = (kind) => kind < KIND.capture;

/** @param {number | bigint} relation */
export const isLink = (relation) => relation >= 16 && relation <= 31;

/** A team's texts, in the order of their keys in a profile. */
export const TEAM_TEXTS = ["about", "method", "corrections"];
