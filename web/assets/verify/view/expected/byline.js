// SPDX-License-Identifier: Apache-2.0
//
// A verdict's date, and who wrote and approved it, as web/pages/byline.c.
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { memberName, wordOf } from "../../rules/names.js";
import {
  isMinorEdit, originOf, publicTimeOf,
} from "../../rules/publication.js";
import { join, signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { Page } from "./page.js" */

/** @type {(page: Page, record: SignedRecord) => string} */
function signerOf({ rules }, record) {
  const author = rules.authorOf(record);
  return signed(author && memberName(rules, author));
}

/** @type {(page: Page, verdict: SignedRecord) => string | false} */
function approvals(page, verdict) {
  const all = page.rules.approvalsOf(verdict);
  const names = join(all.map((each) => signerOf(page, each)), ", ");
  return all.length > 0 && join([
    page.say("verdict.approved", { count: all.length }),
    names && `(${names})`,
  ]);
}

/** @type {(page: Page, origin: SignedRecord) => string | false} */
function drafter(page, origin) {
  const { rules, say } = page;
  const [draft] = page.held(named(origin, RELATION.editOf).slice(0, 1));
  const author = draft?.kind === KIND.verdict &&
    rules.stateOf(draft) === "stands" && rules.isSameTeam(draft, origin) &&
    named(origin, RELATION.supersedes).includes(draft.id) &&
    rules.authorOf(draft);

  if (!author || author.person === rules.authorOf(origin)?.person) return false;
  const name = signerOf(page, draft);
  const role = author.role === "archivist" ? "" : `.${author.role}`;

  return name
    ? say("verdict.drafted-name", { name })
    : say(`verdict.drafted${role}`);
}

/** @type {(page: Page, verdict: SignedRecord) => string} */
export function byline(page, verdict) {
  const { rules, say } = page;
  const credited = originOf(rules, verdict);
  const { rating, published } = rules.bodyOf(verdict) ?? {};
  const word = wordOf(rules, verdict)
    ?.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  const name = signerOf(page, credited);
  const role = rules.authorOf(credited)?.role;
  const day = page.day((isMinorEdit(rules, verdict) ? credited : verdict).time);
  return join([
    !!word && word !== rating &&
      say("verdict.means", { word: say(`rated.${rating}`) }),
    published ? page.date(published) : page.day(publicTimeOf(rules, verdict)),
    name
      ? say("verdict.by-name", { name })
      : say(role === "archivist" ? "verdict.by" : `verdict.by.${role}`),
    drafter(page, credited),
    approvals(page, credited),
    published && say("verdict.signed", { date: day }),
  ], " · ");
}
