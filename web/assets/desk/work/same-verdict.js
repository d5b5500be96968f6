// SPDX-License-Identifier: Apache-2.0
//
// Signs a published verdict again, for the claim's corrected text.
import { button, primary } from "../page/controls.js";
import { refresh } from "../page/stage.js";
import { problem } from "../page/words.js";
import { citedBy } from "./check.js";
import { askToPublish } from "./publish.js";

/** @typedef {import("../core/drafts.js").Verdict} Verdict */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json} old What a copy of a verdict keeps, though no form has it. */
export const keptOf = (old) => ({
  label: old.label,
  published: old.published ?? old.public_since?.slice(0, "YYYY-MM-DD".length),
});

/** @type {(check: Check, old: Json) => Verdict} */
const copyOf = (check, old) => ({
  claim: check.id,
  rating: old.rating,
  ...keptOf(old),
  headline: old.headline,
  rationale: old.rationale,
  format: old.rationale_format,
  lang: old.lang,
  url: old.review_url,
  cites: citedBy(check, old).map(({ record }) => record.id),
  restsOn: old.rests_on?.id,
  supersedes: [old.record.id],
});

/** @type {(chain: Json, old: Json) => boolean} */
const mayKeep = ({ keepable = [] }, { record }) =>
  keepable.some((/** @type {Json} */ { id }) => id === record.id);

/** @type {(session: Session, check: Check, old: Json) => unknown} */
export function sameVerdictButton(session, check, old) {
  const { desk, overview } = session;
  async function sign() {
    if (!mayKeep(await desk.chain(check.id), old)) throw problem("not-kept");
    const verdict = copyOf(check, old);
    if (overview.me.signoffs > 0) return desk.verdict(verdict).then(refresh);
    return askToPublish(session, (acts, at) =>
      acts.verdict({ ...verdict, at, publish: !at }));
  }
  return (
    mayKeep(check.chain, old) &&
    check.drafts.length === 0 &&
    button("check.same", sign, primary())
  );
}
