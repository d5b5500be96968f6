// SPDX-License-Identifier: Apache-2.0
//
// The name that readers see beside a member's checks (records.md, 12.4).
import { recordOf } from "../core/evidence.js";
import { hex } from "../core/input.js";
import { FIRST, button, input, quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { section, t } from "../page/words.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/** @param {Session} session */
export function bylineSection({ desk, overview }) {
  /** @type {Json[]} */
  const all = overview.bylines;
  const current = all.findLast((entry) =>
    recordOf(entry).auth === hex(overview.me.grant));
  const name = current && !current.state.retraction && current.body.name;
  const edit = () => ask(
    "byline",
    {
      values: { name: all.at(-1)?.body.name ?? overview.me.name },
      send: (values) => desk.byline(values.name),
    },
    input("name", "byline.name", FIRST),
  );
  async function eraseAll() {
    for (const { id } of (await desk.overview()).bylines) {
      await desk.retract(id, t("byline.remove.reason"), { erase: true });
    }
  }
  const remove = () => ask("byline.remove", { send: eraseAll });
  return section(
    "settings.byline",
    h("p", "", name ? t("byline.shown", { name }) : t("byline.none")),
    acts(
      button("byline", edit),
      all.length > 0 && quietButton("byline.remove.do", remove),
    ),
  );
}
