// SPDX-License-Identifier: Apache-2.0
//
// The dialog that approves and publishes all checks of a thread. Each check has
// a block with all its texts, and a box to leave it out.
import { button } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { byline, fill, h, list, prose, tame } from "../page/dom.js";
import { valuesOf } from "../page/form.js";
import { go } from "../page/stage.js";
import { explain, has, language, problem, t } from "../page/words.js";
import { recoveryStep } from "../people/recovery.js";
import { fileRow, kindWord, warningView } from "../show/effect.js";
import { authorOf, finding, quoted } from "../show/finding.js";
import {
  pictureWarning, placesInEffect, readPictures,
} from "./picture-warnings.js";
import { someLaterHour, timeFields, timeOf } from "./publish.js";

/** @import { Going, Staying } from "../core/finish.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @typedef {{claim: string, step: string}} Listed Of the thread's work. */

const ORDER = ["claim", "verdict", "source"];
// As on a terminal, a longer file is only named.
const FILE_SHOWN_MAX = 2000;
// Nobody has written these, or a quote shows them.
const UNSHOWN = new RegExp(
  "^(capture(_hex)?|sha256|text_root|media_type|tool|derived|captured_at|" +
  "lang|show|rating|stance|rationale_format|change_cause|" +
  "(text_)?(quote|prefix|suffix))$",
);

// A bare name or date would not say what it is.
/** @type {Record<string, string>} */
const LABELS = {
  speaker: "import.field.speaker",
  said: "import.field.said",
  topics: "import.field.topics",
  headline: "import.field.title",
};

/** @param {Json} place It has its quote as typed, and as the page has it. */
function quotesOf(place) {
  const quotes = ["", "text_"].filter((it) => place[`${it}quote`]).map((it) =>
    ["prefix", "quote", "suffix"].map((name) => tame(place[it + name])));

  return [...new Map(quotes.map((it) => [it.join(""), it])).values()]
    .map(([before, words, after]) =>
      h("blockquote", { dir: "auto" }, before, h("b", "", words), after));
}

/**
 * Every text of a body, so that a new field can't go out unread.
 * @type {(value: any, told?: string) => unknown}
 */
function textsOf(value, told) {
  if (typeof value === "string") return value !== told && prose(value);
  return value instanceof Object && [
    Object.entries(value)
      .filter(([name, it]) => !UNSHOWN.test(name) && it?.length !== 0)
      .map(([name, it]) => [
        it && name in LABELS && byline(t(LABELS[name])),
        textsOf(it, told),
      ]),
    quotesOf(value),
  ];
}

/**
 * A copy may have more than the quote, such as all of a private post.
 * @type {(desk: Session["desk"], entry: Json) => Promise<unknown>}
 */
async function wordsOfFile(desk, { id, body }) {
  if (!body.media_type?.startsWith("text/plain") ||
    body.size > FILE_SHOWN_MAX) return undefined;
  const { lines } = await desk.captureText(id);

  return h("blockquote", { dir: "auto" }, prose(lines.join("\n")));
}

/** @type {(session: Session, entry: Json, text: string) => Promise<unknown>} */
async function entryView({ desk }, entry, text) {
  const { kind, body } = entry;
  const isFile = kind === "capture";

  return [
    h("b", "", kindWord(kind)),
    " ",
    kind === "verdict" && [finding([entry]), " "],
    isFile
      ? fileRow(desk, entry)
      : byline(
        body?.stance && t(`source.${body.stance}`),
        kind === "verdict" && authorOf(entry),
      ),
    isFile && await wordsOfFile(desk, entry),
    textsOf(body, isFile ? body.title ?? body.url : text),
  ];
}

/** @param {Json} entry */
const placeOf = ({ kind }) => [...ORDER, kind].indexOf(kind);

/** @type {(session: Session, check: Going, step?: string) => Promise<any>} */
async function blockOf(session, check, step) {
  const { claim, text, entries, effect, released } = check;
  const pictures = await readPictures(session, placesInEffect(effect));
  const box = h("input", { type: "checkbox", name: claim });
  const sorted = entries.toSorted((a, b) => placeOf(a) - placeOf(b));
  const rows =
    await Promise.all(sorted.map((entry) => entryView(session, entry, text)));

  return h(
    "section",
    "effect finished",
    h("label", "tick", box, h("h3", "", quoted(null, text))),
    released.length === 0 && h("p", "notice", t("finish.approval")),
    step === "scheduled" && h("p", "notice", t("finish.moved")),
    pictures.map((picture) => pictureWarning(session, picture)),
    effect.warnings.map(warningView),
    list("rows", rows),
  );
}

