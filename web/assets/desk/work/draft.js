// SPDX-License-Identifier: Apache-2.0
//
// Keeps an unfinished edit: in this browser with every key, and on the node
// for the colleagues a little later. A draft names the verdicts that existed
// when it was written, so it lapses once it has become a verdict. A form saves
// only the fields that were changed in it, over the newest draft.
//
// If two people type in the same field, the later text is shown, and the
// earlier versions have both.
import { button } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { differing, pick, setValues, valuesOf } from "../page/form.js";
import { dropUnsent, keepUnsent, unsent, unsentNames } from "../page/local.js";
import { explain, problem, t, when } from "../page/words.js";
import { notesOf } from "../session.js";
import { claimValues } from "./form-values.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./check.js").Check} Check */

// Each shared draft is a record, so they are spaced out.
const FIRST_MS = 3000;
const NEXT_MS = 30_000;

/** @param {Check} check */
const baseOf = ({ ours }) =>
  ours.map(({ record }) => record.id.slice(-8)).sort().join();

/** @type {(check: Check, holder?: Json) => Json | undefined} */
export const sharedDraft = (check, holder = check.chain) =>
  notesOf(holder, "draft")
    .filter(({ value }) => value.base === baseOf(check))
    .at(-1);

/**
 * What the tabs of this browser have not shared yet, the newest first.
 * @type {(check: Check) => Json[]}
 */
export const unsentDrafts = ({ wordings }) =>
  unsentNames()
    .filter((n) => wordings.some((w) => n.startsWith(`${w.record.id}/verdict`)))
    .map((name) => ({ typedAt: Date.now(), ...unsent(name), name }))
    .sort((a, b) => b.typedAt - a.typedAt);

/** @param {Check} check Each tab has its own place in the storage. */
const newName = ({ id }) => `${id}/verdict/${crypto.randomUUID()}`;

/**
 * Leaves values for the form that opens next. Those of the claim count only
 * with the wording for which they were typed.
 * @type {(check: Check, values: Json, wording?: string) => void}
 */
export function startDraft(check, values, wording) {
  // A colleague's clock may be ahead.
  const typedAt = Math.max(Date.now(), sharedDraft(check)?.value.typedAt ?? 0);
  const draft = { values, base: baseOf(check), wording, typedAt };
  if (!keepUnsent(newName(check), draft)) throw problem("no-storage");
}

/** @param {Check} check Whether somebody has typed since the last verdict. */
export const hasBegunDraft = (check) =>
  Boolean(sharedDraft(check)?.value.values?.rationale) ||
  unsentDrafts(check).some(({ base }) => base === baseOf(check));

/** @type {(check: Check) => string[]} The keys that have typed in the draft. */
function writersOf(check) {
  const note = sharedDraft(check);

  return note?.value.values?.rationale === undefined
    ? []
    : [...new Set([...note.value.writers ?? [], note.key])];
}

/**
 * The sources that those who have typed since the last verdict have added or
 * changed, and that no sent edit cites.
 * @param {Check} check
 */
export function begunSources(check) {
  const keys = writersOf(check);

  if (unsentDrafts(check).some(({ base }) => base === baseOf(check))) {
    keys.push(check.myKey);
  }
  return check.sources.filter(({ record }) =>
    record.state.is_waiting && keys.includes(record.key) &&
    !check.drafts.some(({ cites }) => cites.includes(record.id)));
}

/**
 * Empties the form that opens next. What was shared stays an earlier version.
 * @type {(desk: import("../session.js").Desk, check: Check) => Promise<void>}
 */
export async function discardDraft(desk, check) {
  const draft = { base: baseOf(check), version: crypto.randomUUID() };
  await desk.note("draft", check.id, { ...draft, values: {} });
  unsentDrafts(check).forEach(({ name }) => dropUnsent(name));
}

/**
 * The values of a draft, without those of the claim that somebody has changed
 * since it was written.
 * @type {(check: Check, draft?: Json) => Json}
 */
function valuesIn({ wordings, chain }, { values = {}, wording } = {}) {
  const old = wordings.find(({ record }) => record.id === wording) ?? {};
  const changed = differing(claimValues(old), claimValues(chain.claim));

  return pick(
    values, Object.keys(values).filter((name) => !changed.includes(name)));
}

/** @type {(local: Json, shared: Json | undefined) => boolean} */
const isAhead = (local, shared) =>
  !shared?.values?.rationale || local.typedAt >= (shared.typedAt ?? 0);

/** @type {WeakMap<HTMLFormElement, Draft>} */
const drafts = new WeakMap();

/**
 * Shares now what is due later, when it would outdate a planned write.
 * @param {HTMLFormElement | null} form
 */
export async function shareNow(form) {
  const draft = form && drafts.get(form);
  if (draft?.timer) await draft.send();
}

export class Draft {
  status = h("p", "small");
  timer = 0;
  sharedAt = 0;
  typedAt = 0;
  /** @type {Set<string>} The versions that this form has had. */
  known = new Set();
  /** @type {Set<string>} The fields that have changed since it was shared. */
  touched = new Set();

