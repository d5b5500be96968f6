// SPDX-License-Identifier: Apache-2.0
//
// Puts a card in place of its script tag. Other sites name the hash of this
// file, so it never changes: a new version needs a new name.
{
  const script = document.currentScript;
  const frame = document.createElement("iframe");
  frame.src = script?.dataset.card ?? "";
  frame.title = script?.getAttribute("title") || "Fact check";
  frame.referrerPolicy = "no-referrer";
  frame.style.cssText = "display:block;width:100%;height:340px;border:0";
  addEventListener("message", ({ source, data }) => {
    if (source === frame.contentWindow && data?.assayHeight > 0) {
      frame.style.height = `${Math.min(data.assayHeight, 1200)}px`;
    }
  });
  script?.after(frame);
}