/** @type {(session: Session, check: Staying, step?: string) => unknown} */
function stayingRow({ overview }, { claim, text, error }, step) {
  const isOwn = error.code === "forbidden" && step === "approval" &&
    overview.me.role === "editor";
  const cause = error.code === "already" ? step : error.code;
  const key = `finish.stays.${isOwn ? "own" : cause}`;

  return [
    h("a", { href: `#claim=${claim}`, target: "_blank" }, quoted(null, text)),
    h("p", "small", has(key) ? t(key) : explain(error)),
  ];
}

/**
 * Which checks can go depends on whether they go now, but not on the hour.
 * @type {(session: Session, claims: Listed[], isLater: boolean) =>
 *   Promise<{going: Going[], view: unknown}>}
 */
async function tryOut(session, claims, isLater) {
  const steps = new Map(claims.map(({ claim, step }) => [claim, step]));
  const { going, staying } = await session.desk.planFinish(
    [...steps.keys()],
    { at: isLater ? someLaterHour() : undefined, lang: language },
  );
  const blocks = [];
  const rows =
    staying.map((it) => stayingRow(session, it, steps.get(it.claim)));

  for (const check of going) {
    blocks.push(await blockOf(session, check, steps.get(check.claim)));
  }
  const rest = rows.length > 0 &&
    h("div", "effect", h("h3", "", t("finish.stays")), list("rows", rows));

  return { going, view: [blocks, rest] };
}

/** @type {(session: Session, claims: Listed[]) => Promise<boolean>} */
async function askToFinish(session, claims) {
  const recovery = await recoveryStep(session);
  const trials = new Map([["now", tryOut(session, claims, false)]]);
  const blocks = h("div");
  const when = h("div", { input }, timeFields());
  /** @type {Json} A check that was left out stays so at another time. */
  const ticks = {};
  /** @type {{time: string, going: Going[]}} */
  let shown = { time: "", going: [] };

  /** @param {string} time */
  async function show(time) {
    const mine = (shown = { time, going: [] });
    const trial = trials.get(time) ?? tryOut(session, claims, true);

    trials.set(time, trial);
    Object.assign(ticks, valuesOf(blocks));
    fill(blocks, h("p", { class: "busy", role: "status" }, t("form.busy")));
    const { going, view } = await trial;

    if (shown !== mine) return;
    shown = { time, going };
    fill(blocks, view);
    for (const box of blocks.querySelectorAll("input")) {
      box.checked = ticks[box.name] ?? true;
    }
  }
  function input() {
    const { time } = valuesOf(when);

    if (time === shown.time) return;
    show(time).catch((error) => {
      trials.delete(time);
      if (time === shown.time) fill(blocks, h("p", "notice", explain(error)));
    });
  }
  /** @param {Json} values */
  async function send(values) {
    const { time, hour } = values;
    const chosen = shown.going.filter(({ claim }) => values[claim]);

    if (time === "later" && !hour) throw problem("date", "hour");
    if (chosen.length === 0) throw problem("no-checks");
    await recovery.confirm(values);
    await session.desk
      .finish(chosen, { at: time === "later" ? timeOf(hour) : undefined });
  }
  await show("now");
  return ask(
    session.overview.me.role === "editor" ? "finish" : "finish.ready",
    { send, values: { time: "now" } },
    when, recovery.view, blocks,
  );
}

/**
 * The step for a thread's view, if the member has something to publish there.
 * @type {(session: Session, claims: Listed[]) => unknown}
 */
export function finishButton(session, claims) {
  const { role, may_publish: mayPublish } = session.overview.me;
  const isEditor = role === "editor";
  const steps = ["ready", "scheduled", isEditor && "approval"];
  async function open() {
    if (await askToFinish(session, claims)) {
      go(location.hash.slice(1), t("finish.signed"));
    }
  }
  return mayPublish && claims.some(({ step }) => steps.includes(step)) &&
    button(isEditor ? "finish.open" : "finish.ready.open", open);
}
