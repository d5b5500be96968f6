// SPDX-License-Identifier: Apache-2.0
//
// The desk's nodes by name, and a planner's choices about them.
import { fieldsOf } from "../core/drafts.js";
import { recordOf } from "../core/evidence.js";
import { isNodeOf } from "../core/team-acts.js";
import { h, said } from "../page/dom.js";
import { t } from "../page/words.js";
import { membersOf } from "../session.js";
import { fillChoices } from "../show/choices.js";

/** @typedef {import("../page/dom.js").Json} Json */

const ID_SHOWN = 13;
const ADDRESS = 2; // The key in a desk record.

/** @type {(overview: Json, node: string, length?: number) => unknown} */
export function nodeName(overview, node, length = ID_SHOWN) {
  /** @type {Json[]} */
  const entries =
    overview.nodes.filter((/** @type {Json} */ it) => it.body.node === node);
  const address =
    entries.map((it) => fieldsOf(recordOf(it))[ADDRESS]).findLast(Boolean);
  const owner = membersOf(overview.team)
    .find(({ key, name }) => name && entries.some((it) => isNodeOf(it, key)));
  let words = owner ? t("nodes.of", owner) : t("nodes.of-desk");
  if (address) words = t("nodes.server", { address });
  if (node === overview.node) words = t("nodes.this");
  return [said(words), " ", h("code", "", node.slice(0, length))];
}

/**
 * A place in a dialog for the choices of a trial, or of a refusal.
 * @param {Json} overview
 */
export function nodeChoices(overview) {
  const view = h("div");
  /** @param {Json} found */
  const show = ({ choices }) =>
    choices && fillChoices(view, choices, ({ id }) => nodeName(overview, id));
  /** @type {(error: Json) => never} */
  function refuse(error) {
    show(error);
    throw error;
  }
  return { view, show, refuse };
}
