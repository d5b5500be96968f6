// SPDX-License-Identifier: Apache-2.0
//
// Saving the recovery file. A new desk starts without: the founder's browser
// keeps the file and its codes. It must be saved before anything depends on the
// desk's identity, and the browser then forgets the codes.
import { keyOf } from "../core/seal.js";
import { keyName } from "../keys/file.js";
import { tidyCode } from "../keys/root-key.js";
import { forget, keep, kept } from "../keys/store.js";
import { button, download, input } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { problem, t } from "../page/words.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

const END_LENGTH = 4;

/** @param {Session} session */
export async function unsavedRecovery({ overview }) {
  const unsaved = await kept("unsaved");
  const isOurs = unsaved && keyOf(unsaved.publicKey) === overview.team.root_key;
  return isOurs ? unsaved : undefined;
}

/** @param {{name: string, code: string}} shown */
const codeBox = ({ name, code }) =>
  h(
    "div",
    "codes",
    h("strong", "", t(name)),
    h("code", "", code),
    h("p", "", t(`${name}.text`)),
    input(name, `${name}.end`, { autocapitalize: "characters", size: 8 }),
  );

/**
 * The button that saves a file, and its codes. check() throws until the file
 * was saved and each code's end was typed.
 * @param {string} title For the file's name.
 * @param {import("../keys/root-key.js").Recovery} recovery
 */
export function recoveryCard(title, { file, code, emergencyCode }) {
  const codes = [{ name: "recovery.code", code }];
  if (emergencyCode) {
    codes.push({ name: "recovery.emergency", code: emergencyCode });
  }
  const save = button("file.recovery.do", () => {
    download(`${keyName(title)}.recovery`, file);
    view.classList.add("saved");
    view.closest("form")?.querySelector(".error")?.remove();
  });
  const view = h("div", "file-card", save, codes.map(codeBox));
  /** @param {Json} values */
  function check(values) {
    if (!view.matches(".saved")) {
      save.focus();
      throw problem("unsaved");
    }
    for (const { name, code } of codes) {
      if (!tidyCode(values[name] ?? "").endsWith(code.slice(-END_LENGTH))) {
        throw problem("code-end", name);
      }
    }
  }
  return { view, check };
}

/**
 * For a form that publishes: show `view` in it, and await confirm() before
 * writing. Once the file is saved, the view is false and confirm() passes.
 * @param {Session} session
 * @returns {Promise<{view: HTMLElement | false,
 *   confirm: (values: Json) => Promise<void>}>}
 */
export async function recoveryStep(session, { hasHeading = true } = {}) {
  const unsaved = await unsavedRecovery(session);
  if (!unsaved) return { view: false, confirm: async () => {} };
  const { view, check } = recoveryCard(session.overview.team.name, unsaved);
  if (hasHeading) {
    view.prepend(h("h2", "", t("recovery")), h("p", "", t("recovery.text")));
  }
  return {
    view,
    async confirm(values) {
      check(values);
      await keep("recovery", unsaved.file);
      await forget("unsaved");
    },
  };
}

/**
 * The same as a dialog. Gives false if the member has cancelled it.
 * @param {Session} session
 */
export async function ensureRecovery(session) {
  const { view, confirm } = await recoveryStep(session, { hasHeading: false });
  return !view || ask("recovery", { send: confirm }, view);
}

/**
 * The same while a form is being sent: cancelling stops that form.
 * @param {Session} session
 */
export async function requireRecovery(session) {
  if (!(await ensureRecovery(session))) throw problem("unsaved");
}
