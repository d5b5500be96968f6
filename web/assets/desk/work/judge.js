// SPDX-License-Identifier: Apache-2.0
//
// The screen on which a verdict is written, revised or corrected.
import { RATINGS } from "../../verify/kinds.js";
import {
  REQUIRED, button, choice, folded, input, languageField, link, select, submit,
  textarea, worded,
} from "../page/controls.js";
import { acts, columns, h } from "../page/dom.js";
import { form, valuesOf, warnOfLanguage, warnOnce } from "../page/form.js";
import { go, watch } from "../page/stage.js";
import { language, problem, section, t } from "../page/words.js";
import { badge, deskOf, headline, ownWord } from "../show/finding.js";
import { guide } from "../show/guide.js";
import { blackoutButton } from "./blackout.js";
import { loadCheck } from "./check.js";
import { Draft, baseOf } from "./draft.js";
import { rewordButton } from "./edit.js";
import { askedSection, remarkList } from "./inside.js";
import { placesSection } from "./places.js";
import { askToPublish, showPage } from "./publish.js";
import { reasonsField, roomFor } from "./reasons.js";
import { ownSources, sourceForm } from "./sources.js";
import { formValues, versionsButton } from "./versions.js";

/** @typedef {import("../core/drafts.js").Verdict} Verdict */
/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./check.js").Check} Check */

/** @param {Json[]} items */
const idsOf = (items) => items.map(({ record }) => record.id);

/** @param {Check} check The form starts from the desk's last version. */
function lastValues({ drafts, published, chain }) {
  const last = drafts[0] ?? published[0] ?? {};
  return {
    ...formValues(last),
    lang: last.lang ?? chain.claim.lang ?? language,
    cause: drafts[0]?.change_cause,
    what: drafts[0]?.change,
  };
}

/** @type {(team: Json, live: {data: Check}) => unknown[]} */
function fields(team, live) {
  const { drafts, published, theirs, isOurs } = live.data;
  /** @type {[string, unknown][]} */
  const words = RATINGS.map((rating) => {
    const kept = [...drafts, ...published].find((v) => v.rating === rating);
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
    published.length > 0 && [
      choice("cause", "judge.cause", causes),
      textarea("what", "judge.what", { ...REQUIRED, rows: 2 }),
    ],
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

/** @type {(check: Check, values: Json) => Verdict} */
function verdictOf(check, { rating, rationale, lang, url, ...values }) {
  const { headline, basis, cause, what } = values;
  if (roomFor(rationale) < 0) throw problem("reasons-too-long", "rationale");
  return {
    ...{ claim: check.id, rating, headline, rationale, lang, url },
    format: "commonmark",
    cites: idsOf(check.sources),
    supersedes: idsOf([...check.drafts, ...check.published]),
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
async function write({ desk, overview }, check, values, draft) {
  const verdict = verdictOf(check, values);
  if (overview.me.signoffs > 0) return Boolean(await desk.verdict(verdict));
  return askToPublish(desk, async (acts, at) => {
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
 * @param {Session} session
 * @param {{data: Check}} live
 * @param {HTMLFormElement} source The form for a new source.
 * @returns {[HTMLFormElement, Draft]}
 */
function verdictForm(session, live, source) {
  const { team, me } = session.overview;
  const opened = live.data;
  /** @param {Json} values */
  async function send(values) {
    const now = live.data;
    if (source.url.value || source.file.value) throw problem("source-left");
    if (baseOf(now) !== baseOf(opened) || (now.published[0] && !values.cause)) {
      throw problem("newer-verdict");
    }
    warnOfLeftovers(now, values);
    if (!(await write(session, now, values, draft))) return;
    draft.finish();
    go(`claim=${now.id}`);
  }
  const box = form(
    { send, values: lastValues(opened) },
    fields(team, live),
    acts(
      submit(me.signoffs > 0 ? "judge.send" : "publish.open"),
      link("judge.later", `#claim=${opened.id}`, { class: "quiet" }),
    ),
  );
  const draft = new Draft(session.desk, live, box);
  return [box, draft];
}

/** @type {(session: Session, id: string) => Promise<unknown>} */
export async function judgeScreen(session, id) {
  const { desk } = session;
  const live = await watch(() => loadCheck(session, id));
  const source = sourceForm(desk, live);
  const [box, draft] = verdictForm(session, live, source);
  const tools = acts(
    button("judge.preview", () => preview(session, live.data, valuesOf(box))),
    versionsButton(draft),
  );
  /** @param {string} sentence */
  function addReason(sentence) {
    box.rationale.value = `${box.rationale.value}\n\n${sentence}`.trim();
    box.rationale.dispatchEvent(new Event("input", { bubbles: true }));
    box.rationale.focus();
  }
  const title = t(live.data.published[0] ? "judge.correct" : "judge");
  const sources = live.part((check) => ownSources(session, check));
  const notice = live.part(() => draft.notice());
  return [
    guide("judge"),
    live.part((check) => [
      headline(title, h("span", "finding", title), check.chain.claim),
      acts(rewordButton(session, check), blackoutButton(session, check)),
    ]),
    columns(
      [
        section("judge.sources", sources, source),
        live.part((check) => askedSection(desk, check, addReason)),
        section("judge.verdict", notice, box, draft.status, tools),
      ],
      live.part((check) => [
        section("remarks", remarkList(check)),
        placesSection(session, check),
      ]),
    ),
  ];
}
