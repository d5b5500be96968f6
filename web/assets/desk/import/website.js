// SPDX-License-Identifier: Apache-2.0
//
// The websites that the desk follows, and the checks that they propose.
import { hasCode } from "../core/error.js";
import { mayRetract, withoutOptions } from "../core/index.js";
import {
  REQUIRED,
  button,
  checkbox,
  input,
  link,
  quietButton,
  submit,
} from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, byline, fill, h, list, said } from "../page/dom.js";
import { form } from "../page/form.js";
import { go } from "../page/stage.js";
import { explain, problem, say, section, t, when } from "../page/words.js";
import { notesOf } from "../session.js";
import { decisionFields, decisionsOf, isAboutArticles } from "./articles.js";
import { ImportMap } from "./map.js";
import { Planner, needsOwner, proposed, wholePlan } from "./plan.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

// The node visits at most this many for a desk.
const SITES_MAX = 4;

/** @param {Json} overview @returns {Json[]} */
const followed = (overview) =>
  notesOf(overview, "follow")
    .filter(({ value }) => typeof value?.url === "string")
    .slice(-SITES_MAX);

/** @param {Json} note */
const nameOf = ({ value }) =>
  said(value.url.replace(/^https?:\/\/(www\.)?|\/$/g, ""));

/** @param {Json} website */
const trouble = ({ sentence }) =>
  sentence && h("p", { class: "notice", lang: "en" }, withoutOptions(sentence));

/** @type {(session: Session, values: Json) => Promise<void>} */
async function follow(session, { url, archive }) {
  const { desk, overview } = session;
  const { has_failed: hasFailed, website } = await desk.visit(url);
  if (hasFailed) {
    const message = withoutOptions(website.sentence);
    throw Object.assign(problem("import-failed", "url"), { message });
  }
  const map = new ImportMap(session, website.url);
  // An article may also carry the markup of another desk's check.
  if (!website.is_file && !map.get("own")) {
    map.set("own", new URL(website.url).host);
  }
  await map.keep();
  const same = followed(overview).find(
    ({ value }) => value.url === website.url,
  );
  const value = { url: website.url, archive };
  const id = await desk.note("follow", overview.team.id, value);
  if (same) await desk.retract(same.id, "Replaced.");
  go(`website=${id}`);
}

/** @param {Session} session */
export function followSection(session) {
  const sites = followed(session.overview);
  const rows = sites.map((note) =>
    h("a", { href: `#website=${note.id}` }, nameOf(note)),
  );
  const fields = form(
    {
      send: (values, progress) => {
        progress(t("website.looking"));
        return follow(session, values);
      },
      values: {
        url: sites.length > 0 ? "" : (session.overview.team.url ?? ""),
      },
    },
    input("url", "website.url", { ...REQUIRED, inputmode: "url" }),
    checkbox("archive", "website.archive"),
    acts(submit("website.do")),
  );
  return section(
    "website",
    say("website.text"),
    list("rows", rows),
    sites.length < SITES_MAX && fields,
  );
}

/** @type {(session: Session, note: Json) => unknown} */
function stopButton({ desk, overview }, { id, key }) {
  const send = () => desk.retract(id, t("website.stop"));
  const stop = async () =>
    (await ask("website.stop", { send })) && go("import");
  const entry = { key, speaker: overview.me, kind: "note", state: {} };
  return mayRetract(overview.me, entry) && quietButton("website.stop", stop);
}

/** @type {(session: Session, note: Json, planner: Planner) => unknown} */
function state(session, note, planner) {
  const { website } = planner.plan;
  const look = button("website.look", async () => {
    look.textContent = t("website.looking");
    await session.desk.visit(website.url).finally(() => planner.update());
  });
  return [
    byline(
      website.visited && t("website.visited", { time: when(website.visited) }),
      !website.is_file && t("website.known", { count: website.known }),
      website.has_more && t("website.has-more"),
      website.gone > 0 && t("website.gone", { count: website.gone }),
    ),
    trouble(website),
    acts(look, stopButton(session, note)),
  ];
}

/** @type {(session: Session, id: string) => Promise<unknown>} */
export async function websiteScreen(session, id) {
  const note = followed(session.overview).find((each) => each.id === id);
  if (!note) throw problem("not-found");
  const { url } = note.value;
  const planner = new Planner(session, { url }, url, (it) => [
    state(session, note, it),
    wholePlan(it),
  ]);
  const failure = await planner.load().catch((error) => {
    if (!hasCode(error, "import-failed")) throw error;
    const again = async () => {
      await session.desk.visit(url);
      go(`website=${id}`);
    };
    return [
      h("p", "error", explain(error)),
      acts(button("website.look", again), stopButton(session, note)),
    ];
  });
  return [
    h("h1", { "data-title": t("import") }, nameOf(note)),
    failure ?? planner.element,
  ];
}

/** @type {(note: Json, planner: Planner) => unknown} */
function morning(note, planner) {
  const { plan } = planner;
  const ready = plan.new + plan.changed;
  const hasChecks = ready > 0 && !needsOwner(planner.editing);
  const decisions = decisionsOf(plan);
  const count = plan.waiting + plan.refused + (hasChecks ? 0 : ready) -
    decisions.filter(({ answer }) => !answer).length;
  const isOverruled = plan.questions.some(
    (/** @type {Json} */ it) =>
      it.answer === "import" && it.doubt !== "sheet" && !isAboutArticles(it),
  );
  const href = `#website=${note.id}`;
  return section(
    "website.today",
    trouble(plan.website),
    hasChecks &&
      isOverruled &&
      h("p", "notice", link("website.answered", href)),
    hasChecks && proposed(planner.editing),
    decisionFields(planner),
    hasChecks ? planner.signing() : decisions.length > 0 && planner.status,
    count > 0
      ? h("p", "", h("a", { href }, t("website.open", { count })))
      : plan.lacks && h("p", "", link("website.columns", href)),
  );
}

/**
 * For the first screen, which doesn't wait for them.
 * @param {Session} session
 */
export const proposals = (session) =>
  followed(session.overview).map((note) => {
    const { url } = note.value;
    const planner = new Planner(session, { url }, url, (it) =>
      morning(note, it),
    );
    planner.load().catch((error) => {
      const more = h("a", { href: `#website=${note.id}` }, nameOf(note));
      const text = h("p", "notice", more, " ", explain(error));
      fill(planner.element, section("website.today", text));
    });
    return planner.element;
  });
