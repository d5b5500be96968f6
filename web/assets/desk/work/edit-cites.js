// SPDX-License-Identifier: Apache-2.0
//
// The part of a check's form in which a member drops citations. The ids of the
// dropped sources stand in one hidden field, so that a saved draft keeps them.
import { isLive } from "../core/wordings.js";
import { folded } from "../page/controls.js";
import { fill, h } from "../page/dom.js";
import { t } from "../page/words.js";
import { newestVerdict } from "./edit-base.js";
import { citesOf, droppedIn } from "./edit-request.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */
/** @import { EditBase } from "./edit-base.js" */

/** @param {Json} source */
const nameOf = ({ title, note, place }) =>
  title || place.url || place.capture?.url || note || t("source.context");

export function citationFields() {
  const field = h("input", { type: "hidden", name: "dropped" });
  const ticks = h("div");
  const view = folded("judge.cites", h("p", "small", t("judge.cites.hint")),
    ticks, field);
  let drawn = "";

  /** @type {(source: Json, dropped: string[]) => HTMLElement} */
  function tick(source, dropped) {
    const { id } = source.record;
    const box = h("input", { type: "checkbox" });

    box.checked = !dropped.includes(id);
    box.addEventListener("input", () => {
      const others =
        droppedIn({ dropped: field.value }).filter((it) => it !== id);
      field.value = [...others, ...box.checked ? [] : [id]].sort().join(" ");
      drawn = drawn.replace(/^.*;/, `${field.value};`);
    });
    return h("label", "tick", box, nameOf(source));
  }
  return {
    view,
    /** @type {(check: Check, base: EditBase, values: Json) => void} */
    draw(check, base, values) {
      const dropped = droppedIn(values);
      const ids =
        [...citesOf(check, base, { ...values, dropped: "" }), ...dropped];
      const sources = check.allSources
        .filter((it) => isLive(it) && ids.includes(it.record.id));
      const next = `${field.value};${sources.map((it) => it.record.id)}`;

      view.hidden = !newestVerdict(check) || sources.length === 0;
      // Drawing it anew would take the focus from a box.
      if (next === drawn) return;
      if (!drawn && newestVerdict(check)?.stale_source) {
        view.setAttribute("open", "");
      }
      drawn = next;
      fill(ticks, sources.map((it) => tick(it, dropped)));
    },
  };
}
