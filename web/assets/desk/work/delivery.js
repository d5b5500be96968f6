// SPDX-License-Identifier: Apache-2.0
//
// Which other desks have this desk's corrections and removals.
import { folded } from "../page/controls.js";
import { h, list } from "../page/dom.js";
import { section, t, when } from "../page/words.js";

/** @import { Json } from "../page/dom.js" */

// Further desks that lack something are named only in the fold.
const UNFOLDED_MAX = 3;

/** @param {Json} desk */
const isLacking = ({ state }) => state === "lacks" || state === "unreached";

/** @param {Json} desk */
function deskLine({ id, name, state, heard }) {
  const desk = name ?? id;
  return state === "unreached" && heard
    ? t("delivery.desk.heard", { desk, time: when(heard) })
    : t(`delivery.desk.${state}`, { desk });
}

/** @type {(desks: Json[], state: string) => number} */
const countOf = (desks, state) =>
  desks.filter((desk) => desk.state === state).length;

/** @param {Json} delivery */
export function lackingView({ desks }) {
  const lacking = desks.filter(isLacking);
  const lines = lacking.slice(0, UNFOLDED_MAX).map(deskLine);
  const more = lacking.length - lines.length;
  const count = countOf(desks, "unknown");
  if (more > 0) lines.push(t("delivery.more", { count: more }));
  if (count > 0) lines.push(t("delivery.unknown", { count }));
  return lines.length > 0 && h("p", "", lines.join(" "));
}

/** @param {Json} delivery */
export const allView = ({ desks }) =>
  folded("delivery.all", list("rows", desks.map(deskLine)));

/** @param {Json} chain */
export function deliverySection({ delivery, is_cut_off: isCutOff }) {
  if (!delivery) {
    return isCutOff && section("delivery", h("p", "", t("delivery.nobody")));
  }
  const count = delivery.desks.length;
  const has = countOf(delivery.desks, "has");
  const isKnown = countOf(delivery.desks, "unknown") < count;
  const key = isKnown ? delivery.of : "none";
  const summary = t(`delivery.${key}`, { has, count });
  return section(
    "delivery",
    h("p", "", h("b", "", summary)),
    isKnown && lackingView(delivery),
    has < count && !delivery.is_asking && h("p", "small", t("delivery.ended")),
    has > 0 && h("p", "small", t("delivery.no-promise")),
    allView(delivery),
  );
}
