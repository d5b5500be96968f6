// SPDX-License-Identifier: Apache-2.0
//
// Partners and alliances. The node follows links; the root key signs the roster
// (records.md, 13).
import { fromHex, toHex } from "../../verify/bytes.js";
import { decode } from "../../verify/cbor.js";
import { formatId } from "../../verify/id.js";
import { KIND, RELATION } from "../../verify/kinds.js";
import { named } from "../../verify/payload.js";
import { naming, reply } from "./drafts.js";
import { DeskError, expect, need } from "./error.js";
import { checkEntry, provenRecordOf } from "./evidence.js";
import * as input from "./input.js";
import { asRoot } from "./team.js";
import { write } from "./turns.js";

/** @import { Json } from "./evidence.js" */
/** @import { Member } from "./member.js" */
/** @import { Signer } from "./seal.js" */
/** @typedef {{id: string, node: string, address?: string | null}} Listed */
/** @typedef {{name?: string, members: Listed[]}} Roster */

const { hex } = input;
const ROSTER_MAX = 200;

/** @type {(member: Member, name: string, said: object) => Promise<Json>} */
async function follow({ call }, name, said) {
    const { output } = await call(name, said);
    const { desk, is_granted, problem } = JSON.parse(output || "{}");
    if (problem || !desk) {
        const message = `The link could not be used: ${problem ?? "failed"}.`;
        throw new DeskError(`link-${problem ?? "failed"}`, message, "url");
    }
    return { ...desk, is_granted };
}

/**
 * The desk's own roster, from the signed bytes.
 * @type {(member: Member, entry: Json) => Roster}
 */
function rosterOf({ me }, entry) {
    if (!entry) return { members: [] };
    const record = provenRecordOf(entry);
    expect(record.kind === KIND.roster && record.body);
    expect(named(record, RELATION.on)[0] === hex(me.team));
    const body = /** @type {Map<number, any>} */ (decode(record.body));
    /** @type {[Uint8Array, Uint8Array, string?][]} */
    const entries = body.get(2) ?? [];
    return {
        name: body.get(1),
        members: entries.map(([team, node, address]) => ({
            id: formatId("team", toHex(team)),
            node: formatId("node", toHex(node)),
            address,
        })),
    };
}

/** @param {Listed} listed */
const entryOf = ({ id, node, address }) => [
    fromHex(hex(id)),
    fromHex(hex(node)),
    ...(address ? [address] : []),
];

/**
 * Signs the next roster. If another keeper was quicker, it changes theirs.
 * @param {Member} member
 * @param {Signer} root
 * @param {unknown} wish
 * @param {(roster: Roster) => Roster} change
 */
async function signRoster(member, root, wish, change) {
    const keeper = await asRoot(member, root);
    return write(keeper, wish, async (batch) => {
        const { roster } = await member.call("network");
        const { name, members } = change(rosterOf(member, roster));
        need(members.length <= ROSTER_MAX, "roster-full", "The list is full.");
        return batch.sign({
            kind: KIND.roster,
            body: {
                1: input.required("name", input.name("name", name)),
                2: members.map(entryOf),
            },
            about: naming(RELATION.on, member.me.team),
        });
    });
}

/** @type {(members: Listed[], ids: string[]) => Listed[]} */
const without = (members, ids) =>
    members.filter(({ id }) => !ids.some((other) => hex(other) === hex(id)));

/** @param {Member} member */
const keeping = (member) => ({
    /** @type {(root: Signer, name: string) => Promise<string>} */
    async nameAlliance(root, name) {
        const { node, address } = await member.call("hello");
        const own = { id: member.me.team, node, address };
        return signRoster(member, root, ["alliance", name], ({ members }) => ({
            name,
            members: members.length > 0 ? members : [own],
        }));
    },
    /** @type {(root: Signer, desks: Listed[]) => Promise<string>} */
    async admitDesks(root, desks) {
        const ids = desks.map(({ id }) => id);
        const signed = await signRoster(
            member,
            root,
            ["admit", ids],
            (roster) => {
                need(
                    roster.members.length > 0,
                    "no-alliance",
                    "Start an alliance first.",
                );
                return {
                    ...roster,
                    members: [...without(roster.members, ids), ...desks],
                };
            },
        );
        for (const id of ids) {
            await member.call("part", { for: "member", id, is_request: true });
        }
        return signed;
    },
    /** @type {(root: Signer, id: string) => Promise<string>} */
    expelDesk: (root, id) =>
        signRoster(member, root, ["expel", id], (roster) => {
            const members = without(roster.members, [id]);
            need(
                members.length < roster.members.length,
                "already",
                "It is not listed.",
            );
            return { ...roster, members };
        }),
    /** @param {Signer} root */
    endAlliance: (root) =>
        signRoster(member, root, "end", ({ name }) => ({ name, members: [] })),
});

