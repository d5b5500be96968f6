// SPDX-License-Identifier: Apache-2.0
//
// Changes the desk's details and texts (records.md, 6.1).
import { KIND, TEAM_TEXTS } from "../../verify/kinds.js";
import * as drafts from "./drafts.js";
import * as input from "./input.js";
import { write } from "./turns.js";

/** @import { Member } from "./member.js" */

const FIRST_TEXT = 9; // The key in a profile.

/**
 * A profile for each text, so that no claim's proof needs one.
 * @type {(said: Record<string, any>) => drafts.Draft[]}
 */
const textDrafts = (said) =>
  TEAM_TEXTS.flatMap((name, i) => {
    if (typeof said[name] !== "string") return [];
    const body = { [FIRST_TEXT + i]: input.text(name, said[name]) ?? "" };
    return { kind: KIND.profile, body, about: [] };
  });

/**
 * Writes all records or none, and gives the id of the first.
 * @type {(root: Member, said: drafts.Profile) => Promise<string>}
 */
export function changeProfile(root, said) {
  const details = drafts.profile(said);
  const texts = textDrafts(said);
  const hasDetails = Object.values(details.body).some((v) => v !== undefined);
  const all = hasDetails || texts.length === 0 ? [details, ...texts] : texts;
  return write(root, all, async (batch) => {
    for (const draft of all) await batch.sign(draft);
    return batch.records[0].id;
  });
}
