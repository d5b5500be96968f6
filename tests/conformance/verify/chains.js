// SPDX-License-Identifier: Apache-2.0
//
// Draws chains that no ledger would make. Every signature is right, but grants,
// keys, places in logs and what a record is about are sometimes wrong.
import { encode } from "../../../web/assets/verify/cbor-write.js";
import { KIND, RELATION, isRootKind } from "../../../web/assets/verify/kinds.js";
import { below, oneIn, pick } from "../reading/js/random.js";
import { KEYS, hash, join, map, seal } from "./making.js";

const { found, profile, member, revoke, rotate, claim, verdict } = KIND;
const { endorse, link, challenge, retract, byline, publish } = KIND;
const { on, supersedes, restsOn, reviews, sameAs, replaces, apart } = RELATION;

// A chain has one theme, so that its records meet each other.
const THEMES = [
  [profile, member, revoke, rotate, rotate, verdict, verdict, byline, 9, 99],
  [member, verdict, verdict, endorse, endorse, retract, challenge, revoke],
  [found, claim, link, link, link, verdict, verdict, verdict, retract, publish],
  [found, verdict, verdict, verdict, verdict, retract],
];

const idsOf = (records) =>
  [...new Set(records)].map(({ id }) => id).sort(Buffer.compare);
const maybe = (value, odds = 3) => (oneIn(odds) ? value : undefined);

class Chain {
  made = [];
  ratings = pick([[6], [6, 5], [1, 2], [6, 6, 1, 3]]);

  any(...kinds) {
    const wanted = this.made.filter(({ kind }) => kinds.includes(kind));
    return pick(wanted.length === 0 || oneIn(25) ? this.made : wanted);
  }

  logOf(grant) {
    return this.made.filter((each) => (each.log ?? each) === grant);
  }

  about(kind) {
    const judged = this.any(verdict);
    const target = this.any(verdict, endorse, link, challenge, claim);
    const entries = {
      [member]: { [RELATION.heldFor]: maybe(this.made[0]) },
      [verdict]: {
        [on]: this.any(claim),
        [supersedes]: maybe(judged),
        [restsOn]: maybe(this.any(verdict)),
        [RELATION.editedFrom]: maybe(judged),
        [RELATION.heldFor]: maybe(this.made[0], 9),
      },
      [endorse]: { [on]: judged },
      [challenge]: { [on]: judged, [reviews]: maybe(judged, 2) },
      [retract]: {
        [on]: target,
        [RELATION.erases]: maybe(target, 2),
        [RELATION.editedFrom]: maybe(target, 2),
      },
      [publish]: { [RELATION.releases]: this.any(link, verdict) },
      [link]: {
        [RELATION.heldFor]: maybe(this.made[0]),
        [on]: this.any(claim),
        [pick([sameAs, sameAs, replaces, replaces, apart, 17])]: this.any(claim),
      },
      [byline]: { [on]: this.any(member) },
    }[kind];
    const about = [...map({ ...entries, [1 + below(22)]: maybe(judged, 9) })]
      .filter(([, record]) => record)
      .map(([relation, { id }]) => [relation, id]);
    return about.length > 0 ? about : undefined;
  }

  grant({ kind, named }, under) {
    const lastOf = (grant) => idsOf([0, 1].map(() =>
      pick([this.any(), ...this.logOf(grant)])));
    const ended = this.any(member);
    return {
      [found]: () => [hash(named.bytes)],
      [member]: () => [named.bytes, pick([1, 2, 2, 3]), pick([0, 0, 1, 1, 2])],
      [revoke]: () => [ended.id, lastOf(ended)],
      [rotate]: () => [hash(named.bytes), lastOf(under)],
    }[kind]?.();
  }

  body(kind) {
    const text = `Words ${this.made.length}`;
    const fields = {
      [verdict]: { 1: pick(this.ratings), 2: maybe(text), 4: text },
      [profile]: { 1: maybe(text, 2), 5: maybe(map({ 6: text }), 2) },
    }[kind];
    const salt = Buffer.alloc(oneIn(25) ? 15 : 16);
    return encode(map({ 0: salt, 1: text, ...fields }));
  }

  add(kind) {
    const record = { kind, key: pick(KEYS), named: pick(KEYS), seq: 1 };
    const grants = [found, rotate, ...(kind < 16 ? [] : [member])];
    const under = kind === found ? undefined : this.any(...grants);
    if (under && !oneIn(25)) {
      const isNamed = kind === rotate || under.kind === member;
      record.key = isNamed ? under.named : under.key;
    }
    let prev = [];
    if (!isRootKind(kind)) {
      const log = oneIn(25) ? this.made : this.logOf(under);
      prev = log.length > 0 ? [pick(log), maybe(pick(log)) ?? log.at(-1)] : [];
      record.log = under;
      record.seq += Math.max(0, ...prev.map(({ seq }) => (oneIn(9) ? 1 : seq)));
    }
    const { id, item } = seal(record.key, {
      1: kind,
      2: under?.id ?? Buffer.alloc(32),
      3: record.seq,
      4: idsOf(prev),
      5: this.made.length,
      7: this.grant(record, under),
      8: this.about(kind),
    }, this.body(kind));
    const body = oneIn(kind === link ? 3 : 25) ? null : item[1];
    this.made.push({ ...record, id, item: [item[0], body] });
  }
}

export function drawChain() {
  const chain = new Chain();
  const theme = pick(THEMES);
  const more = Array.from({ length: below(30) }, () => pick(theme));
  [found, claim, member, ...more].forEach((kind) => chain.add(kind));
  const items = [];
  chain.made.forEach(({ item }, i) => items.splice(below(i + 1), 0, item));
  return join({ claim: chain.made[1].id, items });
}
