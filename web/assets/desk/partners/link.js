// SPDX-License-Identifier: Apache-2.0
//
// Following another desk's link: who it is, and what can be asked of it.
import { REQUIRED, choice, input, primary, submit } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts } from "../page/dom.js";
import { form } from "../page/form.js";
import { announce, showTrouble } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { requireRecovery } from "../people/recovery.js";
import { admitDesks } from "./alliance.js";
import { deskHead, nameOf, proofOfName } from "./desks.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

/** @type {(other: Json, own: Json) => [string, string][]} */
function wishesFor(other, own) {
    /** @type {[string, string][]} */
    const wishes = [["partner", t("link.partner")]];
    if (other.alliance) {
        wishes.push(["join", t("link.join", { name: other.alliance })]);
    }
    if (own.members.length > 0) {
        wishes.push(["admit", t("link.admit", { name: own.name })]);
    }
    return wishes;
}

/** @type {(session: Session, url: string, other: Json) => Promise<void>} */
async function choose(session, url, other) {
    const { desk } = session;
    const wishes = wishesFor(other, (await desk.network()).roster);
    const first = other.alliance ? "join" : "partner";
    let chosen = "";
    /** @param {Json} values */
    async function send({ wish }) {
        chosen = wish;
        if (wish === "admit") return;
        const joins = wish === "join";
        const { is_granted } = await (
            joins ? desk.joinAlliance : desk.askPartner
        )(url, other.id);
        const key = joins ? "alliance.join" : "link";
        const name = joins ? other.alliance : nameOf(other);
        announce(t(`${key}.${is_granted ? "granted" : "asked"}`, { name }));
    }
    const isSent = await ask(
        "link.choose",
        { send, words: { name: nameOf(other) }, values: { wish: first } },
        deskHead(other),
        proofOfName(other),
        choice("wish", "link.wish", wishes),
    );
    if (isSent && chosen === "admit") await admitDesks(session, other);
}

/** @param {Session} session */
export function linkForm(session) {
    /** @param {Json} values */
    async function send({ url }) {
        const other = await session.desk.followLink(url.trim());
        if (other.id === session.overview.team.id) {
            throw problem("link-own-desk", "url");
        }
        await requireRecovery(session);
        element.reset();
        choose(session, url.trim(), other).catch(showTrouble);
    }
    const element = form(
        { send },
        input("url", "link.field", { ...REQUIRED, inputmode: "url" }),
        acts(submit("link.do", primary())),
    );
    return element;
}
