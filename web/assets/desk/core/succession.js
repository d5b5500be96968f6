// SPDX-License-Identifier: Apache-2.0
//
// What a new verdict takes over from the team's earlier ones, on all wordings
// of the claim.
import { bodyOf } from "../../verify/body.js";
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { LIST_MAX } from "../../verify/shapes.js";
import { checkSeen } from "./bundle.js";
import { recordOf } from "./evidence.js";
import { ownParts } from "./wordings.js";

/** @import { Draft, Verdict } from "./drafts.js" */
/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */

/**
 * The team's verdicts that stand and were not withdrawn, the newest first.
 * @type {(member: Member, chain: Json) => Json[]}
 */
const upheldIn = ({ me }, chain) =>
  ownParts(chain)
    .flatMap((part) => part.verdicts)
    .filter(({ record }) => record.speaker?.team === me.team)
    .filter(({ record: { state } }) => state.stands && !state.retraction)
    .sort((a, b) => b.record.lsn - a.record.lsn);

/**
 * Fills in what the member has left out.
 * @type {(member: Member, chain: Json, said: Verdict) => Verdict}
 */
export function succeeding(member, chain, said) {
  const earlier = upheldIn(member, chain).filter(
    (verdict) => !verdict.is_superseded && !verdict.record.state.erasure,
  );
  if (!said.supersedes) {
    earlier.forEach(({ record }) => checkSeen(member, recordOf(record)));
  }
  // A verdict that is replaced on a later wording stays current on its own.
  const replaced = earlier
    .filter((verdict) => verdict.is_current)
    .flatMap(({ record }) => named(recordOf(record), RELATION.supersedes));
  const same = earlier
    .filter(({ record }) => !replaced.includes(recordOf(record).id))
    .find(({ rating }) => rating === said.rating);
  const old = (same && bodyOf(recordOf(same.record))) ?? {};
  return {
    ...said,
    label: said.label || (old.label ?? same?.word ?? chain.words[said.rating]),
    lang: said.lang ?? old.language,
    url: said.url ?? old.url,
    published: said.published ?? old.published,
    supersedes: said.supersedes ?? earlier.map(({ record }) => record.id),
  };
}

/**
 * Also names all that the replaced verdicts descend from, as far as there is
 * room. These then stay replaced, whatever becomes of the versions in between.
 * @type {(member: Member, chain: Json, draft: Draft) => Draft}
 */
export function withAncestors(member, chain, draft) {
  const { supersedes } = RELATION;
  const upheld = upheldIn(member, chain).map(({ record }) => recordOf(record));
  const others = draft.about.filter(([relation]) => relation !== supersedes);
  const ids = new Set(
    draft.about.flatMap(([r, id]) => (r === supersedes ? id : [])),
  );
  // The set grows while it is read.
  for (const id of ids) {
    const record = upheld.find((each) => each.id === id);
    for (const older of record ? named(record, supersedes) : []) {
      if (others.length + ids.size < LIST_MAX) ids.add(older);
    }
  }
  /** @type {Draft["about"]} */
  const all = [...ids].map((id) => [supersedes, id]);
  return { ...draft, about: [...others, ...all] };
}
