// SPDX-License-Identifier: Apache-2.0
//
// The one page of a check. It begins with the desk's verdict, as a form while
// it is being written, and ends in a bar with the state and the next step.
import { isLive } from "../core/wordings.js";
import { folded, link, quietButton } from "../page/controls.js";
import { acts, byline, columns, h, list, said } from "../page/dom.js";
import { watch } from "../page/stage.js";
import { day, has, section, t } from "../page/words.js";
import {
  deskOf, excerpt, headline, ratersOf, stateBadge,
} from "../show/finding.js";
import { publicAddress } from "../show/share.js";
import { aside } from "../show/verdict.js";
import { leadingEntry, sentBack, undecided, waitsFor } from "./approve.js";
import { blackoutButton } from "./blackout.js";
import { loadCheck, mayReword, publicId, publicWording } from "./check.js";
import { deliverySection } from "./delivery.js";
import { sharedDraft, unsentDrafts } from "./draft.js";
import { editForm } from "./edit-form.js";
import {
  askedSection, onItSection, remarkButton, remarkList,
} from "./inside.js";
import { nextStep, stepBar } from "./next-step.js";
import { objectionsTo } from "./objections.js";
import { originsSection } from "./origins.js";
import { partsSection, splitButton, waitingVerdict } from "./parts.js";
import { pictureWarnings } from "./picture-warnings.js";
import { placesSection } from "./places.js";
import { closedReportsSection, reportRow } from "./reports.js";
import { ownSources, sourceForm } from "./sources.js";
import { takedownButton, takedownSection } from "./takedown.js";
import { earlierSection, othersSection, publishedSection } from "./verdicts.js";
import { waitingSection } from "./waiting.js";
import { mayWithdraw, removeButton, withdraw } from "./withdraw.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @typedef {Awaited<ReturnType<typeof watch<Check>>>} Live */
/** @typedef {{body: unknown, bar: unknown}} Parts */

/** @param {Check} check What a correction leaves to do elsewhere. */
function elsewhere({ published, theirs, ours }) {
  const desks = theirs
    .filter(({ rests_on }) => ours.some((v) => v.record.id === rests_on?.id))
    .map(({ record }) => t("elsewhere.desk", { desk: deskOf(record) }));
  const places = ["article", "markup", "posts", "card"];
  const rows = [...desks, ...places.map((place) => t(`elsewhere.${place}`))];
  return published[0]?.change && section("elsewhere", list("rows", rows));
}

/** @type {(session: Session, check: Check) => unknown} */
function material(session, check) {
  const rows = ownSources(session, check, false);
  if (check.sources.some((it) => it.newerCopy || it.page_notices?.length > 0)) {
    return section("check.sources", rows);
  }
  return rows && folded("check.sources", rows);
}

/** @type {(session: Session, check: Check, isWriting: boolean) => unknown} */
function origin(session, check, isWriting) {
  const { claim, challenges } = check.chain;
  const objections = objectionsTo(session, claim.record, challenges);
  return placesSection(session, check, isWriting, objections);
}

/** @type {(chain: Json, link: Json) => boolean} Of a part's earlier wording. */
const isOldPart = ({ parts, has_more_parts: hasMore }, link) =>
  link.relation === "part-of" && !link.is_outward && !hasMore &&
  parts.every((/** @type {Json} */ it) => it.claim.record.id !== link.other.id);

/** @type {(session: Session, check: Check) => unknown} */
function links(session, { chain }) {
  /** @param {Json} item */
  const row = ({ record, relation, is_outward, other, other_text }) => [
    byline(
      has(`linked.${relation}`) && t(`linked.${relation}`),
      relation === "part-of" &&
        t(is_outward ? "link.to.part-of" : "link.from.part-of"),
    ),
    h("a", { href: `#claim=${other.id}` }, said(excerpt(other_text))),
    mayWithdraw(session, record) &&
      acts(quietButton("linked.undo", () => withdraw(session, record))),
  ];
  const others = chain.links
    .filter(isLive)
    .filter((/** @type {Json} */ l) => !chain.wordings.includes(l.other.id))
    .filter((/** @type {Json} */ l) => !isOldPart(chain, l));
  return section("linked", list("rows", others.map(row)));
}

/** @type {(session: Session, check: Check) => unknown} */
function rail(session, check) {
  const { desk } = session;
  // A check with a draft wording is still published in an earlier one.
  const shown = publicWording(check) ?? check.chain.claim;
  return [
    deliverySection(check.chain),
    elsewhere(check),
    section("remarks", remarkList(check), acts(remarkButton(desk, check))),
    check.published.length === 0 && onItSection(session, check),
    closedReportsSection(check),
    originsSection(check),
    links(session, check),
    acts(
      splitButton(session, check),
      blackoutButton(session, check),
      takedownButton(session, check),
      removeButton(session, "check.drop", shown.record),
    ),
  ];
}

