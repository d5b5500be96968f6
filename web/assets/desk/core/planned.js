// SPDX-License-Identifier: Apache-2.0
//
// A node's plan, with the stored records that a guard compares it with. Each of
// those is checked against its id when it is read.

import { toHex } from "../../verify/bytes.js";
import { encode } from "../../verify/cbor-write.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX } from "../../verify/shapes.js";
import { mapOf } from "./drafts.js";
import { provenRecordOf, recordOf } from "./evidence.js";
import { waits } from "./holding.js";
import { hex } from "./input.js";
import { entriesOf, grantOf } from "./member.js";
import { chain } from "./views.js";
import { endsOf, ownParts, wordingsOf } from "./wordings.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Fields } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Wish } from "./guard.js" */
/** @import { Member } from "./member.js" */

// These only hold a record back, or tell other nodes what its signer knew.
export const MARKS = [
  RELATION.heldFor, RELATION.releasedBy, RELATION.despite, RELATION.cancels,
];

/** @type {(a: Fields, b: Fields) => boolean} */
export const isEqual = (a, b) =>
  toHex(encode(mapOf(a))) === toHex(encode(mapOf(b)));

/** @type {(record: SignedRecord, ...relations: number[]) => boolean} */
export const hasOnly = (record, ...relations) =>
  record.about.every(({ relation }) =>
    [...MARKS, ...relations].includes(Number(relation)));

/** @param {SignedRecord} record */
export const isDraft = (record) => named(record, RELATION.heldFor).length > 0;

export class Plan {
  /** @type {Map<string, Json>} */
  entries = new Map();
  /** @type {Map<string, Json>} */
  chains = new Map();
  /** @type {Map<string, string>} By the key and grant that have signed. */
  teams = new Map();
  /** @type {import("./rehearsal.js").Choice[]} Those that the node reports. */
  choices = [];

  /**
   * @param {Member} member
   * @param {SignedRecord[]} records
   * @param {Wish} wish
   * @param {SignedRecord[]} all With those that are planned for other checks.
   */
  constructor(member, records, wish, all = records) {
    this.all = all;
    this.member = member;
    this.records = records;
    this.wish = wish;
    this.id = wish.id ? hex(wish.id) : "";
  }

  /** @param {string} id */
  has(id) {
    return this.records.some((record) => record.id === id);
  }

  /**
   * Whether the member keeps a record that has any of these ids; undefined
   * without an answer.
   * @type {(sort: string, ...ids: string[]) => boolean | undefined}
   */
  keeps(sort, ...ids) {
    const given = (this.wish.answers ?? []).filter((it) => it.sort === sort);

    return (given.find(({ id }) => id && ids.includes(hex(id))) ??
      given.find(({ id }) => !id))?.is_kept;
  }

  /** @param {string} id */
  planned(id) {
    return this.all.find((record) => record.id === id);
  }

  /** @param {string[]} ids Of planned and of stored records. */
  async find(ids) {
    const left = ids.filter((id) => !this.planned(id) && !this.entries.has(id));

    while (left.length > 0) {
      const part = left.splice(0, LIST_MAX).map((id) => formatId("record", id));

      for (const entry of await entriesOf(this.member.call, part)) {
        this.entries.set(hex(entry.id), entry);
      }
    }
    return ids.map((id) => this.planned(id) ?? recordOf(this.entries.get(id)));
  }

  /** @type {(record: SignedRecord, by: number) => Promise<SignedRecord[]>} */
  named(record, relation) {
    return this.find(named(record, relation));
  }

  released() {
    return this.find(this.records
      .filter(({ kind }) => kind === KIND.publish)
      .flatMap((record) => named(record, RELATION.releases)));
  }

  /** @param {string} id Of a planned record, or of one that was found. */
  waits(id) {
    const planned = this.planned(id);

    return planned ? isDraft(planned) : waits(this.entries.get(id));
  }

  /** @param {string} id The same. */
  isOwn(id) {
    return this.has(id) ||
      this.entries.get(id).speaker?.team === this.member.me.team;
  }

  /** @param {SignedRecord} record Its grant says, not the node. */
  async teamOf(record) {
    const signer = record.key + record.auth;

    if (!this.teams.has(signer)) {
      this.teams.set(signer, (await grantOf(this.member.call, record)).team);
    }
    return this.teams.get(signer);
  }

  /** A stored record's check. Reading it here shows nothing to the member. */
  async chain(id = this.id) {
    await this.find([id]);
    const entry = this.entries.get(id);
    const claim = (entry.claim ?? entry).id;
    const unseen = { ...this.member, seen: new Set(), hours: new Map() };

    if (!this.chains.has(claim)) {
      this.chains.set(claim, await chain(unseen, claim));
    }
    return this.chains.get(claim);
  }

