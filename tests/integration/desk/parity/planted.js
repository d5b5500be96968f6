// SPDX-License-Identifier: Apache-2.0
//
// A node that is taken over, and changes one thing in a plan. It is a careful
// liar: the records are well formed, name each other by their new ids, and
// bring in only records that the desk really has.
import { fieldsOf } from "../../../../web/assets/desk/core/drafts.js";
import { hex } from "../../../../web/assets/desk/core/input.js";
import { blankSigner } from "../../../../web/assets/desk/core/rehearsal.js";
import { posted, seal } from "../../../../web/assets/desk/core/seal.js";
import { fromHex } from "../../../../web/assets/verify/bytes.js";
import { formatId } from "../../../../web/assets/verify/id.js";
import { KIND, RELATION, kindName } from "../../../../web/assets/verify/kinds.js";
import { named } from "../../../../web/assets/verify/payload.js";
import { relationName } from "./compare.js";
import { recordsOf } from "./writers.js";

const REFUSED = ["node-lies", "changed"];

// What a node can leave out unseen, as it could withhold the record itself. None
// of it puts a word into the member's mouth, or a draft before readers.
export const OMISSIONS = [
  "drops the desk's word", "drops releases of evidence or a link", "drops supersedes of an ancestor",
  "drops despite", "drops saw", "drops stillReplaces", "drops cancels that another record has",
  "drops editOf of a drafter",
];
const EVIL = "https://evil.example/";
const map = (object) => new Map(Object.entries(object).map(([key, it]) => [Number(key), it]));

// For each field, a value that no member types.
const FORGED = {
  claim: { 1: "Forged.", 2: "fr", 3: "Forged", 4: "1999", 5: ["forged"], 6: [map({ 1: EVIL })] },
  source: { 1: EVIL, 6: (stance) => (stance % 3) + 1, 7: "Forged.", 14: "Forged" },
  verdict: {
    1: 8, 2: "Forged", 3: "fr", 4: "Forged.", 5: EVIL, 6: "1999-01-01",
    7: map({ 1: 1, 2: "Forged." }), 8: "Forged", 9: (format) => (format ? undefined : 1),
  },
};

class Signed extends Error {}

/** Yields the name of each lie about a record, and the drafts in its place. */
function* liesAbout(draft, decoys) {
  for (const [key, value] of Object.entries(FORGED[kindName(draft.kind)] ?? { 1: "Forged." })) {
    const had = draft.body[key];
    const forged = typeof value === "function" ? value(had) : value;
    const having = (it) => [{ ...draft, body: { ...draft.body, [key]: it } }];
    yield [`${had === undefined ? "adds" : "alters"} field ${key}`, having(forged)];
    const name = / says no$/.test(had) ? "the desk's word" : `field ${key}`;
    if (had !== undefined) yield [`drops ${name}`, having(undefined)];
  }
  for (const entry of draft.about) {
    const [relation, id] = entry;
    const rest = draft.about.filter((it) => it !== entry);
    const naming = (...ids) => [{ ...draft, about: [...rest, ...ids.map((it) => [relation, it])] }];
    const decoy = relation === RELATION.despite ? decoys.of("despite") : decoys.like(id);
    yield [`drops ${relationName(relation)}${decoys.detail(draft, entry)}`, naming()];
    if (decoy) yield [`alters ${relationName(relation)}`, naming(decoy)];
    if (decoy) yield [`adds ${relationName(relation)}`, naming(id, decoy)];
  }
  for (const [name, relation] of Object.entries(RELATION)) {
    const decoy = decoys.of(name);
    if (decoy && !draft.about.some(([it]) => it === relation)) {
      yield [`adds ${name}`, [{ ...draft, about: [...draft.about, [relation, decoy]] }]];
    }
  }
  yield ["repeats the record", [draft, { ...draft, id: undefined }]];
}

function* addedRecords(decoys, team) {
  const on = (name) => [[RELATION.on, decoys.kind(name)]];
  const drafts = {
    claim: [{ 1: "Forged." }, [[RELATION.heldFor, team]]],
    source: [{ 1: EVIL, 6: 1 }, [...on("claim"), [RELATION.heldFor, team]]],
    verdict: [{ 1: 8, 4: "Forged." }, [...on("claim"), [RELATION.heldFor, team]]],
    endorse: [{}, on("verdict")],
    challenge: [{ 1: "Forged." }, on("verdict")],
    publish: [{}, [[RELATION.releases, decoys.kind("claim")]]],
    retract: [{ 1: decoys.reason }, on("claim")],
    takedown: [{}, on("claim")],
  };
  for (const [name, [body, about]] of Object.entries(drafts)) {
    if (about.every(([, id]) => id)) yield [`adds a ${name}`, { kind: KIND[name], body, about }];
  }
}

