// SPDX-License-Identifier: Apache-2.0
//
// Turns an address or a file into a place, for a source or for a claim.
import { formatId } from "../../verify/id.js";
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { checkbox, input, submit } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { fill, h } from "../page/dom.js";
import { problem, t } from "../page/words.js";
import { abilities } from "../session.js";
import { copyMaker, discardOriginal, firstChoices } from "../show/copy.js";
import { isExcerpt, placeIn, sharingFields } from "../show/page-share.js";
import { canQuote, passageField } from "../show/passage.js";
import { save, savedView } from "../show/saved.js";
import { secondsOf, showingFields } from "../show/showing.js";
import { readSaved } from "../show/thread.js";
import { wordsIn } from "./picture-warnings.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Check } from "./check.js" */

/**
 * This and the next two give nothing if the member cancels.
 * @type {(desk: Desk, saved: Json) => Promise<any>}
 */
async function askForPassage(desk, saved) {
  const sharing = {};
  const shares = sharingFields(saved, sharing);
  const passage = passageField(desk, saved, "", shares?.offer);
  const also = !isExcerpt(saved) &&
    submit("passage.none", { name: "unquoted", value: "yes" });
  let place;
  /** @param {Json} values */
  async function send({ unquoted }) {
    if (also && !unquoted && !passage.quote) throw problem("no-quote");
    const quote = unquoted ? undefined : passage.quote;
    place = await placeIn(desk, saved, quote, sharing);
  }
  const title = shares ? "edited.source" : "passage";
  await ask(title, { send, also }, passage.view, shares?.view);
  return place;
}

/** @type {(desk: Desk, saved: Json, values: Json) => Promise<any>} */
async function askAboutPage(desk, saved, { passage, position: moment }) {
  if (isExcerpt(saved)) return askForPassage(desk, saved);
  const { media, fields, details } =
    await showingFields(desk, saved, { moment });
  if (!fields) {
    return passage && canQuote(saved)
      ? askForPassage(desk, saved)
      : desk.place(saved.id);
  }
  let place;
  const send = async () =>
    (place = { ...details(), ...(await desk.place(saved.id)) });
  const view = media ?? savedView(desk, saved, () => {});
  await ask("edited.source", { send }, view, fields);
  return place;
}

/**
 * Has a picture read, so that its maker can point out phone numbers.
 * @type {(desk: Desk, maker: Awaited<ReturnType<typeof copyMaker>>) => unknown}
 */
function readingStatus(desk, { choices, offer }) {
  if (!offer) return undefined;
  const status = h("p", { class: "small", role: "status" }, t("read.busy"));
  void wordsIn(desk, choices.id).then((words) => {
    if (words) offer(words);
    fill(status, !words && t("read.failed"));
  });
  return status;
}

/**
 * Erases the original if the member cancels, unless it is in use.
 * @type {(desk: Desk, original: string, values: Json) => Promise<any>}
 */
async function askForCopy(desk, original, values) {
  const { url, title, isInUse, position: moment } = values;
  const choices =
    { ...firstChoices(original, url), title, isInUse, showing: { moment } };
  const maker = await copyMaker(desk, choices, () => {});
  /** @type {Promise<unknown> | undefined} */
  let place;
  const send = () => (place = maker.place());
  const view = [maker.original, readingStatus(desk, maker), maker.outgoing];
  if (await ask("edited.source", { send }, view)) return place;
  await place?.catch(() => {}); // The dialog has shown the error.
  return discardOriginal(desk, choices);
}

/** The fields beside the address, which placeFinder reads. */
export const placeFields = () => [
  abilities.canBrowse && checkbox("browser", "source.browser"),
  checkbox("unsaved", "source.unsaved"),
  input("file", "source.file", { type: "file" }),
  input("title", "edited.title"),
  input("position", "source.position"),
];

/** @type {(typed?: string) => {page?: number, moment_s?: number}} */
function positionOf(typed = "") {
  if (/^[1-9]\d{0,5}$/.test(typed)) return { page: Number(typed) };
  if (typed && !/^\d+(:[0-5]\d){1,2}$/.test(typed)) {
    throw problem("position", "position");
  }
  return { moment_s: secondsOf(typed) };
}

/**
 * The originals of a check's pictures and recordings. A room knows two copies
 * as one file only by their original, and then draws the finding on both.
 * @type {(check: Check) => string[]}
 */
const originalsOf = ({ chain, sources }) =>
  [...chain.claim.places ?? [], ...sources.map(({ place }) => place)]
    .map(({ archived }) => archived)
    .filter((file) => /^(image|video|audio)\//.test(file?.media_type))
    .flatMap(({ record }) => named(recordOf(record), RELATION.editedFrom))
    .map((id) => formatId("capture", id));

/**
 * Gives a function from a form's values to a place; to nothing if the member
 * cancels. A second try uses the same saved page, or the same copy of a file.
 * With the value `passage`, the member is offered a page's text to quote from.
 * @param {Desk} desk
 * @param {{data: Check}} [live] For a form that takes files.
 */
export function placeFinder(desk, live) {
  /** @type {Map<unknown, string>} */
  const captures = new Map();
  /** @type {Map<unknown, unknown>} */
  const copies = new Map();

  /** @type {(values: Json, tell: (text: string) => void) => Promise<any>} */
  async function find(values, progress) {
    const { url, file, browser, title } = values;
    const key = file ?? JSON.stringify([url, browser, title]);
    if (values.unsaved && !file) return { url };
    if (copies.get(file)) return copies.get(file);
    const isNew = !captures.has(key);
    if (isNew) {
      const reuse = live ? originalsOf(live.data) : [];
      const what = { url, file, browser, title, reuse };
      const { pages, original, isInUse } = await save(desk, what, progress);
      if (original) {
        const how = { ...values, isInUse };
        copies.set(file, await askForCopy(desk, original, how));
        return copies.get(file);
      }
      captures.set(key, pages[0]);
    }
    const saved =
      await readSaved(desk, captures.get(key) ?? "", { isFetched: !file });
    if (isNew && saved.warning) {
      if (saved.warning === "consent") throw problem("copy-consent", "url");
      throw abilities.canBrowse
        ? problem(`copy-${saved.warning}`, "browser")
        : problem("copy-hollow", "url");
    }
    return askAboutPage(desk, saved, values);
  }

  /** @type {typeof find} */
  return async (values, progress) => {
    if (!values.url && !values.file) throw problem("url", "url");
    const { page, moment_s: moment } = positionOf(values.position);
    const place = await find(values, progress);
    // A recording has taken "83" as its moment.
    if (!place || place.moment_s !== undefined) return place;
    return { ...place, page: place.page ?? page, moment_s: moment };
  };
}
