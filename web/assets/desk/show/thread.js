// SPDX-License-Identifier: Apache-2.0
//
// A saved thread or speech in the picker: who wrote each post, and which of its
// sentences have been checked.
import { squeezed } from "../core/quotes.js";
import { byline, h, outsideLink, prose, said, tame } from "../page/dom.js";
import { day, eitherOf, t, when } from "../page/words.js";
import { applies, excerpt, quoted, stateBadge } from "./finding.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Post } from "../core/captures.js" */
/** @import { Desk } from "../session.js" */
/**
 * @typedef {object} Line
 * @property {Json[]} parts Its text, cut where marks begin and end.
 * @property {Json} [begins] The post, on its first line.
 */
/**
 * @typedef {object} Thread
 * @property {Line[]} lines
 * @property {{start: number, end: number, post: Post}[]} posts Where each is in
 *   the joined lines. Texts of no known service have none.
 * @property {Json} answer The node's.
 */

/**
 * What a member gave an earlier check of one of the posts.
 * @typedef {{index: number, speaker?: string, said?: string, link?: string}}
 *   Earlier
 */
/**
 * A file may claim any host, so only a thread that the node fetched names one.
 * @typedef {{earlier?: Earlier, isFetched?: boolean}} Known
 */

// A longer run of captions has no punctuation, and keeps its lines.
const SENTENCE_MAX = 1000;

/**
 * Makes spaces of the line breaks within sentences, which captions are full of.
 * @param {string} text
 */
const unwrapped = (text) =>
  text.replace(/\P{STerm}+/gu, (run) => run.length > SENTENCE_MAX
    ? run : run.replace(/\n(?<!^\p{P}*\n)/gu, " "));

/** @param {Json} turn Of a transcript. */
function withSentences(turn) {
  const text = unwrapped(turn.text ?? "");
  let at = 0;
  const parts = turn.parts.map((/** @type {Json} */ part) =>
    ({ ...part, text: text.slice(at, (at += part.text.length)) }));
  return { ...turn, parts };
}

/** @type {(post: Json, checks: Map<string, Json>) => Line[]} */
function linesOf(post, checks) {
  /** @param {Json} mark */
  const withCheck = (mark) => mark.degree === "related"
    ? mark : { ...mark, check: checks.get(mark.claim) };
  /** @type {Line[]} */
  const lines = [{ parts: [], begins: post }];
  for (const part of post.parts) {
    const pieces = String(part.text).split("\n");
    for (const [i, text] of pieces.entries()) {
      if (i > 0) lines.push({ parts: [] });
      const marks = i === pieces.length - 1 ? part.marks.map(withCheck) : [];
      lines[lines.length - 1].parts.push({ ...part, text, marks });
    }
  }
  return lines;
}

/** @param {Line} line */
const textOf = ({ parts }) => parts.map((part) => part.text).join("");

/**
 * A chat's senders never leave the screen. Whoever forwards words has not said
 * them, nor said them on that day.
 * @type {(answer: Json, index: number, known: Known) => Post}
 */
function postOf(answer, index, { earlier, isFetched }) {
  const { title, is_chat, is_transcript: isTurn } = answer;
  const { text, author, time, url, origin: found } = answer.posts[index];
  const isForSignedIn = answer.posts[index].is_for_signed_in;
  const origin = isFetched ? found : { ...found, served_by: null };
  const source = is_chat ? {} : { author, url, title };
  const said = time?.slice(0, "YYYY-MM-DD".length);
  const spoken = !origin?.is_forwarded && { speaker: source.author, said };
  const offered =
    earlier?.index === index ? earlier : { ...spoken, link: source.url };
  const hasTimeLabels = answer.has_time_labels;
  const kind = { isChat: is_chat, isTurn, isForSignedIn, hasTimeLabels };
  return { text, time, origin, ...kind, index, offered, ...source };
}

/** @type {(answer: Json, known: Known) => Thread["posts"]} */
function spansOf(answer, known) {
  let at = 0;
  return Array.from(answer.posts, ({ text }, index) => {
    const [start, end] = [at, at + (text?.length ?? 0)];
    at = end + 1;
    return { start, end, post: postOf(answer, index, known) };
  });
}

