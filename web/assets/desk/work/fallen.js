// SPDX-License-Identifier: Apache-2.0
//
// Work that has become invalid with its author's key or terms, in the inbox.
import { h, list, prose } from "../page/dom.js";
import { ask } from "../page/dialog.js";
import { announce } from "../page/stage.js";
import { t } from "../page/words.js";
import { kindWord, recordLine } from "../show/effect.js";
import { finding } from "../show/finding.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

const CHECKS = ["check", "correction", "draft-correction"];

/**
 * Whoever signs it has seen all of its texts.
 * @param {Json} entry
 */
function recordView(entry) {
  const { kind, body } = entry;
  const texts = [
    body?.text, body?.headline, body?.rationale, body?.change, body?.speaker,
    body?.title, body?.url, body?.quote, body?.note, body?.reason,
  ].filter((text) => typeof text === "string");
  if (texts.length === 0) return recordLine(entry);
  return [
    h("b", "", kindWord(kind)),
    kind === "verdict" && [" ", finding([entry])],
    texts.map((text) => prose(text)),
  ];
}

/** @type {(session: Session, item: Json, step: Json) => Promise<void>} */
export async function signAgain({ desk }, item, { publishes: publish }) {
  const isDraft = CHECKS.includes(item.cause) && !publish;
  const send = async () => void await desk.signAgain(item, { publish });
  const fields = [
    list("rows", item.fallen.map(recordView)),
    h("p", "notice", t(isDraft ? "fallen.as-draft" : "fallen.at-once")),
  ];
  if (await ask("fallen", { send }, fields)) announce(t("fallen.signed"));
}
