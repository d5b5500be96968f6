// SPDX-License-Identifier: Apache-2.0
//
// Who speaks in each record, and which records stand (records.md, 8 and 10.3).
import { fromHex, toHex } from "../bytes.js";
import { byId, indexBy } from "../collections.js";
import { sha256 } from "../hash.js";
import { KIND, isAuthorityKind, isRootKind } from "../kinds.js";

/** @import { Proof } from "../proof.js" */
/** @import { SignedRecord } from "../record.js" */
/**
 * @typedef {"stands" | "revoked" | "rotated" | "grant-fell" |
 *   "root-not-in-force" | "out-of-place" | "authority-missing"} State
 *
 * @typedef {object} Team
 * @property {string} id
 * @property {SignedRecord[]} roots Those in force, from the found record on.
 * @property {boolean} hasFork
 *
 * @typedef {object} Author
 * @property {SignedRecord} grant
 * @property {Team} team
 * @property {string} key
 * @property {string} person The same for all grants of one person in a team.
 * @property {string} role
 * @property {number} signoffs
 * @property {boolean} isRoot
 * @property {State} state Of the grant itself.
 * @property {Set<string>} [kept] Once the grant has ended: what still stands.
 */

const ROTATIONS_MAX = 1024;
const ROOT = { person: "root", role: "editor", signoffs: 0, isRoot: true };

export class Authority {
  /** @type {Map<string, Author>} */
  #authors = new Map();

  /**
   * Each step uses only the steps before it (8.5).
   * @param {Proof} proof
   */
  constructor(proof) {
    const records = [...proof.records.values()].sort(byId);
    /** @param {number} kind */
    const all = (kind) => records.filter((record) => record.kind === kind);
    this.proof = proof;
    this.rotations = indexBy(all(KIND.rotate), ({ auth }) => [auth]);
    all(KIND.found).forEach((found) => {
      this.#addRoot(found, { id: found.id, roots: [found], hasFork: false }, 0);
    });
    all(KIND.member).forEach((member) => this.#addMember(member));
    all(KIND.revoke).forEach((revoke) => this.#addRevocation(revoke));
  }

  /**
   * Undefined unless a path of grants leads to the key that signed.
   * @param {SignedRecord} record
   */
  authorOf({ id, kind, auth, key }) {
    const author = this.#authors.get(isRootKind(kind) ? id : auth);
    return author?.key === key ? author : undefined;
  }

  /** @type {(record: SignedRecord) => State} */
  stateOf(record) {
    const author = this.authorOf(record);
    if (!author || isRootKind(record.kind)) {
      return author?.state ?? "authority-missing";
    }
    if (!author.isRoot && isAuthorityKind(record.kind)) {
      return "out-of-place";
    }
    if (author.state !== "stands") {
      return author.state === "root-not-in-force" ? author.state : "grant-fell";
    }
    if (author.kept && !author.kept.has(record.id)) {
      return author.isRoot ? "rotated" : "revoked";
    }
    return "stands";
  }

  /** @type {(grant: SignedRecord, team: Team, depth: number) => void} */
  #addRoot(grant, team, depth) {
    const state = team.roots[depth] === grant ? "stands" : "root-not-in-force";
    /** @type {Author} */
    const author = { ...ROOT, grant, team, key: grant.key, state };
    this.#authors.set(grant.id, author);
    const next = (depth < ROTATIONS_MAX ? this.rotations(grant.id) : []).filter(
      ({ key }) => toHex(sha256(fromHex(key))) === grant.grant.nextKeyHash,
    );
    if (state === "stands" && next.length > 0) {
      team.roots.push(next[0]); // The smallest id wins.
      team.hasFork ||= next.length > 1;
      this.#end(author, next[0]);
    }
    for (const rotation of next) {
      this.#addRoot(rotation, team, depth + 1);
    }
  }

  /** @param {SignedRecord} grant */
  #addMember(grant) {
    const root = this.authorOf(grant);
    const { member } = grant.grant;
    if (root?.isRoot && member) {
      const hasRootKey = root.team.roots.some(({ key }) => key === member.key);
      this.#authors.set(grant.id, {
        ...member,
        grant,
        team: root.team,
        person: hasRootKey ? ROOT.person : member.key,
        isRoot: false,
        state: this.stateOf(grant),
      });
    }
  }

  /** @param {SignedRecord} revoke */
  #addRevocation(revoke) {
    const member = this.#authors.get(revoke.grant.revoked ?? "");
    if (
      member?.isRoot === false &&
      member.team === this.authorOf(revoke)?.team &&
      this.stateOf(revoke) === "stands"
    ) {
      this.#end(member, revoke);
    }
  }

  /**
   * Walks a log back from the last good records. Only what lies on the way
   * stands; the time that a record states plays no part.
   * @type {(author: Author, ending: SignedRecord) => void}
   */
  #end(author, ending) {
    const { records, steps } = this.proof;
    const reached = new Map();
    /** @type {(id: string, above: number | bigint) => void} */
    const reach = (id, above) => {
      const at = records.get(id) ?? steps.get(id);
      if (at?.auth === author.grant.id && at.seq < above) {
        reached.set(id, at);
      }
    };
    ending.grant.last?.forEach((id) => reach(id, Infinity));
    for (const { prev, seq } of reached.values()) {
      for (const id of prev) {
        reach(id, seq);
      }
    }
    const before = [...(author.kept ?? reached.keys())];
    author.kept = new Set(before.filter((id) => reached.has(id)));
  }
}
