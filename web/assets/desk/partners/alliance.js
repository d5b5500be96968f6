// SPDX-License-Identifier: Apache-2.0
//
// The alliances of a desk, and the dialogs of the one that it keeps.
import { FIRST, button, input, quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h, list, said } from "../page/dom.js";
import { announce, refresh } from "../page/stage.js";
import { say, t } from "../page/words.js";
import { ensureRecovery } from "../people/recovery.js";
import { askKeeper } from "../people/root.js";
import {
    checkName,
    connectedHead,
    deskHead,
    indirectHead,
    linkOf,
    nameOf,
} from "./desks.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("../people/root.js").Root} Root */
/** @typedef {(root: Root, values: Json) => unknown} Send */

/**
 * @type {(session: Session, key: string, name?: string) => Promise<boolean>}
 */
export async function nameAlliance(session, key, name) {
    if (!(await ensureRecovery(session))) return false;
    /** @type {Send} */
    const send = (root, values) =>
        session.desk.nameAlliance(root.signer, values.name);
    const field = input("name", "alliance.name", FIRST);
    return askKeeper(session, key, { send, values: { name } }, field);
}

/** @type {(session: Session, desk: Json) => HTMLElement} */
function tickFor(session, desk) {
    const head = deskHead(desk);
    const box = h("input", { type: "checkbox", name: desk.id });
    const check = async () => head.append(await checkName(session, desk));
    box.addEventListener("change", check, { once: true });
    return h("label", "tick", box, head);
}

/**
 * Admits one desk, and any others that the keeper ticks, with one signature.
 * @type {(session: Session, first: Json, others?: Json[]) => Promise<unknown>}
 */
export async function admitDesks(session, first, others = []) {
    const ticks = others.map((desk) => tickFor(session, desk));
    /** @type {Send} */
    const send = (root, values) =>
        session.desk.admitDesks(root.signer, [
            /** @type {any} */ (first),
            ...others.filter(({ id }) => values[id]),
        ]);
    return askKeeper(
        session,
        "alliance.admit",
        { send, words: { name: nameOf(first) } },
        deskHead(first),
        await checkName(session, first),
        ticks.length > 0 &&
            h(
                "fieldset",
                "",
                h("legend", "", t("alliance.admit.others")),
                ticks,
            ),
    );
}

/** @type {(session: Session, desk: Json) => unknown} */
function expel(session, desk) {
    /** @type {Send} */
    const send = (root) => session.desk.expelDesk(root.signer, desk.id);
    return askKeeper(session, "alliance.expel", {
        send,
        words: { name: nameOf(desk) },
    });
}

/** @type {(desk: Json, isForKeeper: boolean) => HTMLElement} */
function leaverHead(desk, isForKeeper) {
    const head = deskHead(desk);
    const key = isForKeeper ? "alliance.left.expel" : "alliance.left";
    head.append(h("small", "why", t(key)));
    return head;
}

/**
 * Those that have left come first. Those whose checks come through others may
 * be nearly 200, so they are folded.
 * @type {(alliance: Json, actFor?: (desk: Json) => unknown) => unknown}
 */
function memberList({ keeper, members, is_own }, actFor) {
    /** @type {Json[]} */
    const all = members;
    const leavers = all.filter((desk) => desk.has_left);
    const direct = all.filter((desk) => !desk.has_left && !desk.is_indirect);
    const indirect = all.filter((desk) => desk.is_indirect);
    /** @type {(desks: Json[], head: (desk: Json) => Node) => unknown[]} */
    const rows = (desks, head) =>
        desks.map((desk) => [head(desk), actFor?.(desk)]);
    const count = indirect.length;
    return [
        list("rows people", [
            ...rows(leavers, (desk) => leaverHead(desk, is_own)),
            ...rows(direct, connectedHead),
        ]),
        count > 0 &&
            h(
                "details",
                { class: "indirect", "data-fold": keeper.id },
                h("summary", "", t("alliance.indirect", { count })),
                list("rows people", rows(indirect, indirectHead)),
            ),
    ];
}

/** @type {(session: Session, alliance: Json) => unknown} */
function keptAlliance(session, alliance) {
    const { name } = alliance;
    const isEditor = session.overview.me.role === "editor";
    /** @param {Json} desk */
    const expelButton = (desk) =>
        isEditor &&
        quietButton("alliance.expel.do", () => expel(session, desk));
    /** @type {Send} */
    const send = (root) => session.desk.endAlliance(root.signer);
    const end = () =>
        askKeeper(session, "alliance.end", { send, words: { name } });
    return [
        say("alliance.kept"),
        memberList(alliance, expelButton),
        isEditor &&
            acts(
                quietButton("alliance.rename", () =>
                    nameAlliance(session, "alliance.rename", name),
                ),
                quietButton("alliance.end.do", end),
            ),
    ];
}

/** @type {(session: Session, alliance: Json) => unknown} */
function joinedAlliance({ desk, overview }, alliance) {
    const { name, keeper, is_member } = alliance;
    async function askAgain() {
        await desk.joinAlliance(linkOf(keeper), keeper.id);
        announce(t("alliance.join.asked", { name }));
        await refresh();
    }
    const send = () => desk.leaveAlliance(keeper.id);
    const leave = () => ask("alliance.leave", { send, words: { name } });
    return [
        is_member
            ? say("alliance.member", { keeper: nameOf(keeper) })
            : h("p", "notice", t("alliance.outside")),
        is_member
            ? memberList(alliance)
            : list("rows people", [connectedHead(keeper)]),
        overview.me.role === "editor" &&
            acts(
                !is_member && button("alliance.ask", askAgain),
                quietButton("alliance.leave.do", leave),
            ),
    ];
}

/** @type {(session: Session, alliance: Json) => HTMLElement} */
export const allianceSection = (session, alliance) =>
    h(
        "section",
        "",
        h("h2", "", said(alliance.name)),
        (alliance.is_own ? keptAlliance : joinedAlliance)(session, alliance),
    );
