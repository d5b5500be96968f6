// SPDX-License-Identifier: Apache-2.0
//
// Keeps an unfinished verdict: in this browser with every key, and on the node
// for the colleagues a little later. A draft names the verdicts that existed
// when it was written, so it lapses once it has become a verdict.
import { button } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { setValues, valuesOf } from "../page/form.js";
import { dropUnsent, keepUnsent, unsent } from "../page/local.js";
import { explain, t, when } from "../page/words.js";
import { notesOf } from "../session.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("./check.js").Check} Check */

// Each shared draft is a record, so they are spaced out.
const FIRST_MS = 3000;
const NEXT_MS = 30_000;

/** @param {Check} check */
export const baseOf = ({ ours }) =>
  ours.map(({ record }) => record.id.slice(-8)).sort().join();

/** @param {Check} check */
export const sharedDraft = (check) =>
  notesOf(check.chain, "draft").find((n) => n.value.base === baseOf(check));

export class Draft {
  status = h("p", "small");
  timer = 0;
  sharedAt = 0;
  /** @type {Set<string>} The versions that this form has had. */
  known = new Set();

  /**
   * @param {import("../session.js").Desk} desk
   * @param {{data: Check}} live
   * @param {HTMLFormElement} form
   */
  constructor(desk, live, form) {
    this.desk = desk;
    this.live = live;
    this.form = form;
    this.name = `${live.data.id}/verdict`;
    const shared = sharedDraft(live.data);
    const local = unsent(this.name);
    if (local) {
      this.known = new Set(local.known);
      setValues(form, local.values);
      this.keep();
    } else if (shared) {
      this.take(shared);
    }
    form.addEventListener("input", () => this.keep());
  }

  /** @param {Json} note */
  take({ value, name, time }) {
    this.known.add(value.version);
    setValues(this.form, value.values ?? {});
    fill(this.status, t("draft.by", { name, time: when(time) }));
  }

  keep() {
    const draft = { values: valuesOf(this.form), known: [...this.known] };
    const isKept = keepUnsent(this.name, draft);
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

  /** @param {number} [at] The hour for which this text is being planned. */
  async send(at) {
    const { data } = this.live;
    const values = valuesOf(this.form);
    const version = crypto.randomUUID();
    this.pause();
    this.known.add(version);
    try {
      const draft = { base: baseOf(data), version, values, at };
      await this.desk.note("draft", data.id, draft);
      this.sharedAt = Date.now();
      const local = unsent(this.name)?.values ?? values;
      if (JSON.stringify(local) !== JSON.stringify(values)) return;
      dropUnsent(this.name);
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

  /** Offers a version from another browser; never overwrites unasked. */
  notice() {
    const note = sharedDraft(this.live.data);
    if (note && !this.known.has(note.value.version)) this.offered = note;
    const { offered } = this;
    if (!offered || this.known.has(offered.value.version)) return undefined;
    const take = button("draft.take", () => {
      this.take(offered);
      this.form.dispatchEvent(new Event("input"));
      box.remove();
    });
    const words = { name: offered.name, time: when(offered.time) };
    const box = h("div", "notice", t("draft.other", words), acts(take));
    return box;
  }
}
