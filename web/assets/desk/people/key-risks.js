// SPDX-License-Identifier: Apache-2.0
//
// Warnings that this browser's key can be misused or lost.
import { isKeptForGood } from "../keys/store.js";
import { button, link } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { prefer, preferred } from "../page/local.js";
import { isInSubfolder } from "../page/place.js";
import { t } from "../page/words.js";

const HAS_KEY_FILE = "has-key-file";

export const subfolderNotice = () =>
  isInSubfolder(location.href) &&
  h("div", "", h("p", "notice", t("risk.subfolder", { site: location.host })));

/** For the settings, beside the key file. */
export const deletionNotice = async () =>
  !(await isKeptForGood()) && h("p", "notice", t("risk.deletion"));

/** The same on the first screen, until the member has read it. */
export async function deletionReminder() {
  const notice = !preferred(HAS_KEY_FILE) && (await deletionNotice());
  if (!notice) return false;
  const dismiss = () => {
    prefer(HAS_KEY_FILE, true);
    notice.remove();
  };
  notice.append(
    acts(
      button("risk.deletion.have", dismiss),
      link("risk.deletion.save", "#settings"),
    ),
  );
  return h("div", "", notice);
}
