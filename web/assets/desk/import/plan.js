// SPDX-License-Identifier: Apache-2.0
//
// Shows the plan of an import, lets the member correct it, and signs it.
import { withoutOptions } from "../core/index.js";
import { button, checkbox, folded, primary } from "../page/controls.js";
import { acts, fill, h, list, said } from "../page/dom.js";
import { go } from "../page/stage.js";
import { explain, say, section, t } from "../page/words.js";
import { ensureRecovery } from "../people/recovery.js";
import { membersOf } from "../session.js";
import * as articles from "./articles.js";
import * as fields from "./fields.js";
import { ImportMap } from "./map.js";
import { withProgress } from "./progress.js";
import { proposal } from "./proposal.js";
import { questionFields } from "./questions.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../core/importing.js").Import} Import */
/** @typedef {import("../session.js").Session} Session */
/** @typedef {import("./fields.js").Editing} Editing */

const OUTCOMES = [
  "new",
  "changed",
  "unchanged",
  "repeated",
  "kept_out",
  "skipped",
  "refused",
  "waiting",
];
const SHOWN_MAX = 100;
const FILES_MAX = 12;

/** @param {Json} plan */
const writtenIn = (plan) => plan.new + plan.changed;

/**
 * A message about the checks that are signed, and one about the withdrawn.
 * @type {(plan: Json, key: string, withdrawalKey: string) => string[]}
 */
function withWithdrawals(plan, key, withdrawalKey) {
  const withdrawn = articles.withdrawalsIn(plan);
  const count = writtenIn(plan) - withdrawn;
  return [
    ...(count > 0 ? [t(key, { count })] : []),
    ...(withdrawn > 0 ? [t(withdrawalKey, { count: withdrawn })] : []),
  ];
}

/** @param {Json} plan */
const counts = (plan) =>
  h(
    "ul",
    "counts",
    OUTCOMES.filter((name) => plan[name] > 0).map((name) =>
      h(
        "li",
        name,
        h("b", "", `${plan[name]}`),
        " ",
        t(`import.count.${name}`),
      ),
    ),
  );

/** @type {(key: string, rows: [string, string][]) => unknown} */
function reasons(key, rows) {
  const items = rows
    .slice(0, SHOWN_MAX)
    .map(([place, text]) =>
      h(
        "span",
        { lang: "en" },
        h("b", "", said(place)),
        " ",
        withoutOptions(text),
      ),
    );
  const more = rows.length - items.length;
  return section(
    key,
    list("rows", items),
    more > 0 && say("import.more", { more }),
  );
}

/** @param {Json} plan */
function problems({ files, remarks }) {
  /** @type {(isRefused: boolean) => [string, string][]} */
  const rows = (isRefused) =>
    remarks
      .filter(
        (/** @type {Json} */ it) => (it.outcome === "refused") === isRefused,
      )
      .map((/** @type {Json} */ { place, text }) => [place, text]);
  const unread = files
    .filter((/** @type {Json} */ file) => file.problem)
    .map((/** @type {Json} */ { name, problem }) => [name, problem]);
  return [
    reasons("import.refused", [...unread, ...rows(true)]),
    reasons("import.notes", rows(false)),
  ];
}

/** @type {(key: string, values?: Json) => HTMLElement} */
const notice = (key, values) => h("p", "notice", t(key, values));

/** @type {(name: string, count: number) => unknown} */
const counted = (name, count) => [
  said(name),
  h("small", "", t("import.rows", { count })),
];

/** @param {Json} plan */
const filesRead = ({ files, website }) =>
  (!website || website.is_file) &&
  section(
    "import.read",
    list(
      "rows",
      files
        .filter((/** @type {Json} */ { rows }) => rows > 0)
        .slice(0, FILES_MAX)
        .map((/** @type {Json} */ { name, rows }) => counted(name, rows)),
    ),
  );

/** @param {Json} plan */
const speakers = ({ speakers: all }) =>
  section(
    "import.speakers",
    list(
      "rows",
      all.map((/** @type {Json} */ { name, count }) => counted(name, count)),
    ),
  );

/** @type {(editing: Editing, wanted: (check: Json) => unknown) => Json[]} */
const checksOf = ({ plan }, wanted) =>
  plan.checks.filter(wanted).filter(
    (/** @type {Json} */ check, /** @type {number} */ i) =>
      check.earlier || i < SHOWN_MAX);

