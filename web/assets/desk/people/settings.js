// SPDX-License-Identifier: Apache-2.0
//
// The screen of the desk's profile, its servers, and this browser's key.
import { RATINGS } from "../../verify/kinds.js";
import { forgetKeys, kept } from "../keys/store.js";
import {
  FIRST, button, copyBox, folded, input, quietButton,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, columns, h, list, said } from "../page/dom.js";
import { dropUnsent, prefer, preferred } from "../page/local.js";
import { go, refresh, watch } from "../page/stage.js";
import { say, section, t } from "../page/words.js";
import { badge, ownWord } from "../show/finding.js";
import { roomAddress } from "../show/share.js";
import {
  askAndReopen, ruleChange, ruleField, ruleOf,
} from "./approval-rule.js";
import { bylineSection } from "./byline.js";
import { changedTexts, textFields, textValues } from "./desk-texts.js";
import { downloadSection } from "./download.js";
import { deletionNotice } from "./key-risks.js";
import { fileCard, keyCard, recoveryFileCard } from "./keyforms.js";
import { moveSection } from "./moving.js";
import { noticesSection } from "./notices.js";
import { ensureRecovery, unsavedRecovery } from "./recovery.js";
import { nodeName } from "./nodes.js";
import { askKeeper, exportRoot } from "./root.js";
import { exportSpare } from "./rotate.js";
import { siteSection } from "./site.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./root.js").Send} Send */

const KNOWS_OF_MODEL = "knows-of-model";

/** @param {Session} session */
function editProfile(session) {
  const { team } = session.overview;
  /** @type {Send} */
  const send = async (root, values, answering) => {
    const { name, url, contact, rule } = values;
    const texts = changedTexts(team, values);
    const terms = await ruleChange(session, rule);
    await answering.profile(root.signer, {
      name, url, contact, ...texts, ...terms,
    });
  };
  const values = { ...team, ...textValues(team), rule: ruleOf(team) };
  return askAndReopen(
    session,
    "profile",
    { send, values, news: t("profile.saved") },
    input("name", "create.desk", FIRST),
    input("url", "profile.url", { type: "url" }),
    input("contact", "profile.contact"),
    textFields(),
    ruleField(team),
  );
}

/** @param {Session} session */
function editWords(session) {
  /** @param {(rating: string) => any} wordOf */
  const table = (wordOf) =>
    Object.fromEntries(RATINGS.map((r) => [r, wordOf(r)]));
  /** @type {Send} */
  const send = (root, values) =>
    session.desk.profile(root.signer, { words: table((r) => values[r]) });
  const values = table((rating) => ownWord(session.overview.team, rating));
  const fields = RATINGS.map((rating) => input(rating, `rating.${rating}`));
  const grid = h("div", "pair", fields);
  return askKeeper(session, "own-words", { send, values }, grid);
}

/** @param {Session} session */
const editRoom = ({ desk, overview }) =>
  ask(
    "room-address",
    {
      values: { url: roomAddress(overview).href },
      send: ({ url }) => desk.note("room", overview.team.id, { url }),
    },
    input("url", "room-address.field", { type: "url", ...FIRST }),
  );

/** @param {Session} session */
function servers({ desk, overview }) {
  /** @type {Json[]} */
  const nodes = overview.nodes;
  /** @param {string} node It stays as long as any record names it. */
  async function retractAll(node) {
    for (const { id, body } of (await desk.overview()).nodes) {
      if (body.node === node) await desk.retract(id, t("nodes.reason"));
    }
  }
  /** @param {string} node */
  const remove = (node) =>
    ask("nodes.remove", { send: () => retractAll(node) });
  const rows = [...new Set(nodes.map(({ body }) => body.node))].map((node) => [
    h("div", "", nodeName(overview, node, node.length)),
    node !== overview.node &&
      quietButton("nodes.remove.do", () => remove(node)),
  ]);
  const add = () =>
    ask(
      "nodes.add",
      { send: ({ node }) => desk.addNode(node) },
      input("node", "nodes.id", FIRST),
    );
  return [
    say("nodes.text"),
    list("rows people", rows),
    acts(button("nodes.add", add)),
  ];
}

