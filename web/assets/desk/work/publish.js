// SPDX-License-Identifier: Apache-2.0
//
// The dialogs before a publication. They show the real page, and their write
// goes through only if it has the effect that they showed.
import { choice, input, worded } from "../page/controls.js";
import { ask, tell } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { language, problem, t } from "../page/words.js";
import { recoveryStep } from "../people/recovery.js";
import { publicationView, publishedFiles } from "../show/effect.js";
import {
  contactsInPictures, pictureWarning, placesInCheck, placesInEffect,
  readPictures,
} from "./picture-warnings.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../core/rehearsal.js").Trial} Trial */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */
/** @typedef {Trial & {pictures: import("./picture-warnings.js").Picture[]}}
 *   Tried */
/**
 * @typedef {(acts: import("../core/index.js").Acts, at?: number) =>
 *   Promise<unknown>} Act
 */

/**
 * An effect doesn't list what the act itself signs, so a form gives its check.
 * @type {(session: Session, act: Act, check?: Check) => Promise<Tried>}
 */
async function tryOut(session, act, check) {
  const run = () => session.desk.effect(act, { lang: language, page: true });
  const trial = await run();
  const pictures = await readPictures(session, [
    ...placesInEffect(trial.effect),
    ...check ? placesInCheck(check) : [],
  ]);
  // The effect warns of words that the node has read, and so may have changed.
  return { ...(pictures.length > 0 ? await run() : trial), pictures };
}

/**
 * A number in a picture is warned of once, with the way to black it out.
 * @type {(session: Session, tried: Tried) => unknown}
 */
function triedView(session, { pictures, ...trial }) {
  const contacts = contactsInPictures(pictures);
  /** @param {Json} it */
  const isInPicture = (it) => it.sort === "phone" && it.kind === "capture" &&
    contacts.some((contact) => contact.includes(it.words));
  const warnings =
    Array.from(trial.effect.warnings).filter((it) => !isInPicture(it));
  const effect = { ...trial.effect, warnings };
  return [
    pictures.map((picture) => pictureWarning(session, picture)),
    publicationView(session.desk, { ...trial, effect }),
  ];
}

/** @type {(session: Session, act: Act, check: Check) => Promise<void>} */
export async function showPage(session, act, check) {
  const trial = await tryOut(session, act, check);
  tell("judge.preview", {}, triedView(session, trial));
}

/** @type {(session: Session, key: string, act: Act) => Promise<boolean>} */
export async function askWithPage(session, key, act) {
  const trial = await tryOut(session, act);
  const send = () => act(session.desk.agreeing(trial));
  return ask(key, { send }, triedView(session, trial));
}

/**
 * At another hour, the page that was shown has another date, and nothing else.
 * @type {(desk: Desk, act: Act, shown: Trial, at: number) => Promise<Trial>}
 */
async function tryLater(desk, act, shown, at) {
  const later = await desk.effect((acts) => act(acts, at));
  const now = await desk.effect(act, { lang: language });
  if (now.effect.digest !== shown.effect.digest) throw problem("changed");
  return later;
}

function timeFields() {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const times = worded("publish.time", ["now", "later"]);
  const time = choice("time", "publish.time", times, "in-line");
  time.querySelector("input")?.setAttribute("data-start", "");
  const hour = input("hour", "publish.hour", { type: "datetime-local" });
  const hint = h("p", "small", t("publish.zone", { zone }));
  return [time, h("div", "if-later", hour, hint)];
}

/** @type {(session: Session, act: Act, check?: Check) => Promise<boolean>} */
export async function askToPublish(session, act, check) {
  const { desk } = session;
  const trial = await tryOut(session, act, check);
  const recovery = await recoveryStep(session);
  /** @param {Json} values */
  async function send(values) {
    const { time, hour } = values;
    if (time === "later" && !hour) throw problem("date", "hour");
    await recovery.confirm(values);
    const at = time === "later" ? new Date(hour).getTime() / 1000 : undefined;
    const agreed = at ? await tryLater(desk, act, trial, at) : trial;
    return act(desk.agreeing(agreed), at);
  }
  return ask(
    "publish",
    { send, values: { time: "now" } },
    timeFields(),
    recovery.view,
    triedView(session, trial),
  );
}

/**
 * @type {(session: Session, key: string, act: Act, more: unknown) =>
 *   Promise<boolean>}
 */
export async function askToPublishNow(session, key, act, more) {
  const { desk } = session;
  const trial = await tryOut(session, act);
  const recovery = await recoveryStep(session);
  /** @param {Json} values */
  async function send(values) {
    await recovery.confirm(values);
    return act(desk.agreeing(trial));
  }
  return ask(key, { send }, recovery.view, more, triedView(session, trial));
}

/**
 * The form has shown both versions. So a dialog is needed only for a warning,
 * or for a file or a colleague's work that goes out with the edit.
 * @type {(session: Session, act: Act, check: Check) => Promise<boolean>}
 */
export async function publishMinorEdit(session, act, check) {
  const trial = await tryOut(session, act, check);
  const { effect } = trial;
  const hasColleagues = effect.records.some((/** @type {Json} */ it) =>
    it.change === "published" && it.key !== session.overview.me.key);
  const hasMore = effect.warnings.length + publishedFiles(effect).length > 0 ||
    contactsInPictures(trial.pictures).length > 0 ||
    hasColleagues || effect.has_more || (await recoveryStep(session)).view;

  if (hasMore) return askToPublish(session, act, check);
  await act(session.desk.agreeing(trial));
  announce(t("judge.cause.minor.done"));
  return true;
}
