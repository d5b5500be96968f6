// SPDX-License-Identifier: Apache-2.0
//
// What the client needs to know about drafts (records.md, 12.1). Which new
// records wait is the planners' decision (plan.js).

import { KIND, RELATION, isAuthorityKind } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "./evidence.js";
import { hex } from "./input.js";

/** @import { Json } from "./evidence.js" */
/** @import { Batch } from "./log.js" */

// A member's own name and node are not the desk's word (records.md, 12.7).
const PERSONAL = [KIND.member, KIND.byline, KIND.desk, KIND.import];

/** @param {Json} entry */
export const waits = (entry) =>
  entry.state.is_waiting && !isAuthorityKind(entry.kind_number);

/**
 * Whether even verdicts wait. A member who was told so never signs in public.
 * @param {Batch} batch
 */
export const holds = (batch) => batch.holds || batch.member.holds === true;

/** @param {Batch} batch The same for claims, sources and saved pages. */
export const holdsUnfinished = (batch) =>
  batch.holdsUnfinished || batch.member.holdsUnfinished === true;

/**
 * Whether withdrawing a record surely takes down what is published. The node
 * decides about the rest, which was public from the start.
 * @param {Json} entry
 */
const isPublished = (entry) =>
  !waits(entry) &&
  (["claim", "verdict"].includes(entry.kind) ||
    (!PERSONAL.includes(entry.kind_number) &&
      named(recordOf(entry), RELATION.heldFor).length > 0));

/**
 * Whether a screen offers to withdraw a record.
 * @param {{team: string, role: string, key: string}} me
 * @param {Json} entry Or a record in brief.
 */
export const mayRetract = (me, entry) =>
  entry.speaker?.team === me.team &&
  (me.role === "editor" ||
    (hex(entry.key) === hex(me.key) && !isPublished(entry)));
