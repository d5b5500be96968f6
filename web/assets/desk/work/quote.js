// SPDX-License-Identifier: Apache-2.0
//
// The screen that turns what was taken in into a claim.
import { blackOut } from "../core/blackout.js";
import { withoutSender } from "../core/post-origin.js";
import {
  REQUIRED, button, folded, input, labelled, languageField, quietButton,
  textarea,
} from "../page/controls.js";
import { acts, columns, fill, h, tame } from "../page/dom.js";
import { form, warnOfLanguage } from "../page/form.js";
import {
  dropUnsent, keepUnsent, prefer, preferred, unsent,
} from "../page/local.js";
import { go, replaceRoute, showTrouble, whisper } from "../page/stage.js";
import { language, problem, say, section, t } from "../page/words.js";
import { abilities } from "../session.js";
import { copyMaker, discardOriginal } from "../show/copy.js";
import {
  fromFact, isExcerpt, placeIn, sharingFields,
} from "../show/page-share.js";
import { savedView } from "../show/saved.js";
import { showingFields } from "../show/showing.js";
import { originFacts, readSaved } from "../show/thread.js";
import { placeLink } from "../show/verdict.js";
import { takeAgain } from "./another-claim.js";
import { hoursField, takeOn } from "./inside.js";
import { samePicture, similarTo } from "./similar.js";
import { StartHere } from "./start-here.js";
import { threadWork } from "./thread-work.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {Awaited<ReturnType<typeof copyMaker>>} Maker */
/**
 * @typedef {object} Work
 * @property {string} name Under which the browser keeps it.
 * @property {Json} taken What intake.js has kept, and the choices since.
 * @property {Maker[]} makers One for each original.
 * @property {StartHere} start
 * @property {Json} [saved] The page.
 * @property {Awaited<ReturnType<typeof showingFields>>} [showing] Of the page.
 */

/** @param {Work} work */
const hiddenIn = ({ makers }) =>
  makers.flatMap(({ choices }) => choices.hidden);

/** @type {(desk: Desk, work: Work) => Promise<any[]>} */
async function placesOf(desk, { name, taken, makers, saved, showing }) {
  const { quote, url, sharing } = taken;
  const details = showing?.details();
  /** @type {import("../core/drafts.js").Place[]} */
  const places = saved
    ? [{ ...details, ...await placeIn(desk, saved, quote, sharing) }]
    : [];
  for (const maker of makers) {
    places.push(await maker.place());
    keepUnsent(name, taken);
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
  const { name, taken, makers, start } = work;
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
    start.formWarning,
    acts(start.formButton, quietButton("quote.discard", discard)),
  );
}

/** @param {Work} work @returns {import("../core/captures.js").Post=} */
const chosenPost = ({ taken, makers }) =>
  taken.quote?.post ?? makers.map((maker) => maker.post()).find(Boolean);

/** @type {(work: Work) => unknown[]} */
function factsOf(work) {
  const { taken, makers, saved } = work;
  const isQuote = saved && isExcerpt(saved, taken.sharing);
  const { origin } = chosenPost(work) ?? {};
  return [
    ...originFacts(!saved || isQuote ? withoutSender(origin) : origin),
    ...(isQuote ? [t("edited.brief.quote"), fromFact(taken.sharing)] : []),
    ...(saved?.isOriginal && !isQuote
      ? [t("edited.brief.file"), t("edited.account")] : []),
    ...makers.flatMap((maker) => maker.facts()),
  ];
}

/**
 * A post brings its speaker and date, and they leave the form with it.
 * @type {(work: Work, claim: HTMLFormElement) => void}
 */
