// SPDX-License-Identifier: Apache-2.0
//
// What a member decides about single articles of the desk's website.
import { checkbox, quietButton, textarea } from "../page/controls.js";
import { h, list } from "../page/dom.js";
import { say } from "../page/words.js";
import { excerpt } from "../show/finding.js";
import { proposal } from "./proposal.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./fields.js").Editing} Editing */

/** @param {Json} question Whether each of its rows is decided alone. */
export const isAboutArticles = ({ doubt }) =>
  ["gone", "removed", "restored"].includes(doubt);

/** @param {Json} check Whether it is shown with such a decision. */
export const needsDecision = ({ difference }) =>
  ["withdrawn", "removed", "restored"].includes(difference);

/** @type {(plan: Json) => Json[]} Each row with its question. */
export const decisionsOf = ({ questions }) => questions
  .filter(isAboutArticles)
  .flatMap((/** @type {Json} */ question) =>
    question.rows.map((/** @type {Json} */ row) => ({ ...row, question })))
  .filter((/** @type {Json} */ { answer }) => answer !== "skip");

/** @param {Json} plan */
export const withdrawalsIn = ({ checks }) =>
  checks.filter((/** @type {Json} */ { difference, outcome }) =>
    difference === "withdrawn" && outcome === "changed").length;

/** @type {(editing: Editing, check: Json) => unknown} */
export function noteField({ get, type }, check) {
  const { difference, url, note } = check;
  const isChange = ["corrected", "removed"].includes(difference);
  if (!url || (!isChange && !note)) return false;
  const [asError, asUpdate] = [`note ${url}`, `update ${url}`];
  let text = get(asUpdate) ?? get(asError) ?? note ?? "";
  let checked = Boolean(get(asUpdate) ?? (!get(asError) && check.is_update));
  function keep() {
    // The cause also applies to the article's own note.
    const line = text || (checked === check.is_update ? "" : (note ?? ""));
    type(asError, checked ? "" : line);
    type(asUpdate, checked ? line : "");
  }
  /** @param {{target: HTMLTextAreaElement}} event */
  function input({ target }) {
    text = target.value.trim();
    keep();
  }
  /** @param {{target: HTMLInputElement}} event */
  function change({ target }) {
    checked = target.checked;
    keep();
  }
  const field = textarea(asError, "website.note", { rows: 2, input });
  field.querySelector("textarea")?.append(text);
  return [field, checkbox(asUpdate, "website.update", { checked, change })];
}

/** @type {(editing: Editing, row: Json) => unknown} */
function choices(editing, row) {
  const { key, question, answer, check } = row;
  const words = `website.ask.${question.doubt}`;
  const { website } = editing.plan;
  const isOfRow = question.doubt !== "removed" && (!website || website.is_file);
  const yes = question.doubt === "gone" ? "withdraw" : "import";
  /** @param {string} value The empty one leaves the question open. */
  const give = (value) => editing.answer(question, [row], value);
  /** @param {{target: HTMLInputElement}} event */
  const change = ({ target }) => give(target.checked ? yes : "");
  return [
    say(isOfRow ? `${words}.row` : words),
    h(
      "div",
      { class: "acts", role: "group", "aria-label": excerpt(check.claim) },
      checkbox(key, `${words}.${yes}`, { checked: answer === yes, change }),
      quietButton(`${words}.skip`, () => give("skip")),
    ),
    answer === yes && noteField(editing, check),
  ];
}

/** @param {import("./plan.js").Planner} planner */
export function decisionFields({ editing, session }) {
  const { role, signoffs } = session.overview.me;
  const mayWithdraw = role === "editor" || signoffs === 0;
  return list("claims", decisionsOf(editing.plan).map((row) => [
    proposal(row.check),
    mayWithdraw || row.question.doubt !== "gone"
      ? choices(editing, row)
      : say("website.for-editor"),
  ]));
}
