// SPDX-License-Identifier: Apache-2.0
//
// Takes a check down, and shows it again (records.md, 15.2); lets out late
// records (15.5).
import { KIND, RELATION, isAuthorityKind } from "../../verify/kinds.js";
import { heldFor, naming, note, reply, retraction } from "./drafts.js";
import { need } from "./error.js";
import { add, waits } from "./holding.js";
import { text } from "./input.js";
import { entryOf } from "./member.js";
import { write } from "./turns.js";
import { chain } from "./views.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */

const SHOWN_AGAIN = "Shown again.";
// The rest of a publish record's room is for the removals.
const ADMITS_MAX = 32;
const DECISIONS = ["takedown", "separation", "move", "site"];

/** @param {Member} member */
const checkEditor = ({ me }) =>
  need(me.role === "editor", "forbidden", "Ask an editor.");

/**
 * Reads a check without counting its drafts as seen by the member.
 * @type {(member: Member, claim: string) => Promise<Json>}
 */
const lookUp = (member, claim) => chain({ ...member, seen: new Set() }, claim);

/**
 * A draft wording stands for the one that readers have.
 * @type {(member: Member, entry: Json) => Promise<string | null>}
 */
async function publishedFor(member, entry) {
  if (!waits(entry)) return entry.id;
  if (entry.kind !== "claim") return null;
  return (await lookUp(member, entry.id)).last_published;
}

/**
 * Gives the id of the takedown.
 * @type {(member: Member, id: string, reason?: string) => Promise<string>}
 */
export const takeDown = (member, id, reason) =>
  write(member, ["takeDown", id, reason], async (batch) => {
    checkEditor(member);
    const why = text("reason", reason);
    const entry = await entryOf(member.call, id);
    const fits =
      !isAuthorityKind(entry.kind_number) && !DECISIONS.includes(entry.kind);
    need(fits, "invalid", "This kind of record can't be taken down.");
    const on = await publishedFor(member, entry);
    need(on, "invalid", "Readers don't see a draft.");
    const takedown = await add(batch, reply(KIND.takedown, on, undefined));
    if (why) {
      const draft = note("reason", takedown, { text: why });
      await batch.sign(heldFor(draft, member.me.team));
    }
    return takedown;
  });

/** @type {(member: Member, entry: Json) => Promise<Json[]>} */
async function takedownsOf(member, entry) {
  if (entry.kind === "takedown") return entry.state.retraction ? [] : [entry];
  if (!entry.claim) return [];
  /** @type {Json[]} */
  const all = (await lookUp(member, entry.claim.id)).takedowns;
  return all.filter(({ subject }) =>
    entry.kind === "claim" ? subject.kind === "claim" : subject.id === entry.id,
  );
}

/**
 * Undoes the desk's takedowns of a record, or one takedown by its own id.
 * Gives the id of the first retraction.
 * @type {(member: Member, id: string) => Promise<string>}
 */
export const showAgain = (member, id) =>
  write(member, ["showAgain", id], async (batch) => {
    checkEditor(member);
    const all = await takedownsOf(member, await entryOf(member.call, id));
    need(all.length > 0, "already", "Your desk has not taken this down.");
    for (const one of all) await add(batch, retraction(one.id, SHOWN_AGAIN));
    return batch.records[0].id;
  });

/**
 * Lets out late records. Gives the id of the first publish record.
 * @type {(member: Member, ids: string[]) => Promise<string>}
 */
export const letOut = (member, ids) =>
  write(member, ["letOut", ids], async (batch) => {
    need(member.me.may_publish, "forbidden", "Ask an editor.");
    need(ids.length > 0, "already", "No late record waits.");
    for (const left = [...ids]; left.length > 0; ) {
      const about = naming(RELATION.admits, left.splice(0, ADMITS_MAX));
      await batch.sign({ kind: KIND.publish, body: {}, about });
    }
    return batch.records[0].id;
  });