function attribute(work, claim) {
  const { taken } = work;
  const post = chosenPost(work);
  const before = taken.attributed;
  const key = post && JSON.stringify([taken.page, post.index, post.offered]);
  if (key === before) return;
  taken.attributed = key;
  for (const name of /** @type {const} */ (["speaker", "said"])) {
    const offered = post?.offered?.[name];
    if (offered || before) claim[name].value = offered ?? "";
  }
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
  work.start.draw();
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
 * @param {Session} session
 * @param {Work} work
 * @param {HTMLTextAreaElement} text The claim's.
 */
async function pageView(session, work, text) {
  const { desk } = session;
  const { taken } = work;
  const [view, progress] = [h("div"), h("div")];
  const chosen = h("blockquote", { dir: "auto", "aria-live": "polite" });
  /** @type {ReturnType<typeof sharingFields>} */
  let shares;
  /** @param {Json} [quote] */
  function pick(quote) {
    taken.quote = quote;
    shares?.offer(quote);
    suggest(work, text);
    fill(chosen, tame(quote?.exact));
  }
  /** @param {string} id */
  async function open(id) {
    const saved = (work.saved = await readSaved(desk, id, taken));
    const quote = id === taken.page ? taken.quote : undefined;
    if (id !== taken.page || !taken.sharing) taken.sharing = {};
    taken.page = id;
    const keep = () => keepUnsent(work.name, taken);
    shares =
      sharingFields(saved, taken.sharing, () => [keep(), work.start.draw()]);
    pick(quote);
    const origin = h("p", "small", placeLink({ archived: saved }));
    const seen = saved.picture === id && samePicture(desk, id);
    work.showing = await showingFields(desk, saved, taken.showing ??= {}, keep);
    const { media, fields } = work.showing;
    const page = media ?? savedView(desk, saved, pick);
    const warning = warningView(saved, taken.url && saveWithBrowser);
    fill(view, origin, warning, page, shares?.view, fields, seen);
    fill(progress, threadWork(session, saved.thread));
    work.start.draw();
  }
  async function saveWithBrowser() {
    whisper(t("saved.busy"));
    taken.pages = [await desk.captureUrl(taken.url, { browser: true })];
    await open(taken.pages[0]);
  }
  await open(taken.page ?? taken.pages[0]);
  const chooser = taken.pages[1] && (await pageChooser(desk, taken, open));
  return section("saved.copy", chooser, view, chosen, progress);
}

/** @type {(session: Session, maker: Maker) => unknown} */
const originalView = (session, { original, kind, choices, offer, thread }) =>
  kind === "picture"
    ? section("saved.picture", original,
      samePicture(session.desk, choices.id, offer))
    : section("saved.original", original, threadWork(session, thread));

/**
 * @param {Session} session
 * @param {string} id Of what intake.js has kept; or a claim, for another one
 *   from the same place.
 */
export async function quoteScreen(session, id) {
  const { desk } = session;
  const name = `taken/${id}`;
  const isAnother = id.startsWith("claim1");
  const taken = unsent(name) ?? (isAnother && (await takeAgain(desk, id)));
  if (!taken) throw problem("taken");
  /** @type {Work} */
  const work =
    { name, taken, makers: [], start: new StartHere(() => factsOf(work)) };
  const changed = () => suggest(work, claim.text);
  for (const choices of taken.originals ?? []) {
    work.makers.push(await copyMaker(desk, choices, changed));
  }
  const claim = claimForm(desk, work);
  changed();
  const views = [
    taken.pages[0] && (await pageView(session, work, claim.text)),
    ...work.makers.map((maker) => originalView(session, maker)),
  ].filter(Boolean);
  const similar = similarTo(desk, claim, (all) => work.start.setSimilar(all));
  const parts = [section("quote.form", claim), similar];
  const hasText = views.some((view) => view.querySelector(".saved-page"));
  const [wide, rail] = views.length > 0 ? [views, parts] : parts;
  const halves = columns(wide, rail, "halves");
  work.start.attach(halves, claim);
  // A date that comes from the earlier check must not be folded away.
  if (taken.values?.said) claim.said.closest("details").open = true;
  return [
    h("h1", "", t(hasText ? "quote.select" : "quote.word")),
    isAnother && say("quote.another"),
    halves,
  ];
}
