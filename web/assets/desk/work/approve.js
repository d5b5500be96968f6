// SPDX-License-Identifier: Apache-2.0
//
// What a record waits for, and what a member can do about it: approve, edit,
// send back or publish.
//
// An editor who changes a colleague's draft signs it as their own verdict,
// which needs the approvals of any verdict of theirs. Without a change, it is
// an ordinary approval.
import { button, hotkey, link, primary } from "../page/controls.js";
import { eitherOf, t, when } from "../page/words.js";
import { changeApprovalRule } from "../people/approval-rule.js";
import { editedSources } from "./check.js";
import { begunSources, sharedDraft } from "./draft.js";
import { formValues } from "./form-values.js";
import { sendBackButton } from "./inside.js";
import { askToPublish, askWithPage, earlierHour } from "./publish.js";
import { scheduleControls } from "./schedule.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json} entry @returns {string[]} */
const editorsOf = ({ editors }) =>
  editors.filter((/** @type {string} */ name) => name !== "the root key");

/** @param {Json} entry */
const lacksEditors = (entry) =>
  entry.waits_for === "signoff" &&
  editorsOf(entry).length < entry.signoffs_lacking;

/** @param {Json} [entry] An editor may have approved it all the same. */
export const sentBack = (entry) =>
  entry?.waits_for === "signoff" && entry.sent_back;

/** @param {Json} entry Of the waiting ones. */
export function waitsFor(entry) {
  if (entry.is_stranded && entry.waits_for !== "stopped") {
    return t("waits.stranded");
  }
  if (entry.is_restored) {
    return t("waits.restored", { time: when(entry.publish_at) });
  }
  if (sentBack(entry)) {
    return t("waits.sent-back", { name: entry.sent_back.name ?? t("member") });
  }
  return t(lacksEditors(entry) ? "waits.nobody" : `waits.${entry.waits_for}`, {
    names: eitherOf(editorsOf(entry)),
    count: entry.signoffs_lacking,
    time: entry.publish_at && when(entry.publish_at),
  });
}

/**
 * A draft claim waits only for its verdict, unless it is planned or rewords a
 * published one.
 * @param {Json} entry
 */
export const needsDecision = (entry) =>
  entry.kind !== "claim" || entry.schedule || entry.is_rewording;

/** @param {Check} check */
export const undecided = ({ waiting, chain }) =>
  waiting.filter((it) => needsDecision(it) || chain.check_state === "in-parts");

/**
 * Of what waits, the record that gives the check its state.
 * @type {(check: Check) => Json | undefined}
 */
export function leadingEntry(check) {
  const all = undecided(check);
  return (
    all.find(({ schedule }) => schedule) ??
    all.find(({ kind }) => kind === "verdict") ??
    all.find(({ kind }) => kind === "claim")
  );
}

/**
 * A release before 0.6.0 stores a scheduled edit only at its hour, so the draft
 * before it waits.
 * @type {(check: Check, entry: Json) => boolean}
 */
export function hasScheduledEdit(check, entry) {
  const leading = leadingEntry(check);
  return entry.kind === "verdict" && leading?.kind !== "verdict" &&
    sharedDraft(check)?.value.at === Date.parse(leading?.publish_at) / 1000;
}

/**
 * A colleague's edit of a verdict that waits for approval. It may be
 * unfinished, or its scheduled publication was cancelled.
 * @type {(check: Check, entry: Json) => Json | undefined}
 */
export function unpublishedEdit(check, entry) {
  const note = sharedDraft(check);
  const isOpen =
    entry.waits_for === "signoff" && !leadingEntry(check)?.schedule;
  if (!isOpen || !note || note.key === entry.key) return undefined;
  const verdict = check.drafts.find(({ record }) => record.id === entry.id);
  const unsent = { text: "", speaker: "", said: "" };
  const differs = Object.entries({ ...unsent, ...formValues(verdict) }).some(
    ([name, sent]) => (note.value.values?.[name] || "") !== (sent || ""),
  );
  return differs ? note : undefined;
}

