// SPDX-License-Identifier: Apache-2.0
//
// The desk's client: docs/engineers/desk-api.md describes each function. It
// uses no DOM.
import * as acts from "./acts.js";
import { blackingOut } from "./blacking-out.js";
import * as captures from "./captures.js";
import { downloadAll, restore } from "./desk-file.js";
import * as drafts from "./drafts.js";
import { editAgain } from "./edit-again.js";
import { carryOn, edit, editSource, reword, split } from "./editing.js";
import { need } from "./error.js";
import { finish, planFinish } from "./finish.js";
import * as input from "./input.js";
import { importing } from "./importing.js";
import { inboxCalls } from "./inbox.js";
import { answerTo, askToJoin, grantsOf } from "./joining.js";
import { lostKeyCalls } from "./lost-keys.js";
import { entryOf, readGrant } from "./member.js";
import { moveTo, stopMove } from "./moving.js";
import { networking } from "./network.js";
import { place } from "./quotes.js";
import { keyOf } from "./seal.js";
import { changeSite, siteOf } from "./site.js";
import {
  changeProfile, giveTerms, revoke, settleNodes, ticking,
} from "./team-acts.js";
import { asRoot, checkRotation, found, isSpare, rotate } from "./team.js";
import { acceptLoss, say } from "./turns.js";
import * as views from "./views.js";
import { Wire } from "./wire.js";

export { DeskError } from "./error.js";
export { mayRetract } from "./holding.js";
export { withoutOptions } from "./error.js";
export { lostKeys } from "./lost-keys.js";
export { devicesOf, earlierByline, latestGrant } from "./successors.js";
export { blankSigner } from "./rehearsal.js";

/** @import { Member, Memory } from "./member.js" */
/** @import { Answer, Rehearsal, Trial } from "./rehearsal.js" */
/** @import { Ending, Terms, Ticks } from "./team-acts.js" */
/** @typedef {import("./seal.js").Signer} Signer */
/** @typedef {ReturnType<typeof acting>} Acts */
/** @typedef {ReturnType<typeof connect>} DeskNode */
/** @typedef {Awaited<ReturnType<DeskNode["login"]>>} Desk */

/** @param {Member} member */
const reading = (member) => ({
  /** @type {() => Promise<number>} */
  version: async () => (await member.call("version")).version,
  overview: views.overview.bind(null, member),
  chain: views.chain.bind(null, member),
  record: entryOf.bind(null, member.call),
  blackedOutIn: views.blackedOutIn.bind(null, member),
  checksWith: views.checksWith.bind(null, member),
  pictured: views.pictured.bind(null, member),
  similar: views.similar.bind(null, member),
  compare: views.compare.bind(null, member),
  work: views.work.bind(null, member),
  stale: views.stale.bind(null, member),
  matches: views.matches.bind(null, member),
  notes: views.notes.bind(null, member),
  versions: views.versions.bind(null, member),
  signedBy: views.signedBy.bind(null, member),
  downloadAll: downloadAll.bind(null, member),
  captureText: captures.captureText.bind(null, member),
  thread: captures.threadOf.bind(null, member),
  captureBytes: captures.captureBytes.bind(null, member),
  drawnPicture: captures.drawnPicture.bind(null, member),
  mediaFacts: captures.mediaFacts.bind(null, member),
  site: siteOf.bind(null, member),
  /** @param {string} id */
  claimReview: async (id) => (await member.call("markup", { id })).markup,
});

/**
 * The calls that sign one write and do nothing else, so they can be tried.
 * @param {Member} member
 */
const acting = (member) => ({
  verdict: acts.verdict.bind(null, member),
  edit: edit.bind(null, member),
  editAgain: editAgain.bind(null, member),
  signAgain: acts.signAgain.bind(null, member),
  approve: acts.approve.bind(null, member),
  publish: acts.publish.bind(null, member),
  reword: reword.bind(null, member),
  editSource: editSource.bind(null, member),
  withdraw: acts.withdraw.bind(null, member),
  retract: acts.retract.bind(null, member),
  takeDown: acts.takeDown.bind(null, member),
  showAgain: acts.showAgain.bind(null, member),
  letOut: acts.letOut.bind(null, member),
  pageNotice: acts.pageNotice.bind(null, member),
  /** @type {(root: Signer, key: string, how?: Ending) => Promise<string>} */
  revoke: async (root, key, how) =>
    revoke(await asRoot(member, root), key, how),
  /**
   * @type {(root: Signer, who: {key: string, name: string}, terms: Terms) =>
   *   Promise<string>}
   */
  admit: async (root, { key, name: typed }, terms) => {
    const name = input.required("name", input.name("name", typed));
    const keeper = await asRoot(member, root);
    return (await giveTerms(keeper, { key, name }, terms)).id;
  },
  /**
   * @type {(root: Signer, key: string, terms: Terms) =>
   *   Promise<Record<string, string>>}
   */
  regrant: async (root, key, terms) =>
    (await giveTerms(await asRoot(member, root), { key }, terms)).pairs,
  /**
   * @type {(root: Signer, said: Parameters<typeof changeProfile>[1]) =>
   *   Promise<string>}
   */
  profile: async (root, said) =>
    changeProfile(await asRoot(member, root), said),
});

