// SPDX-License-Identifier: Apache-2.0
//
// With which words a check is shown (records.md, 9.10). As the second step of
// store/chain/summary.c.
import { successorsOf } from "./joining.js";
import { isSameButForBlackouts } from "./publication.js";
import { haveSameWords } from "./same-words.js";

/** @import { SignedRecord } from "../record.js" */
/** @import { Rules } from "./counting.js" */
/** @import { joinedClaims } from "./joining.js" */

/** The wordings of some joined claims, for the desk of a proof. */
export class Wordings {
  /**
   * @param {Rules} rules
   * @param {ReturnType<typeof joinedClaims>} joined
   * @param {SignedRecord[]} rated The claims on which its verdict counts.
   */
  constructor(rules, joined, rated) {
    this.rules = rules;
    this.joined = joined;
    this.rated = rated;
  }

  /** @param {SignedRecord} claim */
  currentOf(claim) {
    return successorsOf(this.joined, claim).at(-1) ?? claim;
  }

  /**
   * A text that is gone may have said anything, unless it has a copy.
   * @param {SignedRecord} claim
   * @param {SignedRecord} other
   * @param {("speaker" | "said")[]} fields That must be equal, too.
   */
  #isSame(claim, other, fields) {
    const wanted = this.rules.bodyOf(other);
    return [...this.joined.keys()]
      .filter((copy) => isSameButForBlackouts(this.rules, claim, copy))
      .some((copy) => {
        const body = this.rules.bodyOf(copy);
        return copy === other || (haveSameWords(body?.text, wanted?.text) &&
          fields.every((field) => body?.[field] === wanted?.[field]));
      });
  }

  /** @type {(claim: SignedRecord, other: SignedRecord) => boolean} */
  #hasSameStatement(claim, other) {
    return this.#isSame(claim, other, ["speaker", "said"]);
  }

  /** @param {SignedRecord} claim */
  isOutdated(claim) {
    return !this.#isSame(claim, this.currentOf(claim), []);
  }

  /**
   * The current wording, unless another desk has reworded what this one rated.
   * @param {SignedRecord} claim
   */
  shownOf(claim) {
    const current = this.currentOf(claim);
    const rated = [claim, ...successorsOf(this.joined, claim)]
      .find((each) => this.rated.includes(each)) ??
      this.rated.find((each) => this.currentOf(each) === current);
    const way = rated ? [rated, ...successorsOf(this.joined, rated)] : [];
    return way.slice(0, -1).find((each, at) => !this.rules.isDesks(each) &&
      !this.#hasSameStatement(each, way[at + 1])) ?? current;
  }

  /**
   * Whether the desk keeps a claim's statement, which another has reworded.
   * @param {SignedRecord} claim
   */
  isKept(claim, shown = this.shownOf(claim)) {
    return shown !== this.currentOf(shown) &&
      this.#hasSameStatement(claim, shown);
  }

  /**
   * Whether the ratings on a claim are not about the words of the first one.
   * @type {(first: SignedRecord, claim: SignedRecord) => boolean}
   */
  hasOtherWords(first, claim) {
    if (this.currentOf(claim) !== this.currentOf(first)) {
      return this.isOutdated(claim) && !this.isKept(claim);
    }
    if (this.isKept(first)) {
      return claim !== first && !this.isKept(claim, this.shownOf(first));
    }
    return this.isOutdated(claim) || this.isKept(claim);
  }
}
