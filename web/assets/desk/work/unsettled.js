// SPDX-License-Identifier: Apache-2.0
//
// The inbox's steps for edits that have crossed (records.md, 12.13 and 12.14):
// one that is stale or overtaken, a wording that is set aside, and two versions
// that both count.
import { isLive } from "../core/wordings.js";
import { choice, textarea, worded } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { byline, h, prose, said } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { problem, t, when } from "../page/words.js";
import { authorOf, excerpt } from "../show/finding.js";
import { changesView, verdictView, wordingChanges } from "../show/verdict.js";
import { loadCheck, replacedBy, wordingOf } from "./check.js";
import { decide } from "./decide.js";
import { formValues } from "./form-values.js";
import { askToPublish, earlierHour } from "./publish.js";

/** @import { Acts } from "../core/index.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */

// In the order of their weight.
const CAUSES = ["minor", "new-facts", "error"];

/**
 * Of several overtaken edits in a row, the weightiest gives cause and note.
 * @type {(check: Check, edit: Json) => {cause?: string, what?: string}}
 */
function causeOf(check, edit) {
  const [{ cause, what }] = [edit, ...replacedBy(check, edit)]
    .filter((it) => it === edit || it.version?.state === "overtaken")
    .map((it) => formValues(it))
    .sort((a, b) => CAUSES.indexOf(b.cause) - CAUSES.indexOf(a.cause));

  const isOvertaken = edit.version?.state === "overtaken";

  return { cause: cause || (isOvertaken ? "minor" : undefined), what };
}

/** @type {(check: Check, from: Json, edit: Json) => unknown} */
function changesOf(check, from, edit) {
  const [before, after] = [from, edit].map((it) => wordingOf(check, it));

  return [
    before?.text && after?.text && wordingChanges(before, after),
    from.rating && changesView(from, edit, check.allSources),
  ];
}

/** @param {boolean} restores A minor edit brings back no verdict. */
const causeFields = (restores) => [
  restores && h("p", "notice", t("again.retracted")),
  choice(
    "cause", "judge.cause", worded("judge.cause", CAUSES.slice(+restores))),
  textarea("what", "judge.what", { rows: 2 }),
];

/** @param {Json} record Of a claim. */
export const wordingView = ({ body: { text, speaker, said: day } = {} }) => [
  prose(text),
  byline(speaker && t("check.speaker", { name: speaker }), day),
];

/**
 * What is applied, and with which cause. A first verdict has no earlier one.
 * @type {(check: Check, item: Json) =>
 *   {view: unknown, cause?: string, what?: string}}
 */
function readEdit(check, { subject, other }) {
  const [edit, from] = [subject, other]
    .map((it) => check.ours.find(({ record }) => record.id === it?.id));

  if (subject.kind === "claim") return { view: wordingView(subject) };
  if (!edit || !isLive(edit) || (other && !from)) throw problem("changed");
  return from
    ? { view: changesOf(check, from, edit), ...causeOf(check, edit) }
    : { view: verdictView(edit, []) };
}

/** @type {(session: Session, item: Json) => Promise<void>} */
export async function applyAgain(session, item) {
  const { claim, subject, other } = item;
  const { me } = session.overview;
  const check = await loadCheck(session, claim.id);
  const { view, ...stated } = readEdit(check, item);
  const restores =
    Boolean(other) && check.published.length + check.drafts.length === 0;
  const needsCause = restores || (!stated.cause && check.published.length > 0);
  // A draft gets its approvals like any other. An edit that needs none can't be
  // a draft, so the member sees the page, and says when it goes out.
  const publish = me.may_publish && !me.signoffs && !subject.state.is_waiting;
  const asksForHour = me.may_publish && !me.signoffs && !publish &&
    (check.published.length > 0 || restores);
  let news = "";

  /** @type {(acts: Acts, values: Json, how: Json) => Promise<void>} */
  async function apply(acts, values, how) {
    const { cause, what } = needsCause ? values : stated;

    if (needsCause && !cause) throw problem("needs-cause", "cause");
    const outcome = await acts.editAgain(
      { edit: subject.id, from: other?.id, cause, what, ...how },
    ).catch((/** @type {Json} */ error) => {
      // The usual advice is about a form.
      throw error.code === "conflict" ? problem("again-conflict") : error;
    });

    news = outcome.is_published ? "again.published" : "again.waits";
    if (outcome.id.startsWith("record1")) news = "again.same";
  }
  /** @type {Json} */
  let answers = {};
  let decided = session;
  /** @param {Json} values */
  async function send(values) {
    answers = values;
    const next = await decide(session, (it) => apply(it, values, { publish }));

    if (!next) throw problem("undecided");
    decided = next;
    if (!asksForHour) await apply(decided.desk, values, { publish });
  }
  const fields = [view, needsCause && causeFields(restores)];

  if (!await ask("again", { send }, fields)) return;
  if (asksForHour && !await askToPublish(decided,
    (acts, at) => apply(acts, answers, { publish: !at, at }), undefined,
    earlierHour(item))) return;
  announce(t(news));
}

/** @type {(session: Session, edit: Json) => Promise<boolean>} */
export const discard = ({ desk }, { id }) => ask("again.discard", {
  send: async () => void await desk.retract(id, t("again.discard.reason")),
});

/** @param {Json} entry Of a verdict. */
export const versionView = (entry) => verdictView(
  { ...entry.body, rationale: excerpt(entry.body.rationale) },
  [said(authorOf(entry)), when(entry.time)],
);