/** @typedef {"partner" | "alliance"} Tie */

/** @param {Member} member */
const needEditor = ({ me }) =>
    need(me.role === "editor", "forbidden", "Only an editor chooses partners.");

/**
 * Signs the end of a tie, if the desk has it (records.md, 15.3).
 * @type {(member: Member, tie: Tie, id: string) => Promise<object>}
 */
async function separate(member, tie, id) {
    needEditor(member);
    /** @type {{partners: Json[], alliances: Json[]}} */
    const { partners, alliances } = await member.call("network");
    const joined = alliances.filter(({ is_own }) => !is_own);
    const teams = tie === "partner" ? partners : joined.map((it) => it.keeper);
    if (!teams.some((team) => hex(team.id) === hex(id))) {
        return member.call("part", { for: tie, id });
    }
    const more = tie === "alliance" ? naming(RELATION.belongsTo, id) : [];
    const draft = reply(KIND.separation, id, undefined, more);
    await write(member, draft, (batch) => batch.sign(draft));
    return {};
}

/**
 * Retracts the separations that end a tie. The tie is first ended without a
 * signature, so that it counts again only if the next step succeeds.
 * @type {(member: Member, tie: Tie, id: string) => Promise<void>}
 */
async function reconcile(member, tie, id) {
    const { separations = [] } = await member.call("network");
    for (const entry of separations) {
        const record = provenRecordOf(entry);
        expect(record.kind === KIND.separation);
        const leaves = named(record, RELATION.belongsTo).includes(hex(id));
        const isMeant = named(record, RELATION.on)[0] === hex(id);
        if (isMeant && leaves === (tie === "alliance")) {
            await member.call("part", { for: tie, id });
            const reason = "Working together again.";
            const draft = reply(KIND.retract, entry.id, reason);
            await write(member, draft, (batch) => batch.sign(draft));
        }
    }
}

/**
 * @type {(member: Member, tie: Tie, url: string, id: string) => Promise<Json>}
 */
async function ask(member, tie, url, id) {
    await reconcile(member, tie, id);
    return follow(member, "ask", { for: tie, url, id });
}

/** @param {Member} member */
export const networking = (member) => ({
    ...keeping(member),
    /** @type {() => Promise<Json>} */
    async network() {
        const { roster, ...rest } = await member.call("network");
        return { ...rest, roster: rosterOf(member, roster) };
    },
    /** @type {() => Promise<Json[]>} */
    async news() {
        const { news } = await member.call("news");
        for (const { claim, theirs, ours } of news) {
            [claim, theirs, ...(ours ? [ours] : [])].forEach(checkEntry);
        }
        return news;
    },
    /** @param {string} url */
    followLink: (url) => follow(member, "link", { url }),
    /** @type {(url: string, id: string) => Promise<Json>} */
    askPartner: (url, id) => ask(member, "partner", url, id),
    /** @type {(url: string, id: string) => Promise<Json>} */
    joinAlliance: (url, id) => ask(member, "alliance", url, id),
    /** @param {string} id */
    async acceptPartner(id) {
        await reconcile(member, "partner", id);
        return member.call("accept", { id });
    },
    /** @param {{for: string, id: string}} request */
    declineDesk: (request) =>
        member.call("part", {
            for: request.for,
            id: request.id,
            is_request: true,
        }),
    /** @param {string} id */
    endPartner: (id) => separate(member, "partner", id),
    /** @param {string} id Of its keeper. */
    leaveAlliance: (id) => separate(member, "alliance", id),
});
