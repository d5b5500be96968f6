// SPDX-License-Identifier: Apache-2.0
//
// The form in which a check is written and edited: its claim and its verdict.
import { RATINGS } from "../../verify/kinds.js";
import { isLive } from "../core/wordings.js";
import {
  button, choice, folded, input, languageField, link, newId, primary, select,
  submit,
} from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { form, valuesOf, warnOfLanguage, warnOnce } from "../page/form.js";
import { go, refresh } from "../page/stage.js";
import { problem, t, when } from "../page/words.js";
import { membersOf } from "../session.js";
import { authorOf, badge, deskOf, ownWord } from "../show/finding.js";
import { sourceList } from "../show/verdict.js";
import {
  askToApprove, leadingEntry, ruleButton, unpublishedEdit,
} from "./approve.js";
import { mayReword } from "./check.js";
import { decide } from "./decide.js";
import { Draft } from "./draft.js";
import { EditBase, newestValues, newestVerdict } from "./edit-base.js";
import { causeFields } from "./edit-cause.js";
import { citationFields } from "./edit-cites.js";
import {
  borrowedSources, citesOf, claimEditOf, editOf, hasReaders, isReworded,
} from "./edit-request.js";
import { claimFields } from "./form-values.js";
import {
  askToPublish, earlierHour, publishMinorEdit, showPage,
} from "./publish.js";
import { reasonsField } from "./reasons.js";
import { versionsButton } from "./versions.js";

/** @import { Edit } from "../core/editing.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Session } from "../session.js" */
/** @import { Check } from "./check.js" */
/** @import { Step } from "./next-step.js" */
/** @import { Act } from "./publish.js" */
/**
 * @typedef {{session: Session, live: {data: Check}, box: HTMLFormElement,
 *   base: EditBase, draft: Draft}} Editing
 */

/** @param {Check} check Another rating would be a correction without a note. */
function ratingsFor({ published, carried }) {
  if (published.length > 0 || carried.length === 0) return RATINGS;
  return RATINGS.filter((rating) => carried.some((v) => v.rating === rating));
}

/**
 * The present basis is among them even if its desk has withdrawn it, and so is
 * the original's new version, even if its claim is not joined.
 * @type {(check: Check) => [string, string][]}
 */
function basesFor(check) {
  /** @type {[string, string][]} */
  const bases = check.theirs
    .filter((verdict) => !check.isOurs(verdict))
    .map(({ record }) => [record.id, deskOf(record)]);
  const { rests_on: present, changed_original: next } =
    newestVerdict(check) ?? {};
  /** @type {[string, string][]} */
  const more =
    [[next?.id, t("judge.basis.new")], [present?.id, t("judge.basis.old")]];

  return [...bases,
    ...more.filter(([id]) => id && bases.every(([other]) => other !== id))];
}

/** @param {Check} check A new check opens on its rating. */
function claimPart(check) {
  const part = folded("judge.claim", claimFields({ rows: 2 }));
  part.className = "claim-fields";
  part.toggleAttribute("open", hasReaders(check) || check.drafts.length > 0);
  return mayReword(check) && part;
}

