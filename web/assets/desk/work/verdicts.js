// SPDX-License-Identifier: Apache-2.0
//
// The published verdicts on a check's page: the desk's own, and other desks'.
import { isLive } from "../core/wordings.js";
import { button, folded, link } from "../page/controls.js";
import { acts, h, said } from "../page/dom.js";
import { go, refresh } from "../page/stage.js";
import { day, section, t, when } from "../page/words.js";
import { requireRecovery } from "../people/recovery.js";
import { authorOf, deskOf, statement } from "../show/finding.js";
import { aside, sourceList, verdictView } from "../show/verdict.js";
import { citedBy, draftsBehind, isReserved, wordingOf } from "./check.js";
import { startDraft } from "./draft.js";
import { formValues } from "./form-values.js";
import { requestButton } from "./inside.js";
import { objectionsTo, orProposal, replyButton } from "./objections.js";
import { staleWords } from "./origins.js";
import { removeButton } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @typedef {(session: Session, check: Check, verdict: Json) => unknown} Of */

/**
 * Who wrote, edited and approved one of the desk's verdicts.
 * @type {(check: Check, verdict: Json) => unknown[]}
 */
export function credits(check, verdict) {
  /** @type {(items: Json[]) => string} */
  const namesOf = (items) =>
    [...new Set(items.map(({ record }) => authorOf(record)))].join(", ");
  const credited = verdict.credit ?? verdict;
  /** @type {Json[]} */
  const endorsements = credited.endorsements;
  const approvers = namesOf(endorsements.filter(({ counts }) => counts));
  const writers = namesOf(draftsBehind(check, credited));
  const signer = authorOf(credited.record);
  const isFinal = !approvers && !verdict.record.state.is_waiting;
  const edited = isFinal ? "check.edited.last" : "check.edited";
  const basis =
    check.theirs.find(({ record }) => record.id === verdict.rests_on?.id);
  return [
    t(writers ? "check.written" : "check.signed", { name: writers || signer }),
    writers && t(edited, { name: signer }),
    approvers && t("check.approved", { name: approvers }),
    basis && t("check.based", { desk: deskOf(basis.record) }),
  ];
}

/** @type {(s: Session, c: Check, v: Json, ...tools: unknown[]) => unknown} */
function verdictRow(session, check, verdict, ...tools) {
  const { record, published } = verdict;
  const { review, retraction } = record.state;
  const rated = check.related.get(verdict);
  const facts = [
    (rated || !check.isOurs(verdict)) && said(deskOf(record)),
    check.isOurs(verdict) && credits(check, verdict),
    published ? day(published) : when(verdict.public_since ?? record.time),
  ].flat();
  const view = verdictView(
    verdict,
    facts,
    retraction && aside(t("finding.withdrawn"), retraction.reason),
    check.outdated.includes(verdict) && h("p", "notice", t("verdict.earlier")),
    review && aside(t("doubt.mark"), review.reason),
    (verdict.changed_original || verdict.rests_on?.is_stale) &&
      h("p", "notice", t("check.stale")),
    verdict.stale_source && h("p", "notice", staleWords(verdict)),
    sourceList(citedBy(check, verdict), (source) =>
      objectionsTo(session, source.record, source.challenges),
    ),
    objectionsTo(session, record, verdict.challenges),
    tools,
  );
  const label = h("b", "", t("check.related"));
  if (rated) view.prepend(h("p", "", label, statement({ body: rated })));
  return view;
}

/** @type {(session: Session, record: Json) => unknown} */
function doubtButton({ desk, overview }, record) {
  const { review } = record.state;
  const end = () => desk.retract(review.by, t("doubt.ended")).then(refresh);
  if (overview.me.role !== "editor") return undefined;
  return review
    ? button("doubt.end", end)
    : replyButton("doubt", record, (id, text) => desk.review(id, text));
}

/**
 * Whether our verdict has a rating, a text or a wording that its original has
 * left behind. cli/commands/cmd_edit.c has the same rule.
 * @type {(check: Check, verdict: Json) => boolean}
 */
