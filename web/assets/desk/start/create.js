// SPDX-License-Identifier: Apache-2.0
//
// Creating a desk. The files are saved before the desk exists, so that there
// is never a desk without its recovery file.
import { keyName } from "../keys/file.js";
import { signerOf } from "../keys/key.js";
import { makeRoot } from "../keys/root-key.js";
import { keep } from "../keys/store.js";
import {
  FIRST, REQUIRED, checkbox, choice, input, link, submit, worded,
} from "../page/controls.js";
import { acts, h } from "../page/dom.js";
import { form } from "../page/form.js";
import { sheet } from "../page/frame.js";
import { isInSubfolder } from "../page/place.js";
import { go, showStep } from "../page/stage.js";
import { section, t } from "../page/words.js";
import {
  checkNames, checkSaved, fileCard, keyCard, makeIdentity, passphraseFields,
  rootKeyCard,
} from "../people/keyforms.js";
import { node } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */

/**
 * @param {Json} values Of the first screen.
 * @param {Awaited<ReturnType<typeof makeIdentity>>} identity
 * @param {Awaited<ReturnType<typeof makeRoot>>} root
 */
function filesScreen({ desk, name, keeper, signoffs, code }, identity, root) {
  const cards = [
    keyCard(name, identity.file),
    rootKeyCard(desk, root.recovery),
    fileCard("file.spare", `${keyName(desk)}.spare.key`, root.spare.file, [
      { name: t("file.spare.code"), code: root.spare.code },
    ]),
  ];
  const codeField = input("code", "create.code", REQUIRED);
  codeField.hidden = true;

  /** @param {Json} values */
  async function send(values) {
    checkSaved(...cards);
    await keep("identity", identity);
    await keep("recovery", root.recovery.file);
    try {
      const { grant } = await node.found({
        code: values.code,
        name: desk,
        signoffs: Number(signoffs),
        root: signerOf(root.key),
        nextRootKey: root.spare.key.publicKey,
        founder: signerOf(identity.key),
        founderName: name,
        keepers: { names: [name, keeper] },
      });
      await keep("identity", { ...identity, grant });
    } catch (/** @type {any} */ error) {
      if (error.code === "bad-code") codeField.hidden = false;
      throw error;
    }
    sessionStorage.removeItem("token");
    go("today", t("create.done", { desk }));
  }

  const body = form(
    { send, values: { code } },
    section("create.files.list", cards),
    checkbox("written", "create.written", REQUIRED),
    codeField,
    acts(submit("create.do")),
  );
  return sheet("create.files", {}, body);
}

export function createScreen() {
  if (isInSubfolder(location.href)) {
    return sheet("create", {}, h("p", "notice", t("error.subfolder")));
  }
  const code = sessionStorage.getItem("token");
  /** @param {Json} values */
  async function send(values) {
    checkNames(values, "desk", "keeper");
    const identity = await makeIdentity(values);
    const root = await makeRoot(values.desk, [values.name, values.keeper]);
    showStep(filesScreen({ code, ...values }, identity, root));
  }
  const body = form(
    { send, values: { signoffs: "1" } },
    input("desk", "create.desk", { ...FIRST, autocomplete: "organization" }),
    choice("signoffs", "signoffs", worded("signoffs", [..."120"])),
    input("name", "key.name", { ...REQUIRED, autocomplete: "name" }),
    passphraseFields(),
    input("keeper", "create.keeper", REQUIRED),
    !code && input("code", "create.code", REQUIRED),
    acts(submit("form.next")),
  );
  const other = h("p", "", link("welcome.restore", "#restore"));
  return sheet("create", {}, other, body);
}
