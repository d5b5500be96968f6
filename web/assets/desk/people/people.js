// SPDX-License-Identifier: Apache-2.0
//
// The screen of the desk's members, and of those who ask to join.
import { devicesOf, lostKeys } from "../core/index.js";
import { button, hotkey, primary, quietButton } from "../page/controls.js";
import { acts, byline, columns, h, list, said } from "../page/dom.js";
import { refresh, watch } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import { membersOf } from "../session.js";
import { admit, admitByText, inviteButton } from "./admit.js";
import { changeRole, otherRole } from "./approval-rule.js";
import { revoke } from "./revoke.js";
import { addDeputy, whoAdmits } from "./root.js";
import { replaceCodes } from "./rotate.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/** @type {(name: string | null, ...facts: unknown[]) => HTMLElement} */
const person = (name, ...facts) =>
  h("div", "", h("h3", "", said(name ?? t("member"))), byline(...facts));

/** @type {(session: Session, request: Json) => unknown} */
const requestRow = (session, request) => [
  person(
    request.name,
    t(request.is_member ? "people.new-device" : "people.newcomer"),
    when(request.time),
  ),
  acts(
    button("people.admit", () => admit(session, request), hotkey("a")),
    quietButton("people.decline", () =>
      session.desk.decline({ key: request.key }).then(refresh),
    ),
  ),
];

/** @type {(session: Session, member: Json) => unknown} */
function memberRow(session, member) {
  const { overview } = session;
  const count = devicesOf(overview, member.key).length;
  const role = otherRole(overview.team, member);
  return [
    person(
      member.name,
      t(`member.${member.role}`),
      member.isActive && t("people.devices", { count }),
      member.key === overview.me.key && t("people.you"),
    ),
    member.isActive && acts(
      role &&
        quietButton(`make.${role}.do`, () => changeRole(session, member, role)),
      quietButton("people.revoke", () => revoke(session, member)),
    ),
  ];
}

/** @param {Session} session */
function draw(session) {
  const { overview } = session;
  const members = membersOf(overview.team);
  /** @type {(all: Json[], row: typeof memberRow) => unknown} */
  const rows = (all, row) =>
    list("rows people", all.map((each) => row(session, each)));
  const active = members.filter(({ isActive }) => isActive);
  const lost = lostKeys(overview);
  const ended = members.filter(({ key, isActive }) => !isActive && !lost[key]);
  return columns(
    [
      section("people.requests", rows(overview.requests, requestRow)),
      section("people.members", rows(active, memberRow)),
      inviteButton(session, primary("i")),
      acts(quietButton("request", () => admitByText(session))),
      section("people.ended", rows(ended, memberRow)),
    ],
    [
      section(
        "keepers",
        h("p", "", whoAdmits(overview)),
        acts(
          button("deputy", () => addDeputy(session)),
          quietButton("rotate", () => replaceCodes(session)),
        ),
      ),
      section("people.lost", say("people.lost.text")),
    ],
  );
}

/** @param {Session} session */
export async function peopleScreen({ desk }) {
  const live = await watch(() => desk.overview());
  return [
    h("h1", "", t("people")),
    live.part((overview) => draw({ desk, overview })),
  ];
}
