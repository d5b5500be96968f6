// SPDX-License-Identifier: Apache-2.0
//
// Makes the copy of a video or of sound: one still, or all of it as the node
// converts it. What goes out is also what readers see.
import { button } from "../page/controls.js";
import { acts, fill, h } from "../page/dom.js";
import { explain, say, t } from "../page/words.js";
import { momentField, player, secondsOf } from "./showing.js";

/** @import { Origin } from "../core/captures.js" */
/** @import { Json } from "../page/dom.js" */
/** @import { Desk } from "../session.js" */
/** @import { Choices, Editor } from "./copy.js" */

// The member may still be typing the moment.
const PREVIEW_DELAY_MS = 400;

/** @implements {Editor} */
export class RecordingCopy {
  kind = "file";
  preview = h("div");
  status = h("div");
  timer = 0;

  /**
   * @param {Desk} desk
   * @param {Json} saved With its mediaFacts().
   * @param {Choices} choices
   * @param {() => void} changed
   */
  constructor(desk, saved, choices, changed) {
    const media = player(desk, saved);
    this.desk = desk;
    this.choices = choices;
    this.showing = choices.showing ??= {};
    this.duration = saved.duration_s;
    this.shares = saved.has_video
      ? ["nothing", "still", "recording"]
      : ["nothing", "recording"];
    this.original = [
      media,
      !saved.plays && h("p", "small", t("edited.unplayable")),
      say("edited.recording"),
    ];
    const moment = momentField(media, this.showing, changed);
    this.tools = h("div", "", moment, this.preview, this.status);
  }

  details() {
    return {
      show: this.choices.share === "still" ? "picture" : "player",
      moment_s: secondsOf(this.showing.moment, this.duration),
    };
  }

  async still() {
    const { moment_s } = this.details();
    return this.desk.drawnPicture(this.choices.id, { moment_s });
  }

  /** The player may show another frame of that second, or no picture at all. */
  async showStill() {
    const { timer } = this;
    const view = await this.still().then((file) => {
      const image = h("img", { class: "saved-picture", alt: t("saved.still") });
      image.onload = image.onerror = () => URL.revokeObjectURL(image.src);
      image.src = URL.createObjectURL(file);
      return image;
    }, (error) => h("p", "small", explain(error)));
    if (timer === this.timer) fill(this.preview, view);
  }

  draw() {
    const { share } = this.choices;
    this.tools.hidden = share === "nothing";
    this.preview.hidden = share !== "still";
    clearTimeout(this.timer);
    if (share === "still") {
      this.timer = window.setTimeout(() => this.showStill(), PREVIEW_DELAY_MS);
    }
    // What is being converted is no longer meant to go out.
    if (share !== "recording") this.conversion?.abort();
    return share !== "nothing";
  }

  suggestion() {
    return "";
  }

  /** @param {Origin} origin */
  async convert(origin) {
    const conversion = this.conversion = new AbortController();
    const words = t("edited.converting");
    const bar = h("progress", { max: 100, "aria-label": words });
    const cancel = button("dialog.cancel", () => conversion.abort());
    /** @param {number} percent */
    function onProgress(percent) {
      if (percent > 0) bar.value = percent;
      if (!bar.isConnected) conversion.abort();
    }
    fill(this.status, h("p", "small", words), acts(bar, cancel));
    this.status.scrollIntoView({ block: "center" });
    const options = { ...origin, onProgress, signal: conversion.signal };
    try {
      return await this.desk.signConverted(this.choices.id, options);
    } finally {
      fill(this.status);
    }
  }

  async make() {
    if (this.choices.share === "still") {
      return { file: await this.still(), derived: "still" };
    }
    const isWhole = this.choices.share === "file";
    return isWhole ? {} : { sign: this.convert.bind(this) };
  }
}
