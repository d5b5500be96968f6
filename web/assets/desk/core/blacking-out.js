// SPDX-License-Identifier: Apache-2.0
//
// Removes words or a part of a picture from a whole check. The node plans it as
// `assay blackout` does.
import { bodyOf } from "../../verify/body.js";
import { fromHex, toHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { storeFile } from "./captures.js";
import { DeskError, hasCode, need, withoutOptions } from "./error.js";
import { provenRecordOf, recordOf } from "./evidence.js";
import { hex } from "./input.js";
import { entriesOf, readGrant } from "./member.js";
import { hasOnly } from "./planned.js";
import { signPrepared } from "./prepared.js";
import { asRoot } from "./team.js";

/** @import { SignedRecord } from "../../verify/record.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Prepared } from "./prepared.js" */
/** @import { Answer } from "./rehearsal.js" */
/**
 * @typedef {object} Blackout
 * @property {string} claim
 * @property {string[]} words
 * @property {string[]} [files]
 * @property {Cover} [cover] Takes the place of the one file.
 * @property {Answer[]} [answers]
 * @property {string} [lang]
 * @typedef {{media_type: string, size: number, sha256: string}} Cover
 */

const COPIED = [
  "capture", "claim", "source", "verdict", "link", "challenge", "carry",
  "page-notice",
];
const INSIDE = ["note", "draft"];

/** @type {(member: Member, what: Blackout, how: Json) => Promise<Json>} */
async function prepare({ call }, { files = [], ...what }, how) {
  const request = { ...what, ...how, files: files.map((id) => ({ id })) };
  const { output, size } = await call("prepare", {
    ...request,
    action: "blackout",
  }).catch((error) => {
    throw hasCode(error, "capture-failed")
      ? new DeskError("import-failed", withoutOptions(error.message))
      : error;
  });
  return { ...JSON.parse(output), size };
}

/**
 * Whether an entry is a takedown by an editor of the member's team. That it is
 * not retracted can't be proven.
 * @type {(member: Member, entry: Json) => Promise<boolean>}
 */
async function isInForce({ call, me }, entry) {
  const { kind, auth, key } = provenRecordOf(entry);
  if (kind !== KIND.takedown || entry.is_dropped) return false;
  const author = await readGrant(call, formatId("record", auth), fromHex(key));
  return author.team === me.team && author.role === "editor";
}

/**
 * Whether a takedown extends one in force to a file that the effect has shown,
 * or to another capture of the same bytes.
 * @type {(member: Member, shown: Json[], takedown: SignedRecord) =>
 *   Promise<boolean>}
 */
async function keepsDown(member, shown, takedown) {
  const relations = [RELATION.on, RELATION.belongsTo];
  const ids = relations.map((relation) => named(takedown, relation));
  if (!hasOnly(takedown, ...relations) || ids.some((it) => it.length !== 1)) {
    return false;
  }
  const [subject, main] = await entriesOf(
    member.call,
    ids.map(([id]) => formatId("record", id)),
  );
  const file = recordOf(subject);
  const hash = bodyOf(file)?.sha256;
  const isTied = shown.some((it) => hex(it.id) === file.id ||
    (hash && it.kind === "capture" && it.body?.sha256 === hash));
  return file.kind === KIND.capture && isTied && isInForce(member, main);
}

/**
 * Only copies, the retractions that the member has seen, and takedowns that
 * keep an earlier one in effect.
 * @type {(member: Member, effect: Json, cover?: Cover) => Prepared["allows"]}
 */
const guard = (member, { records, has_more }, cover) => (kind, record) => {
  /** @param {string} id */
  const wasShown = (id) =>
    has_more || records.some((/** @type {Json} */ it) => hex(it.id) === id);
  if (kind === "retract") {
    return [RELATION.on, RELATION.erasesReason, RELATION.erasesTwins]
      .flatMap((relation) => named(record, relation)).every(wasShown);
  }
  if (kind === "capture" && cover && bodyOf(record)?.sha256 !== cover.sha256) {
    return false;
  }
  if (kind === "takedown") return keepsDown(member, records, record);
  if (INSIDE.includes(kind)) return named(record, RELATION.heldFor).length > 0;
  return COPIED.includes(kind) && named(record, RELATION.editedFrom).length > 0;
};

/** @param {Member} member */
export const blackingOut = (member) => ({
  /** @type {(picture: Blob) => Promise<Cover>} */
  async storeCover(picture) {
    const { fields } = await storeFile(member, picture, { type: picture.type });
    const sha256 = toHex(/** @type {Uint8Array} */ (fields[4]));
    return { media_type: picture.type, size: picture.size, sha256 };
  },
  /** @type {(what: Blackout) => Promise<Json>} */
  async planBlackout(what) {
    const own = await prepare(member, what, { try: true });
    if (own.refusal !== "needs-root") return own;
    const plan = await prepare(member, what, { try: true, as_root: true });
    return { ...plan, needsRoot: true };
  },
  /**
   * Gives the id of the current wording.
   * @type {(what: Blackout, agreed: Json, root?: Member["signer"]) =>
   *   Promise<string>}
   */
  async blackOut(what, { effect }, root) {
    const signer = root ? await asRoot(member, root) : member;
    async function prepared() {
      const plan = await prepare(member, what, { as_root: Boolean(root) });
      need(!plan.refusal, "forbidden", "You can't black this out.");
      need(plan.effect.digest === effect.digest, "changed", "Look again.");
      const allows = guard(member, effect, what.cover);
      return { claim: plan.claim, size: plan.size, allows };
    }
    return (await signPrepared(signer, prepared, {})).claim;
  },
});
