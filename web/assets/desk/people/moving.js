// SPDX-License-Identifier: Apache-2.0
//
// The part of Settings in which an editor moves the desk to another server.
import { button, link, quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h, list, said } from "../page/dom.js";
import { refresh } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import { ensureRecovery } from "./recovery.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/**
 * 80 bits of a node's key, as `assay host adopt` prints them.
 * @param {string} node
 */
const codeOf = (node) => node.slice(5, 21).replace(/.{4}\B/g, "$& ");

/** @type {(session: Session, server: Json) => unknown} */
function request(session, server) {
  const { desk } = session;
  const confirm = async () =>
    (await ensureRecovery(session)) &&
    ask(
      "move.confirm",
      {
        words: { address: server.address },
        send: () => desk.moveTo(server, t("move.reason")),
      },
      h("p", "fingerprint", codeOf(server.node)),
      say("move.confirm.compare"),
    );
  const decline = () => desk.stopMove(server, t("move.stopped")).then(refresh);
  return h(
    "div",
    "",
    h("p", "said", said(server.address)),
    h("small", "", t("move.asked", { when: when(server.time) })),
    acts(button("move.confirm", confirm), quietButton("move.decline", decline)),
  );
}

/** @type {(session: Session, move: Json) => unknown} */
function underWay({ desk, overview }, move) {
  const stop = () =>
    ask("move.stop", { send: () => desk.stopMove(move, t("move.stopped")) });
  const progress = t(move.records > 0 ? "move.progress" : "move.waiting", {
    records: move.records - move.records_lacking,
    allRecords: move.records,
    files: move.files - move.files_lacking,
    allFiles: move.files,
  });
  return [
    say("move.under-way", { address: move.address }),
    h("p", { class: "said", role: "status" }, progress),
    overview.me.role === "editor" && acts(quietButton("move.stop", stop)),
  ];
}

/** @param {Session} session */
export function moveSection(session) {
  const { move, move_requests: requests = [], me } = session.overview;
  if (move) {
    const warning = move.is_restored && say("move.restored");
    return section("move", warning, underWay(session, move));
  }
  const isAsked = requests.length > 0 && me.role === "editor";
  /** @param {Json} server */
  const row = (server) => request(session, server);
  return section(
    "move",
    say(isAsked ? "move.requests" : "move.text"),
    isAsked && list("rows", requests.map(row)),
  );
}

/**
 * Tells all members of a move while they can still prepare for it.
 * @param {Session} session
 */
export const moveNotice = ({ overview: { move } }) =>
  move &&
  h(
    "div",
    "notice",
    t("move.under-way", { address: move.address }),
    acts(link("settings", "#settings")),
  );