/** @type {(session: Session, check: Check) => unknown} */
function heading(session, check) {
  const { claim } = check.chain;
  const { state } = claim.record;
  const mark = check.chain.finding.state !== "none" &&
    stateBadge(check.chain, check.verdicts);
  const [rater] = ratersOf(check.chain, check.verdicts);
  const page = publicAddress(session.overview, "claim", publicId(check));
  const isInside = state.is_waiting && !check.chain.last_published;
  const { is_hidden: isHidden, is_taken_down: isDown } = check.chain;
  const isLate = check.chain.is_late;
  const facts = byline(
    claim.speaker && t("check.speaker", { name: claim.speaker }),
    claim.said && day(claim.said),
    ...(claim.topics ?? []).map(said),
    isInside
      ? t("check.inside")
      : rater?.record.state.is_waiting && t("check.draft-rating"),
    isHidden && h("mark", "", t("check.hidden")),
    isDown && h("mark", "", t("takedown.mark")),
    isLate && h("mark", "", t("check.late")),
    !isInside && !isHidden && !isDown && !isLate && link("check.page", page),
  );
  return [headline(t("check.title"), mark, claim), h("p", "said", facts)];
}

/**
 * What a member has to know before reading on.
 * @type {(session: Session, check: Check, isWriting: boolean) => unknown}
 */
function alerts(session, check, isWriting) {
  const entry = leadingEntry(check);
  const isBarTaken = isWriting || Boolean(entry) || !isLive(check.chain.claim);
  /** @type {Json[]} */
  const reports = check.chain.reports;
  const rows = reports.map((report) => reportRow(session, report));
  return [
    takedownSection(session, check, isBarTaken),
    entry && sentBack(entry) &&
      aside(waitsFor(entry), String(entry.sent_back.value.text)),
    section("check.reports", list("rows", rows)),
  ];
}

/** @type {(session: Session, live: Live) => Parts} */
const readingParts = (session, live) => ({
  body: live.part((check) => [
    waitingSection(session, check),
    publishedSection(session, check),
    material(session, check),
    askedSection(session.desk, check),
  ]),
  bar: live.part((check) => stepBar(nextStep(session, check))),
});

/** @type {(session: Session, live: Live) => Parts} */
function writingParts(session, live) {
  const source = sourceForm(session.desk, live);
  const sources = live.part((check) => ownSources(session, check, true));
  const { view, borrowed, step, addReason } = editForm(session, live, source);
  return {
    body: [
      view,
      section("judge.sources", borrowed, sources, source),
      live.part((check) => askedSection(session.desk, check, addReason)),
      live.part((check) => sentBack(leadingEntry(check)) &&
        [waitingSection(session, check), publishedSection(session, check)]),
    ],
    bar: live.part((check) => stepBar(step(check))),
  };
}

/**
 * The page opens on the form if writing is the member's next step.
 * @type {(session: Session, check: Check) => boolean}
 */
function isTimeToWrite({ overview }, check) {
  const entry = leadingEntry(check);
  if (entry && sentBack(entry)) return entry.key === overview.me.key;
  const isBegun = mayReword(check) || Boolean(sharedDraft(check)) ||
    unsentDrafts(check).length > 0;
  return (
    isBegun &&
    undecided(check).length === 0 &&
    check.ours.every(({ record }) => record.state.is_waiting) &&
    check.chain.check_state !== "in-parts" &&
    !check.chain.parts.some(waitingVerdict)
  );
}

/**
 * @param {Session} session
 * @param {string} id Of any wording of the claim.
 */
export async function claimScreen(
  session, id, wantsForm = false, leavesDrafts = false,
) {
  const live = await watch(() => loadCheck(session, id, leavesDrafts));
  const isWriting = isLive(live.data.chain.claim) &&
    (wantsForm || isTimeToWrite(session, live.data));
  const { body, bar } =
    isWriting ? writingParts(session, live) : readingParts(session, live);
  const rest = live.part((check) => [
    partsSection(check),
    earlierSection(session, check),
    othersSection(session, check),
    origin(session, check, isWriting),
  ]);
  return h(
    "div",
    "check-page",
    live.part((check) => heading(session, check)),
    columns(
      [
        live.part((check) => alerts(session, check, isWriting)),
        live.part(pictureWarnings(session, isWriting)),
        body,
        rest,
      ],
      live.part((check) => rail(session, check)),
    ),
    bar,
  );
}
