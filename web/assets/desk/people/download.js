// SPDX-License-Identifier: Apache-2.0
//
// "Download everything", for editors.

import { keyName } from "../keys/file.js";
import { download, submit } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { form } from "../page/form.js";
import { say, section, t } from "../page/words.js";
import { requireRecovery } from "./recovery.js";

/** @param {import("../session.js").Session} session */
export function downloadSection(session) {
  const { desk, overview } = session;
  const outcome = h("div", { role: "status" });

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(_, progress) {
    fill(outcome);
    await requireRecovery(session);
    const { file, missing } = await desk.downloadAll((share) =>
      progress(t("download.progress", { percent: Math.floor(100 * share) })),
    );
    const today = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
    const name = `${keyName(overview.team.name ?? "")}-${today}.desk`;
    download(name, file);
    fill(
      outcome,
      say("download.done", { name }),
      missing > 0 &&
        h("p", "notice", t("download.missing", { count: missing })),
    );
  }

  return section(
    "download",
    say("download.text"),
    overview.me.role === "editor"
      ? [form({ send }, acts(submit("download.do", {}))), outcome]
      : say("download.editors"),
  );
}
