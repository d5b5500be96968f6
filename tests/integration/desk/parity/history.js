// SPDX-License-Identifier: Apache-2.0
//
// Random acts. An act is a flat object with what a member types, and ids in hex.
// Most acts go to the newest records of the newest check, so that a short history
// reaches deep states. The others name stale, foreign, wrong or unknown records.
import { fieldsOf } from "../../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../../web/assets/desk/core/input.js";
import { takenOver } from "../../../../web/assets/desk/core/wordings.js";
import { idOf } from "../../../../web/assets/verify/id.js";
import { RELATION, kindName } from "../../../../web/assets/verify/kinds.js";
import { named } from "../../../../web/assets/verify/payload.js";

export const LATER = 4_000_000_000;
const EARLIER = 1_600_000_000;

// Few values, so that edits repeat, undo and contradict each other.
const VALUES = {
  text: ["The fery is free.", "The ferry is free.", "The ferry is free", "It costs 5 euros."],
  speaker: ["Mayor Lee", "Mayor Li"],
  said: ["2020-01-02", "2021"],
  topic: ["boats", "money"],
  place: ["https://forum.example/1", "https://forum.example/2"],
  rating: ["false", "false", "true", "mixed"],
  rationale: ["Tikets are sold.", "Tickets are sold.", "We counted 7 boats."],
  headline: ["Not free", "Not Free"],
  label: ["Hoax", "Wrong"],
  lang: ["en", "de"],
  article: ["https://desk.example/a", "https://desk.example/b"],
  published: ["2020-02-03", "2021-03-04", "2020-02-03", "2021-03-04", "2162-01-01"],
  markdown: [true],
  stance: ["supports", "refutes", "context"],
  url: ["https://stats.example/a", "https://stats.example/b"],
  title: ["Fares", "The fares"],
  note: ["See table two.", "See the table."],
  what: ["We misread it.", "There is a new fare."],
  relation: ["same-as", "same-as", "contradicts", "part-of", "repeats", "replaces", "apart"],
};
const CLEARED = ["speaker", "said", "headline", "label", "lang", "article", "published", "title"];
const ARTICLE = ["headline", "label", "lang", "article", "published", "markdown"];
const WEIGHTS = {
  claim: 4, source: 4, verdict: 10, edit: 36, reword: 5, approve: 7, publish: 5, link: 5,
  challenge: 3, answer: 1, review: 3, withdraw: 5, "take-down": 2, "show-again": 3,
  "edit-source": 3, split: 1, "carry-on": 1,
};
const NAMES = Object.entries(WEIGHTS).flatMap(([name, weight]) => Array(weight).fill(name));

