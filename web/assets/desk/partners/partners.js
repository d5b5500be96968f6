// SPDX-License-Identifier: Apache-2.0
//
// The screen of the desks that this one works with, and of those that ask.
import { button, copyBox, quietButton } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, columns, h, list } from "../page/dom.js";
import { reachOf } from "../page/place.js";
import { refresh, watch, whenReady } from "../page/stage.js";
import { say, section, t, when } from "../page/words.js";
import { ensureRecovery } from "../people/recovery.js";
import { othersSections } from "../work/others.js";
import { node } from "../session.js";
import { ownRoom } from "../show/share.js";
import { admitDesks, allianceSection, nameAlliance } from "./alliance.js";
import {
    apartHead,
    checkName,
    connectedHead,
    deskHead,
    nameOf,
} from "./desks.js";
import { linkForm } from "./link.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/** @type {(session: Session, request: Json) => Promise<unknown>} */
const accept = async (session, request) =>
    (await ensureRecovery(session)) &&
    ask(
        "partner.accept",
        {
            send: () => session.desk.acceptPartner(request.id),
            words: { name: nameOf(request) },
        },
        deskHead(request),
        await checkName(session, request),
    );

/** @type {(session: Session, request: Json, all: Json[]) => unknown} */
function requestRow(session, request, all) {
    const others = all.filter((one) => one.for === "member" && one !== request);
    const answer =
        request.for === "member"
            ? button("alliance.admit.do", () =>
                  admitDesks(session, request, others),
              )
            : button("partner.accept.do", () => accept(session, request));
    const decline = () =>
        session.desk.declineDesk(/** @type {any} */ (request)).then(refresh);
    return [
        deskHead(request, t(`asks.${request.for}`), when(request.time)),
        session.overview.me.role === "editor" &&
            acts(answer, quietButton("people.decline", decline)),
    ];
}

/** @type {(session: Session, partner: Json) => unknown} */
function partnerRow({ desk, overview }, partner) {
    const send = () => desk.endPartner(partner.id);
    const { agreement } = partner;
    const isRequest = agreement === "asked" || agreement === "declined";
    const key = isRequest ? "partner.cancel" : "partner.end";
    const end = () => ask(key, { send, words: { name: nameOf(partner) } });
    return [
        agreement === "agreed" ? connectedHead(partner) : apartHead(partner),
        overview.me.role === "editor" && quietButton(`${key}.do`, end),
    ];
}

/** @type {(session: Session, network: Json) => unknown} */
function draw(session, { requests, partners, alliances }) {
    /** @type {(all: Json[], row: typeof requestRow) => unknown} */
    const rows = (all, row) =>
        list(
            "rows people",
            all.map((each) => row(session, each, all)),
        );
    /** @param {string[]} wanted */
    const having = (...wanted) =>
        rows(
            partners.filter((/** @type {Json} */ { agreement }) =>
                wanted.includes(agreement),
            ),
            partnerRow,
        );
    return [
        section("partners.requests", rows(requests, requestRow)),
        section("partners.list", having("agreed") || say("partners.none")),
        section("partners.asked", having("asked", "declined")),
        section("partners.ended", having("ended")),
        alliances.map((/** @type {Json} */ one) =>
            allianceSection(session, one),
        ),
    ];
}

/** @param {Session} session */
async function ownLink({ overview }) {
    const { address } = await node.hello();
    const link = address
        ? address + overview.room_folder
        : ownRoom(overview).href;
    return section(
        "partners.link",
        !address && reachOf(link) === "computer"
            ? say("partners.link.local")
            : copyBox("partners.link.field", link, 3),
    );
}

/** @param {Session} session */
export async function partnersScreen(session) {
    const isEditor = session.overview.me.role === "editor";
    const live = await watch(() => session.desk.network());
    const start = () => nameAlliance(session, "alliance.start");
    return [
        h("h1", "", t("partners")),
        columns(
            [
                isEditor ? linkForm(session) : say("partners.editors"),
                live.part((network) => draw(session, network)),
                await whenReady(othersSections(session)),
            ],
            [
                await ownLink(session),
                live.part(
                    ({ roster }) =>
                        isEditor &&
                        roster.members.length === 0 &&
                        section(
                            "alliance",
                            say("alliance.text"),
                            acts(button("alliance.start", start)),
                        ),
                ),
            ],
        ),
    ];
}
