// SPDX-License-Identifier: Apache-2.0
//
// Asks what an edit or a publication leaves to the member, such as whether the
// headline outlasts its rating, or whether blacked-out words go out.
import { ask } from "../page/dialog.js";
import { preview } from "../show/effect.js";

/** @import { Answer } from "../core/rehearsal.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Act } from "./publish.js" */

/** @type {(session: Session, answers: Answer[]) => Session} */
const answering = ({ desk, overview }, answers) => ({
  overview,
  desk: {
    ...desk,
    ...desk.answering(answers),
    effect: (act, options) => desk.effect(act, { answers, ...options }),
  },
});

/**
 * Gives a session whose trials and writes have the answers, unless the member
 * cancels.
 * @type {(session: Session, act: Act) => Promise<Session | false>}
 */
export async function decide(session, act) {
  const { view, trialOf } = await preview({
    howOf: () => null,
    draw: () => null,
    tryOut: (_, answers) => session.desk.effect(act, { answers }),
  }, {});
  let decided = session;
  /** @param {Json} values */
  async function send(values) {
    decided = answering(session, (await trialOf(values)).answers ?? []);
  }
  const hasChoices = Boolean(view.querySelector("fieldset"));

  return (!hasChoices || await ask("decide", { send }, view)) && decided;
}
