// SPDX-License-Identifier: Apache-2.0
//
// What a write would change for readers and partners, and what it leaves.
import { hasCode, ignoring } from "../core/error.js";
import { byline, fill, h, list, said } from "../page/dom.js";
import { valuesOf } from "../page/form.js";
import { showTrouble } from "../page/stage.js";
import { has, language, t, when } from "../page/words.js";
import { answersOf, fillChoices } from "./choices.js";
import { deskOf, excerpt, finding } from "./finding.js";
import { pageFrame } from "./page.js";
import { savedButton } from "./saved.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../core/rehearsal.js").Trial} Trial */
/** @typedef {import("../core/rehearsal.js").Answer} Answer */

const ifUndecided = ignoring("undecided");
const NAME_MAX = 90;
const CHANGES = [
  "words-return", "blacked-out",
  "erased", "voided", "withdrawn", "unpublished", "restored", "published",
  "taken-down", "shown-again",
];
const REASONS = [
  "part", "shared-part", "version",
  "left-out", "shared", "words", "other-desk", "draft", "discarded",
  "unread", "original", "other-check", "address", "cites", "final",
  "missing", "damaged", "same-material", "their-material",
];

const THEIRS = ["other-desk", "their-material"];

// Notes have JSON for a text, and the others say nothing to a journalist.
const UNLISTED = ["note", "draft", "publish", "schedule"];

/** @param {string} kind */
export const kindWord = (kind) =>
  t(has(`signed.${kind}`) ? `signed.${kind}` : "signed.other");

/**
 * The words by which a member knows a record.
 * @param {Json} entry
 * @returns {string}
 */
export function wordsOf({ kind, body, claim }) {
  const own = UNLISTED.includes(kind) ? {} : (body ?? {});
  const { text, rationale, title, url, reason, note } = own;
  const words = text ?? own.headline ?? rationale ?? title ?? url ?? reason ??
    note ?? (own.text_quote ?? own.quote)?.exact;
  return excerpt(words ?? claim?.body?.text ?? "", NAME_MAX);
}

/** @param {number} size */
const sizeOf = (size) =>
  Math.ceil(size / 1000).toLocaleString(language, {
    style: "unit",
    unit: "kilobyte",
  });

/** @param {string} type */
const typeWord = (type) => {
  const key = `saved.title.${type.split("/")[0]}`;
  return t(has(key) ? key : "saved.file");
};

/** @param {Json} entry A file or source without a title is known by these. */
function otherWords({ kind, body, time }) {
  if (kind === "capture" && body) {
    return [typeWord(body.media_type), sizeOf(body.size), when(time)]
      .join(" · ");
  }
  return kind === "source" && body
    ? [t(`source.${body.stance}`), when(time)].join(" · ")
    : "";
}

/** @param {Json} entry */
export const recordLine = (entry) => [
  h("b", "", kindWord(entry.kind)),
  " ",
  entry.kind === "verdict" && entry.body && [finding([entry]), " "],
  said(wordsOf(entry) || otherWords(entry)),
  entry.is_checked && [" · ", t("effect.lost.checked")],
  THEIRS.includes(entry.reason) && [" · ", said(deskOf(entry))],
];

/** @param {import("../core/rehearsal.js").Choice} choice */
export const subjectOf = ({ words, entry }) =>
  (words ? said(words) : entry && recordLine(entry));

/** @type {(title: string, rows: unknown[], hint?: string) => unknown} */
const group = (title, rows, hint) =>
  rows.length > 0 &&
  [h("h3", "", title), hint && h("p", "small", hint), list("rows", rows)];

/** @type {(entries: Json[], member: string, value: string) => unknown[]} */
const linesOf = (entries, member, value) =>
  entries
    .filter((one) => one[member] === value && !UNLISTED.includes(one.kind))
    .map(recordLine);

/** @param {Json} check */
const checkRow = ({ before, after }) =>
  [["effect.before", before], ["effect.after", after]].map(([key, text]) =>
    h("p", "", h("b", "", t(key)), " ", said(text ?? t("effect.no-page"))),
  );

/** @param {Json[]} checks The wordings of a check may change alike. */
const distinct = (checks) =>
  [...new Map(checks.map((c) => [`${c.before}\n${c.after}`, c])).values()];

/** @param {Json} schedule */
function scheduleRow({ on, at, goes_out, needs_cancelling }) {
  const ended = needs_cancelling ? "effect.not-cancelled" : "effect.stopped";
  const words = t(goes_out ? "effect.kept" : ended, { time: when(at) });
  return h("a", { href: `#claim=${on}`, target: "_blank" }, words);
}

/** @param {Json} effect */
export const schedulesView = ({ schedules }) =>
  group(t("effect.schedules"), schedules.map(scheduleRow));

