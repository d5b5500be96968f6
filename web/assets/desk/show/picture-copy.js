// SPDX-License-Identifier: Apache-2.0
//
// Makes the copy of a picture. It is drawn anew, so it has only pixels: those
// of the canvas that the member sees, with areas blacked out.
//
// A JPEG stays a JPEG, and other pictures that the browser can read become a
// PNG. An animation keeps only its first frame.
import { button, newId, quietButton } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { whisper } from "../page/stage.js";
import { problem, t } from "../page/words.js";
import { contactsNotice } from "./contacts.js";
import { PictureText, areasOver, openContacts } from "./picture-text.js";

/** @import { Choices, Editor } from "./copy.js" */
/** @typedef {number[]} Area Left, top, right and bottom, each from 0 to 1. */

// A long screenshot stays legible, and phones can still draw it.
const PIXELS_MAX = 4_000_000;
const SIDE_MAX = 8192;
const JPEG_QUALITY = 0.9;
const STEP = 0.01;
const FIRST_AREA = [0.4, 0.45, 0.6, 0.55];

/** @type {Record<string, number[] | undefined>} */
const ARROWS = {
  ArrowLeft: [-STEP, 0],
  ArrowRight: [STEP, 0],
  ArrowUp: [0, -STEP],
  ArrowDown: [0, STEP],
};

/** @type {(value: number, min?: number, max?: number) => number} */
const clamp = (value, min = 0, max = 1) => Math.min(Math.max(value, min), max);

/** @type {(area: Area, by: number[]) => Area} */
function moved([left, top, right, bottom], by) {
  const x = clamp(by[0], -left, 1 - right);
  const y = clamp(by[1], -top, 1 - bottom);
  return [left + x, top + y, right + x, bottom + y];
}

/** @type {(area: Area, by: number[]) => Area} */
const resized = ([left, top, right, bottom], [x, y]) =>
  [left, top, clamp(right + x, left + STEP), clamp(bottom + y, top + STEP)];

/** @type {(a: number[], b: number[]) => Area} */
const between = (a, b) =>
  [Math.min, Math.max].flatMap((end) => [end(a[0], b[0]), end(a[1], b[1])]);

/** @implements {Editor} */
export class PictureCopy {
  shares = ["picture", "nothing"];
  kind = "picture";
  /** @type {{pointer: number, from: number[], area?: Area} | undefined} */
  drag;
  tools = h("div", { role: "status" });

  /**
   * @param {{image: ImageBitmap, type: string}} picture Turned upright.
   * @param {Choices} choices
   * @param {() => void} changed
   */
  constructor({ image, type }, choices, changed) {
    this.image = image;
    this.type = type === "image/jpeg" ? type : "image/png";
    this.choices = choices;
    this.changed = changed;
    this.text = new PictureText(choices, changed);
    const { width, height } = image;
    const scale = Math.min(
      1,
      Math.sqrt(PIXELS_MAX / (width * height)),
      SIDE_MAX / Math.max(width, height),
    );
    const hint = h("p", { id: newId(), class: "small" }, t("edited.areas"));
    this.canvas = h("canvas", {
      class: "saved-picture",
      width: Math.max(1, Math.floor(width * scale)),
      height: Math.max(1, Math.floor(height * scale)),
      tabindex: 0,
      role: "application",
      "aria-label": t("edited.canvas"),
      "aria-describedby": hint.id,
    });
    this.listen();
    this.undo = quietButton("edited.area.undo", () => this.removeArea());
    const add = button("edited.area.add", () => this.addArea(FIRST_AREA));
    this.original = h("div", "", this.canvas, hint, acts(add, this.undo));
  }

