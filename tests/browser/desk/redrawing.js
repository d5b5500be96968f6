// SPDX-License-Identifier: Apache-2.0
//
// News from the node arrives while somebody presses a button.
import assert from "node:assert/strict";

import { step } from "./world.js";

/** Adds a button whose data changes as soon as it is pressed. */
async function addButton() {
  const { refresh, watch } = await import("/assets/desk/page/stage.js");
  let textContent = "Before the news";
  const live = await watch(async () => ({ textContent }));
  const events = {
    onclick: () => (globalThis.wasClicked = true),
    onpointerdown() {
      textContent = "After the news";
      setTimeout(refresh); // News never arrives within another event.
    },
  };
  document.querySelector("main").prepend(live.part((data) =>
    Object.assign(document.createElement("button"), data, events)));
}

export async function redrawing({ ida }) {
  await step("news doesn't swallow a click", async () => {
    await ida.open("today");
    await ida.page.evaluate(addButton);
    await ida.page.getByText("Before the news").click({ delay: 100 });
    await ida.reads("After the news");
    assert.ok(await ida.page.evaluate(() => globalThis.wasClicked));
    await ida.open("today");
  });
}
