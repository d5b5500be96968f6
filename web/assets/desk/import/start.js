// SPDX-License-Identifier: Apache-2.0
//
// The screen "Import": files, the desk's website, and earlier imports.
import { button, input } from "../page/controls.js";
import { columns, h, list, said } from "../page/dom.js";
import { acceptFiles, form } from "../page/form.js";
import { go, showStep, watch } from "../page/stage.js";
import { say, section, t } from "../page/words.js";
import { Planner, wholePlan } from "./plan.js";
import { withProgress } from "./progress.js";
import { followSection } from "./website.js";
import { importRow } from "./whole.js";

/** @typedef {import("../session.js").Session} Session */

/**
 * A second download of "checks.csv" is called "checks (1).csv".
 * @param {File} blob
 */
const named = (blob) => ({
  name: blob.name.replace(/ ?\(\d+\)(?=\.\w+$)/, ""),
  blob,
});

/**
 * Many sites call their file alike. Only one with checks that the desk knows
 * inherits the answer to whose checks they are.
 * @param {import("../page/dom.js").Json} plan
 */
const continuesEarlier = ({ changed, unchanged, kept_out: keptOut }) =>
  changed + unchanged + keptOut > 0;

/** @type {(session: Session, all: File[], box: Element) => Promise<void>} */
async function planFiles(session, all, box) {
  const files = all.map(named);
  const { name } = files[0];
  const planner = new Planner(session, { files }, name, wholePlan);
  const close = () => session.desk.closeImport({ files }).catch(() => {});
  /** @param {import("../core/prepared.js").Watch} progress */
  async function load(progress) {
    await planner.load(progress);
    if (planner.map.get("own") && !continuesEarlier(planner.plan)) {
      planner.map.set("own", "");
      await planner.load(progress);
    }
  }
  await withProgress(box, load).catch(async (error) => {
    await close();
    throw error;
  });
  const title =
    files.length > 1 ? t("import.files", { count: files.length }) : name;
  showStep(
    h("h1", { "data-title": t("import") }, said(title)),
    h(
      "p",
      "intro",
      t("import.plan.text"),
      " ",
      button("import.other", () => go("import"), { class: "quiet" }),
    ),
    planner.element,
  );
  addEventListener("screenleave", close, { once: true });
}

/** @param {Session} session */
function fileSection(session) {
  const progress = h("div");
  const change = () => box.file.value && box.requestSubmit();
  async function send() {
    const files = [...box.file.files];
    box.file.value = "";
    if (files.length > 0) await planFiles(session, files, progress);
  }
  const field = { type: "file", multiple: true, change };
  const box = form({ send }, input("file", "import.file", field), progress);
  box.className = "drop";
  return section(
    "import.archive",
    say("import.archive.text"),
    acceptFiles(box),
  );
}

/** @param {Session} session */
export async function importScreen(session) {
  const { desk } = session;
  const live = await watch(async () => {
    const { waiting } = await desk.overview({ wholeImports: true });
    return (await desk.imports()).map(
      (entry) =>
        waiting.find((/** @type {{id: string}} */ it) => it.id === entry.id) ??
        entry,
    );
  });
  return [
    h("h1", { "data-title": t("import") }, t("import.title")),
    columns(
      [followSection(session), fileSection(session)],
      live.part((all) =>
        section("import.history", list("claims", all.map(importRow))),
      ),
    ),
  ];
}
