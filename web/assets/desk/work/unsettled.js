// SPDX-License-Identifier: Apache-2.0
//
// The inbox's rows for edits that have crossed (records.md, 12.13): one that is
// overtaken, a wording that is set aside, and two versions that both count.
import { mayRetract } from "../core/index.js";
import {
  button, choice, link, quietButton, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, h, prose, said } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { problem, t, when } from "../page/words.js";
import { authorOf, excerpt } from "../show/finding.js";
import { changesView, verdictView, wordingChanges } from "../show/verdict.js";
import { loadCheck, replacedBy, wordingOf } from "./check.js";
import { formValues } from "./form-values.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @typedef {(session: Session, item: Json) => unknown} Row */

// In the order of their weight.
const CAUSES = ["minor", "new-facts", "error"];

/**
 * Of several overtaken edits in a row, the weightiest gives cause and note.
 * @type {(check: Check, edit: Json) => {cause: string, what: string}}
 */
function causeOf(check, edit) {
  const [{ cause, what }] = [edit, ...replacedBy(check, edit)]
    .filter(({ version }) => version?.state === "overtaken")
    .map((it) => formValues(it))
    .sort((a, b) => CAUSES.indexOf(b.cause) - CAUSES.indexOf(a.cause));

  return { cause: cause || "minor", what };
}

/** @type {(check: Check, from: Json, edit: Json) => unknown} */
function changesOf(check, from, edit) {
  const [before, after] = [from, edit].map((it) => wordingOf(check, it));

  return [
    before?.text && after?.text && wordingChanges(before, after),
    from.rating && changesView(from, edit, check.allSources),
  ];
}

const restoringFields = () => [
  h("p", "notice", t("again.retracted")),
  choice("cause", "judge.cause", worded("judge.cause", CAUSES.slice(1))),
  textarea("what", "judge.what", { rows: 2 }),
];

/** @type {(session: Session, item: Json) => Promise<void>} */
async function applyAgain(session, { claim, subject, other }) {
  const { me } = session.overview;
  const check = await loadCheck(session, claim.id);
  const [edit, from] = [subject, other]
    .map(({ id }) => check.ours.find(({ record }) => record.id === id));

  if (edit?.version?.state !== "overtaken" || !from) throw problem("changed");
  const restores = check.published.length + check.drafts.length === 0;
  // A draft stays a draft, and gets its approvals like any other.
  const publish = me.may_publish && !me.signoffs && !subject.state.is_waiting;
  const stated = causeOf(check, edit);
  let news = "";

  /** @param {Json} values */
  async function send(values) {
    const { cause, what } = restores ? values : stated;

    if (!cause) throw problem("needs-cause", "cause");
    const outcome = await session.desk.editAgain(
      { edit: subject.id, from: other.id, cause, what, publish },
    ).catch((/** @type {Json} */ error) => {
      // The usual advice is about a form.
      throw error.code === "conflict" ? problem("again-conflict") : error;
    });

    news = outcome.is_published ? "again.published" : "again.waits";
    if (!outcome.id.startsWith("verdict1")) news = "again.same";
  }
  const fields = [changesOf(check, from, edit), restores && restoringFields()];

  if (await ask("again", { send }, fields)) announce(t(news));
}

/** @type {(session: Session, edit: Json) => Promise<boolean>} */
const discard = ({ desk }, { id }) => ask("again.discard", {
  send: async () => void await desk.retract(id, t("again.discard.reason")),
});

/** @type {Row} */
export function overtakenView(session, item) {
  const { subject, cause } = item;

  return [
    h("p", "small", t(`unsettled.${cause}`)),
    acts(
      button("again.open", () => applyAgain(session, item)),
      mayRetract(session.overview.me, subject) &&
        quietButton("again.discard.open", () => discard(session, subject)),
    ),
  ];
}

/** @param {Json} item */
const editLink = ({ claim }) =>
  acts(link("check.correct", `#judge=${claim.id}`));

/** @param {Json} item */
export function setAsideView(item) {
  const { text, speaker, said: day } = item.subject.body ?? {};

  return [
    h("p", "small", t("unsettled.set-aside")),
    prose(text),
    byline(speaker && t("check.speaker", { name: speaker }), day),
    editLink(item),
  ];
}

/** @param {Json} entry Of a verdict. */
const versionView = (entry) => verdictView(
  { ...entry.body, rationale: excerpt(entry.body.rationale) },
  [said(authorOf(entry)), when(entry.time)],
);

/** @param {Json} item */
export const concurrentView = (item) => [
  h("p", "small", t("unsettled.concurrent")),
  [item.subject, item.other].filter((it) => it?.body).map(versionView),
  editLink(item),
];
