// SPDX-License-Identifier: Apache-2.0
//
// The screen that turns what was taken in into a claim.
import { BAR, blackOut } from "../core/blackout.js";
import { ignoring } from "../core/error.js";
import {
  REQUIRED, button, folded, input, labelled, languageField, quietButton,
  submit, textarea,
} from "../page/controls.js";
import { acts, columns, fill, h, tame } from "../page/dom.js";
import { form, warnOfLanguage } from "../page/form.js";
import {
  dropUnsent, keepUnsent, prefer, preferred, unsent,
} from "../page/local.js";
import { go, replaceRoute, showTrouble, whisper } from "../page/stage.js";
import { language, problem, say, section, t } from "../page/words.js";
import { abilities } from "../session.js";
import { copyMaker, discardOriginal, firstChoices } from "../show/copy.js";
import { savedView } from "../show/saved.js";
import { showingFields } from "../show/showing.js";
import { readSaved } from "../show/thread.js";
import { placeLink } from "../show/verdict.js";
import { hoursField, takeOn } from "./inside.js";
import { samePicture, similarTo } from "./similar.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {Awaited<ReturnType<typeof copyMaker>>} Maker */
/**
 * @typedef {object} Work
 * @property {string} name Under which the browser keeps it.
 * @property {Json} taken What intake.js has kept, and the choices since.
 * @property {Maker[]} makers One for each original.
 * @property {Awaited<ReturnType<typeof showingFields>>} [showing] Of the page.
 */

/** @param {Work} work */
const hiddenIn = ({ makers }) =>
  makers.flatMap(({ choices }) => choices.hidden);

/** @type {(desk: Desk, work: Work) => Promise<any[]>} */
async function placesOf(desk, { name, taken, makers, showing }) {
  const { page, quote, url } = taken;
  const details = showing?.details();
  /** @type {import("../core/drafts.js").Place[]} */
  const places = page ? [{ ...details, ...await desk.place(page, quote) }] : [];
  for (const maker of makers) {
    places.push(await maker.place());
    keepUnsent(name, taken);
    keepUnsent(`hidden/${maker.choices.id}`, maker.choices.hidden);
  }
  return places.length === 0 && url ? [{ url }] : places;
}

/** @type {(desk: Desk, work: Work, values: Json) => Promise<string>} */
async function writeClaim(desk, work, values) {
  const places = await placesOf(desk, work);
  const { lang, said } = values;
  const [text, speaker, listed] = [values.text, values.speaker, values.topics]
    .map((typed) => blackOut(typed ?? "", hiddenIn(work)));
  const topics = [...new Set(listed.split(/\s*,\s*/))];
  prefer("writes-in", lang);
  return desk.claim({
    ...{ text, lang, speaker, said },
    topics: topics.filter(Boolean),
    places,
  });
}

/** @type {(desk: Desk, work: Work) => HTMLFormElement} */
function claimForm(desk, work) {
  const { name, taken, makers } = work;
  /** @param {Json} values */
  async function send(values) {
    warnOfLanguage(values.text, values.lang);
    taken.claim ??= await writeClaim(desk, work, values);
    keepUnsent(name, taken);
    await takeOn(desk, taken.claim, values.hours);
    dropUnsent(name);
    // Back leads to the same page, for another claim.
    replaceRoute(`quote=${taken.claim}`);
    go(`claim=${taken.claim}`);
  }
  async function discard() {
    for (const { choices } of taken.claim ? [] : makers) {
      await discardOriginal(desk, choices);
    }
    dropUnsent(name);
    replaceRoute("today");
    go("today");
  }
  const lang = preferred("writes-in") ?? language;
  const values = { text: taken.text, lang, ...taken.values };
  return form(
    { send, keep: `${name}/form`, values },
    textarea("text", "quote.claim", REQUIRED),
    makers.map((maker) => maker.outgoing),
    input("speaker", "quote.speaker"),
    folded(
      "quote.more",
      input("said", "quote.said", { type: "date" }),
      input("topics", "quote.topics"),
      languageField(),
      hoursField(),
    ),
    acts(submit("quote.do"), quietButton("quote.discard", discard)),
  );
}

/**
 * Choosing another post brings its speaker and date.
 * @type {(work: Work, claim: HTMLFormElement) => void}
 */
function attribute({ taken, makers }, claim) {
  const post = taken.quote?.post ?? makers.map((m) => m.post()).find(Boolean);
  const key = post && JSON.stringify([post.author, post.time, post.url]);
  if (!post || key === taken.attributed) return;
  taken.attributed = key;
  if (!post.isChat) claim.speaker.value = post.author ?? "";
  claim.said.value = post.time?.slice(0, "YYYY-MM-DD".length) ?? "";
  claim.said.dispatchEvent(new Event("input", { bubbles: true }));
}

/**
 * A chosen quote is the claim's text until the member words it otherwise.
 * Blacked-out words leave it in any case.
 * @type {(work: Work, field: HTMLTextAreaElement) => void}
 */
