// SPDX-License-Identifier: Apache-2.0
//
// "Start the check" beside the selected words. On a phone the claim's form is
// far below them, so this panel repeats what a member has to know before
// signing. It stands in the text, after the selection's paragraph, and covers
// nothing; in a long paragraph it sticks to the lower edge of the text's box.
import { primary, quietButton, submit } from "../page/controls.js";
import { acts, byline, fill, h } from "../page/dom.js";
import { day, t } from "../page/words.js";
import { whoIsOn } from "../show/finding.js";

/** @import { Json } from "../page/dom.js" */

const GAP = 8;

/** @param {Json} claim Of compare(). */
const isSame = (claim) => claim.is_likely && !claim.difference;

/** @param {Json} [claim] */
const warningOf = (claim) => claim && h(
  "p",
  "known",
  h("b", "", t("quote.known")),
  whoIsOn(claim).map((words) => ` ${words}.`),
  " ",
  h("a", { href: `#claim=${claim.id}` }, t("quote.known.open")),
);

/** @type {(box: Element, distance: number) => void} */
function scrollText(box, distance) {
  const before = box.scrollTop;
  box.scrollTop += distance;
  scrollBy(0, distance - (box.scrollTop - before));
}

export class StartHere {
  /** @type {Range | undefined} */
  range;
  /** @type {HTMLFormElement | undefined} */
  form;
  /** @type {Promise<void> | undefined} While similar claims are looked up. */
  looking;
  endLooking = () => {};

  /** @param {() => unknown[]} factsOf What will go out, in short phrases. */
  constructor(factsOf) {
    this.factsOf = factsOf;
    this.facts = h("div");
    this.warning = h("div", { role: "status" });
    this.formWarning = h("div");
    this.formButton = submit("quote.do");
    const click = () => this.start();
    this.button =
      h("button", { type: "button", click, ...primary() }, t("quote.do"));
    const details = quietButton("quote.details", () => this.form?.text.focus());
    const buttons = acts(this.button, details);
    this.panel = h("div", "start-here", this.warning, this.facts, buttons);
  }

  /** @type {(screen: HTMLElement, form: HTMLFormElement) => void} */
  attach(screen, form) {
    this.form = form;
    form.addEventListener("input", () => this.draw());
    // The shortcut that sends a form works in the panel, too.
    this.panel.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      form.requestSubmit();
    });
    screen.addEventListener("picked", (event) =>
      this.moveTo(/** @type {CustomEvent} */ (event).detail));
  }

  /** A press that comes before the warning doesn't count. */
  async start() {
    const { looking } = this;
    await looking;
    if (!looking || !this.warning.hasChildNodes()) this.form?.requestSubmit();
  }

  /** @param {Json[]} [claims] None while they are looked up. */
  setSimilar(claims) {
    this.button.ariaDisabled = claims ? null : "true";
    if (!claims) {
      this.looking ??= new Promise((resolve) => (this.endLooking = resolve));
      return;
    }
    const same = claims.filter(isSame);
    const claim = same.find((each) => whoIsOn(each)[0]) ?? same[0];
    fill(this.warning, warningOf(claim));
    fill(this.formWarning, warningOf(claim));
    this.looking = undefined;
    this.endLooking();
    if (this.panel.parentElement?.matches(":focus-within")) this.reveal();
  }

  draw() {
    const speaker = this.form?.speaker.value.trim();
    const said = this.form?.said.value;
    fill(this.facts, byline(
      speaker && t("check.speaker", { name: speaker }),
      said && day(said),
      ...this.factsOf(),
    ));
    const key = this.panel.isConnected ? "quote.do.form" : "quote.do";
    fill(this.formButton, t(key));
  }

  /** @param {{range: Range, after: Element}} picked */
  moveTo({ range, after }) {
    const { top } = range.getBoundingClientRect();
    this.range = range;
    if (after.nextElementSibling !== this.panel) after.after(this.panel);
    this.draw();
    // The words stay under the pointer, wherever the panel was before.
    const box = /** @type {Element} */ (after.parentElement);
    scrollText(box, range.getBoundingClientRect().top - top);
    this.reveal();
  }

  reveal() {
    const box = this.panel.parentElement;
    if (!box || !this.range) return;
    const edges = () => this.panel.getBoundingClientRect();
    const covered = this.range.getBoundingClientRect().bottom - edges().top;
    if (covered > 0) box.scrollTop += covered + GAP;
    scrollBy(0, Math.max(edges().bottom + GAP - innerHeight, 0));
  }
}
