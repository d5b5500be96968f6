// SPDX-License-Identifier: Apache-2.0
//
// The versions of a verdict's text, from which any can be taken back: saved
// drafts, verdicts that were sent, and what this browser has not shared yet.
import { button, quietButton } from "../page/controls.js";
import { tell } from "../page/dialog.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { say, t, when } from "../page/words.js";
import { authorOf, badge } from "../show/finding.js";
import { unsentDrafts } from "./draft.js";
import { formValues } from "./form-values.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./check.js").Check} Check */
/**
 * @typedef {{values: Json, ms: number, name?: string, stage: string}} Version
 */

/** @type {(check: Check, verdict: Json) => string} */
function stageOf({ drafts, published }, verdict) {
  const { retraction, is_waiting } = verdict.record.state;
  if (retraction) return is_waiting ? "discarded" : "withdrawn";
  if (verdict.version?.state === "overtaken") return "overtaken";
  if (published.includes(verdict)) return "published";
  return drafts.includes(verdict) ? "sent" : "replaced";
}

/** @type {(check: Check, saved: Json[]) => Version[]} Each text once. */
function versionsOf(check, saved) {
  /** @type {Version[]} */
  const all = [
    ...saved.map(({ value, time, name }) => (
      { values: value?.values, ms: Date.parse(time), name, stage: "saved" }
    )),
    ...check.ours.map((verdict) => ({
      values: formValues(verdict),
      ms: Date.parse(verdict.record.time),
      name: authorOf((verdict.credit ?? verdict).record),
      stage: stageOf(check, verdict),
    })),
    ...unsentDrafts(check).map(({ values, typedAt }) => (
      { values, ms: typedAt, stage: "unsent" }
    )),
  ];
  /** @param {Version} version */
  const textOf = ({ values }) =>
    JSON.stringify(["rating", "headline", "rationale", "what", "url"]
      .map((name) => values[name] || ""));
  return all
    .filter(({ values }) => values?.rationale || values?.what)
    .sort((a, b) => a.ms - b.ms)
    .reverse()
    .filter((one, i, rest) =>
      rest.findIndex((other) => textOf(other) === textOf(one)) === i);
}

/** @param {import("./draft.js").Draft} draft */
async function showVersions(draft) {
  const check = draft.live.data;
  /** @param {Version} version */
  function row({ values, ms, name, stage }) {
    const take = button("versions.take", async () => {
      await draft.take(values);
      take.closest("dialog")?.close();
    });
    const text = [values.what, values.headline, values.rationale].map(prose);
    return [
      values.rating && badge(values.rating),
      byline(name && said(name), when(ms / 1000), t(`versions.${stage}`)),
      h("div", { class: "version", tabindex: 0 }, text),
      acts(take),
    ];
  }
  const rows = versionsOf(check, await draft.desk.versions(check.id)).map(row);
  tell("versions", {}, list("rows versions", rows) || say("versions.none"));
}

/** @param {import("./draft.js").Draft} draft */
export const versionsButton = (draft) =>
  quietButton("versions", () => showVersions(draft));
