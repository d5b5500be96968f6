// SPDX-License-Identifier: Apache-2.0
//
// The form in which a verdict is written, edited or corrected.
import { RATINGS } from "../../verify/kinds.js";
import {
  REQUIRED, button, choice, folded, input, languageField, link, newId, primary,
  select, submit, textarea, worded,
} from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { form, valuesOf, warnOfLanguage, warnOnce } from "../page/form.js";
import { go } from "../page/stage.js";
import { language, problem, t } from "../page/words.js";
import { membersOf } from "../session.js";
import { authorOf, badge, deskOf, ownWord } from "../show/finding.js";
import { sourceList } from "../show/verdict.js";
import {
  askToApprove, leadingEntry, ruleButton, unpublishedEdit,
} from "./approve.js";
import { citedBy, isLive } from "./check.js";
import { Draft, baseOf } from "./draft.js";
import { askToPublish, showPage } from "./publish.js";
import { reasonsField, roomFor } from "./reasons.js";
import { keptOf } from "./same-verdict.js";
import { formValues, versionsButton } from "./versions.js";

/** @typedef {import("../core/drafts.js").Verdict} Verdict */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */
/** @typedef {import("./next-step.js").Step} Step */

/** @param {Json[]} items */
const idsOf = (items) => items.map(({ record }) => record.id);

/** @param {Check} check The form starts from the desk's last version. */
function lastValues({ drafts, published, carried, chain }) {
  const last = drafts[0] ?? published[0] ?? carried[0] ?? {};
  return {
    ...formValues(last),
    lang: last.lang ?? chain.claim.lang ?? language,
    cause: drafts[0]?.change_cause,
    what: drafts[0]?.change,
  };
}

/** @param {Check} check Another rating would be a correction without a note. */
function ratingsFor({ published, carried }) {
  if (published.length > 0 || carried.length === 0) return RATINGS;
  return RATINGS.filter((rating) => carried.some((v) => v.rating === rating));
}

/** @type {(team: Json, live: {data: Check}) => unknown[]} */
function fields(team, live) {
  const { drafts, published, carried, theirs, isOurs } = live.data;
  const earlier = [...drafts, ...published, ...carried];
  /** @type {[string, unknown][]} */
  const words = ratingsFor(live.data).map((rating) => {
    const kept = earlier.find((v) => v.rating === rating);
    const own = kept?.word ?? ownWord(team, rating);
    const standard = own && h("small", "", t(`rating.${rating}`));
    return [rating, [badge(rating, own), " ", standard]];
  });
  const ratings = choice("rating", "judge.rating", words, "ratings");
  ratings.querySelectorAll("input").forEach((radio, index) => {
    radio.ariaKeyShortcuts = `${index + 1}`;
  });
  /** @type {[string, string][]} */
  const bases = theirs
    .filter((verdict) => !isOurs(verdict))
    .map(({ record }) => [record.id, deskOf(record)]);
  const causes = worded("judge.cause", ["error", "new-facts"]);
  return [
    carried.length > 0 && h("p", "notice", t("carry-on.read")),
    ratings,
    input("headline", "judge.headline"),
    reasonsField(live),
    published.length > 0 && [
      choice("cause", "judge.cause", causes),
      textarea("what", "judge.what", { ...REQUIRED, rows: 2 }),
    ],
    bases.length > 0 &&
      select("basis", "judge.basis", [["", t("judge.own")], ...bases]),
    folded(
      "judge.more",
      input("url", "judge.url", { type: "url" }),
      languageField(),
    ),
  ];
}

/**
 * A verdict that rests on another desk's cites that desk's sources, too.
 * @type {(check: Check, basis?: string) => Json[]}
 */
const borrowedSources = (check, basis) =>
  check.theirs
    .filter(({ record }) => record.id === basis)
    .flatMap((verdict) => citedBy(check, verdict))
    .filter((source) => !check.isOurs(source));

/** @type {(check: Check, values: Json) => Verdict} */
function verdictOf(check, { rating, rationale, lang, url, ...values }) {
  const { headline, basis, cause, what } = values;
  if (roomFor(rationale) < 0) throw problem("reasons-too-long", "rationale");
  const old = check.carried.find((verdict) => verdict.rating === rating);
  return {
    ...(old && keptOf(old)),
    ...{ claim: check.id, rating, headline, rationale, lang, url },
    format: "commonmark",
    cites: idsOf([...check.sources, ...borrowedSources(check, basis)]),
    supersedes: idsOf([...check.drafts, ...check.published, ...check.carried]),
    restsOn: basis || undefined,
    change: cause && what ? { cause, what } : null,
  };
}

/** @type {(check: Check, values: Json) => void} */
function warnOfLeftovers({ published: [last] }, values) {
  const { headline, rating, rationale, lang } = values;
  if (headline && last?.headline === headline && last.rating !== rating) {
    warnOnce("old-headline", "headline", headline);
  }
  warnOfLanguage(rationale, lang);
}

/**
 * Gives whether the verdict was written.
 * @param {Session} session
 * @param {Check} check
 * @param {Json} values
 * @param {Draft} draft
 */
async function write(session, check, values, draft) {
  const { desk, overview } = session;
  const verdict = verdictOf(check, values);
  if (overview.me.signoffs > 0) return Boolean(await desk.verdict(verdict));
  return askToPublish(session, async (acts, at) => {
    // A planned verdict is stored only at its hour. The draft keeps its text.
    if (at) await draft.send(at);
    await acts.verdict({ ...verdict, at, publish: !at });
  });
}