/** @param {Session} session */
export const ruleButton = (session) =>
  session.overview.me.role === "editor" &&
  button("rule", () => changeApprovalRule(session));

/** @param {Json} entry */
const isLastApproval = ({ signoffs_lacking: lacking, state }) =>
  lacking === 1 && state.is_waiting;

/** @type {(session: Session, entry: Json) => Promise<boolean>} */
export const askToApprove = (session, entry) =>
  isLastApproval(entry)
    ? askToPublish(session, (d, at) => d.approve(entry.id, { at }), undefined,
      earlierHour(entry))
    : askWithPage(session, "approve", (d) => d.approve(entry.id));

/** @type {(session: Session, check: Check, entry: Json) => unknown} */
function approvalControls(session, check, entry) {
  const { desk, overview: { me } } = session;
  const form = `#judge=${check.id}`;
  const needsNobody = me.signoffs === 0;
  const rule = lacksEditors(entry) && !needsNobody && ruleButton(session);
  if (!entry.may_approve) {
    const key = needsNobody ? "approve.edit.own" : "approve.revise";
    const isMyTurn = entry.key === me.key && (entry.sent_back || needsNobody);
    return [link(key, form, isMyTurn ? primary("e") : hotkey("e")), rule];
  }
  const key = isLastApproval(entry) ? "approve.last" : "approve.do";
  const editKey = needsNobody ? "approve.edit" : "approve.revise";
  const approve = () => askToApprove(session, entry);
  return [
    unpublishedEdit(check, entry)
      ? [link(editKey, form, primary("e")), button("approve.unedited", approve)]
      : [button(key, approve, primary("a")), link(editKey, form, hotkey("e"))],
    !entry.sent_back && sendBackButton(desk, check, entry.id),
    rule,
  ];
}

/**
 * Whether a wording or a source has to go out with a verdict, which says what
 * kind of edit this is.
 * @type {(check: Check, entry: Json) => boolean}
 */
const isHalfAnEdit = (check, { id, is_rewording: isRewording }) =>
  check.published.length > 0 &&
  (isRewording ||
    [...editedSources(check).map(([, it]) => it), ...begunSources(check)]
      .some((it) => it.record.id === id));

/** @type {(session: Session, check: Check, entry: Json) => unknown} */
function controlsFor(session, check, entry) {
  const form = `#judge=${check.id}`;
  if (entry.schedule) return scheduleControls(session, check, entry);
  // The schedule has to be cancelled before another verdict can go out.
  const isScheduled = leadingEntry(check)?.schedule;
  if (isScheduled && entry.kind === "verdict") return undefined;
  if (entry.is_stranded) return link("begun.continue", form, primary("e"));
  if (entry.waits_for === "signoff") {
    return approvalControls(session, check, entry);
  }
  const publish = () => askToPublish(
    session, (d, at) => d.publish(entry.id, { at }), undefined,
    earlierHour(entry));
  return [
    session.overview.me.may_publish &&
      button("publish.open", publish, primary("p")),
    entry.kind === "verdict" && link("approve.revise", form, hotkey("e")),
    entry.kind === "claim" && link("check.judge", form, hotkey("e")),
  ];
}

/**
 * @type {(session: Session, check: Check, entry: Json) =>
 *   {state: string, controls: unknown}}
 */
export function waitingStep(session, check, entry) {
  const edit =
    entry.may_approve && !sentBack(entry) && unpublishedEdit(check, entry);
  if (!entry.schedule && isHalfAnEdit(check, entry)) {
    const controls = link("begun.continue", `#judge=${check.id}`, primary("e"));
    return { state: t("step.begun"), controls };
  }
  const words = edit && { name: edit.name ?? t("member") };
  return {
    state: words ? t("waits.edited", words) : waitsFor(entry),
    controls: controlsFor(session, check, entry),
  };
}
