// SPDX-License-Identifier: Apache-2.0
//
// Removes words from a whole check. The node plans it as `assay blackout` does.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { DeskError, hasCode, need, withoutOptions } from "./error.js";
import { hex } from "./input.js";
import { signPrepared } from "./prepared.js";
import { asRoot } from "./team.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Prepared } from "./prepared.js" */
/**
 * @typedef {{claim: string, words: string[], files?: string[], lang?: string}}
 *   Blackout
 */

const COPIED = [
  "capture", "claim", "source", "verdict", "link", "challenge", "carry",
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
 * Only copies, the retractions that the member has seen, and takedowns that
 * keep an earlier one in effect.
 * @type {(effect: Json) => Prepared["allows"]}
 */
const guard = ({ records, has_more }) => (kind, record) => {
  /** @param {string} id */
  const wasShown = (id) =>
    has_more || records.some((/** @type {Json} */ it) => hex(it.id) === id);
  if (kind === "retract") return named(record, RELATION.on).every(wasShown);
  if (kind === "takedown") return named(record, RELATION.belongsTo).length > 0;
  if (INSIDE.includes(kind)) return named(record, RELATION.heldFor).length > 0;
  return COPIED.includes(kind) && named(record, RELATION.editedFrom).length > 0;
};

/** @param {Member} member */
export const blackingOut = (member) => ({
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
      return { claim: plan.claim, size: plan.size, allows: guard(effect) };
    }
    return (await signPrepared(signer, prepared, {})).claim;
  },
});