  async wordings(id = this.id) {
    const { claim, rewordings } = await this.chain(id);

    return wordingsOf(hex(claim.record.id), rewordings);
  }

  /**
   * The wordings that the desk, or a claim's own team, has ever linked to it.
   * @param {string} id
   */
  async neighbours(id) {
    const { claim, rewordings, links } = await this.chain(id);
    const all = links.map((/** @type {Json} */ it) => it.record);
    const found = [];

    for (const link of [...rewordings, ...all]) {
      const ends = endsOf(recordOf(link));

      if (ends.length < 2 || !ends.includes(id)) continue;
      const team = await this.teamOf(provenRecordOf(link));

      if (team === this.member.me.team ||
        team === await this.teamOf(recordOf(claim.record))) found.push(...ends);
    }
    return found;
  }

  /**
   * Whether a claim is a wording of the act's check, or was one until a link
   * was undone.
   * @param {string} id
   */
  async hadWording(id) {
    const found = new Set([hex((await this.chain()).claim.record.id)]);

    // The set grows while it is read.
    for (const claim of found) {
      if (found.has(id)) break;
      (await this.neighbours(claim)).forEach((it) => found.add(it));
    }
    return found.has(id);
  }

  /** A record, by default the act's, and the versions that it has mended. */
  async mended(first = this.id) {
    const { minorEditOf, editedFrom, editOf } = RELATION;
    const ids = new Set([first]);

    // The set grows while it is read.
    for (const id of ids) {
      const [record] = await this.find([id]);
      const edit = record.kind === KIND.verdict ? minorEditOf : editOf;

      if ([KIND.source, KIND.verdict, KIND["page-notice"]]
        .includes(Number(record.kind))) {
        [edit, editedFrom].flatMap((relation) => named(record, relation))
          .forEach((it) => ids.add(it));
      }
    }
    return ids;
  }

  /** @param {Json[]} items Of a chain. */
  own(items) {
    return items
      .filter(({ record }) => record.speaker?.team === this.member.me.team)
      .map(({ record }) => recordOf(record));
  }

  /** The desk's verdicts on the check, as items of its chain. */
  async ownVerdicts() {
    return ownParts(await this.chain())
      .flatMap(({ verdicts }) => verdicts)
      .filter(({ record }) => record.speaker?.team === this.member.me.team);
  }

  /**
   * Whether an edit need not be laid over a draft: it is stale, was scheduled,
   * or is discarded in this plan.
   * @param {string} id Of a record that was found.
   */
  mayLeave(id) {
    const isDiscarded = this.records.some((it) =>
      it.kind === KIND.retract && named(it, RELATION.on).includes(id));

    return this.waits(id) && (isDiscarded || this.entries.get(id).may_be_left);
  }

  /** Those that nothing has replaced or ended, and that no edit leaves. */
  async openVerdicts() {
    const open = (await this.ownVerdicts())
      .filter(({ is_superseded: isOld, version, record: { state } }) =>
        !isOld && state.stands && !state.retraction &&
        version?.state !== "overtaken");
    const { from } = this.wish.verdict ?? {};
    const taken = this.records.flatMap((it) => named(it, RELATION.supersedes));
    const all = await this.find(open.map(({ record }) => hex(record.id)));
    const drafts = all
      .filter(({ id }) => id !== from?.id && this.mayLeave(id))
      .flatMap((it) => [it.id, ...named(it, RELATION.supersedes)]);
    const isReserved =
      all.some(({ id }) => id === from?.id && this.mayLeave(id));
    /** @param {SignedRecord} it A scheduled edit may lack a minor one. */
    const isLeft = (it) => (this.waits(it.id)
      ? drafts.includes(it.id)
      : isReserved && named(it, RELATION.minorEditOf).length > 0);

    return open.filter((_, i) =>
      !this.wish.verdict || taken.includes(all[i].id) || !isLeft(all[i]));
  }

  /** The desk's links of the check's newest wording. */
  async links() {
    const { current } = await this.chain();

    return this.own((await this.member.call("chain", { id: current })).links);
  }

  async traces() {
    const all = this.own(ownParts(await this.chain())
      .flatMap(({ sources }) => sources)
      .flatMap(({ traces = [] }) => traces));

    return [...new Map(all.map((it) => [it.id, it])).values()];
  }

  /** The claim of the act, and those that the desk has linked as its parts. */
  async withParts() {
    const parts = (await this.links())
      .filter((link) => named(link, RELATION.partOf).includes(this.id))
      .flatMap((link) => named(link, RELATION.on));

    return new Set([this.id, ...parts]);
  }
}
