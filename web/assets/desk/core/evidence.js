// SPDX-License-Identifier: Apache-2.0
//
// Compares the JSON of a node with the signed bytes beside it. An id is the
// hash of those bytes, so afterwards the words shown are the words that the id
// names, and a member who approves the id approves these words.
import { bodyOf } from "../../verify/body.js";
import { fromBase64, toHex } from "../../verify/bytes.js";
import { sha256 } from "../../verify/hash.js";
import { formatId, idOf } from "../../verify/id.js";
import { RELATION, kindName } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { checkRecord, parseRecord } from "../../verify/record.js";
import { unlessRefused } from "../../verify/refusal.js";
import { expect } from "./error.js";
import { hex } from "./input.js";

/** @import { Body } from "../../verify/body.js" */
/** @import { SignedRecord } from "../../verify/record.js" */
/** @typedef {any} Json As docs/engineers/json.md describes it. */

/** @param {Body} place */
const placeJson = ({ textQuote, interview, ...place }) => ({
  url: place.url,
  ...(place.capture && { capture: formatId("capture", place.capture) }),
  quote: place.exact,
  prefix: place.prefix,
  suffix: place.suffix,
  text_quote: textQuote?.exact,
  text_prefix: textQuote?.prefix,
  text_suffix: textQuote?.suffix,
  page: place.page,
  moment_s: place.moment,
  show: place.show,
  interview: interview?.how,
  interview_with: interview?.who,
  interview_date: interview?.date,
});

/** @type {Record<string, ((body: Body) => object) | undefined>} */
const WORDS = {
  capture: ({ url, title, mediaType, sha256: hash }) =>
    ({ url, title, media_type: mediaType, sha256: hash }),
  claim: ({ text, speaker, said }) => ({ text, speaker, said }),
  "page-notice": ({ url, event, reason, newUrl, archive }) =>
    ({ url, event, reason, new_url: newUrl, archive }),
  source: ({ stance, title, note, check }) =>
    ({ stance, title, note, desk: check?.desk, desk_word: check?.word }),
  verdict: ({ rating, label, rationale, url, published, change, ...body }) => ({
    rating,
    label,
    headline: body.headline,
    rationale,
    rationale_format: body.format,
    published,
    review_url: url,
    change_cause: change?.cause,
    change: change?.what,
  }),
};

/** @param {Body} body */
const oneText = ({ note, reason, text, node }) =>
  ({ note, reason, text, node });

/** @type {(shown: Json, signed: object) => void} */
function compare(shown, signed) {
  for (const [key, value] of Object.entries(signed)) {
    expect((shown?.[key] ?? undefined) === value);
  }
}

/** @type {(shown: Json, record: SignedRecord) => void} */
function checkWords(shown, record) {
  const body = bodyOf(record) ?? {};
  const kind = kindName(record.kind);
  compare(shown, (WORDS[kind] ?? oneText)(body));
  if (kind === "source") {
    compare(shown?.place ?? shown, placeJson(body));
  }
  const count = Math.max(shown?.places?.length ?? 0, body.places?.length ?? 0);
  for (let i = 0; i < count; i++) {
    compare(shown.places?.[i], placeJson(body.places?.[i] ?? {}));
  }
}

/** @param {Json} signed */
function parse(signed) {
  try {
    const [envelope, body] = signed;
    return parseRecord(fromBase64(envelope), body ? fromBase64(body) : null);
  } catch {
    return undefined;
  }
}

/**
 * The record behind an entry or a record in brief.
 * @param {Json} brief
 */
export function recordOf(brief) {
  const record = parse(brief?.signed);
  expect(record);
  expect(!record.body || toHex(sha256(record.body)) === record.bodyHash);
  compare(brief, { id: idOf(record), key: formatId("key", record.key) });
  expect(brief.kind === kindName(record.kind));
  return record;
}

/** The envelopes with a good signature. Each check takes a millisecond. */
const proven = new Set();

/**
 * The same, with the check of its signature.
 * @param {Json} brief
 */
export function provenRecordOf(brief) {
  const record = recordOf(brief);
  const [envelope] = brief.signed;
  expect(proven.has(envelope) || unlessRefused(() => [checkRecord(record)]));
  proven.add(envelope);
  return record;
}

/** @type {(entry: Json) => Json} */
export function checkEntry(entry) {
  const record = recordOf(entry);
  checkWords(entry.body, record);
  if (entry.claim) {
    checkWords(entry.claim.body, recordOf(entry.claim));
    const [on = record.id] = named(record, RELATION.on);
    const isDirect = ["claim", "source", "verdict"].includes(entry.kind);
    entry.claim = isDirect && on !== hex(entry.claim.id) ? null : entry.claim;
  }
  return entry;
}

/**
 * Checks a claim and all that its chain shows below it.
 * @type {(chain: Json) => string[]} The ids whose words the chain has, in hex.
 */
export function checkChain(chain) {
  /** @type {string[]} */
  const shown = [];
  /** @type {(part: Json, kind: string, on?: string) => SignedRecord} */
  const check = (part, kind, on) => {
    const record = recordOf(part.record);
    expect(kindName(record.kind) === kind);
    expect(!on || named(record, RELATION.on).includes(on));
    checkWords(part, record);
    if (bodyOf(record)) {
      shown.push(record.id);
    }
    for (const place of part.places ?? [part.place]) {
      if (place?.archived?.record.kind === "capture") {
        expect(check(place.archived, "capture").id === hex(place.capture));
      }
    }
    for (const each of part.endorsements ?? []) {
      check(each, "endorse", record.id);
    }
    for (const each of part.challenges ?? []) {
      check(each, "challenge", record.id);
    }
    for (const each of part.page_notices ?? []) {
      check(each, "page-notice");
    }
    for (const each of part.traces ?? []) {
      const [basis] = named(check(each, "carry", record.id), RELATION.restsOn);
      expect(basis === hex(each.source));
    }
    if (part.credit) {
      const origin = recordOf(part.credit.record);
      for (const each of part.credit.endorsements) {
        check(each, "endorse", origin.id);
      }
    }
    if (part.answer) {
      checkEntry(part.answer);
    }
    return record;
  };
  const { challenges } = chain;
  const claim = check({ ...chain.claim, challenges }, "claim");
  for (const part of chain.verdicts) {
    const cites = named(check(part, "verdict", claim.id), RELATION.cites);
    expect(`${part.cites.map(hex).sort()}` === `${cites}`);
  }
  for (const part of [...chain.sources, ...chain.traced_sources ?? []]) {
    if (part.record.kind === "source" || part.stance) {
      check(part, "source");
    }
  }
  for (const part of chain.links ?? []) {
    check(part, "link");
  }
  return shown;
}

/** @param {Json} part Of a claim. */
export function checkPart({ claim, verdicts }) {
  for (const each of [claim, ...verdicts]) {
    checkWords(each, recordOf(each.record));
  }
}

/**
 * The choices of a plan or a refusal, whose records are checked.
 * @type {(answer: Json) => import("./rehearsal.js").Choice[]}
 */
export function checkChoices({ choices = [] }) {
  for (const { id, entry } of choices) {
    expect(!entry || hex(checkEntry(entry).id) === hex(id));
  }
  return choices;
}