/** @param {Editing} editing The checks that would be signed. */
export function proposed(editing) {
  const { plan } = editing;
  const isSite = plan.website && !plan.website.is_file;
  const checks = checksOf(editing, ({ outcome }) => outcome !== "waiting");
  const more = writtenIn(plan) - checks.length;
  const plain = checks.filter((check) => !articles.needsDecision(check));
  const rows = plain.map((check) => [
    proposal(check),
    articles.noteField(editing, check),
    isSite && check.difference !== "moved" && fields.linkFields(editing, check),
    isSite && acts(fields.leaveOutButton(editing, check)),
  ]);
  return [list("claims", rows), more > 0 && say("import.more", { more })];
}

/** @param {Editing} editing */
const unmarked = (editing) =>
  section(
    "import.unmarked",
    list(
      "claims",
      checksOf(editing, (check) => check.is_unmarked && !check.claim).map(
        (check) => fields.articleForm(editing, check),
      ),
    ),
  );

/** One import, from its first plan to the signature. */
export class Planner {
  /**
   * @param {Session} session
   * @param {Import} source Its files or its address.
   * @param {string} name Under which the desk keeps its map.
   * @param {(planner: Planner) => unknown} draw
   */
  constructor(session, source, name, draw) {
    this.session = session;
    this.source = source;
    this.draw = draw;
    this.map = new ImportMap(session, name);
    this.force = false;
    /** @type {Json} */
    this.plan = {};
    this.turn = 0;
    /** @type {Promise<unknown>} */
    this.loading = Promise.resolve();
    this.hasNotes = false;
    this.isBusy = false;
    this.element = h("div", "plan");
    this.status = h("div", "status");
  }

  /** @returns {Editing} */
  get editing() {
    return {
      plan: this.plan,
      get: (key) => this.map.get(key),
      set: (...lines) => {
        lines.forEach(([key, value]) => this.map.set(key, value));
        for (const question of this.plan.questions ?? []) {
          if (this.map.importsAlways(question)) this.map.spellOut(question);
        }
        return this.update();
      },
      answer: (question, rows, answer) => {
        this.map.answer(question, rows, answer);
        return this.update();
      },
      standing: this.map.standing(),
      // A new plan would redraw the field while the member is typing.
      type: (key, note) => {
        this.map.set(key, note);
        this.map.narrowTo(this.plan.checks);
        this.hasNotes = true;
      },
    };
  }

  request(publish = this.session.overview.me.signoffs === 0) {
    return {
      ...this.source,
      map: this.map.lines(),
      force: this.force,
      publish,
    };
  }

  /** Keeps the focus, and what is unfolded. */
  redraw() {
    const controls = () =>
      /** @type {HTMLInputElement[]} */ ([
        ...this.element.querySelectorAll("[name]"),
      ]);
    const old = controls().find((one) => one === document.activeElement);
    fill(this.element, this.draw(this));
    const same = controls().find(
      ({ name, type, value }) =>
        name === old?.name && (type !== "radio" || value === old.value),
    );
    for (let at = same?.closest("details"); at;) {
      at.open = true;
      at = at.parentElement?.closest("details");
    }
    same?.focus();
  }

  /** @param {unknown} error */
  showError(error) {
    fill(
      this.status,
      h("p", { class: "error", role: "alert" }, explain(error)),
    );
    this.status.scrollIntoView({ block: "nearest" });
  }

  /** @param {import("../core/prepared.js").Watch} [watch] */
  async load(watch) {
    const mine = ++this.turn;
    this.isBusy = true;
    // Of the ticks that come while the node plans, only the last needs a plan.
    await Promise.allSettled([this.loading]);
    if (mine !== this.turn) return;
    const loading = this.session.desk.planImport(this.request(), watch);
    this.loading = loading;
    const plan = await loading;
    if (mine !== this.turn) return;
    [this.plan, this.isBusy] = [plan, false];
    this.map.narrowTo(plan.checks);
    this.redraw();
  }

  /** After a failure, nothing can be signed until a change is planned. */
  async update() {
    this.element.ariaBusy = "true";
    fill(this.status);
    try {
      await this.load();
      if (this.source.url && !this.isBusy) await this.map.keep();
    } catch (error) {
      this.showError(error);
    }
    this.element.ariaBusy = null;
  }

  /** The plan with the typed notes, unless it differs in more than these. */
  async agreed() {
    if (!this.hasNotes) return this.plan;
    const plan = await this.session.desk.planImport(this.request());
    /** @param {Json} it */
    const butForNotes = (it) => JSON.stringify([writtenIn(it), it.checks],
      (key, value) => (["note", "is_update"].includes(key) ? null : value));
    return butForNotes(plan) === butForNotes(this.plan) ? plan : this.plan;
  }

