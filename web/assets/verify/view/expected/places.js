// SPDX-License-Identifier: Apache-2.0
//
// Where a claim was made or a source is: its link, its quote and its copy.
import { placesOf } from "../../body.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { marked } from "../shown.js";
import { momentWords } from "../words.js";
import { captureOf, evidence, waysToShow } from "./evidence.js";
import {
  excerpt, join, link, optional, required, signed, siteOf,
} from "./page.js";
import { isQuoteOpen, quoteAt } from "./quote.js";
import { witnesses } from "./witnesses.js";

/** @import { Body } from "../../body.js" */
/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Page } from "./page.js" */

const TITLE_MAX = 160;
const ADDRESS_MAX = 48;

/** @type {(page: Page, place: Body) => string} */
function kindOf(page, place) {
  const { mediaType = "" } = captureOf(page, place).about;
  const kind = /^(image|video|audio)/.exec(mediaType.toLowerCase())?.[1];
  const variant = kind ?? (place.page && "document");
  return page.say(join(["saved.title", variant], "."));
}

/** @type {(page: Page, place: Body) => string} */
export function titleOf(page, place) {
  const { about } = captureOf(page, place);
  const url = place.url ?? about.url ?? "";
  const site = siteOf(url);
  if (place.interview) {
    const { how, who } = place.interview;
    return page.say(`interview.${how}`, { name: signed(who) });
  }
  const title = place.title ?? about.title;
  if (title) {
    return excerpt(title, TITLE_MAX);
  }
  const rest = site + url.replace(/^[^/]*\/\/[^/?#]*/, "");
  const hasShortPath =
    rest.length <= ADDRESS_MAX && rest.length > site.length + 1;
  return site ? (hasShortPath ? rest : site) : kindOf(page, place);
}

/** @type {(page: Page, place: Body) => string} */
export function placeLink(page, place) {
  const { about } = captureOf(page, place);
  const url = place.url ?? about.url;
  const title = titleOf(page, place);
  const href = place.page && !url?.includes("#")
    ? `${url}#page=${place.page}`
    : url;
  const site = url && (place.title ?? about.title) && siteOf(url);
  return join([
    url ? join([link(href, title), site]) : title,
    place.interview?.date && page.date(place.interview.date),
    place.page && page.say("place.page", { text: `${place.page}` }),
    place.moment >= 0 &&
      page.say("place.moment", { text: momentWords(place.moment) }),
  ], " · ");
}

/** @type {(page: Page, whole: SignedRecord) => SignedRecord[]} */
const partsOf = (page, whole) =>
  page.rules.naming(whole.id, KIND.capture)
    .filter((each) => named(each, RELATION.belongsTo).includes(whole.id))
    .filter((each) => page.speaks(each) && page.rules.isSameTeam(each, whole));

/** @type {(page: Page, place: Body) => Item} */
function picture(page, place) {
  const { root, isFile } = page.setting;
  const { record } = captureOf(page, place);
  if (!record || isFile) {
    return false;
  }
  const pictures = partsOf(page, record);
  const screens = pictures.flatMap((each) => partsOf(page, each));
  const alt = page.say("saved.picture");
  const lines = [...pictures, ...screens].map((each) =>
    marked(`picture ${root}api/v1/captures/${idOf(each)}/picture ${alt}`));
  return lines.length > 0 && optional(page.findings, lines);
}

/** @type {(page: Page, place: Body, index: number) => Item[]} */
function caption(page, place, index) {
  const { say, claim } = page;
  return [
    isQuoteOpen(page, claim, place)
      ? required(page.findings.map((finding) =>
        join([finding, say("claim.said-in"), placeLink(page, place)])))
      : placeLink(page, place),
    quoteAt(page, claim, index),
    witnesses(page, captureOf(page, place).record),
  ];
}

/**
 * The place at the top is the first whose picture the room can show.
 * @type {(page: Page) => Item[]}
 */
export function placeAtTop(page) {
  const { pictured = -1 } = page.setting;
  const place = placesOf(page.rules.bodyOf(page.claim))[pictured];
  const options = place ? waysToShow(page, page.claim, place) : [];
  return options.length > 0
    ? [{ options }, ...caption(page, place, pictured)]
    : [];
}

/** @type {(page: Page) => Item[]} */
export function places(page) {
  const { say, claim, setting } = page;
  const hasTop = placeAtTop(page).length > 0;
  const items = placesOf(page.rules.bodyOf(claim)).flatMap((place, index) =>
    (hasTop && index === setting.pictured ? [] : [
      ...caption(page, place, index),
      evidence(page, claim, place),
      picture(page, place),
    ]));
  return [items.length > 0 && say("claim.where"), ...items];
}
