// SPDX-License-Identifier: Apache-2.0
//
// An editor takes a check down or shows it again; all members see why.
import { FIRST, button, quietButton, textarea } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { language, section, t, when } from "../page/words.js";
import { answersOf } from "../show/choices.js";
import {
  effectView, kindWord, preview, recordLine, staysView,
} from "../show/effect.js";
import { authorOf, finding } from "../show/finding.js";
import { hasPublishedPart } from "./check.js";

/** @import { Answer, Trial } from "../core/rehearsal.js" */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

// What readers get of a record, besides a claim's text and speaker.
const TEXTS = [
  "topics", "headline", "rationale", "change", "review_url", "reason", "title",
  "url", "quote", "text_quote", "interview_with", "note",
];

/**
 * A colleague's change meanwhile is no reason to leave the check up, so the
 * write is not held to the effect that was shown.
 * @type {(desk: Desk, id: string, asked?: string) => Promise<unknown>}
 */
export async function takeDown(desk, id, asked = "") {
  /** @type {(how: unknown, answers: Answer[]) => Promise<Trial>} */
  const tryOut = (_, answers) =>
    desk.effect((d) => d.takeDown(id), { lang: language, answers });
  /** @param {Json} it */
  const draw = (it) => effectView(it, staysView(it));
  const first = { reason: asked };
  const { view } = await preview({ howOf: () => null, tryOut, draw }, first);
  /** @param {Json} values */
  const send = (values) =>
    desk.answering(answersOf(values)).takeDown(id, values.reason);
  return ask(
    "takedown",
    { send, values: first, keep: `${id}/takedown` },
    textarea("reason", "takedown.reason", { ...FIRST, rows: 2 }),
    view,
  );
}

/** @type {(desk: Desk, id: string) => Promise<unknown>} */
async function showAgain(desk, id) {
  const trial = await desk.effect((d) => d.showAgain(id), { lang: language });
  const send = () => desk.agreeing(trial).showAgain(id);
  return ask("show-again", { send }, effectView(trial.effect));
}

/** @type {(body: Json) => string[]} Of a record, or of one of its places. */
const textsOf = (body) => [
  body.speaker && t("check.speaker", { name: body.speaker }),
  ...TEXTS.flatMap((name) => body[name]),
  ...(body.places ?? []).flatMap(textsOf),
].filter(Boolean);

/** @param {Json} entry A name may stand anywhere, so no text is shortened. */
const lateRow = (entry) => [
  h("b", "", kindWord(entry.kind)),
  entry.kind === "verdict" && [" ", finding([entry])],
  [entry.body.text, ...textsOf(entry.body)].map(prose),
  byline(said(authorOf(entry)), when(entry.time)),
];

/** @type {(desk: Desk, late: Json[]) => Promise<unknown>} */
export async function letOut(desk, late) {
  const ids = late.map(({ id }) => id);
  const trial = await desk.effect((d) => d.letOut(ids), { lang: language });
  const send = () => desk.agreeing(trial).letOut(ids);
  const rows = late.filter(({ body }) => body).map(lateRow);
  const texts = list("rows late", rows);
  return ask("let-out", { send }, texts, effectView(trial.effect));
}

/** @param {Json} takedown */
const isWhole = ({ subject }) => subject.kind === "claim";

/** @type {(check: Check) => Json | undefined} */
export const wholeTakedown = ({ chain }) => chain.takedowns.find(isWhole);

/** @type {(session: Session, check: Check) => unknown} */
export const takedownButton = ({ desk, overview }, check) =>
  overview.me.role === "editor" &&
  (check.chain.last_published || check.published.length > 0 ||
    hasPublishedPart(check)) &&
  !wholeTakedown(check) &&
  quietButton("takedown.do", () => takeDown(desk, check.id));

/** @type {(session: Session, takedown: Json) => unknown} */
export const showAgainButton = ({ desk, overview }, { subject }) =>
  overview.me.role === "editor" &&
  button("show-again.do", () => showAgain(desk, subject.id));

/** @type {(session: Session, check: Check, isBarTaken: boolean) => unknown} */
export function takedownSection(session, check, isBarTaken) {
  const inBar = !isBarTaken && wholeTakedown(check);
  /** @param {Json} takedown */
  function row(takedown) {
    const { subject, reason, time } = takedown;
    const what = isWhole(takedown) ? t("takedown.whole") : recordLine(subject);
    return [
      h("p", "notice", what),
      reason && h("p", "", said(reason)),
      byline(said(authorOf(takedown)), when(time)),
      takedown !== inBar && acts(showAgainButton(session, takedown)),
    ];
  }
  return section("takedown.mark", list("rows", check.chain.takedowns.map(row)));
}
