// SPDX-License-Identifier: Apache-2.0
//
// Decides which new records wait in the desk (records.md, 12.1).
import { formatId } from "../../verify/id.js";
import { KIND, RELATION, isAuthorityKind } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX } from "../../verify/shapes.js";
import { heldFor, naming } from "./drafts.js";
import { need } from "./error.js";
import { recordOf } from "./evidence.js";
import { hex } from "./input.js";
import { entriesOf } from "./member.js";
import { write } from "./turns.js";

/** @import { Draft } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Batch } from "./log.js" */
/** @import { Member } from "./member.js" */

const PARTS = [KIND.capture, KIND.claim, KIND.source, KIND.verdict];
const INSIDE = [KIND.member, KIND.note, KIND.draft];
// A member's own name and node are not the desk's word (records.md, 12.7).
const PERSONAL = [KIND.member, KIND.byline, KIND.desk, KIND.import];

/** @param {Json} entry */
export const waits = (entry) =>
  entry.state.is_waiting && !isAuthorityKind(entry.kind_number);

/**
 * Whether new checks wait. A member who was told so never signs in public.
 * @param {Batch} batch
 */
export const holds = (batch) => batch.holds || batch.member.holds === true;

/** @type {(me: Member["me"], kind: number) => boolean} */
const needsEditor = ({ role, signoffs }, kind) =>
  role !== "editor" &&
  signoffs > 0 &&
  kind !== KIND.retract &&
  !PERSONAL.includes(kind);

/**
 * Adds held-for, released-by and cancels to a draft. Also gives a way to the
 * entries that it names.
 * @param {Batch} batch
 * @param {Draft} draft
 */
export async function mark(batch, draft, mustWait = false) {
  const { call, me } = batch.member;
  const ids = draft.about.map(([, id]) => formatId("record", id));
  const entries = ids.length > 0 ? await entriesOf(call, ids) : [];
  const releases = entries
    .filter((entry) => entry.released_by && entry.speaker?.team !== me.team)
    .map((entry) => entry.released_by)
    .slice(0, Math.max(0, LIST_MAX - 1 - ids.length));
  const stopped = draft.kind === KIND.retract ? entries[0]?.cancels : [];
  const about = [
    ...draft.about,
    ...naming(RELATION.releasedBy, releases),
    ...naming(RELATION.cancels, stopped),
  ];
  const isHeld =
    mustWait ||
    INSIDE.includes(draft.kind) ||
    (PARTS.includes(draft.kind) && holds(batch)) ||
    (needsEditor(me, draft.kind) && holds(batch)) ||
    entries.some((one, i) => waits(one) && about[i][0] !== RELATION.editedFrom);
  const whole = { ...draft, about };
  return {
    draft: isHeld ? heldFor(whole, me.team) : whole,
    isHeld,
    /** @param {number} relation */
    named: (relation) => entries.filter((_, i) => about[i][0] === relation),
  };
}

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

/** @param {Json} entry */
export const isFinal = (entry) =>
  isAuthorityKind(entry.kind_number) ||
  ["publish", "retract"].includes(entry.kind);

/**
 * @param {{team: string, role: string, key: string}} me
 * @param {Json} entry Or a record in brief.
 */
export const mayRetract = (me, entry) =>
  entry.speaker?.team === me.team &&
  (me.role === "editor" ||
    (hex(entry.key) === hex(me.key) && !isPublished(entry)));

/**
 * Refuses what readers would ignore (records.md, 9.2 and 9.5), or the node.
 * @type {(member: Member, draft: Draft, on: Json) => void}
 */
function checkRight({ me }, { kind, about }, on) {
  const isEditor = on?.speaker?.team === me.team && me.role === "editor";
  if (kind === KIND.retract) {
    need(!isFinal(on), "invalid", "This kind of record can't be withdrawn.");
    need(mayRetract(me, on), "forbidden", "Ask an editor of its desk.");
  }
  if (about.some(([relation]) => relation === RELATION.reviews)) {
    need(isEditor, "forbidden", "Only an editor of its desk can do this.");
  }
}

/**
 * Signs a record that the member may write, and returns its id.
 * @param {Batch} batch
 * @param {Draft} draft
 * @param {Draft["about"]} more Is named, but doesn't make the record wait.
 */
export async function add(batch, draft, more = []) {
  const marked = await mark(batch, draft);
  checkRight(batch.member, draft, marked.named(RELATION.on)[0]);
  const about = [...marked.draft.about, ...more].slice(0, LIST_MAX);
  return batch.sign({ ...marked.draft, about });
}

/**
 * Writes one record, and returns its id.
 * @type {(member: Member, draft: Draft) => Promise<string>}
 */
export const say = (member, draft) =>
  write(member, draft, (batch) => add(batch, draft));
