// SPDX-License-Identifier: Apache-2.0
//
// The controls that correct a plan. Each changes one line of the map.
import { RATINGS } from "../../verify/kinds.js";
import {
  REQUIRED,
  folded,
  quietButton,
  select,
  submit,
  textarea,
  worded,
} from "../page/controls.js";
import { acts, h, said } from "../page/dom.js";
import { form } from "../page/form.js";
import { day, language, say, section, t } from "../page/words.js";
import { excerpt } from "../show/finding.js";
import { proposal } from "./proposal.js";

/** @typedef {import("../page/dom.js").Json} Json */
/**
 * @typedef {object} Editing
 * @property {Json} plan
 * @property {(key: string) => string | undefined} get
 * @property {(...lines: [string, string][]) => Promise<void>} set Plans again.
 * @property {(question: Json, rows: Json[], answer: string) => Promise<void>}
 *   answer Likewise, for some rows of a question.
 * @property {Map<string, string>} standing The answer for later rows, by doubt.
 * @property {(key: string, note: string) => void} type Sets a note for readers.
 */

const FIELDS = [
  "skip",
  "claim",
  "word",
  "url",
  "published",
  "speaker",
  "said",
  "appearances",
  "title",
  "rationale",
  "sources",
  "topics",
  "language",
  "desk",
  "status",
];
// Each with the languages that people know it by.
const ENCODINGS = {
  "windows-1252": ["en", "de", "fr", "es", "pt"],
  "windows-1250": ["cs", "pl", "hu", "ro"],
  "windows-1251": ["ru", "uk", "bg"],
  "windows-1253": ["el"],
  "windows-1254": ["tr"],
  "windows-1255": ["he"],
  "windows-1256": ["ar", "fa"],
  "windows-1257": ["et", "lv", "lt"],
  "windows-1258": ["vi"],
  "windows-874": ["th"],
  shift_jis: ["ja"],
  gbk: ["zh-Hans"],
  big5: ["zh-Hant"],
  "euc-kr": ["ko"],
  macintosh: ["en", "de", "fr", "es", "pt"],
};
const WORDS_MAX = 100;
const EXAMPLE_MAX = 70;

/**
 * @type {(editing: Editing, key: string, label: string, value: string,
 *   options: [string, string][]) => HTMLElement}
 */
function menu({ set }, key, label, value, options) {
  const change = () => set([key, element.value]);
  const all = options.map(([each, text]) =>
    h("option", { value: each, selected: each === value }, text),
  );
  const element = h("select", { name: key, "aria-label": label, change }, all);
  return element;
}

/**
 * @type {(key: string, value: string | undefined, options: [string, string][],
 *   choose: (value: string) => unknown) => HTMLElement[]}
 */
export const radios = (key, value, options, choose) =>
  options.map(([each, text]) => {
    const change = () => choose(each);
    const checked = each === value;
    const radio = {
      type: "radio",
      name: key,
      value: each,
      checked,
      change,
    };
    return h("label", "tick", h("input", radio), text);
  });

/** @param {Editing} editing Shows a line of a file that is not UTF-8. */
export function encodingField(editing) {
  const { encoding_sample: sample, lacks } = editing.plan;
  const chosen = editing.get("encoding") ?? "";
  const names = new Intl.DisplayNames(language, { type: "language" });
  /** @type {[string, string][]} */
  const options = Object.entries(ENCODINGS).map(([name, tags]) =>
    [name, `${tags.map((tag) => names.of(tag)).join(", ")} (${name})`]);
  const isOpen = lacks === "encoding";
  return sample && h(
    "fieldset",
    isOpen ? "question encoding open" : "question encoding",
    h("legend", "", t("import.encoding.text")),
    menu(editing, "encoding", t("import.encoding"), chosen,
      [["", t("import.words.unknown")], ...options]),
    h("p", { class: "sample", dir: "auto" }, said(sample)),
    chosen && say(isOpen ? "import.encoding.wrong" : "import.encoding.check"),
  );
}

/** @param {Editing} editing */
export function ownField(editing) {
  const options = worded("import.own", ["yes", "no"]);
  const legend = h("legend", "", t("import.own"));
  const answers = radios("own", editing.get("own"), options, (value) =>
    editing.set(["own", value]),
  );
  return h("fieldset", "", legend, answers);
}

/** @type {(key: string, heads: string[], rows: unknown[][]) => unknown} */
const table = (key, heads, rows) =>
  rows.length > 0 &&
  h(
    "table",
    "mapping",
    h(
      "thead",
      "",
      h(
        "tr",
        "",
        heads.map((head) => h("th", { scope: "col" }, t(`${key}.${head}`))),
      ),
    ),
    h(
      "tbody",
      "",
      rows.map((cells) =>
        h(
          "tr",
          "",
          cells.map((cell) => h("td", "", cell)),
        ),
      ),
    ),
  );