/** @type {(team: Json, live: {data: Check}) => unknown[]} */
function fields(team, live) {
  const { drafts, published, carried } = live.data;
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
  const bases = basesFor(live.data);
  return [
    carried.length > 0 && h("p", "notice", t("carry-on.read")),
    claimPart(live.data),
    ratings,
    input("headline", "judge.headline"),
    reasonsField(live),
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
 * The form has all drafts, so sending it names those of a discarded edit, too.
 * @param {Check} check
 */
function warnOfDiscarded({ ours, published, sources, chain }) {
  const [last] = [...ours].sort((a, b) => b.record.lsn - a.record.lsn);
  const isDiscarded =
    published.length > 0 && last.record.state.is_waiting && !isLive(last);

  if (isDiscarded && [chain.claim, ...sources].some(({ record }) =>
    record.state.is_waiting && record.lsn < last.record.lsn)) {
    warnOnce("discarded-draft", "", last.record.id);
  }
}

/**
 * Gives false if the member cancels, as does the next one.
 * @type {(editing: Editing, edit: Edit) => Promise<boolean>}
 */
async function publish(editing, edit) {
  const check = editing.live.data;
  const earlier = earlierHour(leadingEntry(check));
  /** @type {Act} */
  const act = (acts, at) => acts.edit({ ...edit, at, publish: !at });
  const isMinor = sendingKey(editing) === "judge.cause.minor.do" && !earlier;
  const session = await decide(editing.session, act);

  return session && (isMinor
    ? publishMinorEdit(session, act, check)
    : askToPublish(session, act, check, earlier));
}

/** @type {(editing: Editing, edit: Edit) => Promise<boolean>} */
async function save(editing, edit) {
  const session = await decide(editing.session, (acts) => acts.edit(edit));

  return session && Boolean(await session.desk.edit(edit));
}

/** @type {(editing: Editing, values: Json) => Promise<void>} */
async function preview({ session, live, base }, values) {
  if (!values.rating || !values.rationale) throw problem("no-verdict");
  const edit = editOf(live.data, base, values);
  const isOut = session.overview.me.signoffs === 0;
  /** @type {Act} */
  const act = (acts) => acts.edit({ ...edit, publish: isOut });
  const decided = await decide(session, act);

  if (decided) await showPage(decided, act, live.data);
}

/**
 * The colleague's verdict that the member could approve as it is.
 * @param {Check} check
 */
function approvable(check) {
  const entry = leadingEntry(check);
  return entry?.may_approve && !entry.is_stranded ? entry : undefined;
}

/** @type {(editing: Editing, values: Json) => boolean} */
const isUnchanged = ({ live: { data: check }, base }, values) =>
  Object.entries(base.values).every(([name, was]) => values[name] === was) &&
  citesOf(check, base, values)
    .every((id) => check.drafts[0].cites.includes(id));

/** @type {(editing: Editing, values: Json) => Promise<boolean>} */
async function sendVerdict(editing, values) {
  const { session, live: { data: check }, base } = editing;
  const edit = editOf(check, base, values);
  const entry = approvable(check);

  warnOfLanguage(values.rationale, values.lang);
  warnOfDiscarded(check);
  // Without a change, the editor approves it and its author stays the same.
  if (entry && isUnchanged(editing, values)) {
    return askToApprove(session, entry);
  }
  return (session.overview.me.signoffs === 0 ? publish : save)(editing, edit);
}

/**
 * Saves a claim that has no verdict yet. A verdict that was begun stays.
 * @type {(editing: Editing, values: Json) => Promise<void>}
 */
async function saveClaim(editing, values) {
  const { live: { data: check }, base } = editing;
  const edit = claimEditOf(check, base, values);
  const sign = publishesClaim(editing) ? publish : save;
  const signed = await sign(editing, edit);

  await refresh();
  if (signed && hasReaders(check)) go(`claim=${check.id}`);
}

/** @param {Json} overview */
const lacksApprovers = ({ me, team }) =>
  membersOf(team)
    .filter(({ isActive, role }) => isActive && role === "editor")
    .filter(({ key }) => key !== me.key).length < me.signoffs;

/** @type {(overview: Json, check: Check) => string} */
function stateOf(overview, check) {
  const { key, signoffs } = overview.me;
  const draft = check.drafts[0]?.record;
  const scheduled = check.waiting.find((it) => it.waits_for === "hour");
  if (scheduled) {
    return t("step.edits-scheduled", { time: when(scheduled.publish_at) });
  }
  if (lacksApprovers(overview)) return t("step.no-approver");
  if (draft && draft.key !== key) {
    const words = { name: authorOf(draft) };
    return t(signoffs > 0 ? "step.taking-over" : "step.editing", words);
  }
  return t(check.published[0] ? "step.changing" : "step.draft");
}

/**
 * No dialog follows a minor edit, so its button has no dots.
 * @type {(editing: Editing) => string}
 */
function sendingKey({ session, live: { data: check }, box }) {
  if (session.overview.me.signoffs > 0) return "judge.send";
  if (approvable(check)) return "approve.last";
  return check.published.length > 0 && box.cause.value === "minor"
    ? "judge.cause.minor.do"
    : "publish.open";
}

/** @type {(editing: Editing, submits: HTMLElement[]) => Step} */
function writingStep(editing, submits) {
  const { session, live: { data: check }, box } = editing;
  const { overview } = session;
  const isSent = check.drafts.length + check.published.length > 0;
  const back = isSent && !leadingEntry(check)?.sent_back;
  const controls = [
    submits,
    button("judge.preview", () => preview(editing, valuesOf(box))),
    lacksApprovers(overview) && ruleButton(session),
    link("judge.later", back ? `#claim=${check.id}` : "#today", {
      class: "quiet",
    }),
  ];
  return { state: stateOf(overview, check), controls };
}

/**
 * Whether the form began from the verdict that a schedule has.
 * @type {(began: Check, entry: Json) => boolean}
 */
const editsScheduled = ({ waiting }, { id, kind, schedule }) =>
  kind === "verdict" &&
  waiting.some((it) => it.id === id && it.schedule === schedule);

/**
 * Whether somebody has scheduled or withdrawn the check meanwhile. While a
 * stopped schedule waits to be cancelled, its author can write on.
 * @type {(editing: Editing) => boolean}
 */
const isOvertaken = ({ session, live: { data: now }, base }) =>
  Boolean(newestVerdict(base.check) && !newestVerdict(now)) ||
  now.waiting.some((it) => it.waits_for === "hour"
    ? !editsScheduled(base.check, it)
    : it.schedule && session.overview.me.may_publish && !it.is_restored) ||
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

/** @type {(editing: Editing, values: Json) => Promise<void>} */
async function send(editing, values) {
  if (isOvertaken(editing)) throw problem("newer-verdict");
  if (values.only === "claim") return saveClaim(editing, values);
  if (!await sendVerdict(editing, values)) return;
  editing.draft.finish();
  go(`claim=${editing.live.data.id}`);
}

/**
 * A claim that readers have is published, and not only saved.
 * @type {(editing: Editing) => boolean}
 */
const publishesClaim = ({ session, live }) =>
  hasReaders(live.data) && session.overview.me.may_publish;

/** @param {Editing} editing The buttons follow what is typed. */
function submitButtons(editing) {
  const { live, base, box } = editing;
  const { id } = box;
  const sending = submit(sendingKey(editing), { ...primary(), form: id });
  const claimKey = `judge.claim.${publishesClaim(editing) ? "do" : "save"}`;
  const saving = submit(claimKey, {
    form: id, name: "only", value: "claim", formnovalidate: true,
  });

  return {
    view: [sending, saving],
    draw() {
      sending.textContent = t(sendingKey(editing));
      saving.hidden = Boolean(newestVerdict(live.data)) ||
        !isReworded(live.data, base, valuesOf(box));
    },
  };
}

/** @param {Editing} editing Takes in what colleagues have sent. */
function catchUp(editing) {
  const { session, live, base, draft } = editing;
  const hasMoved =
    !isOvertaken(editing) && base.moveTo(live.data, session.overview.me.key);

  if (!hasMoved) return;
  const hasDropped = editing.box.dropped.value !== base.values.dropped;

  draft.rebase([
    ...base.changed(), ...base.conflicts(), ...hasDropped ? ["dropped"] : [],
  ]);
}

/**
 * @param {Session["desk"]} desk
 * @param {{data: Check}} live
 * @param {HTMLFormElement} box
 */
function openDraft(desk, live, box) {
  // An editor starts from what was sent, not from what its author typed since.
  const sent = approvable(live.data);
  const skipsShared = Boolean(sent && !unpublishedEdit(live.data, sent));

  return new Draft(desk, live, box, skipsShared);
}

/**
 * @param {Session} session
 * @param {{data: Check, part: (draw: () => unknown) => unknown}} live
 * @param {HTMLFormElement} source The form for a new source.
 */
export function editForm(session, live, source) {
  const { desk, overview: { team } } = session;
  /** @param {Json} values */
  async function submitted(values) {
    if (source.url.value || source.file.value) throw problem("source-left");
    await send(editing, values);
  }
  const cause = causeFields(team);
  const cites = citationFields();
  const plan = { send: submitted, values: newestValues(live.data) };
  const box = Object.assign(
    form(plan, fields(team, live), cites.view, cause.view), { id: newId() });
  const base = new EditBase(box, live.data);
  const draft = openDraft(desk, live, box);
  const editing = { session, live, box, base, draft };
  const submits = submitButtons(editing);
  function draw() {
    cites.draw(live.data, base, valuesOf(box));
    cause.draw(live.data, base, valuesOf(box));
    submits.draw();
  }
  box.addEventListener("input", draw);
  const news = live.part(() => {
    catchUp(editing);
    draw();
    return draft.notice(session.overview.me.key);
  });
  const saved = acts(draft.status, versionsButton(draft));
  return {
    view: h("div", "writing", news, base.view, box, saved),
    borrowed: borrowedView(live, box),
    /** @param {Check} check */
    step: (check) => (isOvertaken(editing)
      ? overtakenStep(check)
      : writingStep(editing, submits.view)),
    /** @param {string} sentence */
    addReason(sentence) {
      box.rationale.value = `${box.rationale.value}\n\n${sentence}`.trim();
      box.rationale.dispatchEvent(new Event("input", { bubbles: true }));
      box.rationale.focus();
    },
  };
}
