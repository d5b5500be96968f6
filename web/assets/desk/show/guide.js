// SPDX-License-Identifier: Apache-2.0
//
// Leads a member through their first check, one step on each screen.
import { quietButton } from "../page/controls.js";
import { byId, h } from "../page/dom.js";
import { prefer, preferred } from "../page/local.js";
import { focusStart } from "../page/stage.js";
import { t } from "../page/words.js";

const STEPS = ["take-in", "quote", "judge", "publish"];

export const endGuide = () => prefer("no-guide", true);

/** @param {string} step */
export function guide(step) {
  if (preferred("no-guide")) return undefined;
  const steps = STEPS.map((each) =>
    h("li", { "aria-current": each === step && "step" }, t(`guide.${each}`)),
  );
  const hide = quietButton("guide.hide", () => {
    endGuide();
    box.remove();
    focusStart(byId("main"));
  });
  const box = h(
    "div",
    "guide",
    h("b", "", t("guide")),
    h("ol", "", steps),
    h("p", "", t(`guide.${step}.text`)),
    hide,
  );
  return box;
}
