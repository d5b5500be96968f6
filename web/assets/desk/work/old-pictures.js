// SPDX-License-Identifier: Apache-2.0
//
// A picture that was covered after its publication stays in the check's earlier
// version, and so at other desks, until an editor erases it.
import { RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { recordOf } from "../core/evidence.js";
import { mayRetract } from "../core/index.js";
import { isLive } from "../core/wordings.js";
import { button } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { t } from "../page/words.js";
import { savedButton } from "../show/saved.js";
import { PICTURE } from "../show/showing.js";
import { titleOf } from "../show/verdict.js";
import { publicWording } from "./check.js";
import { quoteSequel } from "./places.js";
import { withdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */

/** @type {(items: Json[]) => Json[]} The places of claims and sources. */
const picturesIn = (items) => items
  .filter(({ record }) => !record.state.is_waiting)
  .flatMap((it) => it.place ?? it.places ?? [])
  .filter(({ archived }) => PICTURE.test(archived?.media_type ?? ""));

/**
 * The pictures that readers had before they got an edited one.
 * @type {(check: Check) => Json[]}
 */
function replacedPictures(check) {
  const sources = check.allSources.filter(check.isOurs);
  const wording = publicWording(check) ?? check.chain.claim;
  const shown = picturesIn([wording, ...sources.filter(isLive)]);
  const edits = shown.map(({ archived }) => archived.record)
    .filter((record) => named(recordOf(record), RELATION.editedFrom)[0]);
  const old = picturesIn([...check.wordings, ...sources])
    .filter(({ capture }) => shown.every((it) => it.capture !== capture))
    .filter(({ archived }) => edits.some((it) => it.lsn > archived.record.lsn));
  return [...new Map(old.map((place) => [place.capture, place])).values()];
}

/** @type {(session: Session, check: Check, place: Json) => unknown} */
function oldPictureView(session, check, place) {
  const sequel = quoteSequel(session, check, place);
  const erase = button("cover.erase", () =>
    withdraw(session, place.archived.record, { erase: true }, sequel));
  const wasChecked = picturesIn(check.wordings)
    .some(({ capture }) => capture === place.capture);
  return h(
    "div",
    "notice old-picture",
    h("p", "", t("cover.old", { name: titleOf(place) })),
    wasChecked && picturesIn(check.sources).length > 0 &&
      h("p", "", t("cover.erase.sources")),
    acts(erase, savedButton(session.desk, place)),
  );
}

/** @type {(session: Session, check: Check) => unknown} */
export const oldPictures = (session, check) =>
  replacedPictures(check)
    .filter(({ archived }) => mayRetract(session.overview.me, archived.record))
    .map((place) => oldPictureView(session, check, place));
