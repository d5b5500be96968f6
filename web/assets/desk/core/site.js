// SPDX-License-Identifier: Apache-2.0
//
// The name, colour and logo of the desk's site (records.md, 15.4).
import { KIND, RELATION } from "../../verify/kinds.js";
import * as drafts from "./drafts.js";
import { need } from "./error.js";
import { write } from "./turns.js";

/** @import { Member } from "./member.js" */

/** @type {(member: Member) => Promise<drafts.Site>} */
export async function siteOf({ call }) {
  const { name, colour, logo } = await call("site");
  return { name, colour, logo };
}

/** @type {(member: Member, said: drafts.Site) => Promise<string>} */
export const changeSite = (member, said) =>
  write(member, ["site", said], async (batch) => {
    const { call, me } = member;
    need(me.role === "editor", "forbidden", "Only an editor can do this.");
    /** @type {{from: {id: string}[]}} */
    const { from } = await call("site");
    need(from, "invalid", "This node is too old. Use the root key.");
    const about = [
      ...drafts.naming(RELATION.on, me.team),
      ...drafts.naming(RELATION.supersedes, from.map(({ id }) => id)),
    ];
    return batch.sign({ ...drafts.site(said), kind: KIND.site, about });
  });
