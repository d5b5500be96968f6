// SPDX-License-Identifier: Apache-2.0
//
// How another desk is shown: who it is, and whether its server is heard.
import { byline, h, said } from "../page/dom.js";
import { has, t, when } from "../page/words.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

const SHORT_ID = "team1".length + 8;

/** @param {Json} desk */
export const nameOf = (desk) => desk.name ?? t("another-desk");

/** @param {string} address */
const hostOf = (address) =>
    URL.canParse(address) ? new URL(address).host : address;

/** @param {Json} desk Gives a link to it, if its server has an address. */
export const linkOf = ({ id, address }) => address && `${address}desks/${id}/`;

/** @type {(desk: Json, ...facts: unknown[]) => HTMLElement} */
export const deskHead = (desk, ...facts) =>
    h(
        "div",
        "desk-head",
        h("h3", "", said(nameOf(desk))),
        byline(
            desk.address && said(hostOf(desk.address)),
            desk.id.slice(0, SHORT_ID),
            ...facts,
        ),
    );

/** @param {Json} desk */
const heardOf = ({ heard }) => heard && t("state.heard", { time: when(heard) });

/** @param {Json} desk */
const lastRecordOf = ({ last_record }) =>
    last_record && t("state.record", { time: when(last_record) });

/** @param {Json} desk Of the network. */
export function connectedHead(desk) {
    const { state } = desk;
    const isWell = state === "here" || state === "connected";
    const head = deskHead(
        desk,
        isWell && t(`state.${state}`),
        !isWell && (heardOf(desk) ?? t("state.never")),
        lastRecordOf(desk),
    );
    if (!isWell) {
        const key = has(`state.${state}`) ? `state.${state}` : "state.lost";
        const calls = state === "never-tried" && !desk.address;
        head.append(h("small", "why", t(calls ? "state.calls-us" : key)));
    }
    return head;
}

/** @param {Json} desk It has not accepted the partnership, or has ended it. */
export function apartHead(desk) {
    const head = deskHead(desk, heardOf(desk));
    head.append(h("small", "why", t(`agreement.${desk.agreement}`)));
    return head;
}

/** @param {Json} desk A member whose checks come through other members. */
export const indirectHead = (desk) =>
    deskHead(desk, heardOf(desk), lastRecordOf(desk));

/** @param {Json} desk From a link. Says whether its name can be believed. */
export function proofOfName({ site, is_confirmed }) {
    const key = site ? (is_confirmed ? "confirmed" : "unconfirmed") : "no-site";
    const text = t(`desk.${key}`, { site: site && hostOf(site) });
    return h("p", is_confirmed ? "said" : "notice", text);
}

/**
 * Anybody can send a request, with any name and any address in it.
 * @type {(session: Session, desk: Json) => Promise<Node>}
 */
export async function checkName(session, desk) {
    if ("is_confirmed" in desk) return proofOfName(desk);
    const link = linkOf(desk);
    const other =
        link && (await session.desk.followLink(link).catch(() => null));
    return other?.id === desk.id && other.node === desk.node
        ? proofOfName(other)
        : h("p", "notice", t("desk.unchecked"));
}