/**
 * Warns if this node is not one of the desk's, or has a new address.
 * @param {Session} session
 */
export function nodeNotice({ desk, overview }) {
  /** @type {Json[]} */
  const nodes = overview.nodes;
  const addThis = () => desk.addNode().then(refresh);
  if (overview.has_new_address && overview.me.role === "editor") {
    const tell = button("nodes.renamed.do", addThis);
    return h("div", "notice", t("nodes.renamed"), acts(tell));
  }
  const add = button("nodes.add-this", addThis);
  return (
    !nodes.some(({ body }) => body.node === overview.node) &&
    h("div", "notice", t("nodes.outside"), acts(add))
  );
}

/**
 * Says how to search across languages, until the member dismisses it.
 * @param {Json} overview
 */
function modelNotice(overview) {
  if (!overview.needs_model || preferred(KNOWS_OF_MODEL)) return undefined;
  const tools = acts(quietButton("inbox.done", dismiss));
  const notice = h("div", "notice", t("settings.model"), tools);
  function dismiss() {
    prefer(KNOWS_OF_MODEL, true);
    notice.remove();
  }
  return notice;
}

/** @param {Session} session */
function deskSettings(session) {
  const { team } = session.overview;
  const words = RATINGS.map((rating) => badge(rating, ownWord(team, rating)));
  return [
    section(
      "settings.desk",
      h("h3", "", said(team.name)),
      byline(team.url, team.contact && said(team.contact)),
      h("p", "said", t("signoffs"), " ", t(`signoffs.${ruleOf(team)}`)),
      acts(
        button("profile", () => editProfile(session)),
        session.overview.me.role === "editor" &&
          button("room-address", () => editRoom(session)),
      ),
    ),
    siteSection(session),
    section(
      "settings.words",
      h("p", "words", words),
      acts(button("own-words", () => editWords(session))),
    ),
    section("nodes", servers(session)),
    moveSection(session),
  ];
}

/** @param {Session} session */
function afterRestore(session) {
  const { desk } = session;
  /** @type {Send} */
  const send = (root) => desk.acceptLoss(root.signer);
  const mine = () => ask("restored", { send: () => desk.acceptLoss() });
  const roots = () => askKeeper(session, "restored", { send });
  return acts(button("restored", mine), quietButton("restored.root", roots));
}

/** @type {(session: Session) => Promise<HTMLElement | undefined>} */
async function recoveryPart(session) {
  const file = await kept("recovery");
  if (!(await unsavedRecovery(session))) return file && recoveryFileCard(file);
  const card = fileCard("file.recovery", async () => {
    if (!(await ensureRecovery(session))) return;
    card.replaceWith((await recoveryPart(session)) ?? "");
  });
  return card;
}

/** @param {Session} session */
async function leave(session) {
  if (!(await ensureRecovery(session))) return;
  async function send() {
    await forgetKeys();
    dropUnsent("");
  }
  if (await ask("leave", { send })) go("today");
}

/** @param {Session} session */
export async function settingsScreen(session) {
  const { desk } = session;
  const live = await watch(() => desk.overview());
  const identity = await kept("identity");
  const operator = folded(
    "settings.operator",
    copyBox("settings.id", session.overview.team.id),
    acts(
      button("root.export", () => exportRoot(session)),
      button("file.spare", exportSpare),
    ),
    afterRestore(session),
  );
  return [
    h("h1", "", t("settings")),
    modelNotice(live.data),
    columns(
      [
        await noticesSection(session),
        live.part((overview) => bylineSection({ desk, overview })),
        live.part((overview) => deskSettings({ desk, overview })),
        downloadSection(session),
        operator,
      ],
      section(
        "settings.browser",
        await deletionNotice(),
        await recoveryPart(session),
        keyCard(identity),
        acts(quietButton("leave", () => leave(session))),
      ),
    ),
  ];
}
