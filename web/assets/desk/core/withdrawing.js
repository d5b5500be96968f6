// SPDX-License-Identifier: Apache-2.0
//
// Withdraws a record with what belongs to it (corrections.md). The node
// proposes the parts; the client signs only for those of its own team.
import { fromHex } from "../../verify/bytes.js";
import { formatId } from "../../verify/id.js";
import { RELATION } from "../../verify/kinds.js";
import { naming, retraction } from "./drafts.js";
import { expect, need } from "./error.js";
import { checkEntry, recordOf } from "./evidence.js";
import { add, isFinal, mayRetract } from "./holding.js";
import { hex } from "./input.js";
import { readGrant } from "./member.js";
import { write } from "./turns.js";

/** @import { Draft } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */

const REPLACED = "A later verdict has replaced it.";
const ARTICLE_HASH_SIZE = 12;

/** @type {(member: Member, entries: Json[]) => Promise<void>} */
async function checkOurs({ call, me }, entries) {
  const records = entries.map(checkEntry).map(recordOf);
  const keys = new Map(records.map(({ auth, key }) => [auth, key]));
  for (const [auth, key] of keys) {
    const by = await readGrant(call, formatId("record", auth), fromHex(key));
    expect(by.team === me.team);
  }
}

/**
 * A second retraction says something only if it asks for the erasure. What the
 * operator has erased is still at the partners'.
 * @type {(entry: Json, erase: boolean) => boolean}
 */
const isDue = ({ state }, erase) =>
  !(erase ? state.erasure?.by : state.retraction);

/**
 * With the hash of its article, an erased check stays out of later imports.
 * @type {(id: string, reason: string, parts: Json[]) => Draft}
 */
function erasure(id, reason, parts) {
  const draft = retraction(id, reason, true);
  const article = parts.find((part) => part.id === id)?.article;
  const hash = article && fromHex(article).slice(0, ARTICLE_HASH_SIZE);
  return { ...draft, body: { ...draft.body, 2: hash } };
}

/**
 * What keeps the earlier wordings replaced (records.md, 9.6).
 * @type {(id: string, parts: Json[]) => Draft["about"]}
 */
const stillReplacing = (id, parts) =>
  parts.find((part) => part.id === id)?.still_replaces
    ? naming(RELATION.stillReplaces, [id])
    : [];

/**
 * What makes a retraction the removal of a check or rating (records.md, 15.5).
 * @param {Json} parts
 */
const removalOf = ({ removes, removes_rating: rating, saw }) => [
  ...naming(RELATION.removes, removes),
  ...naming(RELATION.removesRating, rating),
  ...naming(RELATION.saw, saw),
];

/**
 * Gives the id of the first retraction.
 * @param {Member} member
 * @param {string} id
 * @param {string} reason
 * @param {{erase?: boolean, all?: boolean, along?: string[]}} options
 */
export const withdraw = (member, id, reason, options = {}) =>
  write(member, ["withdraw", id, reason, options], async (batch) => {
    const { erase = false, all = false, along = [] } = options;
    const answer = await member.call("parts", { id, all });
    /** @type {{records: Json[], revived: Json[]}} */
    const { records, revived } = answer;
    const [first, ...parts] = records;
    need(first && !isFinal(first), "invalid", "This can't be withdrawn.");
    expect(hex(first.id) === hex(id));
    await checkOurs(member, [...records, ...revived]);
    need(mayRetract(member.me, first), "forbidden", "Ask an editor.");
    /** @type {(entries: Json[], erases: boolean) => string[]} */
    const due = (entries, erases) =>
      entries
        .filter((one) => !isFinal(one) && mayRetract(member.me, one))
        .flatMap((one) => (isDue(one, erases) ? one.id : []));
    // A sign-off goes along only to lose its remark.
    const going = parts.filter(({ kind }) => erase || kind !== "endorse");
    const ids = [...due([first, ...going], erase), ...along];
    const drafts = [
      ...ids.map((part) =>
        erase ? erasure(part, reason, records) : retraction(part, reason),
      ),
      ...due(all ? [] : revived, false).map((old) => retraction(old, REPLACED)),
    ];
    need(drafts.length > 0, "already", "This was withdrawn already.");
    batch.aim = { subject: id };
    const erasesAll = erase && all && member.me.role === "editor";
    for (const [i, draft] of drafts.entries()) {
      await add(batch, draft, [
        ...(erasesAll ? [] : stillReplacing(ids[i], records)),
        ...(all && i === 0 ? removalOf(answer) : []),
      ]);
    }
    return batch.records[0].id;
  });