/** @type {(session: Session, check: Check, values: Json) => Promise<void>} */
function preview({ desk, overview }, check, values) {
  if (!values.rating || !values.rationale) throw problem("no-verdict");
  const publish = overview.me.signoffs === 0;
  const verdict = { ...verdictOf(check, values), publish };
  return showPage(desk, (acts) => acts.verdict(verdict));
}

/**
 * The colleague's verdict that the member could approve as it is.
 * @param {Check} check
 */
function approvable(check) {
  const entry = leadingEntry(check);
  return entry?.may_approve && !entry.is_stranded ? entry : undefined;
}

/** @type {(check: Check, values: Json, first: Json) => boolean} */
const isUnchanged = ({ sources, drafts }, values, first) =>
  Object.keys(first).every((name) => values[name] === first[name]) &&
  sources.every(({ record }) => drafts[0].cites.includes(record.id));

/** @param {Json} overview */
const lacksApprovers = ({ me, team }) =>
  membersOf(team)
    .filter(({ isActive, role }) => isActive && role === "editor")
    .filter(({ key }) => key !== me.key).length < me.signoffs;

/** @type {(overview: Json, check: Check) => string} */
function stateOf(overview, check) {
  const { key, signoffs } = overview.me;
  const draft = check.drafts[0]?.record;
  if (lacksApprovers(overview)) return t("step.no-approver");
  if (draft && draft.key !== key) {
    const words = { name: authorOf(draft) };
    return t(signoffs > 0 ? "step.taking-over" : "step.editing", words);
  }
  return t(check.published[0] ? "step.correcting" : "step.draft");
}

/** @type {(session: Session, check: Check, box: HTMLFormElement) => Step} */
function writingStep(session, check, box) {
  const { overview } = session;
  const needsApproval = overview.me.signoffs > 0;
  const last = approvable(check) ? "approve.last" : "publish.open";
  const isSent = check.drafts.length + check.published.length > 0;
  const back = isSent && !leadingEntry(check)?.sent_back;
  const controls = [
    submit(needsApproval ? "judge.send" : last, { ...primary(), form: box.id }),
    button("judge.preview", () => preview(session, check, valuesOf(box))),
    lacksApprovers(overview) && ruleButton(session),
    link("judge.later", back ? `#claim=${check.id}` : "#today", {
      class: "quiet",
    }),
  ];
  return { state: stateOf(overview, check), controls };
}

/**
 * Whether somebody has sent, scheduled or removed the check meanwhile.
 * While a stopped schedule waits to be cancelled, its author can write on.
 * @type {(session: Session, now: Check, opened: Check) => boolean}
 */
const isOvertaken = ({ overview: { me } }, now, opened) =>
  baseOf(now) !== baseOf(opened) ||
  now.published.length !== opened.published.length ||
  now.waiting.some((it) => it.waits_for === "hour") ||
  (me.may_publish && now.waiting.some(({ schedule }) => schedule)) ||
  !isLive(now.chain.claim);

/** @type {(check: Check) => Step} */
const overtakenStep = ({ id }) => ({
  state: t("step.overtaken"),
  controls: button("step.reopen", () => go(`claim=${id}`), primary()),
});

/** @type {(live: {data: Check}, box: HTMLFormElement) => HTMLElement} */
function borrowedView(live, box) {
  const view = h("div");
  function draw() {
    const rows = sourceList(borrowedSources(live.data, box.basis?.value));
    fill(view, rows && [h("p", "small", t("judge.borrowed")), rows]);
  }
  box.basis?.addEventListener("input", draw);
  box.basis?.addEventListener("filled", draw);
  draw();
  return view;
}

/**
 * @param {Session} session
 * @param {{data: Check, part: (draw: () => unknown) => unknown}} live
 * @param {HTMLFormElement} source The form for a new source.
 */
export function verdictForm(session, live, source) {
  const opened = live.data;
  /** @param {Json} values */
  async function send(values) {
    const now = live.data;
    if (source.url.value || source.file.value) throw problem("source-left");
    if (isOvertaken(session, now, opened)) throw problem("newer-verdict");
    warnOfLeftovers(now, values);
    // Without a change, the editor approves it and its author stays the same.
    const entry = approvable(now);
    const isWritten = entry && isUnchanged(now, values, first)
      ? await askToApprove(session, entry)
      : await write(session, now, values, draft);
    if (!isWritten) return;
    draft.finish();
    go(`claim=${now.id}`);
  }
  const plan = { send, values: lastValues(opened) };
  const box = form(plan, fields(session.overview.team, live));
  box.id = newId();
  const first = valuesOf(box);
  // An editor starts from what was sent, not from what its author typed since.
  const sent = approvable(opened);
  const skipsShared = Boolean(sent && !unpublishedEdit(opened, sent));
  const draft = new Draft(session.desk, live, box, skipsShared);
  const saved = acts(draft.status, versionsButton(draft));
  return {
    view: h("div", "writing", live.part(() => draft.notice()), box, saved),
    borrowed: borrowedView(live, box),
    /** @param {Check} check */
    step: (check) => (isOvertaken(session, check, opened)
      ? overtakenStep(check)
      : writingStep(session, check, box)),
    /** @param {string} sentence */
    addReason(sentence) {
      box.rationale.value = `${box.rationale.value}\n\n${sentence}`.trim();
      box.rationale.dispatchEvent(new Event("input", { bubbles: true }));
      box.rationale.focus();
    },
  };
}
