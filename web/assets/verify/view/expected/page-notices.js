// SPDX-License-Identifier: Apache-2.0
//
// What desks say has become of a source's page (records.md, 6.5 and 9.8).
import { doiOf, placeFilter } from "../../../pages/address.js";
import { idOf } from "../../id.js";
import { KIND, RELATION } from "../../kinds.js";
import { named } from "../../payload.js";
import { captureOf } from "./evidence.js";
import { link, signed } from "./page.js";

/** @import { SignedRecord } from "../../record.js" */
/** @import { List, Page } from "./page.js" */

const PAGE_NOTICE = KIND["page-notice"];

/** @type {(page: Page, notice: SignedRecord) => boolean} */
const isCorrected = ({ rules }, notice) =>
  rules.naming(notice.id, PAGE_NOTICE).some((next) =>
    named(next, RELATION.editOf).includes(notice.id) &&
    rules.isSameTeam(next, notice));

/**
 * The notices in force that have a say on a source, whatever their page is.
 * @type {(page: Page, source: SignedRecord) => SignedRecord[]}
 */
const candidates = (page, source) =>
  [...page.rules.proof.records.values()].filter((each) =>
    each.kind === PAGE_NOTICE && page.speaks(each) &&
    (page.rules.isAccepted(each) || page.rules.isSameTeam(each, source)) &&
    !isCorrected(page, each));

/** @type {(page: Page, source: SignedRecord) => string[]} */
function addressesOf(page, source) {
  const body = page.rules.bodyOf(source) ?? {};
  return [body.url, captureOf(page, body).about.url].filter(Boolean);
}

/** @type {(page: Page, notice: SignedRecord, to: SignedRecord) => boolean} */
function surelyApplies(page, notice, to) {
  const { url = "", event } = page.rules.bodyOf(notice) ?? {};
  const doi = doiOf(url);
  const isAboutStudy = doi && ["retracted", "corrected"].includes(event);
  return addressesOf(page, to).some((own) => doiOf(own) === doi &&
    (isAboutStudy || (placeFilter(own)(url) && placeFilter(url)(own))));
}

/**
 * A room knows more forms of an address than the verifier. So it may show any
 * notice, but always with the address that the notice has.
 * @type {(page: Page, source: SignedRecord) => List}
 */
export function pageNotices(page, source) {
  const parts = candidates(page, source).map((notice) => {
    const { event, reason, url, newUrl, archive } =
      page.rules.bodyOf(notice) ?? {};
    /** @type {(label: string, to?: string) => string | undefined} */
    const address = (label, to) =>
      to && `${page.say(`page-notice.${label}`)} ${link(to, signed(to))}`;
    const items = [
      page.say(`page-notice.${event}`,
        { name: page.deskName(notice), date: page.day(notice.time) }),
      signed(reason),
      url !== addressesOf(page, source)[0] && address("about", url),
      address("new-url", newUrl),
      address("archive", archive),
    ];
    const isOptional = page.mayBeCut || !surelyApplies(page, notice, source);
    return { id: idOf(notice), isOptional, items };
  });
  return { parts };
}

/**
 * The notices of a verdict's own desk that a source's page was retracted.
 * @type {(page: Page, source: SignedRecord, verdict: SignedRecord) =>
 *   SignedRecord[]}
 */
export const retractionsOf = (page, source, verdict) =>
  candidates(page, source).filter((notice) =>
    page.rules.bodyOf(notice)?.event === "retracted" &&
    page.rules.isSameTeam(notice, verdict) &&
    surelyApplies(page, notice, source));
