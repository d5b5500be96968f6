// SPDX-License-Identifier: Apache-2.0
//
// Where a claim was made. Changing that gives the claim a new wording, which
// waits and goes out with the check's edit.
import {
  FIRST, checkbox, folded, input, link, quietButton,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { problem, section, t } from "../page/words.js";
import { savedButton } from "../show/saved.js";
import { PICTURE, isRecording } from "../show/showing.js";
import { placeLink, placeQuote } from "../show/verdict.js";
import { blackOut } from "./blackout.js";
import { mayReword } from "./check.js";
import { showingEditor } from "./edit-source.js";
import { placeFields, placeFinder } from "./new-place.js";
import { coverButton } from "./picture-warnings.js";
import { removeButton } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Check } from "./check.js" */

/** @type {(check: Check) => Json[]} */
const placesOf = ({ chain }) => chain.claim.places ?? [];

/** @param {Check} check */
const allKept = (check) => placesOf(check).map((_, kept) => ({ kept }));

/**
 * A dialog that ends in a new wording. Its change may give nothing, to cancel.
 * @param {Desk} desk
 * @param {Check} check
 * @param {object} plan
 * @param {string} plan.key
 * @param {(values: Json, progress: (text: string) => void) =>
 *   Promise<Json | undefined>} plan.change
 * @param {unknown[]} fields
 */
function askToReword(desk, { id, chain }, { key, change }, ...fields) {
  const { text, speaker, said } = chain.claim;
  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    const changes = await change(values, progress);
    if (!changes) throw problem("unsent");
    await desk.reword(id, { text, speaker, said, ...changes, waits: true });
  }
  return ask(key, { send, keep: `${id}/${key}` }, fields);
}

/** @type {(desk: Desk, check: Check) => Promise<boolean>} */
function addPlace(desk, check) {
  const find = placeFinder(desk, { data: check });
  /** @type {(values: Json, tell: (text: string) => void) => Promise<any>} */
  async function change(values, progress) {
    const place = await find(values, progress);
    return place && { places: [...allKept(check), place] };
  }
  return askToReword(
    desk,
    check,
    { key: "place.add", change },
    input("url", "place.add.url", { ...FIRST, required: false, type: "url" }),
    folded(
      "place.add.more",
      checkbox("passage", "place.add.passage"),
      placeFields(),
    ),
  );
}

/** @type {(desk: Desk, check: Check, index: number) => Promise<boolean>} */
async function changeShowing(desk, check, index) {
  const { media, fields, details } =
    await showingEditor(desk, placesOf(check)[index]);
  const change = async () => ({
    places: allKept(check).map((place) =>
      (place.kept === index ? { ...place, showing: details() } : place)),
  });
  return askToReword(desk, check, { key: "place.show", change }, media, fields);
}

/** @type {(desk: Desk, check: Check, index: number) => Promise<boolean>} */
function removePlace(desk, check, index) {
  const places = allKept(check).filter(({ kept }) => kept !== index);
  const plan = { key: "place.remove", change: async () => ({ places }) };
  const name = h("p", "", placeLink(placesOf(check)[index]));
  return askToReword(desk, check, plan, name);
}

/**
 * A quote is part of its claim or source, so only a black-out reaches it.
 * @type {(session: Session, check: Check, place: Json) =>
 *   import("./withdraw.js").Sequel | undefined}
 */
function quoteSequel(session, check, place) {
  /** @param {string} key */
  const quote = (key) => [h("p", "notice", t(key)), placeQuote(place)];
  return (place.text_quote ?? place.quote) && {
    notice: quote("saved.quote.next"),
    run: () => blackOut(session, check, quote("saved.quote.left")),
  };
}

/** @type {(session: Session, check: Check, place: Json) => unknown} */
export function removeCopyButton(session, check, place) {
  const record = place.archived?.record;
  const sequel = quoteSequel(session, check, place);
  return record?.state && removeButton(session, "saved.remove", record, sequel);
}

/** @type {(s: Session, c: Check, index: number, edits: boolean) => unknown} */
function placeView(session, check, index, edits) {
  const { desk } = session;
  const place = placesOf(check)[index];
  const { media_type: type = "", record } = place.archived ?? {};
  const canShow = (PICTURE.test(type) || isRecording(type)) &&
    !record.state.retraction && check.isOurs({ record });
  const caption = h("figcaption", "small", placeLink(place));
  return [
    h("figure", "", placeQuote(place), caption),
    acts(
      savedButton(desk, place),
      coverButton(session, check, place),
      edits && [
        canShow &&
          quietButton("place.show", () => changeShowing(desk, check, index)),
        placesOf(check).length > 1 &&
          quietButton("place.remove", () => removePlace(desk, check, index)),
      ],
      removeCopyButton(session, check, place),
    ),
  ];
}

/**
 * @param {Session} session
 * @param {Check} check
 * @param {boolean} isWriting
 * @param {unknown} more
 */
export function placesSection(session, check, isWriting, more) {
  const edits = isWriting && mayReword(check);
  const tools = [
    edits && quietButton("place.add", () => addPlace(session.desk, check)),
    placesOf(check).length > 0 &&
      link("place.another", `#quote=${check.id}`, { class: "quiet" }),
  ];
  return section(
    "check.origin",
    placesOf(check).map((_, index) => placeView(session, check, index, edits)),
    tools.some(Boolean) && acts(tools),
    more,
  );
}
