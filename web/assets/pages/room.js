// SPDX-License-Identifier: Apache-2.0
//
// Adds what a page can do better with JavaScript. Every page works without it.
import { answerWhileTyping } from "./search.js";

/** @param {HTMLButtonElement} button copies the paragraph before its own */
function offerCopy(button) {
  const row = button.parentElement;
  const text = row?.previousElementSibling;
  const label = button.textContent;
  if (!row || !text) return;
  row.hidden = false;
  button.addEventListener("blur", () => (button.textContent = label));
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(text.textContent ?? "");
    } catch {
      // Without TLS, a browser has no navigator.clipboard.
      getSelection()?.selectAllChildren(text);
      if (!document.execCommand("copy")) return;
    }
    button.textContent = button.value;
  });
}

/** @param {HTMLButtonElement} button */
function offerShare(button) {
  const text = document.querySelector("#share .copy")?.textContent ?? "";
  button.hidden = !("share" in navigator);
  // The promise fails when the reader cancels.
  button.onclick = () => navigator.share({ text }).catch(() => {});
}

/** @param {HTMLElement} section */
function offerCheck(section) {
  let isBusy = false;
  const check = async () => {
    if (isBusy) return;
    isBusy = true;
    section.querySelector(".notice")?.setAttribute("hidden", "");
    try {
      await (await import("../verify/browser.js")).show(section);
    } catch {
      section.querySelector(".notice")?.removeAttribute("hidden");
    }
    isBusy = false;
  };
  section.querySelector("a")?.addEventListener("click", (event) => {
    event.preventDefault();
    check();
  });
  const follow = () =>
    location.hash === "#check" &&
    !section.querySelector(".check-result") &&
    check();
  addEventListener("hashchange", follow);
  follow();
}

/**
 * A plain web server lets browsers guess how long a file stays the same. If
 * this page came from such a guess, it asks.
 */
async function reloadIfOutdated() {
  const [arrival] = performance.getEntriesByType("navigation");
  if (!(arrival instanceof PerformanceNavigationTiming)) return;
  if (arrival.transferSize > 0 || arrival.type === "reload") return;
  const { status, headers } = await fetch(location.href, { cache: "no-cache" });
  const changed = Date.parse(headers.get("Last-Modified") ?? "");
  // S3 answers 403 for a file that is gone.
  const isGone = status === 403 || status === 404;
  if (isGone || changed > Date.parse(document.lastModified)) location.reload();
}

// Offline, the page stays as it is.
reloadIfOutdated().catch(() => {});
for (const address of document.querySelectorAll(".tools .address")) {
  address.textContent = new URL(address.textContent ?? "", location.href).href;
}
for (const button of document.querySelectorAll("button")) {
  if (button.matches(".copies")) offerCopy(button);
  if (button.matches(".sends")) offerShare(button);
}
const section = document.getElementById("check");
if (section) offerCheck(section);
const form = document.forms.namedItem("search");
if (form) answerWhileTyping(form);
