// SPDX-License-Identifier: Apache-2.0
//
// A reader's report of a mistake.
import { button } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, prose, said } from "../page/dom.js";
import { when } from "../page/words.js";

/**
 * @param {import("../session.js").Session} session
 * @param {import("../page/dom.js").Json} report
 */
export function reportRow({ desk }, { id, text, contact, time }) {
  const close = () => ask("reader.close", { send: () => desk.closeReport(id) });
  return [
    prose(text),
    byline(contact && said(contact), when(time)),
    acts(button("reader.close.do", close)),
  ];
}
