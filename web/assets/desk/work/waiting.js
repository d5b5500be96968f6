// SPDX-License-Identifier: Apache-2.0
//
// Shows the parts of a check that are not published yet, and what they change.
import { isLive } from "../core/wordings.js";
import { quietButton } from "../page/controls.js";
import { acts, h, prose } from "../page/dom.js";
import { has, section, t, when } from "../page/words.js";
import { kindWord } from "../show/effect.js";
import { authorOf, spoken } from "../show/finding.js";
import { savedButton, shownPicture } from "../show/saved.js";
import {
  aside, placeLink, sourceList, verdictView,
} from "../show/verdict.js";
import {
  hasScheduledEdit, leadingEntry, undecided, waitingStep,
} from "./approve.js";
import { bothVersions } from "./both-versions.js";
import { citedBy, replacedBy, wordingOf } from "./check.js";
import { begunSources, sharedDraft } from "./draft.js";
import { callsItselfMinor } from "./form-values.js";
import { isDiscarded, isNewSource, sourcesWith } from "./new-sources.js";
import { credits } from "./verdicts.js";
import { mayWithdraw, withdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */

/** @type {(check: Check, verdict: Json) => Json | undefined} */
const lastVersion = (check, verdict) =>
  replacedBy(check, verdict)
    .filter(({ rationale }) => rationale)
    .sort((a, b) => b.record.lsn - a.record.lsn)[0];

/** @type {(check: Check, verdict: Json) => unknown} */
const alsoGoesOut = ({ chain }, { endorsements }) =>
  [...endorsements, ...chain.links]
    .filter((item) => isLive(item) && item.record.state.is_waiting)
    .filter(({ relation }) => relation !== "replaces")
    .filter((it) => it.relation !== "part-of" || !it.other.state?.is_waiting)
    .map(({ record, note, other_text }) => {
      const title = `${kindWord(record.kind)} · ${authorOf(record)}`;
      return aside(title, other_text, prose(note));
    });

/** @param {Check} check What a draft wording says about the published one. */
const rewordingNotes = ({ chain }) =>
  chain.rewordings
    .filter((/** @type {Json} */ it) => it.state.is_waiting && it.body.note)
    .map((/** @type {Json} */ it) => aside(t("changed.error"), it.body.note));

/** @type {(check: Check, entry: Json) => unknown} */
function linkedClaim({ chain }, { id }) {
  const it = chain.links.find((/** @type {Json} */ l) => l.record.id === id);
  const key = `linked.${it?.relation}`;
  const other = it?.relation === "same-as" && chain.joined.find(
    (/** @type {Json} */ { claim }) => claim.record.id === it.other.id);
  return it && [
    aside(has(key) ? t(key) : it.relation, it.other_text),
    other && spoken({ body: other.claim }),
  ];
}

/** @type {(desk: Session["desk"], sources: Json[]) => unknown} */
const withCopies = (desk, sources) =>
  sourceList(sources, ({ place }) =>
    [shownPicture(desk, place), acts(savedButton(desk, place))]);

/** @type {(desk: Session["desk"], claim: Json) => unknown} */
function claimPictures(desk, { places }) {
  return Array.from(places ?? [], (place) => {
    const picture = shownPicture(desk, place);
    return picture &&
      h("figure", "", picture, h("figcaption", "small", placeLink(place)));
  });
}

/** @type {(session: Session, check: Check, verdict: Json) => unknown} */
export function waitingVerdictView({ desk }, check, verdict) {
  const isMinor = callsItselfMinor(verdict);
  // Whoever approves a minor edit has to see all that readers are not told.
  const before = (isMinor && check.published[0]) || lastVersion(check, verdict);
  const borrowed = citedBy(check, verdict).filter((s) => !check.isOurs(s));
  const claim = wordingOf(check, verdict) ?? check.chain.claim;
  return verdictView(
    verdict,
    [...credits(check, verdict), when(verdict.record.time)],
    claimPictures(desk, claim),
    withCopies(desk, [...sourcesWith(check, verdict), ...borrowed]),
    check.carried.length > 0 && h("p", "notice", t("carry-on.waiting")),
    alsoGoesOut(check, verdict),
    isMinor && h("p", "notice", t("judge.cause.minor.waits")),
    bothVersions(check, before, claim, verdict),
    claim === check.chain.claim && rewordingNotes(check),
  );
}

/** @type {(session: Session, check: Check, entry: Json) => unknown} */
function content(session, check, entry) {
  const verdict = check.drafts.find(({ record }) => record.id === entry.id);
  /** @param {Json[]} sources */
  const shown = (sources) => withCopies(session.desk, sources);
  if (verdict) return waitingVerdictView(session, check, verdict);
  const plan = sharedDraft(check)?.value;
  if (plan?.at === Date.parse(entry.publish_at) / 1000) {
    return verdictView(plan.values, [], shown(check.sources));
  }
  if (entry.is_rewording) {
    const sources = sourcesWith(check, check.chain.claim)
      .filter((s) => s.record.state.is_waiting);
    return [
      h("h3", "", t("reword.new")),
      bothVersions(check, undefined, check.chain.claim),
      rewordingNotes(check),
      claimPictures(session.desk, check.chain.claim),
      shown(sources),
    ];
  }
  if (entry.kind === "claim" && check.chain.check_state === "in-parts") {
    const links = alsoGoesOut(check, { endorsements: [] });
    return [
      h("p", "", t("claim.in-parts")),
      claimPictures(session.desk, check.chain.claim),
      shown(sourcesWith(check, check.chain.claim)),
      links,
    ];
  }
  if (entry.schedule && ["claim", "schedule"].includes(entry.kind)) {
    return shown(check.sources);
  }
  const traced = check.allSources.filter(({ traces = [] }) =>
    traces.some((/** @type {Json} */ { record }) => record.id === entry.id));
  if (traced.length > 0) return [h("h3", "", t("trace")), shown(traced)];
  return [
    h("h3", "", kindWord(entry.kind)),
    linkedClaim(check, entry),
    shown(check.sources.filter(({ record }) => record.id === entry.id)) ||
      prose(entry.body?.reason ?? entry.body?.note),
  ];
}

/**
 * The new sources that go when an edit is discarded. The node adds its other
 * parts.
 * @type {(check: Check, entry: Json) => Json[] | undefined}
 */
function sourcesOfEdit(check, entry) {
  const isRated = check.published.length > 0;

  if (entry.is_rewording) return isRated ? begunSources(check) : [];
  if (entry.kind !== "verdict" || !isRated) return undefined;
  return check.sources
    .filter((it) => isNewSource(it, check.allSources))
    .filter((it) => isDiscarded(it, check.ours, entry.id));
}

/** @type {(session: Session, check: Check) => unknown} */
export function waitingSection(session, check) {
  /** @param {Json} entry */
  function discard(entry) {
    const along = sourcesOfEdit(check, entry)
      ?.filter(({ record }) => mayWithdraw(session, record))
      .map(({ record }) => record.id);
    return withdraw(session, entry, along ? { along } : {});
  }
  /** @param {Json} entry The bar has the step of the leading one. */
  function row(entry) {
    const step =
      entry !== leadingEntry(check) && waitingStep(session, check, entry);
    return [
      content(session, check, entry),
      step && h("p", "notice", step.state),
      acts(
        step && step.controls,
        !entry.schedule && mayWithdraw(session, entry) &&
          quietButton("draft.remove", () => discard(entry)),
      ),
    ];
  }
  const entries = undecided(check)
    .filter((it) => !hasScheduledEdit(check, it))
    .filter((it) => it !== leadingEntry(check) || content(session, check, it));
  return section("check.waiting", entries.map(row));
}
