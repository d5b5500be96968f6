// SPDX-License-Identifier: Apache-2.0
//
// The pictures, stills and players that a claim's page may have. Whether it has
// them is the room's affair; which file stands for which is not.
import { placesOf } from "../../body.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { marked, tidy } from "../shown.js";
import { excerpt } from "./page.js";

/** @import { Body } from "../../body.js" */
/** @import { SignedRecord } from "../../record.js" */
/** @import { Item, Option, Page } from "./page.js" */

const DESCRIPTION_MAX = 160;

/** The query of a picture only keeps caches fresh. @param {string} line */
export const withoutVersions = (line) =>
  line.replace(/(\uFDD0(?:picture|video \S+) \S+\.jpg)\?v=[0-9a-f]{8}/g, "$1");

/** @type {(page: Page, place: Body) => {record?: SignedRecord, about: Body}} */
export function captureOf({ rules }, place) {
  const record = rules.proof.records.get(place.capture);
  const about = record?.kind === KIND.capture && rules.bodyOf(record);
  return about ? { record, about } : { about: {} };
}

/** @param {SignedRecord} capture */
const originOf = (capture) =>
  named(capture, RELATION.editedFrom)[0] ?? capture.id;

/**
 * Whether the claim was made in a file with the same bytes or the same origin.
 * @type {(page: Page, place: Body) => boolean}
 */
function isChecked(page, place) {
  const { record, about } = captureOf(page, place);
  return page.joint.claims
    .flatMap((claim) => placesOf(page.rules.bodyOf(claim)))
    .map((madeIn) => captureOf(page, madeIn))
    .some((other) => record && other.record &&
      (other.about.sha256 === about.sha256 ||
        originOf(other.record) === originOf(record)));
}

/** @type {(page: Page, capture: SignedRecord) => string} */
const pathOf = (page, capture) =>
  `claim/${idOf(page.claim)}/evidence/${idOf(capture)}`;

/**
 * Where the page has the picture of a place. What the room has drawn can't be
 * compared with the signed hash.
 * @type {(page: Page, place: Body) => {src: string, isDrawn: boolean}}
 */
export function pictureOf(page, place) {
  const { record, about } = captureOf(page, place);
  const { root } = page.setting;
  if (!record) {
    return { src: "", isDrawn: false };
  }
  const path = pathOf(page, record);
  const [, ending] = /^image\/(png|jpeg)$/i.exec(about.mediaType) ?? [];
  const moment = /^image/i.test(about.mediaType) ? 0 : place.moment ?? 0;
  if (isChecked(page, place)) {
    return { src: page.address(`${path}-${moment}.jpg`), isDrawn: true };
  }
  return ending && named(record, RELATION.editedFrom).length > 0
    ? { src: `${root}${path}.${ending.toLowerCase()}`, isDrawn: false }
    : { src: `${root}${path}-${moment}.jpg`, isDrawn: true };
}

/** @type {(page: Page, place: Body, capture: SignedRecord) => Option} */
function player(page, place, capture) {
  const file = page.setting.root + pathOf(page, capture);
  const poster = pictureOf(page, place).src;
  /** @param {string} shown */
  const isPlayer = (shown) => {
    const [, tag, ending] =
      /^\uFDD0(audio|video) \S+\.(\w+)#/.exec(shown) ?? [];
    const start = `${tag} ${file}.${ending}#t=${place.moment ?? 0}`;
    return [poster, ""].map((each) => tidy(marked(`${start} ${each}`)))
      .includes(withoutVersions(shown));
  };
  const hasFrame = isChecked(page, place);
  const lines = hasFrame ? [page.findings, isPlayer] : [isPlayer];
  return { lines, gap: "recording" };
}

/** @type {(page: Page, place: Body) => Option} */
function picture(page, place) {
  const { about } = captureOf(page, place);
  const { src, isDrawn } = pictureOf(page, place);
  const title = about.title && excerpt(about.title, DESCRIPTION_MAX);
  const alt = isChecked(page, place)
    ? page.say("shown.checked")
    : title ?? page.say("saved.title.image");
  const line = tidy(marked(`picture ${src} ${alt}`));
  return {
    lines: [(shown) => withoutVersions(shown) === line],
    gap: isDrawn ? "drawn" : undefined,
  };
}

/**
 * A room may also show a claim's picture that its owner has released.
 * @type {(page: Page, record: SignedRecord, place: Body) => Option[]}
 */
export function waysToShow(page, record, place) {
  const { record: capture } = captureOf(page, place);
  const mayShow = place.show || record === page.claim;
  if (!capture || page.setting.isFile || !mayShow) {
    return [];
  }
  return [
    place.show === "player"
      ? player(page, place, capture)
      : picture(page, place),
  ];
}

/** @type {(page: Page, record: SignedRecord, place: Body) => Item} */
export function evidence(page, record, place) {
  const options = waysToShow(page, record, place);
  const excuses = [
    page.say("shown.absent"),
    page.say("shown.missing", { text: "ffmpeg" }),
  ];
  return options.length > 0 &&
    { options: [...options, { lines: [excuses] }, { lines: [] }] };
}