/** Numbers from 0 to 1 (mulberry32). */
export function seeded(seed) {
  return () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

export class History {
  /** By id. Each has `name`, its kind's; `team`; and `check`, its first claim. */
  records = new Map();

  released = new Set();
  retracted = new Set();

  constructor(random, members) {
    Object.assign(this, { random, members });
  }

  chance = (share) => this.random() < share;
  pick = (list) => list[Math.floor(this.random() * list.length)];
  recent = (list) => (this.chance(0.7) ? list.at(-1) : this.pick(list));
  all = (...kinds) =>
    [...this.records.values()].filter(({ name }) => kinds.length === 0 || kinds.includes(name));

  isDraft = (record) => named(record, RELATION.heldFor).length > 0 && !this.released.has(record.id);

  /** Gives each of these fields a value, with a chance. */
  fields(share, ...names) {
    const chosen = names.filter(() => this.chance(share));
    return Object.fromEntries(chosen.map((name) => [name, this.pick(VALUES[name])]));
  }

  changes(share, ...names) {
    const fields = this.fields(share, ...names);
    for (const name of CLEARED) if (name in fields && this.chance(0.25)) fields[name] = "";
    return fields;
  }

  add(act, records) {
    for (const record of records) {
      const check = this.records.get(act.id)?.check ?? record.id;
      const [on] = named(record, RELATION.on);
      const more = { name: kindName(record.kind), team: act.member.team, check, on };
      this.records.set(record.id, { ...record, ...more });
      named(record, RELATION.releases).forEach((id) => this.released.add(id));
      if (more.name === "retract") this.retracted.add(on);
    }
  }

  /** The id of a record of these kinds; rarely one that is `flawed`. */
  target(...kinds) {
    const all = this.all(...kinds);
    if (!this.flawed && this.chance(0.02)) {
      const wrong = this.all().filter(({ name }) => !kinds.includes(name));
      this.flawed = true;
      return (this.chance(0.7) && this.pick(wrong)?.id) || "ab".repeat(32);
    }
    const isOwn = this.chance(0.85);
    const keepsEnded = this.chance(0.3);
    const ofCheck = all.filter(({ id, check }) => check === this.check && (keepsEnded || !this.retracted.has(id)));
    const own = ofCheck.filter(({ team }) => team === this.member.team);
    const near = isOwn && own.length > 0 ? own : ofCheck;
    const found = this.chance(0.95) ? this.recent(near) : this.pick(all);
    this.isLacking ||= !found;
    return found?.id;
  }

  /** The id of another check's record, if there is one. */
  other(kind) {
    const far = this.all(kind).filter(({ check }) => check !== this.check);
    return (this.chance(0.9) && this.pick(far)?.id) || this.target(kind);
  }

  cites(share) {
    const has = this.all("source").some(({ check }) => check === this.check);
    const wanted = [1, 2].filter(() => has && this.chance(share));
    return [...new Set(wanted.map(() => this.target("source")))];
  }

  hour(share) {
    if (!this.chance(share)) return {};
    const isPast = !this.flawed && this.chance(0.1);
    this.flawed ||= isPast;
    return { at: isPast ? EARLIER : LATER };
  }

  going = () => (this.chance(this.member.signoffs > 0 ? 0.1 : 0.6) ? { publish: true } : this.hour(this.member.signoffs > 0 ? 0.03 : 0.25));

  cause(causes) {
    const cause = this.pick(causes);
    return { cause, ...(cause && cause !== "minor" && this.fields(1, "what")) };
  }

  /** The member opens a check, as in the app. Gives its chain, or sets `unread`. */
  async read(id) {
    let record = this.records.get(id);
    while (record?.on) record = this.records.get(record.on);
    if (record?.name !== "claim") return undefined;
    const { desk } = this.member;
    const open = (claim) => desk.chain(claim).catch((error) => void (this.unread = error));
    const chain = await open(idOf(record));
    return chain && hex(chain.current) !== record.id ? open(chain.current) : chain;
  }

  verdict() {
    const theirs = this.all("verdict").filter(({ team }) => team !== this.member.team);
    return {
      id: this.target("claim"),
      ...this.fields(1, "rating", "rationale"),
      ...this.fields(0.15, ...ARTICLE),
      cites: this.cites(0.5),
      ...(this.chance(0.1) && { basis: (this.recent(theirs) ?? this.pick(this.all("verdict")))?.id }),
      ...(this.chance(0.06) && { beside: true }) ||
        (this.chance(0.06) && { supersedes: [this.target("verdict")] }),
      ...this.cause(this.chance(0.2) ? ["error", "new-facts"] : [undefined]),
      ...this.going(),
    };
  }

  /** The desk's verdict on another desk's claim that it has taken over. */
  carried(chain) {
    const isOurs = ({ record }) => this.records.get(hex(record.id))?.team === this.member.team;
    const verdict = chain && takenOver(chain, isOurs)
      .flatMap(({ verdicts }) => verdicts).filter(isOurs).findLast((it) => !it.is_superseded);
    return verdict && this.records.get(hex(verdict.record.id));
  }

  /** It begins from a verdict and its wording, or else from the newest wording. */
  async edit() {
    const id = this.target("claim");
    const chain = await this.read(id);
    const wordings = [id, ...chain?.wordings.map(hex) ?? []];
    const verdicts = this.all("verdict")
      .filter(({ team, on }) => team === this.member.team && wordings.includes(on));
    const from = this.recent(verdicts) ?? this.carried(chain);
    const isOwn = chain && this.records.get(id).team === this.member.team;
    const newest = isOwn ? hex(chain.current) : id;
    const hasSource = this.chance(0.3) && this.cites(1).length > 0;
    const cited = from ? named(from, RELATION.cites) : [];
    const added = from ? this.cites(0.12).filter((it) => !cited.includes(it)) : [];
    const drops = cited.length > 0 && this.chance(0.05);
    return {
      id: from && wordings.includes(from.on) ? from.on : newest,
      from: from?.id,
      ...this.changes(from ? 0.35 : 0.9, "text"),
      ...this.changes(0.08, "speaker", "said", "topic"),
      ...(from && this.changes(0.2, "rating", "rationale")),
      ...(from && this.changes(0.07, ...ARTICLE)),
      ...(!from && this.chance(0.3) && this.fields(1, "rating", "rationale")),
      ...(hasSource && { source: this.target("source") }),
      ...(hasSource && this.changes(0.4, "stance", "url", "title", "note")),
      ...((drops || added.length > 0) &&
        { recites: true, drops, cites: [...cited.slice(Number(drops)), ...added] }),
      ...this.cause([undefined, "minor", "minor", "error", "new-facts"]),
      ...this.going(),
    };
  }

  link() {
    const kind = this.chance(0.3) ? "source" : "claim";
    return {
      ...{ id: this.target(kind), other: this.other(kind), ...this.fields(0.3, "note") },
      ...(kind === "source" ? { relation: "rests-on" } : this.fields(1, "relation")),
    };
  }

  /** The client's reword and editSource take all fields that they know. */
  whole(id, keys, changes) {
    const old = fieldsOf(this.records.get(id) ?? {});
    const kept = Object.entries(keys)
      .map(([name, key]) => [name, typeof old[key] === "string" ? old[key] : undefined]);
    return { id, ...Object.fromEntries(kept), ...changes };
  }

  details(name) {
    const some = (...names) => this.fields(0.3, ...names);
    const note = this.fields(1, "note");
    const part = () => this.target(this.pick(["claim", "source", "verdict", "verdict"]));
    return {
      claim: () => ({ ...this.fields(1, "text"), ...some("speaker", "said", "topic", "place") }),
      source: () =>
        ({ id: this.target("claim"), ...this.fields(1, "stance", "url"), ...some("title", "note") }),
      verdict: () => this.verdict(),
      edit: () => this.edit(),
      reword: () => this.whole(this.target("claim"), { speaker: 3, said: 4 },
        { ...this.fields(1, "text"), ...some("speaker", "said", "place", "note") }),
      "edit-source": () => this.whole(this.target("source"), { note: 7 },
        { ...this.fields(1, "stance"), ...some("title", "note") }),
      "carry-on": () => ({ id: this.target("claim"), ...this.fields(1, "text") }),
      split: () => ({ id: this.target("claim"), ...this.fields(1, "text") }),
      approve: () =>
        ({ id: this.target(this.chance(0.85) ? "verdict" : "claim"), ...some("note"), ...this.hour(0.08) }),
      publish: () => ({
        id: this.chance(0.8) ? part() : this.target("link", "challenge", "carry", "schedule"),
        ...this.hour(0.1),
      }),
      link: () => this.link(),
      challenge: () => ({ id: part(), ...note, cites: this.cites(0.2) }),
      answer: () => ({ id: this.target("challenge"), ...note }),
      review: () => ({ id: this.target("verdict"), ...note }),
      withdraw: () => ({
        id: this.chance(0.6) ? part() : this.target("link", "challenge", "endorse", "schedule"),
        ...note,
        ...this.pick([{}, {}, {}, {}, { all: true }, { all: true }, { answer: "go-back" },
          { all: true, answer: "with-parts" }]),
      }),
      "take-down": () => ({ id: part() }),
      "show-again": () => {
        const takedown = this.chance(0.8) && this.recent(this.all("takedown"));
        return { id: takedown ? this.pick([takedown.on, takedown.on, takedown.id]) : part() };
      },
    }[name]();
  }

  /** Most of the time, what a desk would do next with the check. */
  choose() {
    const last = this.all("claim", "verdict", "takedown", "retract").findLast((it) => it.check === this.check);
    if (!last) return "claim";
    if (last.name === "takedown" && this.chance(0.3)) return "show-again";
    if (last.name === "claim" && this.chance(0.4)) return this.pick(["source", "verdict", "verdict"]);
    const waits = last.name === "verdict" && this.isDraft(last);
    return waits && this.chance(0.35) ? this.pick(["approve", "approve", "publish"]) : this.pick(NAMES);
  }

  actor(name) {
    const claims = this.all("claim").filter(({ check }) => check === this.check);
    const isForeign = name === "carry-on" || this.chance(claims.every(this.isDraft) ? 0.03 : 0.15);
    const needsEditor = ["approve", "publish", "review", "withdraw", "take-down", "show-again"];
    const isEditor = needsEditor.includes(name) && this.chance(0.7);
    return this.pick(this.members
      .filter(({ team }) => name === "claim" || (team === claims[0].team) !== isForeign)
      .filter(({ role }) => !isEditor || role === "editor"));
  }

  async next() {
    const checks = [...new Set(this.all("claim").map(({ check }) => check))];
    Object.assign(this, { flawed: false, unread: undefined, isLacking: false, check: this.recent(checks) });
    const name = this.choose();
    this.member = this.actor(name);
    const details = await this.details(name);
    return this.isLacking ? this.next() : this.prepare(name, details);
  }

  /** An act of corners.js. `ids` are those that the earlier ones gave. */
  async scripted([name, as, fields], ids) {
    const idIn = (value) => (Number.isInteger(value) && value < ids.length ? ids[value] : value);
    const details = Object.fromEntries(Object.entries(fields)
      .map(([key, value]) => [key, Array.isArray(value) ? value.map(idIn) : idIn(value)]));
    Object.assign(this, { member: this.members.find((it) => it.name === as), unread: undefined });
    await this.read(details.id);
    return this.prepare(name, details);
  }

  /** The member reads what the act will publish or replace. */
  async prepare(name, details) {
    if (["verdict", "approve", "publish", "edit-source"].includes(name)) await this.read(details.id);
    const parts = (name === "approve" && (await this.read(details.id))?.parts) || [];
    for (const part of parts) await this.read(hex(part.claim.record.id));
    for (const id of [details.cites ?? [], details.source ?? []].flat()) await this.read(id);
    const touched = [details.id, details.source];
    const traced = this.all("carry").filter(({ on }) => touched.includes(on))
      .flatMap(({ about }) => about.map(({ id }) => id));
    const isBlind = /^(edit|take-down)/.test(name) && [...touched, ...traced]
      .map((id) => this.records.get(id))
      .some((it) => it && it.team !== this.member.team && this.isDraft(it));
    return { act: name, member: this.member, flawed: this.flawed, isBlind, ...details };
  }
}
