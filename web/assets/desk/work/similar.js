// SPDX-License-Identifier: Apache-2.0
//
// "Has this been checked?", answered while a member types.
import { fill, h, list } from "../page/dom.js";
import { explain, has, section, t } from "../page/words.js";
import { checkedRow } from "../show/finding.js";

const PAUSE_MS = 250;
const TEXT_MIN = 4;
const TEXT_MAX = 2000;

/** @param {import("../page/dom.js").Json} claim */
function row(claim) {
  const differs = `similar.differs.${claim.difference}`;
  const key = has(differs) ? differs : claim.is_likely && "similar.likely";
  return checkedRow(claim, key && h("b", "", t(key)));
}

/**
 * The claims that have the same picture as a saved one.
 * @param {import("../session.js").Desk} desk
 * @param {string} capture
 */
export function samePicture(desk, capture) {
  const box = h("div", { role: "status" });
  desk.similar(capture).then(
    (all) => fill(box, section("similar.seen", list("claims", all.map(row)))),
    (error) => fill(box, h("p", "small", explain(error))),
  );
  return box;
}

/**
 * @param {import("../session.js").Desk} desk
 * @param {HTMLFormElement} form Has the field "text".
 */
export function similarTo(desk, form) {
  const status = h("p", { class: "small", role: "status" });
  const rows = h("div");
  const title = h("h2", "", t("similar"));
  const box = h("section", { class: "similar" }, title, status, rows);
  const typed = () => [...form.text.value.trim()].slice(0, TEXT_MAX).join("");
  let timer = 0;

  async function look() {
    const text = typed();
    box.hidden = text.length < TEXT_MIN;
    if (box.hidden) return;
    try {
      const found = await desk.similar(text);
      if (text !== typed()) return;
      const count = found.length;
      fill(status, t(count > 0 ? "similar.count" : "similar.none", { count }));
      fill(rows, list("claims", found.map(row)));
    } catch (error) {
      fill(status, explain(error));
      fill(rows);
    }
  }

  form.text.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(look, PAUSE_MS);
  });
  void look();
  return box;
}