/**
 * A text can be quoted even if the node can't mark it.
 * @type {(desk: Desk, saved: Json) => Promise<Json>}
 */
async function askFor(desk, { id, lines, media_type: type }) {
  if (lines.length === 0 && /^(image|video|audio)\//.test(type)) return {};
  const how = { or_problem: true };
  return desk.thread(id, how).catch(async () => ({
    ...(await desk.thread(id, { ...how, unmarked: true })),
    isUnmarked: true,
  }));
}

/**
 * As captureText(), with a thread. Its lines are then those of the posts.
 * @type {(desk: Desk, id: string, known?: Known) => Promise<Json>}
 */
export async function readSaved(desk, id, known = {}) {
  const saved = await desk.captureText(id);
  const answer = await askFor(desk, saved);
  /** @type {Record<string, Json[]>} */
  const { posts = [], checks = [] } = answer;
  /** @type {Json[]} */
  const listed = [answer.work?.claims ?? [], answer.work?.others ?? []].flat();
  const progress = new Map(listed.map((each) => [each.claim, each]));
  const byId = new Map(checks.map((hit) =>
    [hit.id, { ...hit, progress: progress.get(hit.id) }]));
  const hasPosts = answer.service && !saved.original && !saved.postOf;
  const shown =
    hasPosts && answer.is_transcript ? posts.map(withSentences) : posts;
  const lines = shown.flatMap((post) => linesOf(post, byId));
  if (!hasPosts) return { ...saved, thread: { lines, posts: [], answer } };
  const thread = { lines, posts: spansOf(answer, known), answer };
  return { ...saved, lines: lines.map(textOf), warning: null, thread };
}

/**
 * The index of the only post that has some words; else -1. Nothing if the
 * capture is a text without posts.
 * @type {(desk: Desk, id: string, words: string) =>
 *   Promise<number | undefined>}
 */
export async function findPost(desk, id, words) {
  const answer = await desk.thread(id, { unmarked: true, or_problem: true });
  if (!answer.service) return answer.problem ? -1 : undefined;
  const wanted = squeezed(words);
  const has = Array.from(answer.posts, ({ text }) =>
    wanted !== "" && squeezed(text ?? "").includes(wanted));
  const index = has.indexOf(true);
  return index === has.lastIndexOf(true) ? index : -1;
}

/**
 * What will be signed about a post beside its words, in short phrases.
 * @param {Json} [origin]
 */
export function originFacts(origin = {}) {
  const { served_by: host, first_seen: seen, edited_at: edited } = origin;
  return [
    host && t("quote.origin.host", { host }),
    seen && t("quote.origin.seen", { date: dayOf(seen) }),
    edited ? t("quote.origin.edited", { date: dayOf(edited) })
      : origin.is_edited && t("thread.post.edited"),
    origin.is_translated && t("thread.post.translated"),
    origin.is_forwarded && t("thread.post.forwarded"),
    origin.attachment_count > 0 && t("thread.post.attachments"),
  ];
}

/** @param {Json} [saved] From readSaved(). */
export const isChat = (saved) => Boolean(saved?.thread.answer.is_chat);

/** @type {(thread: Thread | undefined, at: number) => Json | undefined} */
export const postAt = (thread, at) =>
  thread?.posts.findLast(({ start }) => start <= at);

/** @type {(line: Line | undefined, text: string) => unknown} */
export function markedText(line, text) {
  if (!line || !text.startsWith(textOf(line))) return tame(text);
  const parts = line.parts.map(({ text: words, degree, is_weak: isWeak }) =>
    degree && !isWeak ? h("mark", degree, tame(words)) : tame(words));
  return [parts, tame(text.slice(textOf(line).length))];
}

/** @param {string} time */
const dayOf = (time) => day(time.slice(0, "YYYY-MM-DD".length));

/** @param {Json} post */
export const postHead = ({ author, time, url, ...post }) =>
  h(
    "div",
    "post-head",
    byline(
      author && h("b", "", said(author)),
      time && dayOf(time),
      post.moment,
      post.is_deleted && t("thread.post.deleted"),
      post.is_edited && t("thread.post.edited"),
      post.origin?.is_forwarded && t("thread.post.forwarded"),
      post.origin?.is_translated && t("thread.post.translated"),
      post.origin?.attachment_count > 0 && t("thread.post.attachments"),
      url && outsideLink(url, t("thread.original")),
    ),
    post.is_for_signed_in && h("div", "small", t("picker.signed-in")),
    post.quoted && h("blockquote", "", prose(excerpt(post.quoted))),
  );

/** Whose words were checked, and when. @param {Json} mark */
const sourceOf = ({ speaker, said: date, checked }) => h(
  "small",
  "",
  speaker ? [t("claim.said-by"), " ", said(speaker)] : t("thread.no-speaker"),
  date && ` · ${dayOf(date)}`,
  checked && ` · ${t("thread.checked")} ${dayOf(checked)}`,
);

/** @param {Json} claim Of a hit, whose verdicts name only their team. */
function hitBadge({ check_state: state, lead, verdicts }) {
  /** @type {Json[]} */
  const raters = verdicts.filter((/** @type {Json} */ it) =>
    (lead ? it.id === lead.id : applies(it)));
  const finding = { state, verdicts: raters.map(({ id }) => id) };
  return stateBadge({ finding },
    raters.map((it) => ({ ...it, speaker: { team: it.team } })));
}

/** How far the desk is with a check. @param {Json} progress */
function stepOf({ step, is_change: isChange, names, publish_at: time }) {
  const who = step === "approval" ? eitherOf(names) : names.join(", ");
  const key = names.length > 0 || time ? `${step}.detail` : step;
  const words = t(`progress.${key}`, { who, time: time && when(time) });
  const change = isChange && `${t("progress.change")} `;
  return h("small", "", h("b", "", change, words));
}

/** Only a mark with a check may show a rating. @param {Json} mark */
function markRow({ degree, claim, text, check, ...mark }) {
  const { verdicts = [], check_state: state } = check?.claim ?? {};
  const label = mark.is_earlier ? "earlier" : degree;
  const name = state === "none" ? "listed" : label;
  const progress = check?.progress;
  const isUntold = progress && state === "none";
  const badge = check?.claim && !isUntold && hitBadge(check.claim);
  const words = quoted(null, excerpt(text));
  return h(
    "li",
    degree,
    h("small", "", t(`thread.degree.${name}`)),
    h("a", { href: `#claim=${claim}` }, badge, " ", words),
    progress && stepOf(progress),
    (degree === "same" || mark.is_earlier) &&
      sourceOf({ ...mark, checked: state !== "none" && mark.checked }),
    verdicts.filter(applies)
      .some((/** @type {Json} */ it) => it.has_stale_source) &&
      h("small", "", h("b", "", t("thread.stale"))),
  );
}

/** @param {Line} [line] */
export function margin(line) {
  /** @type {Json[]} */
  const marks = line?.parts.flatMap((part) => part.marks) ?? [];
  const rows = marks.filter((mark) => !mark.is_weak).map(markRow);
  const weak = marks.filter((mark) => mark.is_weak).map(markRow);
  return marks.length > 0 && h(
    "div",
    "margin",
    rows.length > 0 && h("ul", "", rows),
    weak.length > 0 &&
      h("details", "", h("summary", "", t("thread.weak")), h("ul", "", weak)),
  );
}

/** What is missing or doubtful. @param {Thread} [thread] */
export function threadNotes(thread) {
  const { missing_count: count, problem, ...answer } = thread?.answer ?? {};
  return [
    count > 0 && h("p", "small", `${t("thread.missing")} ${count}`),
    problem && h("p", { class: "small", lang: "en" }, problem),
    answer.is_chat && h("p", "small", t("picker.chat")),
    (answer.isUnmarked || answer.is_behind) &&
      h("p", "small", t("picker.unmarked")),
  ];
}
