// SPDX-License-Identifier: Apache-2.0
//
// Imports of files and websites. The node plans them as `assay import` does.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { DeskError, hasCode, need, withoutOptions } from "./error.js";
import { checkEntry } from "./evidence.js";
import { holds } from "./holding.js";
import * as input from "./input.js";
import { signPrepared, tell } from "./prepared.js";
import { inUploadTurn, send } from "./upload.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Prepared, Watch } from "./prepared.js" */
/**
 * @typedef {object} Import
 * @property {{name: string, blob: Blob}[]} [files] Or else:
 * @property {string} [url]
 * @property {string[]} [map] Its lines.
 * @property {boolean} [force]
 * @property {boolean} [publish]
 */

const FILES_MAX = 256 * 1024 * 1024;
const PARTS = ["capture", "claim", "source", "verdict"];

/** @type {WeakMap<Member, Import["files"]>} What the node has of each. */
const uploaded = new WeakMap();

/** @type {(member: Member, name: string, request: object) => Promise<Json>} */
const run = ({ call }, name, request) =>
  call(name, request).catch((error) => {
    throw hasCode(error, "capture-failed")
      ? new DeskError("import-failed", withoutOptions(error.message))
      : error;
  });

/**
 * The files are sent once, and again if the node has lost them.
 * @type {(member: Member, action: string, what: Import, watch: Watch) =>
 *   Promise<{plan: Json, size?: number}>}
 */
const prepare = (member, action, { files, ...rest }, watch) =>
  inUploadTurn(member, async () => {
    const all = files && new Blob(files.map(({ blob }) => blob));
    const listed = files?.map(({ name, blob }) => ({
      name,
      size: blob.size,
    }));
    const request = { ...rest, action, files: listed, size: all?.size };
    for (;;) {
      const isFresh = !all || uploaded.get(member) !== files;
      if (all && isFresh) {
        uploaded.delete(member);
        await send(member, all, FILES_MAX, (done, total) =>
          tell(watch, "upload", done / total),
        );
        uploaded.set(member, files);
      }
      try {
        tell(watch, "plan");
        const { output, size } = await run(member, "prepare", request);
        return { plan: JSON.parse(output), size };
      } catch (error) {
        if (isFresh || !hasCode(error, "interrupted")) throw error;
        uploaded.delete(member);
      }
    }
  });

/**
 * No more checks than the plan has, and no public word where they should wait.
 * @type {(plan: Json, isPublic: boolean) => Prepared["allows"]}
 */
function guard(plan, isPublic) {
  let verdicts = 0;
  return (kind, record) =>
    PARTS.includes(kind)
      ? (isPublic || named(record, RELATION.heldFor).length > 0) &&
        (kind !== "verdict" || ++verdicts <= plan.verdicts)
      : (["link", "retract", "import"].includes(kind) ||
          (kind === "publish" && isPublic)) &&
        named(record, RELATION.erases).length === 0;
}

/**
 * @type {(member: Member, what: Import, agreed: Json, watch?: Watch) =>
 *   Promise<Json>}
 */
async function signImport(member, what, agreed, watch = {}) {
  /** @param {import("./log.js").Batch} end */
  async function prepared(end) {
    const { plan, size } = await prepare(member, "import", what, watch);
    need(plan.digest === agreed.digest, "plan-changed", "Show the plan again.");
    const isPublic = Boolean(what.publish) || !holds(end);
    return { plan, size, allows: guard(agreed, isPublic) };
  }
  return (await signPrepared(member, prepared, watch)).plan;
}

/**
 * @type {(member: Member, request: Json, kinds: string[], watch?: Watch) =>
 *   Promise<void>}
 */
async function actOnWhole(member, request, kinds, watch = {}) {
  /** @type {Prepared["allows"]} */
  const allows = (kind, record) =>
    kinds.includes(kind) &&
    (request.erase || named(record, RELATION.erases).length === 0);
  const prepared = async () => ({
    size: (await run(member, "prepare", request)).size,
    allows,
  });
  await signPrepared(member, prepared, watch);
}

/** @param {Member} member */
export const importing = (member) => ({
  /** @type {(what: Import, watch?: Watch) => Promise<Json>} */
  planImport: async (what, watch = {}) =>
    (await prepare(member, "plan", what, watch)).plan,
  signImport: signImport.bind(null, member),
  /** @param {Import} what Lets the node forget its files. */
  async closeImport({ files }) {
    if (!files || uploaded.get(member) !== files) return;
    uploaded.delete(member);
    const size = files.reduce((sum, { blob }) => sum + blob.size, 0);
    await member.call("discard", { size });
  },
  /** @type {(typed: string) => Promise<Json>} */
  async visit(typed) {
    const url = input.required("url", input.url("url", typed));
    return JSON.parse((await run(member, "visit", { url })).output);
  },
  /**
   * @type {(page?: {id?: string, before?: number, gone?: boolean}) =>
   *   Promise<Json[]>}
   */
  imports: async (page = {}) =>
    (await member.call("imports", page)).records.map(checkEntry),
  /** @type {(id: string, watch?: Watch) => Promise<void>} */
  approveImport: (id, watch) =>
    actOnWhole(
      member,
      { action: "approve", import: id },
      ["endorse", "publish"],
      watch,
    ),
  /** @type {(id: string, watch?: Watch) => Promise<void>} */
  publishImport: (id, watch) =>
    actOnWhole(member, { action: "publish", import: id }, ["publish"], watch),
  /**
   * @param {string} id
   * @param {string} reason
   * @param {Watch & {erase?: boolean, all?: boolean}} how
   */
  retractImport: async (id, reason, how = {}) =>
    actOnWhole(
      member,
      {
        action: "retract",
        import: id,
        reason: input.required("reason", input.text("reason", reason)),
        erase: how.erase,
        all: how.all,
      },
      ["retract", "source"],
      how,
    ),
});
