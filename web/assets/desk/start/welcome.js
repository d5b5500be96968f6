// SPDX-License-Identifier: Apache-2.0
//
// The screens of a browser that has no member's key.
import { checkStorage, kept } from "../keys/store.js";
import { link } from "../page/controls.js";
import { h, list } from "../page/dom.js";
import { sheet } from "../page/frame.js";
import { t } from "../page/words.js";
import { node } from "../session.js";
import { createScreen } from "./create.js";
import { deviceScreen, joinScreen, waitingScreen } from "./join.js";
import { lostLaptopScreen } from "./lost-laptop.js";
import { goneList, movedScreen } from "./moved.js";
import { restoreScreen } from "./restore.js";

/** @type {Record<string, () => unknown>} */
const SCREENS = {
  join: joinScreen,
  device: deviceScreen,
  moved: movedScreen,
  recover: lostLaptopScreen,
  create: createScreen,
  restore: restoreScreen,
};
const NEED_A_CODE = ["create", "restore"];

/** @param {string} name */
const way = (name) => [
  link(`welcome.${name}`, `#${name}`),
  h("small", "", t(`welcome.${name}.text`)),
];

/** @param {string} route */
export async function startScreen(route) {
  await checkStorage();
  // At a former host name this fails, before anybody makes a key there.
  const { teams, may_found, moved } = await node.hello();
  const identity = await kept("identity");
  if (identity?.ticket) return waitingScreen(identity);
  if (Object.hasOwn(SCREENS, route)) return SCREENS[route]();
  const gone = goneList(moved);
  if (teams.length === 0) {
    return gone && !may_found ? sheet("welcome", {}, gone) : createScreen();
  }
  const ways = Object.keys(SCREENS).filter(
    (name) => may_found || !NEED_A_CODE.includes(name),
  );
  const key = identity?.grant ? "ended" : "welcome";
  return sheet(key, {}, list("claims ways", ways.map(way)), gone);
}
