// SPDX-License-Identifier: Apache-2.0
//
// The screen that turns what was taken in into a claim.
import {
  REQUIRED, folded, input, labelled, languageField, quietButton, submit,
  textarea,
} from "../page/controls.js";
import { acts, columns, fill, h, tame } from "../page/dom.js";
import { form } from "../page/form.js";
import {
  dropUnsent, keepUnsent, prefer, preferred, unsent,
} from "../page/local.js";
import { go, showTrouble } from "../page/stage.js";
import { language, problem, section, t } from "../page/words.js";
import { guide } from "../show/guide.js";
import { savedView } from "../show/saved.js";
import { placeLink } from "../show/verdict.js";
import { hoursField, takeOn } from "./inside.js";
import { samePicture, similarTo } from "./similar.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */

/** @type {(desk: Desk, taken: Json, values: Json) => Promise<string>} */
async function writeClaim(desk, { page, quote, url }, values) {
  const place = page ? await desk.place(page, quote) : url && { url };
  const { text, lang, speaker, said } = values;
  const topics = [...new Set(`${values.topics}`.split(/\s*,\s*/))];
  prefer("writes-in", lang);
  return desk.claim({
    ...{ text, lang, speaker, said },
    topics: topics.filter(Boolean),
    places: place ? [place] : [],
  });
}

/** @type {(desk: Desk, name: string, taken: Json) => HTMLFormElement} */
function claimForm(desk, name, taken) {
  /** @param {Json} values */
  async function send(values) {
    taken.claim ??= await writeClaim(desk, taken, values);
    keepUnsent(name, taken);
    await takeOn(desk, taken.claim, values.hours);
    dropUnsent(name);
    go(`judge=${taken.claim}`);
  }
  function discard() {
    dropUnsent(name);
    go("today");
  }
  const lang = preferred("writes-in") ?? language;
  return form(
    { send, keep: `${name}/form`, values: { text: taken.text, lang } },
    textarea("text", "quote.claim", REQUIRED),
    input("speaker", "quote.speaker"),
    hoursField(),
    folded(
      "quote.more",
      input("said", "quote.said", { type: "date" }),
      input("topics", "quote.topics"),
      languageField(),
    ),
    acts(submit("quote.do"), quietButton("quote.discard", discard)),
  );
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
 * The saved page. A chosen quote becomes the claim's text, too, until the
 * member words the claim otherwise.
 * @param {Desk} desk
 * @param {string} name
 * @param {Json} taken
 * @param {HTMLTextAreaElement} text
 */
async function pageView(desk, name, taken, text) {
  const view = h("div");
  const chosen = h("blockquote", { dir: "auto", "aria-live": "polite" });
  /** @param {Json} [quote] */
  function pick(quote) {
    if (!text.value || text.value === taken.quote?.exact) {
      text.value = quote?.exact ?? "";
      text.dispatchEvent(new Event("input", { bubbles: true }));
    }
    taken.quote = quote;
    keepUnsent(name, taken);
    fill(chosen, tame(quote?.exact));
  }
  /** @param {string} id */
  async function open(id) {
    const saved = await desk.captureText(id);
    const quote = id === taken.page ? taken.quote : undefined;
    taken.page = id;
    pick(quote);
    const origin = h("p", "small", placeLink({ archived: saved }));
    const seen = saved.picture === id && samePicture(desk, id);
    fill(view, origin, savedView(desk, saved, pick), seen);
  }
  await open(taken.page ?? taken.pages[0]);
  const chooser = taken.pages[1] && (await pageChooser(desk, taken, open));
  return section("saved.copy", chooser, view, chosen);
}

/**
 * @param {import("../session.js").Session} session
 * @param {string} id Of what intake.js has kept.
 */
export async function quoteScreen({ desk }, id) {
  const name = `taken/${id}`;
  const taken = unsent(name);
  if (!taken) throw problem("taken");
  const claim = claimForm(desk, name, taken);
  const page = taken.pages[0] && await pageView(desk, name, taken, claim.text);
  const parts = [section("quote.form", claim), similarTo(desk, claim)];
  const hasText = page && page.querySelector(".saved-page");
  return [
    guide("quote"),
    h("h1", "", t(hasText ? "quote.select" : "quote.word")),
    columns(page || parts[0], page ? parts : parts[1], "halves"),
  ];
}
