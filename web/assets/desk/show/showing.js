// SPDX-License-Identifier: Apache-2.0
//
// The choice of what readers see of a picture, a video or a recording, and of
// the moment in it.
import { momentWords } from "../../verify/view/words.js";
import { choice, labelled, worded } from "../page/controls.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/**
 * What the author has chosen so far; plain JSON. The moment is as typed. A
 * still that is a picture of its own keeps the moment that it was signed with.
 * @typedef {{show?: string, moment?: string, signedMoment?: number}} Showing
 */

export const PICTURE = /^image\/(png|jpe?g|webp|gif|hei[cf]|avif) *(;|$)/i;
const MOMENT = /^\d{1,6}(:[0-5]\d){0,2}$/;

/** @param {string} type */
export const isRecording = (type) => /^(video|audio)\//.test(type);

/**
 * Reads "83", "1:23" or "1:02:03".
 * @type {(typed?: string, duration?: number | null) => number | undefined}
 */
export function secondsOf(typed, duration) {
  if (!typed) return undefined;
  if (!MOMENT.test(typed)) throw problem("moment", "moment");
  const seconds = typed.split(":").reduce((sum, part) => 60 * sum + +part, 0);
  if (duration && seconds >= duration) throw problem("moment-late", "moment");
  return seconds;
}

/** @param {Json} place Of a chain. */
export const showingOf = ({ show, moment_s: moment }) => ({
  show: show ?? "none",
  moment: typeof moment === "number" ? momentWords(moment) : "",
  signedMoment: moment ?? undefined,
});

/** @type {(desk: Desk, saved: Json) => HTMLMediaElement} */
export function player(desk, { id, media_type: type }) {
  const element = h(type.startsWith("video") ? "video" : "audio", {
    class: "saved-picture",
    controls: true,
    preload: "metadata",
    "aria-label": t("showing.player"),
  });
  desk.mediaUrl(id).then(
    (url) => (element.src = url),
    () => element.replaceWith(t("saved.gone")),
  );
  return element;
}

/**
 * The field and the player follow each other.
 * @type {(media: HTMLMediaElement, showing: Showing, changed: () => void) =>
 *   HTMLElement}
 */
export function momentField(media, showing, changed) {
  const field = h("input", { name: "moment", value: showing.moment });
  function seek() {
    showing.moment = field.value.trim();
    const at = MOMENT.test(showing.moment) ? secondsOf(showing.moment) : NaN;
    if (Math.abs(Math.floor(media.currentTime) - Number(at)) >= 1) {
      media.currentTime = Number(at);
    }
  }
  field.oninput = () => [seek(), changed()];
  field.addEventListener("filled", seek);
  media.onloadedmetadata = seek;
  media.onpause = media.onseeked = () => {
    if (document.activeElement === field || media.ended) return;
    field.value = momentWords(Math.floor(media.currentTime));
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };
  return labelled("showing.moment", field);
}

/** @type {(type: string, facts?: Json) => string[]} The first is offered. */
function optionsFor(type, facts) {
  if (!facts) return PICTURE.test(type) ? ["picture", "none"] : [];
  const all = [facts.has_video && "picture", facts.plays && "player", "none"];
  return all.filter(Boolean);
}

/**
 * Gives the player, the fields, and a function for the details of the place.
 * All are empty for other kinds of file.
 * @param {Desk} desk
 * @param {Json} saved With the capture's id and media_type.
 * @param {Showing} showing Is changed in place.
 * @param {() => void} changed
 */
export async function showingFields(desk, saved, showing, changed = () => {}) {
  const type = saved.media_type;
  const facts = isRecording(type) ? await desk.mediaFacts(saved.id) : undefined;
  const options = optionsFor(type, facts);
  const media = facts && player(desk, saved);
  const key = facts ? "showing.recording" : "showing";
  const radios = choice(`show-${saved.id}`, "showing", worded(key, options));
  showing.show = [showing.show ?? "", ...options].find((one) =>
    options.includes(one));
  for (const radio of radios.querySelectorAll("input")) {
    radio.checked = radio.value === showing.show;
    radio.onchange = () => [(showing.show = radio.value), changed()];
    // A form puts back what was chosen before a reload.
    radio.addEventListener("filled", () => {
      if (radio.checked) showing.show = radio.value;
    });
  }
  const fields = options.length > 0 && h(
    "div",
    "",
    media && momentField(media, showing, changed),
    radios,
    facts && !facts.plays && h("p", "small", t("showing.unplayable")),
    facts?.missing &&
      h("p", "notice", t("showing.missing", { name: facts.missing })),
  );
  const details = () => ({
    show: showing.show === "none" ? undefined : showing.show,
    moment_s: facts
      ? secondsOf(showing.moment, facts.duration_s)
      : showing.signedMoment,
  });
  return { media, fields, details };
}