  /** @param {boolean} [publish] */
  async sign(publish) {
    const { desk } = this.session;
    if (!(await ensureRecovery(this.session)) || this.isBusy) return;
    this.isBusy = true;
    this.element
      .querySelectorAll("input, select, textarea, button")
      .forEach((control) => control.toggleAttribute("disabled", true));
    try {
      const done = await withProgress(this.status, async (watch) => {
        await this.map.keep();
        const agreed = await this.agreed();
        return desk.signImport(this.request(publish), agreed, watch);
      });
      const key = done.is_waiting ? "import.done.waiting" : "import.done";
      const route = this.source.url ? "today" : `imported=${done.import}`;
      go(route, withWithdrawals(done, key, "import.done.withdrawn").join(" "));
    } catch (/** @type {any} */ error) {
      this.isBusy = false;
      this.redraw();
      if (error.code === "plan-changed") await this.update();
      this.showError(error);
    }
  }

  /** The buttons that sign, and below them the progress. */
  signing() {
    const { plan } = this;
    const count = writtenIn(plan);
    const key = plan.is_waiting ? "import.submit" : "import.publish";
    const sign = button(key, () => this.sign(), primary());
    sign.textContent =
      withWithdrawals(plan, key, "import.withdraw").join(" · ");
    const mayWait =
      !plan.is_waiting && this.session.overview.holds && plan.changed === 0;
    const { me, team } = this.session.overview;
    const isAlone =
      me.signoffs > 0 &&
      !membersOf(team).some(
        ({ isActive, role, key }) =>
          isActive && role === "editor" && key !== me.key,
      );
    return [
      count > 0 && isAlone && notice("waits.nobody"),
      count > 0 &&
        acts(sign, mayWait && button("import.drafts", () => this.sign(false))),
      this.status,
    ];
  }
}

/** @param {Planner} planner */
function forceField(planner) {
  function change() {
    planner.force = !planner.force;
    return planner.update();
  }
  const box = checkbox("force", "import.force", {
    checked: planner.force,
    change,
  });
  return folded("import.force.title", box);
}

/** @param {Json} plan A row without an address is refused as another desk's. */
const mayBeOthers = (plan) =>
  writtenIn(plan) > plan.verdicts + articles.withdrawalsIn(plan) ||
  (plan.verdicts === 0 && plan.refused > 0) ||
  plan.checks.some((/** @type {Json} */ check) => !check.is_verdict);

/** @param {Editing} editing */
export const needsOwner = ({ plan, get }) => mayBeOthers(plan) && !get("own");

/**
 * All of a plan. Until the member has said whose checks they are, nothing can
 * be signed as another desk's.
 * @param {Planner} planner
 */
export function wholePlan(planner) {
  const { plan, editing } = planner;
  const isOwnOpen = needsOwner(editing);
  const isIdle = writtenIn(plan) + plan.waiting + plan.refused === 0;
  if (plan.lacks) {
    return [
      fields.encodingField(editing),
      plan.lacks !== "encoding" && [
        notice(`import.lacks.${plan.lacks}`),
        fields.columnFields(editing),
      ],
      planner.status,
    ];
  }
  const main = [
    fields.encodingField(editing),
    counts(plan),
    isIdle && say("import.nothing"),
    (isOwnOpen || ["yes", "no"].includes(editing.get("own") ?? "")) &&
      plan.rows > 0 &&
      fields.ownField(editing),
    fields.needsOrder(plan) && notice("import.dates.open"),
    plan.words.some((/** @type {Json} */ { rating }) => !rating) &&
      plan.refused > 0 &&
      notice("import.words.open"),
    questionFields(editing),
    section("website.decisions", articles.decisionFields(planner)),
    section("import.checks", writtenIn(plan) > 0 && proposed(editing)),
    unmarked(editing),
  ];
  const side = [
    filesRead(plan),
    fields.wordFields(editing),
    fields.columnFields(editing),
    fields.dateField(editing),
    speakers(plan),
    plan.rows > 0 && forceField(planner),
  ];
  const signing = [
    plan.waiting > 0 &&
      writtenIn(plan) > 0 &&
      notice("import.waiting", { count: plan.waiting }),
    planner.signing(),
  ];
  return [
    h("div", "columns halves", h("div", "", main), h("aside", "", side)),
    h(
      "div",
      "signing",
      isOwnOpen ? [notice("import.own.open"), planner.status] : signing,
    ),
    problems(plan),
  ];
}
