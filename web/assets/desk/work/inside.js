// SPDX-License-Identifier: Apache-2.0
//
// What stays inside the desk: who is on a claim, remarks, and who was asked
// for comment.
import {
  FIRST, REQUIRED, button, hotkey, input, quietButton, select, textarea, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, h, list, prose, said } from "../page/dom.js";
import { refresh } from "../page/stage.js";
import { day, nowSeconds, section, t, when } from "../page/words.js";
import { notesOf } from "../session.js";
import { onIt } from "../show/finding.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Desk} Desk */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

export const hoursField = () =>
  select("hours", "hours", worded("hours", ["4", "1", "24", "72", "0"]));

/** @type {(desk: Desk, claim: string, hours: string) => Promise<void>} */
export async function takeOn(desk, claim, hours) {
  const until = nowSeconds() + Number(hours) * 3600;
  if (Number(hours) > 0) await desk.note("on-it", claim, { until });
}

/** @type {(session: Session, check: Check) => unknown} */
export function onItSection({ desk, overview }, { id, chain }) {
  if (chain.check_state === "in-parts" && chain.last_published) return false;
  const notes = notesOf(chain, "on-it");
  const mine = notes.find(({ key }) => key === overview.me.key);
  /** @param {Json} values */
  const send = ({ hours }) => takeOn(desk, id, hours);
  const take = () => ask("on-it.take", { send }, hoursField());
  const end = () => desk.retract(mine?.id, t("on-it.end")).then(refresh);
  return section(
    "on-it.title",
    list("rows", notes.map(onIt)),
    acts(mine ? quietButton("on-it.end", end) : button("on-it.take", take)),
  );
}

/**
 * The dialog KEY, which writes a remark with these further members.
 * @type {(desk: Desk, check: Check, key: string, more?: Json) => unknown}
 */
function askForRemark(desk, { id }, key, more) {
  /** @param {Json} values */
  const send = ({ text }) => desk.note("remark", id, { text, ...more });
  const field = textarea("text", `${key}.field`, FIRST);
  return ask(key, { send, keep: `${id}/${key}` }, field);
}

/** @type {(desk: Desk, check: Check) => HTMLElement} */
export const remarkButton = (desk, check) =>
  button("remark", () => askForRemark(desk, check, "remark"), hotkey("r"));

/** @type {(desk: Desk, check: Check, verdict: string) => HTMLElement} */
export function sendBackButton(desk, check, verdict) {
  const open = () => askForRemark(desk, check, "send-back", { verdict });
  return button("send-back.do", open, hotkey("b"));
}

/** @type {(desk: Desk, check: Check, verdict: Json) => HTMLElement} */
export const requestButton = (desk, check, { record }) =>
  quietButton("take-down", () =>
    askForRemark(desk, check, "take-down", { take_down: record.id }));

/** @param {Check} check */
export const remarkList = ({ chain }) =>
  list(
    "rows",
    notesOf(chain, "remark").map(({ name, time, value }) => [
      byline(said(name ?? t("member")), when(time)),
      value.take_down && h("mark", "", t("take-down.mark")),
      prose(String(value.text)),
    ]),
  );

/** @type {(desk: Desk, claim: string, before?: Json) => Promise<boolean>} */
function editAsked(desk, claim, before) {
  const id = before?.id ?? crypto.randomUUID();
  return ask(
    "asked.edit",
    {
      keep: `${claim}/asked/${before?.id}`,
      // Swedish dates have the form of ISO 8601.
      values: before ?? { date: new Date().toLocaleDateString("sv") },
      send: (values) => desk.note("asked", claim, { ...values, id }),
    },
    input("who", "asked.who", FIRST),
    input("date", "asked.date", { type: "date", ...REQUIRED }),
    textarea("answer", "asked.answer"),
  );
}

/**
 * @param {Desk} desk
 * @param {Check} check
 * @param {(sentence: string) => void} [use] Puts it into the reasons.
 */
export function askedSection(desk, { id, chain }, use) {
  const values = notesOf(chain, "asked").map(({ value }) => value);
  const latest = new Map(values.map((value) => [value.id, value]));
  const rows = [...latest.values()].map((value) => {
    const key = value.answer ? "asked.answered" : "asked.silent";
    const sentence = t(key, { ...value, date: day(String(value.date)) });
    const plain = sentence.replace(/[\u2068\u2069]/g, "");
    return [
      h("p", "", sentence),
      acts(
        quietButton("asked.change", () => editAsked(desk, id, value)),
        use && quietButton("asked.use", () => use(plain)),
      ),
    ];
  });
  const add = button("asked.edit", () => editAsked(desk, id), hotkey("q"));
  return section("asked", list("rows asked", rows), use && acts(add));
}
