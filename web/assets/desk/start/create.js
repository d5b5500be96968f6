// SPDX-License-Identifier: Apache-2.0
//
// Creating a desk. The recovery file is saved later: see people/recovery.js.
import { signerOf } from "../keys/key.js";
import { makeRoot } from "../keys/root-key.js";
import { keep } from "../keys/store.js";
import { FIRST, REQUIRED, input, link, submit } from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { isInSubfolder } from "../page/place.js";
import { go } from "../page/stage.js";
import { t } from "../page/words.js";
import { RULES } from "../people/approval-rule.js";
import { checkNames, makeIdentity } from "../people/keyforms.js";
import { node } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {Awaited<ReturnType<typeof makeKeys>>} Keys */

/** @param {Json} values */
const makeKeys = async (values) => ({
  identity: await makeIdentity(values),
  root: await makeRoot(values.desk, values.name),
});

/** @type {(values: Json, keys: Keys) => Promise<void>} */
async function found({ desk, name, code }, { identity, root }) {
  await keep("unsaved", root.recovery);
  await keep("identity", { ...identity, name });
  const { grant } = await node.found({
    code,
    name: desk,
    signoffs: RULES.editor.others,
    founderSignoffs: RULES.editor.editors,
    root: signerOf(root.key),
    nextRootKey: root.nextKey,
    founder: signerOf(identity.key),
    founderName: name,
    keepers: { names: [name] },
  });
  await keep("identity", { ...identity, name, grant });
}

export function createScreen() {
  if (isInSubfolder(location.href)) {
    return sheet("create", {}, h("p", "notice", t("error.subfolder")));
  }
  const code = sessionStorage.getItem("token") ?? "";
  const codeField = input("code", "create.code", REQUIRED);
  codeField.hidden = code !== "";
  /** @type {Keys | undefined} */
  let keys;
  /** @param {Json} values */
  async function send(values) {
    checkNames(values, "desk", "name");
    // After a lost answer, only the same keys find the desk again.
    keys ??= await makeKeys(values);
    try {
      await found(values, keys);
    } catch (/** @type {any} */ error) {
      if (error.code === "bad-code") codeField.hidden = false;
      throw error;
    }
    sessionStorage.removeItem("token");
    go("today", t("create.done", values));
  }
  const body = form(
    { send, values: { code } },
    input("desk", "create.desk", { ...FIRST, autocomplete: "organization" }),
    input("name", "key.name", { ...REQUIRED, autocomplete: "name" }),
    codeField,
    acts(submit("create.do")),
  );
  const other = h("p", "", link("welcome.restore", "#restore"));
  return sheet("create", {}, body, other);
}
