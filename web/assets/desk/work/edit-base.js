// SPDX-License-Identifier: Apache-2.0
//
// The version of a check that a form began from. Only the fields that differ
// from it are sent. When a colleague sends a newer version, that becomes the
// base: their changes enter the form, and a field that both have changed is a
// conflict, which the member has to settle. The names of such fields stand in a
// hidden field of the form, so that a saved draft keeps them.
import { button } from "../page/controls.js";
import { acts, fill, h, prose } from "../page/dom.js";
import { differing, pick, setValues, valuesOf } from "../page/form.js";
import { language, t } from "../page/words.js";
import { authorOf, badge, deskOf } from "../show/finding.js";
import { combiner } from "./combine.js";
import { claimValues, formValues } from "./form-values.js";

/** @import { Json } from "../page/dom.js" */
/** @import { Check } from "./check.js" */

/** @type {Record<string, string>} The labels of the fields that are merged. */
const LABELS = {
  text: "quote.claim", speaker: "quote.speaker", said: "reword.said",
  rating: "judge.rating", headline: "judge.headline",
  rationale: "judge.reasons", basis: "judge.basis", url: "judge.url",
  lang: "field.language", cause: "judge.cause", what: "judge.what",
};
// These say what an edit is, and are no change by themselves.
const OF_THE_EDIT = ["cause", "what"];
// Two versions of these can be combined.
const TEXTS = ["text", "speaker", "headline", "rationale", "what"];

/** @type {(check: Check) => Json | undefined} */
export const newestVerdict = ({ drafts, published, carried }) =>
  drafts[0] ?? published[0] ?? carried[0];

/**
 * The desk's sources that an earlier version cited and the newest has dropped.
 * @param {Check} check
 */
function droppedSources(check) {
  const newest = newestVerdict(check);
  const earlier = check.ours.filter(({ record }) =>
    !(record.state.is_waiting && record.state.retraction));

  return check.sources.map(({ record }) => record.id).filter((id) =>
    newest && !newest.cites.includes(id) &&
    earlier.some(({ cites }) => cites.includes(id)));
}

/** @param {Check} check */
export function newestValues(check) {
  const verdict = newestVerdict(check);
  const { cause, what } = formValues(check.drafts[0]);
  const { claim } = check.chain;
  return {
    ...{ ...claimValues(claim), ...formValues(verdict), cause, what },
    dropped: droppedSources(check).sort().join(" "),
    lang: verdict?.lang ?? claim.lang ?? language,
  };
}

/** @type {(check: Check, name: string, value: string) => unknown} */
function valueView({ theirs }, name, value) {
  const basis = theirs.find(({ record }) => record.id === value);
  if (name === "rating") return h("p", "", badge(value));
  if (name === "cause" && value) return prose(t(`judge.cause.${value}`));
  return prose(basis ? deskOf(basis.record) : value || t("conflict.empty"));
}

/**
 * Whether words were taken out of the versions that an earlier look had.
 * @type {(check: Check, earlier: Check) => boolean}
 */
function wasBlackedOut({ ours, wordings }, earlier) {
  const ids = [earlier.id, newestVerdict(earlier)?.record.id];

  return [...ours, ...wordings].some(({ record }) =>
    ids.includes(record.id) && record.state.erasure);
}

export class EditBase {
  status = h("div", { role: "status" });
  clashes = h("div");
  view = [this.status, this.clashes];
  drawn = new AbortController();
  /** What has happened since the form was opened. */
  news = "";

  /**
   * @param {HTMLFormElement} form It has the check's newest values.
   * @param {Check} check
   */
  constructor(form, check) {
    this.form = form;
    this.check = check;
    this.values = valuesOf(form);
    this.open = h("input", { type: "hidden", name: "conflicts" });
    this.open.addEventListener("filled", () => this.draw());
    form.prepend(this.open);
  }

  /** @param {Json} values The names of the fields that the member changed. */
  changed(values = valuesOf(this.form)) {
    return differing(this.values, values)
      .filter((name) => name in LABELS && !OF_THE_EDIT.includes(name));
  }

  conflicts() {
    return this.open.value.split(" ").filter((name) => name in LABELS);
  }

  /** @param {Check} check As fields would hold them, which trim and clean. */
  valuesIn(check) {
    const copy = /** @type {HTMLFormElement} */ (this.form.cloneNode(true));
    setValues(copy, newestValues(check));
    return pick(valuesOf(copy), Object.keys(this.values));
  }

  /**
   * Makes the check's newest version the base. Gives whether it is another.
   * @type {(check: Check, myKey: string) => boolean}
   */
  moveTo(check, myKey) {
    const was = newestVerdict(this.check)?.record;
    const is = newestVerdict(check)?.record;
    if (check.id === this.check.id && is?.id === was?.id) return false;
    const now = valuesOf(this.form);
    const next = this.valuesIn(check);
    const theirs = differing(this.values, next);
    // The member's version of such a field would bring the words back.
    const isBarred = wasBlackedOut(check, this.check);
    const mine = differing(this.values, now)
      .filter((name) => !(isBarred && theirs.includes(name)));
    const clashes = mine.filter((name) => now[name] !== next[name] &&
      (theirs.includes(name) || this.conflicts().includes(name)));
    const newer = is?.id === was?.id ? check.chain.claim.record : is;
    const key = isBarred ? "conflict.blacked-out" : "conflict.merged";
    // After a draft is removed, the newest version is an older one.
    const isBack = is?.lsn < was?.lsn;

    this.news = (newer.key === myKey || isBack) && !isBarred
      ? ""
      : t(key, { name: authorOf(newer) });
    this.check = check;
    this.values = next;
    setValues(this.form, {
      ...pick(next, theirs.filter((name) => !mine.includes(name))),
      conflicts: clashes.join(" "),
    });
    return true;
  }

  /** @type {(name: string, values: Json) => void} */
  settle(name, values) {
    const conflicts = this.conflicts().filter((it) => it !== name).join(" ");
    setValues(this.form, { ...values, conflicts });
    this.form.dispatchEvent(new Event("input"));
  }

  /** @param {string} name */
  conflictView(name) {
    const theirs = pick(this.values, [name]);
    const isText = TEXTS.includes(name);
    const field = t(LABELS[name]);
    return h(
      "div",
      "objection clash",
      h("b", "", t(isText ? "conflict.marked" : "conflict", { field })),
      isText
        ? combiner(this.form[name], theirs[name], this.drawn.signal)
        : valueView(this.check, name, theirs[name]),
      acts(
        button(
          isText ? "conflict.combined" : "conflict.mine",
          () => this.settle(name, {}),
        ),
        button("conflict.theirs", () => this.settle(name, theirs)),
      ),
    );
  }

  draw() {
    this.drawn.abort();
    this.drawn = new AbortController();
    fill(this.status, this.news && h("p", "notice", this.news));
    fill(this.clashes, this.conflicts().map((name) => this.conflictView(name)));
  }
}