/** @param {Json} effect What stays, why, and how to remove it. */
export const staysView = ({ stays }) =>
  REASONS.map((reason) =>
    group(
      t(`stays.${reason}`),
      linesOf(stays, "reason", reason),
      t(`stays.${reason}.hint`),
    ),
  ).filter(Boolean);

/** @param {Json} effect */
const moreView = ({ has_more }) =>
  has_more && h("p", "notice", t("effect.more"));

/** @type {(effect: Json, ...more: unknown[]) => HTMLElement} */
export function effectView(effect, ...more) {
  const groups = [
    group(
      t("effect.other-checks"),
      (effect.other_checks ?? []).map(recordLine),
      t("effect.other-checks.hint"),
    ),
    group(t("effect.checks"), distinct(effect.checks).map(checkRow)),
    schedulesView(effect),
    ...["erased", "withheld"].map((cause) =>
      group(
        t(`effect.lost.${cause}`),
        linesOf(effect.lost_files ?? [], "cause", cause),
        t(`effect.lost.${cause}.hint`),
      ),
    ),
    ...CHANGES.map((change) =>
      group(t(`effect.${change}`), linesOf(effect.records, "change", change)),
    ),
  ];
  const isEmpty = !groups.some(Boolean);
  const nothing = isEmpty && h("p", "", t("effect.nothing"));
  return h("div", "effect", groups, nothing, more, moreView(effect));
}

/**
 * A dialog's controls and its planner's choices, with their effect below them.
 * Each is tried only once, so `trialOf` gives the trial that the member has
 * seen. There is no effect while a choice is undecided.
 * @template How
 * @param {{howOf: (values: Json) => How, draw: (effect: Json, how: How) =>
 *   unknown, tryOut: (how: How, answers: Answer[]) => Promise<Trial>}} plan
 * @param {Json} first The values with which the dialog opens.
 * @param {unknown[]} controls
 */
export async function preview({ howOf, tryOut, draw }, first, ...controls) {
  /** @type {Map<string, Trial>} */
  const trials = new Map();
  const [choices, shown] = [h("div"), h("div")];
  const view = h("div", { input: redraw }, controls, choices, shown);
  let newest = first;

  /** @type {(values: Json, found: Json, drawn?: unknown) => void} */
  function show(values, found, drawn) {
    if (newest !== values) return;
    fillChoices(choices, found.choices, subjectOf);
    fill(shown, drawn);
  }
  /** @param {Json} values */
  async function trialOf(values) {
    const [how, answers] = [howOf(newest = values), answersOf(values)];
    const key = JSON.stringify([how, answers]);
    const trial = trials.get(key) ??
      await tryOut(how, answers).catch((error) => {
        if (hasCode(error, "undecided")) show(values, error);
        throw error;
      });

    trials.set(key, trial);
    show(values, trial, draw(trial.effect, how));
    return trial;
  }
  function redraw() {
    const form = view.closest("form");

    if (form) trialOf(valuesOf(form)).catch(ifUndecided).catch(showTrouble);
  }
  // A form fills in, one by one, what was chosen before a reload.
  view.addEventListener("filled", () => queueMicrotask(redraw), true);
  await trialOf(first).catch(ifUndecided);
  return { view, trialOf };
}

/** @param {Json} warning */
export const warningView = ({ sort, kind, words }) =>
  h("p", "notice", t(`effect.warn.${sort}`, { words, thing: kindWord(kind) }));

/** @type {(effect: Json) => Json[]} */
export const publishedFiles = ({ records }) =>
  records.filter((/** @type {Json} */ { kind, change }) =>
    kind === "capture" && change === "published");

/** @param {Json} about */
const isOriginal = ({ relation }) => relation === "edited-from";

/** @type {(desk: Desk, entry: Json) => unknown} A file that goes out. */
export const fileRow = (desk, entry) => [
  said(wordsOf(entry) || t("saved.file")),
  byline(sizeOf(entry.body.size)),
  entry.about.some(isOriginal) && h("p", "small", t("publish.files.copy")),
  savedButton(desk, { capture: entry.id }),
];

/**
 * The page as readers will have it, and every file that partners will get.
 * @type {(desk: Desk, trial: Trial) => unknown[]}
 */
export function publicationView(desk, { effect, page }) {
  const files = publishedFiles(effect).map((entry) => fileRow(desk, entry));
  return [
    effect.warnings.length > 0 &&
      h("div", "effect", effect.warnings.map(warningView)),
    effect.schedules.length > 0 && h("div", "effect", schedulesView(effect)),
    page ? pageFrame(desk, page) : h("p", "notice", t("publish.no-page")),
    h(
      "div",
      "effect files",
      group(t("publish.files"), files, t("publish.files.hint")) ||
        h("p", "", t("publish.no-files")),
      moreView(effect),
    ),
  ];
}
