// SPDX-License-Identifier: Apache-2.0
//
// The settings that say where notices of waiting work go.
import { FIRST, button, input, quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, h, list, said } from "../page/dom.js";
import { refresh, watch } from "../page/stage.js";
import { language, problem, say, section, t, when } from "../page/words.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../core/inbox.js").Channel} Channel */

export const appUrl = () => new URL(".", location.href).href;

/** @type {(desk: Desk, name: Channel) => HTMLElement} */
export function setUpButton(desk, name) {
  const key = `notices.${name}.add`;
  const options = { lang: language, appUrl: appUrl() };
  /** @param {Json} values */
  const send = ({ address }) => desk.setNotices(name, address, options);
  const type = name === "mail" ? "email" : "url";
  const field = () => input("address", `${key}.field`, { ...FIRST, type });
  return button(key, () => ask(key, { send }, field()));
}

/** @param {Desk} desk */
function codeButton(desk) {
  /** @param {Json} values */
  async function send({ code }) {
    const { mail } = await desk.confirmMail(code);
    if (mail.needs_code) throw problem("mail-code", "code");
  }
  const field = () =>
    input("code", "notices.code.field", { ...FIRST, inputmode: "numeric" });
  return button("notices.code", () => ask("notices.code", { send }, field()));
}

/** @param {Json} channel */
function stateOf({ is_testing: isTesting, failure, status, tried, due }) {
  if (isTesting) return h("small", "pending", t("notices.testing"));
  if (!failure) return byline(t("notices.sent", { time: when(tried) }));
  return [
    h("p", "notice", t(`notices.failure.${failure}`)),
    byline(
      when(tried),
      status > 0 && t("notices.status", { status }),
      due > 0 && t("notices.retry", { time: when(due) }),
    ),
  ];
}

/** @type {(desk: Desk, name: Channel, channel: Json | null) => unknown} */
function channelRow(desk, name, channel) {
  if (!channel) return acts(setUpButton(desk, name));
  const remove = () => desk.setNotices(name, "").then(refresh);
  return [
    h("b", "", t(`notices.${name}`), ": ", said(channel.address)),
    stateOf(channel),
    acts(
      channel.needs_code && codeButton(desk),
      button("notices.test", () => desk.testNotices(name).then(refresh)),
      quietButton("notices.remove", remove),
    ),
  ];
}

/** @type {(desk: Desk, isEditor: boolean) => HTMLElement} */
function damageNotice(desk, isEditor) {
  // Any setting by an editor ends the warning, and the webhook is lost already.
  const dismiss = () => desk.setNotices("webhook", "").then(refresh);
  const tools = isEditor && acts(quietButton("inbox.done", dismiss));
  return h("div", "notice", t("notices.failure.damaged"), tools);
}

/** @param {import("../session.js").Session} session */
export async function noticesSection({ desk, overview }) {
  const isEditor = overview.me.role === "editor";
  const live = await watch(desk.notices);
  return live.part(({ has_mail: hasMail, mail, webhook, ...notices }) => {
    const rows = [
      hasMail || mail ? channelRow(desk, "mail", mail) : say("notices.no-mail"),
    ];
    if (isEditor) rows.push(channelRow(desk, "webhook", webhook));
    return section(
      "notices",
      notices.was_damaged && damageNotice(desk, isEditor),
      say("notices.text"),
      list("rows notices", rows),
    );
  });
}