/** @param {Member} member */
const writing = (member) => ({
  ...acting(member),
  captureUrl: captures.captureUrl.bind(null, member),
  captureFile: captures.captureFile.bind(null, member),
  keepOriginal: captures.keepOriginal.bind(null, member),
  signConverted: captures.signConverted.bind(null, member),
  takeIn: captures.takeIn.bind(null, member),
  repeatOriginal: captures.repeatOriginal.bind(null, member),
  signCopy: captures.signCopy.bind(null, member),
  place: place.bind(null, member),
  claim: acts.claim.bind(null, member),
  source: acts.source.bind(null, member),
  link: acts.link.bind(null, member),
  trace: acts.trace.bind(null, member),
  split: split.bind(null, member),
  planFinish: planFinish.bind(null, member),
  finish: finish.bind(null, member),
  note: acts.note.bind(null, member),
  carryOn: carryOn.bind(null, member),
  challenge: acts.challenge.bind(null, member),
  review: acts.review.bind(null, member),
  answer: acts.answer.bind(null, member),
  /** @param {string} name */
  byline: async (name) => say(member, drafts.byline(member.me.grant, name)),
});

/** @param {Member} member */
const managing = (member) => ({
  /** @type {(node?: string, address?: string) => Promise<string>} */
  addNode: async (node, address) => {
    const it =
      node === undefined ? await member.call("hello") : { node, address };
    return say(member, drafts.node(member.me.team, it.node, it.address));
  },
  moveTo: moveTo.bind(null, member),
  stopMove: stopMove.bind(null, member),
  /** @param {{role: string}} terms */
  invite: ({ role }) => member.call("invite", { role }),
  readRequest: views.readRequest.bind(null, member),
  /** @param {{key: string}} request */
  decline: ({ key }) => member.call("decline", { key }),
  /** @param {string} id */
  closeReport: (id) => member.call("close-report", { id }),
  changeSite: changeSite.bind(null, member),
  isSpare: isSpare.bind(null, member),
  checkRotation: checkRotation.bind(null, member),
  /** @type {(entries: any[], ticks: Ticks) => Promise<void>} */
  settleNodes: (entries, ticks) => settleNodes(
    ticking(member, ticks),
    entries.filter(({ body }) => body.node in ticks),
  ),
  /** @type {(root: Signer, said: drafts.Site) => Promise<string>} */
  setSite: async (root, said) =>
    say(await asRoot(member, root), drafts.site(said)),
  /** @param {Signer} [root] */
  acceptLoss: async (root) =>
    acceptLoss(root ? await asRoot(member, root) : member),
});

/** @param {Member} member */
const trying = (member) => ({
  /**
   * @param {(acts: Acts) => Promise<unknown>} act
   * @param {{lang?: string, page?: boolean, answers?: Answer[]}} [options]
   */
  async effect(act, { answers, ...options } = {}) {
    /** @type {Rehearsal} */
    const rehearsal = options;
    await act(acting({ ...member, rehearsal, answers }));
    need(rehearsal.trial, "invalid", "There is nothing to try.");
    return rehearsal.trial;
  },
  /** @param {Trial} agreed */
  agreeing: (agreed) => acting({ ...member, agreed, answers: agreed.answers }),
  /** @param {Answer[]} answers */
  answering: (answers) => acting({ ...member, answers }),
});

/**
 * @param {URL | string} url The node's /desk/api/.
 * @param {{memory?: Memory, send?: typeof fetch}} options
 */
export function connect(url, options = {}) {
  const { memory = localStorage, send = (...all) => fetch(...all) } = options;
  const wire = new Wire(new URL(url), send);
  return {
    hello: () => wire.call("hello"),
    found: found.bind(null, wire),
    restore: restore.bind(null, wire),
    /** @param {string} secret */
    invitation: (secret) => wire.call("invitation", { secret }),
    askToJoin: askToJoin.bind(null, wire),
    answerTo: answerTo.bind(null, wire),
    /** @param {Uint8Array} publicKey */
    grantsOf: (publicKey) => grantsOf(wire, keyOf(publicKey)),
    /**
     * @param {Signer} signer
     * @param {string} grant
     */
    async login(signer, grant) {
      const call = wire.as(signer, grant);
      const me = await readGrant(call, grant, signer.publicKey);
      const member = {
        call, memory, signer, me, seen: new Set(), hours: new Map(),
      };
      return {
        ...reading(member),
        ...writing(member),
        ...managing(member),
        ...networking(member),
        ...importing(member),
        ...inboxCalls(member),
        ...lostKeyCalls(member, wire),
        ...blackingOut(member),
        ...trying(member),
        rotate: rotate.bind(null, member, wire),
        mediaUrl: captures.mediaUrl.bind(null, member, wire.url),
      };
    },
  };
}
