// SPDX-License-Identifier: Apache-2.0
//
// The desk has rated another desk's claim, which is gone. A claim in the desk's
// own words takes its place, and the verdict's form then opens on that claim.
//
// Nothing is copied from the other desk's claim, not even its places.
import { isLive, ownReplacements } from "../core/wordings.js";
import { button, hotkey, link, primary } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { go } from "../page/stage.js";
import { language, t } from "../page/words.js";
import { checkSaid, claimFields } from "./form-values.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Desk, Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @import { Step } from "./next-step.js" */

/** @type {(desk: Desk, check: Check) => Promise<void>} */
async function askForWords(desk, { id, published }) {
  const lang = published[0].lang ?? language;
  let claim = "";
  /** @param {Json} values */
  async function send({ text, speaker, said }) {
    checkSaid({ said });
    claim = await desk.carryOn(id, { text, speaker, said, lang });
  }
  await ask("carry-on", { send, keep: `${id}/carry-on` }, claimFields());
  if (claim) go(`judge=${claim}`);
}

/**
 * How the claim's desk has removed it, if it has.
 * @param {Check} check
 */
function causeOf({ chain, isOurs }) {
  const { stands, erasure, retraction } = chain.claim.record.state;
  const isKeptBack = chain.is_hidden || chain.takedowns.length > 0;
  if (isOurs(chain.claim) || isKeptBack) return undefined;
  if (!stands || erasure?.by || chain.is_taken_down) return "words-removed";
  return retraction ? "withdrawn" : undefined;
}

/** @param {Json} verdict A copy would end a review, or show what is hidden. */
const mayRepeat = ({ record, joint_part }) =>
  !record.state.review && joint_part !== "withheld";

/** @param {Check} check The claim with which the desk has begun to carry on. */
const successorOf = ({ chain, isOurs }) =>
  ownReplacements(chain, isOurs)
    .filter(({ is_outward, other }) => !is_outward && !other.state.retraction)
    .map(({ other }) => other)
    .at(-1);

/** @type {(session: Session, check: Check) => Step | undefined} */
export function carryOnStep({ desk }, check) {
  const cause = causeOf(check);
  if (!cause) return undefined;
  const { id, chain, published } = check;
  const next = successorOf(check);
  if (next) {
    const state = t(published[0] ? "step.carrying-on" : "step.carried-on");
    const controls = link("carry-on.go", `#claim=${next.id}`, primary());
    return { state, controls };
  }
  if (published.length === 0 || !published.every(mayRepeat)) return undefined;
  const controls = [
    button("carry-on", () => askForWords(desk, check), primary()),
    isLive(chain.claim) && link("check.correct", `#judge=${id}`, hotkey("e")),
  ];
  return { state: t(`check-change.${cause}`), controls };
}
