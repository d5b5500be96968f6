// SPDX-License-Identifier: Apache-2.0
//
// Restoring a desk from the file of "Download everything".

import { FIRST, REQUIRED, input, link, submit } from "../page/controls.js";
import { acts, h, list } from "../page/dom.js";
import { acceptFiles, form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { prefer } from "../page/local.js";
import { isInSubfolder } from "../page/place.js";
import { show } from "../page/stage.js";
import { t } from "../page/words.js";
import { node } from "../session.js";
import { IS_RESTORED } from "./lost-laptop.js";

/** @param {{name: string | null, missing: number}} restored */
function doneScreen({ name, missing }) {
  const ways = ["recover", "device"].map((way) => [
    link(`welcome.${way}`, `#${way}`),
    h("small", "", t(`restore.done.${way}`)),
  ]);
  return sheet(
    "restore.done",
    { desk: name ?? t("settings.desk") },
    missing > 0 && h("p", "notice", t("download.missing", { count: missing })),
    list("claims ways", ways),
  );
}

export function restoreScreen() {
  if (isInSubfolder(location.href)) {
    return sheet("restore", {}, h("p", "notice", t("error.subfolder")));
  }
  const code = sessionStorage.getItem("token") ?? "";
  const codeField = input("code", "create.code", REQUIRED);
  codeField.hidden = code !== "";

  /** @type {import("../page/form.js").Plan["send"]} */
  async function send(values, progress) {
    try {
      const restored = await node.restore(values.code, values.file, (share) =>
        progress(t("restore.progress", { percent: Math.floor(100 * share) })),
      );
      sessionStorage.removeItem("token");
      prefer(IS_RESTORED, true);
      show(doneScreen(restored));
    } catch (/** @type {any} */ error) {
      if (error.code === "bad-code") codeField.hidden = false;
      throw error;
    }
  }

  const body = form(
    { send, values: { code } },
    input("file", "restore.file", { type: "file", ...FIRST }),
    codeField,
    acts(submit("restore.do")),
  );
  return sheet("restore", {}, acceptFiles(body));
}
