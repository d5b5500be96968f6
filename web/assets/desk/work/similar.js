// SPDX-License-Identifier: Apache-2.0
//
// "Has this been checked?", answered while a member types.
import { fill, h, list } from "../page/dom.js";
import { explain, has, section, t } from "../page/words.js";
import { checkedRow } from "../show/finding.js";
import { readText } from "../show/picture-text.js";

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
 * The claims that have the same picture as a saved one, or are like its text.
 * @param {import("../session.js").Desk} desk
 * @param {string} capture
 * @param {typeof readText} [textView]
 */
export function samePicture(desk, capture, textView = readText) {
  const [text, found] = [h("div"), h("div", { role: "status" })];
  /** @param {import("../page/dom.js").Json} answer */
  function show({ claims, by_text: alike, words }) {
    const copies = new Set(Array.from(claims, ({ id }) => id));
    const others = Array.from(alike).filter(({ id }) => !copies.has(id));
    const unread = h("p", "small", t("read.none"));
    fill(text, words ? section("read", textView(words)) : unread);
    fill(
      found,
      section("similar.seen", list("claims", claims.map(row))),
      section("read.similar", list("claims", others.map(row))),
    );
  }
  desk.pictured(capture).then(
    show,
    (error) => fill(found, h("p", "small", explain(error))),
  );
  return h("div", "pictured", text, found);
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