  /**
   * @param {import("../session.js").Desk} desk
   * @param {{data: Check}} live
   * @param {HTMLFormElement} form
   */
  constructor(desk, live, form, skipsShared = false) {
    this.desk = desk;
    this.live = live;
    this.form = form;
    this.name = newName(this.live.data);
    const base = baseOf(live.data);
    const shared = skipsShared ? undefined : sharedDraft(live.data);
    const local = unsentDrafts(live.data).find(
      (one) => (one.base ?? base) === base,
    );
    if (shared) {
      const { value, name, time } = shared;
      this.known.add(value.version);
      setValues(form, valuesIn(live.data, value));
      fill(this.status, t("draft.by", { name, time: when(time) }));
    }
    this.values = this.read();
    if (skipsShared) this.touched = new Set(Object.keys(this.values));
    if (local && isAhead(local, shared?.value)) {
      const { touched = Object.keys(local.values) } = local;
      setValues(form, pick(valuesIn(live.data, local), touched));
      dropUnsent(local.name);
      this.keep();
    }
    form.addEventListener("input", () => this.keep());
    drafts.set(form, this);
  }

  /** Unchanged fields of the claim are left out, or they could undo an edit. */
  read() {
    const values = valuesOf(this.form);
    const claim = claimValues(this.live.data.chain.claim);
    for (const name of Object.keys(claim)) {
      if (values[name] === claim[name]) values[name] = undefined;
    }
    return values;
  }

  /** @param {string[]} changed What the form has beyond the newer version. */
  rebase(changed) {
    this.values = this.read();
    this.touched = new Set(changed.length > 0 ? [...changed, "conflicts"] : []);
    if (changed.length > 0) this.keep();
    else this.finish();
  }

  /**
   * Puts another version into the form. The form's text stays a version.
   * @param {Json} values
   */
  async take(values) {
    if (this.touched.size > 0) await this.send();
    this.name = newName(this.live.data);
    setValues(this.form, values);
    this.touched = new Set(Object.keys(this.values));
    this.form.dispatchEvent(new Event("input"));
  }

  keep() {
    const values = this.read();
    differing(this.values, values).forEach((name) => this.touched.add(name));
    this.values = values;
    this.typedAt = Date.now();
    const isKept = keepUnsent(this.name, {
      values,
      base: baseOf(this.live.data),
      wording: this.live.data.id,
      touched: [...this.touched],
      typedAt: this.typedAt,
    });
    fill(this.status, t(isKept ? "draft.local" : "error.no-storage"));
    const wait = Math.max(FIRST_MS, this.sharedAt + NEXT_MS - Date.now());
    this.timer ||= setTimeout(this.share, wait);
    addEventListener("screenleave", this.share);
    addEventListener("visibilitychange", this.share);
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = 0;
    removeEventListener("screenleave", this.share);
    removeEventListener("visibilitychange", this.share);
  }

  share = () => this.send();

  /** @param {Json} own The form's values. */
  async overNewest(own) {
    const { data } = this.live;
    const changed = pick(own, this.touched);
    const notes = await this.desk.notes(data.id);
    const newest = sharedDraft(data, { notes }) ?? sharedDraft(data);
    return { ...own, ...(newest && valuesIn(data, newest.value)), ...changed };
  }

  async send() {
    const { name, typedAt, live: { data } } = this;
    const own = this.read();
    const version = crypto.randomUUID();
    this.pause();
    try {
      const values = await this.overNewest(own);
      if (differing(values, own).length === 0) this.known.add(version);
      const draft = { base: baseOf(data), version, values, typedAt };
      await this.desk.note("draft", data.id,
        { ...draft, wording: data.id, writers: writersOf(data) });
      this.sharedAt = Date.now();
      if (differing(own, this.values).length > 0) return;
      this.touched.clear();
      dropUnsent(name);
      fill(this.status, t("draft.shared"));
    } catch (/** @type {any} */ error) {
      if (!this.form.isConnected) return;
      if (error.code === "offline") this.keep();
      else fill(this.status, t("draft.local"), " ", explain(error));
    }
  }

  /** The draft has become a verdict. */
  finish() {
    this.pause();
    dropUnsent(this.name);
  }

  /**
   * Offers a version from another tab or browser; never overwrites unasked.
   * @param {string} myKey
   */
  notice(myKey) {
    const note = sharedDraft(this.live.data);
    if (note && !this.known.has(note.value.version)) this.offered = note;
    const { offered } = this;
    if (offered?.value.base !== baseOf(this.live.data)) return undefined;
    if (!offered || this.known.has(offered.value.version)) return undefined;
    const take = button("draft.take", async () => {
      this.known.add(offered.value.version);
      await this.take(valuesIn(this.live.data, offered.value));
      box.remove();
    });
    const key = offered.key === myKey ? "draft.own" : "draft.other";
    const words = { name: offered.name, time: when(offered.time) };
    const box = h("div", "notice", t(key, words), acts(take));
    return box;
  }
}
