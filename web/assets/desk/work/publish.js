// SPDX-License-Identifier: Apache-2.0
//
// The dialogs before a publication. They show the real page, and their write
// goes through only if it has the effect that they showed.
import { ignoring } from "../core/error.js";
import { choice, input, worded } from "../page/controls.js";
import { ask, tell } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { announce } from "../page/stage.js";
import { language, problem, t } from "../page/words.js";
import { recoveryStep } from "../people/recovery.js";
import { publicationView, publishedFiles } from "../show/effect.js";
import { decide } from "./decide.js";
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

const HOUR_S = 3600;

/** For the trial of a schedule whose hour is not chosen yet. */
export const someLaterHour = () => Math.ceil(Date.now() / 1000) + HOUR_S;

/**
 * An effect doesn't list what the act itself signs, so a form gives its check.
 * Gives false if the member has to decide something, and cancels.
 * @type {(session: Session, act: Act, check?: Check) => Promise<Tried | false>}
 */
async function tryOut(session, act, check) {
  const run = () => session.desk.effect(act, { lang: language, page: true })
    .catch(ignoring("undecided"));
  const first = await run();
  if (!first) return tryDecided(session, act, check);
  const pictures = await readPictures(session, [
    ...placesInEffect(first.effect),
    ...check ? placesInCheck(check) : [],
  ]);
  // The effect warns of words that the node has read, and so may have changed.
  const trial = pictures.length > 0 ? await run() : first;
  return trial ? { ...trial, pictures } : tryDecided(session, act, check);
}

/** @type {typeof tryOut} */
async function tryDecided(session, act, check) {
  const decided = await decide(session, act);
  return decided && tryOut(decided, act, check);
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
  if (trial) tell("judge.preview", {}, triedView(session, trial));
}

/** @type {(session: Session, key: string, act: Act) => Promise<boolean>} */
export async function askWithPage(session, key, act) {
  const trial = await tryOut(session, act);
  if (!trial) return false;
  const send = () => act(session.desk.agreeing(trial));
  return ask(key, { send }, triedView(session, trial));
}

/**
 * At another hour, the page that was shown has another date, and nothing else.
 * @type {(desk: Desk, act: Act, shown: Trial, at: number) => Promise<Trial>}
 */
async function tryLater(desk, act, shown, at) {
  const { answers } = shown;
  const later = await desk.effect((acts) => act(acts, at), { answers });
  const now = await desk.effect(act, { lang: language, answers });
  if (now.effect.digest !== shown.effect.digest) throw problem("changed");
  return later;
}

function hourField() {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return [
    input("hour", "publish.hour", { type: "datetime-local" }),
    h("p", "small", t("publish.zone", { zone })),
  ];
}

export function timeFields() {
  const times = worded("publish.time", ["now", "later"]);
  const time = choice("time", "publish.time", times, "in-line");
  time.querySelector("input")?.setAttribute("data-start", "");
  return [time, h("div", "if-later", hourField())];
}

/** @param {number} at Gives it as the value of a field for day and time. */
function localHour(at) {
  const date = new Date(at * 1000);

  date.setMinutes(date.getMinutes() - date.getTimezoneOffset());
  return date.toISOString().slice(0, "YYYY-MM-DDThh:mm".length);
}

/**
 * The field has no seconds, so an hour that stays is kept as it was.
 * @type {(hour: string, earlier?: number) => number}
 */
export const timeOf = (hour, earlier) => (earlier && hour === localHour(earlier)
  ? earlier
  : new Date(hour).getTime() / 1000);

/**
 * The hour for which a draft is or was scheduled, if that is still to come.
 * @type {(entry?: Json) => number | undefined}
 */
export function earlierHour(entry) {
  const at = Date.parse(entry?.publish_at ?? entry?.was_scheduled_for);

  return at > Date.now() ? at / 1000 : undefined;
}

/**
 * Asks for another hour. The page is shown, since the check may have got
 * further sources.
 * @type {(session: Session, act: Act, earlier?: number) => Promise<boolean>}
 */
export async function askToMove(session, act, earlier) {
  const { desk } = session;
  const tried = earlier ?? someLaterHour();
  /** @type {Act} */
  const first = (acts, at = tried) => act(acts, at);
  const trial = await tryOut(session, first);
  if (!trial) return false;
  /** @param {Json} values */
  const send = async ({ hour }) => {
    if (!hour) throw problem("date", "hour");
    const at = timeOf(hour, earlier);
    return act(desk.agreeing(await tryLater(desk, first, trial, at)), at);
  };
  const values = earlier ? { hour: localHour(earlier) } : {};
  return ask(
    "reschedule", { send, values }, hourField(), triedView(session, trial));
}

/**
 * It proposes the hour that the draft had, if it had one.
 * @type {(session: Session, act: Act, check?: Check, earlier?: number) =>
 *   Promise<boolean>}
 */
export async function askToPublish(session, act, check, earlier) {
  const { desk } = session;
  const trial = await tryOut(session, act, check);
  if (!trial) return false;
  const recovery = await recoveryStep(session);
  /** @param {Json} values */
  const send = async (values) => {
    const { time, hour } = values;
    if (time === "later" && !hour) throw problem("date", "hour");
    await recovery.confirm(values);
    const at = time === "later" ? timeOf(hour, earlier) : undefined;
    const agreed = at ? await tryLater(desk, act, trial, at) : trial;
    return act(desk.agreeing(agreed), at);
  };
  const values =
    earlier ? { time: "later", hour: localHour(earlier) } : { time: "now" };
  return ask(
    "publish",
    { send, values },
    timeFields(),
    recovery.view,
    triedView(session, trial),
  );
}

/**
 * @type {(session: Session, key: string, act: Act, more?: unknown) =>
 *   Promise<boolean>}
 */
export async function askToPublishNow(session, key, act, more) {
  const { desk } = session;
  const trial = await tryOut(session, act);
  if (!trial) return false;
  const recovery = await recoveryStep(session);
  /** @param {Json} values */
  const send = async (values) => {
    await recovery.confirm(values);
    return act(desk.agreeing(trial));
  };
  return ask(key, { send }, recovery.view, more, triedView(session, trial));
}

/**
 * The form has shown both versions. So a dialog is needed only for a warning,
 * or for a file or a colleague's work that goes out with the edit.
 * @type {(session: Session, act: Act, check: Check) => Promise<boolean>}
 */
export async function publishMinorEdit(session, act, check) {
  const trial = await tryOut(session, act, check);
  if (!trial) return false;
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