  listen() {
    const { canvas } = this;
    canvas.onkeydown = (event) => this.onKey(event);
    canvas.onpointerdown = (event) => {
      // A second finger zooms.
      this.drag = event.isPrimary && event.button === 0
        ? { pointer: event.pointerId, from: this.pointOf(event) }
        : undefined;
      if (this.drag) canvas.setPointerCapture(event.pointerId);
      this.draw();
    };
    canvas.onpointermove = (event) => {
      if (this.drag?.pointer !== event.pointerId) return;
      this.drag.area = between(this.drag.from, this.pointOf(event));
      this.draw();
    };
    canvas.onpointerup = canvas.onpointercancel = ({ type }) => {
      const area = type === "pointerup" && this.drag?.area;
      this.drag = undefined;
      if (area && area[0] < area[2] && area[1] < area[3]) this.addArea(area);
      else this.draw();
    };
  }

  /** @param {PointerEvent} event */
  pointOf({ clientX, clientY }) {
    const { left, top, width, height } = this.canvas.getBoundingClientRect();
    return [clamp((clientX - left) / width), clamp((clientY - top) / height)];
  }

  /** @param {KeyboardEvent} event The keys work on the newest area. */
  onKey(event) {
    const { areas } = this.choices;
    const by = ARROWS[event.key];
    const last = areas.at(-1);
    if (!last) return;
    if (by) {
      const area = (event.shiftKey ? resized : moved)(last, by);
      this.setAreas([...areas.slice(0, -1), area]);
    } else if (event.key === "Delete" || event.key === "Backspace") {
      this.removeArea();
    } else {
      return;
    }
    event.preventDefault();
  }

  /** @param {Area} area */
  addArea(area) {
    this.setAreas([...this.choices.areas, area]);
  }

  removeArea() {
    this.setAreas(this.choices.areas.slice(0, -1));
  }

  /** @param {Area[]} areas */
  setAreas(areas) {
    this.choices.areas = areas;
    this.text.update();
    this.changed();
    this.canvas.focus({ preventScroll: true });
    const [left, top, right, bottom] =
      (areas.at(-1) ?? []).map((share) => Math.round(share * 100));
    const edges = { left, top, right, bottom };
    whisper(areas.length ? t("edited.area", edges) : t("edited.area.none"));
  }

  draw() {
    const { width, height } = this.canvas;
    const context = this.canvas.getContext("2d");
    if (!context) throw problem("no-picture");
    // Nothing can hide in pixels that are nearly transparent.
    context.fillStyle = "#fff";
    context.fillRect(0, 0, width, height);
    context.imageSmoothingQuality = "high";
    context.drawImage(this.image, 0, 0, width, height);
    context.fillStyle = "#000";
    for (const area of [...this.choices.areas, this.drag?.area]) {
      if (!area) continue;
      // Whole pixels, since a half-covered one keeps some of its colour.
      const x = Math.floor(area[0] * width);
      const y = Math.floor(area[1] * height);
      const [right, bottom] = [area[2] * width, area[3] * height];
      context.fillRect(x, y, Math.ceil(right) - x, Math.ceil(bottom) - y);
    }
    this.undo.hidden = this.choices.areas.length === 0;
    if (!this.drag) this.warn();
    return this.choices.share === "picture";
  }

  warn() {
    const { share, areas } = this.choices;
    const goesOut = share === "picture";
    const open = goesOut ? openContacts(this.text.words, areas) : [];
    fill(this.tools, contactsNotice(open, (some) =>
      this.setAreas([...areas, ...this.areasOver(some)])));
  }

  /** @param {string[]} contacts */
  areasOver(contacts) {
    const { width, height } = this.image;
    return areasOver(this.text.words, contacts, width / height);
  }

  /** @param {import("./picture-text.js").Word[]} words */
  offer(words) {
    const view = this.text.offer(words);
    this.warn();
    return view;
  }

  suggestion() {
    return this.text.chosen();
  }

  async make() {
    /** @type {Blob | null} */
    const file = await new Promise((resolve) =>
      this.canvas.toBlob(resolve, this.type, JPEG_QUALITY));
    if (!file) throw problem("no-picture");
    const isEdited = this.choices.areas.length > 0;
    return { file, derived: isEdited ? undefined : "converted" };
  }
}
