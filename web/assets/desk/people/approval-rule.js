// SPDX-License-Identifier: Apache-2.0
//
// Who approves a check, and who has which role. The rule is not stored: the
// profile has the sign-offs for checkers, and the editors' grants have theirs.
import { select, worded } from "../page/controls.js";
import { go } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { membersOf } from "../session.js";
import { requireRecovery } from "./recovery.js";
import { askKeeper } from "./root.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./root.js").Send} Send */

/** @type {Record<string, {editors: number, others: number}>} */
export const RULES = {
  0: { editors: 0, others: 0 },
  editor: { editors: 0, others: 1 },
  1: { editors: 1, others: 1 },
  2: { editors: 2, others: 2 },
};

/** @param {{role: string, signoffs: number}} terms */
export const mayPublish = ({ role, signoffs }) =>
  role === "editor" || signoffs === 0;

/** @param {Json} team */
const activeMembers = (team) => membersOf(team).filter((one) => one.isActive);

/** @param {Json} team */
const editorsOf = (team) =>
  activeMembers(team).filter(({ role }) => role === "editor");

/**
 * What the desk's rule asks of somebody who gets this role.
 * @type {(team: Json, role: string) => number}
 */
export function signoffsFor(team, role) {
  const editors = editorsOf(team);
  const areExempt = editors.length > 0 && editors.every((e) => !e.signoffs);
  if (role === "editor" && team.signoffs === 1 && areExempt) return 0;
  return team.signoffs ?? 0;
}

/**
 * The name of the rule in RULES that all members follow, or else "mixed".
 * @param {Json} team
 */
export function ruleOf(team) {
  /** @param {string} name */
  const fits = (name) =>
    RULES[name].others === (team.signoffs ?? 0) &&
    activeMembers(team).every(({ role, signoffs }) => role === "archivist" ||
      signoffs === RULES[name][role === "editor" ? "editors" : "others"]);
  return Object.keys(RULES).find(fits) ?? "mixed";
}

/** @param {Json} team */
export function ruleField(team) {
  const names = new Set(["0", "editor", "1", "2", ruleOf(team)]);
  return select("rule", "signoffs", worded("signoffs", [...names]));
}

/** @type {(session: Session, givesPower: boolean) => Promise<void>} */
async function beforeNewTerms(session, givesPower) {
  if (session.overview.move) throw problem("moving");
  if (givesPower) await requireRecovery(session);
}

/**
 * What a change of the profile says of a rule. Nothing if that is in force.
 * @type {(session: Session, rule: string) => Promise<object>}
 */
export async function ruleChange(session, rule) {
  const { team, me } = session.overview;
  if (!RULES[rule] || rule === ruleOf(team)) return {};
  const { editors, others } = RULES[rule];
  await beforeNewTerms(session, others === 0 &&
    activeMembers(team).some(({ key }) => key !== me.key));
  return { signoffs: others, editorSignoffs: editors, shown: team };
}

/**
 * Like askKeeper(), but then opens the screen anew, with this browser's new
 * grant and the plan's news. The end of the old grant can close the dialog
 * before the work is done.
 * @param {Session} session
 * @param {string} key
 * @param {{send: Send} & Json} plan
 * @param {unknown[]} fields
 */
export async function askAndReopen(session, key, plan, ...fields) {
  let outcome = Promise.resolve(false);
  /** @type {typeof plan.send} */
  function send(...given) {
    const work = Promise.resolve(plan.send(...given));
    outcome = work.then(() => true, () => false);
    return work;
  }
  await askKeeper(session, key, { ...plan, send }, fields);
  if (await outcome) go(location.hash.slice(1), plan.news);
  return outcome;
}

/**
 * Gives whether the dialog was sent. The screen is then opened anew.
 * @param {Session} session
 */
export async function changeApprovalRule(session) {
  const { team } = session.overview;
  /** @type {Send} */
  const send = async ({ signer }, { rule }, acts) =>
    rule === ruleOf(team) ||
    acts.profile(signer, await ruleChange(session, rule));
  const plan = { send, values: { rule: ruleOf(team) }, news: t("rule.saved") };
  return askAndReopen(session, "rule", plan, ruleField(team));
}

/** @type {(team: Json, member: Json) => boolean} */
export const isLastEditor = (team, { role }) =>
  role === "editor" && editorsOf(team).length === 1;

/**
 * The role that a member can change to. A desk keeps its last editor.
 * @type {(team: Json, member: Json) => string | undefined}
 */
export function otherRole(team, member) {
  if (member.role !== "editor") return "editor";
  return isLastEditor(team, member) ? undefined : "checker";
}

/** @type {(session: Session, member: Json, role: string) => Promise<void>} */
export async function changeRole(session, { key, name }, role) {
  const { team, me } = session.overview;
  const terms = { role, signoffs: signoffsFor(team, role) };
  /** @type {Send} */
  const send = async ({ signer }, _, acts) => {
    await beforeNewTerms(session, key !== me.key && mayPublish(terms));
    await acts.regrant(signer, key, terms);
  };
  const words = { name: name ?? t("member") };
  const news = t("make.saved", words);
  await askAndReopen(session, `make.${role}`, { send, words, news });
}
