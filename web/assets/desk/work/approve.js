// SPDX-License-Identifier: Apache-2.0
//
// What waits on a claim: approving, publishing, and setting an hour.
import {
  button, choice, hotkey, input, link, primary, quietButton, worded,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h, prose, said } from "../page/dom.js";
import { eitherOf, has, problem, section, t, when } from "../page/words.js";
import { authorOf } from "../show/finding.js";
import { savedButton } from "../show/saved.js";
import {
  aside, changesView, sourceList, verdictView,
} from "../show/verdict.js";
import { isLive } from "./check.js";
import { sharedDraft } from "./draft.js";
import { remarkButton } from "./inside.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json} entry @returns {string[]} */
const editorsOf = ({ editors }) =>
  editors.filter((/** @type {string} */ name) => name !== "the root key");

/** @param {Json} entry Of the waiting ones. */
export function waitsFor(entry) {
  const names = eitherOf(editorsOf(entry));
  const isStuck = entry.waits_for === "signoff" && !names;
  return t(isStuck ? "waits.nobody" : `waits.${entry.waits_for}`, {
    names,
    count: entry.signoffs_lacking,
    time: entry.publish_at && when(entry.publish_at),
  });
}

/** @param {(at?: number) => Promise<unknown>} publish */
export function askToPublish(publish) {
  /** @param {Json} values */
  function send({ time, hour }) {
    if (time === "now") return publish();
    if (!hour) throw problem("date", "hour");
    return publish(new Date(hour).getTime() / 1000);
  }
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const times = worded("publish.time", ["now", "later"]);
  const time = choice("time", "publish.time", times);
  time.querySelector("input")?.setAttribute("data-start", "");
  return ask(
    "publish",
    { send, values: { time: "now" } },
    time,
    h(
      "div",
      "if-later",
      input("hour", "publish.hour", { type: "datetime-local" }),
      h("p", "small", t("publish.zone", { zone })),
    ),
  );
}

/** @type {(session: Session, entry: Json) => unknown} */
function decision({ desk, overview }, entry) {
  const { id, schedule } = entry;
  if (entry.may_approve) {
    const last = () => askToPublish((at) => desk.approve(id, { at }));
    const one = () => ask("approve", { send: () => desk.approve(id) });
    return entry.signoffs_lacking === 1 && entry.state.is_waiting
      ? button("approve.last", last, primary("a"))
      : button("approve.do", one, primary("a"));
  }
  if (entry.waits_for === "signoff") {
    return editorsOf(entry).length === 0 && link("invite", "#people");
  }
  if (!overview.me.may_publish) return undefined;
  const send = () => desk.retract(schedule, t("unschedule.done"));
  const publish = () => askToPublish((at) => desk.publish(id, { at }));
  return schedule
    ? button("unschedule", () => ask("unschedule", { send }))
    : button("publish.open", publish, primary("p"));
}

/** @type {(check: Check, entry: Json) => Json | undefined} */
function lastVersion({ ours }, entry) {
  const named = entry.about.map((/** @type {Json} */ { id }) => id);
  return ours
    .filter(({ record, rationale }) => rationale && named.includes(record.id))
    .sort((a, b) => b.record.lsn - a.record.lsn)[0];
}

/** @type {(check: Check, verdict: Json) => unknown} */
const alsoGoesOut = ({ chain }, { endorsements }) =>
  [...endorsements, ...chain.links]
    .filter((item) => isLive(item) && item.record.state.is_waiting)
    .map(({ record, note, other_text }) => {
      const title = `${t(`signed.${record.kind}`)} · ${authorOf(record)}`;
      return aside(title, other_text, prose(note));
    });

/** @type {(session: Session, check: Check, entry: Json) => unknown} */
function content({ desk }, check, entry) {
  const verdict = check.drafts.find(({ record }) => record.id === entry.id);
  /** @param {Json[]} sources */
  const shown = (sources) =>
    sourceList(sources, ({ place }) => acts(savedButton(desk, place)));
  if (verdict) {
    const before = lastVersion(check, entry);
    // All of the desk's sources go out with a verdict, cited or not.
    return verdictView(
      verdict,
      [said(authorOf(entry)), when(entry.time)],
      shown(check.sources),
      alsoGoesOut(check, verdict),
      before && changesView(before, verdict, check.allSources),
    );
  }
  const plan = sharedDraft(check)?.value;
  if (plan?.at === Date.parse(entry.publish_at) / 1000) {
    return verdictView(plan.values, [], shown(check.sources));
  }
  const key = `signed.${entry.kind}`;
  return [
    h("h3", "", t(has(key) ? key : "signed.other")),
    shown(check.sources.filter(({ record }) => record.id === entry.id)) ||
      prose(entry.body?.reason ?? entry.body?.note),
  ];
}

/** @type {(session: Session, check: Check) => unknown} */
export function waitingSection(session, check) {
  const { desk } = session;
  /** @param {Json} entry */
  const row = (entry) => [
    content(session, check, entry),
    h("p", "notice", waitsFor(entry)),
    acts(
      decision(session, entry),
      !entry.schedule && [
        entry.kind === "verdict" && [
          remarkButton(desk, check),
          link("approve.revise", `#judge=${check.id}`, hotkey("e")),
        ],
        mayWithdraw(session, entry) &&
          quietButton("discard.do", () => withdraw(desk, entry)),
      ],
    ),
  ];
  const entries = check.waiting.filter((e) => e.kind !== "claim" || e.schedule);
  return section("check.waiting", entries.map(row));
}