function suggest(work, field) {
  const { name, taken, makers } = work;
  const all = [taken.quote?.exact, ...makers.map((one) => one.suggestion())];
  const words = all.find(Boolean) ?? "";
  const isOwn = field.value && field.value !== taken.suggested;
  const next = blackOut(isOwn ? field.value : words, hiddenIn(work));
  if (!isOwn) taken.suggested = next;
  if (field.form) attribute(work, field.form);
  keepUnsent(name, taken);
  if (next === field.value) return;
  field.value = next;
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

/**
 * Chooses among the pages of a web archive.
 * @param {Desk} desk
 * @param {Json} taken
 * @param {(id: string) => Promise<void>} open
 */
async function pageChooser(desk, taken, open) {
  const chooser = h("select", {
    change: () => open(chooser.value).catch(showTrouble),
  });
  for (const value of taken.pages) {
    const { body } = await desk.record(value);
    const attributes = { value, selected: value === taken.page };
    chooser.append(h("option", attributes, body?.title ?? body?.url));
  }
  return labelled("quote.page", chooser);
}

/**
 * A page that scripts make may lack its words without being empty.
 * @type {(saved: Json, retry?: () => Promise<void>) => unknown}
 */
function warningView({ warning, media_type: type }, retry) {
  const canRetry = abilities.canBrowse && retry && type.startsWith("text/html");
  if (!warning) return canRetry && acts(quietButton("saved.browser", retry));
  return h(
    "div",
    { class: "notice", role: "status" },
    t(`saved.warning.${warning}`),
    canRetry && acts(button("saved.browser", retry)),
  );
}

/**
 * @param {Desk} desk
 * @param {Work} work
 * @param {HTMLTextAreaElement} text The claim's.
 */
async function pageView(desk, work, text) {
  const { taken } = work;
  const view = h("div");
  const chosen = h("blockquote", { dir: "auto", "aria-live": "polite" });
  /** @param {Json} [quote] */
  function pick(quote) {
    taken.quote = quote;
    suggest(work, text);
    fill(chosen, tame(quote?.exact));
  }
  /** @param {string} id */
  async function open(id) {
    const saved = await readSaved(desk, id);
    const quote = id === taken.page ? taken.quote : undefined;
    taken.page = id;
    pick(quote);
    const origin = h("p", "small", placeLink({ archived: saved }));
    const seen = saved.picture === id && samePicture(desk, id);
    const keep = () => keepUnsent(work.name, taken);
    work.showing = await showingFields(desk, saved, taken.showing ??= {}, keep);
    const { media, fields } = work.showing;
    const page = media ?? savedView(desk, saved, pick);
    const warning = warningView(saved, taken.url && saveWithBrowser);
    fill(view, origin, warning, page, fields, seen);
  }
  async function saveWithBrowser() {
    whisper(t("saved.busy"));
    taken.pages = [await desk.captureUrl(taken.url, { browser: true })];
    await open(taken.pages[0]);
  }
  await open(taken.page ?? taken.pages[0]);
  const chooser = taken.pages[1] && (await pageChooser(desk, taken, open));
  return section("saved.copy", chooser, view, chosen);
}

/** @type {(desk: Desk, maker: Maker) => unknown} */
const originalView = (desk, { original, kind, choices, offer }) =>
  kind === "picture"
    ? section("saved.picture", original, samePicture(desk, choices.id, offer))
    : section("saved.original", original);

/**
 * Takes a claim's first place in again. The copy of a text may have only the
 * words of that claim, so the new one starts from the original. Only the
 * browser in which words were blacked out knows them.
 * @type {(desk: Desk, id: string) => Promise<Json>}
 */
async function takeAgain(desk, id) {
  const { speaker, said, topics, lang, places } = (await desk.chain(id)).claim;
  const { capture, url, text_quote: quote, show } = places?.[0] ?? {};
  const values = { speaker, said, topics: topics?.join(", "), lang };
  const absent = ignoring("not-found");
  const saved = capture && (await desk.captureText(capture).catch(absent));
  const isStill = saved?.derived === "still";
  const original = saved?.original &&
    (isStill || saved.media_type.startsWith("text/")) &&
    (await desk.record(saved.original).catch(absent));
  if (!original?.body?.sha256) {
    const showing = { show: show ?? "none" };
    const thread = saved?.postOf &&
      (await desk.captureText(saved.postOf).catch(absent));
    const pages = saved ? [thread?.id ?? capture] : [];
    return { pages, url, values, showing };
  }
  const choices = {
    ...firstChoices(original.id, url ?? ""),
    hidden: unsent(`hidden/${original.id}`) ?? [],
    ...(quote ? { title: saved.title } : { share: "nothing" }),
    ...(isStill && { title: saved.title, share: "still" }),
  };
  const originals = [{ ...choices, isInUse: true }];
  const hadBars = choices.hidden.length === 0 &&
    [saved.title, ...saved.lines].join().includes(BAR);
  return { pages: [], values, originals, hadBars };
}

/**
 * @param {import("../session.js").Session} session
 * @param {string} id Of what intake.js has kept; or a claim, for another one
 *   from the same place.
 */
export async function quoteScreen({ desk }, id) {
  const name = `taken/${id}`;
  const isAnother = id.startsWith("claim1");
  const taken = unsent(name) ?? (isAnother && (await takeAgain(desk, id)));
  if (!taken) throw problem("taken");
  /** @type {Work} */
  const work = { name, taken, makers: [] };
  const changed = () => suggest(work, claim.text);
  for (const choices of taken.originals ?? []) {
    work.makers.push(await copyMaker(desk, choices, changed));
  }
  const claim = claimForm(desk, work);
  changed();
  const views = [
    taken.pages[0] && (await pageView(desk, work, claim.text)),
    ...work.makers.map((maker) => originalView(desk, maker)),
  ].filter(Boolean);
  const parts = [section("quote.form", claim), similarTo(desk, claim)];
  const hasText = views.some((view) => view.querySelector(".saved-page"));
  const [wide, rail] = views.length > 0 ? [views, parts] : parts;
  return [
    h("h1", "", t(hasText ? "quote.select" : "quote.word")),
    isAnother && say("quote.another"),
    taken.hadBars && h("p", "notice", t("quote.bars")),
    columns(wide, rail, "halves"),
  ];
}
