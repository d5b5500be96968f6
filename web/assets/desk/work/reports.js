// SPDX-License-Identifier: Apache-2.0
//
// Readers' reports of mistakes, and the traces of those that were closed.
import { quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, list, prose, said } from "../page/dom.js";
import { section, t, when } from "../page/words.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */

/** @type {(session: Session, report: Json) => unknown[]} */
export function reportRow({ desk, overview }, { id, text, contact, time }) {
  const close = () => ask("reader.close", { send: () => desk.closeReport(id) });
  const isEditor = overview.me.role === "editor";
  return [
    prose(text),
    byline(contact && said(contact), when(time), !isEditor && t("reader.open")),
    isEditor && acts(quietButton("reader.close.do", close)),
  ];
}

/** @param {Json} trace */
const closedRow = ({ time, closed, closed_by: key, closed_by_name: name }) =>
  byline(
    t("reader.sent", { time: when(time) }),
    t(key ? "reader.closed" : "reader.closed-by-operator", {
      name: name ?? t("member"),
      time: when(closed),
    }),
  );

/** @param {import("./check.js").Check} check */
export const closedReportsSection = ({ chain }) =>
  section("check.reports-closed",
    list("rows", chain.closed_reports.map(closedRow)));
