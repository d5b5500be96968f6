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

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../core/rehearsal.js").Trial} Trial */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/**
 * @typedef {(acts: import("../core/index.js").Acts, at?: number) =>
 *   Promise<unknown>} Act
 */

/** @type {(desk: Desk, act: Act) => ReturnType<Desk["effect"]>} */
const tryOut = (desk, act) => desk.effect(act, { lang: language, page: true });

/** @type {(desk: Desk, act: Act) => Promise<void>} */
export const showPage = async (desk, act) =>
  tell("judge.preview", {}, publicationView(desk, await tryOut(desk, act)));

/** @type {(desk: Desk, key: string, act: Act) => Promise<boolean>} */
export async function askWithPage(desk, key, act) {
  const trial = await tryOut(desk, act);
  const send = () => act(desk.agreeing(trial));
  return ask(key, { send }, publicationView(desk, trial));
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

/** @type {(session: Session, act: Act) => Promise<boolean>} */
export async function askToPublish(session, act) {
  const { desk } = session;
  const trial = await tryOut(desk, act);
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
    publicationView(desk, trial),
  );
}

/**
 * @type {(session: Session, key: string, act: Act, more: unknown) =>
 *   Promise<boolean>}
 */
export async function askToPublishNow(session, key, act, more) {
  const { desk } = session;
  const trial = await tryOut(desk, act);
  const recovery = await recoveryStep(session);
  /** @param {Json} values */
  async function send(values) {
    await recovery.confirm(values);
    return act(desk.agreeing(trial));
  }
  return ask(key, { send }, recovery.view, more, publicationView(desk, trial));
}

/**
 * The form has shown both versions. So a dialog is needed only for a warning,
 * or for a file or a colleague's work that goes out with the edit.
 * @type {(session: Session, act: Act) => Promise<boolean>}
 */
export async function publishMinorEdit(session, act) {
  const trial = await tryOut(session.desk, act);
  const { effect } = trial;
  const hasColleagues = effect.records.some((/** @type {Json} */ it) =>
    it.change === "published" && it.key !== session.overview.me.key);
  const hasMore = effect.warnings.length + publishedFiles(effect).length > 0 ||
    hasColleagues || effect.has_more || (await recoveryStep(session)).view;

  if (hasMore) return askToPublish(session, act);
  await act(session.desk.agreeing(trial));
  announce(t("judge.cause.minor.done"));
  return true;
}
