// SPDX-License-Identifier: Apache-2.0
//
// The dialogs before a publication. They show the real page, and their write
// goes through only if it has the effect that they showed.
import { choice, input, worded } from "../page/controls.js";
import { ask, tell } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { language, problem, t } from "../page/words.js";
import { publicationView } from "../show/effect.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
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

/** @type {(desk: Desk, act: Act) => Promise<boolean>} */
export async function askToPublish(desk, act) {
  const trial = await tryOut(desk, act);
  /** @param {Json} values */
  function send({ time, hour }) {
    if (time === "now") return act(desk.agreeing(trial));
    if (!hour) throw problem("date", "hour");
    return act(desk.agreeing(trial), new Date(hour).getTime() / 1000);
  }
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const times = worded("publish.time", ["now", "later"]);
  const time = choice("time", "publish.time", times);
  time.querySelector("input")?.setAttribute("data-start", "");
  const isSent = ask(
    "publish",
    { send, values: { time: "now" } },
    publicationView(desk, trial),
    time,
    h(
      "div",
      "if-later",
      input("hour", "publish.hour", { type: "datetime-local" }),
      h("p", "small", t("publish.zone", { zone })),
    ),
  );
  // The focus has scrolled past the page.
  time.closest("dialog")?.scrollTo(0, 0);
  return isSent;
}