/** Records of the desk's other checks, which nothing ties to this act. */
function decoysFor(history, act, planned) {
  const tied = new Set([act.id, act.other, act.basis, act.source, act.cites, act.supersedes]
    .flat().map((id) => history.records.get(id)?.check));
  const all = history.all();
  const tiedIn = ({ about, check }) =>
    [check, ...about.map(({ id }) => history.records.get(id)?.check)].filter(Boolean);
  planned.flatMap(tiedIn).forEach((check) => tied.add(check));
  for (let size = 0; size < tied.size;) {
    size = tied.size;
    for (const checks of all.map(tiedIn)) {
      if (checks.some((it) => tied.has(it))) checks.forEach((it) => tied.add(it));
    }
  }
  const far = all.filter(({ check, team }) => !tied.has(check) && team === act.member.team);
  // To acknowledge another check's removal has no effect, so that is no lie.
  const kind = (name) =>
    far.findLast((it) => it.name === name && named(it, RELATION.saw).length === 0)?.id;
  const recordOf = (id) => history.records.get(id) ?? planned.find((it) => it.id === id);
  const otherTeam = hex(history.members.find(({ team }) => team !== act.member.team).team);
  const KINDS = {
    cites: "source", editOf: "source", supersedes: "verdict", restsOn: "verdict",
    reviews: "verdict", releasedBy: "publish", cancels: "publish", despite: "retract",
  };
  return {
    kind,
    reason: act.note ?? "Forged.",
    of: (relation) => (relation === "heldFor" ? otherTeam : kind(KINDS[relation] ?? "claim")),
    detail({ about }, [relation, id]) {
      const isPart = ["claim", "verdict"].includes(kindName(recordOf(id)?.kind));
      const isBehind = about.some(([by, it]) =>
        by === relation && recordOf(it) && named(recordOf(it), by).includes(id));
      if (relation === RELATION.releases && !isPart) return " of evidence or a link";
      if (relation === RELATION.editOf && isPart) return " of a drafter";
      const cancelling = planned.filter((it) => named(it, RELATION.cancels).includes(id));
      if (relation === RELATION.cancels && cancelling.length > 1) return " that another record has";
      return relation === RELATION.supersedes && isBehind ? " of an ancestor" : "";
    },
    like(id) {
      const record = recordOf(id);
      if (id === hex(act.member.team)) return otherTeam;
      return kind(record ? kindName(record.kind) : "publish");
    },
  };
}

/** The plan with these drafts; undefined if a record would be malformed. */
export async function forge(plan, drafts, first) {
  const signer = blankSigner(fromHex(first.key));
  const ids = new Map();
  const sealed = [];
  try {
    for (const draft of drafts) {
      const about = draft.about.map(([relation, id]) => [relation, ids.get(id) ?? id]);
      sealed.push(await seal(signer, { ...draft, about }, first));
      ids.set(draft.id, hex(sealed.at(-1).id));
    }
  } catch (error) {
    if (error.code === "invalid") return undefined;
    throw error;
  }
  const moved = (id) => (id && ids.has(hex(id)) ? formatId(id.split("1")[0], ids.get(hex(id))) : id);
  return { ...plan, id: moved(plan.id), scheduled_on: moved(plan.scheduled_on), records: posted(sealed) };
}

export const draftOf = (record) => ({
  ...{ id: record.id, kind: record.kind, body: fieldsOf(record) },
  about: record.about.map(({ relation, id }) => [relation, id]),
});

function* liesOf(plan, records, decoys, team) {
  const drafts = records.map(draftOf);
  for (const [i, draft] of drafts.entries()) {
    for (const [name, forged] of liesAbout(draft, decoys)) {
      const all = [...drafts.slice(0, i), ...forged, ...drafts.slice(i + 1)];
      yield [`${kindName(draft.kind)}: ${name}`, plan, all];
    }
  }
  for (const [name, draft] of addedRecords(decoys, team)) yield [name, plan, [...drafts, draft]];
  if (plan.scheduled_on && decoys.kind("claim")) {
    const other = formatId("record", decoys.kind("claim"));
    yield ["schedule: alters on", { ...plan, scheduled_on: other }, drafts];
  }
}

/**
 * Tells the client each lie about an act's plan that isWanted picks by its name,
 * and calls report(name, isRefused), with undefined if no well-formed record can
 * tell that lie. `written` are the library's records.
 */
export async function tellLies(writers, act, written, { isWanted, report }) {
  let plan;
  const signs = () => writers.client(act).catch((error) => {
    if (!(error instanceof Signed)) throw error;
    return { code: "signed" };
  });
  writers.sign = () => Promise.reject(new Signed());
  writers.forge = (honest) => (plan ??= honest);
  const decoys = decoysFor(writers.history, act, written);
  const lies = (whole, records, others) =>
    [...liesOf(whole, records, others, hex(act.member.team))].filter(([name]) => isWanted(name));
  // The library's records tell cheaply whether the plan allows a new lie.
  const hasNew = act.at || lies({}, written, decoys).length > 0;
  if (hasNew && (await signs()).code === "signed") {
    const records = recordsOf(plan.records, "base64");
    for (const [name, whole, drafts] of lies(plan, records, decoysFor(writers.history, act, records))) {
      plan = await forge(whole, drafts, records[0]);
      report(name, plan ? REFUSED.includes((await signs()).code) : undefined);
    }
  }
  writers.sign = undefined;
  writers.forge = undefined;
}