/** @param {Editing} editing */
export function columnFields(editing) {
  /** @type {Json[]} */
  const columns = editing.plan.columns;
  const options = worded("import.field", FIELDS);
  const rows = columns
    .filter(({ name, field }) => name && (!field || FIELDS.includes(field)))
    .map(({ name, field, example }) => [
      [said(name), h("small", "", said(excerpt(example ?? "", EXAMPLE_MAX)))],
      menu(editing, `column ${name}`, name, field ?? "skip", options),
    ]);
  return section(
    "import.columns",
    table("import.columns", ["from", "to"], rows),
  );
}

/** @param {Editing} editing */
export function wordFields(editing) {
  /** @type {Json[]} */
  const words = editing.plan.words.slice(0, WORDS_MAX);
  /** @type {[string, string][]} */
  const options = [...worded("rating", RATINGS), ["skip", t("import.skip")]];
  const rows = words.map(({ word, rating, count }) => [
    [
      said(excerpt(word, EXAMPLE_MAX)),
      h("small", "", t("import.rows", { count })),
    ],
    menu(
      editing,
      `word ${word}`,
      word,
      rating ?? "",
      rating ? options : [["", t("import.words.unknown")], ...options],
    ),
  ]);
  return section("import.words", table("import.words", ["from", "to"], rows));
}

/** @param {Json} plan Whether dates were refused for lack of an order. */
export const needsOrder = ({ remarks }) =>
  remarks.some((/** @type {Json} */ { text }) => text.includes("--dates"));

/** @param {Editing} editing */
export function dateField(editing) {
  const { date, date_cell: cell, columns } = editing.plan;
  const options = worded("import.dates", ["guess", "day-first", "month-first"]);
  options[0][0] = "";
  const order = editing.get("dates") ?? "";
  return section(
    "import.dates",
    date &&
      !needsOrder(editing.plan) &&
      say("import.dates.read", { cell, date: day(date) }),
    columns.length > 0 &&
      menu(editing, "dates", t("import.dates"), order, options),
  );
}

/** @type {(editing: Editing, check: Json) => unknown} */
export function linkFields({ set }, check) {
  const { links, is_verdict: isVerdict, omitted_links: omitted } = check;
  const boxes = links.map((/** @type {Json} */ { url, is_taken: checked }) => {
    const change = () => set([`link ${url}`, checked ? "skip" : "source"]);
    const box = {
      type: "checkbox",
      name: `link ${url}`,
      checked,
      change,
    };
    return h("label", "tick", h("input", box), said(url));
  });
  const count = links.filter((/** @type {Json} */ l) => l.is_taken).length;
  const summary = h("summary", "", t("import.links", { count }));
  if (!isVerdict || boxes.length === 0) return false;
  return [
    h("details", "", summary, boxes),
    omitted > 0 && say("import.links-omitted", { count: omitted }),
  ];
}

/** @type {(editing: Editing, check: Json) => HTMLElement} */
export const leaveOutButton = ({ set }, { url }) =>
  quietButton("import.leave-out", () => set([`rating ${url}`, "skip"]));

/**
 * Asks for the rating of an article whose own is unknown.
 * @type {(editing: Editing, question: Json, row: Json) => unknown}
 */
export function ratingField(editing, question, row) {
  /** @type {(...lines: [string, string][]) => Promise<void>} */
  const set = ([, rating]) => editing.answer(question, [row], rating);
  const label = t("import.doubt.unrated.of", {
    claim: excerpt(row.check.claim, EXAMPLE_MAX),
  });
  return acts(
    menu({ ...editing, set }, row.key, label, row.answer ?? "", [
      ["", t("import.words.unknown")],
      ...worded("rating", RATINGS),
    ]),
    leaveOutButton(editing, row.check),
  );
}

/**
 * Asks for what an article without markup lacks.
 * @type {(editing: Editing, check: Json) => unknown}
 */
export function articleForm(editing, check) {
  const { url } = check;
  /** @type {import("../page/form.js").Plan["send"]} */
  const send = ({ claim, rating }) =>
    editing.set([`claim ${url}`, claim], [`rating ${url}`, rating]);
  const rating = select("rating", "import.article.rating", [
    ["", "–"],
    ...worded("rating", RATINGS),
  ]);
  rating.querySelector("select")?.toggleAttribute("required");
  const fields = form(
    { send, keep: `article/${url}` },
    textarea("claim", "import.article.claim", { ...REQUIRED, rows: 2 }),
    rating,
    acts(submit("import.article.do", {})),
  );
  return [
    proposal(check),
    folded("import.article", fields),
    acts(leaveOutButton(editing, check)),
  ];
}