function mayTakeOver(check, verdict) {
  const { changed_original: change, rests_on: basis } = verdict;
  return Boolean(change?.id) && (basis.is_stale ||
    change.is_headline_outdated || change.is_rationale_outdated ||
    wordingOf(check, verdict) !== check.chain.claim);
}

/**
 * Opens the form with the change of the check that one of ours rests on. Only
 * what we had copied changes. The original may be on a claim that is set apart.
 * @type {(session: Session, check: Check, id: string) => Promise<void>}
 */
export async function takeOver({ desk }, check, id) {
  const ours = check.ours.find(({ record }) => record.id === id);
  const change = ours?.changed_original;
  if (!ours || !change?.id) return go(`claim=${check.id}`);
  const { body } = await desk.record(change.id);
  const { rating, headline, rationale, lang } = formValues(body);

  startDraft(check, {
    basis: change.id,
    ...(ours.rests_on.is_stale && { rating }),
    ...(change.is_headline_outdated && { headline }),
    ...(change.is_rationale_outdated && { rationale, lang }),
    ...(change.cause && { cause: change.cause, what: change.note }),
  });
  return go(`judge=${check.id}`);
}

/** @type {Of} */
function ourRow(session, check, verdict) {
  const { record } = verdict;
  const tools = acts(
    mayTakeOver(check, verdict) &&
      button("check.take-over", () => takeOver(session, check, record.id)),
    check.drafts.length > 0 && check.waiting.some(isReserved) &&
      link("check.correct.published", `#amend=${check.id}`),
    doubtButton(session, record),
    removeButton(session, "verdict.remove", record) ||
      (!check.chain.is_taken_down &&
        requestButton(session.desk, check, verdict)),
  );
  return verdictRow(session, check, verdict, tools);
}

/** @type {Of} */
function earlierRow(session, check, verdict) {
  const { record, version } = verdict;
  const isLeft = ["overtaken", "outdated"].includes(version?.state);
  return verdictRow(
    session,
    check,
    verdict,
    isLeft && h("p", "notice", t(`version.${version.state}`)),
    (isLeft || record.state.retraction) &&
      acts(removeButton(session, "verdict.remove", record)),
  );
}

/**
 * Opens the form with another desk's text. Their article stays theirs.
 * @type {(check: Check, verdict: Json) => void}
 */
function useVerdict(check, verdict) {
  const { rating, headline, rationale, lang } = formValues(verdict);
  const text = { headline: headline ?? "", rationale: rationale ?? "" };
  startDraft(check, { rating, ...text, lang, basis: verdict.record.id });
  go(`judge=${check.id}`);
}

/** @type {Of} */
function theirRow(session, check, verdict) {
  const key = orProposal(session, "object");
  const object = replyButton(key, verdict.record, async (id, text) => {
    await requireRecovery(session);
    return session.desk.challenge(id, text);
  });
  const use = isLive(check.chain.claim) && !check.outdated.includes(verdict) &&
    button("check.use", () => useVerdict(check, verdict));
  const tools = !check.isOurs(verdict) && acts(use, object);
  return verdictRow(session, check, verdict, tools);
}

/** @type {(session: Session, check: Check) => unknown} */
export const publishedSection = (session, check) =>
  section("check.ours", check.published.map((v) => ourRow(session, check, v)));

/** @type {(session: Session, check: Check) => unknown} */
export function earlierSection(session, check) {
  const rows = check.ours
    .filter(({ rating, record }) => rating && !record.state.is_waiting)
    .filter((verdict) => !check.published.includes(verdict))
    .map((verdict) => earlierRow(session, check, verdict));
  return rows.length > 0 && folded("check.earlier", rows);
}

/** @type {(session: Session, check: Check) => unknown} */
export const othersSection = (session, check) =>
  section("check.theirs", check.theirs.map((v) => theirRow(session, check, v)));
