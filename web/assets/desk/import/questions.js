// SPDX-License-Identifier: Apache-2.0
//
// The questions of a plan. One about single rows shows them all, each with a
// box, and its radio buttons answer for the rest at once.
import { folded } from "../page/controls.js";
import { h, list, said } from "../page/dom.js";
import { say, section, t } from "../page/words.js";
import { isAboutArticles } from "./articles.js";
import { radios, ratingField } from "./fields.js";
import { hasNewReasons, proposal } from "./proposal.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./fields.js").Editing} Editing */

/** @type {(doubt: string, answer: string) => string} */
function meaning(doubt, answer) {
  const isUsual = answer === "skip" && !["blocked", "conflict"].includes(doubt);
  return t(isUsual ? "import.skip" : `import.doubt.${doubt}.${answer}`);
}

/** @type {(doubt: string, answers: string[]) => [string, string][]} */
const optionsOf = (doubt, answers) =>
  answers.map((answer) => [answer, meaning(doubt, answer)]);

/** @type {(doubt: string, check: Json) => unknown} */
function shown(doubt, check) {
  if (doubt === "ratings" || (doubt === "unrated" && !check.rating)) {
    return [
      proposal({ ...check, word: check.rating ? null : "…" }),
      h("small", "", t("import.full-rating", { word: check.word })),
    ];
  }
  const hasReasons = ["retitled", "changes", "unrated", "conflict", "older"]
    .includes(doubt) && !hasNewReasons(check);
  return [
    proposal(check),
    hasReasons && check.rationale && h("small", "", said(check.rationale)),
  ];
}

/** @type {(editing: Editing, question: Json, row: Json) => HTMLElement} */
function rowField(editing, question, row) {
  const { doubt, answers } = question;
  const [yes] = answers.filter((/** @type {string} */ it) => it !== "skip");
  function change() {
    // The rest may be answered before the next plan has come.
    row.answer = box.checked ? yes : "skip";
    return editing.answer(question, [row], row.answer);
  }
  const checked = row.answer === yes;
  const box = h("input", { type: "checkbox", name: row.key, checked, change });
  const state =
    row.answer === "skip"
      ? t("import.left-out")
      : row.answer && !checked && meaning(doubt, row.answer);
  return h(
    "label",
    "tick",
    box,
    h("div", "", shown(doubt, row.check), state && h("mark", "", state)),
  );
}

/** @type {(editing: Editing, question: Json) => unknown} */
function rowFields(editing, question) {
  /** @type {Json[]} */
  const rows = question.rows;
  const { doubt, omitted_rows: more } = question;
  const rest = () =>
    question.answer ? rows : rows.filter(({ answer }) => !answer);
  const answers = radios(
    `answer ${doubt}`,
    question.count === rows.length + more ? question.answer : undefined,
    optionsOf(doubt, question.answers),
    (answer) => editing.answer(question, rest(), answer),
  );
  if (rows.length === 1 || question.answers.length === 1) {
    const all = list("claims", rows.map(({ check }) => shown(doubt, check)));
    return [say("import.affected", { count: rows.length }), all, answers];
  }
  const count = rest().length;
  const key = count < rows.length ? "import.for-rest" : "import.for-all";
  return [
    say("import.tick"),
    list(
      "claims",
      rows.map((row) => rowField(editing, question, row)),
    ),
    more > 0 && say("import.more", { more }),
    say(key, { count }),
    answers,
  ];
}

/** @type {(editing: Editing, question: Json) => unknown} */
const ratingFields = (editing, question) =>
  list(
    "claims",
    question.rows.map((/** @type {Json} */ row) => [
      shown(question.doubt, row.check),
      ratingField(editing, question, row),
    ]),
  );

/** @type {(editing: Editing, question: Json) => unknown} */
const columnAnswers = ({ set }, { key, doubt, count, ...question }) => [
  doubt === "sheet" && say("import.doubt.sheet.warning"),
  say("import.affected", { count }),
  list("claims", question.checks.map(proposal)),
  radios(
    `answer ${key}`,
    question.answer,
    optionsOf(doubt, question.answers),
    (answer) => set([`answer ${key}`, answer]),
  ),
];

/** @type {(editing: Editing, doubt: string, answers: string[]) => unknown} */
function alwaysField({ standing, set }, doubt, answers) {
  const key = `answer ${doubt} always`;
  /** @type {[string, string][]} */
  const options = optionsOf(doubt, answers).map(([answer, text]) => [
    answer,
    t("import.always.answer", { text }),
  ]);
  const field = folded(
    "import.always",
    radios(
      key,
      standing.get(doubt) ?? "",
      [["", t("import.always.ask")], ...options],
      (answer) => set([`answer ${doubt}`, ""], [key, answer]),
    ),
  );
  field.toggleAttribute("open", standing.has(doubt));
  return field;
}

/** @param {Json} question */
const wording = ({ doubt, subject, speaker_column: speakers }) =>
  speakers
    ? t("import.doubt.sheet.speakers", { subject, speakers })
    : t(`import.doubt.${doubt}`, { subject });

/** @type {(question: Json, ...fields: unknown[]) => HTMLElement} */
const frame = (question, ...fields) =>
  h(
    "fieldset",
    question.answer ? "question" : "question open",
    h("legend", "", wording(question)),
    fields,
  );

/** @param {Json} question */
function fieldsFor({ doubt, rows }) {
  if (doubt === "unrated") return ratingFields;
  return rows.length > 0 ? rowFields : columnAnswers;
}

/** @type {(editing: Editing, question: Json) => HTMLElement} */
const questionField = (editing, question) =>
  frame(
    question,
    fieldsFor(question)(editing, question),
    question.takes_always &&
      alwaysField(editing, question.doubt, question.answers),
  );

/**
 * An "always" can be taken back also while it covers no row.
 * @param {Editing} editing
 */
export function questionFields(editing) {
  /** @type {Json[]} */
  const questions = editing.plan.questions;
  const idle = [...editing.standing]
    .filter(([name]) => !questions.some(({ doubt }) => doubt === name))
    .map(([doubt, answer]) =>
      frame(
        { doubt, subject: "…", answer },
        say("import.always.idle"),
        alwaysField(editing, doubt, [answer]),
      ),
    );
  return section("import.questions", [
    ...questions
      .filter((each) => each.doubt !== "unmarked" && !isAboutArticles(each))
      .map((each) => questionField(editing, each)),
    ...idle,
  ]);
}
