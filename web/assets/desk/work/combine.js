// SPDX-License-Identifier: Apache-2.0
//
// Two people's versions of a text with their differences marked, and a field in
// which to combine them. That field and the form's own always have the same
// text, so what is typed in either is saved with the draft.
import { labelled } from "../page/controls.js";
import { fill, h, tame } from "../page/dom.js";
import { t } from "../page/words.js";
import { difference } from "../show/difference.js";

/**
 * One of the two texts. What only it has is marked.
 * @type {(key: string, pieces: string[][], own: string) => unknown}
 */
function versionView(key, pieces, own) {
  const text = pieces
    .filter(([kind]) => kind === "same" || kind === own)
    .map(([kind, words]) =>
      (kind === own ? h("mark", "", tame(words)) : tame(words)));
  const content = text.length > 0 ? text : t("conflict.empty");
  return h(
    "div",
    "",
    h("small", "", t(key)),
    h("p", { class: "prose", dir: "auto" }, content),
  );
}

/**
 * @param {HTMLInputElement | HTMLTextAreaElement} field The form's.
 * @param {string} theirs
 * @param {AbortSignal} signal Ends following the form's field.
 */
export function combiner(field, theirs, signal) {
  const versions = h("div", "pair");
  const copy = field instanceof HTMLTextAreaElement
    ? h("textarea", { dir: "auto", rows: field.rows })
    : h("input", { dir: "auto" });
  function draw() {
    if (copy.value !== field.value) copy.value = field.value;
    const pieces = difference(theirs, field.value.trim());
    fill(
      versions,
      versionView("conflict.version.theirs", pieces, "del"),
      versionView("conflict.version.mine", pieces, "ins"),
    );
  }
  copy.addEventListener("input", () => {
    field.value = copy.value;
    field.dispatchEvent(new Event("input", { bubbles: true }));
  });
  field.addEventListener("input", draw, { signal });
  field.addEventListener("filled", draw, { signal });
  draw();
  return [versions, labelled("conflict.combine", copy)];
}
